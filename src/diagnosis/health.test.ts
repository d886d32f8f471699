import { expect, test } from 'vitest'
import { restoreGate, restoringAnnotation } from '../operate/runbook/stores/restoring-mark.ts'
import { type DiagnosisInput, diagnoseInput, loadDiagnosisReferenceData } from './index.ts'

const facts = await loadDiagnosisReferenceData()
const blue = { release: { name: 'blue', namespace: 'team' } }

const ask = (text: string, more: Partial<DiagnosisInput> = blue) =>
  diagnoseInput({ text, values: null, ...more }, facts)

const findingOf = (text: string, more?: Partial<DiagnosisInput>) => {
  const diagnosis = ask(text, more)
  return 'recognizedMessage' in diagnosis ? diagnosis.recognizedMessage : null
}

/** Aligns rows like kubectl. */
const table = (...rows: readonly string[]): string =>
  rows.map((row) => row.replaceAll(/(\S+) /g, (_, cell: string) => cell.padEnd(70))).join('\n')

const pods = (...names: readonly string[]): string =>
  table('NAME READY STATUS RESTARTS AGE', ...names.map((name) => `${name} 1/1 Running 0 9d`))

const allPods = (...rows: readonly string[]): string =>
  table('NAMESPACE NAME READY STATUS RESTARTS AGE', ...rows.map((row) => `${row} 0 9d`))

const statefulSet = (ready: string): string => table('NAME READY AGE', `statefulset.apps/blue ${ready} 9d`)

const log = (minute: number, level: string, message: string): string =>
  `2026-03-09 10:${String(minute).padStart(2, '0')}:00\t${level}\tx/y.go:1\t${message}\t{"component": "vcluster"}`

const started = log(0, 'INFO', 'Successfully started vCluster controllers')

test.each([
  ['its pod', pods('blue-0')],
  ['the pod of its Deployment', pods('blue-7c574bf978-42tbj', 'blue-etcd-0')],
  ['its StatefulSet', statefulSet('1/1')],
  ['its start', started],
  [
    'its pod beside broken neighbors',
    allPods('team blue-0 1/1 Running', 'vcluster-old old-0 0/1 CrashLoopBackOff', 'shop web-0 0/1 Pending'),
  ],
])('a cluster is healthy with %s', (_, text) => {
  expect(ask(text).kind).toBe('healthy')
})

test.each([
  ['nodes', table('NAME STATUS ROLES AGE VERSION', 'n1 Ready <none> 9d v1.34.3')],
  ['a release', 'NAME: blue\nNAMESPACE: team\nSTATUS: deployed'],
  ['another cluster', pods('red-0', 'web-x-shop-x-red')],
  ['a cluster of the same name elsewhere', allPods('vcluster-blue blue-0 1/1 Running')],
  ['a pod that only looks ready', `${pods('blue-0')}\n\n${statefulSet('0/1')}`],
  ['a log that waits again', `${started}\n${log(1, 'INFO', "couldn't retrieve virtual cluster version")}`],
])('%s: no proof of health', (_, text) => {
  expect(ask(text).kind).toBe('unknown')
})

const nodes = (...names: readonly string[]): string =>
  table('NAME STATUS ROLES AGE VERSION', ...names.map((name) => `${name} Ready <none> 9d v1.34.3`))
const podOnNode = table('NAME READY STATUS RESTARTS AGE IP NODE', 'blue-0 1/1 Running 0 9d 10.0.0.1 n1')

test.each([
  { shown: 'only pods', text: pods('blue-0'), command: 'kubectl get nodes' },
  { shown: 'another node', text: `${podOnNode}\n\n${nodes('n2')}`, command: 'kubectl get nodes' },
  { shown: 'all nodes', text: `${pods('blue-0')}\n\n${nodes('n1', 'n2')}`, command: undefined },
  { shown: 'the node of the pod', text: `${podOnNode}\n\n${nodes('n1')}`, command: undefined },
])('ready pods leave their nodes unchecked, unless the text has them: $shown', ({ text, command }) => {
  const diagnosis = ask(text)
  expect(diagnosis.kind).toBe('healthy')
  expect('notChecked' in diagnosis ? diagnosis.notChecked.command : undefined).toBe(command)
})

test('a pod proves nothing while nobody says whose it is', () => {
  expect(ask(pods('blue-0'), {}).kind).toBe('unknown')
})

