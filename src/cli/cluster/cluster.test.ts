import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { hostFactCommands } from '../../core/cluster/host/index.ts'
import { printNamespace } from '../../core/cluster/host/outputs.fixture.ts'
import { readCurrentContext } from '../system/current-context.ts'
import { runProgram } from '../system/run-program.ts'
import { tryRun } from '../try-run.fixture.ts'

const nodes = `NAME   STATUS     ROLES    AGE   VERSION               ZONE
a      Ready      <none>   5d    v1.34.1-eks-b3126f4   eu-1a
b      NotReady   <none>   5d    v1.34.1-eks-b3126f4   eu-1b
`
const classes = `NAME            PROVISIONER       RECLAIMPOLICY   VOLUMEBINDINGMODE      ALLOWVOLUMEEXPANSION   AGE
gp3 (default)   ebs.csi.aws.com   Delete          WaitForFirstConsumer   true                   5d
`

test('without a file, the two commands are printed', async () => {
  const { code, out } = await tryRun(['cluster'])
  expect(code).toBe(0)
  expect(out.split('\n').filter((line) => line.startsWith('kubectl'))).toEqual(
    Object.values(hostFactCommands).map(({ text }) => text),
  )
})

test('the facts of several files are shown together, with what was not read', async () => {
  const { code, out } = await tryRun(['cluster', 'nodes.txt', '-'], { 'nodes.txt': nodes, '-': classes })
  expect(code).toBe(0)
  expect(out).toContain('EKS, Kubernetes 1.34, 2 nodes in 2 zones. 1 can probably run')
  expect(out).toContain('gp3 (default)  ebs.csi.aws.com')
  expect(out).toMatch(/^Not read: CSI drivers, .*virtual clusters$/m)
})

test('JSON tells what was not read from what does not exist', async () => {
  const text = `${nodes}\n$ kubectl get ingressclass\nNo resources found`
  const { out } = await tryRun(['cluster', '-', '-o', 'json'], { '-': text })
  expect(JSON.parse(out)).toMatchObject({ platform: 'eks', ingressClasses: [], storageClasses: null })
})

test.each([
  ['Hello', 'not the output of kubectl'],
  [
    'NAME   STATUS   ROLES    AGE   OS-IMAGE\na      Ready    <none>   5d    Fake Kubernetes Image',
    'vcluster disconnect',
  ],
])('a text without facts about a host cluster is an error', async (text, reason) => {
  const { code, out, err } = await tryRun(['cluster', '-'], { '-': text })
  expect([code, out]).toEqual([1, ''])
  expect(err).toContain(reason)
})

test('--run runs exactly the two commands, and says which context it reads', async () => {
  const calls: (readonly string[])[] = []
  const shown: string[] = []
  const runs = {
    runProgram: (program: string, args: readonly string[]) => {
      calls.push([program, ...args])
      shown.push('run')
      const isHost = args.includes(hostFactCommands.describeHost.args[1] ?? '')
      return Promise.resolve({ stdout: isHost ? nodes : '', stderr: isHost ? '' : 'No resources found\n' })
    },
    currentContext: () => Promise.resolve('prod'),
    err: (text: string) => void shown.push(text),
  }
  const { code, out } = await tryRun(['cluster', '--run'], {}, runs)
  expect([code, out]).toEqual([0, expect.stringContaining('EKS')])
  expect(calls).toEqual(Object.values(hostFactCommands).map(({ args }) => ['kubectl', ...args]))
  expect(shown[0]).toContain('the context prod')
  expect(shown.indexOf('run')).toBeGreaterThan(1)
  calls.length = 0
  await tryRun(['cluster', '--run', '--context', 'a b'], {}, runs)
  expect(calls.map((args) => args.at(-1))).toEqual(['--context=a b', '--context=a b'])
})

