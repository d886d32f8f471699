import { t } from '../../../../i18n/index.ts'
import { formatInlineCommand } from '../../../text/shell/command.ts'
import { publicChartSource } from '../shared/commands.ts'
import { findOfflineChartRepositoryUrl } from '../shared/own-registry.ts'
import type { DownloadFile } from '../shared/download-file.ts'
import { type DownloadInput, type DownloadResult } from '../shared/target.ts'
import { quoteHcl, formatTerraformValuesLine } from './hcl-quote.ts'
import { listInstallWarnings } from '../shared/install-warnings.ts'
import { buildDownloadValues } from '../shared/download-values.ts'

// Writes the Terraform files that install one virtual cluster.

export const terraformFileName = 'main.tf'

export const terraformRequirementsBlock = `terraform {
  required_version = ">= 1.0"

  required_providers {
    helm = {
      source  = "hashicorp/helm"
      version = ">= 2.0, < 4.0"
    }
  }
}`

/**
 * Explains how to recover from a failed installation. Version 3.1 of the Helm provider leaves a failed
 * release out of the Terraform state, so the user must import it. We avoid the alternatives:
 * `upgrade_install` would also overwrite any other release with that name, and `atomic` would also roll back
 * upgrades.
 */
export const explainFailedTerraformInstall = (importCommand: string): string =>
  t`After a failed installation, Terraform may report “cannot re-use a name”. Import the release, then apply again: ${importCommand}`

/** Source: hashicorp/terraform-provider-helm issue 1287. */
export const explainSecretsInTerraformState = (): string =>
  t`The Terraform state contains the secret values in plain text. Since provider 2.10, plans may also print them, under metadata: keep both private.`

/**
 * Returns the text of `main.tf`. With `reset_values`, an upgrade never reuses the old values. `timeout`
 * doubles the provider's default of 300 seconds.
 */
function formatMainFile({ config, catalog }: DownloadInput, valuesFiles: readonly DownloadFile[]): string {
  const { name, namespace, isUpgrade } = config.release
  return `${terraformRequirementsBlock}

resource "helm_release" "vcluster" {
  name             = ${quoteHcl(name)}
  repository       = ${quoteHcl(findOfflineChartRepositoryUrl(config) ?? publicChartSource.repository)}
  chart            = ${quoteHcl(publicChartSource.chart)}
  version          = ${quoteHcl(catalog.chartVersion)}
  namespace        = ${quoteHcl(namespace)}
  create_namespace = ${!isUpgrade}
  reset_values     = true
  timeout          = 600

  values = [
${valuesFiles.map((file) => formatTerraformValuesLine(file.name)).join('\n')}
  ]
}
`
}

/**
 * Builds `main.tf`, the values files and the notes for the user. The `helm_release` resource uses only
 * arguments that are identical in versions 2 and 3 of the Helm provider, which differ in `set` and in the
 * provider's own configuration (hashicorp/terraform-provider-helm docs/resources/release.md at v2.17.0 and
 * v3.1.2).
 */
export function buildTerraformFiles(input: DownloadInput): DownloadResult {
  const { files: valuesFiles, secretValues } = buildDownloadValues(input)
  const mainFile: DownloadFile = {
    name: terraformFileName,
    text: formatMainFile(input, valuesFiles),
    language: 'hcl',
  }
  const { name, namespace, isUpgrade } = input.config.release
  const importCommand = formatInlineCommand(
    'terraform import',
    'helm_release.vcluster',
    `${namespace}/${name}`,
  )
  const notes = [
    ...listInstallWarnings(input),
    t`Configure the provider for your cluster: kubernetes { … } in provider 2, kubernetes = { … } in provider 3. It does not read KUBECONFIG by itself.`,
    isUpgrade
      ? t`If Terraform does not manage the release yet, import it first: ${importCommand}`
      : explainFailedTerraformInstall(importCommand),
  ]
  if (secretValues) notes.push(explainSecretsInTerraformState())
  return { ok: true, files: [mainFile, ...valuesFiles], notes }
}
