type LogOption = readonly [name: string, value?: string]

export interface LogSelection {
  /** By default, all containers are read, init containers too. */
  readonly container?: string
  /** Reads the run before the last restart. */
  readonly isPrevious?: boolean
  /** -1 stands for all lines. With a selector, kubectl's default is 10. */
  readonly lineCount?: number
}

/**
 * Lists the options of every `kubectl logs` that we print. Without `--ignore-errors`, kubectl stops at the
 * first container that has no log: one that has not started, has no earlier run, or is on a dead node.
 */
export function listLogOptions({ container, isPrevious, lineCount }: LogSelection): readonly LogOption[] {
  const options: LogOption[] = [container === undefined ? ['--all-containers'] : ['--container', container]]
  if (isPrevious) options.push(['--previous'])
  if (lineCount !== undefined) options.push(['--tail', String(lineCount)])
  return [...options, ['--ignore-errors']]
}
