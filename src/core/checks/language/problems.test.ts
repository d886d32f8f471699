import { beforeAll, describe, expect, it } from 'vitest'
import { readValues } from '../../text/values/yaml.ts'
import { languageOf } from './language.fixture.ts'
import { indexTextPositions } from '../../text/values/positions.ts'
import { type TextProblem, findValuesTextProblems } from './problems.ts'
import type { EditorChartData } from './typed-setting.ts'

let language: EditorChartData
let older: EditorChartData
beforeAll(async () => {
  language = await languageOf('0.36')
  older = await languageOf('0.25')
})

const offsetOf = (text: string, line: number, column: number): number =>
  (indexTextPositions(text).lineStarts[line - 1] ?? 0) + column - 1

function marked(text: string, { range }: TextProblem): string {
  return text.slice(
    offsetOf(text, range.startLine, range.startColumn),
    offsetOf(text, range.endLine, range.endColumn),
  )
}

/** Code and marked part of each problem. */
const seen = (text: string, by: EditorChartData = language): readonly string[] =>
  findValuesTextProblems(text, by).map((problem) => `${problem.code} ${marked(text, problem)}`)

/** The text after fixing its only problem. */
function fixed(text: string, by: EditorChartData = language): string {
  const [problem] = findValuesTextProblems(text, by)
  return (problem?.fix?.edits ?? []).toReversed().reduce((before, { range, text: insert }) => {
    const start = offsetOf(before, range.startLine, range.startColumn)
    return before.slice(0, start) + insert + before.slice(offsetOf(before, range.endLine, range.endColumn))
  }, text)
}

const sets = 'controlPlane:\n  statefulSet:\n'
const tolerations = `${sets}    scheduling:\n      tolerations:\n`

describe('accepts', () => {
  it.each([
    [''],
    ['# only words\n'],
    ['telemetry:\n  enabled: no\n'],
    ['controlPlane:\n  statefulSet:\n    persistence:\n      volumeClaim:\n        enabled: auto\n'],
    [`${tolerations}        - key: a\n          operator: Exists\n`],
    [
      `${sets}    resources:\n      limits:\n        cpu: 1\n        memory: 2Gi\n        ephemeral-storage: null\n`,
    ],
    [`${sets}    env:\n      - name: A\n        value: "5"\n      - name: B\n        value: ""\n`],
    [
      'controlPlane:\n  ingress:\n    enabled: true\n    spec:\n      rules:\n        - host: "{{ .Release.Name }}.example.com"\n',
    ],
    [`${sets}    imagePullPolicy: ""\n`],
    ['global:\n  anything: [1, {a: b}]\n'],
    ['sync: null\n'],
  ])('%j', (text) => expect(findValuesTextProblems(text, language)).toEqual([]))
})

describe('finds', () => {
  it.each<[string, readonly string[]]>([
    ['telemetry:\n  enabled: 5\n', ['schema 5']],
    ['telemetry: 5\n', ['schema 5']],
    ['telemetry:\n  - a\n', ['schema telemetry']],
    ['controlPlain: {}\n', ['unknown-key controlPlain']],
    ['controlPlane:\n  "statefulSett":\n    a: 1\n', ['unknown-key "statefulSett"']],
    ['controlPlane: {statefulSett: 1}\n', ['unknown-key statefulSett']],
    ['controlPlane:\n  distro:\n    k3s:\n      enabled: true\n', ['removed-key k3s']],
    ['telemetry:\n  enabled: true\n  enabled: false\n', ['duplicate-key enabled']],
    [`${tolerations}        - efect: NoSchedule\n`, ['kubernetes efect']],
    [`${tolerations}        - effect: Never\n`, ['kubernetes Never']],
    [`${tolerations}        - key: 5\n`, ['kubernetes 5']],
    [`${sets}    env:\n      - value: a\n`, ['kubernetes value: a']],
    [
      `${sets}    env:\n      - name: A\n        value: 5\n      - name: B\n        value: yes\n`,
      ['kubernetes 5', 'kubernetes yes'],
    ],
    [`${sets}    resources:\n      limits:\n        memory: 2GB\n`, ['kubernetes 2GB']],
    [`${sets}    imagePullPolicy: always\n`, ['kubernetes always']],
    [
      `${sets}    security:\n      podSecurityContext:\n        runAsNonRoot: "true"\n`,
      ['kubernetes "true"'],
    ],
    [
      'controlPlane:\n  service:\n    spec:\n      type: Loadbalancer\n      ports:\n        - name: a\n',
      ['kubernetes Loadbalancer', 'kubernetes name: a'],
    ],
    [
      'rbac:\n  role:\n    extraRules:\n      - apiGroups: [""]\n        resource: [pods]\n        verbs: [get]\n',
      ['kubernetes resource'],
    ],
    ['a: 1\nb: 2\n', ['unknown-key a', 'unknown-key b']],
  ])('%j', (text, expected) => expect(seen(text)).toEqual(expected))
})

