import { expect, test } from 'vitest'
import { readStoredHost } from '../../exchange/share/host-schema.ts'
import {
  describeUnreadFacts,
  hostFactCommands,
  type HostFacts,
  mergeHostFacts,
  parseKubectlOutput,
} from './index.ts'
import {
  buildLimitRows,
  forbiddenHostOutput,
  printForbidden,
  printNamespace,
  printNamespaceLimits,
  printWizardTable,
} from './outputs.fixture.ts'

function readPastes(...texts: readonly string[]): HostFacts {
  const allFacts = texts.map((text) => {
    const result = parseKubectlOutput(text)
    if (!result.ok) throw new Error(result.message)
    return result.facts
  })
  return allFacts.reduce((facts, newFacts) => mergeHostFacts(facts, newFacts))
}

const describeGaps = (facts: HostFacts, namespace = 'shop') => describeUnreadFacts(facts, { namespace })
const clusterRows = ['Node', 'PriorityClass', 'Namespace'].map((KIND) => ({ KIND, NAME: 'a' }))
const withoutLimits = printWizardTable('host', ...clusterRows)
const full = printWizardTable('host', ...clusterRows, ...buildLimitRows('other'), ...buildLimitRows('shop'))
const quotaTable = 'NAME   REQUEST     LIMIT   AGE\njobs   pods: 0/2           1d\n'

test.each([
  {
    about: 'forbidden limits',
    text: withoutLimits + printForbidden('limitranges'),
    note: 'Not read (forbidden): limit ranges',
  },
  {
    about: 'a forbidden namespace',
    text: printNamespaceLimits('shop', []) + printForbidden('limitranges', 'in the namespace "shop"'),
    note: '(forbidden): limit ranges',
  },
  {
    about: 'a failed request',
    text: `${withoutLimits}Error from server (Timeout): later`,
    note: 'kubectl reported an error',
  },
  { about: 'a cut row', text: full.slice(0, -20), note: 'have shifted (limit ranges)' },
  { about: 'a lost heading', text: full.replace(/.*\n/, ''), note: 'rows without their heading (nodes,' },
  {
    about: 'a blank line in a table',
    text: full.replace('\nResourceQuota', '\n$&'),
    note: 'Not read: storage classes',
  },
  { about: 'cut JSON', text: '{\n  "items": [', note: 'cut off' },
  { about: 'a table without a namespace', text: quotaTable, note: 'without a namespace (quotas)' },
  { about: 'a description', text: 'Name:  caps\nType  Min\n----  ---', note: 'kubectl describe' },
  {
    about: 'another namespace',
    text: printNamespaceLimits('other'),
    note: 'Not read in shop: quotas, limit ranges',
  },
])('output with $about is named, gets the command, and fits into a draft', ({ text, note }) => {
  const facts = readPastes(text)
  expect(describeGaps(facts).lines.join('\n')).toContain(note)
  expect(describeGaps(facts).offer?.command).toContain(' -n shop ')
  expect(readStoredHost(facts)).toEqual(facts)
})

test('virtual clusters that are forbidden are not none, even if the errors were not saved', () => {
  const heading = printWizardTable('virtualClusters')
  expect(readPastes(full + heading).virtualClusters).toEqual([])
  expect(readPastes(full + heading + printForbidden('statefulsets')).virtualClusters).toBeNull()
  expect(readPastes(printWizardTable('host') + heading).virtualClusters).toBeNull()
})

test('collapsed spaces and wrapped lines change no fact', () => {
  expect(describeGaps(readPastes(full))).toEqual({ lines: [], offer: null })
  for (const text of [full, printNamespaceLimits('shop')]) {
    expect(readPastes(text.replaceAll(/ +/g, ' '))).toEqual(readPastes(text))
    expect(readPastes(text.replaceAll(/.{80}(?=.)/g, '$&\n'))).toEqual(readPastes(text))
  }
})

