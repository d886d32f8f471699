import type { Patch } from '../../core/index.ts'
import { tellFailure } from './load-failure.ts'
import { keepGiven } from './starting-point.ts'
import { applyPatch, comingConfig, current, whenState } from './store.ts'

let latest = 0

/** Changes the target version and moves the settings that it has under other names, as one undo step. `also` is part of that step. */
export async function changeChart(minor: string, also: Pick<Patch, 'cluster'> = {}): Promise<void> {
  const turn = ++latest
  const burst = `chart.${turn}`
  try {
    const [{ withChart }, { moveToChart }] = await Promise.all([
      import('../../wizard/presets/choose.ts'),
      import('../../core/cluster/changes/index.ts'),
    ])
    const from = current().catalog
    applyPatch(keepGiven({ ...withChart(comingConfig(current()), minor), ...also }), { burst })
    await whenState(({ awaited }) => awaited === null)
    const { config, catalog } = current()
    // Another version was chosen in the meantime, or this one could not be loaded.
    if (turn !== latest || config.chart !== minor) return
    const overrides = moveToChart(config.overrides, from, catalog, config.cluster.previous?.values)
    applyPatch({ overrides }, { burst })
  } catch (error) {
    tellFailure(error)
  }
}
