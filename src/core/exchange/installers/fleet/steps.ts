import { t } from '../../../../i18n/index.ts'
import type { Fleet } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { joinScriptParts, type Script, type Shell } from '../../../text/shell/script.ts'
import {
  type ChecklistRow,
  type InstallStep,
  createInstallStep,
  type Remedy,
} from '../shared/install-step.ts'
import { isInSecretsFolder } from '../shared/private-files.ts'
import { placeholderRelease, replacePlaceholderReleaseName } from './split.ts'
import type { FleetOutput, FleetStep } from './writer.ts'

// Turns the install steps of one virtual cluster into those of a fleet. A fleet is a group of virtual
// clusters with shared values: either a list of names, or one for each pull request. The steps of the single
// cluster are written for the made-up name of `placeholderRelease`, which this file replaces with the real
// names.

/**
 * The steps of a single cluster that the fleet's deployment steps replace. The step 'join' adds the other
 * etcd members after the installation.
 */
const replacedStepIds = new Set(['commit', 'install', 'join'])

const waitForPodsStepId = 'see'
/**
 * The steps that are repeated for all names. The other steps, such as connecting, show only the first name.
 * The step 'deploy' is not one of the fleet's deployment steps: it registers a running virtual cluster with
 * Argo CD or Flux.
 */
const repeatedStepIds = new Set(['check', 'prepare', 'licence', waitForPodsStepId, 'deploy'])

/** What the user sees instead of a name in a text that applies to every virtual cluster. */
const genericName = 'NAME'
const examplePullRequestName = 'pr-1'

/**
 * Matches a line break between two commands. A command continues if the next line is indented, or if its line
 * ends with `|`, `&&`, a backslash, or PowerShell's backtick.
 */
