import { describe, expect, test } from 'vitest'
import { allPresets } from '../../wizard/steps/start/presets.ts'
import { generateStartingPointFile } from '../../wizard/steps/start/write.ts'
import { defaultConfig } from '../../core/config.ts'
import { getDownloadFormat } from '../../core/exchange/installers/targets.ts'
import { targets } from '../../core/exchange/installers/shared/target-input.fixture.ts'
import { findHostlessInstaller } from '../../core/exchange/installers/shared/target.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { runGroups } from '../../core/text/shell/run-commands.setup.ts'
import { type InstallerId, installerIds } from '../../core/tool-names.ts'
import { clusterModel } from './cluster-model.fixture.ts'
import { runbookCase } from './runbook-case.fixture.ts'
import { buildRunbook, type RunbookSection } from './runbook.ts'
import { sampleValues } from './sample-values.fixture.ts'
import type { RunbookInput } from './runbook-context.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'

const tools = installerIds.filter((tool) => !findHostlessInstaller(getDownloadFormat(tool)))

const configurations: readonly (readonly [name: string, chart: string, overrides: JsonObject])[] = [
  ...Object.entries(sampleValues).map(
    ([name, [overrides, , to = defaultConfig.chart]]) => [name, to, overrides] as const,
  ),
  ...allPresets
    .filter(({ deploymentMode }) => !deploymentMode)
    .map(({ id }) => {
      const cluster = { ...defaultConfig.cluster, platform: 'eks' as const }
      const { values } = generateStartingPointFile(
        { presetId: id, presetOptions: [] },
        { ...defaultConfig, cluster },
      )
      return [id, defaultConfig.chart, values] as const
    }),
]

/** The files that the reader saves before the installation. */
function filesFor({ config, catalog, view }: RunbookInput, tool: InstallerId): Record<string, string> {
  const input = { config, catalog, view, secrets: null, options: { ociChart: null } }
  const result = targets.find(({ id }) => id === tool)?.buildFiles(input as never)
  if (result?.ok !== true) throw new Error('no files')
  return Object.fromEntries(result.files.map(({ name, text }) => [name, text]))
}

const commandsOf = ({ blocks }: RunbookSection): readonly string[] =>
  blocks.flatMap((block) => (block.kind === 'command' ? [block.text] : []))

describe.each(tools)('with %s', (tool) => {
  test.each(sampleOf(configurations, tools.length, tools.indexOf(tool)))(
    'the whole runbook runs in order: %s',
    async (_, chart, overrides) => {
      const input = await runbookCase(chart, { overrides }, { cluster: { tool } })
      const files = filesFor(input, tool)
      const cluster = clusterModel(tool, null)
      cluster.wanted = input.view.manifests
      // These sections refuse to run unless a restore has failed, or the namespace was deleted.
      const sections = buildRunbook(input).sections.filter(
        ({ id }) => id !== 'damaged-database' && id !== 'lost-namespace',
      )
      const calls = runGroups(sections.map(commandsOf), files)
      const found = sections.map(({ id }, index) => {
        if (id === 'remove') cluster.wanted = null
        const faults = cluster.run(calls[index] ?? [])
        return [id, ...faults, ...(id === 'prerequisites' ? [] : cluster.openEnds())]
      })
      expect(found.filter(({ length }) => length > 1)).toEqual([])
    },
  )
})
