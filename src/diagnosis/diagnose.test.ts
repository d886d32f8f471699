import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { setLanguage } from '../i18n/index.ts'
import { loadFirstPaintTranslations, loadDiagnosisTranslations } from '../i18n/languages.ts'
import { symptoms } from './symptoms/index.ts'
import type { JsonObject } from '../core/text/json.ts'
import { parseYaml } from '../core/text/values/yaml.ts'
import {
  listSymptomChoices,
  type Diagnosis,
  diagnoseInput,
  loadDiagnosisReferenceData,
  type DiagnosisInput,
} from './index.ts'
import { changingCommand, recordedCases } from './recorded-cases.setup.ts'
import { sampleOf } from '../testing/test-depth.setup.ts'

const facts = await loadDiagnosisReferenceData()

const ask = (text: string, more: Partial<DiagnosisInput> = {}): Diagnosis =>
  diagnoseInput({ text, values: null, ...more }, facts)

const findingOf = (diagnosis: Diagnosis) =>
  'recognizedMessage' in diagnosis ? diagnosis.recognizedMessage : null

/** The most likely cause, with its steps; fails without one. */
function answerTo(text: string, more: Partial<DiagnosisInput> = {}) {
  const finding = findingOf(ask(text, more))
  if (!finding) throw new Error('no answer')
  return { ...finding, ...finding.answers[0] }
}

/** Commands on a single line each. */
const commandsOf = ({ steps }: Pick<ReturnType<typeof answerTo>, 'steps'>): readonly string[] =>
  steps.flatMap(({ commands }) => commands).map((text) => text.replaceAll(/ \\\n +/g, ' '))

/** Everything that an answer prints as a command, on lines of its own. */
const allCommands = (diagnosis: Diagnosis): string =>
  [
    ...('next' in diagnosis ? [diagnosis.next] : []),
    ...(findingOf(diagnosis)?.answers ?? []).flatMap((answer) => [
      answer.check.command,
      ...answer.steps.flatMap(({ commands }) => commands),
    ]),
  ].join('\n')

const valuesIn = (text: string | undefined): JsonObject | null => {
  const parsed = parseYaml(text ?? '')
  return parsed.ok ? (parsed.value as JsonObject | null) : null
}

/** Those whose text is complete without the log around it. */
const cases = recordedCases.flatMap((testCase) =>
  testCase.noise === undefined ? [[testCase.id, testCase] as const] : [],
)

test.each(cases)('recorded case %s', (_, testCase) => {
  const { paste, values, args = [], expect: wanted } = testCase
  const [name, namespace] = ['--name', '--namespace'].map((option) =>
    args.includes(option) ? args[args.indexOf(option) + 1] : undefined,
  )
  const release = { ...(name !== undefined && { name }), ...(namespace !== undefined && { namespace }) }
  const diagnosis = ask(paste, { values: valuesIn(values), release })
  expect(diagnosis.kind).toBe(wanted.answer)
  expect(findingOf(diagnosis)?.symptom).toBe(wanted.symptom ?? findingOf(diagnosis)?.symptom)

  // Names in commands come from the text, the file or an option.
  const known = `${paste} ${values ?? ''} ${args.join(' ')} kube-system`
  const named = allCommands(diagnosis).matchAll(
    /(?:--namespace=|(?:pod|statefulset|service|pvc|role)\/(?:data-|vc-)?)([a-z0-9][a-z0-9-]*)(?![A-Za-z0-9])/g,
  )
  for (const [, word = ''] of named) expect(known).toContain(word.replaceAll(/-etcd$|-\d+$/g, ''))

  const worse = `${paste}\n2026-12-22 05:00:00\tFATAL\tx/y.go:1\tsomething that no list contains\t{"component": "vcluster"}`
  expect(ask(worse).kind).not.toBe('healthy')
})

test.each([
  ['Standalone', { controlPlane: { standalone: { enabled: true } } }],
  ['the Docker driver', { experimental: { docker: { ports: ['8080:80'] } } }],
])('no message about the control plane of %s leads to a host cluster', (_, values) => {
  const wrong = cases.flatMap(([id, { paste }]) => {
    const diagnosis = ask(paste.trim().split('\n').at(-1) ?? '', { values })
    const commands = allCommands(diagnosis).replaceAll(/ \\\n +/g, ' ')
    const isOfPod = /-\d+\b|-\w{5}\b/.test(paste)
    const isWrong = /^helm |--driver=helm|^vcluster create (?!.*--values=)/m.test(commands)
    return (isWrong || commands.includes('--namespace')) && !isOfPod ? [`${id}: ${commands}`] : []
  })
  expect(wrong).toEqual([])
})

/** A pod that is not vCluster's, with what its description ends with. */
const describedPod = (events: string): string => `Name:         postgres-0
Namespace:    shop
Labels:       app=postgres
Containers:
  postgres:
    Image:    postgres:17
${events}`

