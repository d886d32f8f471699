import { t } from '../../i18n/index.ts'
import {
  type ImportNote,
  type Installation,
  findInstallationsInFile,
} from '../../core/exchange/import/index.ts'
import { mayConcernVcluster } from '../evaluate/about-vcluster.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { unrollLoopOverValuesFiles } from './file-loops.ts'
import type { FileSpan } from './installer-places.ts'
import {
  groupFilesIntoModules,
  listLocalModuleCalls,
  type LocalModuleCall,
  type TerraformModule,
} from './terraform-modules.ts'

// Finds the installations of vCluster in shell scripts, workflows, Helmfiles, Terraform modules and README
// files. An installation is a command or block that installs one release, such as `helm install` or a
// `helm_release` resource. In this file, "script" also stands for a workflow or a Helmfile.
//
// The importer for single files (import-single-files.ts) also reads each YAML and Terraform file, but without
// the files around it. A file is "self-contained" if that is enough to find its installations completely. For
// example, a workflow with inline values is self-contained, but a workflow that names a values file is not.

/** An installation, with its location in the repository. */
export interface LocatedInstallation {
  /** What the importer has read from its command or block. */
  readonly parsedInstallation: Installation
  /** The lines of its command or block. */
  readonly span: FileSpan
  /** The lines of the block that calls its Terraform module. */
  readonly moduleCallSpan: FileSpan | null
  /** The arguments of that call. */
  readonly moduleArguments?: JsonObject
  /** The files that can set the variables which its command or block uses. */
  readonly variableFilePaths: readonly string[]
}

/**
 * Lists the installations in all files except README files. Self-contained files are left out by default, so
 * that their installations are not found twice.
 */
export function findRepositoryInstallations(
  textsByFilePath: ReadonlyMap<string, string>,
  shouldIncludeSelfContained = false,
): readonly LocatedInstallation[] {
  return [
    ...findNonTerraformInstallations(textsByFilePath, shouldIncludeSelfContained),
    ...findTerraformInstallations(textsByFilePath, shouldIncludeSelfContained),
  ]
}

const terraformExtensionPattern = /\.(?:tf|tfvars|hcl)$/
/** Matches `deploy.sh`. */
const scriptExtensionPattern = /\.(?:sh|bash|zsh|ps1|mk|just)$/i
/** Matches a file without an extension, such as `Makefile` or `bin/deploy`, except a README. */
const extensionlessFilePattern = /(?:^|\/)(?!readme)\.?[\w-]+$/i
const yamlExtensionPattern = /\.(?:ya?ml|gotmpl)$/
const manifestKindPattern = /^kind:/m

const isTerraformFile = (filePath: string): boolean => terraformExtensionPattern.test(filePath)

/** Checks whether a file is a script, a workflow, a Helmfile or part of a Terraform module. */
export function isScriptOrTerraformFile(filePath: string, text: string): boolean {
  if (isTerraformFile(filePath)) return true
  const mayBeScript = scriptExtensionPattern.test(filePath) || extensionlessFilePattern.test(filePath)
  if (mayBeScript) return true
  // A YAML file that is not a Kubernetes manifest may be a workflow or a Helmfile.
  return yamlExtensionPattern.test(filePath) && !manifestKindPattern.test(text)
}

/** Adds the location in the repository to an installation. `moduleCallSpan` is not filled in here. */
function locateInstallation(
  parsedInstallation: Installation,
  filePath: string,
  variableFilePaths: readonly string[],
): LocatedInstallation {
  const { firstLine, lastLine } = parsedInstallation.unmergedInputs
  return {
    parsedInstallation,
    span: { filePath, firstLine, lastLine },
    moduleCallSpan: null,
    variableFilePaths,
  }
}

/** Checks whether an installation takes values from a file. `layers` lists the sources of its values. */
const usesValuesFiles = ({ unmergedInputs }: Installation): boolean =>
  unmergedInputs.layers.some((layer) => 'file' in layer)

// Scripts, workflows and Helmfiles

function findNonTerraformInstallations(
  textsByFilePath: ReadonlyMap<string, string>,
  shouldIncludeSelfContained: boolean,
): readonly LocatedInstallation[] {
  const installations: LocatedInstallation[] = []
  for (const [filePath, text] of textsByFilePath) {
    const isScript = !isTerraformFile(filePath) && isScriptOrTerraformFile(filePath, text)
    if (!isScript || !mayConcernVcluster(text)) continue
    const installationsOfFile = findScriptInstallations(filePath, text, textsByFilePath)
    // A shell script is never self-contained, because it is neither YAML nor Terraform.
    const isSelfContainedYaml =
      yamlExtensionPattern.test(filePath) && installationsOfFile.every(isReadableFromSingleFile)
    if (shouldIncludeSelfContained || !isSelfContainedYaml) installations.push(...installationsOfFile)
  }
  return installations
}

