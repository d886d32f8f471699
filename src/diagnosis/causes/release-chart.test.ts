import { expect, test } from 'vitest'
import { diagnoseInput, type DiagnosisInput, loadDiagnosisReferenceData } from '../index.ts'

const referenceData = await loadDiagnosisReferenceData()
const release = { name: 'shop', namespace: 'team' }
const diagnose = (text: string, more: Partial<DiagnosisInput> = {}): string =>
  JSON.stringify(diagnoseInput({ text, values: {}, release, ...more }, referenceData))

const conflict =
  'Error: UPGRADE FAILED: cannot patch "shop" with kind StatefulSet: StatefulSet.apps "shop" is invalid: spec: Forbidden: updates to statefulset spec for fields other than \'replicas\' are forbidden'
const locked = 'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress'
const formatHistory = (chart: string): string =>
  `REVISION\tUPDATED\tSTATUS\tCHART\tAPP VERSION\tDESCRIPTION\n2\tMon Dec 14 09:10:00 2026\tpending-upgrade\t${chart}\t0.36.1\tPreparing upgrade`

test.each<[command: string, chart: string, isChanged: boolean]>([
  ['helm history shop -n team', 'vcluster-0.36.1', true],
  ['', 'vcluster-0.36.1', true],
  ['', 'grafana-4.2.0', false],
  ['helm history shop -n team', 'acme-vcluster-0.36.1', false],
  ['helm history shop -n team', 'vcluster-0.1.0', false],
  ['helm history board -n tools', 'grafana-4.2.0', false],
  ['helm history board -n tools', 'vcluster-0.36.1', false],
])('after "%s" shows %s, Helm may change the locked release: %s', (command, chart, isChanged) => {
  const answer = diagnose(`${locked}\n${command}\n${formatHistory(chart)}`)
  expect(/helm (?:rollback|upgrade)/.test(answer)).toBe(isChanged)
})

test("a command never has our release's name and another release's namespace", () => {
  const answer = diagnose(`${locked}\n$ helm history board -n tools\n${formatHistory('grafana-4.2.0')}`)
  expect(answer).toContain('--namespace=tools')
  expect(answer).not.toContain('shop --namespace=tools')
})

test.each<[chart: string, text: string, more: Partial<DiagnosisInput>]>([
  ['an unknown chart', conflict, { values: null }],
  ['a local folder', `$ helm upgrade shop ./vcluster -n team\n${conflict}`, {}],
  ['a wrapper', conflict, { installer: { tool: 'helm', wrapper: 'vcluster' } }],
])('the user deploys %s', (_, text, more) => {
  const answer = diagnose(text, more)
  expect(answer).toContain('Deploy it as you usually do.')
  expect(answer).not.toContain('helm upgrade shop vcluster')
})

test('labels give the version to keep, but do not prove the chart', () => {
  const labels =
    'NAME   READY   AGE   LABELS\nshop   1/1     60s   app=vcluster,chart=vcluster-0.36.1,release=shop'
  const answer = diagnose(`${conflict}\n${labels}`, { values: null })
  expect(answer).toContain('own chart, pass --version=0.36.1')
  expect(answer).not.toContain('helm upgrade')
})

test.each(['standalone', 'docker'] as const)('the installer %s has no Helm release to check', (tool) => {
  const text = 'Unable to connect to the server: x509: certificate is valid for localhost, not box.example'
  expect(diagnose(text, { installer: { tool } })).not.toContain('helm ')
})
