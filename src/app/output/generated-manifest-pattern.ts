// Recognises the manifests that the wizard writes into the values file, such as the backup job. The editor
// folds their `spec`, but shows the kind and the name.

const kindLine = 'kind: (?:CronJob|PrometheusRule|ServiceMonitor|PodDisruptionBudget)'
const metadataLine = ' +metadata:'
const releaseNameLine = String.raw` +name: \{\{ \.Release\.Name.*`
const upToElevenLines = String.raw`(?:.*\n){0,11}?`
const specLine = ' +spec:'

/**
 * Matches the start of such a manifest, up to its `spec`:
 * ```yaml
 *   kind: CronJob
 *   metadata:
 *     name: {{ .Release.Name }}-backup
 *   spec:
 * ```
 */
export const generatedManifestPattern = new RegExp(
  String.raw`^ +(?<kindAndName>${kindLine}\n${metadataLine}\n${releaseNameLine})\n${upToElevenLines}${specLine}$`,
  'gm',
)
