import { expect, test } from 'vitest'
import { commandsIn, wordsIn } from '../../../operate/runbook/stores/stand-ins.fixture.ts'
import { listProgramCalls, type RunbookBlock, runbookBlock } from '../../../operate/runbook/write.ts'
import { buildShellCommand } from '../../../core/text/shell/command.ts'
import { runCommands } from '../../../core/text/shell/run-commands.setup.ts'
import { wrapRawShellText } from '../../../core/text/shell/compose.ts'
import { type ClusterSteps, mergeOrderedLists, mergeSteps } from './merge-steps.ts'

type BlocksOf = (name: string) => readonly RunbookBlock[]

const command = (verb: string, ...words: readonly string[]) =>
  runbookBlock.command(buildShellCommand(verb, ...words))
const script = (text: string, changeScope: 'nothing' | 'cluster' = 'nothing') =>
  runbookBlock.command(wrapRawShellText(text, { changeScope }))
const look: BlocksOf = (name) => [command('kubectl get', name)]
const change: BlocksOf = (name) => [command('kubectl delete', name)]

const cluster = (name: string, blocksOf: BlocksOf, id = 'upgrade'): ClusterSteps => ({
  label: name,
  names: { name, namespace: 'team', app: name },
  argoDestination: undefined,
  steps: [{ id, title: 'Step', blocks: blocksOf(name) }],
})
const merge = (...clusters: readonly ClusterSteps[]) => mergeSteps(clusters).at(-1)?.blocks ?? []
const mergeTwo = (blocksOf: BlocksOf, id?: string) =>
  merge(cluster('oak', blocksOf, id), cluster('elm', blocksOf, id))