describe('reports', () => {
  it.each<[string, RegExp]>([
    ['controlPlane:\n  distro:\n    k3s: {}\n', /0\.33.*controlPlane\.distro\.k8s/],
    ['experimental:\n  genericSync: {}\n', /0\.28/],
    ['experimental:\n  sleepMode: {}\n', /0\.24.*sleep\.auto/],
    ['controlPlain: {}\n', /"controlPlane"/],
    [`${tolerations}        - efect: a\n`, /Toleration.*"effect"/],
    [`${sets}    env:\n      - value: a\n`, /EnvVar.*"name"/],
    [`${sets}    env:\n      - name: a\n        value: 5\n`, /a string.*5/],
  ])('%j', (text, message) =>
    expect(findValuesTextProblems(text, language)).toMatchObject([
      { message: expect.stringMatching(message) },
    ]),
  )

  it('the version in which a setting was added', () => {
    expect(findValuesTextProblems('privateNodes:\n  enabled: true\n', older)[0]).toMatchObject({
      code: 'later-key',
      message: expect.stringContaining('0.26'),
    })
  })
})

describe('fixes', () => {
  it.each<[string, string]>([
    ['controlPlain: {}\n', 'controlPlane: {}\n'],
    ['controlPlane: {"statefulSett": {}}\n', 'controlPlane: {statefulSet: {}}\n'],
    ['telemetry:\n\tenabled: true\n', 'telemetry:\n  enabled: true\n'],
    ['$ cat a.yaml\ntelemetry:\n\u00a0\u00a0enabled: true\n', 'telemetry:\n  enabled: true\n'],
    ['telemetry:\n  machineID: “a”\n', 'telemetry:\n  machineID: "a"\n'],
    ['telemetry:\n  enabled:true\n  machineID: a\n', 'telemetry:\n  enabled: true\n  machineID: a\n'],
    ['telemetry:\n  enabled: "true"\n', 'telemetry:\n  enabled: true\n'],
    ['telemetry:\n  machineID: 5\n', 'telemetry:\n  machineID: "5"\n'],
    [`${tolerations}        - efect: NoSchedule\n`, `${tolerations}        - effect: NoSchedule\n`],
    [`${tolerations}        - effect: NoSchedul # x\n`, `${tolerations}        - effect: NoSchedule # x\n`],
    [
      `${sets}    env:\n      - name: A\n        value: 1e3\n`,
      `${sets}    env:\n      - name: A\n        value: "1e3"\n`,
    ],
    [
      `${sets}    security:\n      podSecurityContext:\n        fsGroup: '5'\n`,
      `${sets}    security:\n      podSecurityContext:\n        fsGroup: 5\n`,
    ],
  ])('%j', (text, expected) => {
    expect(fixed(text)).toBe(expected)
    expect(findValuesTextProblems(expected, language)).toEqual([])
  })

  it('does not rename a key to an existing one', () => {
    expect(findValuesTextProblems('controlPlane: {}\ncontrolPlain: {}\n', language)[0]?.fix).toBeUndefined()
  })
})

describe('an unreadable text', () => {
  it.each([
    ['a: [1, 2\n', 'Line 1, column 4: this bracket', '['],
    ['a: {b: 1\nc: 2\n', 'Line 1, column 4: this brace', '{'],
    ['a: "x\nb: 1\n', 'Line 1, column 4: this quote', '"'],
    ['a:\n\tb: 1\n', 'Line 2, column 1: ', '\t'],
    ['a: 1\ntele\nb: 1\n', 'Line 2, column 1: ', 'tele'],
    ['a: 1\ntele', 'Line 2, column 1: ', 'tele'],
    ['a:\n  b:1\n  c: 1\n', 'Line 2, column 3: ', 'b:1'],
    ['a:\n    b: 1\n  c: 1\n', 'Line 3, column 3: ', 'c: 1'],
    ['- a\n', 'Line 1, column 1: ', '- a'],
    ['a: *b\n', 'Line 1, column 5: ', ''],
  ])('%j', (text, reason, mark) => {
    const problems = findValuesTextProblems(text, language)
    expect(problems).toHaveLength(1)
    expect(problems[0]).toMatchObject({ code: 'unreadable', severity: 'error' })
    expect(problems[0]?.message).toContain(reason)
    expect(problems.map((problem) => marked(text, problem))[0]).toContain(mark)
    expect(readValues(text).ok).toBe(false)
  })
})

it('marks values from an alias or merge at an existing place', () => {
  const text = `x-t: &t {efect: a}\n${tolerations}        - *t\n`
  const problems = findValuesTextProblems(text, language)
  expect(problems.map(({ code }) => code)).toEqual(['unknown-key', 'kubernetes'])
  expect(problems[1]?.range).toMatchObject({ startLine: 6 })
})

it('reports problems found by both the schema and Kubernetes only once', () => {
  const text = 'policies:\n  networkPolicy:\n    workload:\n      egress:\n        - prots: []\n'
  expect(seen(text)).toEqual(['unknown-key prots'])
  expect(seen(`${sets}    env: a\n`)).toEqual(['schema a'])
})