test('fewer pods than the values ask for are not healthy', () => {
  const values = { controlPlane: { statefulSet: { highAvailability: { replicas: 3 } } } }
  expect(ask(pods('blue-0', 'blue-1'), { ...blue, values }).kind).toBe('unknown')
  expect(ask(pods('blue-0', 'blue-1', 'blue-2'), { ...blue, values }).kind).toBe('healthy')
})

test.each([
  pods('blue-etcd-0'),
  pods('web-x-shop-x-blue'),
  allPods('vcluster-red red-0 1/1 Running'),
  statefulSet('0/1'),
  'No resources found in team namespace.',
  'Error from server (NotFound): pods "blue-0" not found',
])('the control plane is missing in %j', (text) => {
  expect(findingOf(text)).toMatchObject({ symptom: 'no-control-plane-pod', about: { namespace: 'team' } })
})

test.each([
  `$ kubectl get pods -l app=vcluster-etcd -n team\n${pods('blue-etcd-0')}`,
  '$ kubectl get pvc -n team\nNo resources found in team namespace.',
])('the control plane was not asked for in %j', (text) => {
  expect(findingOf(text)).toBeNull()
})

test('a control plane without replicas is the cause, an old ReplicaSet is not', () => {
  expect(findingOf(statefulSet('0/0'))?.symptom).toBe('scaled-to-zero')
  const old = table('NAME DESIRED CURRENT READY AGE', 'replicaset.apps/blue-586fcb8b4f 0 0 0 9d')
  expect(ask(`${pods('blue-7c574bf978-42tbj')}\n\n${old}`).kind).toBe('healthy')
})

const describedAtZero = (annotations: string): string =>
  `Name: blue\nNamespace: team\nLabels: app=vcluster\n        release=blue\nAnnotations: ${annotations}\nReplicas: 0 desired | 0 total\nUpdate Strategy: RollingUpdate\nPods Status: 0 Running`

test.each([
  [statefulSet('0/0'), 'scaled-to-zero/0', false],
  [describedAtZero('loft.sh/paused: true'), 'scaled-to-zero/0', true],
  [describedAtZero('loft.sh/restoring: true'), 'scaled-to-zero/1', false],
  [
    describedAtZero(`loft.sh/paused: true\n             ${restoringAnnotation}: true`),
    'scaled-to-zero/1',
    false,
  ],
  [
    `apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: blue\n  namespace: team\n  labels: {app: vcluster, release: blue}\n  annotations:\n    ${restoringAnnotation}: "true"\nspec:\n  replicas: 0\nstatus:\n  replicas: 0`,
    'scaled-to-zero/1',
    false,
  ],
])('starting is advised only once the annotations rule out a restore: %j', (text, cause, isStarted) => {
  const answers = findingOf(text)?.answers ?? []
  const steps = JSON.stringify(answers.flatMap((answer) => answer.steps))
  expect([answers[0]?.id, /vcluster resume|scale it back/.test(steps)]).toEqual([cause, isStarted])
})

const lockedAtZero = describedAtZero(`${restoringAnnotation}: true`).replace(
  'release=blue',
  'release=blue\n        vcluster-wizard/rebuild=1799144748-mWWiTa',
)
const gates = (gate: string) => table('NAME GATES', `blue-0 ${gate}`)

test.each([
  [lockedAtZero, true],
  [
    `${table('NAME READY STATUS RESTARTS AGE', 'blue-0 0/1 SchedulingGated 0 9s')}\nschedulingGates:\n- name: ${restoringAnnotation}`,
    true,
  ],
  [lockedAtZero.replace('0 desired', '1 desired'), true],
  [
    `apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: blue\n  labels:\n    app: vcluster\n    release: blue\n    vcluster-wizard/rebuild: 1799144748-a\nspec:\n  replicas: 0`,
    true,
  ],
  [
    `${table('NAME READY STATUS RESTARTS AGE', 'blue-0 0/1 SchedulingGated 0 9s')}\n${gates(restoringAnnotation)}`,
    true,
  ],
  [
    `${table('NAME READY STATUS RESTARTS AGE', 'blue-0 0/1 SchedulingGated 0 9s')}\n${gates('kueue.x-k8s.io/admission')}`,
    false,
  ],
])('an unfinished rebuild of etcd is told from a restore and from other gates: %j', (text, isRebuild) => {
  expect(findingOf(text)?.answers[0]?.title).toMatch(isRebuild ? /rebuild of etcd/ : /controller that set/)
})

