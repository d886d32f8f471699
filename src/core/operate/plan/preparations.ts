import { t } from '../../../i18n/index.ts'
import { listHostChecks, filterUncoveredChecks } from '../../checks/host-checks.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import type { HostCheck } from '../../cluster/needs/check.ts'
import { lacksClusterRole } from '../../cluster/needs/permissions.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildShellCommand } from '../../text/shell/command.ts'
import { wrapRawShellText } from '../../text/shell/compose.ts'
import { listWorkloadsInStartOrder } from '../runbook/installers.ts'
import type { RunbookContext } from '../runbook/runbook-context.ts'
import {
  buildHostCheckBlocks,
  buildReleaseHelmCommand,
  isReleaseKnownToHelm,
  kubectl,
  type RunbookBlock,
  runbookBlock,
} from '../runbook/write.ts'
import { buildFileNameHint } from './files.ts'
import { buildMirrorSteps } from './image-steps.ts'
import {
  findRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getInstallerForCommands,
  getReleaseForCommands,
  renderStateForCommands,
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
function explainPlaceholders({
  assumedReleaseFields = [],
  runningRelease,
}: PlanInput): readonly RunbookBlock[] {
  const placeholders = assumedReleaseFields
    .filter((part) => part === 'name' || !runningRelease.deploymentMode)
    .map((part) => part.toUpperCase())
  if (placeholders.length === 0) return []
  return [
    runbookBlock.text(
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
  running: RunbookContext,
  version: string,
): readonly RunbookBlock[] {
  const showRelease = isReleaseKnownToHelm(running)
    ? buildReleaseHelmCommand(running, 'history', ['--max', '1'])
    : getInstallerOperations(input.installer).buildStatusCommand?.(getInstallerForCommands(input))
  const replicas = kubectl(
    running,
    'get',
    ...listWorkloadsInStartOrder(running).map(({ kindAndName }) => kindAndName),
  )
  return [
    runbookBlock.titledCommand(
      t`Show the context, the release and its replicas`,
      [buildShellCommand('kubectl config current-context'), ...(showRelease ? [showRelease] : []), replicas],
      input.installer.wrapper === undefined
        ? t`You should see the name of your host cluster, chart ${version} without errors, and all replicas ready. Otherwise, stop: this plan is not for this release.`
        : t`You should see the name of your host cluster, your chart without errors, and all replicas ready. Its Chart.lock must have vCluster ${version}. Otherwise, stop: this plan is not for this release.`,
    ),
  ]
}

/** Returns the first step in the cluster, which only reads. */
function buildCheckStep(input: PlanInput): PlanStep {
  const { catalog } = input.runningRelease
  // `catalog.own` is the user's own chart package, which has its own version.
  const version = input.hasLegacyValuesFormat
    ? t`0.19 or earlier`
    : (catalog.userChart?.version ?? catalog.chartVersion)
  const running = findRunbookContextOfState(input, input.runningRelease)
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
      ...(timeoutAdvice ? [runbookBlock.text(timeoutAdvice())] : []),
      ...warnOfKnownDefects(input),
    ],
  }
}

/**
 * Lists the requirements that the new state adds for the host cluster. Leaves out those of the running state,
 * and those known to be met.
 */
export function findNewHostChecks(input: PlanInput, to: RenderedRelease): readonly HostCheck[] {
  const upgradeConfig = { ...input.config, release: { ...getReleaseForCommands(input), isUpgrade: true } }
  const [before = [], after = []] = [input.runningRelease, to].map((state) => {
    const renderObjects = (overrides: JsonObject): readonly JsonObject[] =>
      renderWithOverrides(input, state, overrides).manifests.flatMap(({ object }) => (object ? [object] : []))
    return listHostChecks(upgradeConfig, {
      ...renderStateForCommands(input, state),
      setUps: input.getLintEnvironment?.(state).setUps,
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
    runbookBlock.text(
      t`The new values need the following. If something is missing, the feature that needs it will not work, and the upgrade may fail.`,
    ),
    ...buildHostCheckBlocks(conditions),
    ...conditions.flatMap(({ requiredObject, help }) =>
      requiredObject.kind === 'Secret' && help?.kind === 'preparation'
        ? [
            runbookBlock.introduction(
              t`If the Secret ${requiredObject.name} is missing, fill in its values and create it:`,
            ),
            runbookBlock.titledCommand(
              t`Create the Secret`,
              wrapRawShellText(help.text, { changeScope: 'cluster' }),
            ),
          ]
        : [],
    ),
  ],
})

/** Returns the step that asks for a maintenance window; empty if the API is known to stay available. */
function buildMaintenanceWindowSteps(upgrades: readonly PlannedUpgrade[]): readonly PlanStep[] {
  const outages = upgrades
    .flatMap(({ isOptional, effects }) => (isOptional ? [] : effects))
    .filter(({ remedySteps }) => remedySteps.includes('choose-the-time'))
  if (outages.length === 0) return []
  const text = outages.every(({ name }) => name === 'etcd-perhaps-away')
    ? t`The API is unavailable if etcd restarts. Workloads keep running.`
    : t`The API is unavailable during each upgrade. Workloads keep running.`
  return [{ id: 'choose-the-time', title: t`Choose a maintenance window`, blocks: [runbookBlock.text(text)] }]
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
