import { t } from '../../../../i18n/index.ts'
import { formatCommandText, redirectToFile } from '../../../text/shell/command.ts'
import type { ChartVersionOrDetails } from '../shared/commands.ts'
import { getChartReplicasPath } from '../shared/first-member.ts'
import { type InstallCommands, isValuesFile } from '../shared/install-files.ts'
import { terraformFileName } from './files.ts'
import { quoteHcl, formatTerraformValuesLine } from './hcl-quote.ts'

// The commands that install a virtual cluster with Terraform. Embedded etcd must start with 1 replica. For
// that first start, the commands write a temporary override file.

/**
 * Terraform merges this file into `main.tf` because of its name
 * (developer.hashicorp.com/terraform/language/files/override).
 */
const overrideFileName = 'first_member_override.tf'

/** Returns the HCL object that sets 1 replica, such as `{ "controlPlane" = { … { "replicas" = 1 } } }`. */
const formatOneReplicaValues = (chart: ChartVersionOrDetails): string =>
  getChartReplicasPath(chart).reduceRight((inner, key) => `{ ${quoteHcl(key)} = ${inner} }`, '1')

/** An override replaces the whole `values` list, so the override file repeats the values files. */
function formatWriteOverrideCommand(
  valuesFileNames: readonly string[],
  chart: ChartVersionOrDetails,
): string {
  const catCommand = formatCommandText('cat', redirectToFile(overrideFileName))
  return `${catCommand} <<'EOF'
resource "helm_release" "vcluster" {
  values = [
${valuesFileNames.map(formatTerraformValuesLine).join('\n')}
    yamlencode(${formatOneReplicaValues(chart)}),
  ]
}
EOF`
}

function formatRemoveOverrideCommand(): string {
  return formatCommandText('rm', overrideFileName)
}

/** Returns the shell commands that write the override file and remove it again. Tests run them one by one. */
export const terraformOverrideCommands = {
  write: formatWriteOverrideCommand,
  remove: formatRemoveOverrideCommand,
}

const listInitAndApplyCommands = (): readonly string[] => [
  formatCommandText('terraform init'),
  formatCommandText('terraform apply'),
]

export const terraformInstallCommands: InstallCommands = {
  install: listInitAndApplyCommands,
  installFirstEtcdMember: ({ files, chart }) => [
    formatWriteOverrideCommand(files.filter(isValuesFile), chart),
    ...listInitAndApplyCommands(),
    formatRemoveOverrideCommand(),
  ],
  listDefaultFileNames: () => [terraformFileName, 'values.yaml'],
  describeExpectedResult: () => t`Terraform shows a plan, asks for confirmation and waits for the pods.`,
  takesOverExistingRelease: () => false,
}
