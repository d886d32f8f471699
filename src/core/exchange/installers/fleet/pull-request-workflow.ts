import { t } from '../../../../i18n/index.ts'
import { toFleetNamespace } from '../../../cluster/assumptions/fleet.ts'
import {
  formatCommandText,
  wordWithShellVariables,
  commandAfterDoubleDash,
  type ShellOption,
} from '../../../text/shell/command.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { helmDriverOption, buildValuesFileOptions } from '../shared/commands.ts'
import { formatProgramInstallScript } from '../shared/get-programs.ts'
import { actionsSecret, createPrivateFile, secretValuesFile } from '../shared/private-files.ts'
import { warnOfUnattendedEtcdStart } from './cluster-files.ts'
import { placeholderRelease, replacePlaceholderReleaseName } from './split.ts'
import {
  createFleetFile,
  fleetFolder,
  type FleetInput,
  type FleetWriter,
  secretValuesNamePlaceholder,
  type InstallerScriptCommands,
} from './writer.ts'

// Writes the GitHub Actions workflow that creates a virtual cluster for each pull request with Helm or the
// vCluster CLI. In the values, `probe.name` and `secretValuesNamePlaceholder` are placeholders for the name
// of the virtual cluster.

/**
 * Only the number of a pull request is used in names and commands. Its author controls the other fields, such
 * as the branch name.
 */
const nameExpression = 'pr-${{ github.event.pull_request.number }}'
const release = wordWithShellVariables('$NAME')
const namespace: ShellOption = ['--namespace', wordWithShellVariables('$NAMESPACE')]

/** The jobs skip pull requests from forks and from Dependabot, which have no access to the secrets. */
const trustCondition = `github.event.pull_request.head.repo.full_name == github.repository &&
      github.event.pull_request.user.login != 'dependabot[bot]'`

/**
 * Formats a text as a YAML block scalar (`|`), with each line that is not empty indented. The default fits
 * the `run` of a step.
 */
const formatYamlBlock = (text: string, indent = 10): string =>
  `|${`\n${text.trimEnd()}`.replaceAll(/\n(?=.)/g, `\n${' '.repeat(indent)}`)}`

const useHostStep = `- name: Use the host cluster
        env:
          HOST_KUBECONFIG: \${{ secrets.HOST_KUBECONFIG }}
        run: |
          umask 077
          printf '%s\\n' "\${HOST_KUBECONFIG:?}" > "$RUNNER_TEMP/kubeconfig"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"`

/** GitHub's Ubuntu runners already have kubectl and Helm. */
const formatCliInstallStep = (version: string): string => `- name: Install the vCluster CLI
        working-directory: \${{ runner.temp }}
        run: ${formatYamlBlock(formatProgramInstallScript('linux', ['vcluster'], version))}`

/** A values file that the job writes from a variable, so that the shell does not interpret its text. */
interface TemporaryValuesFile {
  /** The entry in the `env` of the step. */
  readonly env: string
  /** The shell command that prints the values. */
  readonly print: string
  readonly file: string
}

/** GitHub passes an empty string for a secret that does not exist, so `:?` stops the job in that case. */
const secretValues: TemporaryValuesFile = {
  env: `SECRET_VALUES: \${{ secrets.${actionsSecret} }}`,
  print: `: "\${SECRET_VALUES:?}"\nprintf '%s\\n' "$SECRET_VALUES" | sed "s/${secretValuesNamePlaceholder}/$NAME/g"`,
  file: '$RUNNER_TEMP/secrets.yaml',
}

function listNameDependentValues({ getClusterOverrides }: FleetInput): readonly TemporaryValuesFile[] {
  const values = getClusterOverrides(placeholderRelease.name)
  if (Object.keys(values).length === 0) return []
  // GitHub would evaluate `${{` in the user's values, so it is replaced with an expression that prints it.
  const text = dumpYaml(values).replaceAll('${{', () => "${{ '${{' }}")
  const envValueIndent = 12
  const env = `OWN_VALUES: ${formatYamlBlock(replacePlaceholderReleaseName(text, nameExpression), envValueIndent)}`
  return [{ env, print: `printf '%s' "$OWN_VALUES"`, file: '$RUNNER_TEMP/own.yaml' }]
}

/**
 * Returns the YAML for `env` and `run` of the step that writes the temporary values files and installs the
 * release.
 */
