import {
  harmlessOnlyFor,
  assignRoleToFields,
  type FieldTable,
  harmlessIfFalse,
  roleUnlessPlaceholder,
} from './field-table.ts'
import { createObjectTableFromSpec, labelAndAnnotationTable } from './metadata.ts'

// Gives each field of Flux's objects a role, which says what a change of the field means for a release:
// - `input`, `version`: we compute the release's name, values or chart version from it, and compare the
//   result.
// - `folder-input`: like `input` if we have the whole folder, and otherwise like `origin`.
// - `origin`: it leads to the files or the chart, so a change has an unknown effect.
// - `policy`: it decides removals or rollbacks, so a change is mentioned.
// - `host`: it selects the host cluster.
// - `harmless`: a change is ignored.
// - `unchecked`: its effect is unknown. This is also the role of a field that is not listed.
//
// `harmlessOnlyFor(values, roleOtherwise)` makes a field harmless if its value, as text, is one of `values`.
// Any other value gets `roleOtherwise`, which is `unchecked` by default.
//
// `harmlessIfFalse` makes a field harmless while it is false, and `unchecked` otherwise.
//
// `roleUnlessPlaceholder(role)` gives `origin` instead of `role` to a placeholder such as `${VERSION}`, from
// which we can compute nothing.

const commonMetadata: FieldTable = { annotations: labelAndAnnotationTable, labels: labelAndAnnotationTable }

/** The fields that say how a source is reached and verified. */
const sourceAccessFields = assignRoleToFields('origin', [
  'accessFrom',
  'certSecretRef',
  'insecure',
  'passCredentials',
  'proxySecretRef',
  'secretRef',
  'serviceAccountName',
  'url',
  'verify',
])

const commonSourceFields: FieldTable = {
  ...sourceAccessFields,
  provider: harmlessOnlyFor(['generic'], 'origin'),
  suspend: harmlessIfFalse,
  interval: 'harmless',
  timeout: 'harmless',
}

const chartSpecFields: FieldTable = {
  chart: 'origin',
  sourceRef: 'origin',
  verify: 'origin',
  version: roleUnlessPlaceholder('version'),
  ...assignRoleToFields('folder-input', ['ignoreMissingValuesFiles', 'valuesFiles']),
  // With `Revision`, Flux adds the commit to the chart's version, which the chart uses as its image tag.
  reconcileStrategy: harmlessOnlyFor(['ChartVersion']),
  interval: 'harmless',
}

/**
 * The fields that `install`, `upgrade`, `rollback` and `uninstall` share. `crds` is harmless, because the
 * chart has no CRDs.
 */
const helmActionFields: FieldTable = {
  ...assignRoleToFields('harmless', [
    'cleanupOnFail',
    'crds',
    'disableWait',
    'disableWaitForJobs',
    'timeout',
  ]),
  ...assignRoleToFields(harmlessIfFalse, [
    'disableHooks',
    'disableOpenAPIValidation',
    'disableSchemaValidation',
    'disableTakeOwnership',
    'force',
  ]),
  serverSideApply: harmlessOnlyFor(['auto']),
}

const helmReleaseSpecFields: FieldTable = {
  ...assignRoleToFields(roleUnlessPlaceholder('input'), [
    'releaseName',
    'storageNamespace',
    'targetNamespace',
  ]),
  values: 'input',
  valuesFrom: assignRoleToFields('input', ['kind', 'literal', 'name', 'optional', 'targetPath', 'valuesKey']),
  chart: { metadata: commonMetadata, spec: chartSpecFields },
  chartRef: 'origin',
  kubeConfig: 'host',
  suspend: harmlessIfFalse,
  driftDetection: { mode: harmlessOnlyFor(['disabled', 'warn']) },
  test: {
    enable: harmlessIfFalse,
    ...assignRoleToFields('harmless', ['filters', 'ignoreFailures', 'timeout']),
  },
  // The fields of `install` have no effect once the release is installed, so most of them are harmless.
  install: {
    ...helmActionFields,
    ...assignRoleToFields('harmless', ['createNamespace', 'remediation', 'skipCRDs', 'strategy']),
    replace: harmlessIfFalse,
  },
  upgrade: {
    ...helmActionFields,
    chartNameChangeStrategy: 'policy',
    preserveValues: harmlessOnlyFor(['false'], 'policy'),
    remediation: {
      ...assignRoleToFields('policy', ['remediateLastFailure', 'retries']),
      strategy: harmlessOnlyFor(['rollback'], 'policy'),
      ignoreTestFailures: 'harmless',
    },
    strategy: { name: 'policy', retryInterval: 'harmless' },
  },
  rollback: { ...helmActionFields, recreate: harmlessIfFalse },
  uninstall: {
    ...helmActionFields,
    deletionPropagation: harmlessOnlyFor(['background']),
    keepHistory: 'harmless',
  },
  ...assignRoleToFields('harmless', [
    'dependsOn',
    'healthCheckExprs',
    'interval',
    'maxHistory',
    'persistentClient',
    'timeout',
    'waitStrategy',
  ]),
}

