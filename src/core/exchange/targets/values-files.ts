import { t } from '../../../i18n/index.ts'
import { installCommands } from './install-files.ts'
import { releaseNotes, type Target, type TargetFile, type TargetInput, targetValues } from './target.ts'

/** A script with the commands of a target, and the values files that it reads. */
export function scriptFiles(
  target: string,
  name: string,
  input: TargetInput,
): readonly [TargetFile, ...TargetFile[]] {
  const { config, catalog: chart, view } = input
  const values = targetValues(input).files
  const files = values.map((file) => file.name)
  const commands = installCommands(target, { config, chart, files, manifests: view.manifests })
  return [{ name, text: `${commands}\n`, language: 'shell' }, ...values]
}

/** Only the values file. */
export const valuesFile: Target = {
  id: 'values',
  get title() {
    return t`Values file`
  },
  get description() {
    return t`Your settings as a values file, for any tool that runs Helm.`
  },
  files: (input) => ({ ok: true, files: targetValues(input).files, notes: releaseNotes(input) }),
}
