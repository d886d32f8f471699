import { t } from '../../../../i18n/index.ts'
import type { Config } from '../../../config.ts'
import { planMachines } from '../../../cluster/assumptions/machines.ts'
import { usesFips } from '../../../cluster/topology/images/fips.ts'
import { listEnabledProFeatures } from '../../../cluster/topology/pro-features.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { ChartVersionOrDetails } from './commands.ts'
import { type DownloadFormat, type DownloadInput } from './target.ts'
import type { HostlessInstaller, HostlessStep } from './hostless-step.ts'
import { buildDownloadValues } from './download-values.ts'

// Installs a virtual cluster that has no host cluster ("hostless"): Standalone on Linux machines, or the
// Docker driver.

/**
 * Returns the install steps for the deployment mode of the given installer, even if the config suggests
 * another mode.
 * @param valuesFileName null if the user pastes the values instead of saving a file
 */
export function buildHostlessInstallSteps(
  { deploymentMode, buildSteps }: HostlessInstaller,
  config: Pick<Config, 'chart' | 'cluster' | 'release' | 'overrides'>,
  chart: ChartVersionOrDetails,
  valuesFileName: string | null,
): readonly HostlessStep[] {
  // `planMachines` works out the deployment mode from the config, so it gets a copy that forces this mode.
  // `tool` is the ID of the installer, and each deployment mode has an installer with the same ID. The
  // running release (`previous`) is cleared, because it would take precedence over the installer.
  const clusterInThisMode = { ...config.cluster, previous: null, tool: deploymentMode }
  const machines = planMachines({ ...config, cluster: clusterInThisMode })
  // Only a config with a host cluster has no machines, so this test merely narrows the type.
  if (!machines) return []
  // A chart version that cannot be parsed counts as older than all others.
  const chartMinor = parseMinorNumber(config.chart) ?? 0
  const needsLicence = listEnabledProFeatures({ values: config.overrides, chartMinor }).length > 0
  const isFips = usesFips(config.overrides)
  return buildSteps({
    name: config.release.name,
    chart,
    machines,
    needsLicence,
    isFips,
    valuesFileName,
  })
}

/**
 * Returns the install script and the values file. Secrets are not split off, because Standalone and Docker
 * read a single file.
 */
export function buildHostlessFiles(
  installer: HostlessInstaller,
  scriptName: string,
  input: DownloadInput,
  usageNote: string,
): ReturnType<DownloadFormat['buildFiles']> {
  // `secrets` lists the settings to move into a private file. With null, they all stay in the values file.
  const [valuesFile] = buildDownloadValues({ ...input, secrets: null }).files
  const script = formatInstallOrUpgrade(installer, input, valuesFile.name)
  const notes: string[] = []
  const [rejection] = input.view.helmRejections
  if (rejection) notes.push(t`vCluster rejects these values: ${rejection.message}`)
  notes.push(usageNote)
  return {
    ok: true,
    files: [{ name: scriptName, text: `${script}\n`, language: 'shell' }, valuesFile],
    notes,
  }
}

function formatInstallOrUpgrade(
  installer: HostlessInstaller,
  { config, catalog }: DownloadInput,
  valuesFileName: string,
): string {
  // The catalog of a chart has all the details that the commands need, such as the version.
  const chart: ChartVersionOrDetails = catalog
  if (config.release.isUpgrade) {
    return installer.buildUpgradeCommand(config.release.name, chart, valuesFileName, config.overrides).text
  }
  const steps = buildHostlessInstallSteps(installer, config, chart, valuesFileName)
  // The script only installs the cluster on one machine. The other steps, such as checking that machine,
  // adding more machines and connecting, are left to the user.
  const installStep = steps.find(({ id }) => id === 'install')
  return installStep?.commands.text ?? ''
}
