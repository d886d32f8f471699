import { buildIgnoreDifferences } from '../../../core/exchange/installers/argo-cd/application.ts'
import { read } from '../../../core/text/values/tree.ts'
import {
  getTracedItems,
  getStringOrEmpty,
  getStringList,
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
import { createObjectTable, syncOptions } from './metadata.ts'

// Gives each field of Argo CD's objects a role, which says what a change of it means for a release. `input`:
// we compute the release from it (`folder-input`: only if we have the whole folder). `origin`: it leads to
// the files or the chart. `policy`: it decides removals or syncs. `unchecked`: its effect is unknown.
// `harmlessIfOneOfElse` makes a field harmless while it has one of the listed values.

/**
 * Lists the expressions with which our downloads ignore fields that Kubernetes fills in. The sample values
 * turn on the features that need them.
 */
const listDefaultedFields = (): readonly unknown[] =>
  read
    .objectList(
      buildIgnoreDifferences('', {
        controlPlane: { service: { spec: { type: 'NodePort' } }, tlsRoute: { enabled: true } },
      }),
      ['ignoreDifferences'],
    )
    .flatMap((item) => read.list(item, ['jqPathExpressions']))

const hasOnlyKeys = (value: TracedValue, keys: readonly string[]): boolean =>
  value.kind === 'map' && listTracedChildren(value).every(([key]) => keys.includes(key))

function classifyIgnoredDifferences(list: TracedValue): FieldRole {
  const harmlessExpressions = listDefaultedFields()
  const isHarmless = (item: TracedValue): boolean =>
    hasOnlyKeys(item, ['group', 'kind', 'name', 'jqPathExpressions']) &&
    getStringList(item, ['jqPathExpressions']).every((expression) => harmlessExpressions.includes(expression))
  return list.kind === 'list' && getTracedItems(list, []).every(isHarmless) ? 'harmless' : 'unchecked'
}

const application: FieldTable = {
  // Each source has a table of its own.
  source: 'input',
  sources: 'input',
  project: 'origin',
  destination: {
    namespace: roleUnlessPlaceholder('input'),
    server: harmlessIfOneOfElse(['https://kubernetes.default.svc'], 'origin'),
    name: harmlessIfOneOfElse(['in-cluster'], 'origin'),
  },
  syncPolicy: {
    // An empty map already turns automatic syncs on, so this counts as one field.
    automated: (value) =>
      hasOnlyKeys(value, ['allowEmpty', 'enabled', 'prune', 'selfHeal']) ? 'policy' : 'unchecked',
    syncOptions,
    retry: 'harmless',
  },
  ignoreDifferences: classifyIgnoredDifferences,
  info: 'harmless',
  revisionHistoryLimit: 'harmless',
}

const applicationSet: FieldTable = {
  // The Applications that it generates are compared.
  template: 'input',
  ...assignRoleToFields('folder-input', ['generators', 'goTemplate', 'goTemplateOptions', 'templatePatch']),
  syncPolicy: assignRoleToFields('policy', ['applicationsSync', 'preserveResourcesOnDeletion']),
  strategy: { type: harmlessIfOneOfElse(['AllAtOnce']) },
}

const finalizers: FieldTable = {
  '*': (value) =>
    getStringOrEmpty(value, []).startsWith('resources-finalizer.argocd.argoproj.io') ? 'policy' : 'unchecked',
}

const source: FieldTable = {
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
 * The fields of Argo CD, by kind and for the two kinds of source. Source: argoproj/argo-cd 3.5,
 * manifests/crds.
 * @checked 2026-12-29
 */
export const argoTables = {
  Application: createObjectTable(application, { finalizers }),
  ApplicationSet: createObjectTable(applicationSet, { finalizers }),
  chartSource: { ...source, chart: 'origin', targetRevision: roleUnlessPlaceholder('version') },
  gitSource: { ...source, targetRevision: harmlessIfOneOfElse(['HEAD'], 'origin') },
} as const satisfies Record<string, FieldTable>
