import { t } from '../../../../i18n/index.ts'
import { addVclusterPrefix } from '../../../cluster/assumptions/fleet.ts'
import {
  formatCommandText,
  wordWithShellVariables,
  formatInlineCommand,
  requiredShellVariable,
  type ShellOption,
} from '../../../text/shell/command.ts'
import { chartVersionCommentPrefix } from '../../../text/values/comments/file-header.ts'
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
// share one values file. The script loops over the folder `clusters/`, which has one further values file for
// each virtual cluster. For each file, the loop sets the shell variables `file`, `name` and `version`, and
// runs the installer.

/** The release that the loop is installing, in terms of the shell variables. */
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
 * `src/repositories/trace/installers/file-loops.ts` parses this loop, so keep both in step.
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
 * Formats shell code that installs in two stages: first with 1 replica of the control plane, then with all
 * replicas. Each replica is a member of embedded etcd, so the code below uses "member" for a replica.
 *
 * The first stage runs only if the StatefulSet is missing, or still has 1 replica after an interrupted run.
 * If kubectl fails, the script stops. Otherwise it could mistake a running virtual cluster for a new one, and
 * reduce it to 1 replica.
 */
function formatTwoStageInstall(installCommand: string, { chartVersion }: FleetInput): string {
  // The shell function `apply` runs the install command, and appends its own arguments.
  const defineApplyFunction = `apply() {
${indentLines(installCommand)} "$@"
}`

  const statefulSet = wordWithShellVariables('statefulset/$name')
  const printReplicaCount = formatInlineCommand(
    'kubectl get',
    statefulSet,
    ['--namespace', releaseVariables.namespace],
    ['--ignore-not-found'],
    ['--output', 'jsonpath={.spec.replicas}'],
  )
  const readMemberCount = `members=$(${printReplicaCount})`
  // The shell expands this to `$members`, or to 1 if kubectl found no StatefulSet and printed nothing.
  const memberCountOrOne = `\${members:-1}`

  const firstStageReplicaCount = 1
  const applyWithOneReplica = formatInlineCommand(
    'apply',
    buildReplicasOption(chartVersion, firstStageReplicaCount),
  )
  const waitForOneReplica = formatWaitForReadyReplicas(
    statefulSet,
    firstStageReplicaCount,
    releaseVariables.namespace,
  )

  return `${defineApplyFunction}
# Several etcd members that start at the same time may form separate clusters.
${readMemberCount}
if [ "${memberCountOrOne}" = 1 ]; then
${indentLines(applyWithOneReplica)}
${indentLines(waitForOneReplica)}
fi
apply`
}

/** Matches the start of each line that is not empty. */
const nonEmptyLineStartPattern = /^(?=.)/gm

function indentLines(text: string): string {
  return text.replaceAll(nonEmptyLineStartPattern, '  ')
}
