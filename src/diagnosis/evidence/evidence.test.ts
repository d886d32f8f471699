import { describe, expect, test } from 'vitest'
import { parsePastedOutput } from './evidence.ts'

const read = (...parts: string[]) => parsePastedOutput(parts.join('\n').split('\n'))
const messages = (...parts: string[]): string => read(...parts).messageLines.join('\n')

const pod = (ready: string, events: string): string => `Name:             web-0
Namespace:        team
Node:             n1/10.0.0.1
Labels:           app=vcluster
                  release=web
Annotations:      note: failed once
Status:           Running
Containers:
  syncer:
    Image:          ghcr.io/loft-sh/vcluster-pro:0.36.1
    Args:
      connection refused
    State:          Running
    Last State:     Terminated
      Reason:       OOMKilled
    Ready:          ${ready}
    Restart Count:  1
    Liveness:       http-get https://:8443/healthz timeout=3s #failure=60
Conditions:
  Type           Status
  Ready          ${ready}
  PodScheduled   True
Tolerations:     node.kubernetes.io/not-ready:NoExecute op=Exists for 300s
                 node.kubernetes.io/unreachable:NoExecute op=Exists for 300s
Events:
${events}`

const events = (...rows: string[]): string =>
  ['LAST SEEN|TYPE|REASON|OBJECT|MESSAGE', ...rows, ''].join('\n').replaceAll('|', '\t')

const pods = (row: string, options = ''): string =>
  `$ kubectl get pods -n team${options}\nNAME\tREADY\tSTATUS\tRESTARTS\n${row.replaceAll(' ', '\t')}\n$ kubectl get events -n team`

test('the alias k names the pod whose log it follows', () => {
  const { command } = read('$ k logs -f web-0', 'started').findSection(1)
  expect(command?.namedObject).toEqual({ kind: 'pod', name: 'web-0' })
})

describe('descriptions', () => {
  test('a pod has its state, and its spec is no message', () => {
    const { objects, messageLines, allLines } = read(pod('False', ''), 'Error: no space left')
    expect(objects).toMatchObject([
      {
        kind: 'pod',
        name: 'web-0',
        namespace: 'team',
        node: 'n1',
        labelsText: 'app=vcluster release=web',
        isReady: false,
      },
    ])
    expect(messageLines.join('\n')).not.toMatch(/unreachable|refused|failed once|timeout|PodScheduled/)
    expect(messageLines.join('\n')).toMatch(/OOMKilled[^]*no space left/)
    expect(messageLines).toHaveLength(allLines.length)
    expect(allLines.join('\n')).toContain('unreachable')
  })

  test('an indented description is read like any other', () => {
    expect(read(pod('True', '').replaceAll(/^/gm, '    ')).objects).toMatchObject([
      { kind: 'pod', isReady: true },
    ])
  })

  test('the last crash of a ready container counts only after a recent start', () => {
    expect(messages(pod('True', '  Normal  Started  40m  kubelet  Started container'))).not.toContain(
      'OOMKilled',
    )
    expect(messages(pod('True', '  Normal  Started  2m10s  kubelet  Started container'))).toContain(
      'OOMKilled',
    )
  })

  test.each([
    ['AddressType:  IPv4\nEndpoints:\n  - Addresses:  10.8.1.17', 'endpointslice', undefined],
    ['Rules:\n  Host  Path', 'ingress', undefined],
    ['Type:  ClusterIP', 'service', undefined],
    ['StorageClass:  fast\nStatus:  Bound', 'persistentvolumeclaim', true],
    ['Roles:  <none>\nConditions:\n  Ready  Unknown', 'node', false],
    [
      'Replicas:  3 desired | 3 total | 2 available | 1 unavailable\nStrategyType:  Recreate',
      'deployment',
      false,
    ],
    ['Replicas:  1 desired | 0 total\nPods Status:  0 Running / 0 Waiting', 'statefulset', false],
    ['Replicas:  1 current / 1 desired\nPods Status:  1 Running / 0 Waiting', 'replicaset', undefined],
  ])('%j is of a %s', (fields, kind, isReady) => {
    const [object] = read('Name:  web', fields).objects
    expect([object?.kind, object?.isReady]).toEqual([kind, isReady])
  })

  test('the taints of a node are messages, the data of a ConfigMap are not', () => {
    expect(messages('Name:  n1\nTaints:  node.kubernetes.io/unreachable:NoExecute')).toContain('unreachable')
    expect(messages('Name:  notes\n\nData\n====\ntext:\n----\nOOMKilled\n\nEvents:  <none>')).not.toContain(
      'OOMKilled',
    )
  })
})