/** If the script loops over values files, its installations are listed once for each of those files. */
function findScriptInstallations(
  filePath: string,
  text: string,
  textsByFilePath: ReadonlyMap<string, string>,
): readonly LocatedInstallation[] {
  const installations: LocatedInstallation[] = []
  for (const loopPass of unrollLoopOverValuesFiles(text, filePath, textsByFilePath)) {
    for (const parsedInstallation of findInstallationsInFile(loopPass.text, { path: filePath })) {
      installations.push(
        locateInstallation(parsedInstallation, filePath, [...loopPass.valuesPaths, filePath]),
      )
    }
  }
  return installations
}

function isReadableFromSingleFile({ parsedInstallation }: LocatedInstallation): boolean {
  if (usesValuesFiles(parsedInstallation)) return false
  if (parsedInstallation.kind !== 'command') return true
  // A command counts only if its values are written as YAML in the script, such as in a here-document.
  // `--set` options alone are not enough.
  const hasInlineYaml = parsedInstallation.valuesOrigin !== null
  return hasInlineYaml
}

// README files

const readmePathPattern = /(?:^|\/)readme\.md$/i
/** Matches `team-a`, but not a placeholder such as `<name>` or `$NAME`. */
const fixedNamePattern = /^[a-z\d-]+$/

export const isReadme = (filePath: string): boolean => readmePathPattern.test(filePath)

/** Lists the commands in README files that install values files under a fixed name. */
export function findReadmeInstallations(
  textsByFilePath: ReadonlyMap<string, string>,
): readonly LocatedInstallation[] {
  const installations: LocatedInstallation[] = []
  for (const [filePath, text] of textsByFilePath) {
    if (!isReadme(filePath) || !mayConcernVcluster(text)) continue
    for (const parsedInstallation of findInstallationsInFile(text, { path: filePath })) {
      const hasFixedName = fixedNamePattern.test(parsedInstallation.release.name ?? '')
      if (hasFixedName && usesValuesFiles(parsedInstallation))
        installations.push(locateInstallation(parsedInstallation, filePath, [filePath]))
    }
  }
  return installations
}

// Terraform
//
// A block can have a loop: `count` or `for_each`. The `loopState` of an installation is `item` if it stands
// for one item of its loop, `empty` if the loop has no items, and `unknown` if the items cannot be evaluated.

/**
 * Lists the installations of all Terraform modules. A module's releases are listed once for each call of the
 * module, or once without arguments if nothing calls it.
 */
function findTerraformInstallations(
  textsByFilePath: ReadonlyMap<string, string>,
  shouldIncludeSelfContained: boolean,
): readonly LocatedInstallation[] {
  const terraformFiles = [...textsByFilePath]
    .filter(([filePath]) => isTerraformFile(filePath))
    .map(([filePath, text]) => ({ filePath, text }))
  if (!terraformFiles.some(({ text }) => mayConcernVcluster(text))) return []

  const modulesByFolder = groupFilesIntoModules(terraformFiles)
  const called = listLocalModuleCalls(modulesByFolder).flatMap((call) =>
    listInstallationsOfCall(call, textsByFilePath),
  )
  // Two blocks take part in a call: the block that installs the release, and the `module` block that makes
  // the call.
  const blocksOfCalls = called.flatMap(({ span, moduleCallSpan }) => [span, moduleCallSpan])
  const uncalled = listUncalledInstallations([...modulesByFolder.values()], blocksOfCalls, textsByFilePath)
  if (shouldIncludeSelfContained) return [...called, ...uncalled].map(addEmptyLoopNote)

  // A file needs its module if it takes part in a call, or if one of its installations does. All other files
  // are self-contained.
  const blocksNeedingModule = [...blocksOfCalls, ...uncalled.filter(needsWholeModule).map(({ span }) => span)]
  const filesNeedingModule = new Set(blocksNeedingModule.map(({ filePath }) => filePath))
  return [...called, ...uncalled.filter(({ span }) => filesNeedingModule.has(span.filePath))].map(
    addEmptyLoopNote,
  )
}

const formatBlockId = ({ filePath, firstLine }: FileSpan): string => `${firstLine} ${filePath}`

