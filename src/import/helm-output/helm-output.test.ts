import { describe, expect, it, test } from 'vitest'
import recorded from './helm-output.recorded.json' with { type: 'json' }
import { importText } from '../import-text.ts'

/** What Helm 4.2 printed about scratch charts, by command. */
const outputs: Readonly<Record<string, string>> = recorded
const bare = (...commands: readonly string[]): string =>
  commands.map((command) => outputs[`helm ${command}`] ?? expect.fail(command)).join('')
const typed = (prompt: string, ...commands: readonly string[]): string =>
  `${commands.map((command) => `${prompt}helm ${command}\n${bare(command)}`).join('')}${prompt}`
const formats = (command: string): readonly string[] => [command, `${command} -o yaml`, `${command} -o json`]

const [metadata, getValues, list, status] = [
  'get metadata team-a -n vc-a',
  'get values team-a -n vc-a',
  'list -n vc-a',
  'status team-a -n vc-a',
] as const
const values = { sync: { toHost: { ingresses: { enabled: true } } } }
const release = { name: 'team-a', namespace: 'vc-a' }
const whole = { release, version: '0.35.1', values, notes: '' }

async function read(text: string, chosen?: string): Promise<object> {
  const found = await importText(text, { release: chosen })
  if (!found.ok) return found
  const notes = found.notes.map(({ message }) => message).join('\n')
  return { release: found.release, version: found.exactChartVersion, values: found.values, notes }
}

const copies: Readonly<Record<string, (...commands: readonly string[]) => string>> = {
  'without commands': bare,
  'with $': (...commands) => typed('$ ', ...commands),
  'with a host in the prompt': (...commands) => typed('me@box:~/work$ ', ...commands),
  'with a prompt of its own': (...commands) => typed('work (main) ❯ ', ...commands).replace(/.*$/, ''),
  'from PowerShell': (...commands) => typed('PS C:\\> ', ...commands).replaceAll('\n', '\r\n'),
  'with spaces for tabs': (...commands) => bare(...commands).replaceAll('\t', ' '),
  'with commands in one line': (...commands) => `$ helm ${commands.join(' && helm ')}\n${bare(...commands)}`,
  'with warnings': (...commands) =>
    commands
      .map((command) => `WARNING: Kubernetes configuration file is group-readable.\n${bare(command)}`)
      .join(''),
}

describe.each(Object.entries(copies))('%s', (_, copy) => {
  const pairs = [metadata, list].flatMap(formats).flatMap((text) =>
    formats(getValues).flatMap((other) => [
      [text, other],
      [other, text],
    ]),
  )

  it('finds name, namespace, version and values', async () => {
    const all = [
      ...pairs,
      ['get all team-a -n vc-a'],
      [`${status} -o json`],
      [`${status} -o yaml`],
      [list, status, getValues, metadata],
      [`${status} -o yaml`, metadata, getValues],
      [getValues, `${getValues} --all`, metadata],
    ]
    for (const commands of all)
      expect({ commands, ...(await read(copy(...commands))) }).toEqual({ commands, ...whole })
  })

  it('finds no version in the status', async () => {
    for (const text of [copy(status, getValues), copy(status, `${getValues} -o yaml`)])
      expect(await read(text)).toEqual({ ...whole, version: null })
  })

  it('asks for missing values', async () => {
    for (const command of [...formats(metadata), list, status])
      expect(await read(copy(command))).toMatchObject({
        ok: false,
        message: expect.stringContaining('"helm get values team-a --namespace vc-a"'),
      })
  })
})

test.each(formats('get values none -n vc-b'))('null means no values: %s', async (command) => {
  expect(await read(typed('$ ', 'list -n vc-b', command))).toEqual({
    ...whole,
    release: { name: 'none', namespace: 'vc-b' },
    values: {},
  })
})

