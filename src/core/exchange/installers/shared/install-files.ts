import { t } from '../../../../i18n/index.ts'
import type { Manifest } from '../../../chart/render/chart.ts'
import type { Config, InstallerDetails, Release } from '../../../config.ts'
import { formatCommandText, type ShellOption } from '../../../text/shell/command.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { type ChartVersionOrDetails, buildValuesFileOptions } from './commands.ts'
import {
  findNewEtcdMembers,
  formatPipeline,
  formatOneReplicaValuesFilter,
  buildReplicasOption,
  formatWaitForReadyReplicas,
} from './first-member.ts'
import { secretObjectsFile } from './private-files.ts'

// Builds the commands that install the downloaded files of a virtual cluster. Each tool, such as Helm or
// Flux, provides its `InstallCommands`. This file arranges them in one stage, or in two for embedded etcd
// with several members, whose first member must start alone.

/** The release to install, and the files that describe it. */
export interface InstallContext {
  readonly config: Pick<Config, 'release' | 'cluster' | 'overrides'>
  /** The version of the public chart, or the details of a chart, which may be the user's own package. */
  readonly chart: ChartVersionOrDetails
  /** The names of the downloaded files, in order. */
  readonly files: readonly string[]
  /** Options that pass the values instead of the values files, such as `--values -`. */
  readonly valuesOptions?: readonly ShellOption[]
  /**
   * An earlier step has created the namespace, because an object in it must exist before the installation.
   */
  readonly isNamespaceCreated?: boolean
  /** Lets Helm create the namespace, for which it needs rights outside the namespace even if that exists. */
  readonly usesCreateNamespaceFlag?: boolean
  /** The objects to install, if they are rendered yet. */
  readonly manifests: readonly Manifest[]
  /** Chains an installation of one stage with `&&`, which Windows PowerShell lacks. */
  readonly stopsAtError?: boolean
}

/** How a tool installs its files. */
export interface InstallCommands {
  /** The commands that come before the first stage, and read no values. */
  readonly prepare?: (context: InstallContext) => readonly string[]
  readonly install: (context: InstallContext) => readonly string[]
  /** Like `install`, but with 1 replica of the control plane: the first stage for embedded etcd. */
  readonly installFirstEtcdMember: (context: InstallContext) => readonly string[]
  /** The second stage, which scales to `count` replicas. If unset, `install` runs again as an upgrade. */
  readonly installAllEtcdMembers?: (context: InstallContext, count: number) => readonly string[]
  /** Lists the files that the commands use when no secrets are split off into another file. */
  readonly listDefaultFileNames: (installer: Pick<InstallerDetails, 'name'>) => readonly string[]
  readonly describeExpectedResult: () => string
  /** Whether the tool would take over an existing release of the same name, instead of rejecting the name. */
  readonly takesOverExistingRelease: (release: Release) => boolean
  /** The command waits for the pods, and then points kubectl to the virtual cluster. */
  readonly connectsAfterInstall?: true
  /** The tool may create the objects some time after its command. */
  readonly createsObjectsLater?: true
}

export const isValuesFile = (file: string): boolean => /\.(?:ya?ml|json)$/.test(file)

const getValuesOptions = ({ valuesOptions, files }: InstallContext): readonly ShellOption[] =>
  valuesOptions ?? buildValuesFileOptions(...files.filter(isValuesFile))

/**
 * Creates the install commands for tools that take values files and `--set`. `formatToolCommand` writes the
 * tool's command with the given values options.
 */
export const createValuesFileInstallCommands = (
  formatToolCommand: (context: InstallContext, values: readonly ShellOption[]) => string,
): Pick<InstallCommands, 'install' | 'installFirstEtcdMember' | 'listDefaultFileNames'> => ({
  listDefaultFileNames: () => ['values.yaml'],
  install: (context) => [formatToolCommand(context, getValuesOptions(context))],
  installFirstEtcdMember: (context) => [
    formatToolCommand(context, [...getValuesOptions(context), buildReplicasOption(context.chart, 1)]),
  ],
})

export const applyStdinCommand = formatCommandText('kubectl apply', ['--filename', '-'])

