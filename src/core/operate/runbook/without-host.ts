import { t } from '../../../i18n/index.ts'
import { describeMachineFailure, listMachineFailures } from '../../cluster/failures/machines.ts'
import { buildDockerDriverCommand } from '../../exchange/installers/docker/commands.ts'
import {
  standaloneDataFolder,
  buildControlPlaneTokenCommand,
  buildSystemctlCommand,
} from '../../exchange/installers/standalone/commands.ts'
import { tools } from '../../exchange/installers/tools.ts'
import { buildWorkerTokenCommand } from '../../exchange/installers/shared/commands.ts'
import { findHostlessInstaller } from '../../exchange/installers/shared/target.ts'
import { isAtLeast } from '../../text/formats/minor.ts'
import {
  buildShellCommand,
  markAsReadFile,
  markAsWrittenFile,
  shellQuote,
  requiredShellVariable,
} from '../../text/shell/command.ts'
import { buildDefaultInstaller } from '../../cluster/assumptions/assume.ts'
import type { MachinePlan } from '../../cluster/assumptions/machines.ts'
import { formatHostlessLogCommand } from '../../exchange/installers/shared/log-command.ts'
import { buildHostlessInstallSteps } from '../../exchange/installers/shared/hostless-install.ts'
import { buildFailFastSubshell, shellCode, wrapRawShellText } from '../../text/shell/compose.ts'
import type { RunbookInput } from './runbook-context.ts'
import {
  buildBackupNamePrompt,
  backupToRestoreVariable,
  buildRenameToBackupCommands,
  runWithWorkFolder,
  getWorkFilePath,
} from './stores/procedure.ts'
import { askForSnapshot, requireCompleteArchive } from './stores/snapshot-archive.ts'
import { requireSnapshot, type SnapshotCommands, buildTakeSnapshotBlocks } from './stores/snapshots.ts'
import { type RunbookBlock, type RunbookSection, convertToolStepsToBlocks, runbookBlock } from './write.ts'

// The runbook of a virtual cluster without a host cluster ("hostless"): Standalone, which runs as a service
// on Linux machines, or the Docker driver.

/** A cluster without a host cluster, and its version. */
export interface HostlessCluster extends Pick<RunbookInput, 'config' | 'catalog'> {
  readonly machines: MachinePlan
}

/**
 * Turns the expected result of an install step into a sentence, and appends its note. Returns undefined if
 * both are empty.
 */
function formatStepNote(result: string, note: string): string | undefined {
  const sentence = result === '' ? '' : `${result.charAt(0).toUpperCase()}${result.slice(1)}.`
  const text = [sentence, note].filter((part) => part !== '').join(' ')
  return text === '' ? undefined : text
}

function writeInstallSections({ config, catalog, machines }: HostlessCluster): readonly RunbookSection[] {
  const hostless = findHostlessInstaller(tools[machines.deploymentMode])
  if (config.release.isUpgrade || !hostless) return []
  return buildHostlessInstallSteps(hostless, config, catalog, 'values.yaml').map(
    ({ id, title, commands, result, note }) => ({
      id,
      title,
      blocks: [
        ...(id === 'install'
          ? [runbookBlock.text(t`Save this configuration as values.yaml in the current directory.`)]
          : []),
        runbookBlock.command(commands, formatStepNote(result, note)),
      ],
    }),
  )
}

/** Returns the snapshot commands of Standalone, which run as root on a control-plane machine. */
const createStandaloneSnapshots = (name: string): SnapshotCommands => ({
  name,
  hasStatus: true,
  showFailure: wrapRawShellText(formatHostlessLogCommand('standalone', name), { changeScope: 'nothing' }),
  run: (verb, url, ...options) => buildShellCommand(`vcluster ${verb}`, ['--standalone'], url, ...options),
})

/** Standalone and Docker both support snapshots since 0.34. */
const hasSnapshots = ({ catalog }: HostlessCluster): boolean => isAtLeast(catalog.minor, '0.34')

