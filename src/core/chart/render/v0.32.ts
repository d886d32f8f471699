import type { EnvVar } from 'kubernetes-types/core/v1'
import { isTruthyInGo } from '../../text/go/print.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { toYaml } from '../../text/go/to-yaml.ts'
import type { Json } from '../../text/json.ts'
import { type TemplateContext, deriveOlderChart } from './context.ts'
import { whenTruthy, whenAny, alwaysTrue, whenAll } from './templates/conditions.ts'
import { buildControlPlaneUserEnv, k8sDistro } from './templates/container.ts'
import { emulateUnquotedValue, emulateToYaml } from './templates/helm-idioms.ts'
import { chooseEnabledDistro, k3sDistro, usesK8sDistro } from './templates/older-distros.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newerChart } from './v0.33.ts'

// The Helm templates of vCluster chart 0.32, written as their differences from chart 0.33. The main one is
// that it offers k3s as a second Kubernetes distribution, besides plain Kubernetes ("k8s").

const newerParts = newerChart.versionSpecific

const whenK8sSchedulerEnabled = whenTruthy('controlPlane.distro.k8s.scheduler.enabled')
const whenVirtualSchedulerEnabled = whenTruthy('controlPlane.advanced.virtualScheduler.enabled')

/**
 * The scheduler setting below `controlPlane.distro.k8s` has no effect with k3s, so the RBAC conditions below
 * also check the distribution.
 */
const whenK8sSchedulerRuns = whenAll(usesK8sDistro, whenK8sSchedulerEnabled)

const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  schedulerStorage: grantRulesWhen(
    whenAny(
      whenK8sSchedulerRuns,
      whenVirtualSchedulerEnabled,
      whenTruthy('sync.toHost.pods.hybridScheduling.enabled'),
    ),
    buildPolicyRule(
      'storage.k8s.io',
      ['storageclasses', 'csinodes', 'csidrivers', 'csistoragecapacities'],
      rbacVerbs.getWatchList,
    ),
  ),
})

const conditionsNeedingClusterRole = replaceRemoveOrInsertEntries(newerParts.conditionsNeedingClusterRole, {
  k8sDistroScheduler: whenK8sSchedulerRuns,
})

/** With k3s, the ServiceMonitor reads only the metrics of the API server. */
const metricsEndpoints = {
  apiserver: { path: '/metrics', isServed: alwaysTrue },
  'controller-manager': { path: '/controller-manager/metrics', isServed: usesK8sDistro },
  scheduler: {
    path: '/scheduler/metrics',
    isServed: whenAll(usesK8sDistro, whenAny(whenK8sSchedulerEnabled, whenVirtualSchedulerEnabled)),
  },
}

export const chart = deriveOlderChart(newerChart, {
  versionSpecific: {
    chooseDistro: (context) => chooseEnabledDistro(context, [k3sDistro, k8sDistro]),
    clusterRoleRules,
    conditionsNeedingClusterRole,
    metricsEndpoints,
    // Strings in the values can include one more Helm helper, which prints the name of the distribution.
    namedTemplates: {
      ...newerParts.namedTemplates,
      'vcluster.distro': (context) => context.versionSpecific.getDistroName(context),
    },
    buildUserEnv,
    // Several selectors and labels have the release name without quotes, so a name like `123` becomes a
    // number.
    getSelectorReleaseName: (context) => emulateUnquotedValue(context.release.name),
    placesWithUnquotedReleaseName: ['workload', 'pods', 'etcd'],
  },
})

/**
 * Builds the environment variables that the user has set for the control plane and for the distribution. If
 * there are none for the distribution, chart 0.32 prints a blank line in their place.
 */
function buildUserEnv(context: TemplateContext): readonly EnvVar[] {
  const distroName = context.versionSpecific.chooseDistro(context).name
  const controlPlaneEnv = context.getValue('controlPlane.statefulSet.env')
  const isFollowedByBlankLine =
    isTruthyInGo(controlPlaneEnv) && !isTruthyInGo(context.getValue(`controlPlane.distro.${distroName}.env`))
  return isFollowedByBlankLine ? emulateTrailingBlankLine(controlPlaneEnv) : buildControlPlaneUserEnv(context)
}

/**
 * Returns the variables as YAML reads them if a blank line follows. That matters only if the last value ends
 * with several newlines: such a value is printed as a block that keeps its trailing newlines, and so it gains
 * one more.
 */
function emulateTrailingBlankLine(env: Json | undefined): readonly EnvVar[] {
  const envYaml = toYaml(env)
  // The first line of such a block ends with a plus sign, as in `value: |+`.
  const mayKeepTrailingNewlines = envYaml.includes('+\n')
  return emulateToYaml(mayKeepTrailingNewlines ? fromYaml(`${envYaml}\n\n`) : env)
}
