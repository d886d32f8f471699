import { expect, test } from 'vitest'
import { release } from '../../repositories/edit/files.fixture.ts'
import { tryRun } from '../try-run.fixture.ts'

const writeValues = (id: string, flag = '--v=2'): string => `controlPlane:
  distro: {k8s: {apiServer: {extraArgs: ["${flag}"]}}}
  statefulSet:
    env:
      - {name: TZ, value: Europe/Lisbon}
      - {name: UNSEAL_PIN, value: "4821"} # was kanari
      - {name: HOOK, value: "https://a.example/${id}"}
`
const install = (values: string): string =>
  release('oak', `  values:\n${values.replaceAll(/^(?=.)/gm, '    ')}`, '0.36.1')
const malformed = writeValues('Kanari7xT2mWb', 'Kanari9Q3z is wrong')
const named = (size: string): string =>
  install(`controlPlane:
  statefulSet:
    env: [{name: DD_ENV, value: team-search-prod}, {name: NOTE, value: "pr48213 by Kanari9Q3z"}]
    persistence: {volumeClaim: {size: ${size}}}
`).replaceAll('name: oak', 'name: team-search-prod')
const files = {
  'small/pr48213.yaml': named('5Gi'),
  'large/pr48213.yaml': named('8Gi'),
  'old/a.yaml': install(writeValues('Kanari4Wn8Zr')),
  'new/a.yaml': install(writeValues('Kanari7xT2mWb')),
  'bad/a.yaml': install(malformed),
  'typo.yaml': `${writeValues('Kanari7xT2mWb')}telemetry: {enable: false}\n`,
  'trial.yaml':
    'controlPlane: {statefulSet: {env: [{name: DB_PASSWORD, value: Kanari4Wn8Zr}, {name: ID, value: Zk3vQ9xT}]}}',
  '-': JSON.stringify({ chart: '0.36', values: malformed }),
}

async function run(command: string): Promise<string> {
  const { code, out, err } = await tryRun(command.split(' '), files)
  expect(code).toBeLessThan(2)
  return out + err
}

test.each([
  ...['text', 'json', 'sarif'].map((format) => `lint bad -o ${format}`),
  ...['text', 'json', 'markdown'].flatMap((format) => [
    `plan --from old/a.yaml --to bad/a.yaml -o ${format}`,
    `plan --from old --to bad -o ${format}`,
    `plan bad -o ${format}`,
  ]),
  'lint --batch',
  'render bad/a.yaml --hide-secrets',
])('%s has no unknown text', async (command) => expect(await run(command)).not.toMatch(/kanari|4821/i))

test.each(['lint typo.yaml -o json', 'lint --batch', 'plan new -o json', 'render new/a.yaml --hide-secrets'])(
  '%s has it with --include-text',
  async (command) => expect(await run(`${command} --include-text`)).toContain('Kanari7xT2mWb'),
)

test.each([
  ['plan large', 'pr48213.yaml'],
  ['plan --from small --to large -o markdown', '| team-search-prod |'],
  ['plan --from small/pr48213.yaml --to large/pr48213.yaml', 'team-search-prod, on'],
  ['plan --from small/pr48213.yaml --to large/pr48213.yaml -o markdown', 'team-search-prod, on'],
  ['render large/pr48213.yaml --hide-secrets', 'name: team-search-prod-headless'],
])('%s keeps names that unknown text repeats', async (command, name) => {
  const report = await run(command)
  expect(report).toContain(name)
  expect(report).not.toContain('Kanari')
})

test('a diff shows a line of which only the hidden value changes', async () => {
  const comment = await run('plan --from old/a.yaml --to new/a.yaml -o markdown')
  expect(comment).toMatch(
    /Lisbon}\n.*"REPLACE-ME"} # …\n- .*HOOK, value: "REPLACE-ME"}\n\+ .*HOOK, value: "REPLACE-ME"}/,
  )
})

test('a fix has its edits in place of a file with unknown text, and --fix keeps that text', async () => {
  const [{ fix }] = JSON.parse(await run('lint typo.yaml -o json'))
  expect(fix).not.toHaveProperty('values')
  expect(fix.edits).toContainEqual({ path: ['telemetry', 'enabled'], value: false })
  expect(await run('lint typo.yaml --fix')).toMatch(/was kanari\n.*Kanari7xT2mWb/)
})

test('a fix that edits a list has no file if the list keeps unknown text, and has one if it loses it', async () => {
  const findFix = async (env: string) => {
    const values = `controlPlane: {statefulSet: {env: [${env}]}}`
    const { out } = await tryRun(['lint', '-', '-o', 'json'], { '-': values })
    return JSON.parse(out).find(({ path }: { path: string[] }) => path.includes('env')).fix
  }
  const kept = await findFix('{name: A, value: 1}, {name: HOOK, value: Kanari7xT2mWb}')
  expect(kept).toEqual({ kind: 'safe', title: 'Add quotes' })
  const lost = await findFix('{name: LOFT_LOG_FILE, value: /tmp/Kanari7xT2mWb}, {name: A, value: b}')
  expect(lost.values).toContain('env:\n      - name: A\n')
})

test.each(['yaml', 'json'])('the trial as %s loses only detected secrets', async (format) => {
  const trial = await run(`render trial.yaml --trial -o ${format}`)
  expect(trial).not.toContain('Kanari')
  expect(trial).toContain('Zk3vQ9xT')
})
