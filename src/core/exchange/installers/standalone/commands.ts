import { t } from '../../../../i18n/index.ts'
import type { MachinePlan } from '../../../cluster/assumptions/machines.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  toInputFileArgument,
  redirectToFile,
  concatShellWords,
  toOutputFileArgument,
  quotePlaceholder,
  type ShellWord,
  formatShellWord,
} from '../../../text/shell/command.ts'
import { createBackupsFolder, getBackupsPath } from '../../../text/shell/backup-files.ts'
import { joinCommandLines, chainCommands, shellCode } from '../../../text/shell/compose.ts'
import {
  type ChartVersionOrDetails,
  getChartVersionWord,
  buildWorkerTokenCommand,
} from '../shared/commands.ts'
import { type HostlessInstallInput, type HostlessStep, buildNodeCheckStep } from '../shared/hostless-step.ts'
import type { InstallerOperations } from '../shared/operations.ts'

// The commands that install, upgrade and remove Standalone: vCluster as a service on Linux machines, without
// a host cluster. Source of all commands and file paths: loft-sh/vcluster-docs deploy/control-plane/binary,
// version 0.38.

export const standaloneValuesFilePath = '/etc/vcluster/vcluster.yaml'
export const standaloneDataFolder = '/var/lib/vcluster'
const systemdUnit = 'vcluster.service'

const latestReleaseUrlPath = 'latest/download'

function buildReleaseUrlPath(chart: ChartVersionOrDetails): ShellWord {
  return concatShellWords('download/v', getChartVersionWord(chart))
}

/**
 * Builds the command that downloads the install script of a GitHub release and runs it. Pass each option and
 * each value as a separate argument.
 */
function buildInstallScriptCommand(
  releaseUrlPath: ShellWord,
  ...scriptArguments: readonly ShellWord[]
): PrintedCommand {
  const url = concatShellWords(
    'https://github.com/loft-sh/vcluster/releases/',
    releaseUrlPath,
    '/install-standalone.sh',
  )
  const runCommand = buildShellCommand('sh -s', {
    shellText: `-- ${scriptArguments.map(formatShellWord).join(' ')}`,
  })
  return shellCode`${buildShellCommand('curl -sSfL', url)} \
  | ${runCommand}`
}

export const buildSystemctlCommand = (verb: 'restart' | 'start' | 'stop' | 'is-active'): PrintedCommand =>
  buildShellCommand(`systemctl ${verb}`, systemdUnit)

const createValuesFolderCommand = buildShellCommand('mkdir', ['--parents'], '/etc/vcluster')

/** The command that saves its standard input as the values file of the machine. */
export const saveStandaloneValuesCommand = joinCommandLines(
  createValuesFolderCommand,
  buildShellCommand('tee', standaloneValuesFilePath, redirectToFile('/dev/null')),
).text

/**
 * The command copies a file over the values file of the machine, and keeps a numbered backup for a rollback.
 */
const buildCopyValuesCommand = (file: ShellWord): PrintedCommand =>
  buildShellCommand(
    'cp',
    ['--backup', 'numbered'],
    toInputFileArgument(file),
    toOutputFileArgument(standaloneValuesFilePath),
  )

/** Options of the install script that get the licence from vCluster Platform. */
const licenceOptions = [
  '--platform-host',
  quotePlaceholder('PLATFORM_URL'),
  '--platform-access-key',
  quotePlaceholder('ACCESS_KEY'),
]

/** The `result` of a step says what the user should see after its commands. */
const nothingToSee = ''

function buildInstallStep(input: HostlessInstallInput): HostlessStep {
  const { name, chart, machines: machinePlan, needsLicence, isFips, valuesFileName } = input
  const scriptArguments: ShellWord[] = ['--vcluster-name', name]
  if (isFips) scriptArguments.push('--fips')
  if (needsLicence) scriptArguments.push(...licenceOptions)

  // `valuesFileName` is null if the user pastes the values. An earlier command has then saved them on the
  // machine.
  const copyCommands =
    valuesFileName === null ? [] : [createValuesFolderCommand, buildCopyValuesCommand(valuesFileName)]
  const notes = [t`The cluster has no load balancer, Ingress controller or metrics until you add them.`]
  if (needsLicence) {
    notes.unshift(
      t`Replace PLATFORM_URL and ACCESS_KEY: these settings need a licence from vCluster Platform.`,
    )
  }
  return {
    id: 'install',
    title: machinePlan.machines.length === 1 ? t`Install` : t`Install on the first machine`,
    commands: joinCommandLines(
      ...copyCommands,
      buildInstallScriptCommand(buildReleaseUrlPath(chart), ...scriptArguments),
    ),
    result: nothingToSee,
    note: notes.join(' '),
  }
}

/** Says which ports must be open between the machines. */
function describeOpenPorts({ machines, controlPlaneCount, store }: MachinePlan): string {
  if (machines.length === 1) return t`Open port 8443 (TCP) for kubectl.`
  const hasSeveralEtcdMembers = controlPlaneCount > 1 && store === 'embedded-etcd'
  return hasSeveralEtcdMembers
    ? t`Open ports 8443 and 2379 to 2380 (TCP) on the control plane, and 8472 (UDP) between all machines.`
    : t`Open port 8443 (TCP) on the control plane, and 8472 (UDP) between all machines.`
}

