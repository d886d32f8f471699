import { t } from '../../../../i18n/index.ts'
import type { Config } from '../../../config.ts'
import { planMachines } from '../../../cluster/assumptions/machines.ts'
import { usesFips } from '../../../cluster/topology/fips.ts'
import { listEnabledProFeatures } from '../../../cluster/topology/pro-features.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { InstalledChart } from './commands.ts'
import { type DownloadFormat, type DownloadInput } from './target.ts'
import type { HostlessInstaller, HostlessStep } from './hostless-step.ts'
import { buildDownloadValues } from './download-values.ts'

// Installs a virtual cluster that has no host cluster ("hostless"): Standalone on Linux machines, or the
// Docker driver.

/**
 * Returns the install steps. The given deployment mode is used even if the values of the config suggest
 * another.
 */
export function buildHostlessInstallSteps(
  { deploymentMode, buildSteps }: HostlessInstaller,
  config: Pick<Config, 'chart' | 'cluster' | 'release' | 'overrides'>,
  chart: InstalledChart,
  file: string | null,
): readonly HostlessStep[] {
  // Without `previous`, the running release, only the tool decides on the deployment mode.
  const machines = planMachines({
    ...config,
    cluster: { ...config.cluster, previous: null, tool: deploymentMode },
  })
  const minor = parseMinorNumber(config.chart) ?? 0
  const isLicensed = listEnabledProFeatures({ values: config.overrides, chartMinor: minor }).length > 0
  const isFips = usesFips(config.overrides)
  return machines
    ? buildSteps({ name: config.release.name, chart, machines, isLicensed, isFips, valuesFileName: file })
    : []
}

/**
 * Returns the install script and the values file. Secrets are not split off, because Standalone and Docker
 * read a single file.
 */
export function buildHostlessFiles(
  install: HostlessInstaller,
  scriptName: string,
  input: DownloadInput,
  note: string,
): ReturnType<DownloadFormat['buildFiles']> {
  const { config, catalog, view } = input
  const [valuesFile] = buildDownloadValues({ ...input, secrets: null }).files
  const commands = config.release.isUpgrade
    ? install.buildUpgradeCommand(config.release.name, catalog, valuesFile.name, config.overrides)
    : buildHostlessInstallSteps(install, config, catalog, valuesFile.name).find(({ id }) => id === 'install')
        ?.commands
  const [rejection] = view.helmRejections
  return {
    ok: true,
    files: [{ name: scriptName, text: `${commands?.text ?? ''}\n`, language: 'shell' }, valuesFile],
    notes: [...(rejection ? [t`vCluster rejects these values: ${rejection.message}`] : []), note],
  }
}
