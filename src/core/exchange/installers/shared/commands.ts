import type { Catalog } from '../../../chart/catalog/catalog.ts'
import type { Release } from '../../../config.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  type CommandPart,
  markAsReadFile,
  type ShellOption,
  type ShellWord,
} from '../../../text/shell/command.ts'
import { resolveInstaller } from '../../../cluster/assumptions/assume.ts'
import { installerTraitsById } from '../../../tool-names.ts'

// Builds the commands of Helm and the vCluster CLI that several installers share.

/**
 * Without a driver, the CLI uses the one that was chosen last: after "vcluster use driver docker", it would
 * ignore the namespace and act on a Docker cluster (loft-sh/vcluster cmd/vclusterctl/cmd/create.go).
 */
export const helmDriverOption: ShellOption = ['--driver', 'helm']

/** Builds the command that points kubectl to a release's virtual cluster, or runs another command in it. */
export function buildConnectCommand(
  config: Parameters<typeof resolveInstaller>[0],
  ...parts: readonly CommandPart[]
): PrintedCommand {
  const { name, namespace } = config.release
  const driver: ShellOption = [
    '--driver',
    installerTraitsById[resolveInstaller(config).tool].cliDriver ?? 'helm',
  ]
  return buildShellCommand('vcluster connect', name, ['--namespace', namespace], driver, ...parts)
}

/** The public chart repository (vCluster documentation, "Deploy vCluster"). */
export const chartSource = { repository: 'https://charts.loft.sh', chart: 'vcluster' } as const

/**
 * The chart to install: either just a version of the public vCluster chart, or an object with details. In
 * that object, `own` has the name and version of a chart package that the user has provided.
 */
export type InstalledChart =
  | string
  | (Partial<Pick<Catalog, 'userChart'>> & {
      readonly chartVersion: ShellWord
      /** Folder of the chart in an OCI registry; the public repository if missing. */
      readonly folder?: string | null
    })

export const getInstalledChartVersion = (chart: InstalledChart): ShellWord =>
  typeof chart === 'string' ? chart : chart.chartVersion

/** Returns the options that pass values files; later ones win. */
export const buildValuesFileOptions = (...files: readonly ShellWord[]): readonly ShellOption[] =>
  files.map((file) => ['--values', markAsReadFile(file)] as const)

/**
 * Builds the command that installs or upgrades a release of a chart version, or of the user's own chart, with
 * values files (default: `values.yaml`; later ones win).
 */
export const buildHelmCommand = (
  release: Release,
  chart: InstalledChart,
  ...files: readonly ShellWord[]
): PrintedCommand =>
  buildHelmCommandWithOptions(
    release,
    chart,
    buildValuesFileOptions(...(files.length > 0 ? files : ['values.yaml'])),
  )

/**
 * Works like `buildHelmCommand`, with any options for the values. A new release never replaces an existing
 * one: `helm install` rejects a name that is in use.
 *
 * Without `--reset-values`, Helm keeps all old values if the files contain none (helm/helm
 * pkg/action/upgrade.go, `reuseValues`), so an upgrade back to the chart defaults would change nothing.
 */
export const buildHelmCommandWithOptions = (
  release: Release,
  chart: InstalledChart,
  values: readonly ShellOption[],
): PrintedCommand =>
  release.isUpgrade
    ? buildShellCommand('helm upgrade --install', ...buildUpgradeArguments(release, chart, values))
    : buildShellCommand(
        'helm install',
        release.name,
        ...buildChartArguments(chart),
        ['--namespace', release.namespace],
        ['--create-namespace'],
        ...values,
      )

const buildUpgradeArguments = (
  release: Release,
  chart: InstalledChart,
  values: readonly ShellOption[],
): readonly CommandPart[] => [
  release.name,
  ...buildChartArguments(chart),
  ...values,
  ['--reset-values'],
  ['--namespace', release.namespace],
]

/**
 * Changes a release that must exist: with `--install`, a wrong name would create an empty virtual cluster.
 */
export const buildHelmUpgradeCommand = (
  release: Release,
  chart: InstalledChart,
  ...files: readonly ShellWord[]
): PrintedCommand =>
  buildShellCommand(
    'helm upgrade',
    ...buildUpgradeArguments(release, chart, buildValuesFileOptions(...files)),
  )

/** Returns the chart, its version and its repository, as Helm expects them. */
export function buildChartArguments(chart: InstalledChart): readonly (string | ShellOption)[] {
  const details: Exclude<InstalledChart, string> = typeof chart === 'string' ? { chartVersion: chart } : chart
  const { chartVersion, userChart: ownChart, folder } = details
  if (ownChart) return [`./${ownChart.name}-${ownChart.version}.tgz`]
  const version: ShellOption = ['--version', chartVersion]
  return folder
    ? [`${folder}/${chartSource.chart}`, version]
    : [chartSource.chart, version, ['--repo', chartSource.repository]]
}

/**
 * Without this option, `vcluster create` does not reject a name that is in use: it connects to that virtual
 * cluster as if it had created it. After an upgrade, it would switch the kubectl context, and may never exit
 * (loft-sh/vcluster pkg/cli/create_helm.go@v0.20.0,v0.36.1).
 */
export const noConnectOption: ShellOption = ['--connect', 'false']

/** Builds `vcluster create` with any options for the values. */
export const buildVclusterCreateCommand = (
  { name, namespace, isUpgrade }: Release,
  chart: InstalledChart,
  values: readonly ShellOption[],
  options: readonly ShellOption[],
): PrintedCommand =>
  buildShellCommand(
    'vcluster create',
    name,
    ['--namespace', namespace],
    ...options,
    ['--chart-version', getInstalledChartVersion(chart)],
    ...values,
    ...(isUpgrade ? [['--upgrade'] as const] : []),
    ...(options.some(([option]) => option === '--driver') ? [] : [helmDriverOption]),
  )

export const buildWorkerTokenCommand = (): PrintedCommand =>
  buildShellCommand('vcluster token create', ['--expires', '1h'])
