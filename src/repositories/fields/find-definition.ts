import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import type { ReleaseDefinition } from '../../core/exchange/import/result.ts'
import { readDocuments } from '../../core/exchange/import/read-documents.ts'
import type { Path } from '../../core/text/json.ts'
import { memoizePerObject } from '../../core/text/memoize-per-object.ts'
import { type SourceDocument, splitDocuments } from '../../core/text/values/documents.ts'
import { inputLimits } from '../../core/text/values/limits.ts'
import { toNormalizedPath } from '../evaluate/repository.ts'
import { parseTracedYaml } from '../evaluate/read-traced.ts'
import { isTracedMap, type TracedMap } from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { ImportedCluster, TracedClusterWithFiles } from '../upgrades/imported-cluster.ts'
import { collectHelmfileSections } from './helmfile-sections.ts'
import type { InstallerDefinition, InstallerObject } from './installer-object.ts'
import { convertReleaseObjectAndOwners, convertObjectInDocument } from './kubernetes-objects.ts'
import { collectTerraformBlocks, type TerraformCall } from './terraform-blocks.ts'

// Collects the objects that install a release, such as its HelmRelease with its sources and the
// Kustomizations that apply it. The result is an `InstallerDefinition`, which has the same form for Flux,
// Argo CD, Terraform and Helmfile.

/** Where a release is declared, and which other files may belong to its installer. */
interface ReleaseFiles {
  /** The file with the block, entry or object that declares the release. */
  readonly declaringFile: NamedFile
  /** All opened files. Terraform reads the rest of its module from them, and Helmfile its bases. */
  readonly allFiles: readonly NamedFile[]
  /** The files in which the sources of a HelmRelease are searched. */
  readonly fluxSourceFiles: readonly NamedFile[]
  /** Set if the release is in a Terraform module that another module calls. */
  readonly moduleCall?: TerraformCall | null
}

/**
 * The fields of an `InstallerDefinition` for files that were read one by one, and not evaluated as a folder.
 * Each value then already knows the name of its opened file, so `getFileName` has nothing to convert.
 */
const factsWithoutFolderEvaluation = {
  isWholeFolderEvaluated: false,
  getFileName: (fileName: string): string => fileName,
}

const indexFilesByPath = memoizePerObject(
  (files: readonly NamedFile[]) => new Map(files.map((file) => [toNormalizedPath(file.name), file])),
)

/** Parses one YAML document of a file. The list is empty unless the document is a valid map. */
const parseDocumentAsMaps = memoizePerObject(
  ({ text, linesBefore }: SourceDocument, fileName: string): readonly TracedMap[] => {
    const result = parseTracedYaml(text, (lineInDocument) => ({
      file: fileName,
      line: linesBefore + lineInDocument,
    }))
    return result.ok ? result.documents.filter(isTracedMap) : []
  },
)

/**
 * Parses the documents of a file that are maps. `readDocuments` first puts quotes around templates such as
 * `{{ .name }}`, so that they count as text.
 */
const parseFileAsMaps = memoizePerObject(({ name, text }: NamedFile): readonly TracedMap[] => {
  const { parsedDocuments } = readDocuments(splitDocuments(text, inputLimits.documents))
  return parsedDocuments.flatMap(({ document }) => parseDocumentAsMaps(document, name))
})

/**
 * Finds the installer of a virtual cluster among the opened files. Returns null unless it is Flux, Argo CD,
 * Terraform or Helmfile.
 */
export function findInstallerOfCluster(
  {
    file,
    importedRelease,
    tracedCluster,
  }: Pick<ImportedCluster, 'file' | 'importedRelease' | 'tracedCluster'>,
  allFiles: readonly NamedFile[],
): InstallerDefinition | null {
  if (tracedCluster) return findInstallerInEvaluatedFolder(tracedCluster, allFiles)
  // The cluster was read from a single file, so only that file can have its Flux sources.
  const releaseDefinition = importedRelease.definition
  if (!releaseDefinition) return null
  return readInstaller(releaseDefinition, { declaringFile: file, allFiles, fluxSourceFiles: [file] })
}

