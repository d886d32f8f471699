import type { JsonObject, Path } from '../../core/text/json.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { type ArgoSource, fillArgoVariables } from './argo-helm-call.ts'
import { buildValuesElsewhereNote } from '../found-release.ts'
import { findFileObject } from './references.ts'
import type { ImportNote } from '../result.ts'

// Finds the files that an Argo CD Application lists in `helm.valueFiles` among the other imported files, and
// merges their values.

interface MergedValuesFiles {
  readonly values: JsonObject
  /** There is one note for each file that is missing or unreadable. */
  readonly notes: readonly ImportNote[]
  /** The merged files. The import represents each file as an object. */
  readonly usedObjects: readonly JsonObject[]
}

/** This limits the work, because each file is parsed. */
const maxValuesFiles = 20

/**
 * Matches `$values/a.yaml`, which refers to a file of another source. It does not match
 * `$ARGOCD_APP_NAME/a.yaml`, which starts with a build variable.
 */
const otherSourceFilePattern = /^\$(?!ARGOCD_)[\w-]+\/(?<filePath>.+)$/

/**
 * Merges the values files of one source of an Application, in the order in which they are listed.
 * @param sourcePath where the source is in its Application
 * @param allObjects all imported objects and files
 */
export function mergeArgoValuesFiles(
  argoSource: ArgoSource,
  sourcePath: Path,
  allObjects: readonly JsonObject[],
): MergedValuesFiles {
  const notes: ImportNote[] = []
  const usedObjects: JsonObject[] = []
  let values: JsonObject = {}
  const fileNames = listValuesFileNames(argoSource).slice(0, maxValuesFiles)
  for (const [index, fileName] of fileNames.entries()) {
    const filePath = resolveFilePath(fileName, argoSource)
    const file = filePath === null ? null : findFileObject(allObjects, filePath)
    const parsedFile = file ? readValues(file.text) : null
    if (file && parsedFile?.ok) {
      values = mergeValues(values, parsedFile.values)
      usedObjects.push(file.object)
    } else {
      notes.push(buildValuesElsewhereNote(fileName, [...sourcePath, 'helm', 'valueFiles', String(index)]))
    }
  }
  return { values, notes, usedObjects }
}

function listValuesFileNames({ source }: ArgoSource): readonly string[] {
  // Without a key, `findScalarField` reads the list item itself.
  const fileNames = source.listItemReaders('helm', 'valueFiles').map((item) => item.findScalarField()?.value)
  return fileNames.filter((fileName) => fileName !== undefined)
}

/**
 * Returns the path of a values file in its repository. A name without a prefix such as `$values/` is relative
 * to the folder of the chart. The result is then null if the chart is in a registry, and so has no folder.
 */
function resolveFilePath(fileName: string, argoSource: ArgoSource): string | null {
  const pathInOtherSource = otherSourceFilePattern.exec(fileName)?.groups?.['filePath']
  if (pathInOtherSource !== undefined) return fillArgoVariables(pathInOtherSource, argoSource)
  const chartFolder = argoSource.source.findScalarField('path')
  return chartFolder ? fillArgoVariables(`${chartFolder.value}/${fileName}`, argoSource) : null
}
