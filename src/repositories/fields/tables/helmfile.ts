import {
  harmlessIfOneOfElse,
  assignRoleToFields,
  type FieldTable,
  uncheckedUnlessFalse,
  roleUnlessPlaceholder,
} from './field-table.ts'

// Gives each field of a Helmfile a role, which says what a change of it means for a release. `input`: we
// compute the release from it (`folder-input`: only if we have the whole folder). `origin`: it leads to the
// files or the chart. `policy`: it decides removals. `host`: it selects the host cluster.
// `harmlessIfOneOfElse` makes a field harmless while it has one of the listed values.

/** The fields that a release can also get from `helmDefaults`. */
const defaults: FieldTable = {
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

const release: FieldTable = {
  ...defaults,
  ...assignRoleToFields('input', ['set', 'setString', 'setTemplate', 'values']),
  version: roleUnlessPlaceholder('version'),
  // If both versions have a name and a namespace, a change is a replacement and never gets this far.
  ...assignRoleToFields('origin', ['chart', 'name', 'namespace']),
  installed: (value) => {
    if (value.kind !== 'scalar' || typeof value.value !== 'boolean') return 'unchecked'
    return value.value ? 'harmless' : 'policy'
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

const file: FieldTable = {
  // These have tables of their own, or are merged into the release.
  ...assignRoleToFields('input', [
    'defaultInherit',
    'environments',
    'helmDefaults',
    'releases',
    'repositories',
    'templates',
  ]),
  // A field that uses these is compared together with them.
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
export const helmfileTables = {
  release,
  defaults,
  file,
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
  // The files do not show which environment is used, so another context may or may not concern this release.
  environment: {
    kubeContext: 'origin',
    ...assignRoleToFields('input', ['mergeStrategy', 'secrets', 'values']),
    ...assignRoleToFields('harmless', ['missingFileHandler', 'missingFileHandlerConfig']),
  },
} as const satisfies Record<string, FieldTable>
