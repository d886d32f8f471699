import { t } from '../../../i18n/index.ts'
import type { DeploymentMode } from '../../cluster/topology/without-host.ts'
import type { Config } from '../../config.ts'
import { machinesOf } from '../../cluster/assumptions/machines.ts'
import { usesFips } from '../../cluster/topology/fips.ts'
import { proFeaturesInUse } from '../../cluster/topology/pro-features.ts'
import { minorOf } from '../../text/formats/minor.ts'
import { dockerSteps, keepFile } from '../installers/docker/commands.ts'
import { settingsFile, standaloneSteps } from '../installers/standalone/commands.ts'
import type { InstalledChart } from './commands.ts'
import { type Target, type TargetInput, targetValues } from './target.ts'
import { upgradeCommand } from './tools.ts'
import type { HostlessStep } from './hostless-step.ts'

/** Whether a target or tool needs no host cluster. */
export const isDeploymentMode = (id: string): id is DeploymentMode => id === 'standalone' || id === 'docker'

/** The steps that install a config in this deployment mode, whatever its values show. */
export function hostlessInstallSteps(
  deploymentMode: DeploymentMode,
  config: Pick<Config, 'chart' | 'cluster' | 'release' | 'overrides'>,
  chart: InstalledChart,
  file: string | null,
): readonly HostlessStep[] {
  const machines = machinesOf({
    ...config,
    cluster: { ...config.cluster, previous: null, tool: deploymentMode },
  })
  const steps = deploymentMode === 'docker' ? dockerSteps : standaloneSteps
  const isLicensed =
    proFeaturesInUse({ values: config.overrides, minor: minorOf(config.chart) ?? 0 }).length > 0
  const isFips = usesFips(config.overrides)
  return machines ? steps({ name: config.release.name, chart, machines, isLicensed, isFips, file }) : []
}

/** Both modes read a single file. */
function filesFor(
  deploymentMode: DeploymentMode,
  script: string,
  input: TargetInput,
  note: string,
): ReturnType<Target['files']> {
  const { config, catalog, view } = input
  const [values] = targetValues({ ...input, secrets: null }).files
  const commands = config.release.isUpgrade
    ? upgradeCommand({ tool: deploymentMode }, config.release, catalog, values.name, config.overrides)
    : hostlessInstallSteps(deploymentMode, config, catalog, values.name).find(({ id }) => id === 'install')
        ?.commands
  const [rejection] = view.rejections
  return {
    ok: true,
    files: [{ name: script, text: `${commands?.text ?? ''}\n`, language: 'shell' }, values],
    notes: [...(rejection ? [t`vCluster rejects these values: ${rejection.message}`] : []), note],
  }
}

/** The install script of Standalone, for the first control-plane machine. */
export const standaloneTarget: Target = {
  id: 'standalone',
  title: 'Standalone',
  get description() {
    return t`A script that runs vCluster directly on Linux machines, without a host cluster.`
  },
  files: (input) =>
    filesFor(
      'standalone',
      'standalone-install.sh',
      input,
      t`Run it as root on the machine, which keeps the values in ${settingsFile}.`,
    ),
}

/** `vcluster create` with the Docker driver. */
export const docker: Target = {
  id: 'docker',
  title: 'Docker',
  get description() {
    return t`One command of the vCluster CLI, which runs the cluster in containers on your computer.`
  },
  files: (input) => filesFor('docker', 'docker-create.sh', input, keepFile()),
}
