import { t } from '../../../i18n/index.ts'
import type { Installer, Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { type Command, command, inputFile, type Word } from '../../text/shell/command.ts'
import type { InstalledChart } from './commands.ts'
import { objectFile } from './tool-targets.ts'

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
export interface InstallerTool {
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
  /** The command that upgrades a release with values files; missing if the tool has files of its own. */
  readonly upgrade?:
    | ((release: Release, chart: InstalledChart, file: Word, ...later: readonly string[]) => Command)
    | undefined
  readonly apply: (changed: ChangedRelease) => readonly ToolStep[]
  /** Deletes the objects that are no longer rendered, if `apply` leaves them. */
  readonly prune?: (installer: Installer, obsolete: readonly JsonObject[]) => readonly ToolStep[]
  /** How to make the tool wait for the pods as long as our own commands do. */
  readonly timeoutAdvice?: () => string
  /** Removes the release so that the tool does not install it again. Its pods are still terminating afterwards. */
  readonly remove: (installed: InstalledRelease) => readonly ToolStep[]
  /** Which volume claims remain after `remove`, or null if that is unknown; all of them if missing. */
  readonly keeps?: (claims: readonly string[], installer: Installer) => readonly string[] | null
  /** Only tools that undo manual changes can be paused: see `isUndone`. */
  readonly gitOps?: Readonly<Record<'pause' | 'resume', (installer: Installer) => ToolStep>>
}

/** Applies the user's file with the object of a tool. */
export const applyObjectFile = (
  installer: Installer,
  file: Word = installer.fileName ?? objectFile(installer),
): Command => command('kubectl apply', ['--filename', inputFile(file)])

export const withValuesFile = (
  upgrade: NonNullable<InstallerTool['upgrade']>,
): Pick<InstallerTool, 'upgrade' | 'apply'> => ({
  upgrade,
  apply: ({ release, chart, file, laterFiles = [] }) => [
    {
      text: t`Apply the changed values.`,
      commands: [upgrade({ ...release, isUpgrade: true }, chart, file, ...laterFiles)],
    },
  ],
})
