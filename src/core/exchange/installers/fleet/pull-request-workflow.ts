import { t } from '../../../../i18n/index.ts'
import { addVclusterPrefix } from '../../../cluster/assumptions/fleet.ts'
import type { JsonObject } from '../../../text/json.ts'
import {
  formatCommandText,
  wordWithShellVariables,
  commandAfterDoubleDash,
  type ShellOption,
} from '../../../text/shell/command.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { helmDriverOption, buildValuesFileOptions } from '../shared/commands.ts'
import { formatProgramInstallScript } from '../shared/get-programs.ts'
import { githubSecretName, createFileWithSecretsWarning, secretValuesFile } from '../shared/private-files.ts'
import { listPullRequestEtcdWarnings } from './etcd-advice.ts'
import { madeUpRelease, replaceMadeUpName } from './split.ts'
import {
  createFleetFile,
  fleetFolder,
  type FleetInput,
  type FleetOutput,
  type FleetStep,
  type FleetWriter,
  secretValuesNamePlaceholder,
  type InstallerScriptCommands,
} from './writer.ts'
import { listConnectArguments } from '../../../cluster/topology/network/connect.ts'

// Writes the GitHub Actions workflow that creates a virtual cluster for each pull request with Helm or the
// vCluster CLI, and removes it when the pull request is closed.
//
// The workflow gives Helm up to three values files:
// 1. The shared values, which are in the repository.
// 2. The secret values, which come from an Actions secret.
// 3. The "own values" of a virtual cluster, which are the settings that contain its name. They are written
//    into the workflow.

/**
 * The name of the virtual cluster, such as `pr-42`. It uses only the number of the pull request, because the
 * author controls the other fields, such as the branch name.
 */
const nameExpression = 'pr-${{ github.event.pull_request.number }}'
const nameVariable = wordWithShellVariables('$NAME')
const namespaceVariable = wordWithShellVariables('$NAMESPACE')
const namespaceOption: ShellOption = ['--namespace', namespaceVariable]

/**
 * Returns the function that builds the workflow, its values files and the user's instructions for one
 * installer.
 */
export function createPullRequestWorkflowWriter(installerCommands: InstallerScriptCommands): FleetWriter {
  return (input) => ({
    files: [
      {
        name: '.github/workflows/vcluster.yaml',
        text: formatWorkflow(installerCommands, input),
        language: 'yaml',
      },
      createFleetFile('values.yaml', input.sharedValuesYaml),
      ...buildSecretValuesFiles(input),
    ],
    // These are instructions that the page shows to the user, not steps of the workflow.
    steps: [buildHostAccessInstruction(), buildOpenPullRequestInstruction()],
    notes: [
      ...listPullRequestEtcdWarnings(input),
      t`The runner must be able to reach the API of the host cluster.`,
    ],
  })
}

/**
 * Returns the file whose content the user saves as an Actions secret, or no file if there are no secret
 * values.
 */
function buildSecretValuesFiles({ getSecretValues }: FleetInput): FleetOutput['files'] {
  // A fleet without secret values has no function to get them.
  if (getSecretValues === null) return []
  return [
    createFileWithSecretsWarning(secretValuesFile, dumpYaml(getSecretValues(secretValuesNamePlaceholder))),
  ]
}

function buildHostAccessInstruction(): FleetStep {
  return {
    id: 'access',
    title: t`Give the workflow access to the host cluster`,
    note: t`Save a kubeconfig as the Actions secret HOST_KUBECONFIG. Anyone who can push a branch can use it, so choose a host cluster for tests. With that kubeconfig, both commands must print “yes”.`,
    commands: ['namespaces', 'clusterroles'].map((kind) =>
      formatCommandText('kubectl auth can-i', 'create', kind),
    ),
  }
}

function buildOpenPullRequestInstruction(): FleetStep {
  return {
    // All guides use this ID for the instruction after which the user sees the virtual cluster running.
    id: 'see',
    title: t`Open a pull request`,
    note: t`Closing the pull request deletes its namespace and volumes. Pull requests from forks get no virtual cluster.`,
    commands: [formatCommandText('vcluster list', helmDriverOption)],
  }
}

