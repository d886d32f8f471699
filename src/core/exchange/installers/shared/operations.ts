import { t } from '../../../../i18n/index.ts'
import type { InstallerDetails, Release } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  toInputFileArgument,
  matchesProgramCall,
  type ShellWord,
} from '../../../text/shell/command.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { type ChartVersionOrDetails, getChartVersionWord } from './commands.ts'

// The interface through which upgrade plans and runbooks get the commands of a tool (Helm, Flux, Argo CD, …)
// for a release that already runs.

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
 * A release, and how it was installed: `installer` names the tool and the tool's object, such as a
 * HelmRelease. The object may have another name and namespace than the release.
 */
interface InstalledRelease {
  readonly release: Pick<Release, 'name' | 'namespace'>
  readonly installer: InstallerDetails
}

/** A release with changed values. */
interface ChangedRelease extends InstalledRelease {
  readonly chart: ChartVersionOrDetails
  /** The values file, for tools without files of their own. */
  readonly file: ShellWord
  /** Further values files, which override `file`. Leaving one out would reset its settings. */
  readonly overridingValuesFiles?: readonly string[]
  /** An earlier step has paused the tool. */
  readonly isPaused: boolean
}

/** A setting that makes the tool roll back or sync automatically, and the steps that turn it off and on. */
interface AutomaticRollbackOrSync {
  /** The setting as the user's file has it, such as `atomic = true`. */
  readonly setting: string
  readonly buildTurnOffStep: (installer: InstallerDetails) => InstallerStep
  /** The user has put the setting back into their file, and this step applies that file. */
  readonly buildTurnOnStep?: (installer: InstallerDetails) => InstallerStep
  /** If the user's file lacks the setting, this step verifies that it is also off in the cluster. */
  readonly buildVerifyOffStep?: (installer: InstallerDetails) => InstallerStep
  /** While the setting is off, the tool does not undo manual changes either. */
  readonly turningOffPausesInstaller?: true
}

/** How a tool treats the releases that it has installed. */
export interface InstallerOperations {
  readonly automaticRollbackOrSync?: AutomaticRollbackOrSync
  /**
   * The tool's command takes a values file and a version. Other tools read both from a file that the user
   * edits.
   */
  readonly takesValuesFile: boolean
  /** Set if a file defines the release, such as a HelmRelease or a Terraform file. */
  readonly definitionFile?: {
    /** The name that a plan uses if it does not know the real one, such as `helmrelease.yaml`. */
    readonly usualName: string
  }
  /**
   * Set if the tool's commands name a folder instead of a values file. The values are then in this file of
   * the folder: `values.yaml` for the user's own chart, `kustomization.yaml` for a kustomization.
   */
  readonly valuesFileInSourceFolder?: 'values.yaml' | 'kustomization.yaml'
  /**
   * Returns the operations to use instead of these if the release is part of the user's own chart or
   * kustomization.
   */
  readonly findWrapperOperations?: (
    installer: Pick<InstallerDetails, 'wrapper' | 'isRendered'>,
  ) => InstallerOperations | undefined
  /** Users run Helm's own commands on the release, such as `helm rollback`. */
  readonly allowsHelmCommands?: true
  /**
   * Helm's release record is in the namespace of the tool's object, such as the HelmRelease, and not in the
   * namespace of the release.
   */
  readonly storesHelmRecordInObjectNamespace?: true
  /**
   * Says what the tool does to a release whose name or namespace changes. If unset, the tool installs a
   * second release and leaves the first one running.
   */
  readonly describeRenaming?: () => string
  /** Prints the version and state of a release that Helm has no record of. */
  readonly buildStatusCommand?: (installer: InstallerDetails) => PrintedCommand
  /** Returns the title of an upgrade in a plan. */
  readonly getUpgradeTitle?: (isPaused: boolean) => string
  /** Returns a note on an upgrade in a plan. */
  readonly getUpgradeNote?: () => string
  /**
   * A command that waits after `apply` until the tool has upgraded the release. It runs before the wait for
   * the new pods.
   */
  readonly buildUpgradeWaitCommand?: (installed: InstalledRelease) => PrintedCommand
  readonly apply: (changed: ChangedRelease) => readonly InstallerStep[]
  /** Deletes the objects that are no longer rendered, if `apply` leaves them. */
  readonly prune?: (installer: InstallerDetails, obsolete: readonly JsonObject[]) => readonly InstallerStep[]
  /** Tells the user how to make the tool wait for the pods as long as our own commands do. */
  readonly getTimeoutAdvice?: () => string
  /**
   * Removes the release so that the tool does not install it again. Its pods are still terminating
   * afterwards.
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
   * The steps that pause and resume a tool which undoes manual changes; null for other tools.
   * `isUndoneByGitOps` tells when a pause is needed.
   */
  readonly pauseAndResume: Readonly<
    Record<'pause' | 'resume', (installer: InstallerDetails) => InstallerStep>
  > | null
}

/**
 * Returns the step that leaves the deployment to the user, because we do not know all inputs of the tool's
 * command.
 */
export const buildDeployItYourselfStep = (advice = ''): InstallerStep => ({
  text: `${t`Deploy it as you usually do.`} ${advice}`.trim(),
  commands: [],
})

/**
 * Builds the command that applies the file with the tool's object, such as a HelmRelease. Use it only if that
 * file is known to be complete.
 */
export const buildApplyObjectFileCommand = (installer: InstallerDetails): PrintedCommand =>
  buildShellCommand('kubectl apply', [
    '--filename',
    toInputFileArgument(installer.fileName ?? toYamlFileName(installer)),
  ])

/** Creates the common operations of a tool whose command upgrades a release with values files. */
export const createValuesFileOperations = (
  upgrade: (release: Release, chart: ChartVersionOrDetails, ...files: readonly ShellWord[]) => PrintedCommand,
): Pick<InstallerOperations, 'takesValuesFile' | 'pauseAndResume' | 'apply'> => ({
  takesValuesFile: true,
  pauseAndResume: null,
  apply({ installer, release, chart, file, overridingValuesFiles = [] }) {
    const version = getChartVersionWord(chart)
    const isVersionLiteral = typeof version === 'string'
    // `false` means that the user's command has inputs which we could not read. Unset counts as known.
    if (installer.areInputsKnown === false) {
      const advice = isVersionLiteral ? t`It must upgrade the release, with chart ${version}.` : ''
      return [buildDeployItYourselfStep(advice)]
    }
    const filesFromRepository = installer.valuesFiles
    // A plan that was made from the user's repository knows all values files, in Helm's order.
    const files = filesFromRepository ?? [file, ...overridingValuesFiles]
    return [
      {
        text: t`Apply the changed values.`,
        commands: [upgrade({ ...release, isUpgrade: true }, chart, ...files)],
      },
    ]
  },
})

const kindsThatGitOpsRestores = ['deployment', 'service', 'statefulset']

/**
 * Checks whether Flux or Argo CD would undo these commands or race with them, so that the tool must be paused
 * around them. Changes to volume claims and pods do not count: claims are not in Git, and pods are recreated
 * anyway.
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
