import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { parseDnsLabel } from '../../../text/formats/names.ts'
import type { JsonObject } from '../../../text/json.ts'
import { isPathPrefix, splitDottedPath, read } from '../../../text/values/tree.ts'
import {
  findCustomResourceDefinedInManifests,
  findDefiningDistro,
  findInitObjectWithUndefinedKind,
  isInKubernetesApiGroup,
  readInitObjectApiGroup,
} from './init-api-groups.ts'
import {
  buildInitManifestExample,
  type InitObject,
  listInitManifests,
  listInitObjects,
  initManifestPaths,
  containsMaskedPlaceholder,
} from './parse-init-manifests.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { toShortText } from '../../engine/wording.ts'

// At startup, the control plane applies the "init manifests" of the values in the virtual cluster, and then
// installs the charts that the values list. These rules check that the namespaces and
// CustomResourceDefinitions that the manifests need exist by then.
//
// A "placeholder" is text such as `${TEAM}`, which another tool fills in before the values are used.

/** These settings start other programs or closed-source code, which may create namespaces and definitions. */
const addOnPaths = [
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

const systemNamespaces = ['default', 'kube-system', 'kube-public', 'kube-node-lease']

/**
 * The kinds that are known to have a namespace. Other kinds are not checked, because Kubernetes ignores the
 * namespace of a cluster-scoped object.
 */
const namespacedKinds = new Set([
  'ConfigMap',
  'CronJob',
  'DaemonSet',
  'Deployment',
  'Endpoints',
  'EndpointSlice',
  'HorizontalPodAutoscaler',
  'Ingress',
  'Job',
  'Lease',
  'LimitRange',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'Pod',
  'PodDisruptionBudget',
  'ReplicaSet',
  'ResourceQuota',
  'Role',
  'RoleBinding',
  'Secret',
  'Service',
  'ServiceAccount',
  'StatefulSet',
])

const startupSource = 'loft-sh/vcluster pkg/controllers/deploy/start.go@v0.36.1'

const exampleIssuer = buildMinimalManifest('cert-manager.io/v1', 'ClusterIssuer')
const exampleIssuerDefinition = `${buildMinimalManifest('apiextensions.k8s.io/v1', 'CustomResourceDefinition')}spec:\n  group: cert-manager.io\n`
const exampleCharts = [{ chart: { name: 'cert-manager', repo: 'https://charts.jetstack.io' } }]

export const initManifestDependencyRules: readonly Rule[] = [
  {
    id: 'manifests-before-charts',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    title: 'Manifests are applied before the charts',
    why: 'A kind that a chart defines is still unknown in a new virtual cluster. The manifests fail and the charts are never installed; from 0.22, the control plane exits.',
    docs: [startupSource, 'loft-sh/vcluster issue 834'],
    check({ values, chartMinor }) {
      // Without charts, the rule `manifest-kind-undefined` reports the object instead.
      if (!hasInitCharts(values)) return []
      const object = findInitObjectWithUndefinedKind(values, chartMinor)
      if (!object) return []
      if (findDefiningDistro(object) === 'k3s') return [reportK3sObject(object)]
      const message = t`A new virtual cluster will fail at startup, because the kind ${toShortText(object.kind)} at line ${object.line} of this text does not exist yet. Move the object to a chart at the end of the list.`
      return [{ paths: [object.path], message }]
    },
    examples: {
      bad: [
        buildInitManifestExample({ helm: exampleCharts, manifests: exampleIssuer }),
        buildInitManifestExample({ helm: exampleCharts, manifestsTemplate: exampleIssuer }),
      ],
      good: [
        buildInitManifestExample({
          helm: exampleCharts,
          manifests: buildMinimalManifest('rbac.authorization.k8s.io/v1', 'ClusterRole'),
        }),
        buildInitManifestExample({
          helm: exampleCharts,
          manifests: `${exampleIssuerDefinition}---\n${exampleIssuer}`,
        }),
        {
          chart: '0.36',
          ...buildInitManifestExample(
            { helm: exampleCharts, manifests: exampleIssuer },
            { integrations: { certManager: { enabled: true } } },
          ),
        },
      ],
    },
  },
  {
    id: 'manifest-kind-undefined',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: getMissingDependencySeverity,
    stops: 'api',
    title: 'A manifest has no CustomResourceDefinition',
    why: 'A virtual cluster does not have the custom resources of its host cluster. On an unknown kind, the control plane exits; before 0.22, it retries forever.',
    docs: [startupSource],
    check({ values, chartMinor }) {
      // With charts, the rule `manifests-before-charts` reports the object instead.
      if (hasInitCharts(values)) return []
      const object = findInitObjectWithUndefinedKind(values, chartMinor)
      if (!object) return []
      if (findDefiningDistro(object) === 'k3s') return [reportK3sObject(object)]
      const group = readInitObjectApiGroup(object)
      const message = t`A new virtual cluster will fail at startup unless something defines ${toShortText(object.kind)} of ${toShortText(group)} (line ${object.line} of this text). Add its definition, or apply the object later.`
      return [{ paths: [object.path], message }]
    },
    examples: {
      bad: [buildExampleFromDocuments(exampleIssuer)],
      good: [
        buildExampleFromDocuments(exampleIssuerDefinition, exampleIssuer),
        buildExampleFromDocuments(buildNamespaceManifest('shop')),
        {
          chart: '0.32',
          ...buildInitManifestExample(
            { manifests: buildMinimalManifest('helm.cattle.io/v1', 'HelmChart') },
            { controlPlane: { distro: { k3s: { enabled: true } } } },
          ),
        },
      ],
    },
  },
  {
    id: 'manifest-namespace-missing',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: getMissingDependencySeverity,
    stops: 'api',
    title: 'The namespace of a manifest is missing',
    why: 'The manifests are applied before any chart creates its namespace. Without the namespace, the control plane exits; before 0.22, it retries forever.',
    docs: [startupSource],
    check: checkMissingNamespaces,
    examples: {
      bad: [
        buildExampleFromDocuments(buildSecretInNamespace('shop'), buildSecretInNamespace('billing')),
        buildInitManifestExample({
          helm: exampleCharts,
          manifestsTemplate: buildSecretInNamespace('shop'),
        }),
      ],
      good: [
        buildExampleFromDocuments(
          buildNamespaceManifest('shop'),
          buildSecretInNamespace('shop'),
          buildSecretInNamespace('kube-system'),
          buildSecretInNamespace('${TEAM}'),
        ),
        buildExampleFromDocuments(
          `${buildMinimalManifest('rbac.authorization.k8s.io/v1', 'ClusterRole')}  namespace: shop\n`,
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
      const [objectBeforeItsNamespace] = findObjectsLackingNamespace(values).whoseNamespaceComesLater
      // A custom resource fails once even if its definition stands earlier in the manifests, because all
      // kinds are looked up before any object is created.
      const object = objectBeforeItsNamespace ?? findCustomResourceDefinedInManifests(values)
      if (!object) return []
      const message = t`A new control plane usually exits once, because the namespace or definition for the ${toShortText(object.kind)} at line ${object.line} of this text does not exist yet.`
      return [{ paths: [object.path], message }]
    },
    examples: {
      bad: [
        buildExampleFromDocuments(exampleIssuerDefinition, exampleIssuer),
        buildExampleFromDocuments(buildSecretInNamespace('shop'), buildNamespaceManifest('shop')),
      ],
      good: [
        buildExampleFromDocuments(
          exampleIssuerDefinition,
          buildNamespaceManifest('shop'),
          buildSecretInNamespace('shop'),
        ),
      ],
    },
  },
]

/** Only a warning, because a virtual cluster that was converted from k3s still has the definitions. */
function reportK3sObject({ path, kind, line }: InitObject): RawFinding {
  const message = t`${toShortText(kind)} (line ${line} of this text) needs k3s: a new virtual cluster will fail at startup, and one converted from k3s ignores it. Install charts with experimental.deploy.vcluster.helm.`
  return { paths: [path], severity: 'warning', message }
}

function checkMissingNamespaces(context: RuleContext): readonly RawFinding[] {
  const objects = findObjectsLackingNamespace(context.values).whoseNamespaceNeverComes
  const [firstObject] = objects
  if (!firstObject) return []
  const missingNamespaces = new Set(objects.map(({ namespace }) => namespace))
  return [
    {
      paths: [firstObject.path],
      message: t`A new virtual cluster will fail at startup unless the namespace ${firstObject.namespace} exists (line ${firstObject.line} of this text). Add it to the manifests.`,
      fix: buildAddNamespacesFix(context, [...missingNamespaces]),
    },
  ]
}

/**
 * Builds a fix that puts the namespaces in front of the manifests. The text of the manifests stays as the
 * user wrote it.
 */
export function buildAddNamespacesFix(context: RuleContext, namespaces: readonly string[]): Fix {
  const writtenValues = context.overridesAsWritten ?? context.values
  const existingText = read.string(writtenValues, initManifestPaths.manifests).replace(/^---\n/, '')
  const documents = namespaces.map(buildNamespaceManifest)
  if (existingText !== '') documents.push(existingText)
  const edit = editValue.set(initManifestPaths.manifests, documents.join('---\n'))
  return fix.toConfirm(t`Add the missing namespaces`, edit)
}

/** Checks whether a new virtual cluster has a namespace, or may get it from its init manifests or charts. */
export function mayHaveNamespace(values: JsonObject, namespace: string): boolean {
  return (
    systemNamespaces.includes(namespace) ||
    mayManifestsHideObjects(values) ||
    listInitObjects(values).some(({ kind, name }) => kind === 'Namespace' && name === namespace) ||
    read
      .objectList(values, initManifestPaths.helm)
      .some((chart) => read.string(chart, ['release', 'namespace']) === namespace)
  )
}

/** Finds the objects that are applied while their namespace does not exist. */
function findObjectsLackingNamespace(values: JsonObject) {
  const existingNamespaces = new Set(systemNamespaces)
  const objectsLackingNamespace: InitObject[] = []
  for (const object of listInitObjects(values)) {
    if (object.kind === 'Namespace') {
      existingNamespaces.add(object.name)
    } else if (isNamespacedWithValidNamespace(object) && !existingNamespaces.has(object.namespace)) {
      objectsLackingNamespace.push(object)
    }
  }
  // At this point, `existingNamespaces` has all namespaces that the manifests create.
  return {
    whoseNamespaceComesLater: objectsLackingNamespace.filter(({ namespace }) =>
      existingNamespaces.has(namespace),
    ),
    whoseNamespaceNeverComes: objectsLackingNamespace.filter(
      ({ namespace }) => !existingNamespaces.has(namespace),
    ),
  }
}

function isNamespacedWithValidNamespace(object: InitObject): boolean {
  const isNamespaced = namespacedKinds.has(object.kind) && isInKubernetesApiGroup(object)
  // An empty namespace and a placeholder are not valid DNS labels.
  return isNamespaced && parseDnsLabel(object.namespace).ok
}

/** A missing namespace or definition is an error, unless something that we cannot see may create it. */
function getMissingDependencySeverity(context: RuleContext): 'error' | 'warning' {
  const mayExist =
    mayOtherProgramsCreateObjects(context) ||
    mayPlaceholderEnableAddOn(context) ||
    mayManifestsHideObjects(context.values)
  return mayExist ? 'warning' : 'error'
}

/** Checks whether anything besides the init manifests may create objects in the virtual cluster. */
function mayOtherProgramsCreateObjects(context: RuleContext): boolean {
  const { values, overrides, chartMinor } = context
  const isAlreadyRunning = context.runningCluster !== null
  if (isAlreadyRunning || context.hasVclusterPlatform === true || hasInitCharts(values)) return true
  const hasDistroWithOwnObjects = resolveDistro(values, chartMinor) !== 'k8s'
  const hasAddOn = addOnPaths.some((path) => Object.keys(read.object(overrides, path)).length > 0)
  return hasDistroWithOwnObjects || hasAddOn
}

/** Checks whether another tool fills in a setting that could add namespaces or definitions. */
function mayPlaceholderEnableAddOn({ placeholderPaths }: RuleContext): boolean {
  // Under `sync`, a setting can add the definitions of synced resources. Under `experimental`, it can add
  // manifests or charts.
  const sectionPaths = [...addOnPaths, ['sync'], ['experimental']]
  return placeholderPaths.some((path) =>
    sectionPaths.some((sectionPath) => isPathPrefix(sectionPath, path) || isPathPrefix(path, sectionPath)),
  )
}

/** Checks whether the manifests may contain a namespace or definition that we could not read. */
function mayManifestsHideObjects(values: JsonObject): boolean {
  const hasUnreadDocuments = listInitManifests(values).some(
    ({ mayHaveUnreadObjects, errorMessage }) => mayHaveUnreadObjects || errorMessage !== null,
  )
  if (hasUnreadDocuments) return true
  return listInitObjects(values).some(({ kind, name, mayBeChangedByTemplate }) => {
    if (mayBeChangedByTemplate) return true
    const isDependency = kind === 'Namespace' || kind === 'CustomResourceDefinition'
    // Before the manifests were parsed, each placeholder was replaced by a fixed word, the "mask". So a name
    // with that word could turn out to be any name.
    return isDependency && containsMaskedPlaceholder(name)
  })
}

function hasInitCharts(values: JsonObject): boolean {
  return read.list(values, initManifestPaths.helm).length > 0
}

function buildNamespaceManifest(name: string): string {
  return `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${name}\n`
}

function buildExampleFromDocuments(...documents: readonly string[]): RuleExample {
  return buildInitManifestExample({ manifests: documents.join('---\n') })
}

function buildMinimalManifest(apiVersion: string, kind: string): string {
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: own\n`
}

function buildSecretInNamespace(namespace: string): string {
  return `${buildMinimalManifest('v1', 'Secret')}  namespace: ${namespace}\n`
}
