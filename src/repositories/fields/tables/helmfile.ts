import {
  harmlessIfOneOfElse,
  assignRoleToFields,
  type FieldTable,
  uncheckedUnlessFalse,
  roleUnlessPlaceholder,
} from './field-table.ts'

// Gives each field of a Helmfile a role, which says what a change of the field means for a release:
// - `input`, `version`: we compute the release's values or chart version from it, and compare the result.
// - `folder-input`: like `input` if we have the whole folder, and otherwise like `origin`.
// - `origin`: a change has an unknown effect, usually because the field leads to the files or the chart.
// - `policy`: the field decides whether something is removed, so a change is mentioned.
// - `host`: it selects the host cluster.
// - `harmless`: a change is ignored.
// - `unchecked`: its effect is unknown. This is the role of a field that is not listed.
//
// A role can depend on the value: `harmlessIfOneOfElse(values, otherRole)` gives `harmless` if the value, as
// text, is one of `values`. Otherwise it gives `otherRole`, which is `unchecked` by default.
// `roleUnlessPlaceholder(role)` gives `origin` instead of `role` if another tool fills in the value.

/** The fields that a release can also get from `helmDefaults`. */
const helmDefaultsFields: FieldTable = {
  kubeContext: 'host',
  keyring: 'origin',
  ...assignRoleToFields(harmlessIfOneOfElse(['false'], 'origin'), [
    'devel',
    'insecureSkipTLSVerify',
    'plainHttp',
    'verify',
  ]),
  cascade: harmlessIfOneOfElse(['background']),
  ...assignRoleToFields(uncheckedUnlessFalse, [
    'atomic',
    'disableOpenAPIValidation',
    'enableDNS',
    'force',
    'forceConflicts',
    'recreatePods',
    'reuseValues',
    'rollbackOnFailure',
    'skipSchemaValidation',
    'syncReleaseLabels',
    'takeOwnership',
  ]),
  ...assignRoleToFields('harmless', [
    'cleanupOnFail',
    'createNamespace',
    'historyMax',
    'skipDeps',
    'skipRefresh',
    // The chart has no CRDs.
    'skipCRDs',
    // These decide how long Helmfile waits.
    'deleteTimeout',
    'deleteWait',
    'timeout',
    'trackMode',
    'wait',
    'waitForJobs',
    'waitRetries',
    // These only concern `helmfile diff`.
    'diffArgs',
    'disableAutoDetectedKubeVersionForDiff',
    'disableValidation',
    'suppressOutputLineRegex',
  ]),
}

const releaseFields: FieldTable = {
  ...helmDefaultsFields,
  ...assignRoleToFields('input', ['set', 'setString', 'setTemplate', 'values']),
  version: roleUnlessPlaceholder('version'),
  // A changed name or namespace is normally reported as a replaced release, without a comparison of fields.
  // Its role only matters if the old or the new one is not known.
  ...assignRoleToFields('origin', ['chart', 'name', 'namespace']),
  installed: (field) => {
    if (field.kind !== 'scalar' || typeof field.value !== 'boolean') return 'unchecked'
    const isInstalled = field.value
    return isInstalled ? 'harmless' : 'policy'
  },
  ...assignRoleToFields('harmless', [
    'description',
    'disableValidationOnInstall',
    'labels',
    'needs',
    'suppressDiff',
    'trackFailedLogs',
    'trackLogs',
    'trackTimeout',
    'unitTests',
    'waitTemplate',
  ]),
  missingFileHandler: harmlessIfOneOfElse(['Error']),
}

const topLevelFields: FieldTable = {
  // These sections are compared with tables of their own, or are merged into the release first.
  ...assignRoleToFields('input', [
    'defaultInherit',
    'environments',
    'helmDefaults',
    'releases',
    'repositories',
    'templates',
  ]),
  // Helmfile calls these "state values". They are compared as part of each template or `condition` that reads
  // them.
  values: 'input',
  bases: 'folder-input',
  kubeContext: 'host',
  namespace: 'origin',
  missingFileHandler: harmlessIfOneOfElse(['Error']),
  ...assignRoleToFields('harmless', ['commonLabels', 'helmfiles', 'llm']),
}

/**
 * The fields of a Helmfile. Source: helmfile/helmfile 1.7, pkg/state/state.go and pkg/state/environment.go.
 * @checked 2026-12-29
 */
export const helmfileFieldRoles = {
  release: releaseFields,
  helmDefaults: helmDefaultsFields,
  topLevel: topLevelFields,
  repository: {
    name: 'input',
    ...assignRoleToFields('origin', [
      'caFile',
      'certFile',
      'keyFile',
      'keyring',
      'managed',
      'oci',
      'passCredentials',
      'password',
      'plainHttp',
      'registryConfig',
      'skipTLSVerify',
      'url',
      'username',
      'verify',
    ]),
  },
  environment: {
    // The files do not show which environment is used, so we do not know whether this context selects the
    // host cluster of the release. That is why its role is not `host`.
    kubeContext: 'origin',
    ...assignRoleToFields('input', ['mergeStrategy', 'secrets', 'values']),
    ...assignRoleToFields('harmless', ['missingFileHandler', 'missingFileHandlerConfig']),
  },
} as const satisfies Record<string, FieldTable>
