import { readConfigHash } from '../../../../core/chart/render/chart.ts'
import { buildShellCommand, type PrintedCommand } from '../../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildLoopOverWords,
  buildShellAssertion,
  defineShellFunction,
  indentCommands,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { read } from '../../../../core/text/values/tree.ts'
import { configHashPath, shortenConfigHash } from '../../deployed-version.ts'
import type { NamedWorkload, RunbookContext } from '../../runbook-context.ts'
import { buildGetIfExistsCommand, kubectl, kubectlWithoutNamespace } from '../../write.ts'
import { findBackupCronJob } from '../backup-job.ts'
import { buildReadBuiltForLabelCommands, readFields } from './lock.ts'

// What a rebuild of etcd proves before it changes anything. The output of a command goes into a variable
// first, because a pipe or a test would hide that it has failed.

/** A release with deployed etcd. */
export type EtcdContext = RunbookContext & { readonly deployedEtcd: NamedWorkload }

/** Tests whether an extended regular expression matches `$found`. */
export const testFound = (pattern: string): PrintedCommand =>
  shellCode`printf '%s\n' "$found" | ${buildShellCommand('grep -E', pattern)} >/dev/null`

/** Stops if the pattern does not match, or with `!`, if it does. */
export const assertFound = (negation: '' | '!', pattern: string, reason: string): PrintedCommand =>
  buildShellAssertion(negation ? shellCode`! ${testFound(pattern)}` : testFound(pattern), reason)

export const getShortHash = ({ view }: RunbookContext): string =>
  shortenConfigHash(readConfigHash(view.manifests) ?? '')

export const getChartLabel = ({ controlPlane }: RunbookContext): string =>
  read.scalarAsString(controlPlane.object, ['metadata', 'labels', 'chart'])

export const hashField = `{${configHashPath}}`

/** For `$found` with manifests as YAML. */
export const testHashInManifests = (context: RunbookContext): PrintedCommand =>
  testFound(`vClusterConfigHash"?: "?${getShortHash(context)}`)

/** `read_values` sets `$values` to `old`, `new` or `other`, by the hash of the control plane. */
export function defineReadValues(from: RunbookContext, to: RunbookContext): PrintedCommand {
  const chart = getChartLabel(from)
  const cases = [
    shellCode`${getShortHash(from)}*) values=old ;;`,
    shellCode`${getShortHash(to)}*) values=new ;;`,
    shellCode`*) values=other ;;`,
  ]
  return defineShellFunction(
    'read_values',
    readFields(from, 'found', '{.metadata.labels.chart}'),
    buildShellAssertion(
      shellCode`test "$found" = ${chart}`,
      `this plan is for the chart ${chart}, but another is deployed.`,
    ),
    readFields(from, 'found', hashField),
    shellCode`case "$found" in${indentCommands(cases)}esac`,
  )
}

/** Sets `$old_replicas`. */
export const buildCheckStateCommands = (context: EtcdContext): readonly PrintedCommand[] => [
  readFields(context, 'found', '{.metadata.labels}{.metadata.annotations} paused={.spec.paused}'),
  assertFound('!', '/restoring":"true"', 'a restore has not finished. Run it again first.'),
  assertFound(
    '!',
    '"loft[.]sh/paused":"true"|/sleeping-since"|paused=true$',
    'the virtual cluster or its Deployment is paused or asleep. Resume it first.',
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
export function buildCheckRightsCommands(
  context: RunbookContext,
  rightsOfInstaller: Readonly<Record<string, string>>,
): readonly PrintedCommand[] {
  const verbsByResource = {
    statefulsets: 'create delete patch watch',
    persistentvolumeclaims: 'delete watch',
    pods: 'create delete watch',
    ...rightsOfInstaller,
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

/**
 * Sets `$built_for` to the short hash of the values that etcd was made for, if a script has recorded that. A
 * restore with the old values outdates the record: etcd is then healthy with its old number of members, and
 * the new values would split it.
 */
export function buildReadBuiltForCommands(from: EtcdContext, to: EtcdContext): readonly PrintedCommand[] {
  const { kindAndName, replicas } = from.deployedEtcd
  const readLabel = buildReadBuiltForLabelCommands(from)
  if (replicas === to.deployedEtcd.replicas) return readLabel
  const outdated = `${getShortHash(to)},${replicas}/${replicas}`
  return [
    ...readLabel,
    assignShellVariable(
      'ready',
      buildGetIfExistsCommand(from, kindAndName, 'jsonpath={.status.readyReplicas}/{.spec.replicas}'),
    ),
    shellCode`case "$built_for,$ready" in ${outdated}) built_for= ;; esac`,
  ]
}
