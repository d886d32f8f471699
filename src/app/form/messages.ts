import { t } from '../../i18n/index.ts'

// The texts of the form that several components share, and the subtitles of the steps.

/**
 * The texts inside a control: placeholders, labels of options, and the buttons that fill an empty text area.
 */
export const controlMessages = {
  example: (text: string) => t`e.g. ${text}`,
  auto: () => t`Auto`,
  on: () => t`On`,
  off: () => t`Off`,
  markAsDefault: (label: string) => t`${label} (default)`,
  notSetOption: () => t`Not set (default)`,
  notSetPlaceholder: () => t`not set`,
  emptyDefault: () => t`empty`,
  defaultComment: () => t`# default`,
  startFromDefault: () => t`Start from the default`,
  insertExample: () => t`Insert an example`,
}

/**
 * The texts around the controls: badges, icon buttons, the long help, and the summaries of collapsible
 * sections.
 */
export const formMessages = {
  toFillIn: () => t`To fill in`,
  moreAbout: (fieldTitle: string) => t`More about ${fieldTitle}`,
  resetField: (fieldTitle: string) => t`Reset ${fieldTitle}`,
  changedCount: (count: number) => (count === 0 ? t`defaults` : t`${count} changed`),
  acceptsTemplates: () => t`Helm evaluates {{ }} in this field`,
  supportedTemplateSyntax: () =>
    t`The manifest preview evaluates it as well, with .Values, .Release, .Chart, .Capabilities, conditions, ranges, variables, definitions, and the functions below. Any other function stops the preview with an error, although Helm itself may support it.`,
  needsPlatform: () => t`Needs vCluster Platform.`,
  deprecated: () => t`deprecated`,
}

export const subtitlesByStepId: Readonly<Record<string, () => string>> = {
  distro: () => t`Which Kubernetes does the virtual cluster run?`,
  access: () => t`How do people and tools reach the API?`,
  'backing-store': () => t`Where does the virtual cluster keep its objects?`,
  'high-availability': () => t`How many nodes may fail at the same time?`,
  scheduling: () => t`Which nodes should the control plane run on?`,
  persistence: () => t`Which volumes hold the data?`,
  'pods-and-image': () => t`Which images and pod settings does the control plane use?`,
  workloads: () => t`Which features of the host cluster can tenants use?`,
  isolation: () => t`Which limits apply to tenants?`,
}
