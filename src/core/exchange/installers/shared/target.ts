import type { Catalog } from '../../../chart/catalog/catalog.ts'
import type { Config, Release } from '../../../config.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import type { DerivedView } from '../../../derive-values.ts'
import type { RedactedValues } from '../../../cluster/secrets/redact.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import type { ClusterRegistrationWriter } from './deploy-into.ts'
import type { HostlessInstaller } from './hostless-step.ts'
import type { InstallCommands } from './install-files.ts'
import type { DownloadFile } from './download-file.ts'

export type { DownloadFile }

// A download format is a set of files that installs a virtual cluster: the files for an installer such as
// Helm or Flux, or plain manifests. This file has its interface, and small helpers that the formats share.

/** What the files of a format are built from. */
export interface DownloadInput {
  readonly config: Config
  /** The settings and defaults of the chart. Its `chartVersion` is the exact version to install. */
  readonly catalog: Catalog
  readonly view: Pick<DerivedView, 'minimalOverrides' | 'valuesYaml' | 'manifests' | 'helmRejections'>
  /**
   * The secret settings that move out of the values into private files. It is null if all secrets stay in the
   * values.
   */
  readonly secrets: Pick<RedactedValues, 'redactedSecrets'> | null
  readonly options: {
    /**
     * The chart's address in an OCI registry (`oci://host/path/vcluster`); null uses the public chart
     * repository. Flux only.
     */
    readonly ociChart: string | null
  }
}

/** The files of a format, the main one first, and notes to read before use; or why there are none. */
export type DownloadResult =
  | { readonly ok: true; readonly files: readonly DownloadFile[]; readonly notes: readonly string[] }
  | { readonly ok: false; readonly message: string }

/**
 * Tells the user how to get the files with secrets, which are in a private folder outside Git, to the
 * installer.
 */
export interface SecretsInstruction {
  readonly title: string
  readonly note: string
  readonly commands?: string
}

/** The files for one virtual cluster, and how they are installed. */
export interface DownloadFormat {
  readonly title: string
  readonly description: () => string
  readonly buildFiles: (input: DownloadInput) => DownloadResult
  /** Its folder in the zip of all formats (empty for the top level); null if it is not included. */
  readonly folderInZip: string | null
  readonly install: InstallCommands | HostlessInstaller
  /**
   * What a commit of the files does; null if they are not meant for Git.
   * - `nothing`: the user still has to run the installer, as with Terraform.
   * - `may-install`: it depends on the repository, as with Argo CD.
   * - `installs`: the commit is enough, as with Flux.
   */
  readonly commitEffect: 'nothing' | 'may-install' | 'installs' | null
  /**
   * Adapts the usual instruction, which is to keep the private folder out of Git; null if that one is enough.
   */
  readonly adaptSecretsInstruction: ((defaultInstruction: SecretsInstruction) => SecretsInstruction) | null
  /**
   * How the virtual cluster gets its licence:
   * - `secret`: the user creates a Secret with an access key of vCluster Platform.
   * - `login`: the user logs in to vCluster Platform.
   * - `login-or-secret`: a login is enough, unless the values name a Secret.
   * - `provided`: the installer gets the licence itself.
   */
  readonly licenceDelivery: 'secret' | 'login' | 'login-or-secret' | 'provided'
  /**
   * Where the install command can read the values: on standard input (`input`), or only in a file (`file`).
   * Unset if the installer's own files contain the values.
   */
  readonly valuesSource?: 'input' | 'file'
  /**
   * Writes the step that registers the virtual cluster with the installer, which can then deploy workloads
   * into it. Only some installers can do that.
   */
  readonly writeClusterRegistration?: ClusterRegistrationWriter
  /** The program that its install commands need besides kubectl and the vCluster CLI. */
  readonly installProgram?: string
  /** Its files can name a chart in an OCI registry of the user's choice. */
  readonly hasOciOption?: true
  /** The files have the values in base64, so the user could not replace a placeholder for a secret. */
  readonly encodesValues?: true
}

/** Returns how a format installs without a host cluster (Standalone, Docker); null for all other formats. */
export const findHostlessInstaller = ({
  install,
}: Pick<DownloadFormat, 'install'>): HostlessInstaller | null =>
  'deploymentMode' in install ? install : null

/** Formats several objects as one file, each after a document marker. */
export const formatYamlDocuments = (objects: readonly JsonObject[]): string =>
  objects.map((object) => `---\n${dumpYaml(object)}`).join('')

/** Checks whether the value contains a null at any depth. */
export function hasNull(value: Json): boolean {
  if (value === null) return true
  return typeof value === 'object' && Object.values(value).some(hasNull)
}

/**
 * Builds the Namespace of a release, with an annotation that keeps Flux from deleting it and all its volume
 * claims when it is removed from Git. Upgrades get the Namespace too, because the user's old file may lack
 * the annotation.
 */
export const buildNamespaceObject = ({ namespace }: Pick<Release, 'namespace'>): JsonObject => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name: namespace, annotations: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' } },
})
