import { t } from '../../../../i18n/index.ts'
import { isKnownKind } from '../../../chart/facts/kubernetes-types.ts'
import { resolveTenantKubernetesVersion } from '../../../cluster/topology/kubernetes-version.ts'
import type { JsonObject } from '../../../text/json.ts'
import { findPlaceholderPaths } from '../../../text/values/placeholders.ts'
import { formatPath, getAtPath } from '../../../text/values/tree.ts'
import { isKindPossiblyServed } from '../../kubernetes/kinds.ts'
import { newestKnownKubeMinor, type ApiServerRejection, validateObjects } from '../../kubernetes/validate.ts'
import {
  buildInitManifestExample,
  type InitObject,
  listInitObjects,
  containsMaskedPlaceholder,
} from './parse-init-manifests.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { toShortText } from '../../engine/wording.ts'

// At startup, the control plane applies the "init manifests" of the values in the virtual cluster. This rule
// reports objects in them that its API server rejects, because of a removed API version or an invalid field.
//
// A manifest may contain placeholders that another tool fills in later, such as `${NAME}` or `{{ if … }}`. We
// do not know the result, so the rule holds back in three ways:
// - If the rejected field itself is a placeholder, the field is not reported.
// - If a placeholder is anywhere in the manifest (`hasPlaceholders`), only a wrong type is reported.
// - If placeholders stand for whole lines (`mayBeChangedByTemplate`), a finding is only a warning.

interface RemovedApi {
  readonly apiVersion: string
  /** For example 22 for Kubernetes 1.22. */
  readonly removedInKubeMinor: number
  readonly kinds: readonly string[]
}

const flowControlKinds = ['FlowSchema', 'PriorityLevelConfiguration']

/**
 * The removed beta versions of less common API groups. The common groups, such as `apps`, are not listed
 * here, because `isKindPossiblyServed` knows their versions.
 * Source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/
 * @checked 2026-12-26
 */
const removedApiVersions: readonly RemovedApi[] = [
  {
    apiVersion: 'admissionregistration.k8s.io/v1beta1',
    removedInKubeMinor: 22,
    kinds: ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'],
  },
  { apiVersion: 'apiextensions.k8s.io/v1beta1', removedInKubeMinor: 22, kinds: ['CustomResourceDefinition'] },
  { apiVersion: 'apiregistration.k8s.io/v1beta1', removedInKubeMinor: 22, kinds: ['APIService'] },
  { apiVersion: 'certificates.k8s.io/v1beta1', removedInKubeMinor: 22, kinds: ['CertificateSigningRequest'] },
  { apiVersion: 'coordination.k8s.io/v1beta1', removedInKubeMinor: 22, kinds: ['Lease'] },
  { apiVersion: 'scheduling.k8s.io/v1beta1', removedInKubeMinor: 22, kinds: ['PriorityClass'] },
  {
    apiVersion: 'storage.k8s.io/v1beta1',
    removedInKubeMinor: 22,
    kinds: ['CSIDriver', 'CSINode', 'StorageClass', 'VolumeAttachment'],
  },
  { apiVersion: 'discovery.k8s.io/v1beta1', removedInKubeMinor: 25, kinds: ['EndpointSlice'] },
  { apiVersion: 'node.k8s.io/v1beta1', removedInKubeMinor: 25, kinds: ['RuntimeClass'] },
  { apiVersion: 'storage.k8s.io/v1beta1', removedInKubeMinor: 27, kinds: ['CSIStorageCapacity'] },
  { apiVersion: 'flowcontrol.apiserver.k8s.io/v1beta1', removedInKubeMinor: 26, kinds: flowControlKinds },
  { apiVersion: 'flowcontrol.apiserver.k8s.io/v1beta2', removedInKubeMinor: 29, kinds: flowControlKinds },
  { apiVersion: 'flowcontrol.apiserver.k8s.io/v1beta3', removedInKubeMinor: 32, kinds: flowControlKinds },
]

/** Further findings are reported once these are fixed. */
const maxFindingCount = 20

export const initObjectRejectedRule: Rule = {
  id: 'manifest-rejected',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  stops: 'api',
  title: 'The virtual cluster rejects a manifest',
  why: 'The control plane applies the manifests at startup. If its API server rejects one, it exits; before 0.22, it retries forever.',
  docs: [
    'loft-sh/vcluster pkg/controllers/deploy/start.go@v0.36.1',
    'loft-sh/vcluster pkg/util/applier/direct.go@v0.36.1',
  ],
  check: checkInitObjects,
  examples: {
    bad: [
      buildConfigMapExample('data:\n  a: 5\n'),
      buildManifestsExample(buildManifestText('policy/v1beta1', 'PodDisruptionBudget')),
      buildManifestsExample(buildManifestText('apiextensions.k8s.io/v1beta1', 'CustomResourceDefinition')),
      buildManifestsExample(buildManifestText('v1', 'Service', 'spec:\n  ports:\n    - port: 70000\n')),
      buildFlowSchemaExample('v1.32.1'),
    ],
    good: [
      buildConfigMapExample('data:\n  a: "5"\nunknown: field\n'),
      buildConfigMapExample('immutable: ${LOCKED}\n'),
      buildManifestsExample(
        'apiVersion: v1\nkind: List\nitems:\n  - { apiVersion: v1, kind: Secret, metadata: { name: a } }\n',
      ),
      buildFlowSchemaExample('v1.31.1'),
    ],
  },
}