test('the output for one namespace replaces only its limits, even with none', () => {
  const facts = readPastes(full, printNamespaceLimits('shop', []))
  expect(facts.limitRanges).toMatchObject([{ namespace: 'other' }])
  expect(describeGaps(facts, 'third').lines).toEqual([])
  const texts = [
    forbiddenHostOutput,
    printNamespaceLimits('shop') + printNamespace('shop'),
    printNamespaceLimits('empty', []) + printNamespace('empty'),
    printNamespaceLimits('third'),
  ]
  for (const partial of [
    readPastes(...texts),
    readPastes(...texts.toReversed()),
    readPastes(texts.join('')),
  ]) {
    expect(partial.quotas).toHaveLength(4)
    expect(['shop', 'empty', 'third'].filter((name) => describeGaps(partial, name).offer)).toEqual(['third'])
  }
})

test("a quota keeps its scopes through kubectl's own table", () => {
  const { quotas } = readPastes(printNamespaceLimits('shop'), `kubectl get quota -n shop\n${quotaTable}`)
  expect(quotas).toMatchObject([{ hard: { pods: '2' }, scopes: ['Terminating'] }])
})

test.each([
  { command: '$ kubectl -n shop get quota', namespace: 'shop' },
  { command: 'PS C:\\> kubectl.exe get --namespace="shop" resourcequotas', namespace: 'shop' },
  { command: 'k get pods -n a; k get quota -nshop | head -n 5', namespace: 'shop' },
  { command: 'kubectl get quota -n $NS' },
  { command: 'kubectl get pods -n shop' },
  { command: 'kubectl get quota -n a\nkubectl get quota -n shop' },
  { command: 'kubectl get quota -n shop\n$ cat saved.txt' },
])('a table below "$command" has the namespace $namespace', ({ command, namespace }) =>
  expect(readPastes(`${command}\n${quotaTable}`).quotas?.[0]?.namespace).toBe(namespace),
)

test('an invalid namespace does not reach the command', () =>
  expect(describeGaps(readPastes(forbiddenHostOutput), '$(id)').offer?.command).toContain('-n NAMESPACE '))

const printClasses = (...names: readonly string[]): string =>
  ['NAME   PROVISIONER', ...names.map((name) => `${name}      csi.example`), ''].join('\n')
const listClassNames = ({ storageClasses }: HostFacts) => storageClasses?.map(({ name }) => name).join('')

test.each([
  ['$ kubectl get storageclass c', 'abc'],
  ['kubectl get namespace/shop sc/c', 'abc'],
  ['kubectl get sc --selector tier=fast', 'abc'],
  ['kubectl get sc | grep -e NAME -e c', 'abc'],
  ['kubectl get sc c\nkubectl get sc', 'c'],
  ['kubectl get sc -o wide 2>&1 | tee classes', 'c'],
  ['kubectl get sc c\n$ cat classes', 'c'],
])('after the classes a and b, the class c below "%s" gives %s', (command, names) => {
  const output = `${command}\n${printClasses('c')}`
  expect(listClassNames(readPastes(printClasses('a', 'b'), output))).toBe(names)
  // Without an earlier listing, a look-up leaves the list unread.
  const facts = readPastes(output)
  expect(listClassNames(facts)).toBe(names === 'c' ? 'c' : undefined)
  expect(readStoredHost(facts)).toEqual(facts)
  expect(readPastes(output, printClasses('a'))).toEqual(readPastes(printClasses('a')))
})

test('a quota or a virtual cluster that is looked up keeps the others, unlike our own listing', () => {
  const printClusters = (...names: readonly string[]): string =>
    printWizardTable(
      'virtualClusters',
      ...names.map((NAME) => ({
        KIND: 'StatefulSet',
        NAMESPACE: NAME,
        NAME,
        RELEASE: NAME,
        CHART: 'vcluster-0.36.1',
      })),
    )
  const before = full + printClusters('a', 'b')
  const workload = {
    kind: 'StatefulSet',
    metadata: { name: 'b', namespace: 'b', labels: { release: 'b', chart: 'vcluster-0.37.0' } },
  }
  const facts = readPastes(
    before,
    `kubectl get quota jobs -n shop\n${quotaTable}\n${JSON.stringify(workload)}`,
  )
  expect(facts.quotas).toHaveLength(4)
  expect(facts.virtualClusters?.map(({ chart }) => chart)).toEqual(['0.36.1', '0.37.0'])
  const listing = `${hostFactCommands.listVirtualClusters.text}\n${printClusters('b')}`
  expect(readPastes(before, listing).virtualClusters).toHaveLength(1)
})
