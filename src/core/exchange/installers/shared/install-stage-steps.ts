import { t } from '../../../../i18n/index.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import {
  buildScriptWithInput,
  buildShellScript,
  type Script,
  type Shell,
} from '../../../text/shell/script.ts'
import { listCommitMessageParagraphs } from './describe-commit.ts'
import type { InstallContext, InstallStage } from './install-files.ts'
import { type InstallStep, createInstallStep } from './install-step.ts'
import { isInSecretsFolder } from './private-files.ts'
import type { DownloadFormat } from './target.ts'
import type { ValuesDelivery } from './values-delivery.ts'

// The steps that commit the files and install the release. An installation usually has one stage. If embedded
// etcd must start with one member, a "join stage" follows, which adds the other members. Each stage becomes
// one step.
//
// The `commitEffect` of a download format says what a commit of its files does:
// - `installs`: the commit is enough to install the release, as with Flux.
// - `may-install`: that depends on the repository, as with Argo CD.
// - `nothing`: the user still has to run the installer, as with Terraform.
// - null: the files are not meant for Git.

/** The files to install, and how the commands get the values. */
export interface FilesToInstall extends Pick<InstallContext, 'config' | 'files' | 'manifests'> {
  /**
   * How a command such as `helm install` gets the values: on its standard input, or from a values file. It is
   * unset if the values are part of the installer's files, as in a HelmRelease.
   */
  readonly delivery?: ValuesDelivery
  /** Whether the files contain passwords, so that they must not be committed. */
  readonly hasSecrets: boolean
}

/** Returns the steps that the user runs, in their order. */
export function buildCommitAndStageSteps(
  format: DownloadFormat,
  filesToInstall: FilesToInstall,
  stages: readonly InstallStage[],
  shell: Shell,
): readonly InstallStep[] {
  const canCommitFiles = isMeantForGit(format) && !filesToInstall.hasSecrets
  if (!canCommitFiles) return buildStageSteps(format, filesToInstall, stages, shell)

  const commitStep = buildCommitStep(filesToInstall, shell)
  const hasJoinStage = stages.length > 1
  // If the commit installs the release and one stage is enough, the user has nothing else to run.
  if (format.commitEffect === 'installs' && !hasJoinStage) return [commitStep]

  const stageSteps = buildStageSteps(format, filesToInstall, stages, shell)
  // The commit usually comes first. But the committed files have all etcd members, and Flux or Argo CD would
  // start them together. With a join stage, the commit must therefore come last.
  const mustCommitLast = hasJoinStage && canInstallFromGit(format)
  return mustCommitLast ? [...stageSteps, commitStep] : [commitStep, ...stageSteps]
}

export function canInstallFromGit({ commitEffect }: DownloadFormat): boolean {
  return commitEffect === 'installs' || commitEffect === 'may-install'
}

function isMeantForGit({ commitEffect }: DownloadFormat): boolean {
  return commitEffect !== null
}

/** A step can say what the user should see afterwards. The steps of the stages do not. */
const noExpectedResult = ''

function buildStageSteps(
  format: DownloadFormat,
  filesToInstall: FilesToInstall,
  stages: readonly InstallStage[],
  shell: Shell,
): readonly InstallStep[] {
  const [firstStage, joinStage] = stages
  const readsFiles = doCommandsReadFiles(filesToInstall)
  const steps: InstallStep[] = []
  if (firstStage) {
    const script = buildScriptWithValues(firstStage.commands, filesToInstall.delivery?.stdinText, shell)
    const note = chooseInstallNote(format, filesToInstall, firstStage, { isOnlyStage: stages.length === 1 })
    steps.push({ id: 'install', title: t`Install`, script, note, result: noExpectedResult, readsFiles })
  }
  if (joinStage) {
    const script = buildShellScript(joinStage.commands, shell)
    steps.push({
      id: 'join',
      title: t`Add the other etcd members`,
      script,
      note: joinStage.note,
      result: noExpectedResult,
      readsFiles,
    })
  }
  return steps
}

function doCommandsReadFiles({ delivery, files }: FilesToInstall): boolean {
  const areValuesPartOfFiles = !delivery
  if (areValuesPartOfFiles) return files.length > 0
  // A command gets the values on its standard input, unless there is a reason for a values file, such as a
  // password in the values.
  const needsValuesFile = delivery.reasonForFile !== null
  return needsValuesFile
}

/** Returns the note of the step "Install", which may be empty. */
function chooseInstallNote(
  format: DownloadFormat,
  filesToInstall: FilesToInstall,
  firstStage: InstallStage,
  { isOnlyStage }: { readonly isOnlyStage: boolean },
): string {
  // A single command such as `helm install` needs no note. Its stage has a note on which pods to expect, but
  // the user checks the pods in the next step anyway.
  const isSingleInstallCommand = isOnlyStage && filesToInstall.delivery !== undefined
  if (isSingleInstallCommand) return ''
  const canCommitLeakSecrets = isMeantForGit(format) && filesToInstall.hasSecrets
  if (canCommitLeakSecrets)
    return t`The values contain a password. Encrypt the file that has it before you commit it.`
  return firstStage.note
}

/** Matches a line break that ends a command, because the line does not end with a backslash. */
const commandEndPattern = /(?<! \\)\n/

/** Passes the values in `stdinText`, if there are any, to the command that reads its standard input. */
function buildScriptWithValues(commands: string, stdinText: string | undefined, shell: Shell): Script {
  if (!stdinText) return buildShellScript(commands, shell)
  const allCommands = commands.split(commandEndPattern)
  const readerIndex = Math.max(
    0,
    allCommands.findIndex((command) => /--values=-(?:\s|$)/.test(command)),
  )
  return buildScriptWithInput(
    {
      earlierCommands: allCommands.slice(0, readerIndex).join('\n'),
      readingCommand: allCommands[readerIndex] ?? '',
      input: stdinText,
      laterCommands: allCommands.slice(readerIndex + 1).join('\n'),
    },
    shell,
  )
}

/** Returns the step that saves the files in the user's repository. */
function buildCommitStep(filesToInstall: FilesToInstall, shell: Shell): InstallStep {
  const publicFiles = filesToInstall.files.filter((name) => !isInSecretsFolder(name))
  const title =
    publicFiles.length === 1
      ? t`Save the file in your repository, and commit it`
      : t`Save the files in your repository, and commit them`
  const messageOptions = listCommitMessageParagraphs(filesToInstall).map(
    (paragraph) => ['--message', paragraph] as const,
  )
  const commands = [
    formatCommandText('git add', ...publicFiles),
    formatCommandText('git commit', ...messageOptions),
    formatCommandText('git push'),
  ]
  return { ...createInstallStep({ id: 'commit', title }, commands, shell), readsFiles: true }
}
