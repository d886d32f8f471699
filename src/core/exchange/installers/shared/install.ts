import { t } from '../../../../i18n/index.ts'
import type { HostCheck } from '../../../checks/host-checks.ts'
import { type Config, getValuesFileName } from '../../../config.ts'
import type { NodeShortage } from '../../../cluster/failures/shortage.ts'
import { computeFootprint } from '../../../cluster/footprint/footprint.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { buildScriptWithInput, buildShellScript, type Shell } from '../../../text/shell/script.ts'
import { readPlannedNodeGrowth } from '../../../cluster/assumptions/node-plan.ts'
import type { InstallContributions } from '../../../cluster/needs/prerequisites.ts'
import { buildWorkerTokenCommand } from './commands.ts'
import { type PlatformConnection, buildPlatformConnection } from './connect-platform.ts'
import { buildGitOpsRegistrationSteps } from './deploy-into.ts'
import { buildCommitAndStageSteps, canInstallFromGit, type FilesToInstall } from './install-stage-steps.ts'
import type { HostlessInstaller } from './hostless-step.ts'
import { type InstallCommands, type InstallContext, buildInstallStages } from './install-files.ts'
import { buildHostCheckInstallStep, mustCreateNamespaceFirst, buildPrepareSteps } from './host-steps.ts'
import { type InstallStep, createInstallStep } from './install-step.ts'
import { buildHostlessInstallSteps } from './hostless-install.ts'
import type { DownloadFormat } from './target.ts'
import { formatEnsureNamespaceCommand } from '../../../text/shell/ensure-namespace.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'
import { buildConnectCommand, describeConnect } from './connect.ts'

// Puts together the instructions for installing a virtual cluster from one download format, such as the files
// for Helm or Flux, or plain manifests. The instructions are a list of steps, each with a title and commands.

/** The virtual cluster to install, with its downloaded files and rendered objects. */
export interface InstallRequest extends FilesToInstall {
  /** `config.chart` is the minor version of the chart, such as `0.36`. */
  readonly config: InstallContext['config'] & Pick<Config, 'chart' | 'confirmedChecks'>
  /** The chart as the commands name it: a version of the public chart, or the details of a chart package. */
  readonly chart: InstallContext['chart']
  readonly effectiveValues: JsonObject
  /** What the host cluster must have. */
  readonly manualHostChecks: readonly HostCheck[]
  /** Features that take several settings, such as OIDC. Each may add install steps. */
  readonly setUps?: readonly InstallContributions[]
  /** Pods that will wait for a node. */
  readonly nodeShortage?: NodeShortage | null
  /** Set for a fleet whose installer would overwrite an existing release of the same name. */
  readonly mayOverwriteFleetMember?: boolean
}

/** Returns all steps from the downloaded files to a virtual cluster that the user can reach. */
export function buildInstallSteps(
  format: DownloadFormat,
  request: InstallRequest,
  shell: Shell = 'posix',
): readonly InstallStep[] {
  const { config, effectiveValues } = request
  // Some features need a licence, for which the virtual cluster must be connected to vCluster Platform.
  const platformConnection = buildPlatformConnection(format, {
    values: effectiveValues,
    chartMinor: parseMinorNumber(config.chart) ?? 0,
    release: config.release,
  })
  const licenceSteps = platformConnection ? [buildLicenceStep(platformConnection, request, shell)] : []

  const installer = format.install
  const isStandaloneOrDocker = 'deploymentMode' in installer
  if (isStandaloneOrDocker) {
    const steps = buildStandaloneOrDockerSteps(installer, request, shell)
    // The licence step goes just before the step that installs.
    const installIndex = steps.findIndex(({ id }) => id === 'install')
    return steps.toSpliced(installIndex, 0, ...licenceSteps)
  }

  // A "stage" is one run of the installer. Most installations have one stage. Embedded etcd with several
  // members needs two: the first stage installs one member, and the second upgrades the release to add the
  // other members.
  const stages = buildInstallStages(
    installer,
    buildInstallContext(request, platformConnection),
    canInstallFromGit(format),
  )
  const hasUpgradeStage = stages.length > 1
  // If the commands could overwrite a release of the same name, the user must first check that none exists.
  // An upgrade stage could, because it upgrades any release of that name.
  const canOverwriteRelease =
    request.mayOverwriteFleetMember === true ||
    installer.takesOverExistingRelease(config.release) ||
    hasUpgradeStage
  const requestWithoutLicenceCheck = omitLicenceSecretCheck(request, platformConnection)
  return [
    buildHostCheckInstallStep(requestWithoutLicenceCheck, shell, { canOverwriteRelease }),
    ...buildAddNodesSteps(request, shell),
    ...buildPrepareSteps(requestWithoutLicenceCheck, shell),
    ...licenceSteps,
    ...buildCommitAndStageSteps(format, request, stages, shell),
    buildWaitStep(installer, request, shell),
    ...buildSetUpSteps(request, shell, { isInVirtualCluster: false }),
    buildConnectStep(request, shell),
    ...buildJoinNodesSteps(request, shell),
    ...buildSetUpSteps(request, shell, { isInVirtualCluster: true }),
    ...buildGitOpsRegistrationSteps(format.writeClusterRegistration, request, shell),
  ]
}

