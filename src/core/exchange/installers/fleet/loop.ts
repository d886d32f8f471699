import { t } from '../../../../i18n/index.ts'
import { addVclusterPrefix } from '../../../cluster/assumptions/fleet.ts'
import {
  formatCommandText,
  wordWithShellVariables,
  formatInlineCommand,
  requiredShellVariable,
  type ShellOption,
} from '../../../text/shell/command.ts'
import { chartVersionCommentPrefix } from '../../../text/values/file-header.ts'
import { buildValuesFileOptions } from '../shared/commands.ts'
import { buildReplicasOption, formatWaitForReadyReplicas } from '../shared/first-member.ts'
import { explainAddingToFleet, buildFleetValuesFiles, listRelativeSecretFilePaths } from './cluster-files.ts'
import { fleetHasSeveralEtcdMembers } from './etcd-advice.ts'
import {
  createFleetFile,
  fleetFolder,
  type FleetInput,
  type FleetOutput,
  type InstallerScriptCommands,
} from './writer.ts'

// Writes the shell script with which Helm or the vCluster CLI installs a fleet: several virtual clusters that
// share one values file.

/** The release in one run of the loop, as references to variables that the shell expands. */
const releaseVariables = {
  name: wordWithShellVariables('$name'),
  namespace: wordWithShellVariables(addVclusterPrefix('$name')),
  // An empty version stops the script, because Helm and the vCluster CLI would then choose a version
  // themselves.
  version: requiredShellVariable('version'),
}

/** Returns `apply.sh` with the values files that it reads, and the step that runs it. */
export function writeFleetScript(
  installerCommands: InstallerScriptCommands,
  input: FleetInput,
  installerNotes: readonly string[],
): FleetOutput {
  const scriptFile = createFleetFile('apply.sh', formatScript(installerCommands, input), 'shell')
  return {
    files: [scriptFile, ...buildFleetValuesFiles(input)],
    steps: [
      {
        id: 'install',
        title: t`Run the script`,
        note: explainAddingToFleet(input),
        commands: [formatCommandText('sh', `${fleetFolder}/apply.sh`)],
      },
    ],
    notes: [
      t`To upgrade one virtual cluster, change the version in the first line of its file.`,
      ...installerNotes,
    ],
  }
}

/**
 * Formats the script, which runs the installer for each file in `clusters/`.
 * `src/repositories/upgrades/file-loops.ts` parses this loop, so keep both in step.
 */
function formatScript(installerCommands: InstallerScriptCommands, input: FleetInput): string {
  const installCommand = installerCommands.formatInstallOrUpgrade(
    releaseVariables,
    input,
    buildValuesOptions(input),
  )
  const installCode = fleetHasSeveralEtcdMembers(input)
    ? formatTwoStageInstall(installCommand, input)
    : installCommand
  return `#!/bin/sh
# Installs or upgrades a virtual cluster for each file in clusters/, in the
# current kubectl context. It deletes none, and is safe to run again.
set -eu
cd "$(dirname "$0")"

for file in clusters/*.yaml; do
  name=$(basename "$file" .yaml)
  version=$(sed -n 's/^${chartVersionCommentPrefix}//p' "$file")
${indentLines(installCode)}
done
`
}

function buildValuesOptions(input: FleetInput): readonly ShellOption[] {
  const secretFiles = listRelativeSecretFilePaths(input, '$name').map(wordWithShellVariables)
  return buildValuesFileOptions('values.yaml', ...secretFiles, wordWithShellVariables('$file'))
}

/**
 * Formats shell code that starts embedded etcd with 1 member before the others join. It defines the install
 * command as the shell function `apply`, and calls that first with 1 replica and then without options.
 *
 * The replicas of the StatefulSet show how far an earlier run got, so an interrupted run can continue. If
 * kubectl fails, the script stops: it must not mistake a running cluster for a new one, and reduce it to 1
 * member.
 */
function formatTwoStageInstall(installCommand: string, { chartVersion }: FleetInput): string {
  const firstStageReplicaCount = 1
  const statefulSet = wordWithShellVariables('statefulset/$name')
  const printReplicas = formatInlineCommand(
    'kubectl get',
    statefulSet,
    ['--namespace', releaseVariables.namespace],
    ['--ignore-not-found'],
    ['--output', 'jsonpath={.spec.replicas}'],
  )
  const installFirstMember = formatInlineCommand(
    'apply',
    buildReplicasOption(chartVersion, firstStageReplicaCount),
  )
  const waitForFirstMember = formatWaitForReadyReplicas(
    statefulSet,
    firstStageReplicaCount,
    releaseVariables.namespace,
  )
  return `apply() {
${indentLines(installCommand)} "$@"
}
# Several etcd members that start at the same time may form separate clusters.
members=$(${printReplicas})
if [ "\${members:-1}" = 1 ]; then
${indentLines(installFirstMember)}
${indentLines(waitForFirstMember)}
fi
apply`
}

/** Matches the start of each line that is not empty. */
const nonEmptyLineStartPattern = /^(?=.)/gm

function indentLines(text: string): string {
  return text.replaceAll(nonEmptyLineStartPattern, '  ')
}
