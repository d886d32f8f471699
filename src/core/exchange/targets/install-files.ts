import { t } from '../../../i18n/index.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import type { Config, Release } from '../../config.ts'
import { commandText, type Option } from '../../text/shell/command.ts'
import { applicationOf, argoCommand } from '../installers/argo-cd/application.ts'
import { terraformOverride } from '../installers/terraform/install.ts'
import { applyCommands, kustomizeCommands } from './apply.ts'
import {
  chartParts,
  createCommand,
  helmWith,
  type InstalledChart,
  notConnected,
  valuesFiles,
} from './commands.ts'
import { newMembers, pipedText, printOneReplica, replicasOption, waitForMembers } from './first-member.ts'
import { owningObject } from './owner.ts'
import { placed } from './own-registry.ts'
import { objectFile } from './tool-targets.ts'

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
interface FileInstaller {
  readonly install: (installation: InstallPlace) => readonly string[]
  /** The same with one replica of the control plane. */
  readonly installOne: (installation: InstallPlace) => readonly string[]
  /** Adds the other replicas, if that is not the same as an upgrade. */
  readonly installAll?: (installation: InstallPlace, count: number) => readonly string[]
  readonly note: string
  /** The tool may create the objects some time after its command. */
  readonly isLate?: true
}

const isValues = (file: string): boolean => file.endsWith('values.yaml')

const valuesOf = ({ values, files }: InstallPlace): readonly Option[] =>
  values ?? valuesFiles(...files.filter(isValues))

/** Tools with a values file, for which an option sets the number of replicas. */
const byValues = (
  print: (installation: InstallPlace, values: readonly Option[]) => string,
): Pick<FileInstaller, 'install' | 'installOne'> => ({
  install: (installation) => [print(installation, valuesOf(installation))],
  installOne: (installation) => [
    print(installation, [...valuesOf(installation), replicasOption(installation.chart, 1)]),
  ],
})

const fromInput = commandText('kubectl apply', ['--filename', '-'])

/** Tools with an object that contains the values. */
const byObjects = (
  after: (installation: InstallPlace) => readonly string[] = () => [],
): Pick<FileInstaller, 'install' | 'installOne'> => ({
  install: (installation) => [
    ...installation.files.map((file) => commandText('kubectl apply', ['--filename', file])),
    ...after(installation),
  ],
  installOne: (installation) => [
    pipedText(printOneReplica('values', ...installation.files), fromInput),
    ...after(installation),
  ],
})

const withoutHelm = (): string => t`Helm does not manage objects that you apply manually.`

/** Commands that apply objects create the namespace, unless the release is an upgrade. */
const releaseIn = ({ config, hasNamespace = false }: InstallPlace): Release => ({
  ...config.release,
  isUpgrade: config.release.isUpgrade || hasNamespace,
})

const applyObjects = (installation: InstallPlace, files: readonly string[]): readonly string[] =>
  applyCommands(
    releaseIn(installation),
    installation.manifests.flatMap(({ object }) => (object ? [object] : [])),
    files.map((file) => ['--filename', file]),
    commandText,
  )

/** Rendered objects. `print` writes them with one replica. */
const byHand = (
  named: (files: readonly string[]) => readonly string[],
  print: (files: readonly string[]) => readonly string[],
): FileInstaller => ({
  install: (installation) => applyObjects(installation, named(installation.files)),
  installOne(installation) {
    const commands = applyObjects(installation, ['-'])
    return [...commands.slice(0, -1), pipedText(...print(installation.files), commands.at(-1) ?? '')]
  },
  note: withoutHelm(),
})

/** The folder of the target with one file per object. */
const folder = 'manifests/'

