import { t } from '../../i18n/index.ts'

// The texts of the page's frame: the top bar, the step list, the footer, the output tabs and the help
// dialogs.

export const messages = {
  productName: () => 'vCluster Wizard',
  taskLinksLabel: () => t`Tasks`,
  configure: () => t`Configure`,
  openExisting: () => t`Open existing`,
  troubleshoot: () => t`Troubleshoot`,
  changesStepTitle: () => t`Changes`,
  applyStepTitle: () => t`Apply`,
  nextStep: (stepTitle: string) => t`Next: ${stepTitle}`,
  back: () => t`Back`,
  skipToStep: (stepTitle: string) => t`Skip to ${stepTitle}`,
  skipToForm: () => t`Skip to the form`,
  outputRegionLabel: () => t`Output`,
  outputWidth: () => t`Output width`,
  /** The title of the view for a link that someone has shared. */
  sharedVersionTitle: () => t`Shared version`,
  search: () => t`Search all settings`,
  escapeKey: () => 'Esc',
  undo: () => t`Undo`,
  redo: () => t`Redo`,
  shareButton: () => t`Share`,

  steps: () => t`Steps`,
  numberedStep: (title: string, stepNumber: number, stepCount: number) =>
    t`${title}, step ${stepNumber} of ${stepCount}`,
  optionalStepsHeading: () => t`Optional`,
  optionalStep: (title: string) => t`${title}, optional`,
  runbook: () => t`Runbook`,
  allSettings: () => t`All settings`,
  hostCluster: () => t`Host cluster`,
  hostNotChecked: () => t`not checked`,

  phoneBarLabel: () => t`Views`,
  phoneOutputButton: () => t`Result`,
  findings: () => t`Findings`,
  phoneFormButton: () => t`Settings`,
  dismiss: () => t`Dismiss`,
}

/** The output and its tabs. */
export const outputMessages = {
  tabListLabel: () => t`Output`,
  manifests: () => t`Manifests`,
  compare: () => t`Compare`,
  showForm: () => t`Show the form`,
  maximise: () => t`Full-width output`,
}

/** The "More" menu. */
export const moreMessages = {
  title: () => t`More`,
  languageBlocked: () =>
    t`Your browser does not let the page save a language, so the page uses the browser’s language.`,
  startOver: () => t`Start over`,
  themes: { system: () => t`System theme`, light: () => t`Light`, dark: () => t`Dark` },
  teamRules: () => t`Team rules`,
  shortcuts: () => t`Keyboard shortcuts`,
  about: () => t`About`,
}

/** The "About" dialog. */
export const aboutMessages = {
  title: () => t`About vCluster Wizard`,
  purpose: () =>
    t`Turns your choices into a correct values file (vCluster calls it vcluster.yaml), shows the manifests that Helm creates from it, and finds what would break.`,
  version: (version: string) => t`Version ${version}.`,
  supportedVersions: (oldestMinor: string, newestMinor: string) =>
    t`Supports the vCluster charts ${oldestMinor} to ${newestMinor}. This project is independent of the makers of vCluster, who own the trademark.`,
  terminologyNote: () =>
    t`vCluster's documentation calls a virtual cluster "tenant cluster", and a host cluster "control plane cluster".`,
  privacy: () =>
    t`Everything runs in your browser. Nothing you enter is sent anywhere, and drafts leave out the secrets that the wizard detects.`,
  licences: () =>
    t`Open source under Apache-2.0. Includes <file>third-party software</file> under the licences listed there.`,
}

/** The dialog with keyboard shortcuts. */
export const shortcutMessages = {
  title: () => t`Keyboard shortcuts`,
  macNote: () => t`On a Mac, use Command instead of Ctrl, except for Ctrl M.`,
  keysAndActions: (): readonly (readonly [keys: string, action: string])[] => [
    ['/', t`Search all settings`],
    [t`Ctrl Z`, t`Undo the last change; while you type, only the typing`],
    [t`Ctrl Shift Z`, t`Redo the last undone change`],
    [t`Tab, Shift Tab`, t`Next and previous field; also leaves the editor`],
    ['F1', t`In a field: show its long help`],
    [t`Ctrl M`, t`In the editor: toggle whether Tab leaves the editor or inserts a tab`],
    ['F8', t`In the editor: next finding`],
    [t`Ctrl F`, t`In the output: find`],
    ['↑ ↓ ← →', t`In the settings tree: move, expand and collapse; Enter opens the setting`],
    ['← →', t`On tabs: previous and next tab. On the divider: resize the output`],
    ['Alt ← →', t`Back and forward through the steps you visited (browser history)`],
  ],
}
