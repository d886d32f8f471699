import { expect, test } from 'vitest'
import { diagnoseInput, loadDiagnosisReferenceData } from './index.ts'

const facts = await loadDiagnosisReferenceData()
const diagnose = (text: string) => diagnoseInput({ text, values: null }, facts)

function nextFor(text: string): string {
  const diagnosis = diagnose(text)
  return diagnosis.kind === 'unknown' ? diagnosis.next.replaceAll(/ \\\n +/g, ' ') : diagnosis.kind
}

function firstAnswer(text: string) {
  const diagnosis = diagnose(text)
  return diagnosis.kind === 'cause' ? diagnosis.recognizedMessage.answers[0] : null
}

const helmCall =
  '10:00:00 fatal error executing helm upgrade shop /tmp/c.tgz --kubeconfig /tmp/1 --namespace team'

test.each([
  [`${helmCall}: Error: UPGRADE FAILED: Widget "w" is invalid: spec.size: too odd`, 'helm get values'],
  [`${helmCall}: Error: UPGRADE FAILED: the frobnicator exploded`, 'helm history'],
  ['10:00:00 info Starting vCluster standalone shop', 'vcluster.cp.shop'],
  [
    'Pod shop-0: Readiness probe failed: Get "https://10.0.0.1:8443/readyz": EOF\nPod shop-0: Back-off restarting failed container plugin',
    '--all-containers --previous',
  ],
])('asks for the output that fits %s', (text, command) => {
  expect(nextFor(text)).toContain(command)
})

test('shows the error of Helm without the call of the vCluster CLI', () => {
  expect(diagnose(`${helmCall}: Error: no luck`)).toMatchObject({ message: { text: 'Error: no luck' } })
})

test('does not send the reader to the host cluster for the Service of the API server', () => {
  const answer = firstAnswer(
    'Error syncing: Service "kubernetes" is invalid: spec.ipFamilies[1]: Invalid value: "IPv4": not configured on this cluster',
  )
  expect(answer?.title).toMatch(/^The virtual cluster lacks/)
  expect(answer?.notes).toContain('The virtual cluster answered.')
})

test.each([
  ['error: You must be logged in to the server (Unauthorized)', 'kubectl config view'],
  ['Waiting for plugin hooks to register', '--all-containers'],
  ['Warning  SyncError  1m  pod-syncer  Error updating service: context deadline exceeded', 'kubectl logs'],
  ['ERROR sync: pods "web" is forbidden: the moon is full', 'kubectl get events'],
  ['error: failed to discover server resources', 'kubectl get apiservices'],
])('guesses no cause for %s', (text, command) => {
  expect(nextFor(text)).toContain(command)
})

test.each([
  [
    'Error: YAML parse error on vcluster/templates/service.yaml: error converting YAML to JSON',
    /^A template/,
  ],
  [
    'secrets is forbidden: User "bot" cannot list resource "secrets" in API group "" at the cluster scope',
    /across all namespaces/,
  ],
])('names only what %s proves', (text, title) => {
  expect(firstAnswer(text)?.title).toMatch(title)
})

test.each([
  ['unable to get metrics for resource memory: resource metrics API: x is forbidden', 'get apiservices'],
  ['Warning  Odd  1s  persistentvolume-controller  Cannot amuse the volume', 'describe pvc'],
  ['panic: oops\n\ngithub.com/loft-sh/loft/v4/pkg/x.Run()', 'logs deployment/loft'],
])('asks the part that wrote %s', (text, command) => {
  expect(nextFor(text)).toContain(command)
})

test('leaves neither the title nor the steps of a guess', () => {
  expect(diagnose('Waiting for plugin hooks to register')).toMatchObject({
    recognizedMessage: {
      answers: [{ title: expect.stringMatching(/^A plugin does not start/) as string, steps: [] }],
    },
  })
})

test.each([
  ['nginx: host not found in resolver "dns.example"', 'vcluster-kube-dns'],
  ['LimitRange "vc-shop" is invalid: spec.odd: too odd', 'helm get values'],
  ["- at '/odd/key': validation failed", 'vcluster-wizard lint'],
  ['ERROR Reconciler error {"controllerKind": "VCluster", "error": "no luck"}', 'cluster.x-k8s.io'],
])('asks for what %s is about', (text, command) => {
  expect(nextFor(text)).toContain(command)
})

test('does not take the namespace of a denied request for that of the release', () => {
  const denial = 'fatal pods is forbidden: User "system:anonymous" cannot list pods in the namespace "inner"'
  const commands = JSON.stringify(firstAnswer(`$ vcluster connect shop -n team\n${denial}`))
  expect(commands).toContain('--namespace=team')
  expect(commands).not.toContain('--namespace=inner')
})

const outOfRange = 'failed to allocate IP 10.7.0.9: the provided IP (10.7.0.9) is not in the valid range.'

test.each([
  ['error: unable to upgrade connection: no luck', 'get ingress', 'Upgrade request required', /WebSocket/],
  ['curl: Temporary failure in name resolution', 'vcluster-kube-dns', 'connection timed out', /^A firewall/],
  [outOfRange, 'get service', 'The range of valid IPs is 10.8.0.0/20', /has changed/],
  [
    'claim "db" is forbidden: only dynamically provisioned pvc can be resized',
    'get storageclass',
    'fast   disk.example   Delete   Immediate   false   3d',
    /^Volume expansion/,
  ],
])('names a cause of %s only when more speaks for it', (text, command, more, title) => {
  expect(nextFor(text)).toContain(command)
  const answer = firstAnswer(`${text}\n${more}`)
  expect(
    answer?.condition?.includesTitle ? answer.condition.text.replace(/^.*?: /, '') : answer?.title,
  ).toMatch(title)
})

