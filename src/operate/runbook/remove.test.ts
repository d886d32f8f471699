import { expect, test } from 'vitest'
import type { ConfigPatch } from '../../core/config.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { runbookCase } from './runbook-case.fixture.ts'
import { buildRunbook } from './runbook.ts'

const withClaim = (volumeClaim: JsonObject, backingStore = {}) => ({
  overrides: { controlPlane: { backingStore, statefulSet: { persistence: { volumeClaim } } } },
})
const stopped = ['current-context', 'replicas=0', 'for=delete', 'current-context']

test.each<[string, ConfigPatch, string[]]>([
  ['a kept volume', {}, stopped],
  ['deployed etcd', withClaim({ enabled: false }, { etcd: { deploy: { enabled: true } } }), stopped],
  [
    'a database',
    withClaim({ enabled: false }, { database: { external: { enabled: true, dataSource: 'mysql://db' } } }),
    stopped,
  ],
  ['a volume that is deleted', withClaim({ retentionPolicy: 'Delete' }), ['current-context']],
  ['no volume', withClaim({ enabled: false }), ['current-context']],
  ['Flux', { cluster: { tool: 'flux' } }, ['may be incomplete', 'current-context']],
])('before the uninstall, with %s', async (_, patch, expected) => {
  const section = buildRunbook(await runbookCase('0.36', patch)).sections.find(({ id }) => id === 'remove')
  const [before] =
    section?.blocks
      .map((block) => ('text' in block ? block.text : ''))
      .join('\n')
      .split(/helm uninstall|flux delete/) ?? []
  expect(before?.match(/current-context|replicas=0|for=delete|may be incomplete/g)).toEqual(expected)
})
