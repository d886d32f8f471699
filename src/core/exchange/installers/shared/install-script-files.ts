import { formatInstallScript, type InstallCommands } from './install-files.ts'
import { type DownloadFile, type DownloadInput } from './target.ts'
import { buildDownloadValues } from './download-values.ts'

/**
 * Returns the download for a command-line tool: a shell script with the install commands, followed by the
 * values files that the script reads.
 */
export function buildInstallScriptFiles(
  installCommands: InstallCommands,
  scriptName: string,
  input: DownloadInput,
): readonly [DownloadFile, ...DownloadFile[]] {
  const { config, catalog, view: renderResult } = input
  const valuesFiles = buildDownloadValues(input).files
  const scriptText = formatInstallScript(installCommands, {
    config,
    chart: catalog,
    files: valuesFiles.map((file) => file.name),
    manifests: renderResult.manifests,
  })
  return [{ name: scriptName, text: `${scriptText}\n`, language: 'shell' }, ...valuesFiles]
}
