import type { DownloadFormat, DownloadInput } from './target.ts'

/** The files of a target by name; fails if the target creates none. */
export function madeFiles(
  target: Pick<DownloadFormat, 'buildFiles'>,
  input: DownloadInput,
): Readonly<Record<string, string>> {
  const result = target.buildFiles(input)
  if (!result.ok) throw new Error(result.message)
  return Object.fromEntries(result.files.map(({ name, text }) => [name, text]))
}
