import { nestedValues } from '../../cluster/changes/state.fixture.ts'
import { defaultConfig, type Fleet } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { fleetSupportOf, type TargetId } from '../installers/targets.ts'
import { writeFleet } from './index.ts'

export const twoTeams: Fleet = {
  kind: 'several',
  names: ['blue', 'red'],
  repository: 'https://github.com/acme/platform.git',
}
export const previews: Fleet = { ...twoTeams, kind: 'pull-requests', names: [] }

/** The fleet files and commands for a target. The keys of `values` are dotted paths, such as `sync.toHost.ingresses.enabled`. */
export function written(target: TargetId, fleet: Fleet, values: JsonObject = {}) {
  const probed = nestedValues(values)
  const config = { ...defaultConfig, overrides: probed }
  const output = writeFleet(fleetSupportOf(target), {
    fleet,
    config,
    catalog: { chartVersion: '0.36.1' },
    text: '',
    probed,
  })
  if (typeof output === 'string') throw new Error(output)
  return {
    ...output,
    texts: Object.fromEntries(output.files.map(({ name, text }) => [name, text])),
    commands: output.steps.flatMap(({ commands }) => commands).join('\n'),
  }
}
