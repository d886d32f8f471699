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

/** An installation, with its location in the repository. */
export interface InstallationInFile {
  /** What the importer has read from its command or block. */
  readonly parsedInstallation: Installation
  /** The lines of its command or block. */
  readonly span: FileSpan
  /** The lines of the block that calls its Terraform module. */
  readonly moduleCallSpan: FileSpan | null
  /** The arguments of that call. */
  readonly moduleArguments?: JsonObject
  /** The files that can have its variables. */
  readonly variableFilePaths: readonly string[]
}

const isTerraformFile = (filePath: string): boolean => /\.(?:tf|tfvars|hcl)$/.test(filePath)

/** Matches `deploy.sh`. */
const scriptExtensionPattern = /\.(?:sh|bash|zsh|ps1|mk|just)$/i
/** Matches a file without an extension, such as `Makefile` or `bin/deploy`, except a README. */
const extensionlessFilePattern = /(?:^|\/)(?!readme)\.?[\w-]+$/i
const yamlPattern = /\.(?:ya?ml|gotmpl)$/
const manifestKindPattern = /^kind:/m
/** Matches `team-a`, but not a placeholder such as `<name>` or `$NAME`. */
const fixedNamePattern = /^[a-z\d-]+$/
/** Matches the Terraform arguments `chart =` and `chart_name =`. */
const chartArgumentPattern = /\bchart(?:_name)?[ \t]*=/

const usesValuesFiles = ({ unmergedInputs }: Installation): boolean =>
  unmergedInputs.layers.some((layer) => 'file' in layer)

/**
 * Checks whether an installation is in a loop whose items we know: it stands for one item, or there is none.
 */
const isInKnownLoop = ({ unmergedInputs: { loopState } }: Installation): boolean =>
  loopState === 'item' || loopState === 'empty'

const isCommandWithoutInlineValues = ({ kind, valuesOrigin: inlineValuesLocation }: Installation): boolean =>
  kind === 'command' && inlineValuesLocation === null

/** Checks whether a file is a script, a workflow, a Helmfile or part of a Terraform module. */
export function isScriptOrModuleFile(filePath: string, text: string): boolean {
  if (
    isTerraformFile(filePath) ||
    scriptExtensionPattern.test(filePath) ||
    extensionlessFilePattern.test(filePath)
  )
    return true
  // A YAML file that is not a Kubernetes manifest may be a workflow or a Helmfile.
  return yamlPattern.test(filePath) && !manifestKindPattern.test(text)
}

/**
 * Lists the installations in all files. By default, it leaves out YAML and Terraform files that are
 * self-contained, because those can be imported on their own. A file is not self-contained if it needs
 * others, such as values files or the call of its module.
 */
export function findInstallations(
  textsByFilePath: ReadonlyMap<string, string>,
  includeSelfContained = false,
): readonly InstallationInFile[] {
  return [
    ...findNonTerraformInstallations(textsByFilePath, includeSelfContained),
    ...findTerraformInstallations(textsByFilePath, includeSelfContained),
  ]
}

function findNonTerraformInstallations(
  textsByFilePath: ReadonlyMap<string, string>,
  includeSelfContained: boolean,
): readonly InstallationInFile[] {
  const installations: InstallationInFile[] = []
  for (const [filePath, text] of textsByFilePath) {
    if (isTerraformFile(filePath) || !isScriptOrModuleFile(filePath, text) || !mayConcernVcluster(text))
      continue
    const installationsOfFile = findScriptInstallations(filePath, text, textsByFilePath)
    const isSelfContained = yamlPattern.test(filePath) && !installationsOfFile.some(mayNeedOtherFiles)
    if (includeSelfContained || !isSelfContained) installations.push(...installationsOfFile)
  }
  return installations
}