/** A text that the pattern matches, as far as it can be generated. */
async function generateMatch({ source }: RegExp): Promise<readonly string[]> {
  try {
    const texts = await fc.sample(fc.stringMatching(new RegExp(source)), { numRuns: 1, seed: 1 })
    return texts.filter((text) => !text.includes('system:serviceaccount:'))
  } catch {
    return []
  }
}

describe('somebody else’s pod', async () => {
  const samples: (readonly [id: string, text: string])[] = []
  for (const { id, patterns } of symptoms)
    for (const pattern of patterns)
      for (const text of await generateMatch(pattern)) samples.push([id, text.replaceAll(/\s+/g, ' ')])

  test('no known symptom leads to a command that changes it', () => {
    expect(new Set(samples.map(([id]) => id)).size).toBeGreaterThan(250)
    const harm = sampleOf(samples, 10).flatMap(([id, text]) =>
      [`  Warning  Failed  2m  kubelet  ${text}`, text, `2026-12-22T09:00:00Z ERROR ${text}`]
        .flatMap((line) => changingCommand(allCommands(ask(describedPod(line)))) ?? [])
        .map((command) => `${id}: ${command}`),
    )
    expect(harm).toEqual([])
  })

  test.each(sampleOf(cases, 10))('with the fault of %s', (_, { paste }) => {
    const names = paste.matchAll(
      /^ *(?:pod\/)?([a-z][a-z0-9-]*?)-\d+\s+\d+\/\d+|[Pp]ods? "([a-z][a-z0-9-]*?)-\d+"|^Name:\s+([a-z][a-z0-9-]*?)-\d+$/gm,
    )
    const foreign = [...names]
      .flatMap((match) => match.slice(1).find(Boolean) ?? [])
      .reduce(
        (text, name) => text.replaceAll(new RegExp(`(?<![\\w-])${name}(?!\\w)`, 'g'), 'postgres'),
        paste,
      )
      .replaceAll(/-x-[a-z0-9-]+-x-[a-z0-9-]+/g, '')
      .replaceAll(/vcluster[\w./-]*/g, 'database')
      .replaceAll(/"component"|syncer/g, 'program')
      .replaceAll(/\bvc-/g, 'app-')
      .replaceAll(/Error syncing to \w+ cluster: /g, '')
    expect(changingCommand(allCommands(ask(describedPod(foreign))))).toBeUndefined()
  })
})

const sizeChanged = `$ helm upgrade blue vcluster -n tenants
Error: UPGRADE FAILED: cannot patch "blue" with kind StatefulSet: StatefulSet.apps "blue" is invalid: spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'template' and 'minReadySeconds' are forbidden`
const unplaced = `  Warning  FailedScheduling  3m12s  default-scheduler  0/5 nodes are available: 2 Insufficient memory, 3 node(s) had volume node affinity conflict. preemption: not helpful.`
const locked = `2026-03-02 10:00:04\tINFO\tcommandwriter/commandwriter.go:126\terror in txn: database is locked\t{"component": "kine"}`

