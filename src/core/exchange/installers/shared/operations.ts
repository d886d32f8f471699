import { t } from '../../../../i18n/index.ts'
import type { InstallerDetails, Release } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  toInputFileArgument,
  matchesProgramCall,
  type ShellOption,
  type ShellWord,
} from '../../../text/shell/command.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { type ChartVersionOrDetails, getChartVersionWord } from './commands.ts'

// Upgrade plans and runbooks need commands for a release that already runs. These commands depend on the
// installer, such as Helm, Flux or Argo CD. This file has:
// 1. the interface `InstallerOperations`, which each installer implements;
// 2. the steps and commands that several implementations share;
// 3. a test for the commands during which Flux or Argo CD must be paused.

/** An instruction for the user, and the commands for it in order. */
export interface InstallerStep {
  readonly text: string
  readonly commands: readonly PrintedCommand[]
  /** The name of the commands, if `text` does not say what they do. */
  readonly title?: string
  /** Advice to read before the next step. */
  readonly note?: string
}

/**
 * A release, and how it was installed. `installer` names the installer and its object, such as Flux and a
 * HelmRelease. The object may have another name and namespace than the release.
 */
interface InstalledRelease {
  readonly release: Pick<Release, 'name' | 'namespace'>
  readonly installer: InstallerDetails
}

/** A release with changed values. */
interface ChangedRelease extends InstalledRelease {
  readonly chart: ChartVersionOrDetails
  /**
   * The changed values file. It goes into the installer's command, unless `installer.valuesFiles` already
   * lists all values files of the user.
   */
  readonly file: ShellWord
  /**
   * The values files that follow `file` in the command, and override it. Leaving one out would reset its
   * settings.
   */
  readonly overridingValuesFiles?: readonly string[]
  /** An earlier step has paused the installer. */
  readonly isPaused: boolean
}

/**
 * A setting that makes the installer roll back or sync by itself. A plan turns the setting off while the
 * upgrade runs.
 */
interface AutomaticRollbackOrSync {
  /** The setting as the user's file has it, such as `atomic = true`. */
  readonly setting: string
  readonly buildTurnOffStep: (installer: InstallerDetails) => InstallerStep
  /** Left out if the user only has to put the setting back into their file. */
  readonly buildTurnOnStep?: (installer: InstallerDetails) => InstallerStep
  /**
   * Builds the step that checks the setting in the cluster. The setting may be on there even if the user's
   * file does not have it.
   */
  readonly buildVerifyOffStep?: (installer: InstallerDetails) => InstallerStep
  /** True if the setting is an automatic sync, as in Argo CD. Unset if it is an automatic rollback. */
  readonly isAutomaticSync?: true
}

/** Says where the user keeps the values of a release. At most one of these fields is true or set. */
interface PlaceOfValues {
  /** The values are in a values file that the installer's command takes, as `helm upgrade` does. */
  readonly takesValuesFile: boolean
  /** The values are in the file that defines the release, such as a HelmRelease or a Terraform file. */
  readonly definitionFile?: {
    /** The name that a plan uses if it does not know the real one, such as `helmrelease.yaml`. */
    readonly usualName: string
  }
  /**
   * The values are in this file of a folder that is deployed as a whole: the user's own chart, or a
   * kustomization.
   */
  readonly valuesFileInSourceFolder?: 'values.yaml' | 'kustomization.yaml'
}