/** By target ID. */
const installers: Readonly<Record<string, () => FileInstaller>> & { readonly helm: () => FileInstaller } = {
  helm: () => ({
    ...byValues(({ config, chart }, values) => helmWith(config.release, placed(config, chart), values).text),
    // The command may have read the values from its input, which is gone.
    installAll: ({ config, chart }, count) => [
      commandText(
        'helm upgrade',
        config.release.name,
        ...chartParts(placed(config, chart)),
        ['--reuse-values'],
        replicasOption(chart, count),
        ['--namespace', config.release.namespace],
      ),
    ],
    note: t`Helm prints “STATUS: deployed” and does not wait for the pods.`,
  }),
  vcluster: () => ({
    ...byValues(
      ({ config, chart }, values) => createCommand(config.release, chart, values, [notConnected]).text,
    ),
    note: t`The CLI installs the chart and does not wait for the pods.`,
  }),
  platform: () => ({
    ...byValues(
      ({ config, chart }, values) =>
        createCommand(config.release, chart, values, [['--driver', 'platform']]).text,
    ),
    note: t`The platform installs it. The CLI waits, then points kubectl to the new cluster.`,
  }),
  argocd: () => ({
    ...byObjects(({ config }) => [argoCommand(applicationOf(config), 'sync').text]),
    note: t`If another Application creates this one, sync that one instead of applying the file.`,
  }),
  flux: () => ({
    ...byObjects(),
    note: t`Flux installs it within minutes.`,
    isLate: true,
  }),
  terraform: () => ({
    install: () => [commandText('terraform init'), commandText('terraform apply')],
    installOne: ({ files, chart }) => [
      terraformOverride.write(files.filter(isValues), chart),
      commandText('terraform init'),
      commandText('terraform apply'),
      terraformOverride.remove(),
    ],
    note: t`Terraform shows a plan, asks for confirmation and waits for the pods.`,
  }),
  kustomize: () => ({
    install: (installation) => kustomizeCommands(releaseIn(installation), commandText),
    installOne: (installation) => [
      ...kustomizeCommands(releaseIn(installation), commandText).slice(0, -1),
      pipedText(commandText('kubectl kustomize', '.'), printOneReplica('manifests'), fromInput),
    ],
    note: withoutHelm(),
  }),
  manifests: () =>
    byHand(
      (files) => files,
      (files) => [printOneReplica('manifests', ...files)],
    ),
  'manifest-files': () =>
    byHand(
      () => [folder],
      () => [
        // Without a separator, the objects would become one.
        commandText('awk', 'FNR == 1 {print "---"} 1', { shell: `${folder}*.yaml` }),
        printOneReplica('manifests'),
      ],
    ),
  'cluster-api': () => ({
    ...byObjects(),
    note: t`Requires the vCluster provider in this cluster, which installs the chart.`,
    isLate: true,
  }),
}

const installerFor = (target: string): FileInstaller =>
  ((Object.hasOwn(installers, target) ? installers[target] : undefined) ?? installers.helm)()

/** Waits until a tool has created an object. */
const waitForObject = (target: string, ref: string, namespace: string): readonly string[] =>
  installerFor(target).isLate
    ? [commandText('kubectl wait', ref, ['--for', 'create'], ['--timeout', '5m'], ['--namespace', namespace])]
    : []

/** Whether the command waits for the pods, and then points kubectl to the virtual cluster. */
export const connects = (target: string): boolean => target === 'platform'

/** A part of an installation: commands for a POSIX shell, without a final newline, and the expected result. */
export interface InstallStage {
  readonly commands: string
  readonly note: string
}

/**
 * Installs the files of a target, or those of Helm if the target has none. The other members of embedded etcd join when the first one is
 * ready.
 */
export function installStages(target: string, installation: InstallPlace): readonly InstallStage[] {
  const members = newMembers(installation.manifests, installation.config.release)
  const { install, installOne, installAll, note } = installerFor(target)
  if (!members) return [{ commands: install(installation).join('\n'), note }]
  const { config } = installation
  const { namespace } = config.release
  const existing = { ...installation, config: { ...config, release: { ...config.release, isUpgrade: true } } }
  const isConnected = connects(target)
  const ready = (count: number): readonly string[] =>
    isConnected ? [] : [waitForMembers(members.ref, count, namespace)]
  return [
    {
      commands: [
        ...installOne(installation),
        ...waitForObject(target, members.ref, namespace),
        ...ready(1),
      ].join('\n'),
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
        ...(target === 'argocd' || target === 'flux'
          ? [t`If you commit the file, do so only after this step.`]
          : []),
      ].join(' '),
    },
  ]
}

/** The files that a target's commands use, unless secrets are in a separate one. */
export function usualFiles(target: string, config: InstallPlace['config']): readonly string[] {
  if (target === 'argocd') return [objectFile(applicationOf(config))]
  if (target === 'flux') return [objectFile(owningObject(config, 'flux', config.release))]
  return [target === 'manifests' || target === 'cluster-api' ? objectFile(config.release) : 'values.yaml']
}

/** The commands of all stages. */
export const installCommands = (target: string, installation: InstallPlace): string =>
  installStages(target, installation)
    .map(({ commands }) => commands)
    .join('\n')
