import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { parseDnsLabel } from '../../../text/formats/names.ts'
import type { JsonObject } from '../../../text/json.ts'
import { isPathPrefix, splitDottedPath, read } from '../../../text/values/tree.ts'
import { parseCustomResourceGroup } from '../../startup-validation/index.ts'
import {
  buildInitManifestExample,
  type InitObject,
  listInitManifests,
  listInitObjects,
  initManifestPaths,
  containsTextFilledLater,
} from './parse-init-manifests.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { isFeatureEnabled } from '../workloads/host-sync.ts'
import type { Rule, RuleContext } from '../../engine/rule.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// At startup, the control plane applies the "init manifests" of the values in the virtual cluster, and then
// installs the charts that the values list. These rules check that the namespaces and
// CustomResourceDefinitions that the manifests need exist by then.

/** Returns the API group of an object, which is empty for the core group. */
const readApiGroup = ({ apiVersion }: InitObject): string => /^([a-z0-9.-]+)\//.exec(apiVersion)?.[1] ?? ''

/**
 * Matches the API groups of Kubernetes itself, such as `apps`, `networking.k8s.io` and the empty core group.
 */
const builtInGroupPattern =
  /^(?:|apps|autoscaling|batch|extensions|policy|(?:admissionregistration|apiextensions|apiregistration|authentication|(?:rbac\.)?authorization|certificates|coordination|discovery|events|(?:flowcontrol|internal)\.apiserver|networking|node|resource|scheduling|storage|storagemigration)\.k8s\.io)$/

/** vCluster installs the definitions of each of these API groups if one of the listed features is on. */
const featureGroups: Readonly<Record<string, readonly string[]>> = {
  'cert-manager.io': ['integrations.certManager'],
  'external-secrets.io': ['integrations.externalSecrets'],
  'networking.istio.io': ['integrations.istio'],
  'kubevirt.io': ['integrations.kubeVirt'],
  'metallb.io': ['deploy.metallb'],
  'snapshot.storage.k8s.io': [
    'sync.toHost.volumeSnapshots',
    'sync.toHost.volumeSnapshotContents',
    'sync.fromHost.volumeSnapshotClasses',
    'deploy.volumeSnapshotController',
  ],
  'gateway.networking.k8s.io': [
    'sync.fromHost.gateways',
    'sync.fromHost.gatewayClasses',
    ...['', '.httpRoutes', '.tlsRoutes', '.gateways'].map((kind) => `sync.toHost.gatewayApi${kind}`),
  ],
}

const listGroupsDefinedByManifests = (values: JsonObject): readonly string[] =>
  listInitObjects(values)
    .filter(({ kind }) => kind === 'CustomResourceDefinition' || kind === 'APIService')
    .map(({ object }) => read.string(object, ['spec', 'group']))

/** Lists the API groups of the custom resources that vCluster defines itself. */
function listGroupsDefinedByVcluster(values: JsonObject): readonly string[] {
  const syncedGroups = ['sync.toHost', 'sync.fromHost', 'experimental.proxy']
    .flatMap((section) => Object.entries(read.object(values, splitDottedPath(`${section}.customResources`))))
    .filter(([, resource]) => read.isTrue(resource, ['enabled']))
    .map(([key]) => parseCustomResourceGroup(key))
  const groupsOfFeatures = Object.entries(featureGroups)
    .filter(([, features]) => features.some((feature) => isFeatureEnabled(values, feature)))
    .map(([group]) => group)
  return [...syncedGroups, ...groupsOfFeatures]
}

/** Finds the first custom resource whose kind is not defined before the charts are installed. */
function findObjectWithUndefinedKind(values: JsonObject): InitObject | undefined {
  const definedGroups = new Set([
    ...listGroupsDefinedByVcluster(values),
    ...listGroupsDefinedByManifests(values),
  ])
  return listInitObjects(values).find(
    (object) => !builtInGroupPattern.test(readApiGroup(object)) && !definedGroups.has(readApiGroup(object)),
  )
}

const hasCharts = (values: JsonObject): boolean => read.list(values, initManifestPaths.helm).length > 0

/** With these settings, other programs or closed-source code may create namespaces and definitions. */
const providerPaths = [
  'deploy',
  'experimental.genericSync',
  'external',
  'integrations',
  'platform',
  'plugin',
  'plugins',
  'privateNodes',
  'sync.toHost.namespaces',
].map(splitDottedPath)

/**
 * A missing namespace or definition is only a warning if something that we cannot see may provide it, such as
 * an earlier installation of a chart. Otherwise it is an error.
 */