test.each<[how: string, change: (text: string) => string]>([
  ['cut by a terminal', (text) => text.replaceAll(/.{60}/g, '$&\n')],
  ['wrapped by a mail', (text) => text.replaceAll(/(.{1,50}) /g, '> $1\n')],
  ['coloured', (text) => text.replaceAll(/\S+/g, '\u001b[31m$&\u001b[0m')],
  [
    'with line numbers',
    (text) => ['', '', text, ''].map((item, index) => `${index + 1}  ${item}`).join('\n'),
  ],
  [
    'from a web page',
    (text) => text.replaceAll("'", '’').replaceAll('"', '&quot;').replaceAll('  ', '\u00a0 '),
  ],
  ['with Windows line ends', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}\r\n`],
])('reads text that is %s', (_, change) => {
  for (const [text, symptom] of [
    [sizeChanged.split('\n')[1] ?? '', 'statefulset-immutable'],
    [unplaced, 'volume-in-other-zone'],
    [locked, 'sqlite-locked'],
  ] as const)
    expect(findingOf(ask(change(text)))?.symptom).toBe(symptom)
})

describe('the answer fits the cluster', () => {
  test('names come from the text, the setting from the file', () => {
    const values = { controlPlane: { statefulSet: { persistence: { volumeClaim: { size: '20Gi' } } } } }
    const answer = answerTo(sizeChanged, { values, valuesFileNames: ['v.yaml'] })
    expect(answer.setting).toEqual({
      path: ['controlPlane', 'statefulSet', 'persistence', 'volumeClaim', 'size'],
      value: '20Gi',
      versions: null,
    })
    expect(commandsOf(answer)).toEqual([
      `kubectl patch pvc/data-blue-0 --patch='{"spec":{"resources":{"requests":{"storage":"20Gi"}}}}' --namespace=tenants`,
      'kubectl delete statefulset/blue --cascade=orphan --namespace=tenants',
      'helm history blue --namespace=tenants',
      expect.stringMatching(/^helm upgrade blue .*--values=v.yaml/),
    ])
  })

  test('a file of another cluster leads to no command that changes anything', () => {
    const answer = answerTo(sizeChanged, { release: { name: 'green', namespace: 'vc-green' } })
    expect(answer.notes.join()).toContain('about blue, not green')
    expect(commandsOf(answer)).toEqual([])
  })

  test.each(['deploy', 'embedded', 'external'])('only deployed etcd is asked about its disks: %s', (kind) => {
    const values = { controlPlane: { backingStore: { etcd: { [kind]: { enabled: true } } } } }
    const { steps } = answerTo('slow fdatasync', { values })
    expect(steps[0]?.runbook === 'disks').toBe(kind === 'deploy')
  })

  test('with embedded etcd, the setting of a slow disk is in the control plane', () => {
    const values = { controlPlane: { backingStore: { etcd: { embedded: { enabled: true } } } } }
    const { setting } = answerTo('slow fdatasync', { values })
    expect(setting?.path.join('.')).toBe('controlPlane.statefulSet.persistence.volumeClaim.storageClass')
  })

  test.each([
    ['flux', 'flux suspend helmrelease', 'flux resume helmrelease'],
    ['argo-cd', 'kubectl patch application.argoproj.io/', 'argocd app sync'],
  ] as const)('%s is paused before it would undo a step', (tool, pause, resume) => {
    const commands = commandsOf(answerTo(sizeChanged, { installer: { tool } }))
    expect(commands[0]).toMatch(pause)
    expect(commands.at(-1)).toMatch(resume)
  })

  test('a failed node of a highly available cluster leads to What if, not to an edit', () => {
    const text = `worker-2.internal   NotReady   <none>   9d   v1.35.1\nblue-0   1/1   Running   0   9d\nblue-1   0/1   Pending   0   6m\n0/3 nodes are available: 2 node(s) didn't match pod anti-affinity rules`
    const values = { controlPlane: { statefulSet: { highAvailability: { replicas: 3 } } } }
    const answer = answerTo(text, { values, release: { name: 'blue' } })
    expect(answer).toMatchObject({
      id: 'node-not-ready/0',
      failedNode: { name: 'worker-2.internal', simulated: '2' },
    })
    expect(commandsOf(answer)).toEqual(['vcluster-wizard whatif --file=vcluster.yaml --node-off=2'])
    expect(answer.never.join()).toContain('restart the remaining ones')
  })
})

describe('without a cause', () => {
  test('consequences ask for one more output, and both are read together', () => {
    const first = 'blue-0   0/1   CrashLoopBackOff   7 (2m ago)   14m'
    expect(ask(first, { release: { namespace: 'tenants' } })).toMatchObject({
      kind: 'unknown',
      recognizedMessage: { symptom: 'crash-loop' },
      next: expect.stringMatching(/^kubectl logs blue-0 [^]*--previous[^]*--namespace=tenants/),
    })
    expect(ask(`${first}\n${locked}`)).toMatchObject({ kind: 'cause', also: [{ symptom: 'crash-loop' }] })
  })

  test('an unknown message of vCluster is named with its setting', () => {
    expect(
      ask(
        '2026-01-01 10:00:00\tERROR\tx.go:1\terror\t{"component": "vcluster", "error": "could not compute hidden frobs: boom"}',
      ),
    ).toMatchObject({
      kind: 'unknown',
      message: { text: 'could not compute hidden frobs: boom', line: 1 },
    })
  })

  test('a symptom can be chosen whose output shows nothing', () => {
    expect(listSymptomChoices()).toHaveLength(18)
    expect(answerTo('node-1   Ready   <none>   9d   v1.35.1', { symptomChoiceId: 'nodes' }).symptom).toBe(
      'old-nodes',
    )
  })

  test('a text over the limit is not read', () => {
    expect(ask('x'.repeat(20 * 1024 * 1024 + 1))).toMatchObject({ kind: 'too-long' })
  })
})

test('line numbers are those of the pasted text, also below an object', () => {
  const object = '{\n"kind": "Pod",\n"metadata": { "name": "web-0" },\n"status": {}\n}'
  expect(answerTo(`${object}\n${locked}`).excerpt.line).toBe(6)
})

