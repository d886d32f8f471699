import { convertToPowershell } from '../../../core/exchange/installers/index.ts'
import { t } from '../../../i18n/index.ts'
import { CommandBlock, type CommandBlockProps } from '../../../ui/Commands.tsx'
import { useExportOptions } from './export-options.ts'

export const describeNeedForBash = (): string => t`PowerShell cannot run these commands: use WSL or Git Bash.`

/** Shows POSIX commands as the chosen shell needs them, or says that they need bash. */
export function ShellCommands({ text, note }: CommandBlockProps): React.JSX.Element {
  const { shell } = useExportOptions()
  const textForShell = shell === 'powershell' ? convertToPowershell(text) : text
  return (
    <CommandBlock
      text={textForShell ?? text}
      note={note}
      shellNote={textForShell === null ? describeNeedForBash() : undefined}
    />
  )
}
