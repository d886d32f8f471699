import { nestedValues } from '../../../cluster/changes/rendered-release.fixture.ts'
import { defaultConfig, type Fleet } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { findFleetSupport, type DownloadFormatId } from '../targets.ts'
import { buildFleetOutput } from './index.ts'

export const twoTeams: Fleet = {
  kind: 'several',
  names: ['blue', 'red'],
  repository: 'https://github.com/acme/platform.git',
}
export const previews: Fleet = { ...twoTeams, kind: 'pull-requests', names: [] }

/** A secret value, which may contain the name of the virtual cluster. */
export const dataSource = (database: string): JsonObject => ({
  'controlPlane.backingStore.database.external.dataSource': `postgres://a:hunter2@db/${database}`,
})

/**
 * The fleet files and commands for a target. `values` and `secrets` have dotted paths as keys, such as
 * `sync.toHost.ingresses.enabled`.
 */
export function written(
  target: DownloadFormatId,
  fleet: Fleet,
  values: JsonObject = {},
  secrets: JsonObject = {},
) {
  const probed = nestedValues({ ...values, ...secrets })
  const config = { ...defaultConfig, overrides: probed }
  const result = buildFleetOutput(findFleetSupport(target), {
    fleet,
    config,
    catalog: { chartVersion: '0.36.1' },
    valuesYaml: '',
    valuesForMadeUpName: probed,
    secretPaths: Object.keys(secrets).map((path) => path.split('.')),
  })
  if (!result.ok) throw new Error(result.message)
  const { output } = result
  return {
    ...output,
    texts: Object.fromEntries(output.files.map(({ name, text }) => [name, text])),
    commands: output.steps.flatMap(({ commands }) => commands).join('\n'),
  }
}