/**
 * Decides who creates the namespace of the release. Usually the installer does. But if an object in the
 * namespace must exist before the installation, the first step that creates such an object also creates the
 * namespace.
 */
function chooseNamespaceCreator(
  request: InstallRequest,
  platformConnection: PlatformConnection | null,
): 'prepareSteps' | 'licenceStep' | 'installer' {
  // The prepare steps create objects of the user.
  if (mustCreateNamespaceFirst(request)) return 'prepareSteps'
  // The licence step may create a Secret.
  const isSecretInNamespace = platformConnection?.secret?.namespace === request.config.release.namespace
  return isSecretInNamespace ? 'licenceStep' : 'installer'
}

/** Returns the step that connects the virtual cluster to vCluster Platform, which provides the licence. */
function buildLicenceStep(
  platformConnection: PlatformConnection,
  request: InstallRequest,
  shell: Shell,
): InstallStep {
  const { title, reason, note } = platformConnection
  const { namespace, isUpgrade } = request.config.release
  const commands = platformConnection.commands.map(({ text }) => text)
  if (!isUpgrade && chooseNamespaceCreator(request, platformConnection) === 'licenceStep') {
    commands.unshift(formatEnsureNamespaceCommand(namespace))
  }
  // Other steps show their expected result. In the same spot, this step shows which features need the
  // licence.
  return createInstallStep({ id: 'licence', title, result: reason, note }, commands, shell)
}

/** Returns the request with the further facts that the install commands need. */
function buildInstallContext(
  request: InstallRequest,
  platformConnection: PlatformConnection | null,
): InstallContext {
  const isNamespaceCreated = chooseNamespaceCreator(request, platformConnection) !== 'installer'
  const context = { ...request, isNamespaceCreated }
  // `delivery` says how a command such as `helm install` gets the values, for example with the options
  // `--values values.yaml`. There is no `delivery` if the values are part of a manifest, such as a
  // HelmRelease.
  return request.delivery ? { ...context, valuesOptions: request.delivery.options } : context
}

/**
 * Leaves out the check for the Secret of the licence, which is created only after the host cluster is
 * checked.
 */
function omitLicenceSecretCheck(
  request: InstallRequest,
  platformConnection: PlatformConnection | null,
): InstallRequest {
  const isLicenceSecretCheck = ({ requiredObject }: HostCheck): boolean =>
    requiredObject.kind === 'Secret' && requiredObject.name === platformConnection?.secret?.name
  return {
    ...request,
    manualHostChecks: request.manualHostChecks.filter((check) => !isLicenceSecretCheck(check)),
  }
}

/** Returns the install steps for a virtual cluster without a host cluster. */
function buildStandaloneOrDockerSteps(
  installer: HostlessInstaller,
  request: InstallRequest,
  shell: Shell,
): readonly InstallStep[] {
  // Docker runs on the user's computer. Its commands always read a values file, because every upgrade needs
  // the file again. Standalone runs on a Linux server, so its commands always use a POSIX shell. The user may
  // have chosen to paste the values there, instead of copying a file to the server.
  const isDocker = installer.deploymentMode === 'docker'
  const scriptShell = isDocker ? shell : 'posix'
  const readingCommand = isDocker ? undefined : installer.saveValuesOnServerCommand
  const input = request.delivery?.stdinText
  const pastedValues = readingCommand && input ? { readingCommand, input } : null

  // The install step first saves pasted values on the server, so its other commands need no values file.
  const valuesFile = pastedValues ? null : getValuesFileName(request.config)
  const steps = buildHostlessInstallSteps(installer, request.config, request.chart, valuesFile)
  return steps.map(({ commands, ...step }): InstallStep => {
    const isInstallStep = step.id === 'install'
    const script =
      isInstallStep && pastedValues
        ? buildScriptWithInput({ ...pastedValues, laterCommands: commands.text }, scriptShell)
        : buildShellScript(commands.text, scriptShell)
    return { ...step, readsFiles: isInstallStep && !pastedValues, script }
  })
}

/** Returns the step that adds nodes to the host cluster, if the user has decided to add some. */
function buildAddNodesSteps({ config }: InstallRequest, shell: Shell): readonly InstallStep[] {
  const nodeGrowth = readPlannedNodeGrowth(config)
  if (!nodeGrowth) return []
  const missingCount = nodeGrowth.to - nodeGrowth.from
  const title = missingCount === 1 ? t`Add a node` : t`Add ${missingCount} nodes`
  const result = t`you should see ${nodeGrowth.to} nodes, all Ready`
  return [
    createInstallStep({ id: 'nodes', title, result }, [formatCommandText('kubectl get', 'nodes')], shell),
  ]
}

