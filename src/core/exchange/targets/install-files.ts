import { t } from '../../../i18n/index.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import type { Config, Installer, Release } from '../../config.ts'
import { commandText, type Option } from '../../text/shell/command.ts'
import { objectFile } from '../../tool-names.ts'
import { type InstalledChart, valuesFiles } from './commands.ts'
import { newMembers, pipedText, printOneReplica, replicasOption, waitForMembers } from './first-member.ts'
import { secretObjectsFile } from './private-files.ts'

/** What is installed, and where. */
export interface InstallPlace {
  readonly config: Pick<Config, 'release' | 'cluster' | 'overrides'>
  /** The chart version, or the facts of a chart that may be the user's own. */
  readonly chart: InstalledChart
  /** Names of the target's files, in order. */
  readonly files: readonly string[]
  /** Options that pass the values, if it is not with the values files. */
  readonly values?: readonly Option[]
  /** The namespace exists, because something in it must exist first. */
  readonly hasNamespace?: boolean
  /** The objects to install, if they are rendered yet. */
  readonly manifests: readonly Manifest[]
}

/** How a tool installs its files. */
export interface InstallCommands {
  readonly install: (installation: InstallPlace) => readonly string[]
  /** The same with one replica of the control plane. */
  readonly installOne: (installation: InstallPlace) => readonly string[]
  /** Adds the other replicas, if that is not the same as an upgrade. */
  readonly installAll?: (installation: InstallPlace, count: number) => readonly string[]
  /** The files that the commands use, unless secrets are in a separate one. */
  readonly usualFiles: (installer: Pick<Installer, 'name'>) => readonly string[]
  readonly note: () => string
  /** Whether it would take over an existing release of the same name, instead of rejecting it. */
  readonly takesOver: (release: Release) => boolean
  /** The command waits for the pods, and then points kubectl to the virtual cluster. */
  readonly connects?: true
  /** The tool may create the objects some time after its command. */
  readonly isLate?: true
}

export const isValuesFile = (file: string): boolean => file.endsWith('values.yaml')

const valuesOf = ({ values, files }: InstallPlace): readonly Option[] =>
  values ?? valuesFiles(...files.filter(isValuesFile))

/** Tools with a values file, for which an option sets the number of replicas. */
export const byValues = (
  print: (installation: InstallPlace, values: readonly Option[]) => string,
): Pick<InstallCommands, 'install' | 'installOne' | 'usualFiles'> => ({
  usualFiles: () => ['values.yaml'],
  install: (installation) => [print(installation, valuesOf(installation))],
  installOne: (installation) => [
    print(installation, [...valuesOf(installation), replicasOption(installation.chart, 1)]),
  ],
})

export const applyInput = commandText('kubectl apply', ['--filename', '-'])

/** An earlier step has applied the Secrets. */
const objectFiles = ({ files }: InstallPlace): readonly string[] =>
  files.filter((name) => name !== secretObjectsFile)

/** Tools with an object that contains the values. */
export const byObjects = (
  after: (installation: InstallPlace) => readonly string[] = () => [],
): Omit<InstallCommands, 'note'> => ({
  usualFiles: (installer) => [objectFile(installer)],
  takesOver: () => true,
  install: (installation) => [
    ...objectFiles(installation).map((file) => commandText('kubectl apply', ['--filename', file])),
    ...after(installation),
  ],
  installOne: (installation) => [
    pipedText(printOneReplica('values', ...objectFiles(installation)), applyInput),
    ...after(installation),
  ],
})

/** A part of an installation: commands for a POSIX shell, without a final newline, and the expected result. */
export interface InstallStage {
  readonly commands: string
  readonly note: string
}

/**
 * The other members of embedded etcd join when the first one is ready.
 * @param followsGit the tool may install what is committed
 */
export function installStages(
  commands: InstallCommands,
  installation: InstallPlace,
  followsGit = false,
): readonly InstallStage[] {
  const members = newMembers(installation.manifests, installation.config.release)
  const { install, installOne, installAll, note, isLate, connects: isConnected } = commands
  if (!members) return [{ commands: install(installation).join('\n'), note: note() }]
  const { config } = installation
  const { namespace } = config.release
  const existing = { ...installation, config: { ...config, release: { ...config.release, isUpgrade: true } } }
  const created = commandText(
    'kubectl wait',
    members.ref,
    ['--for', 'create'],
    ['--timeout', '5m'],
    ['--namespace', namespace],
  )
  const ready = (count: number): readonly string[] =>
    isConnected ? [] : [waitForMembers(members.ref, count, namespace)]
  return [
    {
      commands: [...installOne(installation), ...(isLate ? [created] : []), ...ready(1)].join('\n'),
      note: t`Starts one etcd member. Several that start at the same time may form separate clusters.`,
    },
    {
      commands: [
        ...(isConnected ? [commandText('vcluster disconnect')] : []),
        ...(installAll?.(installation, members.count) ?? install(existing)),
        ...ready(members.count),
      ].join('\n'),
      note: [
        t`The other members join: ${members.count} pods are ready.`,
        ...(followsGit ? [t`If you commit the file, do so only after this step.`] : []),
      ].join(' '),
    },
  ]
}

/** The commands of all stages. */
export const installCommands = (install: InstallCommands, installation: InstallPlace): string =>
  installStages(install, installation)
    .map(({ commands }) => commands)
    .join('\n')