function formatCreateStepFields(tool: InstallerScriptCommands, input: FleetInput): string {
  const temporaryFiles = [...(input.getSecretValues ? [secretValues] : []), ...listNameDependentValues(input)]
  const values = buildValuesFileOptions(
    `${fleetFolder}/values.yaml`,
    ...temporaryFiles.map(({ file }) => wordWithShellVariables(file)),
  )
  const target = {
    name: release,
    namespace: wordWithShellVariables('$NAMESPACE'),
    version: input.chartVersion,
  }
  const script = [
    ...temporaryFiles.map(({ print, file }) => `${print} > "${file}"`),
    tool.formatInstallOrUpgrade(target, input, values),
  ]
  const run = `run: ${formatYamlBlock(script.join('\n'))}`
  if (temporaryFiles.length === 0) return run
  return `env:
          ${temporaryFiles.map(({ env }) => env).join('\n          ')}
        ${run}`
}

/**
 * Uninstalls the release first, because it has objects outside the namespace. Deleting the namespace then
 * deletes the volume claims.
 */
const formatRemoveScript = (tool: InstallerScriptCommands): string =>
  [
    tool.formatUninstall(release, namespace),
    formatCommandText('kubectl delete', 'namespace', wordWithShellVariables('$NAMESPACE'), [
      '--ignore-not-found',
    ]),
  ].join('\n')

function formatWorkflow(tool: InstallerScriptCommands, input: FleetInput): string {
  const connect = formatCommandText(
    'vcluster connect',
    release,
    namespace,
    helmDriverOption,
    commandAfterDoubleDash('kubectl', 'get', 'namespaces'),
  )
  return `name: Virtual cluster
on:
  pull_request:
    types: [opened, reopened, synchronize, closed]
  # Unlike pull_request, this also runs if there is a merge conflict, but GitHub
  # may block it in a public repository. Removing twice is harmless.
  # Do not check out the pull request in the job "remove".
  pull_request_target:
    types: [closed]
permissions: {}
concurrency:
  group: ${toFleetNamespace(nameExpression)}
env:
  NAME: ${nameExpression}
  NAMESPACE: ${toFleetNamespace(nameExpression)}
jobs:
  create:
    if: >-
      github.event.action != 'closed' &&
      ${trustCondition}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      ${formatCliInstallStep(input.chartVersion)}
      ${useHostStep}
      - name: Create or upgrade
        ${formatCreateStepFields(tool, input)}
      # Replace the command after "--" with your deployment and tests.
      - name: Connect
        run: ${formatYamlBlock(connect)}
  remove:
    if: >-
      github.event.action == 'closed' &&
      ${trustCondition}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:${!tool.isPreinstalledOnGitHubRunners ? `\n      ${formatCliInstallStep(input.chartVersion)}` : ''}
      ${useHostStep}
      - name: Delete the virtual cluster and its volumes
        run: ${formatYamlBlock(formatRemoveScript(tool))}
`
}

/**
 * Returns a writer for the workflow, which creates a virtual cluster for each pull request and removes it at
 * the end.
 */
export const createPullRequestWorkflowWriter =
  (tool: InstallerScriptCommands): FleetWriter =>
  (input) => ({
    files: [
      { name: '.github/workflows/vcluster.yaml', text: formatWorkflow(tool, input), language: 'yaml' },
      createFleetFile('values.yaml', input.sharedValuesYaml),
      ...(input.getSecretValues
        ? [createPrivateFile(secretValuesFile, dumpYaml(input.getSecretValues(secretValuesNamePlaceholder)))]
        : []),
    ],
    steps: [
      {
        id: 'access',
        title: t`Give the workflow access to the host cluster`,
        note: t`Save a kubeconfig as the Actions secret HOST_KUBECONFIG. Anyone who can push a branch can use it, so choose a host cluster for tests. With that kubeconfig, both commands must print “yes”.`,
        commands: ['namespaces', 'clusterroles'].map((kind) =>
          formatCommandText('kubectl auth can-i', 'create', kind),
        ),
      },
      {
        id: 'see',
        title: t`Open a pull request`,
        note: t`Closing the pull request deletes its namespace and volumes. Pull requests from forks get no virtual cluster.`,
        commands: [formatCommandText('vcluster list', helmDriverOption)],
      },
    ],
    notes: [
      ...warnOfUnattendedEtcdStart(input),
      t`The runner must be able to reach the API of the host cluster.`,
    ],
  })
