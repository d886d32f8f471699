import { describe, expect, test } from 'vitest'
import { applyPatch } from '../../core/apply.ts'
import { cases } from '../../core/cluster/changes/cases.fixture.ts'
import { renderedState, nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { defaultConfig } from '../../core/config.ts'
import { getDownloadFormat } from '../../core/exchange/installers/targets.ts'
import { findHostlessInstaller } from '../../core/exchange/installers/shared/target.ts'
import { runGroups } from '../../core/text/shell/run-commands.setup.ts'
import { splitDottedPath } from '../../core/text/values/tree.ts'
import { installerIds } from '../../core/tool-names.ts'
import { clusterModel } from '../runbook/cluster-model.fixture.ts'
import { planBetween } from './plan-between.fixture.ts'
import { callFaults, commandFaults } from '../../core/text/shell/call-faults.fixture.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'

const tools = installerIds.filter((tool) => !findHostlessInstaller(getDownloadFormat(tool)))

const { release } = defaultConfig

/** Only for an upgrade that fails. */
const isForFailure = (id: string): boolean =>
  id === 'finish-or-roll-back' || id === 'roll-back' || id === 'restore'

describe.each(tools)('with %s', (tool) => {
  test.each(sampleOf(cases, 3 * tools.length, tools.indexOf(tool)))(
    'the whole plan has valid commands, and runs in order: $name',
    async ({ from, to }) => {
      const [before, wanted] = [nestedValues(from[1]), nestedValues(to[1])]
      const { steps, intermediateUpgrades } = await planBetween(
        [from[0], before, from[2]],
        [to[0], wanted],
        tool,
        release,
        { tool, ...release, areInputsKnown: true },
      )
      const edits = steps.flatMap((step) => step.edits ?? [])
      const { overrides } = applyPatch({ ...defaultConfig, overrides: wanted }, { edits })
      const [first, last] = await Promise.all([
        renderedState(from[0], before),
        renderedState(to[0], overrides),
      ])
      const etcd = 'controlPlane.backingStore.etcd'
      const migrated = applyPatch(
        { ...defaultConfig, overrides },
        {
          edits: ['deploy', 'embedded.migrateFromDeployedEtcd'].map((key) => ({
            op: 'unset',
            path: splitDottedPath(`${etcd}.${key}`),
          })),
        },
      )
      const cluster = clusterModel(tool, first.manifests)
      const done = steps.filter(({ id }) => !isForFailure(id))
      const calls = runGroups(
        [...done, ...steps.filter(({ id }) => isForFailure(id))].map(({ blocks }) =>
          blocks.flatMap((block) => (block.kind === 'command' ? [block.text] : [])),
        ),
      )
      const texts = steps.flatMap(({ blocks }) => blocks.filter(({ kind }) => kind !== 'command'))
      expect([
        ...calls.flat().flatMap(callFaults),
        ...texts.flatMap((block) => commandFaults(JSON.stringify(block))),
      ]).toEqual([])
      const afterMigration = done.some(({ id }) => id === 'drop-flag')
        ? await renderedState(to[0], migrated.overrides)
        : last
      const faults = done.flatMap(({ id }, index) => {
        const stop = intermediateUpgrades.find((upgrade) => id === `to-${upgrade.to.catalog.minor}`)
        const isMigrated = done.slice(0, index + 1).some((step) => step.id === 'drop-flag')
        if (id.startsWith('automation')) cluster.isManual = id.startsWith('automation-off')
        cluster.wanted = (stop?.to ?? (isMigrated ? afterMigration : last)).manifests
        return cluster.run(calls[index] ?? []).map((fault) => `${id}: ${fault}`)
      })
      const isUpgraded = done.some(({ id }) => id === 'upgrade')
      expect([...faults, ...(isUpgraded ? cluster.openEnds() : [])]).toEqual([])
    },
  )
})
