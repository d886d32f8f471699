import type { ChangeEffect } from '../../core/cluster/changes/index.ts'
import type { PlanInput } from '../../operate/plan/plan.ts'
import {
  findInstallerOfOnlyRelease,
  findNewestMinorInRange,
  listFoundationsLostFromTexts,
  listPruningEffects,
  type InstallerInput,
} from '../../repositories/index.ts'
import { findWrapperChartFolder } from './input-files.ts'
import type { LoadedChange } from './load-change.ts'

// Reads what the files of `plan --from FILE --to FILE` say about the installer, such as Flux. The files of
// `--from` are the "running side" of the change, and the files of `--to` are the "new side".

/**
 * Returns what the installer gets on each side: its definition (such as a HelmRelease), the chart version and
 * the values.
 */
export function readInstallerInputs(change: LoadedChange): { before: InstallerInput; after: InstallerInput } {
  const { runningSide, newSideAsWritten, newSideWithSetFlags, charts } = change
  const runningDefinition = findInstallerOfOnlyRelease(runningSide, runningSide.sources)
  const newDefinition = findInstallerOfOnlyRelease(newSideAsWritten, newSideAsWritten.sources)

  // The user may have deleted `version` from the definition. A plain values file has no definition, so it
  // cannot lose a version.
  const hadExactVersion = runningSide.exactChartVersion !== null
  const wasVersionDeleted =
    newDefinition !== null && hadExactVersion && classifyChartVersion(newSideAsWritten) === 'none'
  return {
    before: {
      definition: runningDefinition,
      version: charts.runningChart.catalog.chartVersion,
      values: runningSide.values,
    },
    after: {
      definition: newDefinition,
      version: wasVersionDeleted ? null : charts.newChart.catalog.chartVersion,
      // The `--set` flags of the command line count as part of the new values.
      values: newSideWithSetFlags.values,
    },
  }
}

/** Returns how a side states its chart version: exactly (`0.36.1`), as a range (`0.36.x`), or not at all. */
function classifyChartVersion(side: LoadedChange['runningSide']): 'exact' | 'range' | 'none' {
  if (side.exactChartVersion !== null) return 'exact'
  const resolvedRange = side.openChartVersion ? findNewestMinorInRange(side.openChartVersion) : null
  // `declaredChart` has the minor version, which a range states too.
  return side.declaredChart === null && resolvedRange === null ? 'none' : 'range'
}

/** Completes the installer of the change with what the new side says about it. */
export function completeInstallerDetails(change: LoadedChange): PlanInput['installer'] {
  const { installer, newSideAsWritten: newSide } = change
  let details: PlanInput['installer'] = {
    ...installer,
    chartFolder: findWrapperChartFolder(change),
    isAutomatic: installer.isAutomatic ?? newSide.installer?.isAutomatic,
    timeoutMinutes: (newSide.installer ?? installer).timeoutMinutes,
  }
  if (newSide.hasUnknownInputs) details = { ...details, areInputsKnown: false }
  const hasVersionRange = newSide.installer !== null && classifyChartVersion(newSide) === 'range'
  if (hasVersionRange) details = { ...details, hasVersionRange: true }
  return details
}

/** Lists the effects of a Namespace or data claim that only the running side has, so that Flux deletes it. */
export function listLostObjectEffects(change: LoadedChange): readonly ChangeEffect[] {
  const { runningSide, newSideAsWritten: newSide, config } = change
  if (runningSide.kind !== 'flux' || newSide.kind !== 'flux') return []
  const lostFoundations = listFoundationsLostFromTexts(
    { ...config.release, values: runningSide.values },
    runningSide.sources.map(({ text }) => text),
    newSide.sources.map(({ text }) => text),
  )
  return listPruningEffects(lostFoundations)
}