export function buildHostlessSnapshotBlocks(cluster: HostlessCluster): readonly RunbookBlock[] {
  const { name } = cluster.config.release
  if (!hasSnapshots(cluster))
    return [runbookBlock.warning(t`Snapshots need vCluster 0.34. Until then, keep all manifests in Git.`)]
  if (cluster.machines.deploymentMode === 'standalone')
    return [
      runbookBlock.text(t`Run this as root on a control-plane machine. The snapshot contains no volumes.`),
      ...buildTakeSnapshotBlocks(createStandaloneSnapshots(name)),
    ]
  const snapshot = getWorkFilePath('snapshot.tar.gz')
  return [
    runbookBlock.command(
      runWithWorkFolder(
        buildDockerDriverCommand('snapshot create', name, markAsWrittenFile(snapshot)),
        buildShellCommand('gzip -t', markAsReadFile(snapshot)),
        ...buildRenameToBackupCommands(cluster, snapshot, '.tar.gz'),
      ),
      t`The cluster stops meanwhile. After an interruption, it stays stopped until you resume it.`,
    ),
  ]
}

/** Returns the instructions to restore a snapshot; empty if the version has none. */
export function buildHostlessSnapshotRestore(cluster: HostlessCluster): readonly RunbookBlock[] {
  if (!hasSnapshots(cluster)) return []
  const { config, machines } = cluster
  const { name } = config.release
  if (machines.deploymentMode === 'docker')
    return [
      buildBackupNamePrompt(),
      runbookBlock.command(
        [
          buildShellCommand('gzip -t', markAsReadFile(requiredShellVariable('BACKUP'))),
          buildDockerDriverCommand(
            'restore',
            `${name}-restored`,
            markAsReadFile(requiredShellVariable('BACKUP')),
          ),
        ],
        t`You should get a second cluster with the state of the snapshot.`,
      ),
    ]
  const snapshots = createStandaloneSnapshots(name)
  // Without a host cluster, there is no syncer, whose mappings could prove that a snapshot is complete.
  const hasSyncerMappings = false
  return [
    runbookBlock.warning(t`A restore replaces everything that has changed since the snapshot.`),
    ...(machines.controlPlaneCount > 1
      ? [
          runbookBlock.text(
            t`First stop the service on the other control-plane machines. Afterwards, delete their nodes, move their ${standaloneDataFolder} away, and add them again one at a time.`,
          ),
        ]
      : []),
    runbookBlock.warning(
      t`The service starts again even if the restore fails, perhaps with an empty store. Back up the volumes of workloads first.`,
    ),
    askForSnapshot(),
    runbookBlock.command(
      buildFailFastSubshell(
        ...requireCompleteArchive(hasSyncerMappings),
        // `snapshot get` needs the API, and an interrupted restore leaves the service stopped. Source:
        // loft-sh/vcluster pkg/snapshot/request.go, pkg/cli/restore_helm.go at v0.36.1.
        shellCode`! ${buildSystemctlCommand('is-active')} || ${requireSnapshot(snapshots)}`,
        snapshots.run('restore', backupToRestoreVariable),
      ),
      t`It stops the service, restores and starts it. After an interruption, do not start the service: run the block again. If DNS fails afterwards, restart the service once more.`,
    ),
  ]
}

/** Warns that our description of an upgrade of Standalone or Docker is inferred. */
export const warnOfInferredUpgrade = ({
  deploymentMode,
}: Pick<MachinePlan, 'deploymentMode'>): RunbookBlock =>
  runbookBlock.warning(
    deploymentMode === 'docker'
      ? t`Inferred, not tested: an upgrade loses the data of local volumes, unless a Docker volume is mounted at /opt/local-path-provisioner.`
      : t`vCluster's manual does not describe an upgrade of Standalone, so these commands are inferred. Run them as root on one control-plane machine at a time, with the options of the installation.`,
  )

function writeChangeSections({ config, catalog, machines }: HostlessCluster): readonly RunbookSection[] {
  const { release } = config
  const installer = buildDefaultInstaller(machines.deploymentMode, release)
  const file = 'values.yaml'
  const change = { installer, release, chart: catalog, file, isPaused: false }
  return [
    {
      id: 'change',
      title: t`Change settings`,
      blocks: convertToolStepsToBlocks(tools[machines.deploymentMode].operations.apply(change)),
    },
    {
      id: 'upgrade',
      title: t`Upgrade`,
      blocks: [
        runbookBlock.text(
          t`Take a snapshot first. Upgrade one minor version at a time, and replace VERSION.`,
        ),
        warnOfInferredUpgrade(machines),
        runbookBlock.command(
          findHostlessInstaller(tools[installer.tool])?.buildUpgradeCommand(
            release.name,
            'VERSION',
            file,
            config.overrides,
          ) ?? [],
        ),
      ],
    },
  ]
}

