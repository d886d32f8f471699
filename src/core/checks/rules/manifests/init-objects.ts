import { t } from '../../../../i18n/index.ts'
import { isKnownKind } from '../../../chart/facts/kubernetes-types.ts'
import { resolveTenantKubernetesVersion } from '../../../cluster/topology/kubernetes-version.ts'
import type { JsonObject } from '../../../text/json.ts'
import { findPlaceholderPaths } from '../../../text/values/placeholders.ts'
import { formatPath, getAtPath } from '../../../text/values/tree.ts'
import { isKindServed } from '../../kubernetes/kinds.ts'
import { newestKnownKubeMinor, type ApiServerRejection, validateObjects } from '../../kubernetes/validate.ts'
import {
  buildInitManifestExample,
  type InitObject,
  listInitObjects,
  containsTextFilledLater,
} from './parse-init-manifests.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// At startup, the control plane applies the "init manifests" of the values in the virtual cluster. This rule
// reports objects in them that its API server rejects, because of a removed API version or an invalid field.

/**
 * Removed beta versions in the groups that `isKindServed` does not cover, with the Kubernetes minor version
 * that removed them.
 * Source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/
 * @checked 2026-12-26
 */
const removedApiVersions: readonly (readonly [apiVersion: string, minor: number, kinds: string])[] = [
  ['admissionregistration.k8s.io/v1beta1', 22, 'MutatingWebhookConfiguration ValidatingWebhookConfiguration'],
  ['apiextensions.k8s.io/v1beta1', 22, 'CustomResourceDefinition'],
  ['apiregistration.k8s.io/v1beta1', 22, 'APIService'],
  ['certificates.k8s.io/v1beta1', 22, 'CertificateSigningRequest'],
  ['coordination.k8s.io/v1beta1', 22, 'Lease'],
  ['scheduling.k8s.io/v1beta1', 22, 'PriorityClass'],
  ['storage.k8s.io/v1beta1', 22, 'CSIDriver CSINode StorageClass VolumeAttachment'],
  ['discovery.k8s.io/v1beta1', 25, 'EndpointSlice'],
  ['node.k8s.io/v1beta1', 25, 'RuntimeClass'],
  ['storage.k8s.io/v1beta1', 27, 'CSIStorageCapacity'],
  ['flowcontrol.apiserver.k8s.io/v1beta1', 26, 'FlowSchema PriorityLevelConfiguration'],
  ['flowcontrol.apiserver.k8s.io/v1beta2', 29, 'FlowSchema PriorityLevelConfiguration'],
  ['flowcontrol.apiserver.k8s.io/v1beta3', 32, 'FlowSchema PriorityLevelConfiguration'],
]

const isRemoved = ({ apiVersion, kind }: InitObject, kubernetesMinor: number): boolean =>
  removedApiVersions.some(
    ([version, minor, kinds]) =>
      version === apiVersion && kubernetesMinor >= minor && kinds.split(' ').includes(kind),
  )

/**
 * Checks whether a rejection is certain, whatever the placeholders become. The control plane uses client-side
 * apply, which ignores unknown fields and starts no pods, so only decoding and validation errors count.
 */
function isRealFault(
  { stage, path }: ApiServerRejection,
  { object, apiVersion, kind, hasPlaceholders }: InitObject,
) {
  const value = getAtPath(object, path) ?? null
  const dependsOnPlaceholder =
    containsTextFilledLater(value) ||
    containsTextFilledLater(path) ||
    findPlaceholderPaths(value, path).length > 0
  if (dependsOnPlaceholder) return false
  // Each kind has its own rules for names, so a validation error (`invalid`) is certain only for a kind that
  // we know.
  return stage === 'decode' || (stage === 'invalid' && !hasPlaceholders && isKnownKind(apiVersion, kind))
}

/**
 * Reports the first fault of an object. `knownMinor` is 34 for Kubernetes 1.34, or null if the version is
 * unknown.
 */