const gatedPods = table(
  'NAME READY STATUS RESTARTS AGE',
  'blue-0 0/1 SchedulingGated 0 9s',
  'blue-etcd-0 0/1 SchedulingGated 0 9s',
)
const deployedWith = (mark: string) =>
  describedAtZero(`${restoringAnnotation}: ${mark}`).replace('0 desired', '1 desired')

test.each([
  `${gatedPods}\n${gates(restoreGate)}`,
  `${gatedPods}\n${gates(`kueue.x-k8s.io/admission,${restoreGate}`)}`,
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: blue-0\n  labels: {app: vcluster, release: blue}\nspec:\n  schedulingGates:\n  - name: ${restoreGate}\nstatus:\n  phase: Pending\n  conditions:\n  - {type: PodScheduled, status: "False", reason: SchedulingGated}`,
  deployedWith('true').replace(
    'release=blue',
    'release=blue\n        vcluster-wizard/stopped-by=1799144748-7',
  ),
  `${gatedPods}\n\n${deployedWith('true')}`,
  `${gatedPods}\n\n${deployedWith('volumes')}`,
])('an unfinished restore is recognised after a deployment: %j', (text) => {
  expect([ask(text).kind, findingOf(text)?.answers[0]?.title]).toEqual([
    'cause',
    'A restore has not finished',
  ])
})

const conflicts = (name: (minute: number) => string): string =>
  Array.from({ length: 8 }, (_, minute) =>
    log(
      minute,
      'ERROR',
      `Operation cannot be fulfilled on pods "${name(minute)}": the object has been modified; please apply your changes to the latest version`,
    ),
  ).join('\n')

test('a conflict is a failure if it lasts for one object', () => {
  expect(findingOf(`${started}\n${conflicts(() => 'web')}`)?.symptom).toBe('endless-conflict')
  expect(ask(`${started}\n${conflicts((minute) => `web-${minute}`)}`).kind).toBe('healthy')
})

test.each([
  ['a', 0],
  ['vcluster_red_team_a', 0],
  ['b', 1],
])('with a node down in the context %s, %i pods on a node of that name in a are ready', (context, count) => {
  const text = [
    `$ kubectl get nodes --context ${context}`,
    table('NAME STATUS ROLES AGE VERSION', 'node-1 NotReady <none> 9d v1.33.1'),
    '$ kubectl get pods -n team -o wide --context a',
    table('NAME READY STATUS RESTARTS AGE NODE', 'blue-0 1/1 Running 0 9d node-1'),
  ].join('\n')
  expect(JSON.stringify(ask(text))).toMatch(new RegExp(`Control plane of blue[^:]*: ${count} of 1 ready`))
})

test('a shortened name belongs to the cluster beside it', () => {
  const name = `${'a'.repeat(40)}-x-shop-x-bl-0a1b2c3d4e`
  expect(ask(pods('blue-0', 'web-x-shop-x-blue', name), {})).toMatchObject({
    proofSentences: ['Control plane of blue: 1 of 1 ready (blue-0)', 'Workloads of blue: 2 of 2 ready'],
  })
})

test.each([
  ['replicaset/blue-586fcb8b4f', 'control-plane'],
  ['deployment/blue', 'control-plane'],
  ['persistentvolumeclaim/data-blue-0', 'control-plane'],
  ['persistentvolumeclaim/data-blue-etcd-2', 'etcd'],
  ['statefulset/blue-etcd', 'etcd'],
])('an event of %s is about the %s', (object, role) => {
  const events = `LAST SEEN   TYPE      REASON   OBJECT   MESSAGE\n5s   Warning   Failed   ${object}   exceeded quota: tight, requested: pods=1`
  expect(findingOf(events)?.about).toMatchObject({ role, cluster: 'blue' })
})

test('only a workload needs an object with a synced name', () => {
  expect(findingOf('Error: configmap "cart-x-shop-x-blue" not found')).toMatchObject({
    about: { role: 'workload' },
    answers: [{ title: 'vCluster has not copied cart-x-shop-x-blue from the virtual cluster' }],
  })
})

test.each([
  ['virtual', 'sync-refused-inside'],
  ['host', 'sync-refused'],
])('a patch of the %s object is rejected on that side', (side, symptom) => {
  const event = `Warning  SyncError  2m  pod-syncer  Error syncing: patch ${side} object: not today`
  expect(findingOf(event)?.symptom).toBe(symptom)
})
