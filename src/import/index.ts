// The entry point of the import, which reads vCluster values from any supported text. It is loaded on demand.

export { importMergedValues, importText } from './import-text.ts'
export { buildFluxPostRendererNote } from './objects/flux.ts'
export { getCommentedText } from './commented-text.ts'
export { extractNestedText } from './embedded-text.ts'
export type { LineSpan } from './found-release.ts'
export { type Installation, findInstallationsInFile } from './installations.ts'
export { createImportedValuesLocator } from './locate-values.ts'
export { readTemplatedValues } from './templates.ts'
export { findModuleCalls, moduleFolderExpressionPattern } from './terraform/terraform-calls.ts'
export { readSoleTfvarsFile, collectVariablesAndLocals } from './terraform/terraform-defaults.ts'
export { maxLoopInstances } from './terraform/terraform-each.ts'
export { listTerraformDefinitions, collectDependencyJsonByName } from './terraform/terraform-references.ts'
export { parseKubernetesObjects } from './objects/read-documents.ts'
export { wrapFileAsPseudoObject, normalizeFilePath } from './objects/references.ts'
export { importFileText } from './read-input.ts'
export { locateValuesAlsoInReferencedFiles, importFilesAsRelease } from './read-files.ts'
export { inputLimits } from '../core/text/values/limits.ts'
export type { PasteProblem } from '../core/text/paste/paste-repair.ts'
export { applySetAssignment, parseSetOption, type SetAssignment, type SetOptionKind } from './helm-set.ts'
export { applySetOptions, sortSetOptions } from './set-options.ts'
export {
  keepHeaderVersionUnlessOutdated,
  describeVersionFromHeader,
  dropHeaderVersion,
  getVersionKnownOnlyFromHeader,
  canHeaderVersionCauseDowngrade,
} from './versions/header-version.ts'
export { findTargetAndCompatibleMinors } from './versions/minors.ts'
export { migrateSettingsToTargetMinor } from './versions/move-settings.ts'
export { removeAtomic } from './write-back/remove-atomic.ts'
export { updateInstallerFile, type UpdatedInstallerFile } from './write-back/rewrite.ts'
export {
  createEncodingFailure,
  createMissingValuesNote,
  type ImportedRelease,
  type ImportFailure,
  type ImportKind,
  type ImportNote,
  type ImportNoteKind,
  type ImportOptions,
  type ImportResult,
  type ValueLocator,
} from './result.ts'
export { createJsonFieldReader } from './objects/object-fields.ts'
export { writeValuesBackOrExtract } from './write-back/write-values-back.ts'
export type { TextWithNewValues } from './write-back/write-values-back.ts'
export { listIgnoredNullNotes } from './notes/ignored-null-notes.ts'
