import { commandText, into } from '../../../text/shell/command.ts'
import type { InstalledChart } from '../../targets/commands.ts'
import { replicasPathOf } from '../../targets/first-member.ts'
import { hclQuote, valuesArgument } from './hcl-quote.ts'

/** Terraform merges this file into `main.tf` because of its name (developer.hashicorp.com/terraform/language/files/override). */
const override = 'first_member_override.tf'

export const terraformOverride = {
  write: (
    valuesFiles: readonly string[],
    chart: InstalledChart,
  ): string => `${commandText('cat', into(override))} <<'EOF'
resource "helm_release" "vcluster" {
  values = [
${valuesFiles.map(valuesArgument).join('\n')}
    yamlencode(${replicasPathOf(chart).reduceRight((inner, key) => `{ ${hclQuote(key)} = ${inner} }`, '1')}),
  ]
}
EOF`,
  remove: (): string => commandText('rm', override),
}