function writeDockerSections({ config: { release } }: HostlessCluster): readonly RunbookSection[] {
  const { name } = release
  return [
    {
      id: 'operate',
      title: t`Stop, start and connect`,
      blocks: [
        runbookBlock.command(
          buildDockerDriverCommand('pause', name),
          t`The containers stop, and keep their data.`,
        ),
        runbookBlock.command([
          buildDockerDriverCommand('resume', name),
          buildDockerDriverCommand('connect', name),
        ]),
      ],
    },
    {
      id: 'logs',
      title: t`Read the log`,
      blocks: [
        runbookBlock.command(
          wrapRawShellText(formatHostlessLogCommand('docker', name), { changeScope: 'nothing' }),
        ),
      ],
    },
  ]
}

function writeStandaloneSections({
  config: { release },
  machines,
}: HostlessCluster): readonly RunbookSection[] {
  const rotate = buildShellCommand(
    `VCLUSTER_NAME=${shellQuote(release.name)} ${standaloneDataFolder}/bin/vcluster certs rotate`,
    ['--path', `${standaloneDataFolder}/pki`],
    ['--standalone'],
  )
  return [
    {
      id: 'scale',
      title: t`Add machines`,
      blocks: [
        runbookBlock.command(buildWorkerTokenCommand(), t`Run the printed line as root on the new worker.`),
        machines.store === 'sqlite'
          ? runbookBlock.text(t`With SQLite, there is only one control-plane machine.`)
          : runbookBlock.command(
              buildControlPlaneTokenCommand(),
              t`The same for a control-plane machine. Keep their number odd.`,
            ),
      ],
    },
    {
      id: 'logs',
      title: t`Read the log`,
      blocks: [
        runbookBlock.command(
          wrapRawShellText(formatHostlessLogCommand('standalone', release.name), { changeScope: 'nothing' }),
          t`If the service restarts every 5 seconds, the first error names the cause.`,
        ),
      ],
    },
    {
      id: 'certificates',
      title: t`Renew the certificates`,
      blocks: [
        runbookBlock.command(
          [buildSystemctlCommand('stop'), rotate, buildSystemctlCommand('start')],
          t`As root on each control-plane machine.`,
        ),
      ],
    },
  ]
}

function writeFailuresSection({ machines }: HostlessCluster): RunbookSection {
  const rows = listMachineFailures(machines).map(({ title, off: failedMachines }) => [
    title,
    ...describeMachineFailure(machines, failedMachines).map(({ text }) => text),
  ])
  return {
    id: 'failures',
    title: t`What happens if something fails`,
    blocks: [
      runbookBlock.table([t`What fails`, t`API`, t`Workloads`], rows),
      runbookBlock.text(t`Inferred, not measured.`),
    ],
  }
}

/** Returns all sections of the runbook. */
export function buildHostlessRunbookSections(cluster: HostlessCluster): readonly RunbookSection[] {
  const { deploymentMode } = cluster.machines
  const { release } = cluster.config
  const removalSteps = tools[deploymentMode].operations.remove({
    release,
    installer: buildDefaultInstaller(deploymentMode, release),
  })
  return [
    ...writeInstallSections(cluster),
    ...(deploymentMode === 'docker' ? writeDockerSections(cluster) : writeStandaloneSections(cluster)),
    { id: 'back-up', title: t`Back up`, blocks: buildHostlessSnapshotBlocks(cluster) },
    ...(hasSnapshots(cluster)
      ? [{ id: 'restore', title: t`Restore`, blocks: buildHostlessSnapshotRestore(cluster) }]
      : []),
    ...writeChangeSections(cluster),
    writeFailuresSection(cluster),
    {
      id: 'remove',
      title: t`Remove`,
      blocks: [runbookBlock.warning(t`This cannot be undone.`), ...convertToolStepsToBlocks(removalSteps)],
    },
  ]
}
