import { expect, test } from 'vitest'
import { loadDiagnosisBundle, firstPaintBundle, loadRemainingBundle } from '../i18n/de/index.ts'
import { buildFailureTable, buildInstallationModel, listRecoverySteps } from './cluster/failures/index.ts'
import type { JsonObject } from './text/json.ts'
import { runbookCase } from '../operate/runbook/runbook-case.fixture.ts'
import { sampleValues } from '../operate/runbook/sample-values.fixture.ts'
import { callFaults, commandFaults } from './text/shell/call-faults.fixture.ts'
import { joinScriptParts } from './text/shell/script.ts'
import { runCommands } from './text/shell/run-commands.setup.ts'
import { targetInput, targets } from './exchange/installers/shared/target-input.fixture.ts'
import { chooseValuesDelivery, buildInstallSteps, buildDownloadValues } from './exchange/installers/index.ts'
import { sampleOf } from '../testing/test-depth.setup.ts'

// The commands of runbooks and plans are checked where they run: runbook.shell.test.ts and plan-runs.test.ts.

/**
 * Runs the commands as if they were pasted into a shell, and returns the faults of the program calls that
 * they make.
 */
const pasted = (commands: readonly string[]): readonly string[] => runCommands(commands).flatMap(callFaults)

const hostObject = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'other' } }
const configurations: readonly (readonly [string, JsonObject])[] = [
  ...Object.entries(sampleValues).flatMap(([name, [values, , to]]) =>
    to === undefined ? [[name, values] as const] : [],
  ),
  ['another namespace', { experimental: { deploy: { host: { manifests: JSON.stringify(hostObject) } } } }],
]

test.each(sampleOf(configurations, 3, 1))(
  'every command of the exports and checks: %s',
  async (_, overrides) => {
    for (const isUpgrade of [false, true]) {
      const input = await targetInput({ overrides, release: { isUpgrade } })
      const { manualHostChecks } = input.view
      const commands = targets.flatMap((target) => {
        const result = target.buildFiles(input)
        if (!result.ok) throw new Error(result.message)
        expect(result.notes.flatMap(commandFaults)).toEqual([])
        const scripts = result.files.filter(({ language }) => language === 'shell')
        const installation = {
          ...input.view,
          config: input.config,
          chart: input.catalog,
          files: result.files.map(({ name }) => name),
          hasSecrets: false,
        }
        return [
          ...scripts.map(({ text }) => text),
          ...buildInstallSteps(target, installation).map(({ script }) => joinScriptParts(script)),
          ...(target.valuesSource
            ? buildInstallSteps(target, {
                ...installation,
                delivery: chooseValuesDelivery(target.valuesSource, buildDownloadValues(input), false),
              }).map(({ script }) => joinScriptParts(script))
            : []),
          ...manualHostChecks.flatMap(({ help }) => (help && help.kind !== 'manifest' ? [help.text] : [])),
        ]
      })
      expect(pasted(commands)).toEqual([])
    }
  },
)

test.each(configurations)('every command after a failure and in a finding: %s', async (_, overrides) => {
  const { config, view } = await runbookCase('0.36', { overrides })
  const installation = buildInstallationModel(config, view)
  const failures = installation ? buildFailureTable(installation).map(({ failure }) => failure) : []
  const steps = failures.flatMap((failure) =>
    installation ? listRecoverySteps(installation, failure, config.release) : [],
  )
  expect(pasted(steps.flatMap(({ command }) => command ?? []))).toEqual([])
  expect(view.findings.flatMap(({ message }) => commandFaults(message))).toEqual([])
})

test('every command in a message, in English and German', async () => {
  const messages = Object.entries({
    ...firstPaintBundle,
    ...(await loadRemainingBundle()),
    ...(await loadDiagnosisBundle()),
  }).flatMap(([key, translation]) => [
    key,
    typeof translation === 'string' ? translation : String(translation),
  ])
  expect(messages.length).toBeGreaterThan(2000)
  expect(messages.flatMap(commandFaults)).toEqual([])
})

test('a wrong command in a sentence is found', () => {
  const wrong = [
    'Run "kubectl get pods -n team".',
    'Use kubectl delete pod/a --cascade orphan.',
    'See “helm values”.',
    'With clusterctl init --infrastructure vcluster: done.',
  ]
  expect(wrong.filter((text) => commandFaults(text).length === 0)).toEqual([])
})