const buildMachineCheckStep = (machinePlan: MachinePlan): HostlessStep => ({
  id: 'check',
  title: machinePlan.machines.length === 1 ? t`Check the machine, as root` : t`Check each machine, as root`,
  commands: joinCommandLines(
    buildShellCommand('systemctl is-active', systemdUnit, 'kubelet'),
    buildShellCommand('ls', '/etc/vcluster'),
    buildShellCommand('swapon', ['--show']),
    buildShellCommand('sysctl', 'fs.inotify.max_user_watches'),
  ),
  result: t`it must be unused, and have no swap`,
  note: [
    t`If a service is active or the folder exists, stop: the machine is in use.`,
    t`The swapon command must print nothing, and the inotify limit must be at least 524288.`,
    t`The machine needs systemd, iptables, a unique host name, and access to GitHub and ghcr.io.`,
    describeOpenPorts(machinePlan),
  ].join(' '),
})

export const buildControlPlaneTokenCommand = (): PrintedCommand =>
  buildShellCommand(
    `${standaloneDataFolder}/bin/vcluster-cli token create`,
    ['--control-plane'],
    ['--expires', '1h'],
  )

/** Returns the steps that add the remaining control-plane machines and the workers, if there are any. */
function buildJoinSteps({ controlPlaneCount, workerCount }: MachinePlan): readonly HostlessStep[] {
  const expectedOutput = t`prints the curl command for joining`
  const steps: HostlessStep[] = []
  if (controlPlaneCount > 1) {
    steps.push({
      id: 'join',
      title: t`Add the other ${controlPlaneCount - 1} control-plane machines`,
      commands: buildControlPlaneTokenCommand(),
      result: expectedOutput,
      note: t`Run that line as root on one machine at a time, and wait until its node is Ready.`,
    })
  }
  if (workerCount > 0) {
    steps.push({
      id: 'nodes',
      title: workerCount === 1 ? t`Add the worker` : t`Add ${workerCount} workers`,
      commands: buildWorkerTokenCommand(),
      result: expectedOutput,
      note: t`Run that line as root on each worker. Keep it secret: anyone who has it can add a node.`,
    })
  }
  return steps
}

const kubeconfigFile = getBackupsPath('MACHINE.kubeconfig.yaml')

const buildConnectStep = (): HostlessStep => ({
  id: 'connect',
  title: t`Connect from your computer`,
  commands: joinCommandLines(
    createBackupsFolder,
    buildShellCommand('scp', `root@MACHINE:${standaloneDataFolder}/kubeconfig.yaml`, kubeconfigFile),
    buildShellCommand(
      'kubectl get',
      'nodes',
      ['--kubeconfig', kubeconfigFile],
      ['--server', 'https://MACHINE:8443'],
    ),
  ),
  result: t`you should see the same nodes`,
  note: t`Replace MACHINE. If kubectl rejects the certificate, add that name to controlPlane.proxy.extraSANs.`,
})

/** Returns all steps from empty machines to a reachable cluster. */
export const buildStandaloneInstallSteps = (input: HostlessInstallInput): readonly HostlessStep[] => [
  buildMachineCheckStep(input.machines),
  buildInstallStep(input),
  ...buildJoinSteps(input.machines),
  buildNodeCheckStep(input.machines),
  buildConnectStep(),
]

/**
 * Upgrades by running the install script again. Inferred, not documented: the script replaces the binary, and
 * keeps data and settings.
 */
export const buildStandaloneUpgradeCommand = (
  name: string,
  chart: ChartVersionOrDetails,
  file: ShellWord,
  ...options: readonly string[]
): PrintedCommand =>
  chainCommands(
    buildCopyValuesCommand(file),
    buildInstallScriptCommand(buildReleaseUrlPath(chart), '--vcluster-name', name, ...options),
    buildSystemctlCommand('restart'),
  )

/**
 * Standalone reads only one values file. Returns the name of that file and, if the values are in several
 * files, a step that asks the user to merge them.
 */
export function planStandaloneValuesFile(
  file: ShellWord,
  overridingFiles: readonly string[],
): { readonly file: ShellWord; readonly steps: ReturnType<InstallerOperations['apply']> } {
  if (overridingFiles.length === 0) return { file, steps: [] }
  const text = t`Standalone reads only one file. Merge ${[formatShellWord(file), ...overridingFiles].join(', ')} into merged.yaml.`
  return { file: 'merged.yaml', steps: [{ text, commands: [] }] }
}

export const standaloneOperations: InstallerOperations = {
  pauseAndResume: null,
  takesValuesFile: true,
  apply({ file, overridingValuesFiles = [] }) {
    const valuesFilePlan = planStandaloneValuesFile(file, overridingValuesFiles)
    return [
      ...valuesFilePlan.steps,
      {
        text: t`Apply the changed values as root on each control-plane machine, one at a time.`,
        commands: [buildCopyValuesCommand(valuesFilePlan.file), buildSystemctlCommand('restart')],
      },
    ]
  },
  remove: ({ release: { name } }) => [
    {
      text: t`Remove each worker, with the name of its node.`,
      commands: [buildShellCommand('vcluster node delete', 'NODE')],
    },
    {
      text: t`Then reset each control-plane machine, as root. This deletes all data of ${name}.`,
      commands: [buildInstallScriptCommand(latestReleaseUrlPath, '--reset-only')],
    },
  ],
}
