import { UsageError } from '../usage-error.ts'

/** Reads the argument of a command such as `render FILE` as `--file FILE`. */
export function addFileArgument<Options extends { readonly file?: readonly string[] | undefined }>(
  commandName: string,
  options: Options,
  paths: readonly string[],
): Options {
  if (paths.length === 0) return options
  // `lint` checks several arguments separately, so merging them here would surprise.
  if (paths.length > 1 || options.file)
    throw new UsageError(`${commandName} takes one file; to merge several, pass each with --file`)
  return { ...options, file: paths }
}
