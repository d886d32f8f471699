import { t } from '../../../../i18n/index.ts'
import { toFleetNamespace } from '../../../cluster/assumptions/fleet.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { formatCommandText, formatInlineCommand } from '../../../text/shell/command.ts'
import { chartVersionCommentPrefix } from '../../../text/values/file-header.ts'
import {
  explainAddingToFleet,
  buildFleetValuesFiles,
  listFleetSecretFiles,
  fleetHasSeveralEtcdMembers,
} from '../fleet/cluster-files.ts'
import { createFleetFile, fleetFolder, type FleetInput, type FleetWriter } from '../fleet/writer.ts'
import { chartSource } from '../shared/commands.ts'
import { findOfflineChartFolder } from '../shared/own-registry.ts'
import {
  explainFailedTerraformInstall,
  terraformRequirements,
  warnOfSecretsInTerraformState,
} from './files.ts'
import { quoteHcl, formatTerraformValuesItem } from './hcl-quote.ts'

// Writes the Terraform files for a fleet: several virtual clusters that share one values file, and have one
// small file each.

/**
 * The file of one virtual cluster. Terraform replaces `${each.key}` with its name. Its first line is a
 * comment with the chart version.
 */
const memberFile = 'clusters/${each.key}.yaml'

/**
 * `prevent_destroy` also protects a release whose file was deleted, as long as the resource block remains
 * (Terraform manual, "lifecycle"). `file-loops.ts` parses this `for_each`, so keep both in step.
 */
const formatMainFile = (input: FleetInput): string => `${terraformRequirements}

resource "helm_release" "vcluster" {
  for_each = toset([for name in fileset("\${path.module}/clusters", "*.yaml") : trimsuffix(name, ".yaml")])

  name             = each.key
  repository       = ${quoteHcl(findOfflineChartFolder(input.config) ?? chartSource.repository)}
  chart            = ${quoteHcl(chartSource.chart)}
  version          = regex("${chartVersionCommentPrefix}(\\\\S+)", file("\${path.module}/${memberFile}"))[0]
  namespace        = "${toFleetNamespace('${each.key}')}"
  create_namespace = true
  reset_values     = true
  timeout          = 600

  values = [
${['values.yaml', ...listFleetSecretFiles(input, '${each.key}'), memberFile].map(formatTerraformValuesItem).join('\n')}
  ]

  # Deleting a file must not uninstall its virtual cluster.
  lifecycle {
    prevent_destroy = true
  }
}
`

/**
 * Keeps the Terraform state out of Git: it has the secret values in plain text, and is in the folder that the
 * user commits.
 */
const ignoreFile = createFleetFile('.gitignore', '.terraform/\n*.tfstate*\n', 'text')

export const writeTerraformFleet: FleetWriter = (input) => {
  const terraform = `terraform -chdir=${fleetFolder}`
  const [address, namespace] = ['helm_release.vcluster["NAME"]', toFleetNamespace('NAME')]
  const removeFromState = formatInlineCommand(`${terraform} state rm`, address)
  const uninstall = formatInlineCommand('helm uninstall', 'NAME', ['--namespace', namespace])
  return {
    files: [
      createFleetFile('main.tf', formatMainFile(input), 'hcl'),
      ...buildFleetValuesFiles(input),
      ...(input.getSecretValues ? [ignoreFile] : []),
    ],
    steps: [
      {
        id: 'install',
        title: t`Apply the Terraform configuration`,
        note: fleetHasSeveralEtcdMembers(input)
          ? t`Several etcd members that start at the same time may form separate clusters. Set ${paths.controlPlaneReplicas.join('.')} to 1 in the file of each new virtual cluster, apply, then remove that setting and apply again.`
          : explainAddingToFleet(input),
        commands: [formatCommandText(`${terraform} init`), formatCommandText(`${terraform} apply`)],
      },
    ],
    notes: [
      t`Configure the provider for your cluster: kubernetes { … } in provider 2, kubernetes = { … } in provider 3. It does not read KUBECONFIG by itself.`,
      ...(input.getSecretValues ? [warnOfSecretsInTerraformState()] : []),
      t`To upgrade one virtual cluster, change the version in the first line of its file.`,
      t`After you delete a file, Terraform rejects the plan until you remove the release from its state: ${removeFromState}`,
      t`That virtual cluster keeps running until you uninstall it: ${uninstall}`,
      explainFailedTerraformInstall(formatInlineCommand(`${terraform} import`, address, `${namespace}/NAME`)),
    ],
  }
}
