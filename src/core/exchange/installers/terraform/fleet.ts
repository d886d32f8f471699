import { t } from '../../../../i18n/index.ts'
import { addVclusterPrefix } from '../../../cluster/assumptions/fleet.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { formatCommandText, formatInlineCommand } from '../../../text/shell/command.ts'
import { chartVersionCommentPrefix } from '../../../text/values/comments/file-header.ts'
import {
  explainAddingToFleet,
  buildFleetValuesFiles,
  listRelativeSecretFilePaths,
} from '../fleet/cluster-files.ts'
import {
  createFleetFile,
  fleetFolder,
  type FleetInput,
  type FleetStep,
  type FleetWriter,
} from '../fleet/writer.ts'
import { publicChartSource } from '../shared/commands.ts'
import { findOfflineChartRepositoryUrl } from '../shared/own-registry.ts'
import {
  explainFailedTerraformInstall,
  terraformRequirementsBlock,
  explainSecretsInTerraformState,
} from './files.ts'
import { quoteHcl, formatTerraformValuesLine } from './hcl-quote.ts'
import { fleetHasSeveralEtcdMembers } from '../fleet/etcd-advice.ts'

// Writes the Terraform files for a fleet: several virtual clusters that share one values file, and have one
// small file each.

/** The HCL expression that Terraform replaces with the name of each virtual cluster. */
const clusterNameExpression = '${each.key}'

/** The values file of one virtual cluster. Its first line is a comment with the chart version. */
const clusterFileName = `clusters/${clusterNameExpression}.yaml`

/**
 * The HCL expression that reads the chart version from the comment in the file of a virtual cluster. The
 * backslash of `\S+` is escaped twice, for TypeScript and for HCL.
 */
const chartVersionExpression = `regex("${chartVersionCommentPrefix}(\\\\S+)", file("\${path.module}/${clusterFileName}"))[0]`

/**
 * Returns the text of `main.tf`. `prevent_destroy` also protects a release whose file was deleted, as long as
 * the resource block remains (Terraform manual, "lifecycle").
 *
 * If you change the `for_each` line below, also change `file-loops.ts`, which parses that line.
 */
function formatMainFile(input: FleetInput): string {
  const valuesFileNames = [
    'values.yaml',
    ...listRelativeSecretFilePaths(input, clusterNameExpression),
    clusterFileName,
  ]
  return `${terraformRequirementsBlock}

resource "helm_release" "vcluster" {
  for_each = toset([for name in fileset("\${path.module}/clusters", "*.yaml") : trimsuffix(name, ".yaml")])

  name             = each.key
  repository       = ${quoteHcl(findOfflineChartRepositoryUrl(input.config) ?? publicChartSource.repository)}
  chart            = ${quoteHcl(publicChartSource.chart)}
  version          = ${chartVersionExpression}
  namespace        = "${addVclusterPrefix(clusterNameExpression)}"
  create_namespace = true
  reset_values     = true
  timeout          = 600

  values = [
${valuesFileNames.map(formatTerraformValuesLine).join('\n')}
  ]

  # Deleting a file must not uninstall its virtual cluster.
  lifecycle {
    prevent_destroy = true
  }
}
`
}

/**
 * Keeps the Terraform state out of Git: it has the secret values in plain text, and is in the folder that the
 * user commits.
 */
const ignoreFile = createFleetFile('.gitignore', '.terraform/\n*.tfstate*\n', 'text')

const terraformCommandPrefix = `terraform -chdir=${fleetFolder}`

export const writeTerraformFleet: FleetWriter = (input) => {
  const files = [createFleetFile('main.tf', formatMainFile(input), 'hcl'), ...buildFleetValuesFiles(input)]
  if (hasSecretValues(input)) files.push(ignoreFile)
  return { files, steps: [buildApplyStep(input)], notes: listNotes(input) }
}

function hasSecretValues(input: FleetInput): boolean {
  return input.getSecretValues !== null
}

function buildApplyStep(input: FleetInput): FleetStep {
  return {
    id: 'install',
    title: t`Apply the Terraform configuration`,
    note: fleetHasSeveralEtcdMembers(input)
      ? t`Several etcd members that start at the same time may form separate clusters. Set ${valuePaths.controlPlaneReplicas.join('.')} to 1 in the file of each new virtual cluster, apply, then remove that setting and apply again.`
      : explainAddingToFleet(input),
    commands: [
      formatCommandText(`${terraformCommandPrefix} init`),
      formatCommandText(`${terraformCommandPrefix} apply`),
    ],
  }
}

function listNotes(input: FleetInput): readonly string[] {
  const resourceAddress = 'helm_release.vcluster["NAME"]'
  const namespace = addVclusterPrefix('NAME')
  const removeFromStateCommand = formatInlineCommand(`${terraformCommandPrefix} state rm`, resourceAddress)
  const uninstallCommand = formatInlineCommand('helm uninstall', 'NAME', ['--namespace', namespace])
  const importCommand = formatInlineCommand(
    `${terraformCommandPrefix} import`,
    resourceAddress,
    `${namespace}/NAME`,
  )
  return [
    t`Configure the provider for your cluster: kubernetes { … } in provider 2, kubernetes = { … } in provider 3. It does not read KUBECONFIG by itself.`,
    ...(hasSecretValues(input) ? [explainSecretsInTerraformState()] : []),
    t`To upgrade one virtual cluster, change the version in the first line of its file.`,
    t`After you delete a file, Terraform rejects the plan until you remove the release from its state: ${removeFromStateCommand}`,
    t`That virtual cluster keeps running until you uninstall it: ${uninstallCommand}`,
    explainFailedTerraformInstall(importCommand),
  ]
}
