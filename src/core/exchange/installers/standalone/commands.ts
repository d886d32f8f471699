import { t } from '../../../../i18n/index.ts'
import type { MachinePlan } from '../../../cluster/assumptions/machines.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  markAsReadFile,
  redirectToFile,
  concatShellWords,
  markAsWrittenFile,
  shellQuote,
  type ShellWord,
  formatShellWord,
} from '../../../text/shell/command.ts'
import { joinCommandLines, chainCommands, shellCode } from '../../../text/shell/compose.ts'
import { type InstalledChart, getInstalledChartVersion, buildWorkerTokenCommand } from '../shared/commands.ts'
import { type HostlessInstallInput, type HostlessStep, buildNodeCheckStep } from '../shared/hostless-step.ts'
import type { InstallerOperations } from '../shared/operations.ts'

// The commands that install, upgrade and remove Standalone: vCluster as a service on Linux machines, without
// a host cluster. Source of all commands and places: loft-sh/vcluster-docs deploy/control-plane/binary,
// version 0.38.

export const standaloneSettingsFile = '/etc/vcluster/vcluster.yaml'
export const standaloneDataFolder = '/var/lib/vcluster'
const systemdUnit = 'vcluster.service'

/**
 * Runs the install script of the chart's version, or of the latest version if `chart` is null. Pass each
 * option and each value as a separate word.
 */
function runInstallScript(chart: InstalledChart | null, ...words: readonly string[]): PrintedCommand {
  const release =
    chart === null ? 'latest/download' : concatShellWords('download/v', getInstalledChartVersion(chart))
  const url = concatShellWords(
    'https://github.com/loft-sh/vcluster/releases/',
    release,
    '/install-standalone.sh',
  )
  const run = buildShellCommand('sh -s', { shellText: `-- ${words.map(shellQuote).join(' ')}` })
  return shellCode`${buildShellCommand('curl -sSfL', url)} \
  | ${run}`
}

export const buildSystemctlCommand = (verb: 'restart' | 'start' | 'stop' | 'is-active'): PrintedCommand =>
  buildShellCommand(`systemctl ${verb}`, systemdUnit)

const makeFolder = buildShellCommand('mkdir', ['--parents'], '/etc/vcluster')

/** The command that saves its standard input as the settings file. */
export const saveStandaloneSettingsCommand = joinCommandLines(
  makeFolder,
  buildShellCommand('tee', standaloneSettingsFile, redirectToFile('/dev/null')),
).text

/** Copies a file over the settings file, and keeps a numbered backup of the old one for a rollback. */
const copySettings = (file: ShellWord): PrintedCommand =>
  buildShellCommand(
    'cp',
    ['--backup', 'numbered'],
    markAsReadFile(file),
    markAsWrittenFile(standaloneSettingsFile),
  )

/** Options of the install script that get the licence from vCluster Platform. */
const licenceOptions = ['--platform-host', 'PLATFORM_URL', '--platform-access-key', 'ACCESS_KEY']

function buildInstallStep({
  name,
  chart,
  machines,
  isLicensed,
  isFips,
  valuesFileName,
}: HostlessInstallInput): HostlessStep {
  return {
    id: 'install',
    title: machines.machines.length === 1 ? t`Install` : t`Install on the first machine`,
    commands: joinCommandLines(
      // Without a file, an earlier command has already saved the settings on the machine.
      ...(valuesFileName === null ? [] : [makeFolder, copySettings(valuesFileName)]),
      runInstallScript(
        chart,
        '--vcluster-name',
        name,
        ...(isFips ? ['--fips'] : []),
        ...(isLicensed ? licenceOptions : []),
      ),
    ),
    result: '',
    note: [
      ...(isLicensed
        ? [t`Replace PLATFORM_URL and ACCESS_KEY: these settings need a licence from vCluster Platform.`]
        : []),
      t`The cluster has no load balancer, Ingress controller or metrics until you add them.`,
    ].join(' '),
  }
}

/** Says which ports must be open between the machines. */
function describeOpenPorts({ machines, controlPlaneCount, store }: MachinePlan): string {
  if (machines.length === 1) return t`Open port 8443 (TCP) for kubectl.`
  return controlPlaneCount > 1 && store === 'embedded-etcd'
    ? t`Open ports 8443 and 2379 to 2380 (TCP) on the control plane, and 8472 (UDP) between all machines.`
    : t`Open port 8443 (TCP) on the control plane, and 8472 (UDP) between all machines.`
}