/** Matches a line break before a line that is not empty. */
const breakBeforeTextPattern = /\n(?=.)/g

/**
 * Returns a line of YAML, followed by its children, which are indented by two spaces. A child may have
 * several lines. Empty lines stay empty.
 */
function nestYaml(parentLine: string, ...children: readonly string[]): string {
  return [parentLine, ...children].join('\n').replaceAll(breakBeforeTextPattern, '\n  ')
}

/** Formats a YAML field whose value is a text of several lines. */
function formatTextField(key: string, text: string): string {
  return nestYaml(`${key}: |`, text.trimEnd())
}

function formatWorkflow(installerCommands: InstallerScriptCommands, input: FleetInput): string {
  const createJob = formatCreateJob(installerCommands, input)
  const removeJob = formatRemoveJob(installerCommands, input)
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
  group: ${addVclusterPrefix(nameExpression)}
env:
  NAME: ${nameExpression}
  NAMESPACE: ${addVclusterPrefix(nameExpression)}
${nestYaml('jobs:', createJob, removeJob)}
`
}

/** The jobs skip pull requests from forks and from Dependabot, which have no access to the secrets. */
const trustedAuthorCondition = `github.event.pull_request.head.repo.full_name == github.repository &&
github.event.pull_request.user.login != 'dependabot[bot]'`

const checkoutStep = `- uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
  with:
    persist-credentials: false`

const hostKubeconfigStep = `- name: Use the host cluster
  env:
    HOST_KUBECONFIG: \${{ secrets.HOST_KUBECONFIG }}
  run: |
    umask 077
    printf '%s\\n' "\${HOST_KUBECONFIG:?}" > "$RUNNER_TEMP/kubeconfig"
    echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"`

function formatCreateJob(installerCommands: InstallerScriptCommands, input: FleetInput): string {
  return nestYaml(
    'create:',
    nestYaml('if: >-', "github.event.action != 'closed' &&", trustedAuthorCondition),
    'runs-on: ubuntu-24.04',
    'timeout-minutes: 20',
    nestYaml('permissions:', 'contents: read'),
    nestYaml(
      'steps:',
      checkoutStep,
      // Even if Helm is the installer, this job needs the vCluster CLI to connect.
      formatInstallCliStep(input.chartVersion),
      hostKubeconfigStep,
      formatCreateStep(installerCommands, input),
      '# Replace the command after "--" with your deployment and tests.',
      formatConnectStep(input),
    ),
  )
}

function formatRemoveJob(installerCommands: InstallerScriptCommands, input: FleetInput): string {
  // The installer is either Helm or the vCluster CLI. GitHub's runners have Helm, but lack the vCluster CLI.
  const needsVclusterCli = !installerCommands.isPreinstalledOnGitHubRunners
  const installCliSteps = needsVclusterCli ? [formatInstallCliStep(input.chartVersion)] : []
  return nestYaml(
    'remove:',
    nestYaml('if: >-', "github.event.action == 'closed' &&", trustedAuthorCondition),
    'runs-on: ubuntu-24.04',
    'timeout-minutes: 20',
    nestYaml('steps:', ...installCliSteps, hostKubeconfigStep, formatDeleteStep(installerCommands)),
  )
}

function formatInstallCliStep(version: string): string {
  return nestYaml(
    '- name: Install the vCluster CLI',
    'working-directory: ${{ runner.temp }}',
    formatTextField('run', formatProgramInstallScript('linux', ['vcluster'], version)),
  )
}

function formatConnectStep({ config }: FleetInput): string {
  const exampleCommand = commandAfterDoubleDash('kubectl', 'get', 'namespaces')
  const target = { name: nameVariable, namespace: namespaceVariable, values: config.overrides }
  const connectCommand = formatCommandText(
    'vcluster connect',
    ...listConnectArguments(target, exampleCommand),
  )
  return nestYaml('- name: Connect', formatTextField('run', connectCommand))
}

/**
 * The step uninstalls the release first, because the release has objects outside the namespace. Deleting the
 * namespace then deletes the volume claims.
 */
function formatDeleteStep(installerCommands: InstallerScriptCommands): string {
  const uninstallCommand = installerCommands.formatUninstall(nameVariable, namespaceOption)
  const deleteNamespaceCommand = formatCommandText('kubectl delete', 'namespace', namespaceVariable, [
    '--ignore-not-found',
  ])
  const script = `${uninstallCommand}\n${deleteNamespaceCommand}`
  return nestYaml('- name: Delete the virtual cluster and its volumes', formatTextField('run', script))
}

/**
 * The file for the secret values or the own values. The job writes the file from an environment variable, so
 * that the shell does not interpret the values.
 */
interface TemporaryValuesFile {
  /** The entry in the `env` of the step. */
  readonly envEntry: string
  /** The shell code that prints the values. */
  readonly printCommand: string
  readonly filePath: string
}

/** Formats the step that writes the temporary values files, and installs the release. */
function formatCreateStep(installerCommands: InstallerScriptCommands, input: FleetInput): string {
  const temporaryFiles = listTemporaryValuesFiles(input)
  const writeFileCommands = temporaryFiles.map(
    ({ printCommand, filePath }) => `${printCommand} > "${filePath}"`,
  )
  const valuesFileOptions = buildValuesFileOptions(
    `${fleetFolder}/values.yaml`,
    ...temporaryFiles.map(({ filePath }) => wordWithShellVariables(filePath)),
  )
  const release = { name: nameVariable, namespace: namespaceVariable, version: input.chartVersion }
  const installCommand = installerCommands.formatInstallOrUpgrade(release, input, valuesFileOptions)
  const script = [...writeFileCommands, installCommand].join('\n')
  const envEntries = temporaryFiles.map(({ envEntry }) => envEntry)
  const envFields = envEntries.length > 0 ? [nestYaml('env:', ...envEntries)] : []
  return nestYaml('- name: Create or upgrade', ...envFields, formatTextField('run', script))
}

function listTemporaryValuesFiles({
  getSecretValues,
  getClusterOverrides,
}: FleetInput): readonly TemporaryValuesFile[] {
  const files: TemporaryValuesFile[] = []
  const hasSecretValues = getSecretValues !== null
  if (hasSecretValues) files.push(buildTemporarySecretsFile())
  // The real name is known only when the workflow runs, so we ask for the own values of a made-up name.
  const ownValues = getClusterOverrides(madeUpRelease.name)
  if (Object.keys(ownValues).length > 0) files.push(buildTemporaryOwnValuesFile(ownValues))
  return files
}

/**
 * Builds the file with the secret values. The Actions secret is the same for all pull requests, so it has a
 * placeholder for the name of the virtual cluster. The job replaces the placeholder with sed.
 */
function buildTemporarySecretsFile(): TemporaryValuesFile {
  // GitHub passes an empty string for a secret that does not exist, and `:?` stops the job in that case.
  const failIfEmpty = ': "${SECRET_VALUES:?}"'
  const printValues = String.raw`printf '%s\n' "$SECRET_VALUES"`
  const fillInName = `sed "s/${secretValuesNamePlaceholder}/$NAME/g"`
  return {
    envEntry: `SECRET_VALUES: \${{ secrets.${githubSecretName} }}`,
    printCommand: `${failIfEmpty}\n${printValues} | ${fillInName}`,
    filePath: '$RUNNER_TEMP/secrets.yaml',
  }
}

/** A GitHub expression that prints the literal text `${{`, which would otherwise start an expression. */
const escapedExpressionStart = "${{ '${{' }}"

/**
 * Builds the file with the own values. The made-up name in them becomes `nameExpression`, which GitHub
 * evaluates.
 */
function buildTemporaryOwnValuesFile(ownValues: JsonObject): TemporaryValuesFile {
  // GitHub would also evaluate a `${{` in the user's values.
  const escapedYaml = dumpYaml(ownValues).replaceAll('${{', escapedExpressionStart)
  const valuesYaml = replaceMadeUpName(escapedYaml, nameExpression)
  return {
    envEntry: formatTextField('OWN_VALUES', valuesYaml),
    printCommand: `printf '%s' "$OWN_VALUES"`,
    filePath: '$RUNNER_TEMP/own.yaml',
  }
}
