import { describe, expect, test } from 'vitest'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { type StatedClusterFacts, defaultConfig } from '../../core/config.ts'
import { listMachineFailureEffects } from '../../core/cluster/failures/machines.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { callFaults } from '../../core/text/shell/call-faults.fixture.ts'
import { runCommands } from '../../core/text/shell/run-commands.setup.ts'
import { resolveInstaller, resolveDeploymentMode } from '../../core/cluster/assumptions/assume.ts'
import { planMachines } from '../../core/cluster/assumptions/machines.ts'
import { targetInput } from '../../core/exchange/installers/shared/target-input.fixture.ts'
import { buildBundleFiles } from '../../core/exchange/installers/index.ts'
import { runbookCase } from './runbook-case.fixture.ts'
import { buildRunbook, type RunbookSection } from './runbook.ts'

const standalone = nestedValues({ 'controlPlane.standalone.enabled': true })
const withEtcd = nestedValues({
  'controlPlane.standalone.enabled': true,
  'controlPlane.backingStore.etcd.embedded.enabled': true,
})
const docker = nestedValues({ 'experimental.docker.nodes': [{ name: 'a' }, { name: 'b' }] })

const configOf = (overrides: JsonObject, cluster: Partial<StatedClusterFacts> = {}) => ({
  ...defaultConfig,
  overrides,
  cluster: { ...defaultConfig.cluster, ...cluster },
})
const running = (values: JsonObject): Partial<StatedClusterFacts> => ({ previous: { chart: '0.38', values } })

describe('the deployment mode', () => {
  const switches = { 'experimental.docker.loadBalancer.enabled': true }
  const pods = nestedValues({ 'controlPlane.statefulSet.highAvailability.replicas': 1 })
  test.each([
    ['no values', configOf({}), null],
    ['Standalone', configOf(standalone), 'standalone'],
    ['Docker, which also enables Standalone', configOf({ ...standalone, ...docker }), 'docker'],
    ['switches of Docker alone', configOf(nestedValues(switches)), 'docker'],
    ['a copy of the chart defaults', configOf({ ...pods, ...nestedValues(switches) }), null],
    ['a HelmRelease', configOf(docker, { tool: 'flux' }), null],
    ['a Docker cluster that loses its settings', configOf({}, running(docker)), 'docker'],
    ['a Docker cluster that gets its first settings', configOf(docker, running({})), 'docker'],
    ['pods that get settings of Docker', configOf(docker, running(pods)), null],
    ['pods that get Standalone', configOf(standalone, running({})), null],
  ])('of %s', (_, config, mode) => expect(resolveDeploymentMode(config)).toBe(mode))

  test('vCluster Platform stays the tool of a Standalone that it manages', () => {
    const config = configOf(standalone, { tool: 'platform' })
    expect([resolveDeploymentMode(config), resolveInstaller(config).tool]).toEqual(['standalone', 'platform'])
  })
})

test.each([
  ['SQLite', standalone, 3, ['1'], 'error'],
  ['SQLite', standalone, 3, ['2'], 'ok'],
  ['embedded etcd', withEtcd, 2, ['1'], 'error'],
  ['embedded etcd', withEtcd, 4, ['1', '4'], 'ok'],
  ['embedded etcd', withEtcd, 4, ['1', '3'], 'error'],
])('the API of %s on %3$i machines without %4$j', (_, overrides, nodes, off, tone) => {
  const machines = planMachines(configOf(overrides, { nodes }))
  expect(machines && listMachineFailureEffects(machines, off)[0]?.tone).toBe(tone)
})

const commandsIn = (sections: readonly RunbookSection[]): readonly string[] =>
  sections.flatMap(({ blocks }) => blocks.flatMap((block) => (block.kind === 'command' ? [block.text] : [])))

describe.each([
  ['Standalone', standalone, 'standalone-install.sh'],
  ['Standalone with embedded etcd', withEtcd, 'standalone-install.sh'],
  ['Docker', docker, 'docker-create.sh'],
])('%s', (_, overrides, script) => {
  test('has a runbook of valid commands, none of them for a host cluster', async () => {
    const book = buildRunbook(await runbookCase('0.38', { overrides }))
    const commands = commandsIn(book.sections)
    const calls = runCommands(commands)
    expect(calls.length).toBeGreaterThan(10)
    expect(calls.flatMap(callFaults)).toEqual([])
    expect(commands.join('\n')).not.toMatch(/helm|--namespace|statefulset/)
    for (const { args } of calls.filter((call) => call.args.includes('--upgrade')))
      expect(args).toEqual(expect.arrayContaining(['--values=values.yaml', '--driver=docker']))
  })

  test('is exported without the files of other tools', async () => {
    const files = buildBundleFiles(await targetInput({ overrides }))
    expect(files.map(({ name }) => name)).toEqual(['README.md', script, 'values.yaml'])
  })
})
