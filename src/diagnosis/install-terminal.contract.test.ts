import { expect, test } from 'vitest'
import { joinScriptParts } from '../core/exchange/installers/index.ts'
import { findHostlessInstaller } from '../core/exchange/installers/shared/target.ts'
import { downloadFormatIds, getDownloadFormat } from '../core/exchange/installers/targets.ts'
import { defaultConfig } from '../core/index.ts'
import { delivered } from '../wizard/delivery/deliver.fixture.ts'
import { diagnoseInput, loadDiagnosisReferenceData } from './index.ts'

const referenceData = await loadDiagnosisReferenceData()
const config = { ...defaultConfig, release: { name: 'dev', namespace: 'team', isUpgrade: false } }
const notFound = 'Error from server (NotFound): namespaces "team" not found'
const prompts = { posix: ['me@pc:~$ ', '> '], powershell: ['PS C:\\Users\\me> ', '>> '] } as const
type Shell = keyof typeof prompts

/** What each command of Install prints for a new namespace. The first match counts. */
const outputs: readonly (readonly [RegExp, string])[] = [
  [/^kubectl config current-context/, 'kind-kind'],
  [
    /^kubectl get nodes/,
    'NAME      STATUS   ROLES    AGE   VERSION\nnode/n1   Ready    <none>   9d    v1.34.3',
  ],
  [
    /^kubectl describe nodes/,
    'Name:               n1\nRoles:              <none>\nTaints:             <none>',
  ],
  [/^kubectl get statefulsets/, 'No resources found in team namespace.'],
  [/^kubectl get namespace team --ignore-not-found /, 'namespace/team created'],
  [/^kubectl get namespace/, `${notFound}\nnamespace/team created`],
  [/^helm install/, 'NAME: dev\nNAMESPACE: team\nSTATUS: deployed\nREVISION: 1\nTEST SUITE: None'],
  [
    /^vcluster create/,
    '09:00:00 info Creating namespace team\n09:00:02 done Successfully created virtual cluster dev in namespace team.',
  ],
  [
    /^vcluster disconnect/,
    '09:01:00 info Successfully disconnected and switched back to the original context: kind-kind',
  ],
  [/^kubectl apply/, 'serviceaccount/vc-dev created\nservice/dev created\nstatefulset.apps/dev created'],
  [
    /^argocd app sync/,
    'Phase:              Succeeded\nMessage:            successfully synced (all tasks run)',
  ],
  [/^terraform init/, 'Terraform has been successfully initialized!'],
  [/^terraform apply/, 'Apply complete! Resources: 1 added, 0 changed, 0 destroyed.'],
  [/^git /, ''],
]

function buildTerminal(formatId: (typeof downloadFormatIds)[number], shell: Shell, podRow: string): string {
  const { steps } = delivered(config, formatId, { shell })
  const [prompt, continuationPrompt] = prompts[shell]
  const pods = `NAME    READY   STATUS    RESTARTS   AGE\n${podRow}   0          5m`
  return steps
    .slice(0, steps.findIndex(({ id }) => id === 'see') + 1)
    .flatMap(({ script }) => joinScriptParts(script).split(/\n(?=[a-z])/))
    .filter((command) => command !== '')
    .map((command) => {
      const output = command.startsWith('kubectl get pods')
        ? pods
        : outputs.find(([pattern]) => pattern.test(command))?.[1]
      if (output === undefined) throw new Error(`Add the output of ${command}`)
      return `${prompt}${command.replaceAll('\n', `\n${continuationPrompt}`)}\n${output}`
    })
    .join('\n')
}

const diagnose = (text: string) =>
  diagnoseInput({ text, values: null, release: config.release }, referenceData)

const cases = downloadFormatIds
  .filter((id) => !findHostlessInstaller(getDownloadFormat(id)))
  .flatMap((id) => [[id, 'posix'] as const, [id, 'powershell'] as const])

test.each(cases)('the whole terminal of Install with %s in %s is judged by its pods', (formatId, shell) => {
  const healthy = buildTerminal(formatId, shell, 'dev-0   1/1     Running')
  expect(shell === 'posix' && healthy.includes(notFound)).toBe(false)
  expect(diagnose(healthy)).toMatchObject({ kind: 'healthy' })
  const pending = diagnose(buildTerminal(formatId, shell, 'dev-0   0/1     Pending'))
  expect(pending).toMatchObject({ recognizedMessage: { symptom: 'pod-pending', about: { name: 'dev-0' } } })
  expect(JSON.stringify(pending)).not.toContain('namespace-missing')
})

test.each([
  `namespace/team created\n${notFound}`,
  `${notFound}\nnamespace/other created`,
  `${notFound}\nnamespace/team created (server dry run)`,
])('the namespace is still missing in %j', (text) =>
  expect(diagnose(text)).toMatchObject({ recognizedMessage: { symptom: 'namespace-missing' } }),
)

test.each([
  ['"$HOST_CONTEXT"', '--context="$HOST_CONTEXT"'],
  ['"${HOST_CONTEXT:?}"', '--context="$HOST_CONTEXT"'],
  ['"$(reboot)"', '--context=CONTEXT'],
  ['"${STAGE:-production}"', '--context=CONTEXT'],
  ['"production"', '--context=production'],
  ['production', '--context=production'],
])('after a command with the context %s, the next one has "%s"', (context, option) => {
  const text = `$ kubectl get pods --namespace=team --context=${context}
NAME    READY   STATUS    RESTARTS   AGE
dev-0   0/1     Pending   0          9m`
  const answer = JSON.stringify(diagnoseInput({ text, values: null, release: config.release }, referenceData))
  expect(answer).toContain(option.replaceAll('"', '\\"'))
})

test('no step of a repair uses the current context in place of the pasted one', () => {
  const text = `$ helm upgrade dev vcluster --repo=https://charts.loft.sh -n team --kube-context="$HOST_CONTEXT"
Error: UPGRADE FAILED: cannot patch "dev" with kind StatefulSet: StatefulSet.apps "dev" is invalid: spec: Forbidden: updates to statefulset spec for fields other than 'replicas' are forbidden`
  const commands = JSON.stringify(diagnose(text)).match(/"(?:kubectl delete|helm upgrade) .*?"[,\]]/g)
  const withContext = expect.stringContaining('context=\\"${HOST_CONTEXT:?}\\"')
  expect([...new Set(commands)]).toEqual([withContext, withContext])
})

test('a message in an echoed script is not a report that the namespace is gone', () => {
  const text = `$ (
>   echo 'Stopped: see "The namespace is gone" in the runbook.' >&2; false
> )
error: timed out waiting for the condition on pods/dev-0`
  const answer = JSON.stringify(diagnoseInput({ text, values: null, release: config.release }, referenceData))
  expect(answer).not.toContain('namespace-gone')
})
