import { expect, test } from 'vitest'
import type { ConfigPatch } from '../../core/config.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { scratchMachine, type Texts } from '../../core/text/shell/scratch-machine.setup.ts'
import { runbookCase } from './runbook-case.fixture.ts'
import { buildRunbook } from './runbook.ts'
import { chaptersOf } from './stores/stand-ins.fixture.ts'

const withClaim = (volumeClaim: JsonObject, backingStore = {}) => ({
  overrides: { controlPlane: { backingStore, statefulSet: { persistence: { volumeClaim } } } },
})
const kept = ['HOST_CONTEXT=', 'current-context', '"Retain"']
const stopped = [...kept, 'current-context', 'replicas=0', 'for=delete', 'current-context']

test.each<[string, ConfigPatch, string[]]>([
  ['a kept volume', {}, stopped],
  ['deployed etcd', withClaim({ enabled: false }, { etcd: { deploy: { enabled: true } } }), stopped],
  [
    'a database',
    withClaim({ enabled: false }, { database: { external: { enabled: true, dataSource: 'mysql://db' } } }),
    stopped,
  ],
  ['a volume that is deleted', withClaim({ retentionPolicy: 'Delete' }), [...kept, 'current-context']],
  ['no volume', withClaim({ enabled: false }), ['deleted as well', 'HOST_CONTEXT=', 'current-context']],
  [
    'private nodes',
    { overrides: { privateNodes: { enabled: true } } },
    ['HOST_CONTEXT=', ...stopped.slice(3)],
  ],
  ['Flux', { cluster: { tool: 'flux' } }, [...kept, 'may be incomplete', 'current-context']],
  ['Argo CD', { cluster: { tool: 'argo-cd' } }, [...kept, 'may be incomplete']],
])('before the uninstall, with %s', async (_, patch, expected) => {
  const section = buildRunbook(await runbookCase('0.36', patch)).sections.find(({ id }) => id === 'remove')
  const texts = section?.blocks.map((block) => ('text' in block ? block.text : '')) ?? []
  const [before] = texts.join('\n').split(/helm uninstall|flux delete|argocd app delete/)
  expect(
    before?.match(
      /HOST_CONTEXT=|current-context|"Retain"|replicas=0|for=delete|may be incomplete|deleted as well/g,
    ),
  ).toEqual(expected)
  expect(texts.at(-1)?.includes('"Delete"')).toBe(expected.includes('"Retain"'))
})

/** Nothing of the release is left. */
const kubectl = `case "$*" in
  config*) echo CONTEXT ;;
  'get pv --selector'*) echo persistentvolume/orders ;;
  'get pv '*status.phase*) echo "\${PHASE-Released}" ;;
  'get pv '*claimRef*) echo old ;;
  'get pv '*kept-for*) echo "\${LABEL-team-x-shop}" ;;
esac`

test.each<[Texts, string[]]>([
  [{}, ['patch pv VOLUME']],
  [{ PHASE: 'Bound' }, []],
  [{ LABEL: '' }, []],
  [{ LABEL: 'team-x-blog' }, []],
  [{ HOST_CONTEXT: 'production' }, []],
])(
  'only the named volume is erased, if it is Released and was kept for this cluster: %j',
  async (variables, erased) => {
    const script = (await chaptersOf({})).chapter('remove').scriptOf('Erase a kept volume')
    const { calls } = scratchMachine({}, { kubectl }).run(script, variables)
    expect(calls.join('\n').match(/patch pv \w+(?=.*"Delete")/g) ?? []).toEqual(erased)
  },
)
