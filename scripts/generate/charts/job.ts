import type { renderWithHelm } from '../../test/helm-check/renderings.ts'

/** One run of `npm run charts`. */
export interface Job {
  readonly repo: string
  readonly sources: string
  readonly folder: string
  readonly today: string
  /** Whether another package may be started. The next run continues with the rest. */
  readonly hasTime: () => boolean
  readonly renderWithHelm: typeof renderWithHelm
  readonly log: (text: string) => void
  readonly warn: (text: string) => void
}

/** Why the wizard does not choose a release, or the site does not offer it. */
export interface Problem {
  readonly version: string
  readonly state: 'held back' | 'rejected' | 'not checked'
  readonly reason: string
}

/** In a chart's output, GitHub would read `##[`, or a line that starts with `::`, as a command. */
export const toLine = (text: string): string =>
  text
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .replaceAll('##[', '## [')
    .slice(0, 600)

export const describeError = (error: unknown): string =>
  error instanceof Error ? error.message : String(error)

/** Turns a failure into a warning, so that it does not keep the other charts from being published. */
export async function attempt<T>(
  job: Job,
  effect: string,
  run: () => T | Promise<T>,
): Promise<T | undefined> {
  try {
    return await run()
  } catch (error) {
    job.warn(`${effect}: ${describeError(error)}`)
    return undefined
  }
}
