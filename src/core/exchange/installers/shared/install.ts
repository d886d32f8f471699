import { t } from '../../../../i18n/index.ts'
import type { HostCheck } from '../../../checks/host-checks.ts'
import type { Config } from '../../../config.ts'
import type { Shortage } from '../../../cluster/failures/shortage.ts'
import { computeFootprint } from '../../../cluster/footprint/footprint.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { buildScriptWithInput, buildShellScript, type Shell } from '../../../text/shell/script.ts'
import { readPlannedNodeGrowth } from '../../../cluster/assumptions/node-plan.ts'
import type { InstallContributions } from '../../../cluster/needs/prerequisites.ts'
import { buildConnectCommand, buildWorkerTokenCommand } from './commands.ts'
import { type PlatformConnection, buildPlatformConnection } from './connect-platform.ts'
import { buildDeployIntoSteps } from './deploy-into.ts'
import { describeCommit } from './describe-commit.ts'
import type { ValuesDelivery } from './values-delivery.ts'
import type { HostlessInstaller } from './hostless-step.ts'
import {
  type InstallCommands,
  type InstallContext,
  type InstallStage,
  buildInstallStages,
} from './install-files.ts'
import { buildHostCheckInstallStep, needsNamespace, buildPrepareSteps } from './host-steps.ts'
import { type InstallStep, createInstallStep } from './install-step.ts'
import { isPrivateFile } from './private-files.ts'
import { buildHostlessInstallSteps } from './hostless-install.ts'
import type { DownloadFormat } from './target.ts'

// Puts together the instructions for installing a virtual cluster with one target (a tool such as Helm or
// Flux, or plain manifests).

/** The virtual cluster to install. */
export interface InstallRequest extends Omit<InstallContext, 'valuesOptions' | 'isNamespaceCreated'> {
  readonly config: InstallContext['config'] & Pick<Config, 'chart' | 'confirmedChecks'>
  readonly effective: JsonObject
  /** What the host cluster must have. */
  readonly manualHostChecks: readonly HostCheck[]
  /** Features that take several settings, such as OIDC. Each may add install steps. */
  readonly setUps?: readonly InstallContributions[]
  /** Pods that will wait for a node. */
  readonly nodeShortage?: Shortage | null
  /** How the command gets the values; unset if it reads the files. */
  readonly delivery?: ValuesDelivery
  /** Whether the files contain passwords, so that they must not be committed. */
  readonly hasSecrets: boolean
  /**
   * Whether the virtual cluster is part of a fleet whose tool would upgrade an existing release of the same
   * name.
   */
  readonly isOneOfSeveral?: boolean
}

const formatSecretsNote = (): string =>
  t`The values contain a password. Encrypt the file that has it before you commit it.`

/**
 * Returns all steps from files to a reachable cluster: check the host cluster, install, wait, create the DNS
 * record, connect.
 */
