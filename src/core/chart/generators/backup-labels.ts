import { readEmbeddedManifest } from '../../text/values/manifest-text.ts'
import { backupAppLabels } from './backup-job.ts'

// Lets the backup job inherit labels. They are read when the chart is rendered, so the job has only two
// forms, and none of the user's text.

/** Not the labels of the control plane's pods, by which a Service or a budget of the user may select. */
const inheritedLabels = 'omit (.Values.controlPlane.statefulSet.labels | default dict) "app" "release"'

const namespaceLine = '\n  namespace: {{ .Release.Namespace }}\n'
const jobTemplateLine = '\n  jobTemplate:\n'
const releaseLabel = 'release: {{ .Release.Name | quote }}'

/** Lists the text of the CronJob, the Job and the pod, each without and with the labels. */
function listForms(manifest: string): readonly (readonly [plain: string, labelled: string])[] {
  const appLabel = `app: ${Object.values(backupAppLabels).find((app) => manifest.includes(app)) ?? ''}`
  const labelsLine = `labels: {{ ${inheritedLabels} | toJson }}\n`
  const podLines = [
    appLabel,
    releaseLabel,
    `{{- with ${inheritedLabels} }}{{ toYaml . | nindent 12 }}{{ end }}`,
  ]
  return [
    [namespaceLine, `${namespaceLine}  ${labelsLine}`],
    [jobTemplateLine, `${jobTemplateLine}    metadata:\n      ${labelsLine}`],
    [
      `\n          labels: {${appLabel}, ${releaseLabel}}\n`,
      `\n          labels:\n${podLines.map((line) => `            ${line}\n`).join('')}`,
    ],
  ]
}

export const hasBackupLabels = (manifest: string): boolean =>
  listForms(manifest).every(([, labelled]) => manifest.includes(labelled))

/** Adds or removes the lines for the labels. A place that the user has edited stays as it is. */
export function setBackupLabels(
  manifest: string,
  { shouldInherit }: { readonly shouldInherit: boolean },
): string {
  return listForms(manifest).reduce((text, [plain, labelled]) => {
    if (text.includes(labelled) === shouldInherit) return text
    const newText = shouldInherit ? text.replace(plain, labelled) : text.replace(labelled, plain)
    const { object, repeatedKeyPaths } = readEmbeddedManifest(newText)
    const repeatsKey = repeatedKeyPaths.length > readEmbeddedManifest(text).repeatedKeyPaths.length
    return object && !repeatsKey ? newText : text
  }, manifest)
}