function rateMissingDependency(context: RuleContext): 'error' | 'warning' {
  const { values, overrides, placeholderPaths } = context
  const sections = [...providerPaths, ['sync'], ['experimental']]
  const mayComeFromElsewhere =
    context.runningCluster !== null ||
    context.hasVclusterPlatform === true ||
    hasCharts(values) ||
    resolveDistro(values, context.chartMinor) !== 'k8s' ||
    providerPaths.some((path) => Object.keys(read.object(overrides, path)).length > 0)
  if (mayComeFromElsewhere) return 'warning'

  // Another tool fills in placeholders later, which may enable a provider.
  const hasUnknownSettings = placeholderPaths.some((path) =>
    sections.some((section) => isPathPrefix(section, path) || isPathPrefix(path, section)),
  )
  if (hasUnknownSettings) return 'warning'

  const hasUnreadManifests = listInitManifests(values).some(
    ({ mayHaveUnreadObjects, errorMessage }) => mayHaveUnreadObjects || errorMessage !== null,
  )
  if (hasUnreadManifests) return 'warning'

  const hasUnknownObjects = listInitObjects(values).some(
    ({ kind, name, mayBeChangedByTemplate }) =>
      mayBeChangedByTemplate ||
      (containsTextFilledLater(name) && ['Namespace', 'CustomResourceDefinition'].includes(kind)),
  )
  return hasUnknownObjects ? 'warning' : 'error'
}

const systemNamespaces = ['default', 'kube-system', 'kube-public', 'kube-node-lease']

/**
 * Kubernetes ignores the namespace of a cluster-scoped object, so only kinds that are known to have one
 * count.
 */
const namespacedKinds = new Set(
  `ConfigMap CronJob DaemonSet Deployment Endpoints EndpointSlice HorizontalPodAutoscaler Ingress Job Lease LimitRange NetworkPolicy
  PersistentVolumeClaim Pod PodDisruptionBudget ReplicaSet ResourceQuota Role RoleBinding Secret Service ServiceAccount StatefulSet`.split(
    /\s+/,
  ),
)

/**
 * Returns the objects that are applied before their namespace exists, and the namespaces that exist after all
 * manifests are applied.
 */
function analyseNamespaces(values: JsonObject) {
  const allNamespaces = new Set(systemNamespaces)
  const prematureObjects: InitObject[] = []
  for (const object of listInitObjects(values)) {
    const isNamespaced = namespacedKinds.has(object.kind) && builtInGroupPattern.test(readApiGroup(object))
    if (object.kind === 'Namespace') allNamespaces.add(object.name)
    else if (isNamespaced && parseDnsLabel(object.namespace).ok && !allNamespaces.has(object.namespace))
      prematureObjects.push(object)
  }
  return { prematureObjects, allNamespaces }
}