/** Reports at most one finding for each object. */
function checkInitObjects(context: RuleContext): readonly RawFinding[] {
  const initObjects = listInitObjects(context.values)
  if (initObjects.length === 0) return []
  const configuredKubeMinor = resolveTenantKubernetesVersion(context).kubeMinor
  const isVersionGuessed = configuredKubeMinor === null
  const kubeMinor = configuredKubeMinor ?? newestKnownKubeMinor

  const findings: RawFinding[] = []
  for (const initObject of initObjects) {
    const finding = isApiServed(initObject, kubeMinor)
      ? checkFields(context, initObject, kubeMinor)
      : reportMissingApi(initObject, { kubeMinor, isVersionGuessed })
    if (finding) findings.push(finding)
  }
  return findings.slice(0, maxFindingCount)
}

function isApiServed({ apiVersion, kind }: InitObject, kubeMinor: number): boolean {
  const isRemoved = removedApiVersions.some(
    (api) => api.apiVersion === apiVersion && api.kinds.includes(kind) && kubeMinor >= api.removedInKubeMinor,
  )
  return !isRemoved && isKindPossiblyServed(apiVersion, kind, kubeMinor)
}

function reportMissingApi(
  { apiVersion, kind, path, line, mayBeChangedByTemplate }: InitObject,
  { kubeMinor, isVersionGuessed }: { kubeMinor: number; isVersionGuessed: boolean },
): RawFinding {
  const canBeEnabledByFlag = apiVersion.includes('alpha')
  const mayWork = isVersionGuessed || canBeEnabledByFlag || mayBeChangedByTemplate
  return {
    paths: [path],
    message: t`Kubernetes 1.${kubeMinor} has no ${toShortText(kind)} in ${toShortText(apiVersion)}. Correct apiVersion or kind in the manifest at line ${line} of this text.`,
    severity: mayWork ? 'warning' : 'error',
  }
}

/** Reports the first field of an object that the API server rejects. */
function checkFields(context: RuleContext, initObject: InitObject, kubeMinor: number): RawFinding | null {
  const rejection = validateObjects([initObject.object], kubeMinor).find(
    (candidate) => !isFieldPlaceholder(initObject.object, candidate) && blocksApply(candidate, initObject),
  )
  if (!rejection) return null
  // For an object that exists, the manifest is only a patch. A patch needs the right types, but may be
  // incomplete.
  const mayBeValidPatch = !hasWrongType(rejection) && mayAlreadyExist(context, initObject)
  const mayWork = mayBeValidPatch || initObject.mayBeChangedByTemplate
  return {
    paths: [initObject.path],
    message: t`The ${toShortText(initObject.kind)} at line ${initObject.line} of this text has an invalid ${formatPath(rejection.path)}: ${rejection.reason}.`,
    severity: mayWork ? 'warning' : 'error',
  }
}

/** Checks whether the key or the value of the rejected field contains a placeholder. */
function isFieldPlaceholder(object: JsonObject, { path: fieldPath }: ApiServerRejection): boolean {
  const fieldValue = getAtPath(object, fieldPath) ?? null
  // To get valid YAML, our parser has masked most placeholders with a fixed word.
  const hasMaskedPlaceholder = containsMaskedPlaceholder(fieldValue) || containsMaskedPlaceholder(fieldPath)
  if (hasMaskedPlaceholder) return true
  const hasUnmaskedPlaceholder = findPlaceholderPaths(fieldValue, fieldPath).length > 0
  return hasUnmaskedPlaceholder
}

/** The `stage` of a rejection tells which step fails. Decoding fails if a value has the wrong type. */
function hasWrongType({ stage }: ApiServerRejection): boolean {
  return stage === 'decode'
}

/** Checks whether a rejection makes the control plane fail when it applies the object. */
function blocksApply(
  rejection: ApiServerRejection,
  { apiVersion, kind, hasPlaceholders }: InitObject,
): boolean {
  if (hasWrongType(rejection)) return true
  // The control plane uses client-side apply, which ignores unknown fields. It does not wait for pods either.
  const failsOnlyInServerSideApply = rejection.stage === 'apply'
  const failsOnlyWhenPodsAreCreated = rejection.stage === 'pod'
  if (failsOnlyInServerSideApply || failsOnlyWhenPodsAreCreated) return false

  // What remains is an invalid field. A placeholder, as in `name: ${NAME}`, may make the object valid once it
  // is filled in.
  if (hasPlaceholders) return false
  // Our validation also checks the object's name, but a custom kind may allow names that we would reject.
  return isKnownKind(apiVersion, kind)
}

/**
 * A running virtual cluster may have any object. A new one has only those in `kube-system`, and the Service
 * `kubernetes`.
 */
function mayAlreadyExist({ runningCluster }: RuleContext, { name, namespace }: InitObject): boolean {
  return runningCluster !== null || namespace === 'kube-system' || name === 'kubernetes'
}

function buildManifestText(apiVersion: string, kind: string, body = ''): string {
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: own\n${body}`
}

function buildManifestsExample(manifests: string, otherOverrides: JsonObject = {}): RuleExample {
  return buildInitManifestExample({ manifests }, otherOverrides)
}

function buildConfigMapExample(body: string): RuleExample {
  return buildManifestsExample(buildManifestText('v1', 'ConfigMap', body))
}

function buildFlowSchemaExample(kubeVersion: string): RuleExample {
  const manifest = buildManifestText('flowcontrol.apiserver.k8s.io/v1beta3', 'FlowSchema')
  const overrides = { controlPlane: { distro: { k8s: { image: { tag: kubeVersion } } } } }
  return { ...buildManifestsExample(manifest, overrides), chart: '0.36' }
}
