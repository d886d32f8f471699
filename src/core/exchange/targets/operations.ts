import { t } from '../../../i18n/index.ts'
import type { Installer, Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { type Command, command, inputFile, isCallOf, type Word } from '../../text/shell/command.ts'
import { objectFile } from '../../tool-names.ts'
import type { InstalledChart } from './commands.ts'

/** What to do with a tool, and the commands for it in order. */
export interface ToolStep {
  readonly text: string
  readonly commands: readonly Command[]
  /** What to know before the next step. */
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
  /** The user's own file with the object of the tool. */
  readonly objectFile?: Word | undefined
  /** Further values files, which win over it. Leaving one out would reset its settings. */
  readonly laterFiles?: readonly string[]
  /** An earlier step has paused the tool. */
  readonly isPaused: boolean
  /** Names the plan that Terraform saves. */
  readonly purpose: 'fix' | 'upgrade'
}

/** How a tool treats the releases that it has installed. */
export interface Operations {
  /** The setting with which the tool rolls back or syncs without being asked. */
  readonly automation?: {
    readonly setting: string
    readonly off: (installer: Installer) => ToolStep
    /** Applies the file in which the setting is back. */
    readonly on?: (installer: Installer) => ToolStep
    /** Proves that the setting is off in the cluster, if it is off in the file. */
    readonly check?: (installer: Installer) => ToolStep
    /** Without the setting, the tool undoes no manual change either. */
    readonly isPause?: true
  }
  /** Its command gets a values file and a version. Other tools have both in files of their own, which the user edits. */
  readonly takesValuesFile: boolean
  /** The user's own file, if the tool has one. */
  readonly ownFile?: {
    /** Its name in a plan that does not know the real one: `helmrelease.yaml`. */
    readonly usualName: string
    /** No command names the file, because the tool finds it in Git or in the current directory. */
    readonly isFoundByTool?: true
  }
  /** Set if the commands name the folder of a chart or kustomization: the file in it that has the values. */
  readonly fileInFolder?: 'values.yaml' | 'kustomization.yaml'
  /** Other operations for a release that is part of the user's own chart or kustomization. */
  readonly variantFor?: (installer: Pick<Installer, 'wrapper' | 'isRendered'>) => Operations | undefined
  /** Users run Helm's own commands on the release, such as `helm rollback`. */
  readonly isPlainHelm?: true
  /** Helm's record is in the namespace of the tool's object, and not in that of the release. */
  readonly recordsBesideObject?: true
  /** Prints the version and state of a release that Helm has no record of. */
  readonly show?: (installer: Installer) => Command
  /** The title of an upgrade in a plan, and what to know about it. */
  readonly upgradeTitle?: (isPaused: boolean) => string
  readonly upgradeNote?: () => string
  /** Must succeed after `apply`, before the pods are replaced. */
  readonly waitForUpgrade?: (installed: InstalledRelease) => Command
  readonly apply: (changed: ChangedRelease) => readonly ToolStep[]
  /** Deletes the objects that are no longer rendered, if `apply` leaves them. */
  readonly prune?: (installer: Installer, obsolete: readonly JsonObject[]) => readonly ToolStep[]
  /** How to make the tool wait for the pods as long as our own commands do. */
  readonly timeoutAdvice?: () => string
  /** Removes the release so that the tool does not install it again. Its pods are still terminating afterwards. */
  readonly remove: (installed: InstalledRelease) => readonly ToolStep[]
  readonly removesSyncedNamespaces?: true
  /** Which volume claims remain after `remove`, or null if that is unknown; all of them if missing. */
  readonly keeps?: (claims: readonly string[], installer: Installer) => readonly string[] | null
  /** Only tools that undo manual changes can be paused: see `isUndone`. */
  readonly gitOps: Readonly<Record<'pause' | 'resume', (installer: Installer) => ToolStep>> | null
}

/** Applies the user's file with the object of a tool. */
export const applyObjectFile = (
  installer: Installer,
  file: Word = installer.fileName ?? objectFile(installer),
): Command => command('kubectl apply', ['--filename', inputFile(file)])

/** For a tool whose command upgrades a release with values files. */
export const withValuesFile = (
  upgrade: (release: Release, chart: InstalledChart, ...files: readonly Word[]) => Command,
): Pick<Operations, 'takesValuesFile' | 'gitOps' | 'apply'> => ({
  takesValuesFile: true,
  gitOps: null,
  apply: ({ installer, release, chart, file, laterFiles = [] }) => [
    {
      text: t`Apply the changed values.`,
      commands: [
        upgrade({ ...release, isUpgrade: true }, chart, ...(installer.valuesFiles ?? [file, ...laterFiles])),
      ],
    },
  ],
})

/**
 * Whether commands change what Flux or Argo CD would change back, or compete with them. Pause them before, and resume them afterwards.
 * Volume claims are not in Git, and pods are recreated anyway.
 */
export const isUndone = ({ calls }: Pick<Command, 'calls'>): boolean =>
  calls.some(
    (call) =>
      isCallOf(call, 'kubectl scale', 'helm rollback', 'helm upgrade', 'vcluster restore') ||
      (isCallOf(call, 'kubectl delete', 'kubectl patch') &&
        ['deployment', 'service', 'statefulset'].includes(call.args[1]?.split('/')[0] ?? '')),
  )