test.each([
  'Tolerations:  node.kubernetes.io/unreachable:NoExecute op=Exists for 300s',
  '      node.kubernetes.io/unreachable:NoExecute op=Exists for 300s',
  '  tolerations:\n  - effect: NoExecute\n    key: node.kubernetes.io/unreachable',
  'controlPlane:\n  note: unreachable',
  'NOTES:\nIf it is unreachable, wait.\n',
  'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  b: unreachable',
])('of a fragment, only the error after it is a message: %j', (fragment) => {
  const text = messages(fragment, 'Error: it broke')
  expect(text).not.toContain('unreachable')
  expect(text).toContain('Error: it broke')
})

test('JSON with quotes in its strings is an object', () => {
  const object = {
    kind: 'StatefulSet',
    metadata: { name: 'web', annotations: { last: '{"note":"unreachable"}' } },
    spec: { replicas: 3 },
    status: { readyReplicas: 2, conditions: [{ type: 'ReplicaFailure', status: 'True', message: 'no "a"' }] },
  }
  const { objects, messageLines } = read(JSON.stringify(object, null, 2))
  expect(objects).toMatchObject([{ kind: 'statefulset', isReady: false, replicas: { desired: 3, ready: 2 } }])
  expect(messageLines.join('\n')).toContain('no "a"')
  expect(messageLines.join('\n')).not.toContain('unreachable')
})

test('the status of a release has its resources', () => {
  const { objects } = read(
    'NAME: web\nNAMESPACE: team\nSTATUS: deployed\nRESOURCES:\n==> v1/Secret\nNAME   AGE\nvc     1m\n',
    '==> v1/ReplicaSet\nNAME   DESIRED   READY\nweb    2         1',
  )
  expect(objects.map(({ kind, namespace, isReady }) => [kind, namespace, isReady])).toEqual([
    ['release', 'team', true],
    ['secret', 'team', undefined],
    ['replicaset', 'team', false],
  ])
})

test('only the last revision of a release is the present', () => {
  const { messageLines, objects } = read(
    'REVISION\tSTATUS\tCHART\tDESCRIPTION\n1\tfailed\tvcluster-0.36.1\tRelease "web" failed:\nit failed\n2\tdeployed\tvcluster-0.36.1',
  )
  expect(messageLines.join('\n')).not.toContain('failed')
  expect(objects).toMatchObject([{ kind: 'release', name: 'web', isReady: true }])
})

describe('events', () => {
  const unscheduled = '5m|Warning|FailedScheduling|pod/web-0|FAULT'
  const rejected = '5m|Warning|FailedCreate|statefulset/web|create Pod web-1 in StatefulSet web FAULT'

  test.each([
    ['its pod has a node', pod('False', '  Warning  FailedScheduling  5m  default-scheduler  FAULT')],
    ['its pod is ready', pod('True', '  Warning  Unhealthy  5m  kubelet  FAULT')],
    ['its pod is gone', `${pods('other-0 1/1 Running 0')}\n${events(unscheduled)}`],
    [
      'its claim is bound',
      'Name:  a\nStorageClass:  b\nStatus:  Bound\nEvents:\n  Normal  ExternalProvisioning  1m  c  FAULT',
    ],
    ['its workload has its pods', `NAME\tREADY\tAGE\nweb\t2/2\t9m\n\n${events(rejected)}`],
    ['its pod was scheduled', events('1m|Normal|Scheduled|pod/web-0|assigned', unscheduled)],
    [
      'its pod was deleted',
      events(unscheduled, '1m|Normal|SuccessfulDelete|replicaset/web|Deleted pod: web-0'),
    ],
    [
      'its pod was created',
      events(rejected, '5m|Normal|SuccessfulCreate|statefulset/web|create Pod web-1 in'),
    ],
    ['a fragment goes on', 'Warning  FailedMount  5m  kubelet  FAULT\nNormal  Started  4m  kubelet  Started'],
  ])('one is history if %s', (_, text) => {
    expect(messages(text)).not.toContain('FAULT')
  })

  test.each([
    ['another pod was scheduled', events(unscheduled, '1m|Normal|Scheduled|pod/web-1|assigned')],
    ['its pod was scheduled before', events(unscheduled, '9m|Normal|Scheduled|pod/web-0|assigned')],
    [
      'another pod was created',
      events(rejected, '1m|Normal|SuccessfulCreate|statefulset/web|create Pod web-0 in'),
    ],
    ['its pod still waits', `${pods('web-0 0/1 Pending 0')}\n${events(unscheduled)}`],
    [
      'only some pods are listed',
      `${pods('other-0 1/1 Running 0', ' -l app=other')}\n${events(unscheduled)}`,
    ],
    [
      'its node is silent',
      `${pods('web-0 1/1 Running 0')}\n${events('1m|Warning|NodeNotReady|pod/web-0|FAULT')}`,
    ],
  ])('one is the present if %s', (_, text) => {
    expect(messages(text)).toContain('FAULT')
  })
})
