import { describe, expect, test } from 'vitest'
import type { JsonObject } from '../../../core/text/json.ts'
import { diagnoseInput, loadDiagnosisReferenceData } from '../../index.ts'

const facts = await loadDiagnosisReferenceData()
const release = { name: 'shop', namespace: 'team' }

function findingFor(pod: string, reason: string, message: string, values: JsonObject | null = null) {
  const text = `LAST SEEN   TYPE      REASON   OBJECT   MESSAGE\n5m   Warning   ${reason}   pod/${pod}   ${message}\n`
  const diagnosis = diagnoseInput({ text, values, release }, facts)
  if (!('recognizedMessage' in diagnosis) || !diagnosis.recognizedMessage)
    throw new Error(`no cause: ${diagnosis.kind}`)
  return { ...diagnosis.recognizedMessage, ...diagnosis.recognizedMessage.answers[0] }
}

const unscheduled = (reasons: string, preemption = '3 Preemption is not helpful for scheduling'): string =>
  `0/3 nodes are available: ${reasons}. no new claims to deallocate, preemption: 0/3 nodes are available: ${preemption}.`

const image = 'ghcr.io/loft-sh/vcluster-pro:0.38.0'
const unpulled = (error: string): string =>
  `Failed to pull image "${image}": failed to pull and unpack image "${image}": failed to resolve reference "${image}": ${error}`

const selector = "node(s) didn't match Pod's node affinity/selector"
const antiAffinity = "node(s) didn't match pod anti-affinity rules"
const taint = 'node(s) had untolerated taint(s)'
const cordon = 'node(s) were unschedulable'

/** The symptom, a part of the title of its cause, and the message. */
type Row = readonly [symptom: string, title: string, message: string]

const scheduling: readonly Row[] = [
  ['taint', 'reserved', unscheduled(`3 ${taint}`)],
  ['nodes-cordoned', 'maintenance', unscheduled(`1 ${taint}, 2 ${cordon}`)],
  ['node-selector', 'matches no node', unscheduled(`3 ${selector}`)],
  ['node-selector', 'have taints', unscheduled(`1 ${taint}, 2 ${selector}`)],
  ['no-resources', 'full', unscheduled(`1 Insufficient cpu, 2 ${selector}`)],
  ['no-resources', 'full', unscheduled('3 Insufficient memory', `1 ${antiAffinity}, 2 Insufficient memory`)],
  [
    'no-resources',
    'full',
    unscheduled('1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }, 2 Insufficient cpu'),
  ],
  ['anti-affinity', 'more replicas', unscheduled(`1 ${selector}, 2 ${antiAffinity}`)],
  ['anti-affinity', 'cordoned', unscheduled(`1 ${cordon}, 2 ${antiAffinity}`)],
  ['pod-affinity', 'labels', unscheduled("3 node(s) didn't match pod affinity rules")],
  ['too-many-pods', 'limit of pods', unscheduled('3 Too many pods')],
  ['host-port-taken', 'port', unscheduled("3 node(s) didn't have free ports for the requested pod ports")],
  [
    'spread',
    'topologyKey',
    unscheduled("3 node(s) didn't match pod topology spread constraints (missing required label)"),
  ],
  ['volume-in-other-zone', 'volume', unscheduled("3 node(s) didn't match PersistentVolume's node affinity")],
  ['no-storage-capacity', 'larger', unscheduled('3 node(s) did not have enough free storage')],
  [
    'claim-in-use',
    'Another pod',
    unscheduled(
      '3 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
    ),
  ],
  ['claim-being-deleted', 'deleted', unscheduled('persistentvolumeclaim "data" is being deleted')],
  [
    'volume-lost',
    'deleted',
    unscheduled('persistentvolumeclaim "a" bound to non-existent persistentvolume "b"'),
  ],
  ['volume-unbound', 'no volume yet', unscheduled('pod has unbound immediate PersistentVolumeClaims')],
  ['scheduling-gated', 'gate', 'Scheduling is blocked due to non-empty scheduling gates'],
]

