import type { ImportedRelease } from '../../import/index.ts'
import type { ReleaseDefinition } from '../../import/result.ts'
import { readDocuments } from '../../import/objects/read-documents.ts'
import type { Path } from '../../core/text/json.ts'
import { memoizePerObject } from '../../core/text/memoize-per-object.ts'
import { type SourceDocument, splitDocuments } from '../../core/text/values/documents.ts'
import { inputLimits } from '../../core/text/values/limits.ts'
import { memoize } from '../trace/memoize.ts'
import { toNormalizedPath } from '../trace/repository.ts'
import { parseTracedYaml } from '../trace/read-traced.ts'
import { isTracedMap, type TracedMap } from '../trace/traced.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { ImportedCluster, TracedClusterWithFiles } from '../import/imported-cluster.ts'
import { collectParentSections, type HelmfileFolder } from './helmfile-parents.ts'
import { collectHelmfileSections } from './helmfile-sections.ts'
import type { InstallerWithObjects, InstallerObject } from './installer-object.ts'
import { convertToInstallerObjects, readInstallerObjectsInDocument } from './kubernetes-objects.ts'
import { collectTerraformBlocks, type TerraformCall } from './terraform-blocks.ts'

// Finds out how a release is installed.
//
// We begin with the "release definition": the Terraform block, Helmfile entry or Kubernetes object that
// defines the release, such as a HelmRelease. From there, we collect the objects that belong to it, such as
// the HelmRepository of the HelmRelease. The result is the "installer": the name of the tool, and all these
// objects.
//
// A "traced" value is one that knows its file and line.

type ToolAndObjects = Omit<InstallerWithObjects, 'isWholeFolderEvaluated' | 'getFileName'>

/** The files that may belong to the installer of a release. */
interface ReleaseFiles {
  /** The file with the release definition. */
  readonly definingFile: NamedFile
  /** All opened files. Terraform reads the rest of its module from them, and Helmfile its bases. */
  readonly allFiles: readonly NamedFile[]
  /** The files in which the sources of a HelmRelease, such as its HelmRepository, are searched. */
  readonly fluxSourceFiles: readonly NamedFile[]
  /** Set if the release is in a Terraform module that another module calls. */
  readonly moduleCall?: TerraformCall | null
}

/**
 * Finds the installer of one of the many virtual clusters in a repository. Returns null unless the tool is
 * Flux, Argo CD, Terraform or Helmfile.
 */
export function findInstallerInRepository(
  {
    file,
    importedRelease,
    tracedCluster,
  }: Pick<ImportedCluster, 'file' | 'importedRelease' | 'tracedCluster'>,
  allFiles: readonly NamedFile[],
): InstallerWithObjects | null {
  // `tracedCluster` is the result of evaluating the whole folder, as Flux or Terraform would. Without it, the
  // cluster was imported from a single file, so only that file can have its Flux sources.
  if (!tracedCluster) {
    if (!importedRelease.definition) return null
    const releaseFiles = { definingFile: file, allFiles, fluxSourceFiles: [file] }
    return readInstaller(importedRelease.definition, releaseFiles, { isWholeFolderEvaluated: false })
  }

  // Terraform and Helmfile install a release with a block. Flux and Argo CD use Kubernetes objects instead.
  const { installingBlock, getFile } = tracedCluster
  if (!installingBlock) return convertOwnersToInstaller(tracedCluster)
  const moduleCall = installingBlock.call
  const releaseFiles = {
    definingFile: getFile(installingBlock.file),
    allFiles,
    fluxSourceFiles: [],
    moduleCall: moduleCall && { ...moduleCall, file: getFile(moduleCall.file) },
  }
  return readInstaller(installingBlock.definition, releaseFiles, { isWholeFolderEvaluated: true })
}

/**
 * Finds the installer of a release if all given files belong to this one release, as in the `plan` command.
 * Any of the files can then have its Flux sources.
 */
export function findInstallerOfOnlyRelease(
  { definition }: Pick<ImportedRelease, 'definition'>,
  allFiles: readonly NamedFile[],
): InstallerWithObjects | null {
  if (!definition) return null
  // The release definition names its file only if several files were imported.
  const definingFile = allFiles.find(({ name }) => name === definition.file) ?? allFiles[0]
  if (!definingFile) return null
  const releaseFiles = { definingFile, allFiles, fluxSourceFiles: allFiles }
  return readInstaller(definition, releaseFiles, { isWholeFolderEvaluated: false })
}

/**
 * Builds the installer from the Kubernetes objects that the evaluation of the folder has already collected.
 * These "owners" are, for example, a HelmRelease and the Kustomization that applies the HelmRelease.
 */
