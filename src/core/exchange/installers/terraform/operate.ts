import { t } from '../../../../i18n/index.ts'
import { command, inputFile, outputFile } from '../../../text/shell/command.ts'
import type { Operations } from '../../targets/operations.ts'
import { terraformFile } from './files.ts'

export const terraformOperations: Operations = {
  takesValuesFile: false,
  ownFile: { usualName: terraformFile, isFoundByTool: true },
  gitOps: null,
  upgradeTitle: () => t`Apply the new configuration`,
  timeoutAdvice: () =>
    t`By default, Terraform gives up after 5 minutes. Set timeout of the helm_release to 600 or more.`,
  // Source: hashicorp/terraform-provider-helm docs/resources/release.md.
  automation: {
    setting: 'atomic = true',
    off: () => ({
      text: t`After a failed upgrade, Helm would roll back. Remove atomic = true from the helm_release.`,
      commands: [],
    }),
  },
  apply: ({ purpose }) => [
    {
      text: t`Apply the changed configuration.`,
      commands: [
        command('terraform plan', ['-out', outputFile(`${purpose}.plan`)]),
        command('terraform apply', inputFile(`${purpose}.plan`)),
      ],
    },
  ],
  // After `terraform destroy`, the next `terraform apply` would install the release again.
  remove: () => [
    {
      text: t`Remove the helm_release from the configuration, then apply it.`,
      commands: [command('terraform apply')],
      note: t`Confirm the plan only if it destroys nothing but the release.`,
    },
  ],
}