const admission: readonly Row[] = [
  ['limitrange-refuses', 'outside', 'minimum cpu usage per Container is 500m, but request is 200m'],
  [
    'limitrange-refuses',
    'outside',
    'memory max limit to request ratio per Container is 2, but provided ratio is 16.000000',
  ],
  [
    'limitrange-refuses',
    'size',
    'maximum storage usage per PersistentVolumeClaim is 1Gi, but request is 5Gi',
  ],
  [
    'quota-exceeded',
    'administrator',
    'exceeded quota: team, requested: services.nodeports=2, used: services.nodeports=0, limited: services.nodeports=0',
  ],
  ['quota-needs-limits', 'lacks a limit', 'failed quota: team: must specify limits.cpu for: main'],
  [
    'priority-class-reserved',
    'reserves',
    'insufficient quota to match these scopes: [{PriorityClass In [a]}]',
  ],
  ['runtime-class-missing', 'runtime class', 'pod rejected: RuntimeClass "gvisor" not found'],
  ['pod-security-refuses', 'root', 'violates PodSecurity "restricted:latest": runAsNonRoot != true'],
  [
    'pod-security-refuses',
    'baseline',
    'violates PodSecurity "baseline:latest": hostPath volumes (volume "a")',
  ],
  [
    'admission-policy-denies',
    'admission policy',
    "ValidatingAdmissionPolicy 'owner' with binding 'owner' denied request: a label is missing",
  ],
]

const kubelet: readonly Row[] = [
  [
    'image-login',
    'pull secret',
    unpulled(
      'pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials',
    ),
  ],
  [
    'image-network',
    'no access',
    unpulled(
      'failed to authorize: failed to fetch anonymous token: Get "https://ghcr.io/token": dial tcp: lookup ghcr.io: no such host',
    ),
  ],
  ['image-missing', 'tag', unpulled(`${image}: not found`)],
  ['image-name-invalid', 'capital', 'Error: InvalidImageName'],
  [
    'image-name-short',
    'registry',
    'Failed to inspect image "": short name mode is enforcing, but image name etcd:3 returns ambiguous list',
  ],
  ['image-inspect', 'cannot read', 'Failed to inspect image "a.example/b": layer not known'],
  ['image-never-pulled', 'Never', `Container image "${image}" is not present with pull policy of Never`],
  ['must-not-run-as-root', 'runAsUser', "Error: container's runAsUser breaks non-root policy"],
  ['key-missing', 'key', "Error: couldn't find key url in Secret team/store"],
  ['container-config', 'missing object', 'Error: configmap "egress" not found'],
  ['container-not-configured', 'not created', 'Error: CreateContainerConfigError'],
  ['object-not-mounted', 'not exist', 'MountVolume.SetUp failed for volume "ca" : secret "ca" not found'],
  ['runtime-missing', 'runtime', 'Failed to create pod sandbox: no runtime for "runsc" is configured'],
  ['evicted', 'temporary', 'Container syncer exceeded its local ephemeral storage limit "8Gi".'],
]

describe.each(['shop-0', 'shop-5948dc96fb-8jx82', 'shop-etcd-1'])('the pod %s', (pod) => {
  const rows = [
    ...scheduling.map((row) => [...row, 'FailedScheduling'] as const),
    ...admission.map(
      ([symptom, title, message]) =>
        [symptom, title, `pods "${pod}" is forbidden: ${message}`, 'FailedCreate'] as const,
    ),
    ...kubelet.map((row) => [...row, 'Failed'] as const),
  ]

  describe.each([null, {}])('with the values %j', (values) => {
    test.each(rows)('%s: %s', (symptom, title, message, reason) => {
      const finding = findingFor(pod, reason, message, values)
      expect([finding.symptom, finding.title]).toEqual([symptom, expect.stringContaining(title)])
      const foreign = pod.includes('etcd') ? 'controlPlane.statefulSet' : 'backingStore.etcd'
      const texts = [finding.setting?.path.join('.'), ...finding.steps.map(({ text }) => text)]
      expect(texts.join('\n')).not.toContain(foreign)
    })
  })
})

test('the node selector of etcd explains a pending member', () => {
  const statefulSet = { scheduling: { nodeSelector: { pool: 'disks' } } }
  const values = { controlPlane: { backingStore: { etcd: { deploy: { enabled: true, statefulSet } } } } }
  const { setting } = findingFor('shop-etcd-0', 'FailedScheduling', unscheduled(`3 ${selector}`), values)
  expect(setting?.path.join('.')).toBe(
    'controlPlane.backingStore.etcd.deploy.statefulSet.scheduling.nodeSelector',
  )
})

test('a limit that only the pod has comes from a LimitRange', () => {
  const message =
    'create Pod shop-0 in StatefulSet shop failed error: Pod "shop-0" is invalid: spec.containers[0].resources.requests: Invalid value: "200m": must be less than or equal to cpu limit of 100m'
  expect(findingFor('shop-0', 'FailedCreate', message).title).toContain('LimitRange')
})

test('the normal event of a claim explains the warning of its pod', () => {
  const claim =
    '5m   Normal   FailedBinding   persistentvolumeclaim/data-shop-0   no persistent volumes available for this claim and no storage class is set'
  const message = `${unscheduled('pod has unbound immediate PersistentVolumeClaims')}\n${claim}`
  expect(findingFor('shop-0', 'FailedScheduling', message).symptom).toBe('no-storage-class')
})