test.each([
  ['level=error msg="Remotedialer proxy error" error="x509: certificate is valid for a, not b"', 'get pods'],
  ['Error: failed post-upgrade: the hook gave up', 'describe jobs'],
  ['error: lookup shop.example on 10.0.0.10:53: read udp a->b: read: connection refused', '--output=wide'],
  [
    'Normal  Scheduled  2m  default-scheduler  Successfully assigned team/web-x-shop-x-dev to n1\nWarning  BackOff  1m  kubelet  Back-off restarting failed container',
    'logs web-x-shop-x-dev ',
  ],
])('looks at the right place for %s', (text, command) => {
  expect(nextFor(text)).toContain(command)
})

const answerFor = (chart: string): string =>
  JSON.stringify(
    firstAnswer(
      `Error: values don't meet the specifications of the schema(s) in the following chart(s):\n${chart}:\n- sync: Additional property odd is not allowed`,
    ),
  )

test('does not install vCluster for the schema of another chart', () => {
  expect(answerFor('vcluster')).toContain('charts.loft.sh')
  expect(answerFor('shop')).not.toContain('charts.loft.sh')
})

test('does not blame the control plane for any immutable field', () => {
  expect(
    diagnose('Error: Widget "w" is invalid: spec.size: Invalid value: "2": field is immutable').kind,
  ).toBe('unknown')
})

test.each([
  ['- replicas: Invalid type. Expected: array, given: object', /^The value has another type/],
  ['- replicas: Invalid type. Expected: integer, given: string', /written as text$/],
  ['Error: no matches for kind "CronJob" in version "batch/v1beta1"', /^The Kubernetes version/],
  ['Error: no matches for kind "Widget" in version "example.com/v1"', /^A CRD is missing/],
  ['AttachVolume.Attach failed: [pd-ssd, n4-standard-2] features are not compatible', /^N4, C4/],
  [
    'fatal merge values: error unmarshaling JSON: while decoding JSON: json: unknown field "x"',
    /^The file has a key/,
  ],
  ['Service "web-x-shop-x-lab" is invalid: provided port is already allocated', /^A Service of a workload/],
  [
    'nodes is forbidden: User "system:serviceaccount:lab:vc-lab" cannot list resource "nodes" at the cluster scope',
    /^No Role/,
  ],
  [
    'namespaces is forbidden: User "bot" cannot list resource "namespaces" in API group "" at the cluster scope',
    /across all/,
  ],
  [
    'panic: runtime error: index out of range\ngithub.com/loft-sh/vcluster/pkg/x.Run()',
    /^This version of vCluster/,
  ],
  [
    'pods "web-x-shop-x-lab" is forbidden: PreemptionPolicy (Never) must not be provided in pod spec',
    /^A synced pod/,
  ],
  [
    'Error syncing pod, skipping: failed to pull and unpack image "example.com/a:1": 403 Forbidden',
    /^The login for this registry/,
  ],
  [
    'Unable to connect to the server: x509: certificate has expired or is not yet valid',
    /^(?!Only your kubeconfig)/,
  ],
  [
    'Unable to authenticate the request: x509: certificate has expired or is not yet valid',
    /^Only your kubeconfig/,
  ],
  ['Failed to create pod sandbox: network plugin: failed to assign an IP address', /no free addresses/],
  ['error starting background proxy: permission denied at docker.sock', /^Docker is not running/],
])('tells the variants of %s apart', (text, title) => {
  expect(firstAnswer(text)?.title).toMatch(title)
})

test.each([
  'panic: runtime error: index out of range\nexample.com/shop/cart.Add()',
  'Liveness probe failed: HTTP probe failed with statuscode: 404',
  'Internal error occurred: failed calling webhook "check.example.com": the moon is full',
  'Error: container has runAsNonRoot and image will run as root (pod: "web-x-shop-x-lab_lab(1)", container: web)',
  'cache: dial tcp 127.0.0.1:6379: connect: connection refused',
  'http: TLS handshake error from 10.0.0.7:51234: remote error: tls: bad certificate',
  'Failed to create pod sandbox: rpc error: runc did not start',
  'warn Error exposing local vcluster, will fallback to port-forwarding: test connection: no luck',
  'Error from server (ServiceUnavailable): the server is currently unable to handle the request (get nodes.metrics.k8s.io)',
])('names no cause for %s, which other faults write too', (text) => {
  expect(diagnose(text).kind).toBe('unknown')
})

test.each([
  'E0102 10:00:00.000001       1 loop.go:12] controller: service: Reconciler error the moon is full',
  'syncer 2026-01-02 10:00:00    ERROR    loop/loop.go:12    the moon is full    {"component": "vcluster"}',
])('shows the message of %s without the frame of its log', (text) => {
  expect(diagnose(text)).toMatchObject({ message: { text: 'the moon is full' } })
})

test('asks for no previous log of a pod that never restarted', () => {
  const table = 'NAME  READY  STATUS  RESTARTS  AGE\njob-x7k2p  0/1  Error  0  2d'
  expect(JSON.stringify(diagnose(table))).not.toContain('--previous')
})
