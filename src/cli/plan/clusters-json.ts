import {
  type AssessedCluster,
  type ClustersAssessment,
  describeRunningState,
  groupBySharedVersion,
} from '../../repositories/index.ts'
import { toInstallerReportJson } from './json.ts'
import { toSettingsJson } from './settings-json.ts'

// The output of `plan FOLDER --output json`: all virtual clusters with their next safe upgrade. Its field
// names are published, so they must not change.

/**
 * At most this many other virtual clusters with the same version are named. Without a limit, the report would
 * grow quadratically.
 */
const maxSharedVersionNames = 20

export function toClustersAssessmentJson(assessment: ClustersAssessment, includeText: boolean): object {
  const versionGroupsByCluster = groupBySharedVersion(assessment.clusters)
  return {
    clusters: assessment.clusters.map((cluster) => ({
      ...toClusterJson(cluster, includeText),
      ...toSharedVersionJson(cluster, versionGroupsByCluster.get(cluster)),
    })),
    unreadable: assessment.importProblems.map(({ file, line, message, hidesNoCluster }) => {
      const problemJson = { file: file.name, line, message }
      // A file hides no virtual cluster if it is a template or a copy of the chart: nothing installs such a
      // file.
      return hidesNoCluster ? { ...problemJson, isInstalled: false } : problemJson
    }),
    others: assessment.unrelatedFileCount,
    files: assessment.fileOutcomes.map(({ file, ...outcome }) => ({ file: file.name, ...outcome })),
    otherGaps: assessment.unrelatedGapCount,
  }
}

/**
 * Names the other virtual clusters that take their chart version from the same line of a file as `cluster`.
 * `versionGroup` includes `cluster` itself.
 */
function toSharedVersionJson(
  cluster: AssessedCluster,
  versionGroup: readonly AssessedCluster[] = [],
): object {
  const otherNames: string[] = []
  for (const member of versionGroup) {
    if (otherNames.length === maxSharedVersionNames) break
    if (member !== cluster) otherNames.push(member.name)
  }
  if (otherNames.length === 0) return {}
  return { sharesVersionWith: otherNames, sharesVersionCount: versionGroup.length - 1 }
}

/**
 * Lists the published fields one by one, so that renaming an internal field cannot change the output, and no
 * internal field with secrets can reach it.
 */
function toClusterJson(cluster: AssessedCluster, includeText: boolean): object {
  const { nextUpgrade, runningHealth, driftDescription } = cluster
  const hasRunningState = runningHealth !== null || driftDescription !== null
  return {
    state: cluster.upgradeState,
    name: cluster.name,
    label: cluster.uniqueLabel,
    isInstalled: cluster.isInstallerFound,
    namespace: cluster.namespace,
    release: cluster.releaseIdInFile,
    tool: cluster.installerTool,
    version: cluster.version,
    headerVersion: cluster.versionFromHeader,
    support: cluster.support,
    ahead: cluster.laterUpgradeNotes,
    needsDecision: cluster.needsDecision,
    ...toSettingsJson(cluster, includeText),
    notChecked: toInstallerReportJson(cluster.installerReport).notChecked,
    file: cluster.file.name || null,
    running: hasRunningState ? describeRunningState(cluster) : undefined,
    blockers: cluster.blockers.map(({ title, text, needsDecision }) => ({ title, text, needsDecision })),
    next: nextUpgrade && {
      kind: nextUpgrade.kind,
      version: nextUpgrade.version,
      fixes: nextUpgrade.valueChangeCount,
      later: nextUpgrade.laterUpgradeCount,
    },
  }
}