/** Lists the files to apply, without the file of Secrets, which an earlier step has applied. */
const listObjectFiles = ({ files }: InstallContext): readonly string[] =>
  files.filter((name) => name !== secretObjectsFile)

/**
 * Creates the install commands for tools whose values are in an object, such as a HelmRelease.
 * `listLaterCommands` returns commands that follow `kubectl apply`.
 */
export const createKubectlApplyInstallCommands = (
  listLaterCommands: (context: InstallContext) => readonly string[] = () => [],
): Omit<InstallCommands, 'describeExpectedResult'> => ({
  listDefaultFileNames: (installer) => [toYamlFileName(installer)],
  takesOverExistingRelease: () => true,
  install: (context) => [
    ...listObjectFiles(context).map((file) => formatCommandText('kubectl apply', ['--filename', file])),
    ...listLaterCommands(context),
  ],
  installFirstEtcdMember: (context) => [
    formatPipeline(formatOneReplicaValuesFilter(...listObjectFiles(context)), applyStdinCommand),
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
 * @param followsGit whether the tool may install files from Git. Committing the file too early would then
 *   start all members at once.
 */
export function buildInstallStages(
  toolCommands: InstallCommands,
  context: InstallContext,
  followsGit = false,
): readonly InstallStage[] {
  const etcdMembers = findNewEtcdMembers(context.manifests, context.config.release)
  const preparations = toolCommands.prepare?.(context) ?? []
  if (!etcdMembers) {
    const commands = [...preparations, ...toolCommands.install(context)].join(
      context.stopsAtError ? ' &&\n' : '\n',
    )
    return [{ commands, note: toolCommands.describeExpectedResult() }]
  }
  const { statefulSetRef, count: memberCount } = etcdMembers

  const firstStage = {
    commands: [...preparations, ...listFirstMemberCommands(toolCommands, context, statefulSetRef)].join('\n'),
    note: t`Starts one etcd member. Several that start at the same time may form separate clusters.`,
  }
  const joinCommands = listJoinCommands(toolCommands, context, statefulSetRef, memberCount)
  const joinNotes = [t`The other members join: ${memberCount} pods are ready.`]
  if (followsGit) joinNotes.push(t`If you commit the file, do so only after this step.`)
  return [firstStage, { commands: joinCommands.join('\n'), note: joinNotes.join(' ') }]
}

/** Lists the commands that install one etcd member, and wait until it is ready. */
function listFirstMemberCommands(
  toolCommands: InstallCommands,
  context: InstallContext,
  statefulSetRef: string,
): readonly string[] {
  const { namespace } = context.config.release
  const commands = [...toolCommands.installFirstEtcdMember(context)]
  if (toolCommands.createsObjectsLater) {
    commands.push(
      formatCommandText(
        'kubectl wait',
        statefulSetRef,
        ['--for', 'create'],
        ['--timeout', '5m'],
        ['--namespace', namespace],
      ),
    )
  }
  // A tool that connects has already waited for the pods.
  if (!toolCommands.connectsAfterInstall)
    commands.push(formatWaitForReadyReplicas(statefulSetRef, 1, namespace))
  return commands
}

/** Lists the commands that add the other etcd members, and wait until all are ready. */
function listJoinCommands(
  toolCommands: InstallCommands,
  context: InstallContext,
  statefulSetRef: string,
  memberCount: number,
): readonly string[] {
  const { config } = context
  const upgradeContext = {
    ...context,
    config: { ...config, release: { ...config.release, isUpgrade: true } },
  }
  const scaleCommands =
    toolCommands.installAllEtcdMembers?.(context, memberCount) ?? toolCommands.install(upgradeContext)
  // The first stage has pointed kubectl to the virtual cluster, but these commands are for the host cluster.
  if (toolCommands.connectsAfterInstall) return [formatCommandText('vcluster disconnect'), ...scaleCommands]
  return [...scaleCommands, formatWaitForReadyReplicas(statefulSetRef, memberCount, config.release.namespace)]
}

/** Joins the commands of all stages. */
export const formatInstallScript = (toolCommands: InstallCommands, context: InstallContext): string =>
  buildInstallStages(toolCommands, context)
    .map(({ commands }) => commands)
    .join('\n')
