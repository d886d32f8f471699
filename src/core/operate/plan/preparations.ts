import { t } from '../../../i18n/index.ts'
import { listHostChecks, filterUncoveredChecks } from '../../checks/host-checks.ts'
import type { RenderedRelease } from '../../cluster/changes/state.ts'
import type { HostCheck } from '../../cluster/needs/check.ts'
import { lacksClusterRole } from '../../cluster/needs/permissions.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import type { JsonObject } from '../../text/json.ts'
import { command } from '../../text/shell/command.ts'
import { wrapRawShellText } from '../../text/shell/compose.ts'
import { listWorkloadsInStartOrder } from '../runbook/installers.ts'
import type { RunbookFacts } from '../runbook/runbook-context.ts'
import {
  buildHostCheckBlocks,
  buildReleaseHelmCommand,
  hasHelmRecord,
  kubectl,
  type RunbookBlock,
  write,
} from '../runbook/write.ts'
import { buildFileNameHint } from './files.ts'
import { buildMirrorSteps } from './image-steps.ts'
import {
  collectStateFacts,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getPrintedInstaller,
  getPrintedRelease,
  renderPrintedState,
  renderWithOverrides,
} from './input.ts'
import { warnOfKnownDefects } from './known-defects.ts'
import { buildPatchCheckBlocks } from './patch-steps.ts'
import { buildPermissionSteps } from './permissions.ts'
import { buildHostlessCheckBlocks } from './without-host.ts'

// The steps of an upgrade plan that come before the first change in the cluster: checks, copies of images,
// permissions and a maintenance window.

/**
 * Tells the reader to replace NAME and NAMESPACE if the plan does not know them. Without a host cluster,
 * there is no namespace.
 */
function explainPlaceholders({ unknown = [], from }: PlanInput): readonly RunbookBlock[] {
  const placeholders = unknown
    .filter((part) => part === 'name' || !from.deploymentMode)
    .map((part) => part.toUpperCase())
  if (placeholders.length === 0) return []
  return [
    write.text(
      t`In all commands, replace ${placeholders.join(', ')} with the values of your virtual cluster.`,
    ),
  ]
}

/**
 * Returns commands that confirm the context, the release and its replicas. Unlike `helm list`, `helm history`
 * fails if the release is missing.
 */
function buildReleaseCheckBlocks(
  input: PlanInput,
  running: RunbookFacts,
  version: string,
): readonly RunbookBlock[] {
  const showRelease = hasHelmRecord(running)
    ? buildReleaseHelmCommand(running, 'history', ['--max', '1'])
    : getInstallerOperations(input.installer).show?.(getPrintedInstaller(input))
  const replicas = kubectl(running, 'get', ...listWorkloadsInStartOrder(running).map(({ ref }) => ref))
  return [
    write.script(
      t`Show the context, the release and its replicas`,
      [command('kubectl config current-context'), ...(showRelease ? [showRelease] : []), replicas],
      input.installer.wrapper === undefined
        ? t`You should see the name of your host cluster, chart ${version} without errors, and all replicas ready. Otherwise, stop: this plan is not for this release.`
        : t`You should see the name of your host cluster, your chart without errors, and all replicas ready. Its Chart.lock must have vCluster ${version}. Otherwise, stop: this plan is not for this release.`,
    ),
  ]
}

/** Returns the first step in the cluster, which only reads. */
function buildCheckStep(input: PlanInput): PlanStep {
  const { catalog } = input.from
  // `catalog.own` is the user's own chart package, which has its own version.
  const version = input.isOld ? t`0.19 or earlier` : (catalog.own?.version ?? catalog.chartVersion)
  const running = collectStateFacts(input, input.from)
  const { timeoutAdvice } = getInstallerOperations(input.installer)
  return {
    id: 'check',
    title: t`Check what runs`,
    blocks: [
      ...explainPlaceholders(input),
      ...buildFileNameHint(input),
      ...buildPatchCheckBlocks(input),
      ...(running
        ? buildReleaseCheckBlocks(input, running, version)
        : buildHostlessCheckBlocks(input, version)),
      ...(timeoutAdvice ? [write.text(timeoutAdvice())] : []),
      ...warnOfKnownDefects(input),
    ],
  }
}

/**
 * Lists the requirements that the new state adds for the host cluster. Leaves out those of the running state,
 * and those known to be met.
 */
export function findNewHostChecks(input: PlanInput, to: RenderedRelease): readonly HostCheck[] {
  const upgradeConfig = { ...input.config, release: { ...getPrintedRelease(input), isUpgrade: true } }
  const [before = [], after = []] = [input.from, to].map((state) => {
    const renderObjects = (overrides: JsonObject): readonly JsonObject[] =>
      renderWithOverrides(input, state, overrides).manifests.flatMap(({ object }) => (object ? [object] : []))
    return listHostChecks(upgradeConfig, {
      ...renderPrintedState(input, state),
      setUps: input.environment?.(state).setUps,
      lacksClusterRole: lacksClusterRole(state, renderObjects),
    })
  })
  return filterUncoveredChecks(
    after.filter(({ isMet }) => isMet !== true),
    before,
  )
}

const buildHostCheckStep = (conditions: readonly HostCheck[]): PlanStep => ({
  id: 'check-host',
  title: t`Check the host cluster`,
  blocks: [
    write.text(
      t`The new values need the following. If something is missing, the feature that needs it will not work, and the upgrade may fail.`,
    ),
    ...buildHostCheckBlocks(conditions),
    ...conditions.flatMap(({ needs, help }) =>
      needs.kind === 'Secret' && help?.kind === 'preparation'
        ? [
            write.lead(t`If the Secret ${needs.name} is missing, fill in its values and create it:`),
            write.script(t`Create the Secret`, wrapRawShellText(help.text, { changes: 'cluster' })),
          ]
        : [],
    ),
  ],
})

/** Returns the step that asks for a maintenance window; empty if the API is known to stay available. */
function buildMaintenanceWindowSteps(upgrades: readonly PlannedUpgrade[]): readonly PlanStep[] {
  const outages = upgrades
    .flatMap(({ isOptional, effects }) => (isOptional ? [] : effects))
    .filter(({ steps }) => steps.includes('choose-the-time'))
  if (outages.length === 0) return []
  const text = outages.every(({ effect }) => effect === 'etcd-perhaps-away')
    ? t`The API is unavailable if etcd restarts. Workloads keep running.`
    : t`The API is unavailable during each upgrade. Workloads keep running.`
  return [{ id: 'choose-the-time', title: t`Choose a maintenance window`, blocks: [write.text(text)] }]
}

/** Returns all steps before the first change of the virtual cluster. */
export function buildPreparationSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  conditions: readonly HostCheck[],
): readonly PlanStep[] {
  return [
    buildCheckStep(input),
    ...(conditions.length > 0 ? [buildHostCheckStep(conditions)] : []),
    ...buildMirrorSteps(input, upgrades),
    ...buildPermissionSteps(input, upgrades),
    ...buildMaintenanceWindowSteps(upgrades),
  ]
}
