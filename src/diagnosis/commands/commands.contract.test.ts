import { expect, test } from 'vitest'
import { symptoms } from '../symptoms/index.ts'
import { callFaults, commandFaults } from '../../core/text/shell/call-faults.fixture.ts'
import { runCommands } from '../../core/text/shell/run-commands.setup.ts'
import tools from '../../core/text/shell/tools.json' with { type: 'json' }
import { symptomChoiceGroups } from '../choices.ts'
import {
  buildCommandForInstallation,
  findChangeScopeOfTemplate,
  type DiagnosedInstallation,
} from './command-context.ts'
import { resolvePlaceholderValues } from './command-placeholders.ts'
import { followUpTemplates } from './follow-up-commands.ts'
import { changingCommand } from '../recorded-cases.setup.ts'

const causes = symptoms.flatMap(({ causes: own = [] }) => own)
const checks = [
  ...causes.map(({ checkCommand }) => checkCommand),
  ...symptomChoiceGroups.flatMap((group) =>
    group.choices.flatMap(({ commandTemplate }) => commandTemplate ?? []),
  ),
]
const repairs = causes.flatMap(({ steps = [] }) => steps.flatMap(({ commands = [] }) => commands))
const names = resolvePlaceholderValues({
  subject: { name: 'team-a-0', kind: 'pod', role: 'control-plane', isInsideVirtualCluster: false },
  cluster: { name: 'team-a', namespace: 'tenants' },
  namespace: 'tenants',
})

test.each([
  ['helm', false],
  ['flux', true],
  ['argo-cd', false],
] as const)('every command is right for %s', (installer, isEmbedded) => {
  const commandContext: DiagnosedInstallation = {
    installer: { tool: installer, name: 'team-a', namespace: 'gitops' },
    names,
    hasEmbeddedEtcd: isEmbedded,
    kubeContext: 'host',
  }
  const commands = [...new Set([...checks, ...repairs])]
    .filter((text) => text !== 'apply' && text !== 'log')
    .map((text) => buildCommandForInstallation(text, commandContext))
    .filter(({ programCalls }) => programCalls.every(({ program }) => Object.hasOwn(tools, program)))
    .map(({ text }) => text)
  expect(commands.length).toBeGreaterThan(100)
  expect(runCommands(commands).flatMap(callFaults)).toEqual([])
})

test('no command guesses a pod or the kind of the control plane', () => {
  const cluster = { name: 'team-a', namespace: 'tenants' }
  const commandContext: DiagnosedInstallation = {
    installer: { tool: 'helm', ...cluster },
    names: resolvePlaceholderValues({
      subject: { kind: '', role: 'unknown', isInsideVirtualCluster: false },
      cluster,
      namespace: 'tenants',
    }),
    hasEmbeddedEtcd: false,
  }
  const commands = [...new Set([...checks, ...repairs])]
    .filter((text) => text.startsWith('kubectl ') && !/\$(?:MEMBER|STS|PVC)\b/.test(text))
    .map((text) => buildCommandForInstallation(text, commandContext).text)
  expect(commands.filter((text) => /[ /]team-a-0\b|statefulset\/team-a(?!-)/.test(text))).toEqual([])
  expect(runCommands(commands).flatMap(callFaults)).toEqual([])
})

test('no container without a log hides the log of the others', () => {
  const logCommands = [...checks, ...repairs, ...Object.values(followUpTemplates)].filter((text) =>
    text.includes('kubectl logs'),
  )
  expect(logCommands.length).toBeGreaterThan(30)
  expect(logCommands.filter((text) => !/ --tail=\S+ --ignore-errors /.test(text))).toEqual([])
})

test('a check changes nothing', () => {
  expect(checks.flatMap((text) => changingCommand(text) ?? [])).toEqual([])
  expect(
    checks.filter(
      (text) =>
        findChangeScopeOfTemplate(text) === 'cluster' && !/^psql --(?:list|command='select )/.test(text),
    ),
  ).toEqual([])
})

test('every command in a sentence is right', () => {
  const texts = symptoms.flatMap(({ meaning, causes: own = [] }) => [
    meaning,
    ...own.flatMap(({ title, outputIfConfirmed = '', warningText = '', steps = [] }) => [
      title,
      outputIfConfirmed,
      warningText,
      ...steps.map(({ text }) => text),
    ]),
  ])
  expect(texts.flatMap(commandFaults)).toEqual([])
})

test('every command of the vCluster CLI for one cluster names its driver', () => {
  const ofCluster = [...checks, ...repairs].filter((text) =>
    /^vcluster (?:create|delete|connect|pause|resume) /.test(text),
  )
  expect(ofCluster.filter((text) => !text.includes('--driver='))).toEqual([])
})
