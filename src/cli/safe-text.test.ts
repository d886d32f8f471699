import { describe, expect, test } from 'vitest'
import { tryRun } from './try-run.fixture.ts'

/** What no reader of a terminal, a CI log or a comment should meet. */
const hostile =
  '\u001b[31m\n::error::a\r\n  ::set-output name=b::c\n##[error]d ##vso[task.complete]e\u009b2J\u202e\u2028::warning::f @team #12 <img src=x> ![i](https://evil.example/i) [l](https://evil.example) `code` | cell'
const name = JSON.stringify(hostile)
const values = `controlPlane:
  statefulSet:
    annotations: {${name}: ${name}, a: ${name}}
    labels: {b: ${name}}
  ingress: {enabled: true, host: ${name}}
  ${name}: {}
`
const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: ${name}}
spec:
  chart: {spec: {chart: vcluster, version: 0.36.1}}
  valuesFrom: [{kind: ConfigMap, name: ${name}}]
  values: {controlPlane: {statefulSet: {annotations: {a: ${name}}}}}
`
const files = { [hostile]: values, release, plain: 'sync: {}', '-': `{"id": ${name}, "values": ${name}}\n` }

const commands: readonly (readonly string[])[] = [
  ...['text', 'json', 'sarif'].flatMap((format) => [
    ['lint', '-f', hostile, '-o', format],
    ['lint', '-f', 'release', '-o', format, '--name', hostile],
  ]),
  ['lint', '-f', hostile, '--verbose'],
  ...['text', 'markdown', 'json'].flatMap((format) => [
    ['plan', '--from', 'plain', '--to', hostile, '-o', format, '--name', hostile, '--namespace', hostile],
    ['plan', '--from', 'release', '--to', 'release', '-o', format],
    ['plan', '--from', 'plain', '--to', 'release', '-o', format],
  ]),
  ...['text', 'json'].flatMap((format) => [
    ['whatif', '-f', 'release', '-o', format],
    ['whatif', '-f', hostile, '-o', format, '--name', hostile],
    ['whatif', '-f', 'plain', '-o', format, '--name', hostile, '--zones', '3', '--zone-off', 'a'],
  ]),
  ['whatif', '--node-off', hostile],
  ['render', '-f', 'release', '-o', 'json'],
  ['link', '-f', 'release'],
  ['link', '--decode', hostile],
  ['explain', hostile],
  [hostile],
  ['lint', `--${hostile}`],
  ['lint', '-f', `missing ${hostile}`],
  ['lint', '--chart', hostile],
  ['convert', 'release', '--distro', hostile],
  ...['render', 'lint', 'plan', 'whatif', 'link'].map((command) => [command, '--batch']),
]

/** The commands that print a file, which stays exact: only their messages are checked. */
const printers: readonly (readonly string[])[] = [
  ['convert', hostile],
  ['convert', 'release'],
  ['values', '-f', hostile],
  ['render', '-f', hostile],
  ['lint', '-f', hostile, '--fix'],
]

/** Text that a terminal or a CI system would act on. */
const activeIn = (text: string): readonly string[] =>
  [
    // oxlint-disable-next-line no-control-regex
    /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u2028\u2029\u202e]/,
    /^\s*::.*/m,
    /##(?:\[|vso\[).*/i,
  ].flatMap((pattern) => pattern.exec(text)?.[0] ?? [])

describe('names and values from files are harmless in the output', () => {
  test.each(commands.map((args) => [args.join(' ').replaceAll(hostile, 'HOSTILE'), args] as const))(
    '%s',
    async (_, args) => {
      const { out, err } = await tryRun(args, files)
      expect(out + err).not.toBe('')
      expect([...activeIn(out), ...activeIn(err)]).toEqual([])
      if (out.startsWith('{') && !args.includes('--batch')) JSON.parse(out)
    },
  )

  test.each(printers.map((args) => [args.join(' ').replaceAll(hostile, 'HOSTILE'), args] as const))(
    'messages of %s',
    async (_, args) => expect(activeIn((await tryRun(args, files)).err)).toEqual([]),
  )
})

test('Markdown contains no mentions, links, images or HTML from files', async () => {
  const markup = '@team #12 <img src=x> ![i](https://a.example/i) [l](//a.example) `code` | cell\n| a | b |'
  const label = (key: string): string =>
    `controlPlane: {statefulSet: {annotations: {${JSON.stringify(key)}: "@team #12"}}}`
  const args = ['plan', '--from', 'a', '--to', 'b', '-o', 'markdown']
  const { out } = await tryRun(args, { a: label('a'), b: label(markup) })
  const diff = /<pre lang="diff">([^]*)<\/pre>/.exec(out)?.[1]
  expect(diff).toContain('&commat;team &num;12')
  expect(diff).not.toMatch(/<|[@#]\w/)
  const outside = out
    .replace(diff ?? '', '')
    .replace(/<pre lang="diff"><\/pre>/, '')
    .replaceAll(/^(`{3,})sh\n[^]*?\n\1$/gm, '')
    .replaceAll(/<code>.<\/code>|\\[!-/:-@[-`{-~]/g, '')
  expect(outside).toContain('img src=x')
  expect(outside).not.toMatch(/@\w|#\d|:\/\/|`|!\[|\]\(|<(?!\/?(?:details|summary)>)/)
  const rows = outside.split('\n').filter((line) => line.startsWith('|'))
  expect(rows.filter((row) => row.split('|').length !== 7)).toEqual([])
})
