import { findModuleCalls, wrapFileAsPseudoObject } from '../../../import/index.ts'
import { getFolderPath } from '../../../core/text/basics.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { groupItems } from '../../../core/text/values/group-by.ts'
import { listCandidatePaths } from './installer-paths.ts'
import type { FileSpan } from './installer-places.ts'

// Groups the Terraform files of a repository into modules, and finds out which module calls which.

export interface TerraformFile {
  readonly filePath: string
  readonly text: string
}

/** The Terraform files of one folder. */
export interface TerraformModule {
  readonly filePaths: readonly string[]
  /** All files, wrapped as objects, so that the importer can look into the other files of the module. */
  readonly fileObjects: readonly JsonObject[]
  /** The files that can have blocks, which are all but the .tfvars files. */
  readonly codeFiles: readonly TerraformFile[]
  /** The code files that have a `chart` argument, and so may install a release. */
  readonly filesWithCharts: readonly TerraformFile[]
}

type ModulesByFolder = ReadonlyMap<string, TerraformModule>

export function groupFilesIntoModules(files: readonly TerraformFile[]): ModulesByFolder {
  const filesByFolder = groupItems(files, (file) => getFolderPath(file.filePath))
  return new Map([...filesByFolder].map(([folder, folderFiles]) => [folder, readModule(folderFiles)]))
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

type ParsedModuleCall = ReturnType<typeof findModuleCalls>[number]

/** A `module` block that calls another module of the repository. */
export interface LocalModuleCall {
  readonly caller: TerraformModule
  readonly calledModule: TerraformModule
  /** The arguments of the call. */
  readonly inputs: JsonObject
  /** Whether the block has `count` or `for_each`, and whether we know the items of that loop. */
  readonly loopState: ParsedModuleCall['loopState']
  /** The lines of the block. */
  readonly span: FileSpan
}

/** Lists the calls between the modules. A call of a module outside the repository is left out. */
export function listLocalModuleCalls(modulesByFolder: ModulesByFolder): readonly LocalModuleCall[] {
  const localCalls: LocalModuleCall[] = []
  for (const caller of modulesByFolder.values()) {
    for (const { filePath, text } of caller.codeFiles) {
      const parsedCalls = findModuleCalls(text, filePath, caller.fileObjects)
      for (const { source, inputs, loopState, firstLine, lastLine } of parsedCalls) {
        const calledModule = findCalledModule(source, filePath, modulesByFolder)
        if (!calledModule) continue
        localCalls.push({ caller, calledModule, inputs, loopState, span: { filePath, firstLine, lastLine } })
      }
    }
  }
  return localCalls
}

/** Finds the module for the `source` of a call, such as `../vcluster`. `filePath` is the file of the call. */
function findCalledModule(
  source: string,
  filePath: string,
  modulesByFolder: ModulesByFolder,
): TerraformModule | undefined {
  return listCandidatePaths(source, { filePath, isScript: false })
    .map((folder) => modulesByFolder.get(folder))
    .find((module) => module !== undefined)
}
