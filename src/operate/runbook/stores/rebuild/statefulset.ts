import { escapeAsUnicode } from '../../../../core/text/basics.ts'
import type { JsonObject } from '../../../../core/text/json.ts'
import { type PrintedCommand, wordWithShellVariables } from '../../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildLoopOverWords,
  buildShellAssertion,
  defineShellFunction,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { read } from '../../../../core/text/values/tree.ts'
import { buildGetIfExistsCommand, isReleaseKnownToHelm, kubectl } from '../../write.ts'
import { buildDryRunRequest, type DryRun, dryRunOption } from '../dry-run/dry-run.ts'
import { buildPrintClaimUsageCommand } from '../dry-run/freed-quota.ts'
import { listMemberClaims } from '../etcd.ts'
import { buildCreateObjectCommand, buildSendObjectCommand } from '../procedure.ts'
import type { EtcdContext } from './checks.ts'
import { readFields } from './lock.ts'

// The scripts create etcd's StatefulSet themselves, from our rendering. They act as the installer's field
// manager, so that its next deployment finds nothing to change, and no conflict. A saved copy of the running
// object would not do: it has the API server's defaults, which the installer would then seem to have set.

/** The shell variables that hold the StatefulSet of each state. */
export type EtcdVariable = 'old_etcd' | 'new_etcd'

/** A terminal without a line editor cuts longer lines, on macOS at 1,024 characters. */
const maxJsonLineLength = 400

export function declareStatefulSet(variable: EtcdVariable, context: EtcdContext): PrintedCommand {
  const lines: string[] = []
  for (const indentedPart of JSON.stringify(addHelmOwner(context), null, 1).split('\n')) {
    const part = escapeJson(indentedPart.trim().replace(/^("[\w./-]+":) /, '$1'))
    const line = lines.pop() ?? ''
    lines.push(...(line.length + part.length > maxJsonLineLength ? [line, part] : [line + part]))
  }
  return assignShellVariable(variable, lines.join('\n'))
}

/**
 * The JSON must survive reports, which alter control characters and `##[`, and a user who replaces the
 * placeholder NAME, which is also the name of a variable in etcd's pod.
 */
