import { operationsOf } from '../../core/exchange/installers/index.ts'
import type { Installer } from '../../core/index.ts'
import { folderOf } from '../../core/text/basics.ts'
import type { OpenedCluster } from './open-clusters.ts'

/**
 * The `Installer` fields that come from the user's files: the file names for commands, and whether the tool syncs or rolls back on its own.
 */
export function commandFilesOf({
  file,
  found,
  input,
}: Pick<OpenedCluster, 'file' | 'found' | 'input'>): Partial<Installer> {
  if (!found && input.isFile) return { valuesFiles: [file.name], fileName: file.name }
  if (!found)
    return input.installer && !operationsOf(input.installer).takesValuesFile ? { fileName: file.name } : {}
  const nameOf = (path: string): string => found.fileAt(path).name
  const [own] = found.chain ?? []
  const top = found.chain?.at(-1)?.file ?? found.origin ?? found.file
  if (own) {
    const automatic = [
      ['syncPolicy', 'automated'],
      ['upgrade', 'remediation'],
    ]
    const isSwitchedOff = own.fields.text('spec', 'syncPolicy', 'automated', 'enabled')?.value === 'false'
    return {
      fileName: nameOf(top),
      ...(!isSwitchedOff &&
        automatic.some((path) => own.fields.has('spec', ...path)) && { isAutomatic: true }),
    }
  }
  if (found.installer?.isRendered) return { chartFolder: folderOf(nameOf(found.file)) || '.' }
  if (!operationsOf(found).takesValuesFile) return { fileName: nameOf(top) }
  return found.script === undefined && found.valuesFiles
    ? { valuesFiles: found.valuesFiles.map(nameOf) }
    : { script: nameOf(found.script ?? found.file) }
}
