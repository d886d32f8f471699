import type { PrintedCommand } from '../../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  defineShellFunction,
  indentCommands,
  joinCommandLines,
  pipeCommands,
  prependShellCheck,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import type { NamedWorkload, RunbookContext } from '../../runbook-context.ts'
import { kubectl } from '../../write.ts'
import { restoringAnnotation } from '../restoring-mark.ts'
import { buildPrintPodUsageCommand, fitsQuotaTest } from './freed-quota.ts'
import { buildPrintWorkloadPodCommand } from './pod-models.ts'

// A restore creates pods and claims while the control plane is stopped, so a rejection would be an outage.
// Each restore therefore begins with a server-side dry run of these objects.

export const dryRunOption = ['--dry-run', 'server'] as const

/** The part of the dry run for one object, or for all that one program creates. */
export interface DryRun {
  readonly commands: readonly PrintedCommand[]
  /** Selects the pods of an earlier attempt, which the restore deletes first. */
  readonly leftoverSelector?: string
}

/**
 * Sends one object, and ends the script if the host rejects it.
 * @param printFreed prints the part of a quota that the restore frees first; by default, that of its pods
 */
export const buildDryRunRequest = (
  request: PrintedCommand,
  printFreed = shellCode`print_pod_usage`,
): PrintedCommand => shellCode`answer=$(${request} 2>&1) ||
  check_answer "$(${printFreed})"`

export const pipeToDryRun = (context: RunbookContext, printObject: PrintedCommand): PrintedCommand =>
  pipeCommands(printObject, kubectl(context, 'create', dryRunOption, ['--filename', '-']))

/**
 * Makes the dry run the first step of a fail-fast script.
 * @param restartedWorkloads their pods are sent too, because a policy may be newer than the running ones
 */
export function prependDryRun(
  context: RunbookContext,
  script: PrintedCommand,
  dryRuns: readonly DryRun[] = [],
  restartedWorkloads: readonly NamedWorkload[] = [context.controlPlane],
): PrintedCommand {
  return prependShellCheck(buildDryRunCheck(context, dryRuns, restartedWorkloads), script)
}

export function buildDryRunCheck(
  context: RunbookContext,
  dryRuns: readonly DryRun[],
  restartedWorkloads: readonly NamedWorkload[],
): PrintedCommand {
  const selectors = [
    ...restartedWorkloads.map(({ selector }) => selector),
    ...dryRuns.flatMap(({ leftoverSelector }) => leftoverSelector ?? []),
  ]
  const commands = indentCommands([
    defineShellFunction('print_pod_usage', buildPrintPodUsageCommand(context, selectors)),
    defineShellFunction('check_answer', ...buildCheckAnswerCommands(context)),
    shellCode`creator=user`,
    ...dryRuns.flatMap((dryRun) => dryRun.commands),
    shellCode`creator=controller`,
    ...restartedWorkloads.map((workload) =>
      buildDryRunRequest(pipeToDryRun(context, buildPrintWorkloadPodCommand(context, workload))),
    ),
  ])
  return joinCommandLines(
    shellCode`if test -n ${{ shellText: '"${SKIP_DRY_RUN:-}"' }}; then`,
    shellCode`  echo 'Not checked: whether the host accepts the restore, because SKIP_DRY_RUN is set.' >&2`,
    shellCode`else${commands}fi`,
  )
}

/**
 * The API server asks the policies first, then the quotas, and then its storage. So "exceeded quota" and
 * "already exists" prove that the earlier stages have passed. An error that is not a rejection, such as that
 * of a webhook without dry runs, must not block an emergency.
 */
function buildCheckAnswerCommands(context: RunbookContext): readonly PrintedCommand[] {
  const goOnUnchecked = shellCode`printf 'Not checked: %s\n' "$answer" >&2; return 0`
  const cases = [
    shellCode`*'(AlreadyExists)'*) return 0 ;;`,
    shellCode`controller*'cannot create resource'*) ${goOnUnchecked} ;;`,
    shellCode`*'cannot create resource'*) remedy='Ask an administrator for this right.' ;;`,
    shellCode`*'exceeded quota'*)`,
    shellCode`  if ${fitsQuotaTest}; then return 0; fi`,
    shellCode`  remedy='The restore frees too little of this quota. Have it raised.' ;;`,
    shellCode`*'failed quota'*'must specify'*)`,
    shellCode`  remedy='Add a LimitRange with defaults for these resources: at least 512Mi of memory, and more for large snapshots.' ;;`,
    shellCode`*'must be less than or equal to '*' limit'*) remedy='Have the default limit of the LimitRange raised.' ;;`,
    shellCode`*'failed calling webhook'*) remedy='Ask an administrator to repair this webhook.' ;;`,
    shellCode`*[Ff]orbidden* | *' is invalid'* | *' denied '*request*)`,
    shellCode`  remedy='Ask an administrator for an exemption from this rule.' ;;`,
    shellCode`*) ${goOnUnchecked} ;;`,
  ]
  const marks = [restoringAnnotation, String.raw`loft\.sh/restoring`].map(
    (key) => `{.metadata.annotations.${key}}`,
  )
  const readMarks = kubectl(context, 'get', context.controlPlane.kindAndName, [
    '--output',
    `jsonpath=${marks.join('')}`,
  ])
  return [
    shellCode`case "$creator $answer" in${indentCommands(cases)}esac`,
    shellCode`printf '%s\n' "$answer" >&2`,
    shellCode`echo "Stopped: the host rejects an object that the restore needs. $remedy" >&2`,
    shellCode`echo 'Nothing was changed by this script. To run it without this check, set SKIP_DRY_RUN=yes.' >&2`,
    assignShellVariable('mark', readMarks),
    shellCode`test -z "$mark" || echo 'An earlier restore has not finished. Do not start the control plane.' >&2`,
    shellCode`exit 1`,
  ]
}
