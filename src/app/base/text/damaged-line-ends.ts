import { convertToLf, hasDamagedLineEnds } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { NamedFile } from '../../../repositories/index.ts'
import { downloadFile } from '../../../ui/ExportButtons.tsx'
import { notify } from '../state/notices.ts'

// The page repairs lines that end in CR CR LF when it reads them. The user's own copy still has them.

const describeDamage = (source: string): string =>
  t`${source}: damaged line ends (CR CR LF) were repaired here. Helm 4.2 drops the extra CR, but a plain YAML parser reads blank lines.`

export function warnAboutDamagedFiles(files: readonly NamedFile[]): void {
  const [file, ...laterFiles] = files.filter(({ damagedText }) => damagedText !== undefined)
  if (!file) return
  const download = (): void => {
    downloadFile(file.name.replace(/^.*\//, ''), file.text)
    warnAboutDamagedFiles(laterFiles)
  }
  notify({
    tone: 'warning',
    text: describeDamage(file.name),
    action: { title: t`Download the repaired file`, onClick: download },
  })
}

/** The line ends of a paste depend on the system's clipboard, so they are not kept. */
export function readPastedText(text: string): string {
  if (hasDamagedLineEnds(text)) notify({ tone: 'warning', text: describeDamage(t`Pasted text`) })
  return convertToLf(text)
}

/** A text area would insert a blank line for each extra CR. */
export function pasteWithRepairedLineEnds(event: ClipboardEvent): void {
  const { target } = event
  const text = event.clipboardData?.getData('text/plain') ?? ''
  if (!hasDamagedLineEnds(text) || !(target instanceof HTMLTextAreaElement)) return
  event.preventDefault()
  target.setRangeText(readPastedText(text), target.selectionStart, target.selectionEnd, 'end')
  target.dispatchEvent(new Event('input', { bubbles: true }))
}
