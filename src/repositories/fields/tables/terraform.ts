import {
  harmlessOnlyFor,
  assignRoleToFields,
  type FieldTable,
  harmlessIfFalse,
  roleUnlessPlaceholder,
} from './field-table.ts'

// Gives each argument of Terraform's blocks a role, which says what a change of the argument means for a
// release:
// - `input`, `version`: we compute the release's values or chart version from it, and compare the result.
// - `folder-input`: like `input` if we have the whole folder, and otherwise like `origin`.
// - `origin`: it says how the chart, the files or the cluster are reached, so a change has an unknown effect.
// - `policy`: it decides removals or rollbacks, so a change is mentioned.
// - `host`: it selects the host cluster.
// - `harmless`: a change is ignored.
// - `unchecked`: its effect is unknown. An argument that is not listed has this role, unless the table has
//   the key `*`, which stands for all other arguments.
//
// A role can depend on the value of the argument:
// - `harmlessOnlyFor(['false'], 'policy')` is `harmless` for the value false, and otherwise `policy`.
//   Without a second role, any other value is `unchecked`.
// - `roleUnlessPlaceholder('version')` is `version`, but `origin` if another tool fills in the value.

const loopArguments = assignRoleToFields('folder-input', ['count', 'for_each'])

const helmReleaseArguments: FieldTable = {
  ...loopArguments,
  ...assignRoleToFields('input', ['set', 'set_list', 'set_sensitive', 'set_wo', 'set_wo_revision', 'values']),
  version: roleUnlessPlaceholder('version'),
  provider: 'host',
  ...assignRoleToFields('origin', [
    // A release with a new name or namespace is normally reported as replaced, and its arguments are not
    // compared. So the role of these two matters only if we cannot tell the old or the new value.
    'name',
    'namespace',
    'chart',
    'keyring',
    'repository',
    'repository_ca_file',
    'repository_cert_file',
    'repository_key_file',
    'repository_password',
    'repository_username',
  ]),
  ...assignRoleToFields(harmlessOnlyFor(['false'], 'origin'), ['devel', 'pass_credentials', 'verify']),
  ...assignRoleToFields(harmlessOnlyFor(['false'], 'policy'), ['atomic', 'reset_values']),
  lifecycle: {
    prevent_destroy: harmlessOnlyFor(['false'], 'policy'),
    create_before_destroy: harmlessIfFalse,
    precondition: 'harmless',
    postcondition: 'harmless',
  },
  ...assignRoleToFields(harmlessIfFalse, [
    'disable_openapi_validation',
    'disable_webhooks',
    'force_update',
    'recreate_pods',
    'replace',
    'reuse_values',
    'take_ownership',
    'upgrade_install',
  ]),
  ...assignRoleToFields('harmless', [
    'cleanup_on_fail',
    'create_namespace',
    'dependency_update',
    'depends_on',
    'description',
    'lint',
    'max_history',
    'render_subchart_notes',
    'timeout',
    'timeouts',
    'wait',
    'wait_for_jobs',
    // The chart has no CRDs.
    'disable_crd_hooks',
    'skip_crds',
  ]),
}

const helmProviderArguments: FieldTable = {
  alias: 'input',
  kubernetes: {
    ...assignRoleToFields('host', [
      'config_context',
      'config_context_cluster',
      'config_path',
      'config_paths',
      'host',
    ]),
    ...assignRoleToFields('origin', [
      'client_certificate',
      'client_key',
      'cluster_ca_certificate',
      'config_context_auth_info',
      'exec',
      'insecure',
      'password',
      'proxy_url',
      'tls_server_name',
      'token',
      'username',
    ]),
  },
  helm_driver: harmlessOnlyFor(['secret']),
  ...assignRoleToFields('origin', [
    'registries',
    'registry',
    'registry_config_path',
    'repository_config_path',
  ]),
  experiments: { manifest: 'harmless' },
  ...assignRoleToFields('harmless', ['burst_limit', 'debug', 'plugins_path', 'qps', 'repository_cache']),
}

/**
 * The arguments of Terraform's blocks. Sources: hashicorp/terraform-provider-helm 3.1,
 * docs/resources/release.md and docs/index.md; the Terraform manual, "Meta-arguments".
 * @checked 2026-12-29
 */
export const terraformFieldRoles = {
  release: helmReleaseArguments,
  provider: helmProviderArguments,
  // The other arguments of a module in the repository are filled into its release, and are compared there.
  localModule: {
    ...loopArguments,
    providers: { helm: 'host', '*': 'harmless' },
    depends_on: 'harmless',
    '*': 'input',
  },
  // We assume that a module from outside the repository passes these arguments to a helm_release.
  remoteModule: {
    ...helmReleaseArguments,
    chart_name: 'origin',
    chart_version: roleUnlessPlaceholder('version'),
    module_version: 'origin',
    source: 'origin',
    providers: { helm: 'host', '*': 'harmless' },
  },
} as const satisfies Record<string, FieldTable>
