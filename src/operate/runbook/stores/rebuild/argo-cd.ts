import type { InstallerDetails } from '../../../../core/config.ts'
import {
  buildArgoCommand,
  buildArgoManifestsCommand,
} from '../../../../core/exchange/installers/argo-cd/application.ts'
import { canApplyFile } from '../../../../core/exchange/installers/argo-cd/operate.ts'
import {
  buildApplicationKubectlCommand,
  buildArgoPauseCheckCommands,
  dropDisabledPolicy,
} from '../../../../core/exchange/installers/argo-cd/pause.ts'
import { buildApplyObjectFileCommand } from '../../../../core/exchange/installers/shared/operations.ts'
import type { PrintedCommand } from '../../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildShellAssertion,
  chainCommands,
  defineShellFunction,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { addArgoContext } from '../../host-guard.ts'
import type { RunbookContext } from '../../runbook-context.ts'
import { dryRunOption } from '../dry-run/dry-run.ts'
import { assertFound, type EtcdContext, getChartLabel, testFound, testHashInManifests } from './checks.ts'
import { readFields } from './lock.ts'

// What a rebuild of etcd asks of Argo CD. That stays paused from before the lock until it renders the values
// with which etcd runs.

const toPattern = (text: string): string => text.replaceAll(/[.+]/g, '[$&]')

/** Both scripts run these checks before they delete etcd, and again before the unlock. */
export function buildPauseChecks(
  installer: InstallerDetails,
): Readonly<Record<'functions' | 'checks', readonly PrintedCommand[]>> {
  if (installer.tool !== 'argo-cd') return { functions: [], checks: [] }
  const check = buildShellAssertion(
    addArgoContext(chainCommands(...buildArgoPauseCheckCommands(installer))),
    'Argo CD is not paused, or still syncs. Pause it as the plan says, end a failing sync with "argocd app terminate-op", and run the block again.',
  )
  return { functions: [defineShellFunction('check_pause', check)], checks: [shellCode`check_pause`] }
}

export function buildCheckApplicationCommands(
  context: EtcdContext,
  application: InstallerDetails,
): readonly PrintedCommand[] {
  const printSyncOptions = buildApplicationKubectlCommand(application, 'get', [
    '--output',
    'jsonpath={.spec.syncPolicy.syncOptions}',
  ])
  const annotationField = String.raw`{.metadata.annotations.argocd\.argoproj\.io/sync-options}`
  const trackingFields = [
    String.raw`annotations.argocd\.argoproj\.io/tracking-id`,
    String.raw`labels.argocd\.argoproj\.io/instance`,
    String.raw`labels.app\.kubernetes\.io/instance`,
  ]
  return [
    // An Application of this name may install another virtual cluster. The first field that is set counts.
    readFields(context, 'found', trackingFields.map((field) => `{.metadata.${field}}:`).join('')),
    assertFound(
      '',
      `^:*(${toPattern(application.namespace)}_)?${toPattern(application.name)}:`,
      `the Application ${application.name} does not manage this release. Plan again with the file of the one that does.`,
    ),
    assignShellVariable('sync_options', addArgoContext(printSyncOptions)),
    readFields(context, 'found', annotationField),
    shellCode`found="$found $sync_options"`,
    assertFound(
      '!',
      '(Replace|Force)=true',
      'with the sync option Replace=true or Force=true, a sync could remove the gate. Remove that option first.',
    ),
  ]
}

/** With automatic syncs, the file would resume Argo CD before anybody has seen what it renders. */
export function buildCheckFileCommands(application: InstallerDetails): readonly PrintedCommand[] {
  if (!canApplyFile(application) || application.owners !== undefined) return []
  const dryRun = buildApplyObjectFileCommand(application, dryRunOption, [
    '--output',
    'jsonpath={..syncPolicy.automated}',
  ])
  return [
    assignShellVariable('found', addArgoContext(dryRun)),
    dropDisabledPolicy,
    buildShellAssertion(
      shellCode`test -z "$found"`,
      'the file of the Application has automatic syncs. Remove spec.syncPolicy.automated from it until the last step.',
    ),
  ]
}

/**
 * Fails unless Argo CD renders the chart and values of a state. Without the refresh, its manifests may be
 * stale. "Synced" would prove nothing: with ServerSideApply, etcd can be OutOfSync from the start.
 */
export function buildCheckRenderingCommands(
  context: RunbookContext,
  application: InstallerDetails,
  state: 'old' | 'new',
): readonly PrintedCommand[] {
  const reason = `Argo CD does not render the ${state} values with the running chart. Other values may break etcd: keep it paused, unless you have only corrected these.`
  return [
    shellCode`${buildArgoCommand(application, 'get', ['--refresh'])} >/dev/null`,
    assignShellVariable('found', buildArgoManifestsCommand(application)),
    buildShellAssertion(
      chainCommands(
        testHashInManifests(context),
        testFound(`chart: "?${toPattern(getChartLabel(context))}"?$`),
      ),
      reason,
    ),
    shellCode`echo ${`Argo CD renders the ${state} values.`}`,
  ]
}
