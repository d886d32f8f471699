import { buildIgnoreDifferences } from '../../../core/exchange/installers/argo-cd/application.ts'
import { read } from '../../../core/text/values/tree.ts'
import {
  getStringOrEmpty,
  getPlainStringList,
  type TracedValue,
  listTracedChildren,
} from '../../trace/traced.ts'
import {
  harmlessOnlyFor,
  assignRoleToFields,
  type FieldRole,
  type FieldTable,
  harmlessIfFalse,
  roleUnlessPlaceholder,
} from './field-table.ts'
import { createObjectTableFromSpec, syncOptions } from './metadata.ts'

// Gives each field of Argo CD's objects a role. When the user changes a field, the role decides what the
// upgrade plan says about the release:
// - `input`: we compute the release's name or values from the field, and compare those instead of the field.
// - `version`: like `input`, for the chart version.
// - `origin`: the field says where the chart or the files come from or go to. A change has an unknown effect.
// - `folder-input`: the field refers to other files. It counts as `input` if the user has opened the whole
//   folder with those files, and otherwise as `origin`.
// - `policy`: the field decides about removals or syncs, so the plan mentions a change.
// - `harmless`: a change is ignored.
// - `unchecked`: we know nothing about the field. This is also the role of all fields that are not listed.
//
// Some roles depend on the field's value:
// - `harmlessOnlyFor(values, role)` is `harmless` for the listed values. For any other value it is
//   `role`, which defaults to `unchecked`.
// - `roleUnlessPlaceholder(role)` is `role`, unless another tool fills in the value, as in `${NAME}`. Then it
//   is `origin`.

/**
 * Lists all jq expressions that this wizard can write into the `ignoreDifferences` of an Application. The
 * expressions only ignore fields that Kubernetes fills in.
 */
function listWizardIgnoreExpressions(): readonly unknown[] {
  const anyName = ''
  const valuesThatNeedAllExpressions = {
    controlPlane: { service: { spec: { type: 'NodePort' } }, tlsRoute: { enabled: true } },
  }
  const generatedSpec = buildIgnoreDifferences(anyName, valuesThatNeedAllExpressions)
  return read
    .objectList(generatedSpec, ['ignoreDifferences'])
    .flatMap((item) => read.list(item, ['jqPathExpressions']))
}

function hasOnlyKeys(value: TracedValue, keys: readonly string[]): boolean {
  return value.kind === 'map' && listTracedChildren(value).every(([key]) => keys.includes(key))
}

/** `ignoreDifferences` is harmless only if it ignores no more than this wizard's own Applications do. */
function classifyIgnoreDifferences(list: TracedValue): FieldRole {
  if (list.kind !== 'list') return 'unchecked'
  const harmlessExpressions = listWizardIgnoreExpressions()
  const isHarmless = (item: TracedValue): boolean =>
    hasOnlyKeys(item, ['group', 'kind', 'name', 'jqPathExpressions']) &&
    getPlainStringList(item, ['jqPathExpressions']).every((expression) =>
      harmlessExpressions.includes(expression),
    )
  return list.items.every(isHarmless) ? 'harmless' : 'unchecked'
}

/**
 * `automated` gets one role as a whole, because even an empty map turns automatic syncs on. A key that we do
 * not know makes it `unchecked`.
 */
function classifyAutomatedSync(automated: TracedValue): FieldRole {
  return hasOnlyKeys(automated, ['allowEmpty', 'enabled', 'prune', 'selfHeal']) ? 'policy' : 'unchecked'
}

/** Argo CD's finalizer decides whether the resources are deleted together with the Application. */
function classifyFinalizer(finalizer: TracedValue): FieldRole {
  const finalizerName = getStringOrEmpty(finalizer, [])
  return finalizerName.startsWith('resources-finalizer.argocd.argoproj.io') ? 'policy' : 'unchecked'
}

const applicationSpecFields: FieldTable = {
  // The fields inside each source get their own roles, from `chartSource` or `gitSource` below.
  source: 'input',
  sources: 'input',
  project: 'origin',
  destination: {
    namespace: roleUnlessPlaceholder('input'),
    server: harmlessOnlyFor(['https://kubernetes.default.svc'], 'origin'),
    name: harmlessOnlyFor(['in-cluster'], 'origin'),
  },
  syncPolicy: {
    automated: classifyAutomatedSync,
    syncOptions,
    retry: 'harmless',
  },
  ignoreDifferences: classifyIgnoreDifferences,
  info: 'harmless',
  revisionHistoryLimit: 'harmless',
}

const applicationSetSpecFields: FieldTable = {
  // We generate the Applications from the template, and compare those before and after the change.
  template: 'input',
  ...assignRoleToFields('folder-input', ['generators', 'goTemplate', 'goTemplateOptions', 'templatePatch']),
  syncPolicy: assignRoleToFields('policy', ['applicationsSync', 'preserveResourcesOnDeletion']),
  strategy: { type: harmlessOnlyFor(['AllAtOnce']) },
}

/** The key `*` stands for every item of the list. */
const argoMetadataFields: FieldTable = { finalizers: { '*': classifyFinalizer } }

const commonSourceFields: FieldTable = {
  repoURL: 'origin',
  name: 'harmless',
  ...assignRoleToFields('folder-input', ['path', 'ref']),
  helm: {
    ...assignRoleToFields(roleUnlessPlaceholder('input'), ['namespace', 'releaseName']),
    ...assignRoleToFields('input', ['valueFiles', 'values', 'valuesObject']),
    parameters: assignRoleToFields('input', ['forceString', 'name', 'value']),
    ...assignRoleToFields('folder-input', ['fileParameters', 'ignoreMissingValueFiles']),
    passCredentials: harmlessOnlyFor(['false'], 'origin'),
    skipSchemaValidation: harmlessIfFalse,
    version: harmlessOnlyFor(['v3']),
    // The chart has no CRDs, and Argo CD does not run tests.
    skipCrds: 'harmless',
    skipTests: 'harmless',
  },
  directory: assignRoleToFields('folder-input', ['exclude', 'include', 'recurse']),
  kustomize: assignRoleToFields('folder-input', [
    'components',
    'namePrefix',
    'nameSuffix',
    'namespace',
    'patches',
  ]),
}

/**
 * The roles of the fields of Argo CD's objects, and of their sources. Source: argoproj/argo-cd 3.5,
 * manifests/crds.
 * @checked 2026-12-29
 */
export const argoFieldRoles = {
  // The tables for whole objects, by Kubernetes kind. Each has the `spec` and the usual `metadata`.
  Application: createObjectTableFromSpec(applicationSpecFields, argoMetadataFields),
  ApplicationSet: createObjectTableFromSpec(applicationSetSpecFields, argoMetadataFields),
  // A source of an Application has either a chart, or files from Git.
  chartSource: { ...commonSourceFields, chart: 'origin', targetRevision: roleUnlessPlaceholder('version') },
  gitSource: { ...commonSourceFields, targetRevision: harmlessOnlyFor(['HEAD'], 'origin') },
} as const satisfies Record<string, FieldTable>
