import { formatInstallScript, type InstallCommands } from './install-files.ts'
import { type TargetFile, type DownloadInput } from './target.ts'
import { buildDownloadValues } from './download-values.ts'

/**
 * Returns the download for a command-line tool: a shell script called `name` with the install commands, and
 * the values files that it reads.
 */
export function buildInstallScriptFiles(
  install: InstallCommands,
  name: string,
  input: DownloadInput,
): readonly [TargetFile, ...TargetFile[]] {
  const { config, catalog: chart, view } = input
  const values = buildDownloadValues(input).files
  const files = values.map((file) => file.name)
  const commands = formatInstallScript(install, { config, chart, files, manifests: view.manifests })
  return [{ name, text: `${commands}\n`, language: 'shell' }, ...values]
}
