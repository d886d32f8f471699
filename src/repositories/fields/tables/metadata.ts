import { harmlessOnlyFor, assignRoleToFields, type FieldTable, roleUnlessPlaceholder } from './field-table.ts'

// Gives each field in the metadata of Flux and Argo CD objects a role, which says what a change of the field
// means for a release:
// - `input`: we compute the release from it, and compare the result.
// - `policy`: it decides removals or syncs, so a change is mentioned.
// - `harmless`: a change is ignored.
// - `unchecked`: its effect is unknown. `harmlessOnlyFor` gives this role to all values that it does not
//   list.
//
// In a table, `*` stands for all other keys.

/** Matches the keys that belong to Flux, Argo CD or Helm, such as `kustomize.toolkit.fluxcd.io/force`. */
const toolKeyPattern = /^(?:[\w-]+\.)*(?:fluxcd\.io|fluxcd\.controlplane\.io|argoproj\.io|helm\.sh)\//

/** Matches the keys that only send notifications or change what Argo CD displays. */
const displayKeyPattern =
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
  PrunePropagationPolicy: harmlessOnlyFor(['foreground', 'background']),
  ...assignRoleToFields(harmlessOnlyFor(['false']), [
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
  // The text of this annotation, such as `Prune=false,Replace=true`, is split into options, which count as
  // fields.
  'argocd.argoproj.io/sync-options': { ...syncOptions, Prune: 'policy', Delete: 'policy' },
  ...assignRoleToFields('policy', [
    'fluxcd.controlplane.io/prune',
    'helm.sh/resource-policy',
    'kustomize.toolkit.fluxcd.io/prune',
    'kustomize.toolkit.fluxcd.io/substitute',
  ]),
  'fluxcd.controlplane.io/reconcile': harmlessOnlyFor(['enabled']),
  'kustomize.toolkit.fluxcd.io/reconcile': harmlessOnlyFor(['enabled']),
  'kustomize.toolkit.fluxcd.io/force': harmlessOnlyFor(['disabled', 'Disabled']),
  'kustomize.toolkit.fluxcd.io/ssa': harmlessOnlyFor(['override', 'Override']),
  'argocd.argoproj.io/skip-reconcile': harmlessOnlyFor(['false']),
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
  '*': (_, key) => {
    const mayControlTool = toolKeyPattern.test(key) && !displayKeyPattern.test(key)
    return mayControlTool ? 'unchecked' : 'harmless'
  },
}

const commonMetadataFields: FieldTable = {
  // We cannot compute the release from a name that is a placeholder, which another tool fills in.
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

/** Matches the end of the API versions whose fields the tables describe, such as `/v2` or `/v1beta1`. */
const knownApiVersionPattern = /\/v[12](?:(?:alpha|beta)\d)?$/

/** Creates the table for a whole Kubernetes object from the table of its `spec`. */
export function createObjectTableFromSpec(
  specFields: FieldTable,
  extraMetadataFields: FieldTable = {},
): FieldTable {
  return {
    apiVersion: (value) =>
      value.kind === 'scalar' && knownApiVersionPattern.test(String(value.value)) ? 'harmless' : 'unchecked',
    kind: 'input',
    metadata: { ...commonMetadataFields, ...extraMetadataFields },
    spec: specFields,
    status: 'harmless',
  }
}