function findTerraformInstallations(
  textsByFilePath: ReadonlyMap<string, string>,
  includeSelfContained: boolean,
): readonly InstallationInFile[] {
  const terraformFiles = [...textsByFilePath]
    .filter(([filePath]) => isTerraformFile(filePath))
    .map(([filePath, text]) => ({ filePath, text }))
  if (!terraformFiles.some(({ text }) => mayConcernVcluster(text))) return []
  const filesByFolder = groupItems(terraformFiles, (file) => getFolderPath(file.filePath))
  const modulesByFolder = new Map([...filesByFolder].map(([folder, files]) => [folder, readModule(files)]))
  return findModuleInstallations(modulesByFolder, textsByFilePath, includeSelfContained).map(addEmptyLoopNote)
}

const mayNeedOtherFiles = ({ parsedInstallation }: InstallationInFile): boolean =>
  usesValuesFiles(parsedInstallation) || isCommandWithoutInlineValues(parsedInstallation)

/** If the script loops over files, its installations are listed once for each pass of the loop. */
const findScriptInstallations = (
  filePath: string,
  text: string,
  textsByFilePath: ReadonlyMap<string, string>,
): readonly InstallationInFile[] =>
  unrollLoopOverValuesFiles(text, filePath, textsByFilePath).flatMap((pass) =>
    findInstallationsInFile(pass.text, { path: filePath }).map((parsed) =>
      locateInstallation(parsed, filePath, [...pass.valuesPaths, filePath]),
    ),
  )

/** Recognises the note that `addEmptyLoopNote` adds. */
export const isEmptyLoopNote = (note: ImportNote): boolean =>
  note.kind === 'changed' && note.path[0] === 'for_each'