const buildManifest = (apiVersion: string, kind: string, name = 'own'): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n`
const buildNamespace = (name: string): string => buildManifest('v1', 'Namespace', name)
const buildSecret = (name: string): string => `${buildManifest('v1', 'Secret')}  namespace: ${name}\n`
const issuer = buildManifest('cert-manager.io/v1', 'ClusterIssuer')
const certManagerCharts = [{ chart: { name: 'cert-manager', repo: 'https://charts.jetstack.io' } }]
const definition = `${buildManifest('apiextensions.k8s.io/v1', 'CustomResourceDefinition')}spec:\n  group: cert-manager.io\n`
const manifestsExample = (...documents: readonly string[]) =>
  buildInitManifestExample({ manifests: documents.join('---\n') })
const startupSource = 'loft-sh/vcluster pkg/controllers/deploy/start.go@v0.36.1'

export const initNeedRules: readonly Rule[] = [
  {
    id: 'manifests-before-charts',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    title: 'Manifests are applied before the charts',
    why: 'A kind that a chart defines is still unknown in a new virtual cluster. The manifests fail and the charts are never installed; from 0.22, the control plane exits.',
    docs: [startupSource, 'loft-sh/vcluster issue 834'],
    check({ values }) {
      const object = hasCharts(values) ? findObjectWithUndefinedKind(values) : undefined
      if (!object) return []
      const message = t`A new virtual cluster will fail at startup, because the kind ${formatValueForMessage(object.kind)} at line ${object.line} of this text does not exist yet. Move the object to a chart at the end of the list.`
      return [{ paths: [object.path], message }]
    },
    examples: {
      bad: [
        buildInitManifestExample({ helm: certManagerCharts, manifests: issuer }),
        buildInitManifestExample({ helm: certManagerCharts, manifestsTemplate: issuer }),
      ],
      good: [
        buildInitManifestExample({
          helm: certManagerCharts,
          manifests: buildManifest('rbac.authorization.k8s.io/v1', 'ClusterRole'),
        }),
        buildInitManifestExample({ helm: certManagerCharts, manifests: `${definition}---\n${issuer}` }),
        {
          chart: '0.36',
          ...buildInitManifestExample(
            { helm: certManagerCharts, manifests: issuer },
            { integrations: { certManager: { enabled: true } } },
          ),
        },
      ],
    },
  },
  {
    id: 'manifest-kind-undefined',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: rateMissingDependency,
    title: 'A manifest has no CustomResourceDefinition',
    why: 'A virtual cluster does not have the custom resources of its host cluster. On an unknown kind, the control plane exits; before 0.22, it retries forever.',
    docs: [startupSource],
    check({ values }) {
      const object = hasCharts(values) ? undefined : findObjectWithUndefinedKind(values)
      // k3s and k0s bring their own definitions for these groups.
      if (!object || /\.(?:cattle|k0sproject)\.io$/.test(readApiGroup(object))) return []
      const message = t`A new virtual cluster will fail at startup unless something defines ${formatValueForMessage(object.kind)} of ${formatValueForMessage(readApiGroup(object))} (line ${object.line} of this text). Add its definition, or apply the object later.`
      return [{ paths: [object.path], message }]
    },
    examples: {
      bad: [manifestsExample(issuer)],
      good: [manifestsExample(definition, issuer), manifestsExample(buildNamespace('shop'))],
    },
  },
  {
    id: 'manifest-namespace-missing',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: rateMissingDependency,
    title: 'The namespace of a manifest is missing',
    why: 'The manifests are applied before any chart creates its namespace. Without the namespace, the control plane exits; before 0.22, it retries forever.',
    docs: [startupSource],
    check({ values, overridesAsWritten = values }) {
      const { prematureObjects, allNamespaces } = analyseNamespaces(values)
      const objectsWithoutNamespace = prematureObjects.filter(
        (object) => !allNamespaces.has(object.namespace),
      )
      const [firstObject] = objectsWithoutNamespace
      if (!firstObject) return []
      const namespaceManifests = [...new Set(objectsWithoutNamespace.map((object) => object.namespace))].map(
        buildNamespace,
      )
      const existingText = read.string(overridesAsWritten, initManifestPaths.manifests).replace(/^---\n/, '')
      const text = [...namespaceManifests, existingText].filter(Boolean).join('---\n')
      return [
        {
          paths: [firstObject.path],
          message: t`A new virtual cluster will fail at startup unless the namespace ${firstObject.namespace} exists (line ${firstObject.line} of this text). Add it to the manifests.`,
          fix: fix.toConfirm(t`Add the missing namespaces`, editValue.set(initManifestPaths.manifests, text)),
        },
      ]
    },
    examples: {
      bad: [
        manifestsExample(buildSecret('shop'), buildSecret('billing')),
        buildInitManifestExample({ helm: certManagerCharts, manifestsTemplate: buildSecret('shop') }),
      ],
      good: [
        manifestsExample(
          buildNamespace('shop'),
          buildSecret('shop'),
          buildSecret('kube-system'),
          buildSecret('${TEAM}'),
        ),
        manifestsExample(
          `${buildManifest('rbac.authorization.k8s.io/v1', 'ClusterRole')}  namespace: shop\n`,
        ),
      ],
    },
  },
  {
    id: 'manifest-needs-restart',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    versions: { from: '0.22' },
    title: 'The manifests need a second start',
    why: 'All kinds are looked up first, and the objects are then created in order. The control plane exits on a failure, and succeeds after its restart.',
    docs: [startupSource, 'loft-sh/vcluster pkg/util/applier/direct.go@v0.36.1'],
    check({ values }) {
      const { prematureObjects, allNamespaces } = analyseNamespaces(values)
      const definedGroups = new Set(listGroupsDefinedByManifests(values))
      const object =
        prematureObjects.find((item) => allNamespaces.has(item.namespace)) ??
        listInitObjects(values).find(
          (item) => readApiGroup(item) !== '' && definedGroups.has(readApiGroup(item)),
        )
      if (!object) return []
      const message = t`A new control plane usually exits once, because the namespace or definition for the ${formatValueForMessage(object.kind)} at line ${object.line} of this text does not exist yet.`
      return [{ paths: [object.path], message }]
    },
    examples: {
      bad: [
        manifestsExample(definition, issuer),
        manifestsExample(buildSecret('shop'), buildNamespace('shop')),
      ],
      good: [manifestsExample(definition, buildNamespace('shop'), buildSecret('shop'))],
    },
  },
]
