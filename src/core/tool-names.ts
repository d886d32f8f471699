import generatedTraitsById from './tool-names.json' with { type: 'json' }

// The titles and traits of the installers: the tools that install a release, such as Helm, Flux and Argo CD.
// Their code (exchange/installers) loads on demand, but the first page and the rules need these traits at
// once, so `npm run generate:tools` copies them into a JSON file.

export type InstallerId = keyof typeof generatedTraitsById

/**
 * An installer's "own object" describes the release to it, such as Flux's HelmRelease or Argo CD's
 * Application.
 */
export interface InstallerTraits {
  readonly title: string
  /** The usual namespace of the installer's own object, if it is not that of the release. */
  readonly objectNamespace?: string
  /** A release without a namespace is installed into the namespace of the installer's own object. */
  readonly defaultsToObjectNamespace?: boolean
  /**
   * The file with the installer's own object, if users keep one in Git. `NAME.yaml` means that it is named
   * after the object.
   */
  readonly mainFile?: string
  /** The driver with which the vCluster CLI finds the virtual cluster, if it is not `helm`. */
  readonly cliDriver?: string
  /** The installer only renders the chart, so Helm has no release of that name. */
  readonly onlyRenders?: boolean
  /** A controller keeps the release equal to an object in Git. */
  readonly isGitOps?: boolean
  /** The installer is only a command, so removing the script that runs it uninstalls nothing. */
  readonly isCommand?: boolean
  /** The installer can replace `${NAME}` in the values before Helm sees them. */
  readonly substitutesVariables?: boolean
  /** The installer runs vCluster's own validation before it installs. */
  readonly validatesValues?: boolean
  /** The installer can also manage a virtual cluster that runs on machines, without a host cluster. */
  readonly managesMachines?: boolean
  /** The spelling of its ID in browser storage and in the names of downloads, if that differs. */
  readonly storedId?: string
}

/** An installer's support for fleets, which are several virtual clusters that share one values file. */
interface FleetSupport {
  readonly hasFleet: boolean
  /** The files of a fleet contain the URL of their Git repository. */
  readonly needsRepository?: boolean
}

export const installerTraitsById: Readonly<Record<InstallerId, InstallerTraits & FleetSupport>> =
  generatedTraitsById

/** The installer that we assume if neither the user nor a file names one. */
export const defaultInstallerId: InstallerId = 'helm'

export const installerIds = Object.keys(generatedTraitsById) as readonly InstallerId[]

export const isInstallerId = (text: unknown): text is InstallerId => installerIds.some((id) => id === text)

/**
 * The file name for an object, such as `shop.yaml`. Naming files after their object lets several virtual
 * clusters share a folder. Anything but letters, digits, `_`, `.` and `-` becomes a hyphen.
 */
export const toYamlFileName = ({ name }: { readonly name: string }): string =>
  `${name.replaceAll(/[^\w.-]+/g, '-') || 'vcluster'}.yaml`

/**
 * Returns the name of the file with the installer's own object, or null if the installer has no such file.
 * `name` is the name of that object. For the name `shop`, the `mainFile` `NAME.yaml` gives `shop.yaml`, while
 * `main.tf` stays as it is.
 */
export const getInstallerFileName = (installer: {
  readonly tool: InstallerId
  readonly name: string
}): string | null =>
  installerTraitsById[installer.tool].mainFile?.replace('NAME.yaml', toYamlFileName(installer)) ?? null