function addEmptyLoopNote(installation: InstallationInFile): InstallationInFile {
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

export const isReadme = (filePath: string): boolean => /(?:^|\/)readme\.md$/i.test(filePath)

/** Lists the commands in README files that install values files under a fixed name. */
export const findReadmeInstallations = (
  textsByFilePath: ReadonlyMap<string, string>,
): readonly InstallationInFile[] =>
  [...textsByFilePath]
    .filter(([filePath, text]) => isReadme(filePath) && mayConcernVcluster(text))
    .flatMap(([filePath, text]) =>
      findInstallationsInFile(text, { path: filePath })
        .filter(
          (installation) =>
            usesValuesFiles(installation) && fixedNamePattern.test(installation.release.name ?? ''),
        )
        .map((parsed) => locateInstallation(parsed, filePath, [filePath])),
    )

const locateInstallation = (
  parsed: Installation,
  filePath: string,
  variablePaths: readonly string[],
): InstallationInFile => ({
  parsedInstallation: parsed,
  span: { filePath, firstLine: parsed.unmergedInputs.firstLine, lastLine: parsed.unmergedInputs.lastLine },
  moduleCallSpan: null,
  variableFilePaths: variablePaths,
})

interface TerraformFile {
  readonly filePath: string
  readonly text: string
}

/** The Terraform files of one folder. */
interface TerraformModule {
  readonly filePaths: readonly string[]
  /** All files in the form in which the importer takes the neighbours of a file. */
  readonly fileObjects: readonly JsonObject[]
  /** The files that can have blocks, which are all but the .tfvars files. */
  readonly codeFiles: readonly TerraformFile[]
  /** The code files that have a `chart` argument, and so may install a release. */
  readonly filesWithCharts: readonly TerraformFile[]
}

function readModule(files: readonly TerraformFile[]): TerraformModule {
  const codeFiles = files.filter(({ filePath }) => !filePath.endsWith('.tfvars'))
  return {
    filePaths: files.map(({ filePath }) => filePath),
    fileObjects: files.map(({ filePath, text }) => wrapFileAsPseudoObject(filePath, text)),
    codeFiles,
    filesWithCharts: codeFiles.filter(({ text }) => chartArgumentPattern.test(text)),
  }
}

/** Lists the installations of a module that is called with the arguments `inputs`. */
const listModuleInstallations = (
  { filesWithCharts, fileObjects, filePaths }: TerraformModule,
  inputs: JsonObject,
  textsByFilePath: ReadonlyMap<string, string>,
): readonly InstallationInFile[] =>
  filesWithCharts.flatMap(({ filePath, text }) =>
    unrollLoopOverValuesFiles(text, filePath, textsByFilePath).flatMap((pass) =>
      findInstallationsInFile(pass.text, { path: filePath, objectsFromOtherFiles: fileObjects, inputs }).map(
        (parsed) => locateInstallation(parsed, filePath, [...pass.valuesPaths, ...filePaths]),
      ),
    ),
  )

const formatSpanKey = ({ filePath, firstLine }: FileSpan): string => `${firstLine} ${filePath}`

/** If the call of a module has an empty or unknown loop, that also holds for the releases in the module. */
function inheritLoop(
  parsed: Installation,
  callLoop: Installation['unmergedInputs']['loopState'],
): Installation {
  const isInherited =
    (callLoop === 'empty' || callLoop === 'unknown') && parsed.unmergedInputs.loopState !== 'empty'
  return isInherited
    ? { ...parsed, unmergedInputs: { ...parsed.unmergedInputs, loopState: callLoop } }
    : parsed
}

type InstallationWithCall = InstallationInFile & { readonly moduleCallSpan: FileSpan }

/** Lists the installations of the modules that `caller` calls, once for each call. */
function listCalledInstallations(
  caller: TerraformModule,
  modulesByFolder: ReadonlyMap<string, TerraformModule>,
  textsByFilePath: ReadonlyMap<string, string>,
): readonly InstallationWithCall[] {
  const installations: InstallationWithCall[] = []
  for (const { filePath, text } of caller.codeFiles) {
    for (const { source, inputs, loopState, firstLine, lastLine } of findModuleCalls(
      text,
      filePath,
      caller.fileObjects,
    )) {
      const calledModule = findCalledModule(source, filePath, modulesByFolder)
      if (!calledModule) continue
      for (const installation of listModuleInstallations(calledModule, inputs, textsByFilePath)) {
        installations.push({
          ...installation,
          parsedInstallation: inheritLoop(installation.parsedInstallation, loopState),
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

/** Each call of a module installs its releases. A module that nobody calls is applied by itself. */
function findModuleInstallations(
  modulesByFolder: ReadonlyMap<string, TerraformModule>,
  textsByFilePath: ReadonlyMap<string, string>,
  includeSelfContained: boolean,
): readonly InstallationInFile[] {
  const modules = [...modulesByFolder.values()]
  const calledInstallations = modules.flatMap((caller) =>
    listCalledInstallations(caller, modulesByFolder, textsByFilePath),
  )
  const calledSpans = calledInstallations.flatMap(({ span, moduleCallSpan }) => [span, moduleCallSpan])
  const calledSpanKeys = new Set(calledSpans.map(formatSpanKey))
  const uncalledInstallations = modules
    .flatMap((module) => listModuleInstallations(module, {}, textsByFilePath))
    .filter(({ span }) => !calledSpanKeys.has(formatSpanKey(span)))
  if (includeSelfContained) return [...calledInstallations, ...uncalledInstallations]

  const dependentSpans = [
    ...calledSpans,
    ...uncalledInstallations.filter(needsWholeModule).map(({ span }) => span),
  ]
  const dependentFilePaths = new Set(dependentSpans.map(({ filePath }) => filePath))
  return [
    ...calledInstallations,
    ...uncalledInstallations.filter(({ span }) => dependentFilePaths.has(span.filePath)),
  ]
}

/** Checks whether a Terraform installation cannot be left to the import of its single file. */
function needsWholeModule({ parsedInstallation, span }: InstallationInFile): boolean {
  const isTerragruntFile = span.filePath.endsWith('.hcl')
  return usesValuesFiles(parsedInstallation) || isInKnownLoop(parsedInstallation) || isTerragruntFile
}
