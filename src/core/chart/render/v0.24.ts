import type { Container } from 'kubernetes-types/core/v1'
import { printAndParseInQuotes, isTruthyInGo, toGoStringOrEmpty } from '../../text/go/print.ts'
import {
  type NetworkParts,
  type RbacParts,
  type TemplateContext,
  type WorkloadParts,
  deriveOlderChart,
} from './context.ts'
import { formatControlPlaneImage, formatChartImage, buildBinaryCopyContainer } from './templates/container.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.25.ts'
import { createEgressPolicyTemplate } from './v0.30.ts'
import { needsCustomResources } from './v0.34.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.24, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The Service has no port for Istio yet.
const networkParts = { buildExtraServicePorts: () => [] } satisfies Partial<NetworkParts>

// The roles have no rules for Istio yet.
const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    istio: null,
    istioGrants: null,
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    customResourceDefinitions: grantRulesWhen(
      needsCustomResources,
      buildPolicyRule('apiextensions.k8s.io', ['customresourcedefinitions'], rbacVerbs.getListWatch),
    ),
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    { istio: null },
  ),
} satisfies Partial<RbacParts>

/** Chooses a component's image tag from its section below `controlPlane.distro.k8s`. */
export type ComponentTag = (context: TemplateContext, component: string) => string

const components = [
  {
    section: 'controllerManager',
    name: 'kube-controller-manager',
    binary: 'kube-controller-manager',
    enabled: 'controlPlane.distro.k8s.controllerManager.enabled',
  },
  {
    section: 'scheduler',
    name: 'kube-scheduler-manager',
    binary: 'kube-scheduler',
    enabled: 'controlPlane.advanced.virtualScheduler.enabled',
  },
  {
    section: 'apiServer',
    name: 'kube-apiserver',
    binary: 'kube-apiserver',
    enabled: 'controlPlane.distro.k8s.apiServer.enabled',
  },
] as const

/**
 * Creates the init containers with one image per Kubernetes component (`vcluster.k8s.initContainers`). These
 * images have no shell, so the control plane's own image runs first and provides the tool for copying.
 */
export const createComponentContainers =
  (chooseTag: ComponentTag) =>
  (context: TemplateContext): Container[] => [
    buildBinaryCopyContainer(context, 'k8s', {
      name: 'vcluster-copy',
      image: formatControlPlaneImage(context),
      command: ['/bin/sh'],
      args: ['-c', 'cp /vcluster /binaries/vcluster'],
      imagePullPolicy: context.getValue('controlPlane.statefulSet.imagePullPolicy'),
    }),
    ...components
      .filter(({ enabled }) => isTruthyInGo(context.getValue(enabled)))
      .map(({ section, name, binary }) => {
        const path = `controlPlane.distro.k8s.${section}`
        return buildBinaryCopyContainer(context, 'k8s', {
          name,
          image: printAndParseInQuotes(
            formatChartImage(context, `${path}.image`, chooseTag(context, section)),
          ),
          command: ['/binaries/vcluster'],
          args: ['cp', `/usr/local/bin/${binary}`, `/binaries/${binary}`],
          imagePullPolicy: context.getValue(`${path}.imagePullPolicy`),
        })
      }),
  ]

/**
 * Keeps a tag that the user has set. In place of the chart's default tag, it chooses the distribution's
 * version if that is set, and otherwise the host's (`vcluster.k8s.capabilities.version`).
 */
export const createHostVersionTagChooser =
  (defaultTag: string): ComponentTag =>
  (context, component) => {
    const version = context.getValue('controlPlane.distro.k8s.version')
    const configuredTag = context.getValue(`controlPlane.distro.k8s.${component}.image.tag`)
    if (configuredTag !== defaultTag) return toGoStringOrEmpty(configuredTag)
    return isTruthyInGo(version) ? toGoStringOrEmpty(version) : (readHostVersion(context) ?? defaultTag)
  }

/**
 * A chart version that starts with `test-` replaces the host's version, because upstream's unit tests cannot
 * set that.
 */
function readHostVersion({ chart, kubeVersion }: TemplateContext): string | undefined {
  const text = chart.version.startsWith('test-') ? chart.version.slice('test-'.length) : kubeVersion.version
  return /^v[0-9]+\.[0-9]+\.[0-9]+/.exec(text)?.[0]
}

// templates/_init-containers.tpl, _backingstore.tpl
const workloadParts = {
  backingStores: ['etcd.embedded', 'etcd.deploy', 'database.embedded', 'database.external'],
  buildKubernetesInitContainers: createComponentContainers(createHostVersionTagChooser('v1.32.1')),
} satisfies Partial<WorkloadParts>

/** Chart 0.24, as changes to 0.25. */
export const chart = deriveOlderChart(newer, {
  templates: { 'networkpolicy.yaml': createEgressPolicyTemplate(() => []) },
  versionSpecific: { ...networkParts, ...rbacParts, ...workloadParts },
})
