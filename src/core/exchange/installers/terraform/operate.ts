import { t } from '../../../../i18n/index.ts'
import type { Installer } from '../../../config.ts'
import { folderOf } from '../../../text/basics.ts'
import {
  command,
  type Command,
  type CommandPart,
  inputFile,
  outputFile,
  shellQuote,
} from '../../../text/shell/command.ts'
import type { Operations } from '../../targets/operations.ts'
import { terraformFile } from './files.ts'

/** A Terraform command, with `-chdir` if the user's file is not in the current directory. */
function terraform({ fileName = '' }: Installer, verb: string, ...parts: readonly CommandPart[]): Command {
  const { text, calls } = command(`terraform ${verb}`, ...parts)
  const folder = folderOf(fileName)
  return { calls, text: folder === '' ? text : text.replace(' ', () => ` -chdir=${shellQuote(folder)} `) }
}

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
  apply: ({ installer, purpose }) => [
    {
      text: t`Apply the changed configuration.`,
      commands: [
        terraform(installer, 'plan', ['-out', outputFile(`${purpose}.plan`)]),
        terraform(installer, 'apply', inputFile(`${purpose}.plan`)),
      ],
    },
  ],
  // After `terraform destroy`, the next `terraform apply` would install the release again.
  remove: ({ installer }) => [
    {
      text: t`Remove the helm_release from the configuration, then apply it.`,
      commands: [terraform(installer, 'apply')],
      note: t`Confirm the plan only if it destroys nothing but the release.`,
    },
  ],
}