/**
 * Finds the installer of a release that was imported from one or more files, without evaluating their folder.
 */
export function findInstallerOfImportedRelease(
  importedRelease: Pick<ImportedRelease, 'definition'>,
  allFiles: readonly NamedFile[],
): InstallerDefinition | null {
  const releaseDefinition = importedRelease.definition
  if (!releaseDefinition) return null
  // The definition names its file only if several files were imported.
  const declaringFile = allFiles.find(({ name }) => name === releaseDefinition.file) ?? allFiles[0]
  if (!declaringFile) return null
  return readInstaller(releaseDefinition, { declaringFile, allFiles, fluxSourceFiles: allFiles })
}

function findInstallerInEvaluatedFolder(
  { tracedOwnerObjects = [], installingBlock, getFile }: TracedClusterWithFiles,
  allFiles: readonly NamedFile[],
): InstallerDefinition | null {
  // `installingBlock` is the Terraform block or Helmfile entry that installs the release. Flux and Argo CD
  // have none, and the evaluation has already collected their objects.
  if (!installingBlock) {
    return createGitOpsInstaller(convertReleaseObjectAndOwners(tracedOwnerObjects), {
      isWholeFolderEvaluated: true,
      getFileName: (filePath) => getFile(filePath).name,
    })
  }
  const { call } = installingBlock
  const moduleCall = call && { ...call, file: getFile(call.file) }
  const installer = readInstaller(installingBlock.definition, {
    declaringFile: getFile(installingBlock.file),
    allFiles,
    fluxSourceFiles: [],
    moduleCall,
  })
  return installer && { ...installer, isWholeFolderEvaluated: true }
}

/**
 * Reads an installer, starting from the Terraform block, Helmfile entry or Kubernetes object that declares
 * its release.
 */
function readInstaller(
  releaseDefinition: ReleaseDefinition,
  releaseFiles: ReleaseFiles,
): InstallerDefinition | null {
  const { declaringFile, allFiles, fluxSourceFiles, moduleCall = null } = releaseFiles
  if (releaseDefinition.format === 'hcl') {
    const blocks = collectTerraformBlocks(releaseDefinition, declaringFile, moduleCall, allFiles)
    return { ...blocks, tool: 'Terraform', ...factsWithoutFolderEvaluation }
  }

  const [document] = parseDocumentAsMaps(releaseDefinition.source, declaringFile.name)
  if (!document) return null
  const releasePath = releaseDefinition.objectPath
  const isHelmfile = !document.entries.has('kind') && releasePath[0] === 'releases'
  if (isHelmfile) return readHelmfileInstaller(document, releasePath, allFiles)

  const possibleFluxSources = fluxSourceFiles.flatMap(parseFileAsMaps)
  const objects = convertObjectInDocument(document, releasePath, possibleFluxSources)
  return createGitOpsInstaller(objects, factsWithoutFolderEvaluation)
}

function readHelmfileInstaller(
  document: TracedMap,
  releasePath: Path,
  allFiles: readonly NamedFile[],
): InstallerDefinition | null {
  const filesByPath = indexFilesByPath(allFiles)
  const readMapsOfFile = (filePath: string): readonly TracedMap[] => {
    const file = filesByPath.get(filePath)
    return file ? parseFileAsMaps(file) : []
  }
  const [release, ...otherSections] = collectHelmfileSections(document, releasePath, readMapsOfFile)
  if (!release) return null
  return { tool: 'Helmfile', objects: [release, ...otherSections], ...factsWithoutFolderEvaluation }
}

/**
 * Creates a Flux or Argo CD installer, depending on the kind of the first object. Returns null if there are
 * no objects.
 */
function createGitOpsInstaller(
  [releaseObject, ...relatedObjects]: readonly InstallerObject[],
  fileFacts: Pick<InstallerDefinition, 'isWholeFolderEvaluated' | 'getFileName'>,
): InstallerDefinition | null {
  if (!releaseObject) return null
  const tool = releaseObject.kind.startsWith('Application') ? 'Argo CD' : 'Flux'
  return { tool, objects: [releaseObject, ...relatedObjects], ...fileFacts }
}
