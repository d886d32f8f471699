import { t } from '../../i18n/index.ts'

// The texts of the tab "Compare", which compares the current values or manifests with a baseline.

export const messages = {
  compareWith: () => t`Compare with`,
  baselines: {
    ownDraft: () => t`Your version`,
    sharedLink: () => t`Shared version`,
    chartDefaults: () => t`Chart defaults`,
    runningRelease: (chartMinor: string) => t`Running cluster (${chartMinor})`,
    otherChart: (chartMinor: string) => t`Chart ${chartMinor}`,
  },

  comparedPartLabel: () => t`Part`,
  values: () => t`Values`,
  manifests: () => t`Manifests`,
  /** The `<from>` and `<to>` tags are replaced by the titles of the two sides. */
  direction: () => t`From <from>one</from> to <to>the other</to>`,
  swapSides: () => t`Swap`,

  loadingChart: () => t`Loading the chart…`,
  unsupportedChart: (chartMinor: string) => t`Chart ${chartMinor} is not supported`,
  chooseAnotherVersion: () => t`Choose another version to compare with.`,
  unreachableChart: (chartMinor: string) => t`Could not load chart ${chartMinor}`,

  noDifferences: () => t`No differences`,
  secretsAreDecoded: () => t`Secrets are shown decoded.`,

  objectListLabel: () => t`Object`,
  allChangedObjects: (count: number) => t`All changed objects (${count})`,
  onlyChartLabelDiffers: (count: number) => t`Only the chart label differs (${count})`,

  whyNoManifests: () => t`Why there are no manifests`,
  cannotRender: () => t`The wizard cannot render this`,
  helmRejects: (sideTitle: string) => t`Helm would reject ${sideTitle}`,
  nothingToCompare: () => t`Without manifests, there is nothing to compare.`,
}
