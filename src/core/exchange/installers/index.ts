// The entry point for the files and commands of all installers. The page loads it on demand.
export { buildShellScript, joinScriptParts, type Script, type Shell } from '../../text/shell/script.ts'
export { buildChecklistRow, listHostRemedies } from './shared/check-host.ts'
export { buildGitOpsRegistrationSteps } from './shared/deploy-into.ts'
export {
  buildKindClusterScript,
  formatProgramInstallScript,
  listRequiredPrograms,
  formatProgramTitles,
  type OperatingSystem,
} from './shared/get-programs.ts'
export { chooseValuesDelivery, type ValuesDelivery } from './shared/values-delivery.ts'
export { type ChecklistRow, createInstallStep, type InstallStep } from './shared/install-step.ts'
export { buildInstallSteps } from './shared/install.ts'
export { isInSecretsFolder, secretsFolder } from './shared/private-files.ts'
export { listStepsToReplacePlaceholders, listStepsToStoreSecrets } from './shared/secret-steps.ts'
export { findHostlessInstaller, type DownloadFile, type DownloadInput } from './shared/target.ts'
export { buildBundleFiles } from './bundle.ts'
export {
  findFleetSupport,
  buildDownloadFiles,
  type DownloadFormatId,
  downloadFormatIds,
  getDownloadFormat,
} from './targets.ts'
export { isGitOps, getInstallerOperations, installerSupportById } from './tools.ts'
export { buildDownloadValues } from './shared/download-values.ts'
export { convertToPowershell } from '../../text/shell/script.ts'

export { buildTrialScripts, type TrialScripts } from './shared/trial.ts'
export { describeTrialLimits } from '../../cluster/topology/trial/names.ts'