test.each(formats(getValues))('the command gives name and namespace: %s', async (command) => {
  expect(await read(typed('$ ', command))).toEqual({ ...whole, version: null })
  expect(await read(bare(command))).toEqual({ ...whole, release: {}, version: null })
})

test.each(formats(`${getValues} --all`))('defaults are not settings: %s', async (command) => {
  expect(await read(typed('$ ', metadata, command))).toMatchObject({ release, version: '0.35.1' })
  expect(await importText(typed('$ ', command))).toMatchObject({ title: expect.stringMatching(/defaults/) })
})

test.each([
  ['another chart', bare('get metadata web -n vc-a', getValues), {}],
  ['another release', typed('$ ', 'get metadata bare -n vc-b', getValues), release],
  ['another namespace', bare(metadata).replaceAll('vc-a', 'vc-b') + typed('$ ', getValues), release],
  ['another revision', `${bare(metadata)}$ helm ${getValues} --revision 7\n${bare(getValues)}`, release],
])('the metadata of %s is not used', async (_, text, named) => {
  const notes = expect.stringContaining('is not used')
  expect(await read(text)).toEqual({ release: named, version: null, values, notes })
})

it('asks which of the listed releases has the values', async () => {
  const text = bare('list -n vc-b', getValues)
  expect(await read(text)).toMatchObject({ reason: 'several', options: ['vc-b/bare', 'vc-b/none'] })
  expect(await read(text, 'none')).toEqual({ ...whole, release: { name: 'none', namespace: 'vc-b' } })
})

it('keeps two releases apart', async () => {
  const text = bare(metadata, getValues, 'get metadata bare -n vc-b', 'get values none -n vc-b')
  expect(await read(text, 'team-a')).toEqual(whole)
  expect(await read(text, 'bare')).toMatchObject({ release: { name: 'bare' } })
})

test.each([
  [bare('get metadata bare -n vc-b', getValues), /status failed.*helm history bare --namespace vc-b/],
  [bare('status bare -n vc-b', getValues), /status failed/],
  [bare(list, getValues).replace('deployed', 'pending-upgrade'), /pending-upgrade.*rejects upgrades/],
  [bare(`${list} -o json`), /values are missing.*helm get values team-a --namespace vc-a/],
])('adds a note to %j', async (text, notes) => {
  expect(await read(text)).toMatchObject({ notes: expect.stringMatching(notes) })
})

test.each([
  [bare('get metadata web -n vc-a'), /no release of the vCluster chart, only of other/],
  [`${bare(metadata)}USER-SUPPLIED VALUES:\n`, /values are missing/],
  [`${bare(metadata)}$ helm ${getValues}\nError: release: not found\n`, /values are missing/],
  [`${bare(metadata, getValues)}wrapped\ntelemetry: {}\n`, /^Line 1[89]/],
])('rejects %j', async (text, message) => {
  expect(await read(text)).toMatchObject({ ok: false, message: expect.stringMatching(message) })
})

it('reads the shorter outputs of Helm 3', async () => {
  const short = bare(metadata).replaceAll(/^(?:ANNOTATIONS|LABELS|DEPENDENCIES|APPLY_METHOD):.*\n/gm, '')
  expect(await read(short + bare(getValues))).toEqual(whole)
  const all = bare('get all team-a -n vc-a').replaceAll(/^(?:CHART|(?:APP_)?VERSION|DESCRIPTION):.*\n/gm, '')
  expect(await read(all)).toEqual(whole)
})

it('takes no name from a variable or a comment', async () => {
  const yaml = bare(`${getValues} -o yaml`)
  for (const text of [`$ helm get values $NAME -n "$NS"\n${bare(getValues)}`, `# helm ${getValues}\n${yaml}`])
    expect(await read(text)).toEqual({ ...whole, release: {}, version: null })
})

it('finds a value on its line', async () => {
  const found = await importText(typed('$ ', metadata, getValues))
  expect(found.ok && found.locateValue(['sync', 'toHost'])).toMatchObject({ startLine: 17 })
})
