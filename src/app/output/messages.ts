import { t } from '../../i18n/index.ts'

// The texts of the output pane, which shows the values file and the manifests.

/**
 * The texts of the buttons beside the output tabs. The first render needs them, while the other texts can
 * load later.
 */
export const outputToolbarMessages = {
  /** Follows the words "Copy" and "Download". */
  manifestsNoun: () => t`manifests`,
  download: () => t`Download`,
  downloadNamed: (name: string) => t`Download ${name}`,
  moreActions: () => t`More for the output`,
}

export const messages = {
  changeHiddenByFileError: () => t`The file will show this change once its error is fixed.`,
  mergedValuesReadOnly: () => t`The shared values, merged with those of this cluster. Read-only.`,
  clusterNamePlaceholderHint: (placeholder: string) =>
    t`In a value, ${placeholder} is replaced by each cluster’s name.`,
  fileIsEmpty: () => t`The file is empty: the chart defaults apply.`,
  valuesNestedUnderKey: (key: string, parentChartName: string) =>
    t`In the file, these values are nested under "${key}", where ${parentChartName} expects them.`,
  /** The path of the setting follows. */
  removedSettingLabel: () => t`Removed:`,
  /** The path of the setting follows. */
  removedLinesLabel: () => t`Lines removed from:`,
  edit: () => t`Edit`,
  done: () => t`Done`,
  leaveEditorHint: () => t`<key>Esc</key>, then <key>Tab</key> leaves the editor`,

  manifests: () => t`Manifests`,
  goToObject: () => t`Go to an object`,
  objectCount: (count: number) => t`${count} objects`,
  changed: () => t`changed`,
  previousChange: () => t`Previous change`,
  nextChange: () => t`Next change`,
  assumedKubeVersion: (version: string) =>
    t`Rendered for Kubernetes ${version} on the host. <link>Set your version</link> for exact results.`,
  kubeVersionLacksPatch: (version: string) =>
    t`${version} is treated as ${version}.0, as in Helm 3. Helm 4 passes it to this chart unchanged, which leads to different image tags. Enter all three parts.`,
  whyNoManifests: () => t`Why there are no manifests`,
  cannotRender: () => t`The wizard cannot render this`,
  helmRejects: () => t`Helm would reject these values`,
  nothingToShow: () => t`Nothing can be shown until this is fixed. Your values are kept.`,
}
