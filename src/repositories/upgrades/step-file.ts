import type { RenderedRelease } from '../../core/cluster/changes/index.ts'
import { rewriteFile } from '../../core/exchange/import/index.ts'
import { setHeaderVersion } from '../../core/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { minimiseOverrides } from '../../core/text/values/coalesce.ts'
import { dumpYaml, dumpValuesYaml } from '../../core/text/values/write-yaml.ts'

// Produces the file that the user commits for one step of an upgrade.

/** The values and the chart that a release has after the step. */
interface Step extends Pick<RenderedRelease, 'catalog'> {
  /** The release to update, if the file installs several. */
  readonly release: string
  readonly values: JsonObject
  /** The key below which a wrapper chart has the values. */
  readonly wrapper?: string | undefined
  /** Objects of other files, from which the file takes values. */
  readonly around?: readonly JsonObject[]
}

/** The file to commit for a step of an upgrade. */
export interface StepFile {
  readonly text: string
  /**
   * `file`: the user's whole file. `values`: only the values, because they cannot be changed where they are
   * in the file.
   */
  readonly kind: 'file' | 'values'
  /** Whether the text contains the new chart version; otherwise, it must be changed elsewhere. */
  readonly hasVersion: boolean
  /** Such values can be secret under any name. */
  readonly hasValuesFromSecret?: true
}

/**
 * Returns the user's own file, in which only the lines of the version and of changed values differ. If it
 * cannot be rewritten, returns a plain values file.
 */
export async function createStepFile(
  fileText: string | null,
  { release, catalog, values, wrapper, around = [] }: Step,
): Promise<StepFile> {
  const version = catalog.chartVersion
  const rewritten =
    fileText === null
      ? null
      : await rewriteFile(fileText, { release, values, version, objectsFromOtherFiles: around })
  const minimalValues = minimiseOverrides(catalog.defaults, values)
  // `open` lists the parts that could not be written.
  if (rewritten && !rewritten.open.includes('values'))
    return {
      text: setHeaderVersion(rewritten.text, version),
      kind: 'file',
      hasVersion: !rewritten.open.includes('version'),
    }
  return {
    text:
      wrapper === undefined ? dumpValuesYaml(catalog, minimalValues) : dumpYaml({ [wrapper]: minimalValues }),
    kind: 'values',
    hasVersion: false,
    ...(rewritten?.hasValuesFromSecret && { hasValuesFromSecret: true }),
  }
}
