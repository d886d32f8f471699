import {
  harmlessIfOneOfElse,
  assignRoleToFields,
  type FieldTable,
  uncheckedUnlessFalse,
  roleUnlessPlaceholder,
} from './field-table.ts'

// Gives each argument of Terraform's blocks a role, which says what a change of it means for a release.
// `input`: we compute the release from it (`folder-input`: only if we have the whole folder). `origin`: it
// leads to the files or the chart. `policy`: it decides removals or rollbacks. `host`: it selects the host
// cluster. `harmlessIfOneOfElse` makes an argument harmless while it has one of the listed values.

const loopArguments = assignRoleToFields('folder-input', ['count', 'for_each'])

const release: FieldTable = {
  ...loopArguments,
  ...assignRoleToFields('input', ['set', 'set_list', 'set_sensitive', 'set_wo', 'values']),
  version: roleUnlessPlaceholder('version'),
  provider: 'host',
  ...assignRoleToFields('origin', [
    // If both versions have a name and a namespace, a change is a replacement and never gets this far.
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
  ...assignRoleToFields(harmlessIfOneOfElse(['false'], 'origin'), ['devel', 'pass_credentials', 'verify']),
  atomic: harmlessIfOneOfElse(['false'], 'policy'),
  lifecycle: {
    prevent_destroy: harmlessIfOneOfElse(['false'], 'policy'),
    create_before_destroy: uncheckedUnlessFalse,
    precondition: 'harmless',
    postcondition: 'harmless',
  },
  ...assignRoleToFields(uncheckedUnlessFalse, [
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
    'reset_values',
    'timeout',
    'timeouts',
    'wait',
    'wait_for_jobs',
    // The chart has no CRDs.
    'disable_crd_hooks',
    'skip_crds',
  ]),
}

const provider: FieldTable = {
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
  helm_driver: harmlessIfOneOfElse(['secret']),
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
export const terraformTables = {
  release,
  provider,
  // The other arguments of a module in the repository are filled into its release, and are compared there.
  localModule: {
    ...loopArguments,
    providers: { helm: 'host', '*': 'harmless' },
    depends_on: 'harmless',
    '*': 'input',
  },
  // We assume that a module from elsewhere passes these arguments to a helm_release.
  otherModule: {
    ...release,
    chart_name: 'origin',
    chart_version: roleUnlessPlaceholder('version'),
    module_version: 'origin',
    source: 'origin',
    providers: { helm: 'host', '*': 'harmless' },
  },
} as const satisfies Record<string, FieldTable>
