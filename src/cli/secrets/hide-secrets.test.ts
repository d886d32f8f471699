import { assert, property, oneof } from 'fast-check'
import { expect, test } from 'vitest'
import {
  anyMarkedLine,
  anyMarkedValues,
  anyMarkedYaml,
  secretMark as mark,
} from '../../core/cluster/secrets/marked-secret.arbitrary.ts'
import { dumpYamlFragment } from '../../core/index.ts'
import { lintTool } from '../mcp/tools.ts'
import { tryRun } from '../try-run.fixture.ts'
import { runsOf } from '../../testing/test-depth.setup.ts'

const base64 = (text: string): string => Buffer.from(text).toString('base64')

/** The text, and all that base64 in it stands for. */
const decoded = (text: string): string =>
  [text, ...(text.match(/[\w+/]{8,}/g) ?? []).map((word) => Buffer.from(word, 'base64').toString())].join(
    '\n',
  )

const release = (values: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: team-1, namespace: team-1}
spec:
  chart: {spec: {chart: vcluster, version: 0.37.0, sourceRef: {kind: HelmRepository, name: loft}}}
  valuesFrom: [{kind: Secret, name: db}]
---
apiVersion: v1
kind: Secret
metadata: {name: db, namespace: team-1}
data:
  values.yaml: ${base64(values)}
`

const formats = (names: string, ...args: string[]): string[][] =>
  names.split(' ').map((name) => [...args, '-o', name])
const reports = [
  ...formats('text json sarif', 'lint', 'new.yaml', '--verbose'),
  ...formats('json', 'lint', 'new'),
  ...formats('text json markdown', 'plan', '--from', 'old.yaml', '--to', 'new.yaml'),
  ...formats('text json', 'plan', 'new'),
  ...formats('text json markdown', 'plan', '--from', 'old', '--to', 'new'),
  ...formats('text json', 'whatif', '-f', 'new.yaml'),
  ...formats('text json', 'diagnose', 'log', '-f', 'new.yaml'),
  ['render', '-f', 'new.yaml', '--hide-secrets'],
  ['lint', '--batch'],
]

async function expectNoSecret(values: string, line = 'refused'): Promise<void> {
  const files = {
    'old.yaml': 'telemetry: {enabled: false}\n',
    'new.yaml': values,
    'old/a.yaml': release('{}'),
    'new/a.yaml': release(values),
    log: `Error: ${line}\n`,
    '-': JSON.stringify({ id: 1, chart: '0.37', values }),
  }
  for (const args of reports) {
    const { code, out, err } = await tryRun(args, files)
    expect([args, code]).not.toEqual([args, 2])
    expect(`${args.join(' ')}\n${decoded(out + err)}`).not.toContain(mark)
    if (args.includes('json') && out !== '') JSON.parse(out)
  }
}

test('a secret in any place and spelling is in no report', async () => {
  const values = anyMarkedValues.map((tree) => JSON.stringify(tree, null, 2))
  const files = oneof(
    values,
    anyMarkedValues.map((tree) => dumpYamlFragment(tree)),
    anyMarkedYaml.map((text) => `${text.replaceAll(/^(?=.)/gm, '# ')}telemetry: {enabled: true}\n`),
    anyMarkedYaml,
  )
  await assert(property(files, anyMarkedLine, expectNoSecret), {
    numRuns: runsOf(6),
    endOnFailure: true,
  })
}, 30_000)

test.each([
  `controlPlane: {distro: {k8s: {apiServer: {extraArgs: [--token, ${mark}]}}}}`,
  `platform: {apiKey: ${mark}}`,
  `# password: ${mark}\ntelemetry: {enabled: true}`,
  `controlPlane: {statefulSet: {env: [{name: DB_PASSWORD, value: "a*${mark}_<'\\"b"}]}}`,
])(
  'no report has the secret of %s',
  (values) => expect(expectNoSecret(values)).resolves.toBeUndefined(),
  30_000,
)

test('the table of upgrades has no free text of a Secret, whatever its name', async () => {
  const values = `controlPlane: {statefulSet: {env: [{name: A, value: ${mark}}], highAvailability: {replicas: 3}}}`
  const { out } = await tryRun(['plan', 'new', '-o', 'json'], { 'new/a.yaml': release(values) })
  expect(out).toContain('"replicas": 3')
  expect(out).not.toContain(mark)
})

const withPassword = (password: string): string =>
  `controlPlane:\n  statefulSet:\n    env: [{name: DB_PASSWORD, value: ${password}}]\n  coredns: {enable: true}\n`

test.each([['render', '-f'], ['values', '-f'], ['convert'], ['lint', '--fix']])(
  '%s prints secrets',
  async (...args) => {
    const values = withPassword(mark).replace('enable:', 'enabled:')
    expect((await tryRun([...args, 'a.yaml'], { 'a.yaml': values })).out).toContain(mark)
  },
)

test('a fix whose file lacks a secret is not safe, and has its edits', async () => {
  const { out } = await tryRun(['lint', 'a.yaml', '-o', 'json'], { 'a.yaml': withPassword(mark) })
  expect(JSON.parse(out)[0].fix).toMatchObject({
    kind: 'confirm',
    redacted: true,
    values: expect.stringMatching(/^# Secrets are replaced/),
    edits: expect.arrayContaining([{ path: ['controlPlane', 'coredns', 'enable'] }]),
  })
})

const lint = async (word: string): Promise<string> =>
  (await tryRun(['lint', 'a.yaml', '-o', 'sarif'], { 'a.yaml': withPassword(`"${word}"`) })).out.replaceAll(
    /"endColumn.*/g,
    '',
  )

test.each(['e', 'path', 'error', 'coredns', '1'])(
  'the password "%s" changes no other word',
  async (password) => {
    expect(await lint(password)).toBe(await lint(mark))
  },
)

test('the diagnosis has no secret that only the values reveal', async () => {
  const files = { log: `Error: cannot log in with ${mark}\n`, 'a.yaml': withPassword(mark) }
  expect((await tryRun(['diagnose', 'log', '-f', 'a.yaml'], files)).out).toContain('log in with REPLACE-ME')
})

test('assistants get no secret', async () => {
  const text = JSON.stringify(await lintTool({ values: `platform: {apiKey: ${mark}}` }))
  expect(text).toContain('platform.apiKey')
  expect(text).not.toContain(mark)
})
