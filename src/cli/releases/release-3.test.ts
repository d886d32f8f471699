import { expect, test } from 'vitest'
import type * as Api from '../api.d.ts'
import { diagnose, lint, plan } from '../library.ts'
import { helmError } from './inputs.fixture.ts'

// The third release added platforms, the conditions of a plan, and the three answers of a diagnosis.

test.each<NonNullable<Api.Installation['platform']>>([
  'eks',
  'gke',
  'aks',
  'openshift',
  'bare-metal',
  'k3s',
  'rke2',
  'talos',
  'kind',
  'other',
])('lint on %s', async (platform) => {
  const findings = await lint('unknownKey: 1', { platform, purpose: 'development' })
  expect(findings[0]?.rule).toBe('value-key-unknown')
})

test('conditions of a plan', async () => {
  const secret = { controlPlane: { advanced: { serviceAccount: { imagePullSecrets: [{ name: 'pull' }] } } } }
  const result = await plan('', secret, { name: 'blue', namespace: 'team' })
  const conditions = (result.ok ? result.conditions : []).map(({ id, title, command, needs }) => ({
    texts: [id, title, command].every((text) => text.length > 0),
    object: `${needs.kind} ${needs.namespace}/${needs.name}`,
    details: [
      needs.subject,
      needs.keys?.join(),
      needs.labels?.flat().map((item) => item.key + item.operator + item.values.join()),
    ],
  }))
  expect(conditions).toMatchObject([{ texts: true, object: 'Secret team/pull' }])
})

const settingText = (setting: Api.DiagnosedSetting | null) => setting && setting.versions

/** Handles every kind, so a new one fails the type check. It then needs a row in docs/library.md. */
function summary(result: Api.Diagnosis): readonly unknown[] {
  switch (result.kind) {
    case 'cause':
    case 'unclear': {
      const [{ isShown, isAssumed, condition, setting, notes }] = result.answers
      const { name, namespace, role, cluster } = result.about
      const cause = [isShown, isAssumed, condition && condition.text, settingText(setting), ...notes]
      return [result.answer, ...cause, name, namespace, role, cluster, ...result.state]
    }
    case 'unknown': {
      const { answer, next, message, setting, state, also } = result
      return [
        answer,
        next,
        message && [message.text, message.line, message.from],
        settingText(setting),
        ...state,
        ...also,
      ]
    }
    case 'harmless':
      return [result.answer, ...result.because, ...result.seen.map(({ means }) => means)]
    case 'nothing':
      return [result.answer, ...result.because]
    default:
      throw new Error(`unknown answer: ${JSON.stringify(result satisfies never)}`)
  }
}

const pods = 'NAME     READY   STATUS    RESTARTS   AGE\nblue-0   1/1     Running   0          5m\n'

test.each<[Api.Diagnosis['kind'], 'cause' | 'unknown' | 'healthy', string]>([
  ['cause', 'cause', helmError],
  ['unclear', 'unknown', pods.replace('1/1     Running', '0/1     CrashLoopBackOff')],
  ['unknown', 'unknown', ''],
  ['nothing', 'healthy', pods],
])('diagnose answers %s', async (kind, answer, text) => {
  const result = await diagnose(text, { name: 'blue' })
  expect([result.kind, result.answer satisfies typeof answer]).toEqual([kind, answer])
  expect(summary(result).flat()).not.toContain(undefined)
})
