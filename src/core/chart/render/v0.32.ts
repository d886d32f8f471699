import type { VolumeMount, EnvVar } from 'kubernetes-types/core/v1'
import { isTruthyInGo, printAndParseInQuotes } from '../../text/go/print.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { toYaml } from '../../text/go/to-yaml.ts'
import {
  type TemplateContext,
  type NetworkParts,
  type RbacParts,
  type ChartDistro,
  HelmError,
  type WorkloadParts,
  deriveOlderChart,
} from './context.ts'
import {
  formatChartImage,
  buildControlPlaneUserEnv as newerUserEnv,
  k8sDistro,
  buildBinaryCopyContainer,
} from './templates/container.ts'
import { emulateUnquotedValue, emulateToYaml } from './templates/helm-idioms.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.33.ts'
import { whenTruthy, whenAny, alwaysTrue, whenAll } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.32, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

/** Checks whether the distribution is plain Kubernetes, whose components can be configured separately. */
export const usesK8sDistro = (context: TemplateContext): boolean =>
  context.versionSpecific.getDistroName(context) === 'k8s'

// Selectors have the release name without quotes, and some metrics exist only with the k8s distribution.

const hasScheduler = whenAny(
  whenTruthy('controlPlane.distro.k8s.scheduler.enabled'),
  whenTruthy('controlPlane.advanced.virtualScheduler.enabled'),
)

const networkParts = {
  getSelectorReleaseName: (context) => emulateUnquotedValue(context.release.name),
  metricsEndpoints: {
    apiserver: { path: '/metrics', isServed: alwaysTrue },
    'controller-manager': { path: '/controller-manager/metrics', isServed: usesK8sDistro },
    scheduler: { path: '/scheduler/metrics', isServed: whenAll(usesK8sDistro, hasScheduler) },
  },
  namedTemplates: {
    ...newer.versionSpecific.namedTemplates,
    'vcluster.distro': (context) => context.versionSpecific.getDistroName(context),
  },
} satisfies Partial<NetworkParts>

// `controlPlane.distro.k8s.scheduler` counts only if the k8s distribution is in use.

const hasK8sScheduler = whenAll(
  (context) => context.versionSpecific.getDistroName(context) === 'k8s',
  whenTruthy('controlPlane.distro.k8s.scheduler.enabled'),
)
const needsSchedulerRules = whenAny(
  hasK8sScheduler,
  whenTruthy('controlPlane.advanced.virtualScheduler.enabled'),
  whenTruthy('sync.toHost.pods.hybridScheduling.enabled'),
)

const rbacParts = {
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    scheduler: grantRulesWhen(
      needsSchedulerRules,
      buildPolicyRule(
        'storage.k8s.io',
        ['storageclasses', 'csinodes', 'csidrivers', 'csistoragecapacities'],
        rbacVerbs.getWatchList,
      ),
    ),
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    { scheduler: hasK8sScheduler },
  ),
} satisfies Partial<RbacParts>

/**
 * Creates a function that returns the enabled distribution, or Kubernetes if there is none
 * (`vcluster.distro`).
 * @throws TemplateError if several are enabled
 */
export const createDistroChooser =
  (distros: readonly ChartDistro[]) =>
  (context: TemplateContext): ChartDistro => {
    const enabledDistros = distros.filter(({ name }) =>
      isTruthyInGo(context.getValue(`controlPlane.distro.${name}.enabled`)),
    )
    if (enabledDistros.length > 1)
      throw new HelmError(
        'fail',
        `only one distro can be enabled, not ${enabledDistros.map(({ name }) => name).join(' and ')}`,
        ['controlPlane', 'distro'],
      )
    return enabledDistros[0] ?? k8sDistro
  }

interface SingleBinary {
  readonly name: ChartDistro['name']
  /** Path of the binary in the distribution's image. */
  readonly binary: string
  /** An empty volume that the distribution needs. */
  readonly scratch: VolumeMount
}

/** Defines a distribution with a single binary, which an init container copies. */
export const defineSingleBinaryDistro = ({ name, binary, scratch }: SingleBinary): ChartDistro => ({
  name,
  buildInitContainers: (context) => {
    const section = `controlPlane.distro.${name}`
    return [
      buildBinaryCopyContainer(context, name, {
        name: 'vcluster',
        image: printAndParseInQuotes(
          formatChartImage(context, `${section}.image`, context.getValue(`${section}.image.tag`)),
        ),
        command: ['/bin/sh'],
        args: ['-c', `cp ${binary} /binaries/${name}`],
        imagePullPolicy: context.getValue(`${section}.imagePullPolicy`),
      }),
    ]
  },
  emptyDirMounts: [scratch],
})

/** `vcluster.k3s.initContainers` */
export const k3sDistro = defineSingleBinaryDistro({
  name: 'k3s',
  binary: '/bin/k3s',
  scratch: { name: 'k3s-config', mountPath: '/etc/rancher' },
})

/**
 * Builds the user's environment variables. If the distribution has none of its own, the chart prints a blank
 * line after them, which matters if the last value ends with several newlines.
 */
function buildUserEnv(context: TemplateContext): readonly EnvVar[] {
  const section = `controlPlane.distro.${context.versionSpecific.chooseDistro(context).name}`
  const env = context.getValue('controlPlane.statefulSet.env')
  if (!isTruthyInGo(env) || isTruthyInGo(context.getValue(`${section}.env`))) return newerUserEnv(context)
  const text = toYaml(env)
  // `|+` starts a block scalar that keeps its trailing newlines, so the blank line becomes part of it.
  const keepsTrailingNewlines = text.includes('+\n')
  return emulateToYaml(keepsTrailingNewlines ? fromYaml(`${text}\n\n`) : env)
}

// k3s exists as a second distribution, and several labels have the release name without quotes.
const workloadParts = {
  chooseDistro: createDistroChooser([k3sDistro, k8sDistro]),
  buildUserEnv,
  placesWithUnquotedReleaseName: ['workload', 'pods', 'etcd'],
} satisfies Partial<WorkloadParts>

/** Chart 0.32, as changes to 0.33. */
export const chart = deriveOlderChart(newer, {
  templates: {},
  versionSpecific: { ...networkParts, ...rbacParts, ...workloadParts },
})