/**
 * Lists the installations of all modules, except those in `blocksOfCalls`. That also excludes each `module`
 * block of a call, which looks like an installation if it has a `chart` argument.
 */
function listUncalledInstallations(
  modules: readonly TerraformModule[],
  blocksOfCalls: readonly FileSpan[],
  textsByFilePath: ReadonlyMap<string, string>,
): readonly LocatedInstallation[] {
  const excludedBlockIds = new Set(blocksOfCalls.map(formatBlockId))
  return modules
    .flatMap((module) => listInstallationsOfModule(module, {}, textsByFilePath))
    .filter(({ span }) => !excludedBlockIds.has(formatBlockId(span)))
}

function needsWholeModule({ parsedInstallation, span }: LocatedInstallation): boolean {
  // The import of a single file does not expand loops. That loses something only if we know the items of the
  // loop.
  const { loopState } = parsedInstallation.unmergedInputs
  const isInKnownLoop = loopState === 'item' || loopState === 'empty'
  const isTerragruntFile = span.filePath.endsWith('.hcl')
  return usesValuesFiles(parsedInstallation) || isInKnownLoop || isTerragruntFile
}

type InstallationWithCall = LocatedInstallation & { readonly moduleCallSpan: FileSpan }

/** Lists the installations that one call of a module creates. */
function listInstallationsOfCall(
  call: LocalModuleCall,
  textsByFilePath: ReadonlyMap<string, string>,
): readonly InstallationWithCall[] {
  return listInstallationsOfModule(call.calledModule, call.inputs, textsByFilePath).map((installation) => ({
    ...installation,
    parsedInstallation: inheritLoopState(installation.parsedInstallation, call.loopState),
    moduleArguments: call.inputs,
    moduleCallSpan: { ...call.span },
    variableFilePaths: [...call.caller.filePaths, ...installation.variableFilePaths],
  }))
}

/** Lists the installations of a module that is called with the arguments `inputs`. */
function listInstallationsOfModule(
  { filesWithCharts, fileObjects, filePaths }: TerraformModule,
  inputs: JsonObject,
  textsByFilePath: ReadonlyMap<string, string>,
): readonly LocatedInstallation[] {
  const installations: LocatedInstallation[] = []
  for (const { filePath, text } of filesWithCharts) {
    const importOptions = { path: filePath, objectsFromOtherFiles: fileObjects, inputs }
    // A loop over the values files of a folder is expanded first, into one copy of the text for each file.
    // `findInstallationsInFile` expands all other loops.
    for (const loopPass of unrollLoopOverValuesFiles(text, filePath, textsByFilePath)) {
      for (const parsedInstallation of findInstallationsInFile(loopPass.text, importOptions)) {
        installations.push(
          locateInstallation(parsedInstallation, filePath, [...loopPass.valuesPaths, ...filePaths]),
        )
      }
    }
  }
  return installations
}

/** If the call of a module has an empty or unknown loop, that also holds for the releases in the module. */
function inheritLoopState(
  parsedInstallation: Installation,
  callLoopState: Installation['unmergedInputs']['loopState'],
): Installation {
  // A release whose own loop is empty is never installed, whatever the call does.
  if (parsedInstallation.unmergedInputs.loopState === 'empty') return parsedInstallation
  const isInherited = callLoopState === 'empty' || callLoopState === 'unknown'
  if (!isInherited) return parsedInstallation
  return {
    ...parsedInstallation,
    unmergedInputs: { ...parsedInstallation.unmergedInputs, loopState: callLoopState },
  }
}

/**
 * Notes have no ID, so the note about an empty loop is identified by this kind and this key in its path. The
 * key is the same for a loop with `count`.
 */
const emptyLoopNoteMark = { kind: 'changed', pathKey: 'for_each' } as const

function addEmptyLoopNote(installation: LocatedInstallation): LocatedInstallation {
  if (installation.parsedInstallation.unmergedInputs.loopState !== 'empty') return installation
  const message = t`Terraform does not install this release, because count is 0 or for_each is empty.`
  const note: ImportNote = { kind: emptyLoopNoteMark.kind, path: [emptyLoopNoteMark.pathKey], message }
  return {
    ...installation,
    parsedInstallation: {
      ...installation.parsedInstallation,
      notes: [...installation.parsedInstallation.notes, note],
    },
  }
}

export const isEmptyLoopNote = (note: ImportNote): boolean =>
  note.kind === emptyLoopNoteMark.kind && note.path[0] === emptyLoopNoteMark.pathKey
