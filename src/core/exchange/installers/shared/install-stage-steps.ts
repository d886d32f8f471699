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
   * How a command such as `helm install` gets the values. It is unset if the values are part of the files, as
   * in a HelmRelease.
   */
  readonly delivery?: ValuesDelivery
  /** Whether the files contain passwords, so that they must not be committed. */
  readonly hasSecrets: boolean
}

/**
 * Returns a step for each stage and, if the files are meant for Git, the commit, in the order in which the
 * user runs them.
 */
export function buildCommitAndStageSteps(
  format: DownloadFormat,
  filesToInstall: FilesToInstall,
  stages: readonly InstallStage[],
  shell: Shell,
): readonly InstallStep[] {
  const stageSteps = buildStageSteps(format, filesToInstall, stages, shell)
  const canCommitFiles = isMeantForGit(format) && !filesToInstall.hasSecrets
  if (!canCommitFiles) return stageSteps
  const commitStep = buildCommitStep(filesToInstall, shell)
  const hasJoinStage = stageSteps.length > 1
  // The committed files have all etcd members. If the commit came first, Flux or Argo CD would start them
  // together.
  if (canInstallFromGit(format) && hasJoinStage) return [...stageSteps, commitStep]
  const isCommitEnough = format.commitEffect === 'installs'
  return isCommitEnough ? [commitStep] : [commitStep, ...stageSteps]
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
  if (!delivery) return files.length > 0
  // `reasonForFile` is null if the command contains the values, and so needs no file.
  return delivery.reasonForFile !== null
}

/** Returns the note of the step "Install", which may be empty. */
function chooseInstallNote(
  format: DownloadFormat,
  filesToInstall: FilesToInstall,
  firstStage: InstallStage,
  { isOnlyStage }: { readonly isOnlyStage: boolean },
): string {
  // If a single command such as `helm install` installs the release, the note of its stage is only about the
  // pods. The guide's next step shows the pods anyway, so the note is left out.
  const passesValuesToCommand = filesToInstall.delivery !== undefined
  if (passesValuesToCommand && isOnlyStage) return ''
  const canCommitLeakSecrets = isMeantForGit(format) && filesToInstall.hasSecrets
  if (canCommitLeakSecrets)
    return t`The values contain a password. Encrypt the file that has it before you commit it.`
  return firstStage.note
}

/** Matches a line break that ends a command, because the line does not end with a backslash. */
const commandEndPattern = /(?<! \\)\n/

/** Passes the values in `stdinText`, if there are any, to the first command on its standard input. */
function buildScriptWithValues(commands: string, stdinText: string | undefined, shell: Shell): Script {
  if (!stdinText) return buildShellScript(commands, shell)
  const [firstCommand = '', ...laterCommands] = commands.split(commandEndPattern)
  return buildScriptWithInput(
    { readingCommand: firstCommand, input: stdinText, laterCommands: laterCommands.join('\n') },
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
