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
import { convertToInstallerObjects, readInstallerObjectsInDocument } from './kubernetes-objects.ts'
import { collectTerraformBlocks, type TerraformCall } from './terraform-blocks.ts'

// Collects the objects that install a release, such as its HelmRelease with its sources and the
// Kustomizations that apply it. The result is called an "installer" here (`InstallerDefinition`), and has the
// same form for Flux, Argo CD, Terraform and Helmfile.
//
// The search starts at the "declaration" of the release (`ReleaseDefinition`): a Terraform block, a Helmfile
// entry or a Kubernetes object.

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
 * What an installer says about its files if they were read one by one, without evaluating their folder.
 * `getFileName` turns the file of a traced value into the name that the user knows. These files are parsed
 * under that name, so it stays as it is.
 */
const unevaluatedFileFacts = {
  isWholeFolderEvaluated: false,
  getFileName: (fileName: string): string => fileName,
}

const indexFilesByPath = memoizePerObject(
  (files: readonly NamedFile[]) => new Map(files.map((file) => [toNormalizedPath(file.name), file])),
)

/**
 * Parses one YAML document of a file. Returns a list with the map, or an empty list if the document is not a
 * valid map.
 */
const parseDocumentIfMap = memoizePerObject(
  ({ text, linesBefore }: SourceDocument, fileName: string): readonly TracedMap[] => {
    const result = parseTracedYaml(text, (lineInDocument) => ({
      file: fileName,
      line: linesBefore + lineInDocument,
    }))
    return result.ok ? result.documents.filter(isTracedMap) : []
  },
)

/**
 * Parses all documents of a file, and returns those that are maps. `readDocuments` first puts quotes around
 * templates such as `{{ .name }}`, so that they count as text.
 */
const parseFileAsMaps = memoizePerObject(({ name, text }: NamedFile): readonly TracedMap[] => {
  const { parsedDocuments } = readDocuments(splitDocuments(text, inputLimits.documents))
  return parsedDocuments.flatMap(({ document }) => parseDocumentIfMap(document, name))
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
  const declaration = importedRelease.definition
  if (!declaration) return null
  return readInstaller(declaration, { declaringFile: file, allFiles, fluxSourceFiles: [file] })
}

/**
 * Finds the installer of a release that was imported from one or more files, without evaluating their folder.
 */
export function findInstallerOfImportedRelease(
  importedRelease: Pick<ImportedRelease, 'definition'>,
  allFiles: readonly NamedFile[],
): InstallerDefinition | null {
  const declaration = importedRelease.definition
  if (!declaration) return null
  // The declaration names its file only if several files were imported.
  const declaringFile = allFiles.find(({ name }) => name === declaration.file) ?? allFiles[0]
  if (!declaringFile) return null
  return readInstaller(declaration, { declaringFile, allFiles, fluxSourceFiles: allFiles })
}

function findInstallerInEvaluatedFolder(
  { tracedOwnerObjects = [], installingBlock, getFile }: TracedClusterWithFiles,
  allFiles: readonly NamedFile[],
): InstallerDefinition | null {
  // `installingBlock` is the Terraform block or Helmfile entry that installs the release. Flux and Argo CD
  // have no such block. For them, `tracedOwnerObjects` already has the release's object and the objects that
  // apply it.
  if (!installingBlock) {
    return createGitOpsInstaller(convertToInstallerObjects(tracedOwnerObjects), {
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
  // `readInstaller` reads the files one by one, and does not know that their folder was evaluated.
  return installer && { ...installer, isWholeFolderEvaluated: true }
}

/** Reads an installer, starting from the declaration of its release. */
function readInstaller(
  declaration: ReleaseDefinition,
  releaseFiles: ReleaseFiles,
): InstallerDefinition | null {
  const { declaringFile, allFiles, fluxSourceFiles, moduleCall = null } = releaseFiles
  if (declaration.format === 'hcl') {
    const blocks = collectTerraformBlocks(declaration, declaringFile, moduleCall, allFiles)
    return { ...blocks, tool: 'Terraform', ...unevaluatedFileFacts }
  }

  const [document] = parseDocumentIfMap(declaration.source, declaringFile.name)
  if (!document) return null
  const releasePath = declaration.objectPath
  const isHelmfile = !document.entries.has('kind') && releasePath[0] === 'releases'
  if (isHelmfile) return readHelmfileInstaller(document, releasePath, allFiles)

  const possibleFluxSources = fluxSourceFiles.flatMap(parseFileAsMaps)
  const objects = readInstallerObjectsInDocument(document, releasePath, possibleFluxSources)
  return createGitOpsInstaller(objects, unevaluatedFileFacts)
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
  return { tool: 'Helmfile', objects: [release, ...otherSections], ...unevaluatedFileFacts }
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
