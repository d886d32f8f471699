import { t } from '../../../../i18n/index.ts'
import { formatCommandText, redirectToFile } from '../../../text/shell/command.ts'
import type { InstalledChart } from '../shared/commands.ts'
import { getChartReplicasPath } from '../shared/first-member.ts'
import { type InstallCommands, isValuesFile } from '../shared/install-files.ts'
import { terraformFile } from './files.ts'
import { quoteHcl, formatTerraformValuesItem } from './hcl-quote.ts'

// The commands that install a virtual cluster with Terraform. Embedded etcd must start with 1 replica, which
// a temporary override file sets.

/**
 * Terraform merges this file into `main.tf` because of its name
 * (developer.hashicorp.com/terraform/language/files/override).
 */
const overrideFile = 'first_member_override.tf'

/** Returns the HCL object that sets 1 replica, such as `{ "controlPlane" = { … { "replicas" = 1 } } }`. */
const formatOneReplicaValues = (chart: InstalledChart): string =>
  getChartReplicasPath(chart).reduceRight((inner, key) => `{ ${quoteHcl(key)} = ${inner} }`, '1')

/** The shell commands that write the override file and remove it again. */
export const terraformOverride = {
  write: (
    valuesFiles: readonly string[],
    chart: InstalledChart,
  ): string => `${formatCommandText('cat', redirectToFile(overrideFile))} <<'EOF'
resource "helm_release" "vcluster" {
  values = [
${valuesFiles.map(formatTerraformValuesItem).join('\n')}
    yamlencode(${formatOneReplicaValues(chart)}),
  ]
}
EOF`,
  remove: (): string => formatCommandText('rm', overrideFile),
}

const initAndApply = (): readonly string[] => [
  formatCommandText('terraform init'),
  formatCommandText('terraform apply'),
]

export const terraformInstall: InstallCommands = {
  install: initAndApply,
  installFirstEtcdMember: ({ files, chart }) => [
    terraformOverride.write(files.filter(isValuesFile), chart),
    ...initAndApply(),
    terraformOverride.remove(),
  ],
  listDefaultFileNames: () => [terraformFile, 'values.yaml'],
  describeExpectedResult: () => t`Terraform shows a plan, asks for confirmation and waits for the pods.`,
  takesOverExistingRelease: () => false,
}
