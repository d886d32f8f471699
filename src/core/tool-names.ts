import names from './tool-names.json' with { type: 'json' }

// Names and basic facts of the tools that install a release, such as Helm, Flux and Argo CD. The code of the
// tools (exchange/installers) loads on demand, but the first page and the rules need these facts at once, so
// `npm run generate:tools` copies them.

/** A tool that installs releases. */
export type ToolId = keyof typeof names

export interface ToolNames {
  readonly title: string
  /** The usual namespace of the tool's own object, if it is not that of the release. */
  readonly objectNamespace?: string
  /** A release without a namespace is installed into the namespace of the tool's own object. */
  readonly defaultsToObjectNamespace?: boolean
  /**
   * The file with the tool's own object, if users keep one in Git. NAME stands for the name of that object.
   */
  readonly mainFile?: string
  /** The driver with which the vCluster CLI finds the virtual cluster, if it is not `helm`. */
  readonly cliDriver?: string
  /** The tool only renders the chart, so Helm has no release of that name. */
  readonly onlyRenders?: boolean
  /** A controller keeps the release equal to an object in Git. */
  readonly isGitOps?: boolean
  /** The tool is only a command, so removing the script that runs it uninstalls nothing. */
  readonly isCommand?: boolean
  /** The tool can replace `${NAME}` in the values before Helm sees them. */
  readonly substitutesVariables?: boolean
  /** The tool runs vCluster's own validation before it installs. */
  readonly validatesValues?: boolean
  /** The tool can also manage a virtual cluster that has no host cluster. */
  readonly managesMachines?: boolean
  /** The spelling of its ID in browser storage and in the names of downloads, if that differs. */
  readonly storedId?: string
}

/**
 * The facts that follow from a tool's support for fleets: several virtual clusters that share one values
 * file.
 */
interface FleetSupport {
  readonly hasFleet: boolean
  /** The files of a fleet contain the URL of their Git repository. */
  readonly needsRepository?: boolean
}

export const toolNames: Readonly<Record<ToolId, ToolNames & FleetSupport>> = names

/** The tool that we assume if neither the user nor a file names one. */
export const defaultToolId: ToolId = 'helm'

export const toolIds = Object.keys(names) as readonly ToolId[]

export const isToolId = (text: unknown): text is ToolId => toolIds.some((id) => id === text)

/**
 * The file name for an object, such as `shop.yaml`. Naming files after their object lets several virtual
 * clusters share a folder. Anything but letters, digits, `_`, `.` and `-` becomes a hyphen.
 */
export const toObjectFileName = ({ name }: { readonly name: string }): string =>
  `${name.replaceAll(/[^\w.-]+/g, '-') || 'vcluster'}.yaml`

/**
 * The name of the file with the installer's own object, such as `main.tf` or `shop.yaml`; null if the tool
 * has no such file.
 */
export const getInstallerFileName = (installer: {
  readonly tool: ToolId
  readonly name: string
}): string | null =>
  toolNames[installer.tool].mainFile?.replace('NAME.yaml', toObjectFileName(installer)) ?? null
