import type { State } from '../../core/cluster/changes/index.ts'
import { rewriteFile } from '../../core/exchange/import/index.ts'
import { withHeaderVersion } from '../../core/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { minimise } from '../../core/text/values/coalesce.ts'
import { dumpYaml, valuesYaml } from '../../core/text/values/write-yaml.ts'

/** What a step changes in the user's file. */
interface Step extends Pick<State, 'catalog'> {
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
  /** `file`: the user's whole file. `values`: only the values, because they cannot be changed where they are in the file. */
  readonly kind: 'file' | 'values'
  /** Whether the text contains the new chart version; otherwise, it must be changed elsewhere. */
  readonly hasVersion: boolean
  /** Whether the text contains values of a Secret, which can be secret under any name. */
  readonly hasSecret?: true
}

/** The user's own file for a step: only the lines of the version and of changed values differ. */
export async function stepFile(
  file: string | null,
  { release, catalog, values, wrapper, around = [] }: Step,
): Promise<StepFile> {
  const version = catalog.chartVersion
  const own = file === null ? null : await rewriteFile(file, { release, values, version, around })
  const minimal = minimise(catalog.defaults, values)
  return own && !own.open.includes('values')
    ? { text: withHeaderVersion(own.text, version), kind: 'file', hasVersion: !own.open.includes('version') }
    : {
        text: wrapper === undefined ? valuesYaml(catalog, minimal) : dumpYaml({ [wrapper]: minimal }),
        kind: 'values',
        hasVersion: false,
        ...(own?.hasSecret && { hasSecret: true }),
      }
}
