import { t } from '../../../../i18n/index.ts'
import { toFleetNamespace } from '../../../cluster/assumptions/fleet.ts'
import {
  formatCommandText,
  wordWithShellVariables,
  formatInlineCommand,
  requiredShellVariable,
} from '../../../text/shell/command.ts'
import { chartVersionCommentPrefix } from '../../../text/values/file-header.ts'
import { buildValuesFileOptions } from '../shared/commands.ts'
import { buildReplicasOption, formatWaitForMembers } from '../shared/first-member.ts'
import {
  explainAddingToFleet,
  buildFleetValuesFiles,
  listFleetSecretFiles,
  fleetHasSeveralEtcdMembers,
} from './cluster-files.ts'
import {
  createFleetFile,
  fleetFolder,
  type FleetInput,
  type FleetOutput,
  type InstallerScriptCommands,
} from './writer.ts'

// Writes the shell script with which Helm or the vCluster CLI installs a fleet: several virtual clusters that
// share one values file.

// These are references to variables of the script, which the shell expands.
const name = wordWithShellVariables('$name')
const namespace = wordWithShellVariables(toFleetNamespace('$name'))
/**
 * Stops the script if the version is empty, because Helm and the vCluster CLI would then choose a version
 * themselves.
 */
const version = requiredShellVariable('version')
const buildValuesOptions = (input: FleetInput) =>
  buildValuesFileOptions(
    'values.yaml',
    ...listFleetSecretFiles(input, '$name').map(wordWithShellVariables),
    wordWithShellVariables('$file'),
  )

/** Indents each line that is not empty by two spaces. */
const indent = (text: string): string => text.replaceAll(/^(?=.)/gm, '  ')

/**
 * Wraps the `install` command so that embedded etcd starts with 1 member before the others join. The replicas
 * of the StatefulSet show how far an earlier run got, so an interrupted run can continue. If kubectl fails,
 * the script stops: it must not mistake a running cluster for a new one, and reduce it to 1 member.
 */
function startWithOneEtcdMember(install: string, { chartVersion }: FleetInput): string {
  const ref = wordWithShellVariables('statefulset/$name')
  const readReplicas = formatInlineCommand(
    'kubectl get',
    ref,
    ['--namespace', namespace],
    ['--ignore-not-found'],
    ['--output', 'jsonpath={.spec.replicas}'],
  )
  const wait = formatWaitForMembers(ref, 1, namespace)
  return `apply() {
${indent(install)} "$@"
}
# Several etcd members that start at the same time may form separate clusters.
members=$(${readReplicas})
if [ "\${members:-1}" = 1 ]; then
${indent(`${formatInlineCommand('apply', buildReplicasOption(chartVersion, 1))}\n${wait}`)}
fi
apply`
}

/**
 * Writes `apply.sh`, which runs the tool for each file in `clusters/`. `file-loops.ts` parses this loop, so
 * keep both in step.
 */
export function writeFleetScript(
  tool: InstallerScriptCommands,
  input: FleetInput,
  notes: readonly string[],
): FleetOutput {
  const install = tool.formatInstallOrUpgrade({ name, namespace, version }, input, buildValuesOptions(input))
  const script = `#!/bin/sh
# Installs or upgrades a virtual cluster for each file in clusters/, in the
# current kubectl context. It deletes none, and is safe to run again.
set -eu
cd "$(dirname "$0")"

for file in clusters/*.yaml; do
  name=$(basename "$file" .yaml)
  version=$(sed -n 's/^${chartVersionCommentPrefix}//p' "$file")
${indent(fleetHasSeveralEtcdMembers(input) ? startWithOneEtcdMember(install, input) : install)}
done
`
  return {
    files: [createFleetFile('apply.sh', script, 'shell'), ...buildFleetValuesFiles(input)],
    steps: [
      {
        id: 'install',
        title: t`Run the script`,
        note: explainAddingToFleet(input),
        commands: [formatCommandText('sh', `${fleetFolder}/apply.sh`)],
      },
    ],
    notes: [t`To upgrade one virtual cluster, change the version in the first line of its file.`, ...notes],
  }
}
