import { parseKubectlOutput } from '../../core/cluster/host/index.ts'
import type { Config } from '../../core/index.ts'
import { buildAddHostFactsPatch, buildRemoveHostFactsPatch } from './host-facts-patches.ts'
import { acted } from './wander.fixture.ts'
import { hostOutputs } from '../../testing/host-outputs.fixture.ts'

export type HostEvent = keyof typeof hostOutputs | 'forget'

export const hostEvents = [...Object.keys(hostOutputs), 'forget'] as readonly HostEvent[]

/** Pastes these outputs of kubectl into Host cluster, or presses Forget. */
export function learn(config: Config, ...events: readonly HostEvent[]): Config {
  return events.reduce((at, event) => {
    if (event === 'forget') return acted(at, { type: 'edit', patch: buildRemoveHostFactsPatch })
    const output = parseKubectlOutput(hostOutputs[event])
    if (!output.ok) throw new Error(output.message)
    return acted(at, { type: 'edit', patch: buildAddHostFactsPatch(at, output.facts, 1) })
  }, config)
}
