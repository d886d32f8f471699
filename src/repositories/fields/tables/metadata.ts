import {
  harmlessIfOneOfElse,
  assignRoleToFields,
  type FieldTable,
  roleUnlessPlaceholder,
} from './field-table.ts'

// Gives the metadata of Flux and Argo CD objects a role, which says what a change of it means for a release.
// `input`: we compute the release from it. `policy`: it decides removals or syncs. `unchecked`: its effect is
// unknown. `harmlessIfOneOfElse` makes a field harmless while it has one of the listed values, and `*` stands
// for all other keys.

/** Matches the keys that belong to Flux, Argo CD or Helm, such as `kustomize.toolkit.fluxcd.io/force`. */
const toolKey = /^(?:[\w-]+\.)*(?:fluxcd\.io|fluxcd\.controlplane\.io|argoproj\.io|helm\.sh)\//

/** Matches the keys that only send notifications or change what Argo CD displays. */
const displayKey =
  /^(?:(?:link|notice|pref)\.argocd\.argoproj|notifications\.argoproj|event\.toolkit\.fluxcd)\.io\//

/**
 * The sync options of Argo CD, in an Application or in an annotation. Source: argoproj/argo-cd 3.5,
 * docs/user-guide/sync-options.md.
 * @checked 2026-12-29
 */
export const syncOptions: FieldTable = {
  ...assignRoleToFields('harmless', [
    'ApplyOutOfSyncOnly',
    'CreateNamespace',
    'FailOnSharedResource',
    'PruneLast',
    'SkipDryRunOnMissingResource',
    'Validate',
  ]),
  PrunePropagationPolicy: harmlessIfOneOfElse(['foreground', 'background']),
  ...assignRoleToFields(harmlessIfOneOfElse(['false']), [
    'Force',
    'Replace',
    'RespectIgnoreDifferences',
    'ServerSideApply',
  ]),
}

/**
 * The annotations and labels that the tools obey. Those of other programs are harmless. Sources: docs/spec of
 * fluxcd/helm-controller 1.6 and kustomize-controller 1.9; docs/api of controlplaneio-fluxcd/flux-operator
 * 0.58; argoproj/argo-cd 3.5, docs/user-guide/annotations-and-labels.md.
 * @checked 2026-12-29
 */
export const labelAndAnnotationTable: FieldTable = {
  'argocd.argoproj.io/sync-options': { ...syncOptions, Prune: 'policy', Delete: 'policy' },
  ...assignRoleToFields('policy', [
    'fluxcd.controlplane.io/prune',
    'helm.sh/resource-policy',
    'kustomize.toolkit.fluxcd.io/prune',
    'kustomize.toolkit.fluxcd.io/substitute',
  ]),
  'fluxcd.controlplane.io/reconcile': harmlessIfOneOfElse(['enabled']),
  'kustomize.toolkit.fluxcd.io/reconcile': harmlessIfOneOfElse(['enabled']),
  'kustomize.toolkit.fluxcd.io/force': harmlessIfOneOfElse(['disabled', 'Disabled']),
  'kustomize.toolkit.fluxcd.io/ssa': harmlessIfOneOfElse(['override', 'Override']),
  'argocd.argoproj.io/skip-reconcile': harmlessIfOneOfElse(['false']),
  ...assignRoleToFields('harmless', [
    // These decide when the tool looks at the object.
    'argocd.argoproj.io/application-set-refresh',
    'argocd.argoproj.io/manifest-generate-paths',
    'argocd.argoproj.io/refresh',
    'argocd.argoproj.io/sync-wave',
    'fluxcd.controlplane.io/reconcileEvery',
    'fluxcd.controlplane.io/reconcileTimeout',
    'reconcile.fluxcd.io/requestedAt',
    'reconcile.fluxcd.io/watch',
    // The tools write these themselves.
    'argocd.argoproj.io/instance',
    'argocd.argoproj.io/tracking-id',
    'helm.sh/chart',
    'helm.toolkit.fluxcd.io/name',
    'helm.toolkit.fluxcd.io/namespace',
    'kustomize.toolkit.fluxcd.io/name',
    'kustomize.toolkit.fluxcd.io/namespace',
    'meta.helm.sh/release-name',
    'meta.helm.sh/release-namespace',
    'resourceset.fluxcd.controlplane.io/name',
    'resourceset.fluxcd.controlplane.io/namespace',
  ]),
  '*': (_, key) => (toolKey.test(key) && !displayKey.test(key) ? 'unchecked' : 'harmless'),
}

const metadata: FieldTable = {
  name: roleUnlessPlaceholder('input'),
  namespace: roleUnlessPlaceholder('input'),
  annotations: labelAndAnnotationTable,
  labels: labelAndAnnotationTable,
  finalizers: { 'finalizers.fluxcd.io': 'harmless', '*': 'unchecked' },
  // The API server writes these, so they are in the output of `kubectl get`.
  ...assignRoleToFields('harmless', [
    'creationTimestamp',
    'generation',
    'managedFields',
    'ownerReferences',
    'resourceVersion',
    'selfLink',
    'uid',
  ]),
}

/** Matches the API versions whose fields the tables describe. */
const knownVersion = /\/v[12](?:(?:alpha|beta)\d)?$/

/** Creates the table for a whole Kubernetes object from the table of its `spec`. */
export const createObjectTable = (spec: FieldTable, ownMetadata: FieldTable = {}): FieldTable => ({
  apiVersion: (value) =>
    value.kind === 'scalar' && knownVersion.test(String(value.value)) ? 'harmless' : 'unchecked',
  kind: 'input',
  metadata: { ...metadata, ...ownMetadata },
  spec,
  status: 'harmless',
})
