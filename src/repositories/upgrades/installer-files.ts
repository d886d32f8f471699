import { t } from '../../i18n/index.ts'
import {
  wrapFileAsPseudoObject,
  type ImportNote,
  type Installation,
  findInstallationsInFile,
  findModuleCalls,
} from '../../core/exchange/import/index.ts'
import { mayConcernVcluster } from '../evaluate/about-vcluster.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { unrollLoopOverValuesFiles } from './file-loops.ts'
import { listCandidatePaths } from './installer-paths.ts'
import type { FileSpan } from './installer-places.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { getFolderPath } from '../../core/text/basics.ts'

// Finds the installations of vCluster in shell scripts, workflows, Helmfiles, Terraform modules and README
// files. An installation is a command or block that installs one release, such as `helm install` or a
// `helm_release` resource.
//
// A file is "self-contained" if importing that file alone gives its installations. It is not self-contained
// if it needs other files, such as values files or the call of its Terraform module.
//
// In this file, "script" also stands for a workflow or a Helmfile.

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
 * Lists the installations in all files except README files. By default, it leaves out self-contained YAML and
 * Terraform files, because the caller can import each of those alone.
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
export function isScriptOrModuleFile(filePath: string, text: string): boolean {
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
    const isScript = !isTerraformFile(filePath) && isScriptOrModuleFile(filePath, text)
    if (!isScript || !mayConcernVcluster(text)) continue
    const installationsOfFile = findScriptInstallations(filePath, text, textsByFilePath)
    // The caller imports only YAML files alone, so a shell script is always listed here.
    const isSelfContainedYaml =
      yamlExtensionPattern.test(filePath) && !installationsOfFile.some(mayNeedOtherFiles)
    if (shouldIncludeSelfContained || !isSelfContainedYaml) installations.push(...installationsOfFile)
  }
  return installations
}

/** If the script loops over files, its installations are listed once for each pass of the loop. */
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

/**
 * Checks whether an installation names values files, or is a command whose values are not written in its own
 * file.
 */