/**
 * Returns the steps of set-ups, such as OIDC: either those for the virtual cluster, or those for the host
 * cluster.
 */
function buildSetUpSteps(
  { setUps = [], effectiveValues, config }: InstallRequest,
  shell: Shell,
  { isInVirtualCluster }: { readonly isInVirtualCluster: boolean },
): readonly InstallStep[] {
  return setUps
    .flatMap((setUp) => setUp.listPostInstallSteps?.(effectiveValues, config) ?? [])
    .filter((step) => step.runsInVirtualCluster === isInVirtualCluster)
    .map(({ id, title, note, commands }) => createInstallStep({ id, title, note }, commands, shell))
}

function explainShortage({
  canApiStart,
  canApiSurviveNodeFailure,
  neededNodeCount,
  roomlessPodCount,
  isAssumed,
  hasEmptyPool,
}: NodeShortage): string {
  if (isAssumed && hasEmptyPool) return t`These pods wait until an autoscaler adds nodes to their pool.`
  if (isAssumed) return t`The taints are assumed from the roles of the nodes, and were not read.`
  const wouldMoreNodesHelp = neededNodeCount !== null
  const waitNote = wouldMoreNodesHelp
    ? t`These pods wait until more nodes join.`
    : t`These pods wait for a node that can run them.`
  if (!canApiStart) return `${waitNote} ${t`Until then, the API will not start.`}`
  if (roomlessPodCount > 0) return `${waitNote} ${t`Until then, the API may not start.`}`
  return canApiSurviveNodeFailure ? waitNote : `${waitNote} ${t`Until then, a failed node may stop the API.`}`
}

function describeRunningPods(count: number): string {
  if (count === 1) return t`1 pod, Running`
  return count === 2 ? t`2 pods, both Running` : t`${count} pods, all Running`
}

function describePendingPods(
  podCount: number,
  { pendingPods, canApiStart, roomlessPodCount }: NodeShortage,
): string {
  const pendingCount = pendingPods.length
  // Without the API, the other pods restart or are never created.
  if (!canApiStart || roomlessPodCount > 0) return t`${pendingCount} Pending`
  return t`${podCount - pendingCount} Running, ${pendingCount} Pending`
}

function buildWaitStep(installer: InstallCommands, request: InstallRequest, shell: Shell): InstallStep {
  const { config, manifests, effectiveValues, nodeShortage } = request
  const podCount = computeFootprint(manifests, effectiveValues).pods
  const expectedPods = nodeShortage
    ? describePendingPods(podCount, nodeShortage)
    : describeRunningPods(podCount)
  const needsDnsLogin = request.manualHostChecks.some(({ ruleId }) => ruleId === 'workload-account-unused')
  const dnsNote = needsDnsLogin ? t`Do not wait for CoreDNS: a later step gives it its pull secret.` : ''
  const note = nodeShortage ? explainShortage(nodeShortage) : dnsNote
  // If Helm rejects the values, there are no manifests, and the number of pods is unknown.
  const result = manifests.length === 0 ? '' : t`after a few minutes, you should see ${expectedPods}`
  const commands: string[] = []
  // Some installers switch kubectl to the new virtual cluster, but the pods are in the host cluster.
  if (installer.connectsAfterInstall) commands.push(formatCommandText('vcluster disconnect'))
  commands.push(formatCommandText('kubectl get', 'pods', ['--namespace', config.release.namespace]))
  return createInstallStep({ id: 'see', title: t`Wait until it runs`, result, note }, commands, shell)
}

const buildConnectStep = ({ config }: InstallRequest, shell: Shell): InstallStep =>
  createInstallStep(
    {
      id: 'connect',
      title: t`Connect`,
      result: t`kubectl then uses the virtual cluster`,
      note: describeConnect(config),
    },
    [buildConnectCommand(config).text],
    shell,
  )

/**
 * Returns the step that joins private nodes, without which no workload runs. Nodes from `autoNodes` join by
 * themselves.
 */
function buildJoinNodesSteps(
  { effectiveValues, config }: InstallRequest,
  shell: Shell,
): readonly InstallStep[] {
  const mustJoinNodesManually =
    hasPrivateNodes(effectiveValues) && read.list(effectiveValues, ['privateNodes', 'autoNodes']).length === 0
  if (!mustJoinNodesManually || config.release.isUpgrade) return []
  const note = t`Run the printed command as root on each node. Keep it secret: anyone who has it can add a node.`
  return [
    createInstallStep({ id: 'workers', title: t`Join nodes`, note }, [buildWorkerTokenCommand().text], shell),
  ]
}
