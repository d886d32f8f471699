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

/** Turns a failure into a warning, so that it does not keep the other charts from being published. */
export async function attempt<T>(
  job: Job,
  effect: string,
  run: () => T | Promise<T>,
): Promise<T | undefined> {
  try {
    return await run()
  } catch (error) {
    job.warn(`${effect}: ${error instanceof Error ? error.message : String(error)}`)
    return undefined
  }
}