const buildCheckStep = (machines: MachinePlan): HostlessStep => ({
  id: 'check',
  title: machines.machines.length === 1 ? t`Check the machine, as root` : t`Check each machine, as root`,
  commands: joinCommandLines(
    buildShellCommand('systemctl is-active', systemdUnit, 'kubelet'),
    buildShellCommand('ls', '/etc/vcluster'),
    buildShellCommand('swapon', ['--show']),
    buildShellCommand('sysctl', 'fs.inotify.max_user_watches'),
  ),
  result: t`it must be unused, and have no swap`,
  note: `${t`If a service is active or the folder exists, stop: the machine is in use.`} ${t`The swapon command must print nothing, and the inotify limit must be at least 524288.`} ${t`The machine needs systemd, iptables, a unique host name, and access to GitHub and ghcr.io.`} ${describeOpenPorts(machines)}`,
})

export const buildControlPlaneTokenCommand = (): PrintedCommand =>
  buildShellCommand(
    `${standaloneDataFolder}/bin/vcluster-cli token create`,
    ['--control-plane'],
    ['--expires', '1h'],
  )

function buildJoinSteps({ controlPlaneCount, workerCount }: MachinePlan): readonly HostlessStep[] {
  const result = t`prints the curl command for joining`
  const controlPlanesStep: HostlessStep = {
    id: 'join',
    title: t`Add the other ${controlPlaneCount - 1} control-plane machines`,
    commands: buildControlPlaneTokenCommand(),
    result,
    note: t`Run that line as root on one machine at a time, and wait until its node is Ready.`,
  }
  const workersStep: HostlessStep = {
    id: 'nodes',
    title: workerCount === 1 ? t`Add the worker` : t`Add ${workerCount} workers`,
    commands: buildWorkerTokenCommand(),
    result,
    note: t`Run that line as root on each worker. Keep it secret: anyone who has it can add a node.`,
  }
  return [...(controlPlaneCount > 1 ? [controlPlanesStep] : []), ...(workerCount > 0 ? [workersStep] : [])]
}

const buildConnectStep = (): HostlessStep => ({
  id: 'connect',
  title: t`Connect from your computer`,
  commands: joinCommandLines(
    buildShellCommand('scp', `root@MACHINE:${standaloneDataFolder}/kubeconfig.yaml`, '.'),
    buildShellCommand(
      'kubectl get',
      'nodes',
      ['--kubeconfig', 'kubeconfig.yaml'],
      ['--server', 'https://MACHINE:8443'],
    ),
  ),
  result: t`you should see the same nodes`,
  note: t`Replace MACHINE. If kubectl rejects the certificate, add that name to controlPlane.proxy.extraSANs.`,
})

/** Returns all steps from empty machines to a reachable cluster. */
export const buildStandaloneInstallSteps = (setup: HostlessInstallInput): readonly HostlessStep[] => [
  buildCheckStep(setup.machines),
  buildInstallStep(setup),
  ...buildJoinSteps(setup.machines),
  buildNodeCheckStep(setup.machines),
  buildConnectStep(),
]

/**
 * Upgrades by running the install script again. Inferred, not documented: the script replaces the binary, and
 * keeps data and settings.
 */
export const buildStandaloneUpgradeCommand = (
  name: string,
  chart: InstalledChart,
  file: ShellWord,
  ...options: readonly string[]
): PrintedCommand =>
  chainCommands(
    copySettings(file),
    runInstallScript(chart, '--vcluster-name', name, ...options),
    buildSystemctlCommand('restart'),
  )

/**
 * Returns the one values file that Standalone reads, and the step that creates it if the values are in
 * several.
 */
export function mergeStandaloneValuesFiles(
  file: ShellWord,
  laterFiles: readonly string[],
): { readonly file: ShellWord; readonly steps: ReturnType<InstallerOperations['apply']> } {
  if (laterFiles.length === 0) return { file, steps: [] }
  const text = t`Standalone reads only one file. Merge ${[formatShellWord(file), ...laterFiles].join(', ')} into merged.yaml.`
  return { file: 'merged.yaml', steps: [{ text, commands: [] }] }
}

export const standaloneOperations: InstallerOperations = {
  pauseAndResume: null,
  takesValuesFile: true,
  apply({ file, overridingValuesFiles = [] }) {
    const merged = mergeStandaloneValuesFiles(file, overridingValuesFiles)
    return [
      ...merged.steps,
      {
        text: t`Apply the changed values as root on each control-plane machine, one at a time.`,
        commands: [copySettings(merged.file), buildSystemctlCommand('restart')],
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
      commands: [runInstallScript(null, '--reset-only')],
    },
  ],
}