export function buildInstallSteps(
  target: DownloadFormat,
  request: InstallRequest,
  shell: Shell = 'posix',
): readonly InstallStep[] {
  const { config, files, delivery, effective: values } = request
  const platform = buildPlatformConnection(target, {
    values,
    chartMinor: parseMinorNumber(config.chart) ?? 0,
    release: config.release,
  })
  // Standalone and Docker have steps of their own. The licence step goes before their installation.
  if ('deploymentMode' in target.install) {
    const steps = buildHostlessSteps(target.install, request, shell)
    return steps.toSpliced(
      steps.findIndex(({ id }) => id === 'install'),
      0,
      ...buildLicenceSteps(platform, request, shell),
    )
  }
  // Find out what the earlier steps create.
  const hasNamespace = needsNamespace(request) || platform?.secret?.namespace === config.release.namespace
  // The licence step creates its Secret only after the host cluster is checked, so the check for that Secret
  // is left out.
  const checks = request.manualHostChecks.filter(
    ({ requiredObject }) =>
      requiredObject.kind !== 'Secret' || requiredObject.name !== platform?.secret?.name,
  )
  const installation: InstallContext = {
    ...request,
    isNamespaceCreated: hasNamespace,
    ...(delivery && { valuesOptions: delivery.options }),
  }
  // Build the steps that install: one stage, or two if etcd members must join later.
  const [firstStage, joinStage] = buildInstallStages(target.install, installation, followsGit(target))
  const commit = target.commitEffect && !request.hasSecrets ? buildCommitStep(request, shell) : null
  let note = firstStage?.note ?? ''
  // The tool's usual note is about the pods, which the next step shows anyway. With `delivery`, only the note
  // on etcd members is kept.
  if (delivery && !joinStage) note = ''
  else if (target.commitEffect && !commit) note = formatSecretsNote()
  const stages = [
    ...(firstStage
      ? [buildStageStep('install', t`Install`, { ...firstStage, note }, delivery?.input ?? '', shell)]
      : []),
    ...(joinStage ? [buildStageStep('join', t`Add the other etcd members`, joinStage, '', shell)] : []),
  ].map((step) => ({ ...step, readsFiles: delivery ? delivery.inFile !== null : files.length > 0 }))
  // The name must be unused if the tool would change an existing release of that name. That includes any
  // second stage, which is an upgrade.
  const mustBeFree =
    request.isOneOfSeveral === true ||
    target.install.takesOverExistingRelease(config.release) ||
    joinStage !== undefined
  // Set-ups, such as OIDC, add steps that run either on the host cluster or inside the virtual cluster.
  const buildSetUpSteps = ({ isInside }: { readonly isInside: boolean }): readonly InstallStep[] =>
    (request.setUps ?? [])
      .flatMap((setUp) => setUp.listPostInstallSteps?.(values, config) ?? [])
      .filter((step) => step.runsInVirtualCluster === isInside)
      .map(({ id, title, note: text, commands }) =>
        createInstallStep({ id, title, note: text }, commands, shell),
      )
  return [
    buildHostCheckInstallStep(mustBeFree, { ...request, manualHostChecks: checks }, shell),
    ...buildAddNodesSteps(request, shell),
    ...buildPrepareSteps({ ...request, manualHostChecks: checks }, shell),
    ...buildLicenceSteps(platform, request, shell),
    ...(commit ? orderCommitAndStages(target, commit, stages) : stages),
    buildWaitStep(target.install, request, shell),
    ...buildSetUpSteps({ isInside: false }),
    buildConnectStep(request, shell),
    ...buildJoinNodesSteps(request, shell),
    ...buildSetUpSteps({ isInside: true }),
    ...buildDeployIntoSteps(target.writeWorkloadDeployment, request, shell),
  ]
}

const followsGit = ({ commitEffect }: DownloadFormat): boolean =>
  commitEffect === 'installs' || commitEffect === 'may-install'

/**
 * Orders the commit and the install stages. If the tool installs from Git and there are two stages, the
 * commit comes last, or all etcd members would start together. If the commit alone installs, a single stage
 * is left out.
 */
function orderCommitAndStages(
  target: DownloadFormat,
  commit: InstallStep,
  stages: readonly InstallStep[],
): readonly InstallStep[] {
  if (followsGit(target) && stages.length > 1) return [...stages, commit]
  return target.commitEffect === 'installs' ? [commit] : [commit, ...stages]
}

/**
 * Returns the steps for Standalone or Docker. Standalone always uses a POSIX shell, and accepts pasted
 * values. Docker always uses a file, because every upgrade needs it again.
 */
function buildHostlessSteps(
  install: HostlessInstaller,
  { config, chart, delivery }: InstallRequest,
  shell: Shell,
): readonly InstallStep[] {
  const { saveValuesOnServerCommand = '' } = install
  const runsOnServer = saveValuesOnServerCommand !== ''
  const pastedValues = runsOnServer ? (delivery?.input ?? '') : ''
  const isPasted = pastedValues !== ''
  const valuesFile = isPasted ? null : 'values.yaml'
  return buildHostlessInstallSteps(install, config, chart, valuesFile).map(({ commands, ...step }) => ({
    ...step,
    readsFiles: step.id === 'install' && !isPasted,
    script:
      step.id === 'install' && isPasted
        ? buildScriptWithInput(
            { readingCommand: saveValuesOnServerCommand, input: pastedValues, laterCommands: commands.text },
            'posix',
          )
        : buildShellScript(commands.text, runsOnServer ? 'posix' : shell),
  }))
}

/** Returns the step that adds nodes to the host cluster, if the user has decided to add some. */
function buildAddNodesSteps({ config }: InstallRequest, shell: Shell): readonly InstallStep[] {
  const nodes = readPlannedNodeGrowth(config)
  if (!nodes) return []
  const missingCount = nodes.to - nodes.from
  const step = {
    id: 'nodes',
    title: missingCount === 1 ? t`Add a node` : t`Add ${missingCount} nodes`,
    result: t`you should see ${nodes.to} nodes, all Ready`,
  } as const
  return [createInstallStep(step, [formatCommandText('kubectl get', 'nodes')], shell)]
}