function outline(blocks: readonly RunbookBlock[]): string {
  const parts = blocks.map((block) => {
    if (block.kind !== 'command') return wordsIn([block])
    if (block.text.includes('for cluster in')) return 'LOOP'
    return block.text.replace(/\([^]*case "\$cluster"[^]*/, 'CHOSEN')
  })
  return parts.join(' | ')
}

const choice = "CLUSTER='CHOICE'"

test.each<{ kind: string; blocksOf: BlocksOf; merged: string }>([
  { kind: 'equal commands', blocksOf: () => [script("FILE='A'")], merged: "FILE='A'" },
  {
    kind: 'texts and checks',
    blocksOf: (name) => [runbookBlock.text(`See ${name}.`), script('echo $name'), script(`ls ${name}`)],
    merged: 'See NAME. | echo $name | LOOP',
  },
  {
    kind: 'a commit',
    blocksOf: (name) => [command('git add', name), command('git commit'), ...change(name)],
    merged: 'git add oak | git commit | LOOP',
  },
  {
    kind: 'two changes',
    blocksOf: (name) => [...change(name), script('ls'), ...change(name)],
    merged: `${choice} | CHOSEN | ls | CHOSEN`,
  },
  {
    kind: 'a free-form change',
    blocksOf: (name) => [script('ls'), script(`make ${name}`, 'cluster')],
    merged: `${choice} | ls | CHOSEN`,
  },
  {
    kind: 'lines to fill in',
    blocksOf: (name) => [script(`MY_A='AA'\nB=''\nls ${name}`)],
    merged: `${choice} | MY_A='AA'\nB=''\nCHOSEN`,
  },
  {
    kind: 'a name to fill in',
    blocksOf: (name) => [script(`A='${name}'`)],
    merged: "For oak: | A='oak' | For elm: | A='elm'",
  },
  {
    kind: 'a reserved variable',
    blocksOf: (name) => [script(`${name} $cluster`)],
    merged: 'For oak: | oak $cluster | For elm: | elm $cluster',
  },
  {
    kind: 'different commands',
    blocksOf: (name) => [script('ls'), script(name.slice(1))],
    merged: 'For oak: | ls | ak | For elm: | ls | lm',
  },
  {
    kind: 'different texts',
    blocksOf: (name) => [runbookBlock.text(name.slice(1))],
    merged: 'For oak: | ak | For elm: | lm',
  },
])('a step of two clusters with $kind is merged as far as that is safe', ({ blocksOf, merged }) => {
  expect(outline(mergeTwo(blocksOf))).toBe(merged)
})

test('a step names its clusters unless it is the same for all', () => {
  const blocks = merge(
    cluster('oak', look),
    cluster('ash', (name) => [...look(name), script('ls')]),
    cluster('elm', look),
    cluster('fir', () => []),
    cluster('yew', look, 'other'),
  )
  expect(outline(blocks)).toBe('For oak, elm: | LOOP | For ash: | kubectl get ash | ls')
  expect(merge(cluster('oak', look))).toEqual(look('oak'))
})

test.each(['Elm', 'elm_1'])('the invalid name %s stays out of a shared script', (name) => {
  expect(commandsIn(merge(cluster('oak', look), cluster(name, look)))).toEqual([
    'kubectl get oak',
    `kubectl get ${name}`,
  ])
})

test.each([
  { name: 'elm', argoDestination: 'in-cluster', merged: /: oak, elm\. .*first failure[^|]*\| LOOP$/ },
  { name: 'elm', argoDestination: 'far', merged: /each one\. \| .*different contexts.*CHOSEN$/ },
  { name: 'oak', argoDestination: undefined, merged: /different contexts[^|]*\| kubectl get oak$/ },
])(
  'a loop needs one host cluster: oak, and $name in $argoDestination',
  ({ name, argoDestination, merged }) => {
    expect(
      outline(merge(cluster('oak', look, 'check'), { ...cluster(name, look, 'check'), argoDestination })),
    ).toMatch(merged)
  },
)

test('only the loop of a change includes the later checks', () => {
  const blocks = mergeTwo((name) => [
    command('helm status', name),
    command('helm rollback', name),
    command('helm history', name),
  ])
  expect(commandsIn(blocks).map((text) => text.match(/get sts|(?<=helm )\w+/g)?.join())).toEqual([
    'status',
    'get sts,rollback,history',
    'history',
  ])
  expect(listProgramCalls(blocks).findLast(({ program }) => program === 'helm')?.text).toMatch(
    /history .*\$\{?name/,
  )
  expect(blocks[0]).toMatchObject({ title: expect.stringMatching(/^Step \(2 /) })
})

test('a rollback lists the clusters to choose from', () => {
  expect(wordsIn(mergeTwo(look, 'roll-back'))).toMatch(/team\/oak, team\/elm\. .*go back/)
})

test('a loop knows Applications whose names do not follow from their releases', () => {
  const clusters = Object.entries({ oak: 'shop', elm: 'blog' }).map(([name, app]) => ({
    ...cluster(name, () => [command('kubectl get', app, name)]),
    names: { name, namespace: 'team', app },
  }))
  const calls = runCommands(commandsIn(merge(...clusters))).filter(({ program }) => program === 'kubectl')
  expect(calls.map(({ args }) => args.join(' '))).toEqual(['get shop oak', 'get blog elm'])
})

test.each([
  { lists: ['a d', 'a b c d e'], merged: 'a b c d e' },
  { lists: ['b c', 'a c b d'], merged: 'a b c d' },
])('the steps $lists are merged into $merged', ({ lists, merged }) => {
  const items = mergeOrderedLists(lists.map((list) => list.split(' ').map((id) => ({ id }))))
  expect(items.map(({ id }) => id).join(' ')).toBe(merged)
})

test('a cluster with unknown names shares only identical commands', () => {
  const mergeWithUnknown = (blocksOf: BlocksOf) =>
    outline(merge(cluster('oak', blocksOf), { ...cluster('elm', blocksOf), names: null }))
  expect(mergeWithUnknown(() => [script('ls')])).toBe('ls')
  expect(mergeWithUnknown(look)).toMatch(/^For oak: .*For elm: /)
})
