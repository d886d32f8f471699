import { expect, test } from 'vitest'
import type { Fleet } from '../../../config.ts'
import { buildShellScript, joinScriptParts } from '../../../text/shell/script.ts'
import type { InstallStep } from '../shared/install-step.ts'
import { buildFleetInstallSteps, madeUpRelease } from './index.ts'
import { dataSource, previews, twoTeams, written } from './written.fixture.ts'

const step = (id: string, commands = `${id} ${madeUpRelease.name}`): InstallStep => ({
  id,
  title: id,
  note: `For ${madeUpRelease.name}.`,
  result: 'ok',
  readsFiles: false,
  script: buildShellScript(commands, 'posix'),
})
const stepsFor = (fleet: Fleet, ...single: readonly InstallStep[]) =>
  buildFleetInstallSteps(fleet, written('helm', fleet), single, 'posix')

test('each virtual cluster is checked and prepared, and the files replace the installation', () => {
  const ids = ['check', 'prepare', 'licence', 'commit', 'install', 'join', 'see', 'deploy', 'connect']
  const steps = stepsFor(twoTeams, ...ids.map((id) => step(id)))
  expect(
    steps.map(({ script, result, readsFiles }) => [joinScriptParts(script), result, readsFiles]),
  ).toEqual([
    ['check blue\ncheck red', 'ok', false],
    ['prepare blue\nprepare red', 'ok', false],
    ['licence blue\nlicence red', 'ok', false],
    [expect.stringMatching(/^git add vclusters\ngit commit --message='\w.*\ngit push$/), '', true],
    ['sh vclusters/apply.sh', '', false],
    ['see blue\nsee red', 'ok, in each namespace', false],
    ['deploy blue\ndeploy red', 'ok', false],
    ['connect blue', 'ok', false],
  ])
  expect([steps[0]?.note, steps.at(-1)?.note]).toEqual([
    'For NAME.',
    'For blue. Connect to the other virtual clusters in the same way.',
  ])
  expect(stepsFor({ ...twoTeams, names: ['blue'] }, step('install'), step('connect')).at(-1)?.note).toBe(
    'For blue.',
  )
})

test('a command without the name runs once, and one of several lines stays whole, also in a remedy', () => {
  const check = step('check', `once\nread |\nwrite \\\n${madeUpRelease.name} &&\nend`)
  const remedies = [{ title: madeUpRelease.name, alternatives: [{ note: '', script: check.script }] }]
  const script = buildShellScript(
    'once\nread |\nwrite \\\nblue &&\nend\nread |\nwrite \\\nred &&\nend',
    'posix',
  )
  const own = {
    id: 'role',
    title: madeUpRelease.name,
    expectedOutput: madeUpRelease.name,
    script: check.script,
    remedies,
  }
  const shared = { ...own, title: 'Bucket', script: buildShellScript('once', 'posix') }
  expect(stepsFor(twoTeams, { ...check, checklist: [own, shared] }, step('install'))[0]).toMatchObject({
    script,
    checklist: [
      {
        title: 'NAME',
        expectedOutput: 'NAME',
        script,
        isPerCluster: true,
        remedies: [{ title: 'NAME', alternatives: [{ script }] }],
      },
      { script: shared.script, isPerCluster: false },
    ],
  })
})

test('pull requests warn of what each namespace needs, and commit no other workflow', () => {
  const steps = stepsFor(
    previews,
    step('check'),
    step('mirror', 'once'),
    step('prepare'),
    step('install'),
    step('connect'),
  )
  expect(steps.map(({ id }) => id)).toEqual(['check', 'mirror', 'prepare', 'commit', 'access', 'see'])
  expect(
    steps
      .filter(({ note }) => note.includes('Every pull request needs'))
      .map(({ script }) => script.textBeforeInput),
  ).toEqual(['prepare pr-1'])
  expect(steps[3]?.script.textBeforeInput).toContain('git add .github/workflows/vcluster.yaml vclusters\n')
})

test('the commit has no private file, and needs no note', () => {
  const output = written('helm', twoTeams, {}, dataSource('a'))
  const [commit] = buildFleetInstallSteps(twoTeams, output, [step('install')], 'posix')
  expect(commit).toMatchObject({
    id: 'commit',
    note: '',
    script: { textBeforeInput: expect.stringMatching(/^git add vclusters\n/) },
  })
})

test('a step without a note or a result gets no stray words', () => {
  const bare = (id: string): InstallStep => ({ ...step(id), note: '', result: '' })
  expect(stepsFor(twoTeams, step('install'), bare('see'), bare('connect')).slice(-2)).toMatchObject([
    { note: '', result: '' },
    { note: 'Connect to the other virtual clusters in the same way.' },
  ])
  expect(stepsFor(previews, bare('prepare'), step('install'))[0]?.note).toMatch(/^Every.*\.$/)
})

test('a row is for each name if its title or its command has it, and a remedy with input stays as it is', () => {
  const withInput = { ...buildShellScript(`apply ${madeUpRelease.name}`, 'posix'), input: 'kind: Role' }
  const remedies = [
    { title: 'Create it', alternatives: [{ note: `In ${madeUpRelease.name}.`, script: withInput }] },
  ]
  const row = {
    id: `role/${madeUpRelease.name}`,
    title: 'Role',
    expectedOutput: '',
    script: buildShellScript('once', 'posix'),
    remedies,
  }
  const checklist = [
    { ...row, title: madeUpRelease.name },
    { ...row, script: step('get').script },
  ]
  const named = {
    id: 'role/NAME',
    isPerCluster: true,
    remedies: [{ alternatives: [{ note: 'In NAME.', script: withInput }] }],
  }
  expect(stepsFor(twoTeams, { ...step('check'), checklist }, step('install'))[0]?.checklist).toMatchObject([
    named,
    named,
  ])
})

test.each(['`', '\\', '|', '&&'])(
  'a line that ends with %s continues its command, as an indented line does',
  (end) => {
    const check = step('check', `first ${end}\n${madeUpRelease.name}\n  last`)
    expect(stepsFor(twoTeams, check, step('install'))[0]?.script.textBeforeInput).toBe(
      ['blue', 'red'].map((name) => `first ${end}\n${name}\n  last`).join('\n'),
    )
  },
)
