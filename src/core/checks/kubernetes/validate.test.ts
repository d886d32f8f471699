import { describe, expect, test } from 'vitest'
import type { Json, JsonObject } from '../../text/json.ts'
import { validateObjects } from './validate.ts'

/** Each case was tried with the validation code of Kubernetes 1.36.2. */
const object = (apiVersion: string, kind: string, rest: JsonObject): JsonObject => ({
  apiVersion,
  kind,
  metadata: { name: 'a' },
  ...rest,
})
const service = (spec: JsonObject): JsonObject =>
  object('v1', 'Service', { spec: { ports: [{ port: 443 }], ...spec } })
const statefulSet = (pod: JsonObject, container: JsonObject = {}): JsonObject =>
  object('apps/v1', 'StatefulSet', {
    spec: {
      selector: { matchLabels: { app: 'a' } },
      template: {
        metadata: { labels: { app: 'a' } },
        spec: { containers: [{ name: 'a', image: 'a', ...container }], ...pod },
      },
    },
  })
const ingress = (host: string): JsonObject =>
  object('networking.k8s.io/v1', 'Ingress', { spec: { rules: [{ host }] } })
const egress = (cidr: string, except: readonly string[]): JsonObject =>
  object('networking.k8s.io/v1', 'NetworkPolicy', {
    spec: { podSelector: {}, egress: [{ to: [{ ipBlock: { cidr, except } }] }] },
  })
const labelled = (labels: JsonObject): JsonObject =>
  object('v1', 'ConfigMap', { metadata: { name: 'a', labels } })

const found = (candidate: JsonObject, kube = 36): readonly Json[] =>
  validateObjects([candidate], kube).map(({ stage, path }) => `${stage} ${path.join('.')}`)

describe('rejects', () => {
  test.each([
    ['a space in a label', labelled({ team: 'my team' }), 'invalid metadata.labels.team'],
    ['a text as a volume', statefulSet({ volumes: ['a'] }), 'decode spec.template.spec.volumes.0'],
    ['a number as a label', labelled({ team: 1 }), 'decode metadata.labels.team'],
    ['a scheme in a host', ingress('https://a.example.com'), 'invalid spec.rules.0.host'],
    ['a final dot in a host', ingress('a.example.com.'), 'invalid spec.rules.0.host'],
    ['an unknown type', service({ type: 'loadbalancer' }), 'invalid spec.type'],
    [
      'an unknown word in a list',
      object('v1', 'PersistentVolumeClaim', {
        spec: { accessModes: ['ReadWrite'], resources: { requests: { storage: '1Gi' } } },
      }),
      'invalid spec.accessModes',
    ],
    [
      'an operator that needs a feature gate',
      statefulSet({ tolerations: [{ key: 'a', operator: 'Lt', value: '1' }] }),
      'invalid spec.template.spec.tolerations.0.operator',
    ],
    [
      'a constraint without a required field',
      statefulSet({ topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'zone' }] }),
      'invalid spec.template.spec.topologySpreadConstraints.0.whenUnsatisfiable',
    ],
    [
      'a namespaced role for the whole cluster',
      object('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', { roleRef: { kind: 'Role', name: 'a' } }),
      'invalid roleRef.kind',
    ],
    [
      'a traffic policy of a ClusterIP',
      service({ externalTrafficPolicy: 'Local' }),
      'invalid spec.externalTrafficPolicy',
    ],
    [
      'a lone address as a range',
      service({ type: 'LoadBalancer', loadBalancerSourceRanges: ['10.0.0.1'] }),
      'invalid spec.loadBalancerSourceRanges.0',
    ],
    [
      'an exception outside the range',
      egress('203.0.113.0/24', ['10.0.0.0/8']),
      'invalid spec.egress.0.to.0.ipBlock.except.0',
    ],
    [
      'a mode in quotes',
      statefulSet({ volumes: [{ name: 'a', secret: { secretName: 'a', defaultMode: '0400' } }] }),
      'decode spec.template.spec.volumes.0.secret.defaultMode',
    ],
    [
      'a limit that is left as null',
      statefulSet({}, { resources: { limits: { cpu: null }, requests: { cpu: '20m' } } }),
      'invalid spec.template.spec.containers.0.resources.requests.cpu',
    ],
    [
      'privileged without escalation',
      statefulSet({}, { securityContext: { privileged: true, allowPrivilegeEscalation: false } }),
      'invalid spec.template.spec.containers.0.securityContext.privileged',
    ],
    ['a space after an image', statefulSet({}, { image: 'a ' }), 'pod spec.template.spec.containers.0.image'],
    [
      'an account that does not exist',
      statefulSet({ serviceAccountName: 'b' }),
      'pod spec.template.spec.serviceAccountName',
    ],
    [
      'a field in the wrong case',
      statefulSet({}, { env: [{ name: 'A', valuefrom: {} }] }),
      'apply spec.template.spec.containers.0.env.0.valuefrom',
    ],
    [
      'a variable that appears twice',
      statefulSet({}, { env: [{ name: 'A' }, { name: 'A' }] }),
      'apply spec.template.spec.containers.0.env.1',
    ],
    ['an old API version', object('policy/v1beta1', 'PodDisruptionBudget', {}), 'decode kind'],
  ] as const)('%s', (_, candidate, fault) => expect(found(candidate)).toEqual([fault]))
})

test.each([
  ['a valid workload', statefulSet({}, { resources: { limits: { cpu: '0.1' }, requests: { cpu: '100m' } } })],
  ['empty labels', labelled({ team: '' })],
  ['a signal, which a feature gate ignores', statefulSet({}, { lifecycle: { stopSignal: 'none' } })],
  ['an exception inside the range', egress('0.0.0.0/0', ['10.0.0.0/8'])],
  ['a custom resource', object('example.com/v1', 'Thing', { spec: { any: 'thing' } })],
  ['a kind without known fields', object('storage.k8s.io/v1', 'StorageClass', { provisioner: 'a' })],
])('accepts %s', (_, candidate) => expect(found(candidate)).toEqual([]))

test('decodes the smallest 32-bit integer', () => {
  expect(found(statefulSet({ priority: -(2 ** 31) }))).not.toContain('decode spec.template.spec.priority')
})

test('follows the version of the host cluster', () => {
  const range = egress('10.0.0.1/8', [])
  expect(found(range, 35)).toEqual([])
  expect(found(range, 36)).toEqual(['invalid spec.egress.0.to.0.ipBlock.cidr'])
  const digit = { ...service({}), metadata: { name: '1a' } }
  expect(found(digit, 35)).toEqual(['invalid metadata.name'])
  expect(found(digit, 36)).toEqual([])
})
