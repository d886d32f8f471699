import { expect, test } from 'vitest'
import { diagnoseInput } from '../diagnose.ts'
import { loadDiagnosisReferenceData } from '../reference-data.ts'

const referenceData = await loadDiagnosisReferenceData()
const diagnose = (text: string) => diagnoseInput({ text, values: null }, referenceData)
const notFound = 'Error from server (NotFound): namespaces "shop" not found'

function findCauseWithRecovery(text: string): string | null {
  const diagnosis = diagnose(text)
  if (diagnosis.kind !== 'cause') return null
  const [{ id, steps }] = diagnosis.recognizedMessage.answers
  return steps.some(({ runbook }) => runbook === 'lost-namespace') ? id : null
}

test.each([
  { text: 'my namespace was deleted, and I cannot connect', cause: 'namespace-gone/0' },
  { text: "Everything is gone: the namespace doesn't exist any more", cause: 'namespace-gone/0' },
  { text: 'Ich habe aus Versehen den Namespace shop gelöscht', cause: 'namespace-gone/0' },
  { text: `A script removed the wrong namespace.\n${notFound}`, cause: 'namespace-gone/0' },
  { text: notFound, cause: 'namespace-missing/1' },
  { text: 'The vcluster lost all its data', cause: 'data-lost-with-pod/1' },
])('$text leads to the recovery', ({ text, cause }) => expect(findCauseWithRecovery(text)).toBe(cause))

test.each([
  'My namespace cannot be deleted',
  'I deleted the namespace, but it stays Terminating',
  'The jobs in my namespace were deleted',
  'The vcluster pod was deleted',
  'level=info msg="namespace deleted"',
  'I deleted the namespace. Now I get:\nmkdir /data/pki: permission denied',
  'Error: INSTALLATION FAILED: create: failed to create: namespaces "shop" not found',
])('%j does not lead to the recovery', (text) => expect(findCauseWithRecovery(text)).toBeNull())

test('a keyword matches its inflections, but not the start of another word', () => {
  expect(diagnose('my namespace keeps restarting')).toMatchObject({ choices: [{ id: 'restarts' }] })
})

const inside = 'vcluster_dev_team_kind'

test.each([
  `${notFound}\n${inside}`,
  `$ kubectl config current-context\n${inside}\n$ kubectl get ns shop\n${notFound}`,
  `$ kubectl get ns shop --context ${inside}\n${notFound}`,
  `A script removed the wrong namespace.\n${notFound}\nvcluster-platform_dev_team_kind`,
  `${notFound}\nCURRENT   NAME\n          kind\n*         ${inside}`,
])('%j points to Restore, because the virtual cluster has answered', (text) => {
  const answer = {
    id: 'inner-namespace-missing/0',
    never: [expect.stringContaining('Do not reinstall')],
    steps: [{ text: expect.stringContaining('vcluster disconnect') }, {}, { runbook: 'restore' }],
  }
  expect(diagnose(text)).toMatchObject({ kind: 'cause', recognizedMessage: { answers: [answer] } })
})

test.each([
  `${notFound}\n${inside}\n$ vcluster disconnect\n$ kubectl get ns shop\n${notFound}`,
  `${inside}\n$ kubectl get ns shop --context kind\n${notFound}`,
  `${notFound}\nSwitched to context "${inside}".`,
  `${notFound}\nCURRENT   NAME\n*         kind\n          ${inside}`,
  `${notFound}\n$ kubectl config get-contexts -o name\nkind\n${inside}`,
])('%j does not show that a virtual cluster has answered', (text) =>
  expect(findCauseWithRecovery(text)).toBe('namespace-missing/1'),
)
