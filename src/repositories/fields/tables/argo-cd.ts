import { buildIgnoreDifferences } from '../../../core/exchange/installers/argo-cd/application.ts'
import { read } from '../../../core/text/values/tree.ts'
import {
  getStringOrEmpty,
  getPlainStringList,
  type TracedValue,
  listTracedChildren,
} from '../../evaluate/traced.ts'
import {
  harmlessIfOneOfElse,
  assignRoleToFields,
  type FieldRole,
  type FieldTable,
  uncheckedUnlessFalse,
  roleUnlessPlaceholder,
} from './field-table.ts'
import { createObjectTableFromSpec, syncOptions } from './metadata.ts'

// Gives each field of Argo CD's objects a role, which says what a change of the field means for a release:
// - `input`, `version`: we compute the release's name, values or chart version from it, and compare the
//   result.
// - `folder-input`: like `input` if we have the whole folder, and otherwise like `origin`.
// - `origin`: it leads to the files or the chart, so a change has an unknown effect.
// - `policy`: it decides removals or syncs, so a change is mentioned.
// - `harmless`: a change is ignored.
// - `unchecked`: its effect is unknown. This is the role of a field that is not listed, and the default of
//   the second argument of `harmlessIfOneOfElse`.

/**
 * Lists the jq expressions in the `ignoreDifferences` of an Application that this wizard generates. They only
 * ignore fields that Kubernetes fills in.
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
  // The fields of each source are classified separately, by `chartSource` or `gitSource` below.
  source: 'input',
  sources: 'input',
  project: 'origin',
  destination: {
    namespace: roleUnlessPlaceholder('input'),
    server: harmlessIfOneOfElse(['https://kubernetes.default.svc'], 'origin'),
    name: harmlessIfOneOfElse(['in-cluster'], 'origin'),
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
  // Instead of the template, the Applications that it generates are compared before and after the change.
  template: 'input',
  ...assignRoleToFields('folder-input', ['generators', 'goTemplate', 'goTemplateOptions', 'templatePatch']),
  syncPolicy: assignRoleToFields('policy', ['applicationsSync', 'preserveResourcesOnDeletion']),
  strategy: { type: harmlessIfOneOfElse(['AllAtOnce']) },
}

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
    passCredentials: harmlessIfOneOfElse(['false'], 'origin'),
    skipSchemaValidation: uncheckedUnlessFalse,
    version: harmlessIfOneOfElse(['v3']),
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
  // These two keys are Kubernetes kinds.
  Application: createObjectTableFromSpec(applicationSpecFields, argoMetadataFields),
  ApplicationSet: createObjectTableFromSpec(applicationSetSpecFields, argoMetadataFields),
  // A source of an Application has either a chart, or files from Git.
  chartSource: { ...commonSourceFields, chart: 'origin', targetRevision: roleUnlessPlaceholder('version') },
  gitSource: { ...commonSourceFields, targetRevision: harmlessIfOneOfElse(['HEAD'], 'origin') },
} as const satisfies Record<string, FieldTable>
