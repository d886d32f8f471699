import { t } from '../../../../i18n/index.ts'
import type { InstallerDetails } from '../../../config.ts'
import { getFolderPath } from '../../../text/basics.ts'
import {
  buildShellCommand,
  type PrintedCommand,
  toInputFileArgument,
  shellQuote,
} from '../../../text/shell/command.ts'
import { buildDeployItYourselfStep, type InstallerOperations } from '../shared/operations.ts'
import { terraformFileName } from './files.ts'

// The commands that upgrade and remove a release which Terraform manages.

/**
 * Builds `terraform apply`, which shows its plan and asks for confirmation. A saved plan is not used, because
 * Terraform would apply it without asking.
 */
const buildApplyCommand = (installer: InstallerDetails): PrintedCommand =>
  buildTerraformCommand('apply', installer)

export function buildTerraformCommand(
  verb: 'apply' | 'plan',
  { fileName = '', variableFile }: InstallerDetails,
): PrintedCommand {
  const options =
    variableFile === undefined ? [] : [['-var-file', toInputFileArgument(variableFile)] as const]
  const command = buildShellCommand(`terraform ${verb}`, ...options)
  const folder = getFolderPath(fileName)
  // A command has the text to print, and a record of each program that it calls. Both need the option
  // `-chdir`.
  return {
    text: insertChdirOption(command.text, folder),
    programCalls: command.programCalls.map((call) => ({
      ...call,
      text: insertChdirOption(call.text, folder),
    })),
  }
}

/**
 * Turns `terraform apply` into `terraform -chdir=FOLDER apply`: the option must come before the subcommand.
 */
function insertChdirOption(commandText: string, folder: string): string {
  const isCurrentFolder = folder === ''
  if (isCurrentFolder) return commandText
  // The replacement is a function, so that a `$` in the folder has no special meaning.
  return commandText.replace(' ', () => ` -chdir=${shellQuote(folder)} `)
}

export const terraformOperations: InstallerOperations = {
  takesValuesFile: false,
  definitionFile: { usualName: terraformFileName },
  pauseAndResume: null,
  describeRenaming: () =>
    t`Terraform uninstalls the release, which deletes all workloads, and installs a new one.`,
  getUpgradeTitle: () => t`Apply the new configuration`,
  getTimeoutAdvice: () =>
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
    const note = t`Read Terraform's plan, and confirm it only if it changes this release in place and destroys nothing.`
    // Unless we know all inputs of the user's Terraform run, such as its variables, we give no command.
    if (!installer.areInputsKnown) return [buildDeployItYourselfStep(note)]
    return [{ text: t`Apply the changed configuration.`, commands: [buildApplyCommand(installer)], note }]
  },
  // This does not use `terraform destroy`, because the next `terraform apply` would install the release
  // again.
  remove({ installer }) {
    const note = t`Confirm the plan only if it destroys nothing but the release.`
    const text = t`Remove the helm_release from the configuration, then apply it.`
    return installer.areInputsKnown
      ? [{ text, commands: [buildApplyCommand(installer)], note }]
      : [{ text: `${text} ${note}`, commands: [] }]
  },
}
