import { expect, test } from 'vitest'
import { commandFaults } from '../../core/text/shell/call-faults.fixture.ts'
import { parsePastedOutput } from '../evidence/evidence.ts'
import { diagnoseInput, type DiagnosisInput, loadDiagnosisReferenceData } from '../index.ts'
import { containsCommandOutput } from './known-output.ts'
import { resolvePlaceholderValues } from './command-placeholders.ts'

const facts = await loadDiagnosisReferenceData()
const release = { name: 'shop', namespace: 'team' }
const oneLine = (text: string): string => text.replaceAll(/ \\\n +/g, ' ')

function nextFor(text: string, more: Partial<DiagnosisInput> = {}): string {
  const diagnosis = diagnoseInput({ text, values: null, ...more }, facts)
  if (diagnosis.kind !== 'unknown') throw new Error(`the answer is ${diagnosis.kind}`)
  return oneLine(diagnosis.next)
}

function stepsFor(text: string, more: Partial<DiagnosisInput> = {}): readonly string[] {
  const diagnosis = diagnoseInput({ text, values: null, ...more }, facts)
  if (diagnosis.kind !== 'cause') throw new Error(`the answer is ${diagnosis.kind}`)
  return diagnosis.recognizedMessage.answers[0].steps.flatMap(({ commands }) => commands).map(oneLine)
}

test.each([
  ['error: the frobnicator rejects this kubeconfig', 'kubectl config view --minify'],
  ['Error: UPGRADE FAILED: the frobnicator exploded', 'helm history shop --namespace=team'],
  ['ERROR frobnicator: service "db" exploded', 'kubectl get services,endpointslices --namespace=team'],
  ['ERROR frobnicator: persistentvolumeclaim "db" exploded', 'kubectl describe pvc --namespace=team'],
  ['ComparisonError: the frobnicator failed', 'kubectl describe applications.argoproj.io --all-namespaces'],
  [
    '2026-12-22 05:00:00\tFATAL\tx/y.go:1\tthe frobnicator exploded\t{"component": "vcluster"}',
    'kubectl logs --selector=app=vcluster,release=shop --container=syncer --tail=200 --ignore-errors --namespace=team',
  ],
])('the next command fits the message: %s', (text, command) => {
  expect(nextFor(text, { release })).toBe(command)
  expect(commandFaults(command)).toEqual([])
})

test.each([{}, { release }])('no command is asked for twice, with %j', (more) => {
  let text =
    '$ kubectl get pods -n team\nNAME     READY   STATUS    RESTARTS   AGE\nshop-0   0/1     Pending   0          5m\n'
  const asked = Array.from({ length: 4 }, () => {
    const next = nextFor(text, more)
    text += `$ ${next}\n`
    return next
  })
  expect(new Set(asked).size).toBe(4)
  expect(asked[0]).toMatch(/^kubectl describe pod/)
})

test.each([
  ['$ k describe po -n team', 'kubectl describe pod/shop-0 --namespace=team', true],
  [
    '$ kubectl describe pod shop-0 -n team',
    'kubectl get pod/shop-0 --show-labels --namespace=NAMESPACE',
    true,
  ],
  ['$ kubectl describe pod shop-0 -n team', 'kubectl describe pod/shop-1 --namespace=team', false],
  ['$ kubectl get pods -n team', 'kubectl describe pod/shop-0 --namespace=team', false],
  ['$ kubectl get pods -n team', 'kubectl get pods --all-namespaces', false],
  ['$ kubectl get events -n other', 'kubectl get events --namespace=team', false],
  ['$ kubectl logs shop-0', 'kubectl logs shop-0 --previous --namespace=team', false],
  ['LAST SEEN   TYPE   REASON   OBJECT   MESSAGE', 'kubectl get events --namespace=team', true],
  ['REVISION\tUPDATED\tSTATUS\tCHART', 'helm history shop --namespace=team', true],
  ['Error from server (NotFound): pods "shop-0" not found', 'kubectl describe pod/shop-0', true],
])('%s has the output of %s: %s', (text, command, has) => {
  expect(containsCommandOutput(command, parsePastedOutput([text]))).toBe(has)
})

test('malformed words become placeholders', () => {
  const names = resolvePlaceholderValues({
    subject: { name: '--all', kind: 'pod', role: 'other', isInsideVirtualCluster: false, node: '<none>' },
    cluster: { name: 'a,b', namespace: undefined },
    namespace: 'team"',
    chartVersion: '>=0.30 <1',
    unresolvedHostname: '-x',
    evidence: parsePastedOutput(['system:serviceaccount:vcluster-07:vc-a']),
  })
  expect(names).toMatchObject({
    VC: 'NAME',
    NS: 'NAMESPACE',
    POD: 'POD',
    NODE: 'NODE',
    VERSION: 'VERSION',
    HOST: 'ADDRESS',
  })
})

test.each([
  ['Helm 3', 'cannot patch "ha-etcd" with kind StatefulSet', 'NAMESPACE'],
  ['Helm 4', 'server-side apply failed for object team/ha-etcd apps/v1, Kind=StatefulSet', 'team'],
])('a rejected upgrade of %s enlarges every claim and keeps the version', (_, start, namespace) => {
  const steps = stepsFor(`$ helm upgrade ha loft/vcluster
Error: UPGRADE FAILED: ${start}: StatefulSet.apps "ha-etcd" is invalid: spec: Forbidden: updates to statefulset spec for fields other than 'replicas' are forbidden
NAME      READY   AGE   LABELS
ha-etcd   3/3     60s   app=vcluster-etcd,chart=vcluster-0.36.1,heritage=Helm,release=ha`)
  expect(steps.flatMap((text) => /^kubectl patch pvc\/(\S+)/.exec(text)?.[1] ?? [])).toEqual([
    'data-ha-etcd-0',
    'data-ha-etcd-1',
    'data-ha-etcd-2',
  ])
  expect(steps).toContain(`kubectl delete statefulset/ha-etcd --cascade=orphan --namespace=${namespace}`)
  expect(steps.at(-1)).toContain(' --version=0.36.1 ')
})