function convertOwnersToInstaller({
  tracedOwners = [],
  getFile,
}: TracedClusterWithFiles): InstallerWithObjects | null {
  const toolAndObjects = identifyFluxOrArgoCd(convertToInstallerObjects(tracedOwners))
  // The objects refer to each file by its path in the repository. Messages need the name that the user knows.
  const getFileName = (filePath: string): string => getFile(filePath).name
  return toolAndObjects && { ...toolAndObjects, isWholeFolderEvaluated: true, getFileName }
}

/** Builds the installer by reading its objects from the files. */
function readInstaller(
  definition: ReleaseDefinition,
  releaseFiles: ReleaseFiles,
  { isWholeFolderEvaluated }: Pick<InstallerWithObjects, 'isWholeFolderEvaluated'>,
): InstallerWithObjects | null {
  const toolAndObjects = readToolAndObjects(definition, releaseFiles)
  // Objects that we read here already refer to each file by the name that the user knows.
  return toolAndObjects && { ...toolAndObjects, isWholeFolderEvaluated, getFileName: (fileName) => fileName }
}

/**
 * Tells the tool by the kind of the first object, which defines the release. Returns null if there are no
 * objects.
 */
function identifyFluxOrArgoCd([
  releaseObject,
  ...relatedObjects
]: readonly InstallerObject[]): ToolAndObjects | null {
  if (!releaseObject) return null
  const tool = releaseObject.kind.startsWith('Application') ? 'Argo CD' : 'Flux'
  return { tool, objects: [releaseObject, ...relatedObjects] }
}

/** Parses one YAML document of a file. Returns undefined if the document is not a valid map. */
function parseDocumentAsMap(document: SourceDocument, fileName: string): TracedMap | undefined {
  return getDocumentParser(document)(fileName)[0]
}

/** Files with the same text share their documents, so the name of the file is part of the cache's key. */
const getDocumentParser = memoizePerObject(({ text, linesBefore }: SourceDocument) =>
  memoize((fileName): readonly TracedMap[] => {
    const result = parseTracedYaml(text, (lineInDocument) => ({
      file: fileName,
      line: linesBefore + lineInDocument,
    }))
    return result.ok ? result.documents.filter(isTracedMap) : []
  }),
)

/**
 * Parses all documents of a file, and returns those that are maps. `readDocuments` first puts quotes around
 * templates such as `{{ .name }}`, so that they count as text.
 */
const parseFileAsMaps = memoizePerObject(({ name, text }: NamedFile): readonly TracedMap[] => {
  const { parsedDocuments } = readDocuments(splitDocuments(text, inputLimits.documents))
  return parsedDocuments.flatMap(({ document }) => getDocumentParser(document)(name))
})

/** Reads the objects that belong to a release definition from the files. */
function readToolAndObjects(
  definition: ReleaseDefinition,
  releaseFiles: ReleaseFiles,
): ToolAndObjects | null {
  const { definingFile, allFiles, fluxSourceFiles, moduleCall = null } = releaseFiles
  if (definition.format === 'hcl') {
    const blocks = collectTerraformBlocks(definition, definingFile, moduleCall, allFiles)
    return { ...blocks, tool: 'Terraform' }
  }

  const document = parseDocumentAsMap(definition.source, definingFile.name)
  if (!document) return null
  const releasePath = definition.objectPath
  const isHelmfile = !document.entries.has('kind') && releasePath[0] === 'releases'
  if (isHelmfile) return readHelmfileObjects(document, releasePath, allFiles)

  const possibleFluxSources = fluxSourceFiles.flatMap(parseFileAsMaps)
  return identifyFluxOrArgoCd(readInstallerObjectsInDocument(document, releasePath, possibleFluxSources))
}

const indexHelmfileFolder = memoizePerObject((files: readonly NamedFile[]): HelmfileFolder => {
  const filesByPath = new Map(files.map((file) => [toNormalizedPath(file.name), file]))
  const readFile = (filePath: string): readonly TracedMap[] => {
    const file = filesByPath.get(filePath)
    return file ? parseFileAsMaps(file) : []
  }
  return { filesByPath, readFile }
})

function readHelmfileObjects(
  document: TracedMap,
  releasePath: Path,
  allFiles: readonly NamedFile[],
): ToolAndObjects | null {
  const folder = indexHelmfileFolder(allFiles)
  const [release, ...otherSections] = collectHelmfileSections(document, releasePath, folder.readFile)
  if (!release) return null
  const parentSections = collectParentSections(toNormalizedPath(document.location.file), folder)
  return { tool: 'Helmfile', objects: [release, ...otherSections, ...parentSections] }
}