test('the output of --run can be saved and read again', async () => {
  const runs = {
    runProgram: () => Promise.resolve({ stdout: nodes, stderr: '' }),
    currentContext: () => Promise.resolve('prod'),
  }
  const { out } = await tryRun(['cluster', '--run', '-o', 'kubectl'], {}, runs)
  expect(out).toMatch(/^# \d{4}-\d\d-\d\dT.*, context prod\nNAME/)
  expect((await tryRun(['cluster', '-'], { '-': out })).out).toContain('2 nodes in 2 zones')
})

test.each([
  [['--run', 'nodes.txt'], 'takes no file'],
  [['--context', 'a'], '--context needs --run'],
  [['nodes.txt', '-o', 'kubectl'], '--output takes text, json'],
  [['missing.txt'], 'missing.txt: no such file'],
  [['--run'], 'needs a terminal'],
])('%j is a usage error', async (args, reason) => {
  const { code, err } = await tryRun(['cluster', ...args], { 'nodes.txt': nodes })
  expect(code).toBe(2)
  expect(err).toContain(reason)
})

const fail = () => Promise.resolve({ stdout: '', stderr: 'Unable to connect to the server\n' })

test('a cluster that cannot be read is an error, in every format', async () => {
  for (const output of ['text', 'kubectl']) {
    const { code, out, err } = await tryRun(['cluster', '--run', '-o', output], {}, { runProgram: fail })
    expect([code, out]).toEqual([1, ''])
    expect(err).toContain('Unable to connect to the server\nkubectl could not read the cluster.')
  }
})

test('a missing kubectl is named', async () => {
  const { code, err } = await tryRun(
    ['cluster', '--run'],
    {},
    {
      runProgram: () => runProgram('no-such-program', []),
    },
  )
  expect([code, err]).toEqual([2, expect.stringContaining('kubectl was not found')])
})

test('what a program prints is read, also if it fails', async () => {
  const script = 'console.log(process.argv[1]); console.error("no"); process.exitCode = 1'
  expect(await runProgram(process.execPath, ['-e', script, '$HOME "a"'])).toEqual({
    stdout: '$HOME "a"\n',
    stderr: 'no\n',
  })
})

afterEach(() => vi.unstubAllEnvs())

test('the current context is that of the first file that names one', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'contexts-'))
  const files = ['kind: Config\n', 'current-context: "a b"\nusers: []\n', 'current-context: c\n'].map(
    (text, index) => {
      const file = join(folder, `${index}`)
      writeFileSync(file, text)
      return file
    },
  )
  vi.stubEnv('KUBECONFIG', files.join(process.platform === 'win32' ? ';' : ':'))
  expect(await readCurrentContext()).toBe('a b')
  vi.stubEnv('KUBECONFIG', join(folder, 'missing'))
  expect(await readCurrentContext()).toBeNull()
  rmSync(folder, { recursive: true })
})

test('the checks of a configuration are answered', async () => {
  const values = `controlPlane:
  statefulSet:
    persistence: { volumeClaim: { storageClass: gp4 } }
    scheduling: { priorityClassName: high }
`
  const files = { 'facts.txt': `${nodes}\n${classes}`, 'values.yaml': values }
  const json = await tryRun(['cluster', 'facts.txt', '-f', 'values.yaml', '-o', 'json'], files)
  expect(JSON.parse(json.out)).toMatchObject({
    platform: 'eks',
    checks: { 'storageclass/gp4': false, 'priorityclass/high': null },
  })
  const { out } = await tryRun(['cluster', 'facts.txt', '-f', 'values.yaml'], files)
  expect(out).toMatch(/^ +no +The storage class gp4 exists$/m)
  expect(out).toMatch(/^ +not known +The priority class high exists +kubectl get priorityclass\/high$/m)
  const lint = await tryRun(['lint', 'values.yaml', '--cluster', 'facts.txt'], files)
  expect(lint.code).toBe(1)
  expect(lint.out).toContain('The host cluster has no storage class gp4. Use gp3.')
})

test('limits without a namespace are listed, and no rule uses them', async () => {
  const files = {
    'limits.txt':
      'NAME   REQUEST     LIMIT   AGE\njobs   pods: 0/0           1d\n\nNAME              CREATED AT\nlimitrange/caps   2026-01-01\n',
    'values.yaml': '{}',
  }
  const { out, err } = await tryRun(['cluster', 'limits.txt', '-o', 'json'], files)
  expect(JSON.parse(out)).toMatchObject({
    quotas: [{ namespace: '', name: 'jobs', hard: { pods: '0' } }],
    limitRanges: [{ namespace: '', name: 'caps' }],
  })
  expect(err).toContain('Not used: output without a namespace (quotas, limit ranges)')
  expect((await tryRun(['lint', 'values.yaml', '--cluster', 'limits.txt'], files)).code).toBe(0)
})

test.each([
  printNamespace('shop', 'restricted'),
  'NAME   STATUS   AGE   LABELS\nshop   Active   5s    a=b,pod-security.kubernetes.io/enforce=restricted\n',
])('one namespace shows its Pod Security level, and no missing namespace: %#', async (output) => {
  const files = { 'namespace.txt': output, 'values.yaml': '{}' }
  const lint = ['lint', 'values.yaml', '--cluster', 'namespace.txt', '--namespace', 'shop']
  expect((await tryRun(lint, files)).out).toContain('namespace-rejects-pods')
  const { out } = await tryRun(['cluster', 'namespace.txt', '-o', 'json'], files)
  expect(JSON.parse(out)).toMatchObject({ partial: ['namespaces'] })
})
