import { t } from '../../../../i18n/index.ts'
import type { Fleet } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { joinScriptParts, type Shell } from '../../../text/shell/script.ts'
import { type ChecklistRow, type InstallStep, createInstallStep } from '../shared/install-step.ts'
import { isPrivateFile } from '../shared/private-files.ts'
import { placeholderRelease, replacePlaceholderReleaseName } from './split.ts'
import type { FleetOutput, FleetStep } from './writer.ts'

// Turns the install steps of one virtual cluster into those of a fleet (several with shared values). The
// original steps are written for the placeholder `probe.name`, which this file replaces with the real names.

/** The IDs of the steps that the fleet's own steps replace. */
const replacedStepIds = new Set(['commit', 'install', 'join'])

/** Repeats the commands of a script for each name. Commands that do not contain the name run once. */
function repeatForNames(script: InstallStep['script'], names: readonly string[]): InstallStep['script'] {
  // A line starts a new command unless it is indented, or the previous line ends with a backslash, a
  // backtick, | or &&.
  const commands = joinScriptParts(script).split(/(?<![\\`|]|&&)\n(?=\S)/)
  const namedCommands = names.flatMap((name, index) =>
    commands
      .filter((command) => index === 0 || command.includes(placeholderRelease.name))
      .map((command) => replacePlaceholderReleaseName(command, name)),
  )
  // A script has three parts: commands, the text for their standard input, and later commands. All goes into
  // the first.
  return { ...script, before: namedCommands.join('\n'), input: '', after: '' }
}

/**
 * Adapts a row of the checklist to all names. Each requirement keeps its one row, however many virtual
 * clusters have it.
 */
const fillInRowNames = (row: ChecklistRow, names: readonly string[]): ChecklistRow => ({
  id: replacePlaceholderReleaseName(row.id, 'NAME'),
  title: replacePlaceholderReleaseName(row.title, 'NAME'),
  script: repeatForNames(row.script, names),
  expected: replacePlaceholderReleaseName(row.expected, 'NAME'),
  isForEach: [row.title, joinScriptParts(row.script)].some((text) => text.includes(placeholderRelease.name)),
  remedies: row.remedies.map(({ title, alternatives }) => ({
    title: replacePlaceholderReleaseName(title, 'NAME'),
    alternatives: alternatives.map(({ note, script }) => ({
      note: replacePlaceholderReleaseName(note, 'NAME'),
      // A script with text on its standard input is shown once, unchanged.
      script: script.input === '' ? repeatForNames(script, names) : script,
    })),
  })),
})

/** Adapts a step to all names. Some steps, such as connecting, are shown only for the first name. */
function fillInStepNames(step: InstallStep, names: readonly string[]): InstallStep {
  const [firstName = ''] = names
  // The step `see` is the one that waits for the pods.
  const isForAll = ['check', 'prepare', 'licence', 'see', 'deploy'].includes(step.id)
  const note = replacePlaceholderReleaseName(step.note, isForAll ? 'NAME' : firstName)
  return {
    ...step,
    ...(step.id === 'see' && step.result !== '' && { result: t`${step.result}, in each namespace` }),
    script: repeatForNames(step.script, isForAll ? names : [firstName]),
    note:
      isForAll || names.length < 2
        ? note
        : `${note} ${t`Connect to the other virtual clusters in the same way.`}`.trim(),
    ...(step.checklist && { checklist: step.checklist.map((row) => fillInRowNames(row, names)) }),
  }
}

/** Nobody is there to prepare the namespace of a pull request, so the user must automate it. */
function adaptForPullRequests(step: InstallStep): InstallStep {
  const example = fillInStepNames(step, ['pr-1'])
  if (step.id === 'check' || !joinScriptParts(step.script).includes(placeholderRelease.name)) return example
  const warning = t`Every pull request needs these objects in its own namespace, and the generated files do not create them. Automate these commands, shown for pull request 1, or turn off the settings that need them.`
  return { ...example, note: `${warning} ${example.note}`.trim() }
}

/**
 * Returns the install steps for all virtual clusters of a fleet.
 * @param singleClusterSteps the steps for one release with the name `probe.name`
 */
export function buildFleetInstallSteps(
  fleet: Fleet,
  { files, steps }: FleetOutput,
  singleClusterSteps: readonly InstallStep[],
  shell: Shell,
): readonly InstallStep[] {
  const toInstallStep = ({ commands, ...step }: FleetStep): InstallStep =>
    createInstallStep(step, commands, shell)
  // `git add` gets the top folder of each file. A path with a leading dot, such as the workflow in `.github`,
  // stays whole.
  const committedPaths = files
    .filter(({ name }) => !isPrivateFile(name))
    .map(({ name }) => (name.startsWith('.') ? name : (name.split('/')[0] ?? name)))
  const commit = toInstallStep({
    id: 'commit',
    title: t`Add these files to your repository`,
    note: '',
    commands: [
      formatCommandText('git add', ...new Set(committedPaths)),
      formatCommandText('git commit', ['--message', 'Add virtual clusters']),
      formatCommandText('git push'),
    ],
  })
  const firstReplacedIndex = singleClusterSteps.findIndex(({ id }) => replacedStepIds.has(id))
  const stepsOfFleet = [{ ...commit, readsFiles: true }, ...steps.map(toInstallStep)]
  if (fleet.kind === 'pull-requests')
    return [...singleClusterSteps.slice(0, firstReplacedIndex).map(adaptForPullRequests), ...stepsOfFleet]
  const namedSteps = singleClusterSteps.map((step) => fillInStepNames(step, fleet.names))
  return [
    ...namedSteps.slice(0, firstReplacedIndex),
    ...stepsOfFleet,
    ...namedSteps.slice(firstReplacedIndex).filter(({ id }) => !replacedStepIds.has(id)),
  ]
}