const kustomizationSpecFields: FieldTable = {
  ...assignRoleToFields('input', [
    'components',
    'ignoreMissingComponents',
    'images',
    'namePrefix',
    'nameSuffix',
    'patches',
    'path',
    'targetNamespace',
  ]),
  postBuild: {
    ...assignRoleToFields('input', ['substitute', 'substituteStrategy']),
    substituteFrom: assignRoleToFields('input', ['kind', 'name', 'optional']),
  },
  prune: 'policy',
  deletionPolicy: 'policy',
  kubeConfig: 'host',
  sourceRef: 'origin',
  // We assume that Flux can decrypt what is encrypted. `encrypted.ts` finds the values that depend on it.
  decryption: 'origin',
  commonMetadata,
  force: harmlessIfFalse,
  suspend: harmlessIfFalse,
  ...assignRoleToFields('harmless', [
    'buildMetadata',
    'dependsOn',
    'healthCheckExprs',
    'healthChecks',
    'interval',
    'retryInterval',
    'timeout',
    'validation',
    'wait',
  ]),
}

const resourceSetSpecFields: FieldTable = {
  resources: 'input',
  ...assignRoleToFields('folder-input', ['inputs', 'resourcesTemplate']),
  steps: { resources: 'input', resourcesTemplate: 'folder-input', name: 'harmless', timeout: 'harmless' },
  inputStrategy: { name: harmlessOnlyFor(['Flatten']) },
  commonMetadata,
  dependsOn: 'harmless',
  wait: 'harmless',
}

const fluxInstanceSpecFields: FieldTable = {
  sync: {
    path: 'input',
    ...assignRoleToFields('origin', ['kind', 'name', 'provider', 'pullSecret', 'ref', 'url']),
    interval: 'harmless',
  },
  // These decide which controllers reconcile a release, and with which permissions. `kustomize` is unchecked,
  // because its patches also reach the root Kustomization.
  ...assignRoleToFields('origin', ['components', 'distribution', 'sharding']),
  cluster: { size: 'harmless', '*': 'origin' },
  commonMetadata,
  ...assignRoleToFields('harmless', ['migrateResources', 'storage', 'wait']),
}

/**
 * The fields of Flux, by kind. Sources: the CRDs of fluxcd/helm-controller 1.6, kustomize-controller 1.9,
 * source-controller 1.9 and controlplaneio-fluxcd/flux-operator 0.58.
 * @checked 2026-12-29
 */
export const fluxFieldRolesByKind: Readonly<Record<string, FieldTable>> = {
  HelmRelease: createObjectTableFromSpec(helmReleaseSpecFields),
  Kustomization: createObjectTableFromSpec(kustomizationSpecFields),
  ResourceSet: createObjectTableFromSpec(resourceSetSpecFields),
  FluxInstance: createObjectTableFromSpec(fluxInstanceSpecFields),
  HelmChart: createObjectTableFromSpec({ ...chartSpecFields, suspend: harmlessIfFalse }),
  HelmRepository: createObjectTableFromSpec({
    ...commonSourceFields,
    type: harmlessOnlyFor(['default'], 'origin'),
  }),
  OCIRepository: createObjectTableFromSpec({
    ...commonSourceFields,
    ...assignRoleToFields('origin', ['ignore', 'layerSelector', 'ref']),
  }),
  GitRepository: createObjectTableFromSpec({
    ...commonSourceFields,
    ...assignRoleToFields('origin', ['ignore', 'include', 'recurseSubmodules', 'ref', 'sparseCheckout']),
  }),
  Bucket: createObjectTableFromSpec({
    ...commonSourceFields,
    ...assignRoleToFields('origin', ['bucketName', 'endpoint', 'ignore', 'prefix', 'region', 'sts']),
  }),
}

/**
 * The fields of an OCIRepository that holds the chart, instead of the files of a Kustomization. Its tag is
 * the chart version.
 */
export const ociChartFieldRoles: FieldTable = createObjectTableFromSpec({
  ...commonSourceFields,
  ...assignRoleToFields('origin', ['ignore', 'layerSelector']),
  ref: { ...assignRoleToFields(roleUnlessPlaceholder('version'), ['semver', 'tag']), digest: 'origin' },
})