function checkInitObject(
  initObject: InitObject,
  context: RuleContext,
  knownMinor: number | null,
): RawFinding | null {
  const { object, apiVersion, path, line, mayBeChangedByTemplate } = initObject
  const kubernetesMinor = knownMinor ?? newestKnownKubeMinor
  const kind = formatValueForMessage(initObject.kind)
  const buildProblem = (message: string, isCertain: boolean): RawFinding => ({
    paths: [path],
    message,
    severity: isCertain && !mayBeChangedByTemplate ? 'error' : 'warning',
  })
  const isApiMissing =
    isRemoved(initObject, kubernetesMinor) || !isKindServed(apiVersion, initObject.kind, kubernetesMinor)
  if (isApiMissing) {
    // A flag of the API server can enable an alpha version.
    const isCertain = knownMinor !== null && !apiVersion.includes('alpha')
    return buildProblem(
      t`Kubernetes 1.${kubernetesMinor} has no ${kind} in ${formatValueForMessage(apiVersion)}. Correct apiVersion or kind in the manifest at line ${line} of this text.`,
      isCertain,
    )
  }
  const fault = validateObjects([object], kubernetesMinor).find((rejection) =>
    isRealFault(rejection, initObject),
  )
  if (!fault) return null
  // For an object that exists, the manifest is only a patch and may be incomplete.
  const mayExist =
    context.runningCluster !== null ||
    initObject.namespace === 'kube-system' ||
    initObject.name === 'kubernetes'
  return buildProblem(
    t`The ${kind} at line ${line} of this text has an invalid ${formatPath(fault.path)}: ${fault.reason}.`,
    fault.stage === 'decode' || !mayExist,
  )
}

/** The remaining faults are reported when these are fixed. */
const maxProblems = 20

const buildManifest = (apiVersion: string, kind: string, body = ''): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: own\n${body}`
const manifestsExample = (manifests: string, otherOverrides: JsonObject = {}) =>
  buildInitManifestExample({ manifests }, otherOverrides)
const configMapExample = (body: string) => manifestsExample(buildManifest('v1', 'ConfigMap', body))
const flowSchemaExample = (tag: string) => ({
  ...manifestsExample(buildManifest('flowcontrol.apiserver.k8s.io/v1beta3', 'FlowSchema'), {
    controlPlane: { distro: { k8s: { image: { tag } } } },
  }),
  chart: '0.36',
})

export const initObjectRejectedRule: Rule = {
  id: 'manifest-rejected',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  title: 'The virtual cluster rejects a manifest',
  why: 'The control plane applies the manifests at startup. If its API server rejects one, it exits; before 0.22, it retries forever.',
  docs: [
    'loft-sh/vcluster pkg/controllers/deploy/start.go@v0.36.1',
    'loft-sh/vcluster pkg/util/applier/direct.go@v0.36.1',
  ],
  check(context) {
    const objects = listInitObjects(context.values)
    if (objects.length === 0) return []
    const { minor } = resolveTenantKubernetesVersion(context)
    return objects
      .flatMap((initObject) => checkInitObject(initObject, context, minor) ?? [])
      .slice(0, maxProblems)
  },
  examples: {
    bad: [
      configMapExample('data:\n  a: 5\n'),
      manifestsExample(buildManifest('policy/v1beta1', 'PodDisruptionBudget')),
      manifestsExample(buildManifest('apiextensions.k8s.io/v1beta1', 'CustomResourceDefinition')),
      manifestsExample(buildManifest('v1', 'Service', 'spec:\n  ports:\n    - port: 70000\n')),
      flowSchemaExample('v1.32.1'),
    ],
    good: [
      configMapExample('data:\n  a: "5"\nunknown: field\n'),
      configMapExample('immutable: ${LOCKED}\n'),
      manifestsExample(
        'apiVersion: v1\nkind: List\nitems:\n  - { apiVersion: v1, kind: Secret, metadata: { name: a } }\n',
      ),
      flowSchemaExample('v1.31.1'),
    ],
  },
}