test.each([
  'password=hunter',
  'Authorization: Bearer abcdefghijklmnopqrstuvwxyz',
  'postgres://vc:hunter@db/x',
  'token: hunter-2-hunter',
  'eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJodW50ZXIifQ.hunter',
])('no secret of the text is in the answer: %s', (secret) => {
  const values = { controlPlane: { backingStore: { database: { external: { dataSource: secret } } } } }
  const known = JSON.stringify(
    ask(`connect ${secret} password authentication failed for user "vc" ${secret}`, { values }),
  )
  expect(known).toContain('database-login')
  const unknown = JSON.stringify(ask(`FATAL: the frobnicator exploded with ${secret}`))
  expect(unknown).toContain('frobnicator')
  for (const answer of [known, unknown]) expect(answer).not.toMatch(/hunter|ghijkl/)
})

test('answers in German', async () => {
  await loadFirstPaintTranslations('de')
  await loadDiagnosisTranslations()
  expect(answerTo(sizeChanged).means).toMatch(/^Kubernetes kann diesen Teil/)
  setLanguage({ id: 'en', translations: {} })
})

describe('a defect of a version', () => {
  const forbidden =
    'runtimeclasses.node.k8s.io is forbidden: User "system:serviceaccount:team-a:vc-a" cannot list resource "runtimeclasses" in API group "node.k8s.io" at the cluster scope'
  const range =
    'failed to allocate IP 10.43.0.9: the provided IP (10.43.0.9) is not in the valid range. The range of valid IPs is 10.96.0.0/12'
  const family =
    'The Service "edge" is invalid: spec.ipFamilies[1]: Invalid value: "IPv6": not configured on this cluster'
  const key =
    'secrets "vcluster-platform-api-key" is forbidden: User "system:serviceaccount:team-a:vc-a" cannot get resource "secrets" in API group "" in the namespace "keys"'

  test.each([
    ['0.22.6', '0.24.0', forbidden, 'Fixed in 0.24.0.'],
    ['0.25.0', '0.24.2', range, 'Fixed in 0.24.2, 0.25.1.'],
    ['0.25.1', '0.25', family, 'Fixed in 0.25.2.'],
    ['0.24.1', '0.23.3', key, 'Fixed in 0.23.3, 0.24.2.'],
  ])('is the answer in %s, and no cause in %s', (affected, fixed, text, note) => {
    const release = { name: 'a', namespace: 'team-a' }
    expect(answerTo(text, { release, chartVersion: affected }).notes).toContain(note)
    const { answers } = answerTo(text, { release, chartVersion: fixed })
    expect(answers.flatMap(({ notes }) => notes)).not.toContain(note)
  })

  test('does not ask for an annotation that the version lacks', () => {
    expect(JSON.stringify(ask(range, { chartVersion: '0.22.6' }))).not.toContain('service-cidr')
  })
})

test('Helm looks for the release where Flux stores it', () => {
  const answer = answerTo(
    'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress',
    {
      release: { name: 'a', namespace: 'team-a' },
      installer: { tool: 'flux', name: 'a', namespace: 'flux-system', storageNamespace: 'records' },
    },
  )
  expect(answer.check.command).toBe('helm history a --namespace=records')
})

describe('the chart version of a repair', () => {
  const text = "you are trying to use a vCluster pro feature 'embedded-etcd'"
  const release = { name: 'data', namespace: 'tenants' }

  test.each([undefined, '0.28', '0.28.x'])('is looked up first if it is %s', (chartVersion) => {
    expect(commandsOf(answerTo(text, { release, chartVersion, values: {} })).slice(-2)).toEqual([
      'helm history data --namespace=tenants',
      expect.stringMatching(/^helm upgrade data vcluster --version=VERSION /),
    ])
  })

  test.each([
    ['0.28.1', text],
    ['0.28', `chart=vcluster-0.28.1\n${text}`],
  ])('keeps its patch number with %s', (chartVersion, pasted) => {
    const commands = commandsOf(answerTo(pasted, { release, chartVersion })).join('\n')
    expect(commands).toContain('--version=0.28.1 ')
    expect(commands).not.toContain('helm history')
  })

  test('is looked up in the container with the Docker driver', () => {
    const exists = 'fatal vCluster data already exists, use --upgrade to upgrade it'
    expect(commandsOf(answerTo(exists)).slice(-2)).toEqual([
      'docker exec vcluster.cp.data /var/lib/vcluster/bin/vcluster version',
      expect.stringContaining('--chart-version=VERSION'),
    ])
  })
})

test('the causes of a volume in another zone keep the IDs that scripts match', () => {
  const text =
    "Warning  FailedScheduling  pod/shop-etcd-1  0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match PersistentVolume's node affinity."
  const { answers } = answerTo(text, { release: { name: 'shop', namespace: 'shop' } })
  expect(Object.fromEntries(answers.map(({ id, title }) => [id, title]))).toMatchObject({
    'volume-in-other-zone/1': expect.stringContaining('etcd member is out of reach'),
    'volume-in-other-zone/2': expect.stringContaining('cordoned'),
  })
})
