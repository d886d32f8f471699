import { t } from '../../../../i18n/index.ts'
import type { Installer, Release } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import {
  type Command,
  command,
  inputFile,
  matchesProgramCall,
  type Word,
} from '../../../text/shell/command.ts'
import { toObjectFileName } from '../../../tool-names.ts'
import { type InstalledChart, getInstalledChartVersion } from './commands.ts'

// The interface through which upgrade plans and runbooks get the commands of an installer (Helm, Flux, Argo
// CD, …) for a release that already runs.

/** An instruction for the user, and the commands for it in order. */
export interface ToolStep {
  readonly text: string
  readonly commands: readonly Command[]
  /** The name of the commands, if `text` does not say what they do. */
  readonly title?: string
  /** Advice to read before the next step. */
  readonly note?: string
}

/** A release, and the object from which a tool installed it, which may have another name and namespace. */
interface InstalledRelease {
  readonly release: Pick<Release, 'name' | 'namespace'>
  readonly installer: Installer
}

/** A release with changed values. */
interface ChangedRelease extends InstalledRelease {
  readonly chart: InstalledChart
  /** The values file, for tools without files of their own. */
  readonly file: Word
  /** Further values files, which override `file`. Leaving one out would reset its settings. */
  readonly laterFiles?: readonly string[]
  /** An earlier step has paused the tool. */
  readonly isPaused: boolean
}

/** How a tool treats the releases that it has installed. */
export interface InstallerOperations {
  /**
   * The setting that makes the tool roll back or sync automatically, such as `atomic = true`, and the steps
   * that turn it off and on.
   */
  readonly automation?: {
    readonly setting: string
    readonly off: (installer: Installer) => ToolStep
    /** The step that applies the user's file after the setting has been put back. */
    readonly on?: (installer: Installer) => ToolStep
    /** For a file without the setting: the step that verifies that it is also off in the cluster. */
    readonly check?: (installer: Installer) => ToolStep
    /** Turning the setting off also pauses the tool, so that it does not undo manual changes. */
    readonly isPause?: true
  }
  /**
   * The tool's command takes a values file and a version. Other tools have both in files of their own, which
   * the user edits.
   */
  readonly takesValuesFile: boolean
  /** The user's own file, if the tool has one. */
  readonly ownFile?: {
    /** The name that a plan uses if it does not know the real one, such as `helmrelease.yaml`. */
    readonly usualName: string
  }
  /** Set if the commands name the folder of a chart or kustomization: the file in it that has the values. */
  readonly fileInFolder?: 'values.yaml' | 'kustomization.yaml'
  /**
   * Returns the operations to use instead of these if the release is part of the user's own chart or
   * kustomization.
   */
  readonly findVariant?: (
    installer: Pick<Installer, 'wrapper' | 'isRendered'>,
  ) => InstallerOperations | undefined
  /** Users run Helm's own commands on the release, such as `helm rollback`. */
  readonly isPlainHelm?: true
  /**
   * Helm's release record is in the namespace of the tool's object, such as the HelmRelease, and not in the
   * namespace of the release.
   */
  readonly recordsBesideObject?: true
  /**
   * Says what the tool does to a release whose name or namespace changes. If unset, the tool installs a
   * second release and leaves the first one running.
   */
  readonly describeRenaming?: () => string
  /** Prints the version and state of a release that Helm has no record of. */
  readonly show?: (installer: Installer) => Command
  /** Return the title of an upgrade in a plan, and a note on it. */
  readonly upgradeTitle?: (isPaused: boolean) => string
  readonly upgradeNote?: () => string
  /**
   * A command that waits after `apply` until the tool has upgraded the release. It runs before the wait for
   * the new pods.
   */
  readonly waitForUpgrade?: (installed: InstalledRelease) => Command
  readonly apply: (changed: ChangedRelease) => readonly ToolStep[]
  /** Deletes the objects that are no longer rendered, if `apply` leaves them. */
  readonly prune?: (installer: Installer, obsolete: readonly JsonObject[]) => readonly ToolStep[]
  /** Tells the user how to make the tool wait for the pods as long as our own commands do. */
  readonly timeoutAdvice?: () => string
  /**
   * Removes the release so that the tool does not install it again. Its pods are still terminating
   * afterwards.
   */
  readonly remove: (installed: InstalledRelease) => readonly ToolStep[]
  /** `remove` also deletes the namespaces that vCluster has synced to the host cluster. */
  readonly removesSyncedNamespaces?: true
  /**
   * Returns the volume claims that remain after `remove`, or null if that is unknown. If unset, all claims
   * remain.
   */
  readonly listRemainingClaims?: (claims: readonly string[], installer: Installer) => readonly string[] | null
  /**
   * The steps that pause and resume a tool which undoes manual changes; null for other tools.
   * `isUndoneByGitOps` tells when a pause is needed.
   */
  readonly gitOps: Readonly<Record<'pause' | 'resume', (installer: Installer) => ToolStep>> | null
}

/**
 * Returns the step that leaves the deployment to the user, because we do not know all inputs of the tool's
 * command.
 */
export const buildDeployAsUsualStep = (advice = ''): ToolStep => ({
  text: `${t`Deploy it as you usually do.`} ${advice}`.trim(),
  commands: [],
})

/** Applies the user's file with the object of a tool. Only for a file that is known to be complete. */
export const buildApplyObjectFileCommand = (installer: Installer): Command =>
  command('kubectl apply', ['--filename', inputFile(installer.fileName ?? toObjectFileName(installer))])

/** Creates the common operations of a tool whose command upgrades a release with values files. */
export const createValuesFileOperations = (
  upgrade: (release: Release, chart: InstalledChart, ...files: readonly Word[]) => Command,
): Pick<InstallerOperations, 'takesValuesFile' | 'gitOps' | 'apply'> => ({
  takesValuesFile: true,
  gitOps: null,
  apply({ installer, release, chart, file, laterFiles = [] }) {
    const version = getInstalledChartVersion(chart)
    // `false` means that the user's command has inputs which we could not read. Unset counts as known.
    if (installer.areInputsKnown === false)
      return [
        buildDeployAsUsualStep(
          typeof version === 'string' ? t`It must upgrade the release, with chart ${version}.` : '',
        ),
      ]
    const files = installer.valuesFiles ?? [file, ...laterFiles]
    return [
      {
        text: t`Apply the changed values.`,
        commands: [upgrade({ ...release, isUpgrade: true }, chart, ...files)],
      },
    ]
  },
})

/**
 * Checks whether Flux or Argo CD would undo these commands or race with them, so that the tool must be paused
 * around them. Changes to volume claims and pods do not count: claims are not in Git, and pods are recreated
 * anyway.
 */
export const isUndoneByGitOps = ({ calls }: Pick<Command, 'calls'>): boolean =>
  calls.some((call) => {
    if (matchesProgramCall(call, 'kubectl scale', 'helm rollback', 'helm upgrade', 'vcluster restore'))
      return true
    if (!matchesProgramCall(call, 'kubectl delete', 'kubectl patch')) return false
    // For example, the arguments `delete` and `statefulset/a`.
    const [, resource = ''] = call.args
    const [kind = ''] = resource.split('/')
    return ['deployment', 'service', 'statefulset'].includes(kind)
  })
