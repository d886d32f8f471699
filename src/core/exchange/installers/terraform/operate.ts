import { t } from '../../../../i18n/index.ts'
import type { InstallerDetails } from '../../../config.ts'
import { getFolderPath } from '../../../text/basics.ts'
import {
  buildShellCommand,
  type PrintedCommand,
  markAsReadFile,
  shellQuote,
} from '../../../text/shell/command.ts'
import { buildDeployItYourselfStep, type InstallerOperations } from '../shared/operations.ts'
import { terraformFile } from './files.ts'

// The commands that upgrade and remove a release which Terraform manages.

/**
 * Builds `terraform apply`, which shows its plan and asks. A saved plan would be applied without a question.
 */
function buildApplyCommand({ fileName = '', variableFile }: InstallerDetails): PrintedCommand {
  const options = variableFile === undefined ? [] : [['-var-file', markAsReadFile(variableFile)] as const]
  const { text, programCalls } = buildShellCommand('terraform apply', ...options)
  const folder = getFolderPath(fileName)
  // `-chdir` must come between `terraform` and `apply`.
  const addFolder = (code: string): string =>
    folder === '' ? code : code.replace(' ', () => ` -chdir=${shellQuote(folder)} `)
  return {
    text: addFolder(text),
    programCalls: programCalls.map((call) => ({ ...call, text: addFolder(call.text) })),
  }
}

export const terraformOperations: InstallerOperations = {
  takesValuesFile: false,
  definitionFile: { usualName: terraformFile },
  pauseAndResume: null,
  describeRenaming: () =>
    t`Terraform uninstalls the release, which deletes all workloads, and installs a new one.`,
  upgradeTitle: () => t`Apply the new configuration`,
  timeoutAdvice: () =>
    t`By default, Terraform gives up after 5 minutes. Set timeout of the helm_release to 600 or more.`,
  // Source: hashicorp/terraform-provider-helm docs/resources/release.md.
  automaticRollbackOrSync: {
    setting: 'atomic = true',
    buildTurnOffStep: () => ({
      text: t`After a failed upgrade, Helm would roll back. Remove atomic = true from the helm_release.`,
      commands: [],
    }),
  },
  apply({ installer }) {
    // Unless we know all inputs of the user's Terraform run, such as its variables, we give no command.
    const note = t`Read Terraform's plan, and confirm it only if it changes this release in place and destroys nothing.`
    if (!installer.areInputsKnown) return [buildDeployItYourselfStep(note)]
    return [{ text: t`Apply the changed configuration.`, commands: [buildApplyCommand(installer)], note }]
  },
  // After `terraform destroy`, the next `terraform apply` would install the release again.
  remove({ installer }) {
    const note = t`Confirm the plan only if it destroys nothing but the release.`
    const text = t`Remove the helm_release from the configuration, then apply it.`
    return installer.areInputsKnown
      ? [{ text, commands: [buildApplyCommand(installer)], note }]
      : [{ text: `${text} ${note}`, commands: [] }]
  },
}
