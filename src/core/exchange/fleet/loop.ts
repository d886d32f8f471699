import { t } from '../../../i18n/index.ts'
import { fleetNamespace } from '../../cluster/assumptions/fleet.ts'
import { commandText, expanded, inlineCommand, variable } from '../../text/shell/command.ts'
import { chartParts, helmDriver, notConnected, valuesFiles } from '../targets/commands.ts'
import { replicasOption } from '../targets/first-member.ts'
import { placed } from '../targets/own-registry.ts'
import {
  addLaterNote,
  fleetValuesFiles,
  secretFilesFor,
  sharesEtcdMembers,
  versionComment,
} from './cluster-files.ts'
import { fleetFile, fleetFolder, type FleetInput, type FleetOutput, type FleetWriter } from './writer.ts'

const name = expanded('$name')
const inNamespace = ['--namespace', expanded(fleetNamespace('$name'))] as const
/** With an empty version, both tools would choose one themselves. */
const version = variable('version')
const values = (input: FleetInput) =>
  valuesFiles('values.yaml', ...secretFilesFor(input, '$name').map(expanded), expanded('$file'))

const indented = (text: string): string => text.replaceAll(/^(?=.)/gm, '  ')

/**
 * The StatefulSet tells how far an earlier run came, so a run that stopped after the first member continues there. If kubectl fails, the
 * script stops: it must not take a running cluster for a new one, and reduce it to one member.
 */
function firstMemberFirst(install: string, { chartVersion }: FleetInput): string {
  const ref = expanded('statefulset/$name')
  const members = inlineCommand(
    'kubectl get',
    ref,
    inNamespace,
    ['--ignore-not-found'],
    ['--output', 'jsonpath={.spec.replicas}'],
  )
  const wait = commandText(
    'kubectl wait',
    ref,
    ['--for', 'jsonpath={.status.readyReplicas}=1'],
    ['--timeout', '10m'],
    inNamespace,
  )
  return `apply() {
${indented(install)} "$@"
}
# Several etcd members that start at the same time may form separate clusters.
members=$(${members})
if [ "\${members:-1}" = 1 ]; then
${indented(`${inlineCommand('apply', replicasOption(chartVersion, 1))}\n${wait}`)}
fi
apply`
}

/** `file-loops.ts` reads this form of a loop. */
function withLoop(install: string, input: FleetInput, notes: readonly string[]): FleetOutput {
  const script = `#!/bin/sh
# Installs or upgrades a virtual cluster for each file in clusters/, in the
# current kubectl context. It deletes none, and is safe to run again.
set -eu
cd "$(dirname "$0")"

for file in clusters/*.yaml; do
  name=$(basename "$file" .yaml)
  version=$(sed -n 's/^${versionComment}//p' "$file")
${indented(sharesEtcdMembers(input) ? firstMemberFirst(install, input) : install)}
done
`
  return {
    files: [fleetFile('apply.sh', script, 'shell'), ...fleetValuesFiles(input)],
    steps: [
      {
        id: 'install',
        title: t`Run the script`,
        note: addLaterNote(input),
        commands: [commandText('sh', `${fleetFolder}/apply.sh`)],
      },
    ],
    notes: [t`To upgrade one virtual cluster, change the version in the first line of its file.`, ...notes],
  }
}

export const severalForHelm: FleetWriter = (input) => {
  const chart = chartParts(placed(input.config, { chartVersion: version }))
  const options = [inNamespace, ['--create-namespace'], ...values(input), ['--reset-values']] as const
  return withLoop(commandText('helm upgrade --install', name, ...chart, ...options), input, [])
}

/** With `--upgrade`, the CLI also creates a missing virtual cluster (loft-sh/vcluster pkg/cli/create_helm.go). */
export const severalForCli: FleetWriter = (input) => {
  const options = [
    ['--chart-version', version],
    ...values(input),
    ['--upgrade'],
    notConnected,
    helmDriver,
  ] as const
  const minor = input.chartVersion.split('.', 2).join('.')
  return withLoop(commandText('vcluster create', name, inNamespace, ...options), input, [
    t`Use CLI version ${minor}, because the CLI checks the values against the settings of its own version.`,
  ])
}
