import { create } from 'zustand'
import { apply, type Config, type Patch } from '../../../core/index.ts'
import { loadAnyChart } from '../loading/chart-version.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { targetConfig, current, useWizard, whenState } from './store.ts'

type Versions = typeof import('../../../wizard/steps/distro/version.ts')

let latest = 0

const requested = create<string | null>()(() => null)

/** The chart version that was chosen and is not in use yet, because its files are loading; else null. */
export function useComingChart(): string | null {
  const pending = useWizard(({ pendingConfig }) => pendingConfig?.chart ?? null)
  return requested() ?? pending
}

/** Loads the charts that an answer needs, and gives it as one undo step. */
async function changeVersion(
  control: string,
  answerFor: (versions: Versions, config: Config) => string,
  also: Pick<Patch, 'cluster' | 'edits'> = {},
): Promise<void> {
  const turn = ++latest
  try {
    const [versions, { knownCatalogs, makeChoices }] = await Promise.all([
      import('../../../wizard/steps/distro/version.ts'),
      import('./make-choice.ts'),
    ])
    const config = targetConfig(current())
    const answer = answerFor(versions, apply(config, also))
    for (const chart of await Promise.all(versions.chartsFor(config, answer).map((one) => loadAnyChart(one))))
      if (chart) knownCatalogs.set(chart.catalog.minor, chart.catalog)
    // The files of an earlier choice can arrive after those of a later one.
    if (turn !== latest) return
    makeChoices(control, [[versions.versionChoice, answer]], also)
    await whenState(({ pendingConfig }) => pendingConfig === null)
  } catch (error) {
    reportLoadFailure(error)
  } finally {
    if (turn === latest) requested.setState(null, true)
  }
}

/** Changes the target version and moves the settings that it has under other names. `also` is part of that step. */
export function changeChart(minor: string, also: Pick<Patch, 'cluster' | 'edits'> = {}): Promise<void> {
  requested.setState(minor, true)
  return changeVersion('chart', ({ answerForChart }, config) => answerForChart(config, minor), also)
}

/** Changes the distribution, and the chart if it lacks that one or was chosen for the last one. */
export const changeDistro = (distro: string): Promise<void> =>
  changeVersion('distro', ({ answerForDistro }, config) => answerForDistro(config, distro))
