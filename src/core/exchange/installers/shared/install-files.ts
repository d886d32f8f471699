import { t } from '../../../../i18n/index.ts'
import type { Manifest } from '../../../chart/render/chart.ts'
import type { Config, Installer, Release } from '../../../config.ts'
import { formatCommand, type Option } from '../../../text/shell/command.ts'
import { toObjectFileName } from '../../../tool-names.ts'
import { type InstalledChart, buildValuesFileOptions } from './commands.ts'
import {
  findNewEtcdMembers,
  formatPipeline,
  formatOneReplicaFilter,
  buildReplicasOption,
  formatWaitForMembers,
} from './first-member.ts'
import { secretObjectsFile } from './private-files.ts'

// Builds the commands that install the downloaded files of a virtual cluster. Each tool provides its
// `InstallCommands`, and this file arranges them in one or two stages.

/** The release to install, and the files that describe it. */
export interface InstallContext {
  readonly config: Pick<Config, 'release' | 'cluster' | 'overrides'>
  /** The version of the public chart, or the details of a chart, which may be the user's own package. */
  readonly chart: InstalledChart
  /** The names of the downloaded files, in order. */
  readonly files: readonly string[]
  /** Options that pass the values instead of the values files, such as `--values -`. */
  readonly values?: readonly Option[]
  /**
   * An earlier step has created the namespace, because an object in it must exist before the installation.
   */
  readonly hasNamespace?: boolean
  /** The objects to install, if they are rendered yet. */
  readonly manifests: readonly Manifest[]
}

/** How a tool installs its files. */
export interface InstallCommands {
  readonly install: (context: InstallContext) => readonly string[]
  /** Like `install`, but with 1 replica of the control plane: the first stage for embedded etcd. */
  readonly installFirstMember: (context: InstallContext) => readonly string[]
  /** The second stage, which scales to `count` replicas. If unset, `install` runs again as an upgrade. */
  readonly installAllMembers?: (context: InstallContext, count: number) => readonly string[]
  /** Lists the files that the commands use when no secrets are split off into another file. */
  readonly usualFiles: (installer: Pick<Installer, 'name'>) => readonly string[]
  readonly note: () => string
  /** Whether the tool would take over an existing release of the same name, instead of rejecting the name. */
  readonly takesOver: (release: Release) => boolean
  /** The command waits for the pods, and then points kubectl to the virtual cluster. */
  readonly connects?: true
  /** The tool may create the objects some time after its command. */
  readonly createsObjectsLater?: true
}

export const isValuesFile = (file: string): boolean => file.endsWith('values.yaml')

const getValuesOptions = ({ values, files }: InstallContext): readonly Option[] =>
  values ?? buildValuesFileOptions(...files.filter(isValuesFile))

/**
 * Creates the install commands for tools that take values files and `--set`. `formatToolCommand` writes the
 * tool's command with the given values options.
 */
export const createValuesInstall = (
  formatToolCommand: (context: InstallContext, values: readonly Option[]) => string,
): Pick<InstallCommands, 'install' | 'installFirstMember' | 'usualFiles'> => ({
  usualFiles: () => ['values.yaml'],
  install: (context) => [formatToolCommand(context, getValuesOptions(context))],
  installFirstMember: (context) => [
    formatToolCommand(context, [...getValuesOptions(context), buildReplicasOption(context.chart, 1)]),
  ],
})

export const applyStdinCommand = formatCommand('kubectl apply', ['--filename', '-'])

/** Lists the files to apply, without the file of Secrets, which an earlier step has applied. */
const listObjectFiles = ({ files }: InstallContext): readonly string[] =>
  files.filter((name) => name !== secretObjectsFile)

/**
 * Creates the install commands for tools whose values are in an object, such as a HelmRelease.
 * `listLaterCommands` returns commands that follow `kubectl apply`.
 */
export const createObjectInstall = (
  listLaterCommands: (context: InstallContext) => readonly string[] = () => [],
): Omit<InstallCommands, 'note'> => ({
  usualFiles: (installer) => [toObjectFileName(installer)],
  takesOver: () => true,
  install: (context) => [
    ...listObjectFiles(context).map((file) => formatCommand('kubectl apply', ['--filename', file])),
    ...listLaterCommands(context),
  ],
  installFirstMember: (context) => [
    formatPipeline(formatOneReplicaFilter('values', ...listObjectFiles(context)), applyStdinCommand),
    ...listLaterCommands(context),
  ],
})

/**
 * A part of an installation: commands for a POSIX shell, without a final newline, and the expected result.
 */
export interface InstallStage {
  readonly commands: string
  readonly note: string
}

/**
 * Returns the stages of an installation: usually one, but two for several members of embedded etcd, where the
 * others join once the first is ready.
 * @param followsGit whether the tool may install what is committed, so that the commit must wait for the last
 *   stage
 */
export function buildInstallStages(
  installer: InstallCommands,
  context: InstallContext,
  followsGit = false,
): readonly InstallStage[] {
  const etcdMembers = findNewEtcdMembers(context.manifests, context.config.release)
  if (!etcdMembers) return [{ commands: installer.install(context).join('\n'), note: installer.note() }]
  const { ref: statefulSet, count: memberCount } = etcdMembers

  const firstStage = {
    commands: listFirstMemberCommands(installer, context, statefulSet).join('\n'),
    note: t`Starts one etcd member. Several that start at the same time may form separate clusters.`,
  }
  const joinCommands = listJoinCommands(installer, context, statefulSet, memberCount)
  const joinNotes = [t`The other members join: ${memberCount} pods are ready.`]
  if (followsGit) joinNotes.push(t`If you commit the file, do so only after this step.`)
  return [firstStage, { commands: joinCommands.join('\n'), note: joinNotes.join(' ') }]
}

/** Lists the commands that install one etcd member, and wait until it is ready. */
function listFirstMemberCommands(
  installer: InstallCommands,
  context: InstallContext,
  statefulSet: string,
): readonly string[] {
  const { namespace } = context.config.release
  const commands = [...installer.installFirstMember(context)]
  if (installer.createsObjectsLater) {
    commands.push(
      formatCommand(
        'kubectl wait',
        statefulSet,
        ['--for', 'create'],
        ['--timeout', '5m'],
        ['--namespace', namespace],
      ),
    )
  }
  // A tool that connects has already waited for the pods.
  if (!installer.connects) commands.push(formatWaitForMembers(statefulSet, 1, namespace))
  return commands
}

/** Lists the commands that add the other etcd members, and wait until all are ready. */
function listJoinCommands(
  installer: InstallCommands,
  context: InstallContext,
  statefulSet: string,
  memberCount: number,
): readonly string[] {
  const { config } = context
  const upgradeContext = {
    ...context,
    config: { ...config, release: { ...config.release, isUpgrade: true } },
  }
  const scaleCommands =
    installer.installAllMembers?.(context, memberCount) ?? installer.install(upgradeContext)
  // The first stage has pointed kubectl to the virtual cluster, but these commands are for the host cluster.
  if (installer.connects) return [formatCommand('vcluster disconnect'), ...scaleCommands]
  return [...scaleCommands, formatWaitForMembers(statefulSet, memberCount, config.release.namespace)]
}

/** Joins the commands of all stages. */
export const formatInstallScript = (installer: InstallCommands, context: InstallContext): string =>
  buildInstallStages(installer, context)
    .map(({ commands }) => commands)
    .join('\n')