/** How an installer treats the releases that it has installed. */
export interface InstallerOperations extends PlaceOfValues {
  readonly automaticRollbackOrSync?: AutomaticRollbackOrSync
  /**
   * Finds the operations for a variant of this installer, which the caller then uses instead. Returns
   * undefined for a normal installation. Helm has two variants:
   * - vCluster is a dependency of the user's own chart. `installer.wrapper` is then set.
   * - Kustomize renders the chart. `installer.isRendered` is then set.
   */
  readonly findVariantOperations?: (
    installer: Pick<InstallerDetails, 'wrapper' | 'isRendered'>,
  ) => InstallerOperations | undefined
  /** Users run Helm's own commands on the release, such as `helm rollback`. */
  readonly allowsHelmCommands?: true
  /**
   * Helm's release record is in the namespace of the installer's object, such as the HelmRelease, and not in
   * the namespace of the release.
   */
  readonly storesHelmRecordInObjectNamespace?: true
  /**
   * Says what the installer does to a release whose name or namespace changes. If unset, the installer
   * creates a second release and leaves the first one running.
   */
  readonly describeRenaming?: () => string
  /** Builds the command that shows the version and state of a release that Helm has no record of. */
  readonly buildStatusCommand?: (installer: InstallerDetails) => PrintedCommand
  /**
   * Returns the title of the upgrade step, such as "Commit the new HelmRelease". The default is "Upgrade".
   */
  readonly getUpgradeTitle?: (isPaused: boolean) => string
  /** Returns advice that is shown with the upgrade commands, such as "Do not use helm upgrade". */
  readonly getUpgradeNote?: () => string
  /** Returns the steps that deploy the changed values and chart version. */
  readonly apply: (changed: ChangedRelease) => readonly InstallerStep[]
  /**
   * Builds the command that waits after `apply` until the installer has upgraded the release. The wait for
   * the new pods comes after this command.
   */
  readonly buildUpgradeWaitCommand?: (installed: InstalledRelease) => PrintedCommand
  /**
   * Returns the steps that delete the objects that are no longer rendered. Set if `apply` leaves such
   * objects.
   */
  readonly prune?: (installer: InstallerDetails, obsolete: readonly JsonObject[]) => readonly InstallerStep[]
  /** Tells the user how to raise the installer's timeout, so that it waits long enough for the pods. */
  readonly getTimeoutAdvice?: () => string
  /**
   * Returns the steps that remove the release so that the installer does not install it again. The pods are
   * still terminating after these steps.
   */
  readonly remove: (installed: InstalledRelease) => readonly InstallerStep[]
  /** `remove` also deletes the namespaces that vCluster has synced to the host cluster. */
  readonly removesSyncedNamespaces?: true
  /**
   * Returns the volume claims that remain after `remove`, or null if that is unknown. If unset, all claims
   * remain.
   */
  readonly listRemainingClaims?: (
    claims: readonly string[],
    installer: InstallerDetails,
  ) => readonly string[] | null
  /**
   * The steps that pause and resume an installer which undoes manual changes, such as Flux. Null for other
   * installers.
   */
  readonly pauseAndResume: Readonly<
    Record<'pause' | 'resume', (installer: InstallerDetails) => InstallerStep>
  > | null
}

/**
 * Returns the step that leaves the deployment to the user, for when we do not know all inputs of the
 * installer's command.
 */
export const buildDeployItYourselfStep = (advice = ''): InstallerStep => ({
  text: `${t`Deploy it as you usually do.`} ${advice}`.trim(),
  commands: [],
})

/**
 * Builds the command that applies the file with the installer's object, such as a HelmRelease. Use it only if
 * that file is known to be complete.
 */
export const buildApplyObjectFileCommand = (
  installer: InstallerDetails,
  ...options: readonly ShellOption[]
): PrintedCommand =>
  buildShellCommand(
    'kubectl apply',
    ['--filename', toInputFileArgument(installer.fileName ?? toYamlFileName(installer))],
    ...options,
  )

/** Lists the values files for the installer's command, in Helm's order. */
function listValuesFiles({
  installer,
  file,
  overridingValuesFiles = [],
}: ChangedRelease): readonly ShellWord[] {
  // If the plan was made from the user's repository, we know the complete list that the user passes to Helm.
  if (installer.valuesFiles) return installer.valuesFiles
  return [file, ...overridingValuesFiles]
}

/** Creates the common operations of an installer whose command upgrades a release with values files. */
export const createValuesFileOperations = (
  buildUpgradeCommand: (
    release: Release,
    chart: ChartVersionOrDetails,
    ...files: readonly ShellWord[]
  ) => PrintedCommand,
): Pick<InstallerOperations, 'takesValuesFile' | 'pauseAndResume' | 'apply'> => ({
  takesValuesFile: true,
  pauseAndResume: null,
  apply(changed) {
    const { installer, release, chart } = changed
    // The user's own command may have inputs that we could not read. Our command would then lose them.
    const hasUnknownInputs = installer.areInputsKnown === false
    if (hasUnknownInputs) return [buildDeployItYourselfStep(describeRequiredChartVersion(chart))]
    const files = listValuesFiles(changed)
    return [
      {
        text: t`Apply the changed values.`,
        commands: [buildUpgradeCommand({ ...release, isUpgrade: true }, chart, ...files)],
      },
    ]
  },
})

function describeRequiredChartVersion(chart: ChartVersionOrDetails): string {
  const version = getChartVersionWord(chart)
  // A version that is no string is a shell variable, such as $VERSION, which means nothing in a sentence.
  return typeof version === 'string' ? t`It must upgrade the release, with chart ${version}.` : ''
}

const kindsThatGitOpsRestores = ['deployment', 'service', 'statefulset']

/**
 * Checks whether Flux or Argo CD would undo a printed command or race with it, and must therefore be paused
 * while the command runs. Changes to volume claims and pods do not count: claims are not in Git, and pods are
 * recreated anyway.
 */
export const isUndoneByGitOps = ({ programCalls }: Pick<PrintedCommand, 'programCalls'>): boolean =>
  programCalls.some((call) => {
    if (matchesProgramCall(call, 'kubectl scale', 'helm rollback', 'helm upgrade', 'vcluster restore'))
      return true
    if (!matchesProgramCall(call, 'kubectl delete', 'kubectl patch')) return false
    // For example, the arguments `delete` and `statefulset/a`.
    const [, resource = ''] = call.args
    const [kind = ''] = resource.split('/')
    return kindsThatGitOpsRestores.includes(kind)
  })
