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

// Finds out how a release is installed, in two steps:
// 1. Take the declaration of the release: a Terraform block, a Helmfile entry, or a Kubernetes object such as
//    a HelmRelease.
// 2. Collect the objects that belong to the declaration, such as the HelmRepository of a HelmRelease.
//
// The resulting "installer" has the name of the tool and all these objects.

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
  // `tracedCluster` is set if the whole folder of the cluster was evaluated, as Flux or Terraform would do
  // it.
  if (tracedCluster) return findInstallerInEvaluatedFolder(tracedCluster, allFiles)
  // Otherwise, the cluster was read from a single file, so only that file can have its Flux sources.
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
  tracedCluster: TracedClusterWithFiles,
  allFiles: readonly NamedFile[],
): InstallerDefinition | null {
  const { installingBlock, getFile } = tracedCluster
  // Only Terraform and Helmfile install a release with a block.
  const isFluxOrArgoCd = !installingBlock
  if (isFluxOrArgoCd) {
    // The evaluation has already collected the object that declares the release, and the objects that apply
    // it.
    const objects = convertToInstallerObjects(tracedCluster.tracedOwnerObjects ?? [])
    return createGitOpsInstaller(objects, {
      isWholeFolderEvaluated: true,
      // These objects refer to files by their path in the repository. Messages show the name of the opened
      // file.
      getFileName: (filePath) => getFile(filePath).name,
    })
  }
  const moduleCall = installingBlock.call
  const installer = readInstaller(installingBlock.definition, {
    declaringFile: getFile(installingBlock.file),
    allFiles,
    fluxSourceFiles: [],
    moduleCall: moduleCall && { ...moduleCall, file: getFile(moduleCall.file) },
  })
  // `readInstaller` reads the files one by one, and does not know that their folder was evaluated.
  return installer && { ...installer, isWholeFolderEvaluated: true }
}

/** The fields that all installers get whose files are read one by one. */
const fieldsForSeparateFiles = {
  isWholeFolderEvaluated: false,
  // The objects already refer to their files by the names that messages show.
  getFileName: (fileName: string): string => fileName,
}

/** Reads an installer, starting from the declaration of its release. */
function readInstaller(
  declaration: ReleaseDefinition,
  releaseFiles: ReleaseFiles,
): InstallerDefinition | null {
  const { declaringFile, allFiles, fluxSourceFiles, moduleCall = null } = releaseFiles
  if (declaration.format === 'hcl') {
    const blocks = collectTerraformBlocks(declaration, declaringFile, moduleCall, allFiles)
    return { ...blocks, tool: 'Terraform', ...fieldsForSeparateFiles }
  }

  const [document] = parseDocumentIfMap(declaration.source, declaringFile.name)
  if (!document) return null
  const releasePath = declaration.objectPath
  const isHelmfile = !document.entries.has('kind') && releasePath[0] === 'releases'
  if (isHelmfile) return readHelmfileInstaller(document, releasePath, allFiles)

  const possibleFluxSources = fluxSourceFiles.flatMap(parseFileAsMaps)
  const objects = readInstallerObjectsInDocument(document, releasePath, possibleFluxSources)
  return createGitOpsInstaller(objects, fieldsForSeparateFiles)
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
  return { tool: 'Helmfile', objects: [release, ...otherSections], ...fieldsForSeparateFiles }
}

/**
 * Creates a Flux or Argo CD installer, depending on the kind of the first object. Returns null if there are
 * no objects.
 */
function createGitOpsInstaller(
  [releaseObject, ...relatedObjects]: readonly InstallerObject[],
  fileFields: Pick<InstallerDefinition, 'isWholeFolderEvaluated' | 'getFileName'>,
): InstallerDefinition | null {
  if (!releaseObject) return null
  const tool = releaseObject.kind.startsWith('Application') ? 'Argo CD' : 'Flux'
  return { tool, objects: [releaseObject, ...relatedObjects], ...fileFields }
}
