// Entry point for repositories, and for the upgrades of the virtual clusters in them; loaded on demand.
export { type Blocker, type NextUpgrade } from './upgrades/next-step.ts'
export { type ValuesSource, listValuesSources, listSourceFiles } from './upgrades/values-sources.ts'
export { importIfAboutVcluster, type NamedFile } from './upgrades/identify.ts'
export { type AssessedCluster, type ClustersAssessment, assessClusters } from './upgrades/assess-clusters.ts'
export type { ImportProblem } from './upgrades/import-problems.ts'
export { listClusterFiles, type ImportedCluster } from './upgrades/imported-cluster.ts'
export { importClustersInBatches } from './upgrades/import-clusters.ts'
export { countFileOutcomes, type FileOutcome } from './upgrades/file-outcomes.ts'
export {
  type ClusterDifference,
  compareRepositories,
  type RepositoryDifference,
} from './upgrades/compare-repositories.ts'
export type { RepositoryVersion } from './upgrades/repository-snapshot.ts'
export {
  type ReleaseIdentity,
  type IdentityChange,
  compareIdentities,
  getReleaseIdentity,
  identityTitles,
  isLiveClusterOutput,
  describeReplacement,
} from './upgrades/identity.ts'
export { hasExternalPlaceholder } from '../core/text/values/placeholders.ts'
export { addsSecretToCommittableFile } from './edit/committable-secrets.ts'
export { listManualInstructions } from './edit/describe-edits.ts'
export { findPlaceOfSetting, type PlaceWithValues, listPlacesWithValues } from './edit/values-places.ts'
export { listClustersInFiles, computeEditedFiles, type EditedFilesResult } from './edit/write-back.ts'
export {
  compareWithRunningClusters,
  releaseSecretsCommand,
  describeRunningState,
} from './upgrades/compare-running.ts'
export { createUpgradedFile, type UpgradedFile } from './upgrades/step-file.ts'
export {
  isInIgnoredFolder,
  type FolderEntry,
  isRelevantFileName,
  readRelevantEntries,
} from './upgrades/read-entries.ts'
export type { UnreadReason } from './upgrades/unread.ts'
export { isZip, unzip } from './upgrades/unzip.ts'
export { describeVersionSupport } from '../core/checks/rules/distro/support.ts'
export {
  formatFileCounts,
  describeUpgradeLimit,
  describeUncertainInstallation,
  formatNextStep,
  formatSupportStatus,
} from './upgrades/table-texts.ts'
export {
  type ChangedFile,
  formatMarkdownListItem,
  formatPullRequestComment,
  truncateToCommentLimit,
} from './upgrades/markdown.ts'
export type { Hunk } from './upgrades/diff-hunks.ts'
export {
  computeFilesForReadyUpgrades,
  computeFilesForNextUpgrade,
  formatUpgradeMarkdown,
  isUpgradable,
  type UpgradableCluster,
  groupBySharedVersion,
} from './upgrades/cluster-change.ts'
export {
  formatGroupNote,
  getIncompleteValuesWarning,
  type PlannedChange,
  formatPlannedChangeTitle,
} from './upgrades/describe-change.ts'
export * from './evaluate/index.ts'

export { mapNamespacesToPrunability } from './upgrades/pruning.ts'
export { compareInstallers } from './fields/compare-installers.ts'
export type { InstallerInput } from './fields/installer-comparison.ts'
export { mergePreservedValues } from './fields/compare-installers.ts'
export { findInstallerOfOnlyRelease } from './fields/find-definition.ts'
export {
  addInstallerEffects,
  describeInstallerChange,
  describeUncheckedField,
  findInstallerHeadline,
  formatFieldChange,
  formatLocation,
  getUncheckedFieldsTitle,
  type InstallerReport,
  isHarmful,
  listInstallerFieldEffects,
} from './fields/installer-report.ts'
export type { UnknownReason } from './upgrades/compare-cluster.ts'
