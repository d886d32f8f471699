import type { RenderedRelease } from '../../core/cluster/changes/index.ts'
import { listCurrentMarks } from '../../core/exchange/share/index.ts'
import { isSameJson, type JsonObject } from '../../core/index.ts'
import type { Plan, PlanInput } from '../../core/operate/plan/plan.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { ImportedCluster } from '../upgrades/imported-cluster.ts'
import { type DesiredClusterState, listClustersInFiles, mergeKeepingWrittenDefaults } from './write-back.ts'

// Derives from the plan of a change what the user's files must contain after each of its upgrades. The
// "members" of a change are the virtual clusters that get it.

/** A virtual cluster that gets the change, with its plan. */
export interface ClusterUpgradePlan {
  readonly cluster: ImportedCluster
  readonly input: PlanInput
  readonly plan: Plan
}

/**
 * Lists the values and chart version that each member should have after an upgrade. Members whose plan lacks
 * that upgrade are left out.
 */
export async function listDesiredStates(
  upgradeId: string,
  files: readonly NamedFile[],
  members: readonly ClusterUpgradePlan[],
): Promise<readonly DesiredClusterState[]> {
  const valuesByLabel = new Map(
    (await listClustersInFiles(files)).map(({ uniqueLabel, importedRelease }) => [
      uniqueLabel,
      importedRelease.values,
    ]),
  )
  return members.flatMap(({ cluster, input, plan }) => {
    const target = plan.upgrades.find((upgrade) => upgrade.id === upgradeId)?.to
    if (!target) return []
    // With a plain values file, only the Helm command has the version.
    const isVersionInFiles = cluster.importedRelease.declaredChart !== null || !input.installer.valuesFiles
    const changesVersion =
      isVersionInFiles && target.catalog.chartVersion !== input.runningRelease.catalog.chartVersion
    // A mark is for a `part` of a text, or else for the whole value.
    const textsMarkedNotSecret = listCurrentMarks(input.config).map(
      ({ part, value }) => part ?? String(value),
    )
    return [
      {
        label: cluster.uniqueLabel,
        allowedSecrets: textsMarkedNotSecret,
        values: computeValuesToWrite(valuesByLabel.get(cluster.uniqueLabel) ?? {}, input, target),
        version: changesVersion ? target.catalog.chartVersion : undefined,
      },
    ]
  })
}

/**
 * Returns the values that the files must have to reach `target`. Plans omit settings that equal a chart
 * default. If the user has typed such a value into the form, its line gets that value instead of being
 * removed.
 */
export function computeValuesToWrite(
  valuesInFiles: JsonObject,
  { config, newRelease }: PlanInput,
  target: RenderedRelease,
): JsonObject {
  const isFormState =
    target.catalog.minor === newRelease.catalog.minor && isSameJson(target.overrides, newRelease.overrides)
  return mergeKeepingWrittenDefaults(
    valuesInFiles,
    isFormState ? { ...target, overrides: config.overrides } : target,
  )
}
