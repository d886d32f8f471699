import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import type { ReleaseDefinition } from '../../core/exchange/import/result.ts'
import { readDocuments } from '../../core/exchange/import/read-documents.ts'
import { memoizePerObject } from '../../core/text/once-for.ts'
import { type SourceDocument, splitDocuments } from '../../core/text/values/documents.ts'
import { inputLimits } from '../../core/text/values/limits.ts'
import { toNormalizedPath } from '../evaluate/repository.ts'
import { parseTracedYaml } from '../evaluate/read-traced.ts'
import { isTracedMap, type TracedMap } from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { ImportedCluster } from '../upgrades/imported-cluster.ts'
import { describeHelmfile } from './helmfile-sections.ts'
import type { InstallerDefinition, InstallerObject } from './installer-object.ts'
import { describeLineage, describeSingleObject } from './kubernetes-objects.ts'
import { describeTerraform, type TerraformCall } from './terraform-blocks.ts'

/**
 * Collects the objects that define how a virtual cluster among `files` is installed, such as its HelmRelease
 * with its sources and owners. Returns null unless Flux, Argo CD, Terraform or Helmfile installs it.
 */
export function findDefinition(
  {
    file,
    importedRelease,
    tracedCluster,
  }: Pick<ImportedCluster, 'file' | 'importedRelease' | 'tracedCluster'>,
  files: readonly NamedFile[],
): InstallerDefinition | null {
  if (!tracedCluster)
    return importedRelease.definition
      ? readDefinition(importedRelease.definition, { file, files, objectFiles: [file] })
      : null
  // Terraform and Helmfile install it with a `block`. For Flux and Argo CD, `lineage` lists the objects that
  // lead to it.
  const { tracedOwnerObjects, installingBlock, getFile } = tracedCluster
  if (!installingBlock)
    return collectObjects(describeLineage(tracedOwnerObjects ?? []), {
      isWholeFolderEvaluated: true,
      getFileName: (path) => getFile(path).name,
    })
  const call = installingBlock.call && { ...installingBlock.call, file: getFile(installingBlock.call.file) }
  const definition = readDefinition(installingBlock.definition, {
    file: getFile(installingBlock.file),
    files,
    objectFiles: [],
    call,
  })
  return definition && { ...definition, isWholeFolderEvaluated: true }
}

/**
 * Like `findDefinition`, but for a release that was imported from `files` without evaluating their folder.
 */
export function findImportedDefinition(
  { definition }: Pick<ImportedRelease, 'definition'>,
  files: readonly NamedFile[],
): InstallerDefinition | null {
  const file = files.find(({ name }) => name === definition?.file) ?? files[0]
  return definition && file ? readDefinition(definition, { file, files, objectFiles: files }) : null
}

interface Surroundings {
  readonly file: NamedFile
  readonly files: readonly NamedFile[]
  /** The files with the Kubernetes objects that the release may refer to. */
  readonly objectFiles: readonly NamedFile[]
  readonly call?: TerraformCall | null
}

const keepName = (path: string): string => path

function readDefinition(
  definition: ReleaseDefinition,
  surroundings: Surroundings,
): InstallerDefinition | null {
  const { file, files, objectFiles, call = null } = surroundings
  if (definition.format === 'hcl') {
    const blocks = describeTerraform(definition, file, call, files)
    return { ...blocks, tool: 'Terraform', isWholeFolderEvaluated: false, getFileName: keepName }
  }
  // `at` is the path of the release in its YAML document.
  const { source, objectPath } = definition
  const [root] = traceDocument(source, file.name)
  if (!root) return null
  const isHelmfile = !root.entries.has('kind') && objectPath[0] === 'releases'
  if (!isHelmfile)
    return collectObjects(describeSingleObject(root, objectPath, objectFiles.flatMap(traceFile)), {
      isWholeFolderEvaluated: false,
      getFileName: keepName,
    })
  const byPath = indexFiles(files)
  const readPath = (path: string): readonly TracedMap[] => {
    const namedFile = byPath.get(path)
    return namedFile ? traceFile(namedFile) : []
  }
  const [release, ...sections] = describeHelmfile(root, objectPath, readPath)
  if (!release) return null
  return {
    tool: 'Helmfile',
    objects: [release, ...sections],
    isWholeFolderEvaluated: false,
    getFileName: keepName,
  }
}

function collectObjects(
  [mainObject, ...relatedObjects]: readonly InstallerObject[],
  {
    isWholeFolderEvaluated,
    getFileName,
  }: Pick<InstallerDefinition, 'isWholeFolderEvaluated' | 'getFileName'>,
): InstallerDefinition | null {
  if (!mainObject) return null
  const tool = mainObject.kind.startsWith('Application') ? 'Argo CD' : 'Flux'
  return { tool, objects: [mainObject, ...relatedObjects], isWholeFolderEvaluated, getFileName }
}

const indexFiles = memoizePerObject(
  (files: readonly NamedFile[]) => new Map(files.map((file) => [toNormalizedPath(file.name), file])),
)

const traceDocument = memoizePerObject(
  ({ text, linesBefore }: SourceDocument, file: string): readonly TracedMap[] => {
    const result = parseTracedYaml(text, (offset) => ({ file, line: linesBefore + offset }))
    return result.ok ? result.documents.filter(isTracedMap) : []
  },
)

/** Parses the documents of a file that are maps. The placeholders of other tools count as text. */
const traceFile = memoizePerObject(({ name, text }: NamedFile): readonly TracedMap[] =>
  readDocuments(splitDocuments(text, inputLimits.documents)).parsedDocuments.flatMap(({ document }) =>
    traceDocument(document, name),
  ),
)