const commandSeparatorPattern = /(?<![\\`|]|&&)\n(?=\S)/

/**
 * Returns the install steps for all virtual clusters of a fleet. They keep the steps of a single cluster that
 * come before its deployment. A fleet with names also keeps the later steps.
 */
export function buildFleetInstallSteps(
  fleet: Fleet,
  output: FleetOutput,
  singleClusterSteps: readonly InstallStep[],
  shell: Shell,
): readonly InstallStep[] {
  const deploymentSteps = [
    buildCommitStep(output, shell),
    ...output.steps.map((step) => toInstallStep(step, shell)),
  ]
  const deploymentIndex = singleClusterSteps.findIndex(({ id }) => replacedStepIds.has(id))
  const earlierSteps = singleClusterSteps.slice(0, deploymentIndex)
  if (fleet.kind === 'pull-requests')
    return [...earlierSteps.map(adaptStepForPullRequests), ...deploymentSteps]

  const laterSteps = singleClusterSteps.slice(deploymentIndex).filter(({ id }) => !replacedStepIds.has(id))
  const adaptStep = (step: InstallStep): InstallStep => adaptStepForNames(step, fleet.names)
  return [...earlierSteps.map(adaptStep), ...deploymentSteps, ...laterSteps.map(adaptStep)]
}

function toInstallStep({ commands, ...fields }: FleetStep, shell: Shell): InstallStep {
  return createInstallStep(fields, commands, shell)
}

function buildCommitStep({ files }: FleetOutput, shell: Shell): InstallStep {
  const committedFiles = files.filter(({ name }) => !isInSecretsFolder(name))
  const gitAddPaths = new Set(committedFiles.map(({ name }) => getGitAddPath(name)))
  const commands = [
    formatCommandText('git add', ...gitAddPaths),
    formatCommandText('git commit', ['--message', 'Add virtual clusters']),
    formatCommandText('git push'),
  ]
  const step = createInstallStep(
    { id: 'commit', title: t`Add these files to your repository`, note: '' },
    commands,
    shell,
  )
  // The user must save the generated files before this step.
  return { ...step, readsFiles: true }
}

/**
 * `git add` gets the top folder of a file. A folder with a leading dot, such as `.github`, may also contain
 * the user's other files, so only the file itself is added.
 */
function getGitAddPath(filePath: string): string {
  if (filePath.startsWith('.')) return filePath
  const [topFolder = filePath] = filePath.split('/')
  return topFolder
}

/**
 * Shows a step for an example pull request. If the step creates objects for that one virtual cluster, it gets
 * a warning: the user must automate it for all later pull requests.
 */
function adaptStepForPullRequests(step: InstallStep): InstallStep {
  const exampleStep = adaptStepForNames(step, [examplePullRequestName])
  // The step `check` also names the virtual cluster, but it only reads objects.
  const isReadOnlyStep = step.id === 'check'
  const createsObjectsPerCluster = !isReadOnlyStep && containsPlaceholder(joinScriptParts(step.script))
  if (!createsObjectsPerCluster) return exampleStep
  const warning = t`Every pull request needs these objects in its own namespace, and the generated files do not create them. Automate these commands, shown for pull request 1, or turn off the settings that need them.`
  return { ...exampleStep, note: `${warning} ${exampleStep.note}`.trim() }
}

function adaptStepForNames(step: InstallStep, names: readonly string[]): InstallStep {
  const adaptedStep = repeatedStepIds.has(step.id)
    ? repeatStep(step, names)
    : showStepForFirstName(step, names)
  if (!step.checklist) return adaptedStep
  return { ...adaptedStep, checklist: step.checklist.map((row) => adaptChecklistRow(row, names)) }
}

function repeatStep(step: InstallStep, names: readonly string[]): InstallStep {
  const statesExpectedOutput = step.result !== ''
  const expectsPods = step.id === waitForPodsStepId && statesExpectedOutput
  return {
    ...step,
    result: expectsPods ? t`${step.result}, in each namespace` : step.result,
    script: repeatScript(step.script, names),
    note: insertGenericName(step.note),
  }
}

function showStepForFirstName(step: InstallStep, names: readonly string[]): InstallStep {
  const [firstName = '', ...otherNames] = names
  const script = repeatScript(step.script, [firstName])
  const note = replacePlaceholderReleaseName(step.note, firstName)
  if (otherNames.length === 0) return { ...step, script, note }
  const otherClustersHint = t`Connect to the other virtual clusters in the same way.`
  return { ...step, script, note: `${note} ${otherClustersHint}`.trim() }
}

/**
 * The checklist keeps one row for each requirement, and the script of that row checks all virtual clusters.
 */
function adaptChecklistRow(row: ChecklistRow, names: readonly string[]): ChecklistRow {
  return {
    id: insertGenericName(row.id),
    title: insertGenericName(row.title),
    script: repeatScript(row.script, names),
    expectedOutput: insertGenericName(row.expectedOutput),
    isPerCluster: containsPlaceholder(row.title) || containsPlaceholder(joinScriptParts(row.script)),
    remedies: row.remedies.map((remedy) => adaptRemedy(remedy, names)),
  }
}

function adaptRemedy(remedy: Remedy, names: readonly string[]): Remedy {
  const alternatives = remedy.alternatives.map(({ note, script }) => {
    // `repeatScript` merges the text for standard input, such as a manifest, into the commands. A remedy
    // keeps that text separate, so a script that has any is shown once, unchanged.
    const hasStandardInput = script.input !== ''
    return { note: insertGenericName(note), script: hasStandardInput ? script : repeatScript(script, names) }
  })
  return { title: insertGenericName(remedy.title), alternatives }
}

/**
 * Repeats the commands of a script for each name. A command without the name runs only once, with the first
 * name.
 */
function repeatScript(script: Script, names: readonly string[]): Script {
  const allCommands = joinScriptParts(script).split(commandSeparatorPattern)
  const nameDependentCommands = allCommands.filter(containsPlaceholder)
  const repeatedCommands = names.flatMap((name, index) => {
    const isFirstName = index === 0
    const commands = isFirstName ? allCommands : nameDependentCommands
    return commands.map((command) => replacePlaceholderReleaseName(command, name))
  })
  // `joinScriptParts` has merged any text for standard input into the commands, so the other two parts of the
  // script stay empty. A caller that needs that text separately must not repeat the script.
  return { ...script, textBeforeInput: repeatedCommands.join('\n'), input: '', textAfterInput: '' }
}

function containsPlaceholder(text: string): boolean {
  return text.includes(placeholderRelease.name)
}

function insertGenericName(text: string): string {
  return replacePlaceholderReleaseName(text, genericName)
}