const escapeJson = (json: string): string =>
  json.replaceAll(/[^ -~]|#|(?<=\$\()N(?=AME\))|(?<="name":")N(?=AME",)/g, escapeAsUnicode)

/** No deployment follows the way back, and Helm must still know the object as its own. */
function addHelmOwner(context: EtcdContext): JsonObject {
  const { object } = context.deployedEtcd
  if (!isReleaseKnownToHelm(context)) return object
  const { name, namespace } = context.config.release
  const metadata = read.object(object, ['metadata'])
  const labels = { ...read.object(metadata, ['labels']), 'app.kubernetes.io/managed-by': 'Helm' }
  const annotations = {
    ...read.object(metadata, ['annotations']),
    'meta.helm.sh/release-name': name,
    'meta.helm.sh/release-namespace': namespace,
  }
  return { ...object, metadata: { ...metadata, labels, annotations } }
}

/**
 * Sets `$managers` to lines such as `Apply,helm`. They come from the headless Service, which no script
 * deletes or changes.
 */
export function buildReadManagersCommands(context: EtcdContext): readonly PrintedCommand[] {
  const service = read.scalarAsString(context.deployedEtcd.object, ['spec', 'serviceName'])
  const output = String.raw`jsonpath={range .metadata.managedFields[?(@.fieldsV1.f:spec.f:clusterIP)]}{.operation},{.manager}{"\n"}{end}`
  return [
    assignShellVariable(
      'managers',
      kubectl(context, 'get', `service/${service}`, ['--show-managed-fields'], ['--output', output]),
    ),
    buildShellAssertion(
      shellCode`test -n "$managers"`,
      `the Service ${service} has no field manager. Deploy the running values once.`,
    ),
  ]
}

/** Only before the lock: a manager that a stray deployment adds must not block the way out. */
export const checkOneManager = buildShellAssertion(
  shellCode`test "$(echo "$managers" | grep -c .)" = 1`,
  "etcd's headless Service has these field managers, so its installer is not certain. Remove that of a former installer from its managedFields.",
  shellCode`echo "$managers" >&2`,
)

export const buildApplyCommands = (
  context: EtcdContext,
  variable: EtcdVariable,
): readonly PrintedCommand[] => [
  shellCode`manager=$(echo "$managers" | tail -n 1)`,
  shellCode`case "$manager" in Apply,*) server_side=true ;; *) server_side=false ;; esac`,
  buildSendObjectCommand(
    context,
    'apply',
    wordWithShellVariables(`$${variable}`),
    ['--field-manager', wordWithShellVariables('${manager#*,}')],
    ['--server-side', wordWithShellVariables('$server_side')],
  ),
]

/** Sets a variable to a text that differs once anything has changed, replaced or deleted the StatefulSet. */
export const buildReadVersionCommand = (context: EtcdContext, variable: string): PrintedCommand =>
  assignShellVariable(
    variable,
    buildGetIfExistsCommand(
      context,
      context.deployedEtcd.kindAndName,
      'jsonpath={.metadata.uid}-{.metadata.generation}',
    ),
  )

/** The annotations of the pod are left out, because `kubectl rollout restart` sets one. */
const comparedFields = [
  'replicas',
  'podManagementPolicy',
  'persistentVolumeClaimRetentionPolicy',
  'updateStrategy',
  'volumeClaimTemplates',
  'template.metadata.labels',
  'template.spec',
]
  .map((field) => `{.spec.${field}}`)
  .join(',')

/**
 * `runs_as` tests whether etcd runs as its argument says. The dry run adds the same defaults as the running
 * object has. `explain_difference` prints why the last test has failed.
 */
export const defineComparison = (context: EtcdContext): readonly PrintedCommand[] => [
  defineShellFunction(
    'runs_as',
    // `set -e` has no effect in a condition.
    shellCode`${readFields(context, 'found', comparedFields, context.deployedEtcd.kindAndName)} || exit 1`,
    shellCode`wanted=$(${buildSendObjectCommand(context, 'replace', wordWithShellVariables('$1'), dryRunOption, ['--output', `jsonpath=${comparedFields}`])} 2>| "$work/error") &&`,
    shellCode`test "$wanted" = "$found"`,
  ),
  defineShellFunction(
    'explain_difference',
    shellCode`cat "$work/error"`,
    shellCode`printf '%s\n' "$wanted" | tr , '\n' >| "$work/wanted"`,
    shellCode`test -z "$wanted" || printf '%s\n' "$found" | tr , '\n' | diff "$work/wanted" - || true`,
  ),
]

export const assertRunsAs = (variable: EtcdVariable, reason: string): PrintedCommand =>
  buildShellAssertion(
    shellCode`runs_as ${wordWithShellVariables(`$${variable}`)}`,
    reason,
    shellCode`explain_difference >&2`,
  )

/** Sends the StatefulSets of the rebuild and of its way back, and one claim of each. */
export function buildObjectsDryRun(from: EtcdContext, to: EtcdContext): DryRun {
  const oldClaims = listMemberClaims(from.deployedEtcd).map((claim) => `pvc/${claim}`)
  return {
    commands: [
      ...['$old_etcd', '$new_etcd'].map((variable) =>
        buildDryRunRequest(
          buildCreateObjectCommand(from, wordWithShellVariables(variable), dryRunOption),
          shellCode`echo count/statefulsets.apps=1`,
        ),
      ),
      shellCode`creator=controller`,
      // If one old claim fits in its own place, the quota is not exceeded, and all of them fit.
      requestClaim(from, 'way-back', oldClaims.slice(0, 1)),
      requestClaim(to, 'new', oldClaims),
    ],
  }
}

const requestClaim = (context: EtcdContext, suffix: string, freedClaims: readonly string[]) => {
  const { name, claimTemplates, matchLabels } = context.deployedEtcd
  const metadata = { name: `${name}-${suffix}`, labels: matchLabels }
  const claim = { ...claimTemplates[0], apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata }
  const printUsage = buildPrintClaimUsageCommand(context, wordWithShellVariables('$claim'))
  return buildDryRunRequest(
    buildCreateObjectCommand(context, JSON.stringify(claim), dryRunOption),
    buildLoopOverWords('claim', freedClaims, printUsage, shellCode`printf ' '`),
  )
}