function mayNeedOtherFiles({ parsedInstallation }: LocatedInstallation): boolean {
  const isCommand = parsedInstallation.kind === 'command'
  const hasInlineValues = parsedInstallation.valuesOrigin !== null
  return usesValuesFiles(parsedInstallation) || (isCommand && !hasInlineValues)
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

interface TerraformFile {
  readonly filePath: string
  readonly text: string
}

/** The Terraform files of one folder. */
interface TerraformModule {
  readonly filePaths: readonly string[]
  /** All files, wrapped as objects, so that the importer can look into the other files of the module. */
  readonly fileObjects: readonly JsonObject[]
  /** The files that can have blocks, which are all but the .tfvars files. */
  readonly codeFiles: readonly TerraformFile[]
  /** The code files that have a `chart` argument, and so may install a release. */
  readonly filesWithCharts: readonly TerraformFile[]
}

/** Reads the Terraform files of each folder as one module, and lists the installations of these modules. */
function findTerraformInstallations(
  textsByFilePath: ReadonlyMap<string, string>,
  shouldIncludeSelfContained: boolean,
): readonly LocatedInstallation[] {
  const terraformFiles = [...textsByFilePath]
    .filter(([filePath]) => isTerraformFile(filePath))
    .map(([filePath, text]) => ({ filePath, text }))
  if (!terraformFiles.some(({ text }) => mayConcernVcluster(text))) return []
  const filesByFolder = groupItems(terraformFiles, (file) => getFolderPath(file.filePath))
  const modulesByFolder = new Map([...filesByFolder].map(([folder, files]) => [folder, readModule(files)]))
  const installations = listInstallationsOfAllModules(
    modulesByFolder,
    textsByFilePath,
    shouldIncludeSelfContained,
  )
  return installations.map(addEmptyLoopNote)
}

/** Matches the Terraform arguments `chart =` and `chart_name =`. */
const chartArgumentPattern = /\bchart(?:_name)?[ \t]*=/

function readModule(files: readonly TerraformFile[]): TerraformModule {
  const codeFiles = files.filter(({ filePath }) => !filePath.endsWith('.tfvars'))
  return {
    filePaths: files.map(({ filePath }) => filePath),
    fileObjects: files.map(({ filePath, text }) => wrapFileAsPseudoObject(filePath, text)),
    codeFiles,
    filesWithCharts: codeFiles.filter(({ text }) => chartArgumentPattern.test(text)),
  }
}

/**
 * Lists the installations of all Terraform modules. A module's releases are listed once for each call of the
 * module, or once without arguments if nothing calls it.
 */
function listInstallationsOfAllModules(
  modulesByFolder: ReadonlyMap<string, TerraformModule>,
  textsByFilePath: ReadonlyMap<string, string>,
  shouldIncludeSelfContained: boolean,
): readonly LocatedInstallation[] {
  const modules = [...modulesByFolder.values()]
  const calledInstallations = modules.flatMap((caller) =>
    listCalledInstallations(caller, modulesByFolder, textsByFilePath),
  )
  // A call involves two blocks: the block that installs the release, and the `module` block that makes the
  // call. Neither may be listed again. The `module` block would be, because it looks like an installation if
  // it has a `chart` argument.
  const spansInCalls = calledInstallations.flatMap(({ span, moduleCallSpan }) => [span, moduleCallSpan])
  const spanKeysInCalls = new Set(spansInCalls.map(formatSpanKey))
  const uncalledInstallations = modules
    .flatMap((module) => listInstallationsOfOneModule(module, {}, textsByFilePath))
    .filter(({ span }) => !spanKeysInCalls.has(formatSpanKey(span)))
  if (shouldIncludeSelfContained) return [...calledInstallations, ...uncalledInstallations]
  return [...calledInstallations, ...omitSelfContainedFiles(uncalledInstallations, spansInCalls)]
}

const formatSpanKey = ({ filePath, firstLine }: FileSpan): string => `${firstLine} ${filePath}`

/**
 * Leaves out the installations in self-contained files. A Terraform file is self-contained unless it takes
 * part in a module call, or one of its installations needs other files.
 */
function omitSelfContainedFiles(
  installations: readonly LocatedInstallation[],
  spansInCalls: readonly FileSpan[],
): readonly LocatedInstallation[] {
  const filePathsToKeep = new Set(spansInCalls.map(({ filePath }) => filePath))
  for (const installation of installations) {
    if (needsOtherFilesOfModule(installation)) filePathsToKeep.add(installation.span.filePath)
  }
  return installations.filter(({ span }) => filePathsToKeep.has(span.filePath))
}

/**
 * Checks whether importing the file of an installation alone is not enough. That is so if the installation
 * uses values files, is in a loop whose items are known, or is in a Terragrunt file.
 */
function needsOtherFilesOfModule({ parsedInstallation, span }: LocatedInstallation): boolean {
  const { loopState } = parsedInstallation.unmergedInputs
  const isInKnownLoop = loopState === 'item' || loopState === 'empty'
  const isTerragruntFile = span.filePath.endsWith('.hcl')
  return usesValuesFiles(parsedInstallation) || isInKnownLoop || isTerragruntFile
}

type InstallationWithCall = LocatedInstallation & { readonly moduleCallSpan: FileSpan }

/** Lists the installations of the modules that `caller` calls, once for each call. */
function listCalledInstallations(
  caller: TerraformModule,
  modulesByFolder: ReadonlyMap<string, TerraformModule>,
  textsByFilePath: ReadonlyMap<string, string>,
): readonly InstallationWithCall[] {
  const installations: InstallationWithCall[] = []
  for (const { filePath, text } of caller.codeFiles) {
    const moduleCalls = findModuleCalls(text, filePath, caller.fileObjects)
    for (const { source, inputs, loopState, firstLine, lastLine } of moduleCalls) {
      const calledModule = findCalledModule(source, filePath, modulesByFolder)
      if (!calledModule) continue
      for (const installation of listInstallationsOfOneModule(calledModule, inputs, textsByFilePath)) {
        installations.push({
          ...installation,
          parsedInstallation: inheritLoopState(installation.parsedInstallation, loopState),
          moduleArguments: inputs,
          moduleCallSpan: { filePath, firstLine, lastLine },
          variableFilePaths: [...caller.filePaths, ...installation.variableFilePaths],
        })
      }
    }
  }
  return installations
}

/**
 * Finds the module that the `source` of a call in the file at `filePath` refers to, such as `../vcluster`.
 */
function findCalledModule(
  source: string,
  filePath: string,
  modulesByFolder: ReadonlyMap<string, TerraformModule>,
): TerraformModule | undefined {
  return listCandidatePaths(source, { filePath, isScript: false })
    .map((folder) => modulesByFolder.get(folder))
    .find((module) => module !== undefined)
}

/** Lists the installations of a module that is called with the arguments `inputs`. */
function listInstallationsOfOneModule(
  { filesWithCharts, fileObjects, filePaths }: TerraformModule,
  inputs: JsonObject,
  textsByFilePath: ReadonlyMap<string, string>,
): readonly LocatedInstallation[] {
  const installations: LocatedInstallation[] = []
  for (const { filePath, text } of filesWithCharts) {
    const importOptions = { path: filePath, objectsFromOtherFiles: fileObjects, inputs }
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

function addEmptyLoopNote(installation: LocatedInstallation): LocatedInstallation {
  if (installation.parsedInstallation.unmergedInputs.loopState !== 'empty') return installation
  const message = t`Terraform does not install this release, because count is 0 or for_each is empty.`
  const note: ImportNote = { kind: 'changed', path: ['for_each'], message }
  return {
    ...installation,
    parsedInstallation: {
      ...installation.parsedInstallation,
      notes: [...installation.parsedInstallation.notes, note],
    },
  }
}

/**
 * Recognises the note that `addEmptyLoopNote` adds. Notes have no ID, so the note is recognised by its kind
 * and path.
 */
export const isEmptyLoopNote = (note: ImportNote): boolean =>
  note.kind === 'changed' && note.path[0] === 'for_each'