function buildLicenceSteps(
  platform: PlatformConnection | null,
  request: InstallRequest,
  shell: Shell,
): readonly InstallStep[] {
  if (!platform) return []
  const { title, reason: result, note, commands, secret } = platform
  const { namespace, isUpgrade } = request.config.release
  const isFirstInNamespace = secret?.namespace === namespace && !isUpgrade && !needsNamespace(request)
  const createNamespace = isFirstInNamespace ? [formatCommandText('kubectl create namespace', namespace)] : []
  return [
    createInstallStep(
      { id: 'licence', title, result, note },
      [...createNamespace, ...commands.map(({ text }) => text)],
      shell,
    ),
  ]
}

/** Returns the step that saves the files in the user's repository. */
function buildCommitStep(request: InstallRequest, shell: Shell): InstallStep {
  const files = request.files.filter((name) => !isPrivateFile(name))
  const step = createInstallStep(
    {
      id: 'commit',
      title:
        files.length === 1
          ? t`Save the file in your repository, and commit it`
          : t`Save the files in your repository, and commit them`,
    },
    [
      formatCommandText('git add', ...files),
      formatCommandText('git commit', ...describeCommit(request).map((text) => ['--message', text] as const)),
      formatCommandText('git push'),
    ],
    shell,
  )
  return { ...step, readsFiles: true }
}

/**
 * Returns the step for one stage. If `input` has the values, they are passed on the first command's standard
 * input.
 */
function buildStageStep(
  id: 'install' | 'join',
  title: string,
  { commands, note }: InstallStage,
  input: string,
  shell: Shell,
): InstallStep {
  // A line break ends a command, unless the line ends with a backslash.
  const [firstCommand = '', ...otherCommands] = commands.split(/(?<! \\)\n/)
  const script =
    input === ''
      ? buildShellScript(commands, shell)
      : buildScriptWithInput(
          { readingCommand: firstCommand, input, laterCommands: otherCommands.join('\n') },
          shell,
        )
  return { id, title, script, note, result: '', readsFiles: false }
}

function explainShortage({
  starts: canApiStart,
  survives: survivesNodeFailure,
  needed: neededNodes,
}: Shortage): string {
  const wait =
    neededNodes === null
      ? t`These pods wait for a node that can run them.`
      : t`These pods wait until more nodes join.`
  if (!canApiStart) return `${wait} ${t`Until then, the API will not start.`}`
  return survivesNodeFailure ? wait : `${wait} ${t`Until then, a failed node may stop the API.`}`
}

function describeRunningPods(count: number): string {
  if (count === 1) return t`1 pod, Running`
  return count === 2 ? t`2 pods, both Running` : t`${count} pods, all Running`
}

function buildWaitStep(
  { connectsAfterInstall }: InstallCommands,
  request: InstallRequest,
  shell: Shell,
): InstallStep {
  const { config, manifests, effective, nodeShortage } = request
  const { pods } = computeFootprint(manifests, effective)
  const pendingCount = nodeShortage?.pods.length ?? 0
  // Without the API, other pods restart or are never created.
  const podsWithShortage = nodeShortage?.starts
    ? t`${pods - pendingCount} Running, ${pendingCount} Pending`
    : t`${pendingCount} Pending`
  const expectedPods = nodeShortage ? podsWithShortage : describeRunningPods(pods)
  const note = nodeShortage ? explainShortage(nodeShortage) : ''
  // Values that Helm rejects render nothing to count.
  const result = manifests.length === 0 ? '' : t`after a few minutes, you should see ${expectedPods}`
  return createInstallStep(
    { id: 'see', title: t`Wait until it runs`, result, note },
    [
      ...(connectsAfterInstall ? [formatCommandText('vcluster disconnect')] : []),
      formatCommandText('kubectl get', 'pods', ['--namespace', config.release.namespace]),
    ],
    shell,
  )
}

const buildConnectStep = ({ config }: InstallRequest, shell: Shell): InstallStep =>
  createInstallStep(
    {
      id: 'connect',
      title: t`Connect`,
      result: t`kubectl then uses the virtual cluster`,
      note: t`If the command keeps running, it is forwarding a port: leave it open, and continue in a second terminal.`,
    },
    [buildConnectCommand(config).text],
    shell,
  )

/** With private nodes, no workload runs until one has joined. Auto nodes join by themselves. */
function buildJoinNodesSteps({ effective, config }: InstallRequest, shell: Shell): readonly InstallStep[] {
  const isManual =
    read.isTrue(effective, ['privateNodes', 'enabled']) &&
    read.list(effective, ['privateNodes', 'autoNodes']).length === 0
  if (!isManual || config.release.isUpgrade) return []
  const note = t`Run the printed command as root on each node. Keep it secret: anyone who has it can add a node.`
  return [
    createInstallStep({ id: 'workers', title: t`Join nodes`, note }, [buildWorkerTokenCommand().text], shell),
  ]
}
