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
import { madeUpRelease, replaceMadeUpName } from './split.ts'
import type { FleetOutput, FleetStep } from './writer.ts'

// Turns the install steps of one virtual cluster into those of a fleet. A fleet is a group of virtual
// clusters with shared values: either a list of names, or one for each pull request.
//
// The steps of the single cluster use a made-up name, `madeUpRelease.name`. The steps that install the single
// cluster are replaced with the fleet's own steps. In the remaining steps, the made-up name is replaced with
// the real names, or with the word `NAME` in a text about all clusters.

/** The steps that install a single cluster. The fleet's own steps replace them. */
const replacedStepIds = new Set([
  'commit', // commits the files of one cluster; the fleet commits its own files instead
  'install',
  'join', // adds the other etcd members
])

/** The steps that are repeated for all names. Any other step shows only the first name. */
const repeatedStepIds = new Set([
  'check',
  'prepare',
  'licence',
  'see', // shows the pods
  'deploy', // registers a running virtual cluster with Argo CD or Flux
])

const examplePullRequestName = 'pr-1'

/**
 * Returns the install steps for all virtual clusters of a fleet, in this order:
 * 1. The steps of a single cluster that come before its installation.
 * 2. The fleet's own steps: committing the generated files, then the steps in `output`.
 * 3. The steps of a single cluster that come after its installation. Pull requests do not get these.
 * @param singleClusterSteps are the steps for Helm, which include the step `install`
 */
export function buildFleetInstallSteps(
  fleet: Fleet,
  output: FleetOutput,
  singleClusterSteps: readonly InstallStep[],
  shell: Shell,
): readonly InstallStep[] {
  const fleetSteps = [
    buildCommitStep(output, shell),
    ...output.steps.map((step) => toInstallStep(step, shell)),
  ]
  const firstReplacedIndex = singleClusterSteps.findIndex(({ id }) => replacedStepIds.has(id))
  const earlierSteps = singleClusterSteps.slice(0, firstReplacedIndex)
  if (fleet.kind === 'pull-requests') return [...earlierSteps.map(adaptStepForPullRequests), ...fleetSteps]

  const laterSteps = singleClusterSteps.slice(firstReplacedIndex).filter(({ id }) => !replacedStepIds.has(id))
  const adaptStep = (step: InstallStep): InstallStep => adaptStepForNames(step, fleet.names)
  return [...earlierSteps.map(adaptStep), ...fleetSteps, ...laterSteps.map(adaptStep)]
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
  const createsObjectsPerCluster = !isReadOnlyStep && containsMadeUpName(joinScriptParts(step.script))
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

/**
 * Matches a line break between two commands. A command continues if the next line is indented, or if its line
 * ends with `|`, `&&`, a backslash, or PowerShell's backtick.
 */
const commandSeparatorPattern = /(?<![\\`|]|&&)\n(?=\S)/

/**
 * Repeats the commands of a script for each name. A command without the made-up name appears only once.
 *
 * The script must have no standard input, because the lines of that input would be taken for commands. Only
 * the step `install`, which is replaced, and some remedies of the checklist have such input.
 */
function repeatScript(script: Script, names: readonly string[]): Script {
  const allCommands = joinScriptParts(script).split(commandSeparatorPattern)
  const nameDependentCommands = allCommands.filter(containsMadeUpName)
  const repeatedCommands = names.flatMap((name, index) => {
    const isFirstName = index === 0
    const commands = isFirstName ? allCommands : nameDependentCommands
    return commands.map((command) => replaceMadeUpName(command, name))
  })
  // A script without standard input has all its text in `textBeforeInput`.
  return { ...script, textBeforeInput: repeatedCommands.join('\n'), input: '', textAfterInput: '' }
}

function repeatStep(step: InstallStep, names: readonly string[]): InstallStep {
  // `result` tells the user what the commands should print. It is empty if the step does not say.
  const isShowingPods = step.id === 'see'
  const doesResultDescribePods = isShowingPods && step.result !== ''
  return {
    ...step,
    result: doesResultDescribePods ? t`${step.result}, in each namespace` : step.result,
    script: repeatScript(step.script, names),
    note: insertGenericName(step.note),
  }
}

/**
 * Shows a step for the first name only. This is meant for the step `connect`, which is not among the repeated
 * steps. The added hint therefore speaks of connecting.
 */
function showStepForFirstName(step: InstallStep, names: readonly string[]): InstallStep {
  const [firstName = '', ...otherNames] = names
  const script = repeatScript(step.script, [firstName])
  const note = replaceMadeUpName(step.note, firstName)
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
    isPerCluster: containsMadeUpName(row.title) || containsMadeUpName(joinScriptParts(row.script)),
    remedies: row.remedies.map((remedy) => adaptRemedy(remedy, names)),
  }
}

/** Adapts a remedy, which tells the user how to meet a requirement of the checklist. */
function adaptRemedy(remedy: Remedy, names: readonly string[]): Remedy {
  const alternatives = remedy.alternatives.map(({ note, script, ...rest }) => {
    // Some scripts pass a manifest to kubectl on standard input. They cannot be repeated, so they stay
    // unchanged.
    const hasStandardInput = script.input !== ''
    return {
      ...rest,
      note: insertGenericName(note),
      script: hasStandardInput ? script : repeatScript(script, names),
    }
  })
  return { title: insertGenericName(remedy.title), alternatives }
}

function containsMadeUpName(text: string): boolean {
  return text.includes(madeUpRelease.name)
}

/** What the user sees instead of a name in a text that applies to every virtual cluster. */
const genericName = 'NAME'

function insertGenericName(text: string): string {
  return replaceMadeUpName(text, genericName)
}
