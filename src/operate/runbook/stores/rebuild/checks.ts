import { readConfigHash } from '../../../../core/chart/render/chart.ts'
import { buildShellCommand, type PrintedCommand } from '../../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildLoopOverWords,
  buildShellAssertion,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { read } from '../../../../core/text/values/tree.ts'
import type { NamedWorkload, RunbookContext } from '../../runbook-context.ts'
import { kubectl, kubectlWithoutNamespace } from '../../write.ts'
import { findBackupCronJob } from '../backup-job.ts'
import { readFields } from './lock.ts'

// What a rebuild of etcd proves before it changes anything. The output of a command goes into a variable
// first, because a pipe or a test would hide that it has failed.

/** A release with deployed etcd. */
export type EtcdContext = RunbookContext & { readonly deployedEtcd: NamedWorkload }

/** Stops if an extended regular expression does not match `$found`, or with `!`, if it does. */
function assertFound(negation: '' | '!', pattern: string, reason: string): PrintedCommand {
  const grep = shellCode`printf '%s\n' "$found" | ${buildShellCommand('grep -E', pattern)} >/dev/null`
  return buildShellAssertion(negation ? shellCode`! ${grep}` : grep, reason)
}

/** The chart hashes all values. A plan is shared, so it has only the start of that hash. */
export function buildCheckValuesCommands(
  { view }: RunbookContext,
  printManifests: PrintedCommand,
  reason: string,
): readonly PrintedCommand[] {
  const pattern = `vClusterConfigHash"?: "?${readConfigHash(view.manifests)?.slice(0, 8)}`
  return [assignShellVariable('found', printManifests), assertFound('', pattern, reason)]
}

/** For this check and the next, `$found` must have Helm's last revision as JSON. */
export function buildCheckChartCommand({
  catalog: { userChart, chartVersion },
}: RunbookContext): PrintedCommand {
  const chart = userChart ? `${userChart.name}-${userChart.version}` : `vcluster-${chartVersion}`
  const pattern = `"chart":"${chart.replaceAll(/[.+]/g, '[$&]')}"`
  return assertFound('', pattern, `this plan is for the chart ${chart}, but Helm has deployed another.`)
}

export const checkDeployedCommand = assertFound(
  '',
  '"status":"deployed"',
  'the last deployment has not succeeded. Finish it, or roll it back.',
)

/** Sets `$old_replicas`. */
export const buildCheckStateCommands = (context: EtcdContext): readonly PrintedCommand[] => [
  readFields(context, 'found', '{.metadata.labels}{.metadata.annotations} paused={.spec.paused}'),
  assertFound('!', '/restoring":"true"', 'a restore has not finished. Run it again first.'),
  assertFound(
    '!',
    '"loft[.]sh/paused":"true"|/sleeping-since"|paused=true$',
    'the virtual cluster or its Deployment is paused or asleep. Resume it first.',
  ),
  assertFound(
    '!',
    '[.]fluxcd[.]io/name"|argocd[.]argoproj[.]io/(instance|tracking-id)"',
    'Flux or Argo CD manages this release, and would deploy during the rebuild.',
  ),
  readFields(context, 'old_replicas', '{.spec.replicas}'),
  readFields(context, 'ready', '{.status.readyReplicas}'),
  buildShellAssertion(
    shellCode`test "$ready" = "$old_replicas"`,
    'not all pods of the control plane are Ready.',
  ),
  readFields(context, 'ready', '{.status.readyReplicas}/{.spec.replicas}', context.deployedEtcd.kindAndName),
  buildShellAssertion(
    shellCode`test "$ready" = ${`${context.deployedEtcd.replicas}/${context.deployedEtcd.replicas}`}`,
    'not all members of etcd are Ready, or their number is not that of the values. Repair etcd first.',
  ),
]

const assertRight = (check: PrintedCommand) =>
  buildShellAssertion(check, 'you lack this right.', shellCode`echo "$right" >&2`)

/** The rights that are first used during the outage. The checks themselves prove the others. */
export function buildCheckRightsCommands(context: RunbookContext): readonly PrintedCommand[] {
  const verbsByResource = {
    statefulsets: 'create delete patch watch',
    persistentvolumeclaims: 'delete watch',
    pods: 'create delete watch',
    secrets: 'create update',
    ...(findBackupCronJob(context) && { cronjobs: 'patch' }),
  }
  const rights = Object.entries(verbsByResource).flatMap(([resource, verbs]) =>
    verbs.split(' ').map((verb) => `${verb}:${resource}`),
  )
  const [verb, resource] = [{ shellText: '"${right%:*}"' }, { shellText: '"${right#*:}"' }]
  const scaled = new Set(['statefulsets', `${context.controlPlane.kind.toLowerCase()}s`])
  return [
    buildLoopOverWords(
      'right',
      rights,
      assertRight(kubectl(context, 'auth can-i', verb, resource, ['--quiet'])),
    ),
    buildLoopOverWords(
      'right',
      [...scaled].map((name) => `patch:${name}`),
      assertRight(kubectl(context, 'auth can-i', verb, resource, ['--subresource', 'scale'], ['--quiet'])),
    ),
  ]
}

/** Without its class, a new claim stays Pending. */
export function buildCheckClassCommands(context: EtcdContext): readonly PrintedCommand[] {
  const className = read.scalarAsString(context.deployedEtcd.claimTemplates[0], ['spec', 'storageClassName'])
  if (className !== '') return [kubectlWithoutNamespace(context, 'get', 'storageclass', className)]
  const output = 'jsonpath={.items[*].metadata.annotations}'
  return [
    assignShellVariable(
      'found',
      kubectlWithoutNamespace(context, 'get', 'storageclasses', ['--output', output]),
    ),
    assertFound('', 'is-default-class":"true"', 'the host cluster has no default storage class.'),
  ]
}
