import { importText, type ImportedRelease, type ImportOptions } from '../../import/index.ts'

const folder = '../../import/cases/'
const cases: Readonly<Record<string, string>> = import.meta.glob('../../import/cases/*', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** Reads a recorded file of the core. */
export function caseText(file: string): string {
  const text = cases[folder + file]
  if (text === undefined) throw new Error(`There is no ${file}`)
  return text
}

/** Imports a recorded file of the core. */
export async function imported(file: string, options?: ImportOptions): Promise<ImportedRelease> {
  const result = await importText(caseText(file), options)
  if (!result.ok) throw new Error(`${file}: ${result.message}`)
  return result
}
