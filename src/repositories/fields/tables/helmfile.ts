import {
  harmlessOnlyFor,
  assignRoleToFields,
  type FieldTable,
  harmlessIfFalse,
  roleUnlessPlaceholder,
} from './field-table.ts'

// Gives each field of a Helmfile a role, which says how an upgrade plan treats the field:
// - `input`, `version`: we compute the release's values or chart version from the field, and compare the
//   result.
// - `origin`: the field says where the chart or the files come from. We cannot see their content, so the plan
//   reports that a change has an unknown effect.
// - `folder-input`: like `input` if we have the whole folder, and otherwise like `origin`.
// - `policy`: the field decides whether something is removed, so a change is mentioned.
// - `host`: the field selects the host cluster.
// - `harmless`: the field is ignored.
// - `unchecked`: we do not analyse the field, and the plan lists it under "Not checked". This is the default.
//
// A role can depend on the value of the field. Some fields are harmless only while they are false, or have
// one of the listed values. With any other value, such a field is `unchecked`, unless a second argument gives
// it another role.

const harmlessIfFalseElseOrigin = harmlessOnlyFor(['false'], 'origin')

/** The fields that a release can also get from `helmDefaults`. */
const helmDefaultsFields: FieldTable = {
  kubeContext: 'host',
  keyring: 'origin',
  ...assignRoleToFields(harmlessIfFalseElseOrigin, ['devel', 'insecureSkipTLSVerify', 'plainHttp', 'verify']),
  cascade: harmlessOnlyFor(['background']),
  ...assignRoleToFields(harmlessIfFalse, [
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
  // If another tool fills in the version, we cannot compute it, and the role is `origin` instead.
  version: roleUnlessPlaceholder('version'),
  // If we know both the old and the new name, a change is reported as a replaced release, and no fields are
  // compared. So the role of `name` matters only if a name is unknown. The same holds for `namespace`.
  ...assignRoleToFields('origin', ['chart', 'name', 'namespace']),
  // Templates can read labels, for example to choose a values file.
  labels: 'origin',
  installed: (field) => {
    if (field.kind !== 'scalar' || typeof field.value !== 'boolean') return 'unchecked'
    const isInstalled = field.value
    return isInstalled ? 'harmless' : 'policy'
  },
  ...assignRoleToFields('harmless', [
    'description',
    'disableValidationOnInstall',
    'needs',
    'suppressDiff',
    'trackFailedLogs',
    'trackLogs',
    'trackTimeout',
    'unitTests',
    'waitTemplate',
  ]),
  missingFileHandler: harmlessOnlyFor(['Error']),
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
  missingFileHandler: harmlessOnlyFor(['Error']),
  commonLabels: 'origin',
  helmfiles: 'folder-input',
  llm: 'harmless',
}

/**
 * The fields of a Helmfile. Source: helmfile/helmfile 1.7, pkg/state/state.go and pkg/state/environment.go.
 * @checked 2026-12-29
 */
export const helmfileFieldRoles = {
  release: releaseFields,
  helmDefaults: helmDefaultsFields,
  topLevel: topLevelFields,
  parent: { helmfiles: { '*': 'origin' } },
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
