import { t } from '../../i18n/index.ts'

export const messages = {
  compareWith: () => t`Compare with`,
  yours: () => t`Your version`,
  link: () => t`Shared version`,
  chartDefaults: () => t`Chart defaults`,
  runs: (chart: string) => t`Running cluster (${chart})`,
  chart: (minor: string) => t`Chart ${minor}`,

  part: () => t`Part`,
  values: () => t`Values`,
  manifests: () => t`Manifests`,
  /** The marks are replaced by the titles of both sides. */
  direction: () => t`From <from>one</from> to <to>the other</to>`,
  swap: () => t`Swap`,

  loading: () => t`Loading the chart…`,
  unknownChart: (chart: string) => t`Chart ${chart} is not supported`,
  chooseAnother: () => t`Choose another version to compare with.`,
  unreachableChart: (chart: string) => t`Could not load chart ${chart}`,

  noDifferences: () => t`No differences`,
  decodedSecrets: () => t`Secrets are shown decoded.`,

  object: () => t`Object`,
  allOfThese: (count: number) => t`All changed objects (${count})`,
  labelOnly: (count: number) => t`Only the chart label differs (${count})`,

  whyNoManifests: () => t`Why there are no manifests`,
  helmRejects: (title: string) => t`Helm would reject ${title}`,
  nothingToCompare: () => t`Without manifests, there is nothing to compare.`,
}
