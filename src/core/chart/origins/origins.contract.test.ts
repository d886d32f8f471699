import { expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { JsonObject } from '../../text/json.ts'
import { splitDottedPath, read, setAtPath } from '../../text/values/tree.ts'
import { dumpManifests } from '../../text/values/write-yaml.ts'
import { loadChartOfMinor } from '../load-version.ts'
import { renderValues } from '../render-values.ts'
import { formatYamlWithOrigins, traceSettings, attachOrigins } from './index.ts'

const input = { release: { name: 'shop', namespace: 'team', isUpgrade: false }, kubeVersion: '1.35' }
const pod = 'controlPlane.statefulSet'
const container = 'spec.template.spec.containers.0'
const etcd = 'controlPlane.backingStore.etcd.deploy'

async function explained(settings: JsonObject, minor = '0.36') {
  const overrides = Object.entries(settings).reduce(
    (values, [path, value]) => setAtPath(values, splitDottedPath(path), value),
    {},
  )
  const version = await loadChartOfMinor(minor)
  const [steps, result] = version
    ? [
        traceSettings(version, { ...input, overrides }),
        renderValues(version, { ...input, textOrValues: overrides }),
      ]
    : []
  if (!steps || !result?.ok) throw new Error('not explained')
  const traces = [...steps.yours, ...steps.defaults].flat()
  const docs = attachOrigins(result.manifests, traces)
  /** The origins of a template by path: `value a.b!` for the user's value of a.b. */
  const of = (template: string, index = 0) =>
    Object.fromEntries(
      docs
        .filter(({ source }) => source === `templates/${template}.yaml`)
        .at(index)
        ?.origins?.map(({ path, role, isYours, settings: names }) => [
          path.join('.'),
          `${role} ${names.map((name) => name.join('.')).join(' ')}${isYours ? '!' : ''}`,
        ]) ?? [],
    )
  return { docs, traces, of }
}

const budget = (name: string, count: string) =>
  `kind: PodDisruptionBudget\nmetadata: {name: ${name}}\nspec: {minAvailable: ${count} }\n`
const usual = await explained({
  [`${etcd}.enabled`]: true,
  [`${pod}.highAvailability.replicas`]: 3,
  [`${pod}.scheduling.tolerations`]: [
    { key: 'a', tolerationSeconds: 1 },
    { key: 'a', tolerationSeconds: 2 },
  ],
  [`${pod}.env`]: [
    { name: 'A', value: 'same' },
    { name: 'B', value: 'same' },
  ],
  [`${pod}.args`]: ['one # line\nand another\n'],
  [`${etcd}.statefulSet.extraArgs`]: ['--flag'],
  'controlPlane.service.spec.externalIPs': ['a # b\nc\n'],
  'experimental.deploy.host.manifestsTemplate': `${budget('a', '1')}---\n${budget('b', '{{ .Values.controlPlane.coredns.deployment.replicas }}')}`,
})

test('names values, copied blocks and the switches for an object or a block, each once', () => {
  expect(usual.of('statefulset')).toMatchObject({
    kind: expect.stringMatching(`^value ${etcd}.enabled .*!`),
    'spec.replicas': `value ${pod}.highAvailability.replicas!`,
    'spec.template.spec.tolerations': `value ${pod}.scheduling.tolerations!`,
    [`${container}.resources.limits.memory`]: `value ${pod}.resources.limits.memory`,
    [`${container}.livenessProbe`]: `presence ${pod}.probes.livenessProbe.enabled`,
    [`${container}.image`]: expect.stringMatching(
      `^value ${pod}.image.registry ${pod}.image.repository .*image.tag`,
    ),
    'spec.template.spec.initContainers.0.image': expect.stringContaining('k8s.image.tag'),
  })
  expect(usual.of('etcd-service')).toEqual({ '': `presence ${etcd}.enabled ${etcd}.service.enabled!` })
  expect(usual.of('service')['']).toBe('presence controlPlane.service.enabled')
  expect(Object.keys(usual.of('statefulset')).filter((path) => /tolerations.|Hash/.test(path))).toEqual([])
  expect(usual.of('config-secret')).toEqual({})
})

test('equal items of a list keep their own origins, and their neighbours get none', () => {
  const variables = Object.entries(usual.of('statefulset')).filter(([, origin]) =>
    origin.includes(`${pod}.env`),
  )
  expect(variables.map(([, origin]) => origin.replace(`${pod}.`, '')).toSorted()).toEqual([
    'presence env!',
    'presence env!',
    'value env.0.name!',
    'value env.0.value!',
    'value env.1.name!',
    'value env.1.value!',
  ])
})

test('a host manifest is the user’s, except for the values that it reads', () => {
  const whole = { '': 'value experimental.deploy.host.manifestsTemplate!' }
  expect([usual.of('manifests'), usual.of('manifests', 1)]).toEqual([
    whole,
    { ...whole, 'spec.minAvailable': 'value controlPlane.coredns.deployment.replicas' },
  ])
})

test.each([
  [`${pod}.pods.labels`, 'extension spec.template.metadata.labels'],
  [`${pod}.persistence.addVolumes`, 'extension spec.template.spec.volumes'],
  [`${pod}.scheduling.affinity`, 'absence spec.template.spec'],
])('the empty %s knows where it would write', (name, expected) => {
  const own = usual.traces.filter(({ settingPath }) => settingPath.join('.') === name)
  expect(own.map(({ role, manifestPath }) => `${role} ${manifestPath.slice(1).join('.')}`)).toEqual([
    expected,
  ])
})

test('a switch that is off is never why something exists', () => {
  expect(
    usual.traces.filter(({ settingPath, role }) => settingPath[0] === 'privateNodes' && role === 'presence'),
  ).toEqual([])
})

test('a role that either of two switches causes names both, and each rule only its own', async () => {
  const switches = ['sync.fromHost.nodes.enabled', 'controlPlane.advanced.virtualScheduler.enabled']
  const { docs, of } = await explained(
    Object.fromEntries([...switches, 'sync.fromHost.ingressClasses.enabled'].map((name) => [name, true])),
    '0.24',
  )
  const rules = read.objectList(docs.find(({ source }) => source.endsWith('clusterrole.yaml'))?.object, [
    'rules',
  ])
  const originOf = (resource: string) =>
    of('clusterrole')[`rules.${rules.findIndex((rule) => read.list(rule, ['resources']).includes(resource))}`]
  expect(originOf('ingressclasses')).toBe('presence sync.fromHost.ingressClasses.enabled!')
  expect(of('clusterrole')['']).toMatch(/nodes.enabled.*ingressClasses|ingressClasses.*nodes.enabled/)
  expect(of('coredns-configmap')['data.coredns.yaml']?.split(' ')).toHaveLength(7)
})

const parsed = (text: string) => parseAllDocuments(text).map((document) => document.toJS())

test('the comments change no object', () => {
  const text = formatYamlWithOrigins(usual.docs)
  expect(text).toContain(`\n  replicas: 3 # from ${pod}.highAvailability.replicas (yours)\n`)
  expect(text).toContain('\nkind: Service # because of controlPlane.service.enabled (default)\n')
  expect(parsed(text)).toEqual(parsed(dumpManifests(usual.docs)))
})
