import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { evaluateRepository, toPlainJson } from '../../repositories/index.ts'
import { addScriptAndModuleClusters } from '../../repositories/trace/installers/installers.ts'
import {
  applyPatch,
  type JsonObject,
  mergeValuesInOrder,
  readValues,
  type Fleet,
  type Config,
} from '../../core/index.ts'
import { proxyUrlInput } from '../steps/start/proxy.ts'
import { fleetOutput, withEtcdMembers } from './fleet.fixture.ts'
import {
  acted,
  clicked,
  controlsOf,
  faultsOf,
  firstVisit,
  typed,
  typedText,
  viewOf,
} from './wander.fixture.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'

const fleet: Fleet = {
  kind: 'several',
  names: ['payments', 'my-vcluster-2'],
  repository: 'https://github.com/acme/platform.git',
}

const presets = controlsOf(firstVisit()).find(({ name }) => name === 'preset')?.answers ?? []
const withSetUps = clicked(
  typedText(firstVisit(), proxyUrlInput, 'http://proxy.example:3128'),
  'etcd-backups: volume',
  'network-isolation: on',
  'quota: on',
  'alerts: on',
)
const hosted = (config: Config, name: string): Config =>
  typed(
    typed(config, 'controlPlane.ingress.enabled', true),
    'controlPlane.ingress.host',
    `${name}.k8s.example.com`,
  )

/** Each gets the name, for what the user types. */
const configs: readonly (readonly [string, (name: string) => Config])[] = [
  ...presets.map((id) => [id, () => clicked(firstVisit(), `preset: ${id}`)] as const),
  ['embedded etcd', () => withEtcdMembers()],
  ['set-ups', () => withSetUps],
]
const withHostName = ['a host name', (name: string) => hosted(firstVisit(), name)] as const

const targets = ['argo-cd', 'flux', 'helm', 'vcluster', 'terraform'] as const

describe.each(targets)('several virtual clusters for %s', (target) => {
  test.each([...sampleOf(configs, configs.length, targets.indexOf(target)), withHostName] as const)(
    '%s: our reader finds what the form gives for each name',
    (_, configFor) => {
      const { files } = fleetOutput(configFor('each-vcluster'), target, fleet)
      const texts = new Map(files.map(({ name, text }) => [name, text]))
      const { clusters, relevantGaps } = addScriptAndModuleClusters(evaluateRepository(texts), texts)
      expect(relevantGaps).toEqual([])
      expect(clusters.map(({ name, namespace }) => `${namespace?.value}/${name.value}`).toSorted()).toEqual(
        fleet.names.map((name) => `vcluster-${name}/${name}`).toSorted(),
      )
      for (const {
        name: { value: name },
        version,
        values,
        importNotes = [],
      } of clusters) {
        const alone = acted(configFor(name), { type: 'name', name })
        const found = toPlainJson(values) as JsonObject
        expect(importNotes).toEqual([])
        expect(version?.value).toMatch(`${alone.chart}.`)
        expect(found).toEqual(viewOf(alone).minimalOverrides)
        expect(faultsOf(applyPatch(alone, { overrides: found }))).toEqual(faultsOf(alone))
      }
      expect(files.find(({ name }) => name.endsWith('/values.yaml'))?.text).not.toMatch(
        /(?:my|each)-vcluster|probe(?!s)/,
      )
    },
  )
})

test('for any names, what the user typed reaches each virtual cluster as typed, except for the placeholder', async () => {
  const word = fc.constantFrom('dev', 'prod', 'data', 'etcd', 'a', 'a-b', 'example', 'vcluster')
  const gap = fc.constantFrom('.', '/', '-', ':', '://', '.vcluster-', '@', '?', ' ', '\n', '.reach-')
  const text = fc
    .array(fc.tuple(word, gap), { minLength: 1, maxLength: 4 })
    .map((parts) => parts.flat().join(''))
  const property = fc.property(
    word,
    fc.uniqueArray(word, { minLength: 2, maxLength: 3 }),
    text,
    text,
    (name, names, first, other) => {
      const annotationsFor = (each: string) => ({
        [`${name}.example.com/${name}`]: first + name,
        own: `${other}${each}.${name}`,
      })
      const config = typed(
        acted(firstVisit(), { type: 'name', name }),
        'controlPlane.statefulSet.annotations',
        annotationsFor('each-vcluster'),
      )
      const [shared = {}, ...own] = fleetOutput(config, 'terraform', { ...fleet, names })
        .files.filter((file) => file.name.endsWith('.yaml'))
        .map((file) => (readValues(file.text) as { values: JsonObject }).values)
      expect(own).toEqual(
        names.map((each) => ({
          controlPlane: { statefulSet: { annotations: { own: annotationsFor(each).own } } },
        })),
      )
      expect(mergeValuesInOrder([shared, own[0] ?? {}])).toHaveProperty(
        'controlPlane.statefulSet.annotations',
        annotationsFor(names[0] ?? ''),
      )
    },
  )
  await fc.assert(property, { numRuns: 20 })
})
