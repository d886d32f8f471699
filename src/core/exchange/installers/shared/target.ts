import { t } from '../../../../i18n/index.ts'
import type { Catalog } from '../../../chart/catalog/catalog.ts'
import type { Config, Release } from '../../../config.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import type { View } from '../../../derive-values.ts'
import type { Redacted } from '../../../cluster/secrets/redact.ts'
import { reviseText } from '../../../revise-text.ts'
import { appendPrivateSettingsComment, splitSecrets } from '../../../text/values/split-secrets.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { readValues } from '../../../text/values/yaml.ts'
import type { DeployIntoWriter } from './deploy-into.ts'
import { findNewEtcdMembers } from './first-member.ts'
import type { HostlessInstall } from './hostless-step.ts'
import type { InstallCommands } from './install-files.ts'
import { createPrivateFile, secretValuesFile } from './private-files.ts'
import type { TargetFile } from './target-file.ts'

export type { TargetFile }

// A target is a format in which the user downloads a virtual cluster: the files for a tool such as Helm or
// Flux, or plain manifests. This file has the `Target` interface (at the end), and the helpers that all
// targets share.

/** Checks whether the value contains a null at any depth. */
export function hasNull(value: Json): boolean {
  if (value === null) return true
  return typeof value === 'object' && Object.values(value).some(hasNull)
}

/**
 * Builds the Namespace of a release. Without this annotation, Flux deletes a Namespace that is removed from
 * Git, with all its volume claims. The file for an upgrade includes the Namespace too, because it replaces a
 * file whose Namespace may lack the annotation.
 */
export const buildNamespaceObject = ({ namespace }: Pick<Release, 'namespace'>): JsonObject => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name: namespace, annotations: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' } },
})

/** RFC 1123 names as in Kubernetes: labels, or several separated by dots. */
const dnsLabel = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/
const dnsSubdomain = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/
/** Maximum length of a release name (helm pkg/chartutil/validate_name.go). */
const maxNameLength = 53
const maxNamespaceLength = 63

/** Checks whether YAML reads a name without quotes as a number, a boolean or null: `2024`, `1e3`, `true`. */
function isReadAsNonString(name: string): boolean {
  const parsed = dnsLabel.test(name) ? readValues(`name: ${name}`) : null
  return parsed?.ok === true && typeof parsed.values['name'] !== 'string'
}

/**
 * Lists the notes that apply to every tool: invalid names, the user's own chart, the start with 1 etcd
 * member, and values that the chart rejects.
 */
export function listReleaseNotes({ config, catalog, view }: TargetInput): readonly string[] {
  const { name, namespace } = config.release
  const notes: string[] = []
  if (name.length > maxNameLength || !dnsSubdomain.test(name))
    notes.push(
      t`Helm and Kubernetes reject this name: use 1 to ${maxNameLength} lowercase letters, digits, hyphens and dots, with a letter or digit at both ends.`,
    )
  if (namespace.length > maxNamespaceLength || !dnsLabel.test(namespace))
    notes.push(
      t`Kubernetes rejects the namespace: use 1 to ${maxNamespaceLength} lowercase letters, digits and hyphens, with a letter or digit at both ends.`,
    )
  for (const text of new Set([name, namespace]))
    if (isReadAsNonString(text))
      notes.push(t`YAML does not read "${text}" as a string, and the chart writes it without quotes.`)
  const { own: ownChart } = catalog
  if (ownChart)
    notes.push(
      t`The chart is ${ownChart.name} ${ownChart.version}, from your package: set the location where your tools find it.`,
    )
  const members = findNewEtcdMembers(view.manifests, config.release)
  if (members)
    notes.push(
      t`Install with 1 replica first, and with ${members.count} when it is ready: etcd members that start at the same time may form separate clusters.`,
    )
  const [rejection] = view.rejections
  if (rejection)
    notes.push(t`The chart rejects these values, so nothing will be installed: ${rejection.message}`)
  return notes
}

/** The values in the forms that targets need. */
export interface TargetValues {
  /** `values.yaml`, and `secrets.values.yaml` if secrets are separate. */
  readonly files: readonly [TargetFile, ...TargetFile[]]
  /** The content of `values.yaml`, in the order of its text. */
  readonly plain: JsonObject
  /** The content of `secrets.values.yaml`; null if there is no such file. */
  readonly secret: JsonObject | null
  /** All values in one tree, for tools without a second file. */
  readonly whole: JsonObject
}

const formatEmptyValuesComment = (): string => `# ${t`No changes from the chart defaults.`}\n`

const createYamlFile = (name: string, text: string): TargetFile => ({
  name,
  text: text.trim() === '' ? formatEmptyValuesComment() : text,
  language: 'yaml',
})

/**
 * Returns the values, or an empty section if there are none: an upgrade without any values keeps the old ones
 * (helm/helm pkg/action/upgrade.go, `reuseValues`), and not every tool can pass `--reset-values`. An empty
 * map would still count as no values.
 */
export const ensureNonEmptyValues = (values: JsonObject): JsonObject =>
  Object.keys(values).length > 0 ? values : { sync: {} }

/**
 * Returns the values of a config as files and trees, with separate secrets if the input asks for it. For a
 * company's wrapper chart, they are nested below its keys.
 */
export function buildTargetValues(input: TargetInput): TargetValues {
  const values = separateSecrets(input)
  // `catalog.own` is the user's wrapper chart, and `below` has the keys under which it expects vCluster's
  // values.
  const { below: wrapperKeys = [] } = input.catalog.own ?? {}
  if (wrapperKeys.length === 0) return values
  const nest = (tree: JsonObject): JsonObject =>
    wrapperKeys.reduceRight<JsonObject>((inner, key) => ({ [key]: inner }), tree)
  const [first, ...others] = values.files.map((file) => ({
    ...file,
    text: nestValuesText(file.text, wrapperKeys),
  }))
  return {
    ...values,
    files: first ? [first, ...others] : values.files,
    plain: nest(values.plain),
    secret: values.secret && nest(values.secret),
    whole: nest(values.whole),
  }
}

/** Moves a values text below the keys that a company's chart uses. Comments stay in place. */
export function nestValuesText(text: string, wrapperKeys: Path): string {
  let nestedText = text
  for (const key of wrapperKeys.toReversed()) {
    // Dumps `key: null` and drops the value, so that the key is quoted if YAML needs that.
    const keyLine = dumpYaml({ [key]: null }).replace(/ null\n$/, '')
    const indentedText = nestedText.replaceAll(/^(?=.)/gm, '  ')
    nestedText = `${keyLine}\n${indentedText}`
  }
  return nestedText
}

function separateSecrets({ secrets, view }: TargetInput): TargetValues {
  const parsed = readValues(view.valuesYaml)
  // Generated text is always readable; for an unreadable user's text, the view still has the values.
  const whole = parsed.ok ? parsed.values : view.minimal
  const secretPaths = secrets?.omitted.map(({ path }) => path) ?? []
  if (secretPaths.length === 0)
    return { files: [createYamlFile('values.yaml', view.valuesYaml)], plain: whole, secret: null, whole }
  const { plain, secret } = splitSecrets(whole, secretPaths)
  const files = [
    createYamlFile(
      'values.yaml',
      appendPrivateSettingsComment(reviseText(view.valuesYaml, plain), whole, secretPaths),
    ),
    createPrivateFile(secretValuesFile, dumpYaml(secret)),
  ] as const
  return { files, plain, secret, whole }
}

/** The input of a target. */
export interface TargetInput {
  readonly config: Config
  /** Facts for the config's chart minor version; `chartVersion` is the installed one. */
  readonly catalog: Catalog
  readonly view: Pick<View, 'minimal' | 'valuesYaml' | 'manifests' | 'rejections'>
  /** The settings that go into private files; null keeps them in place. */
  readonly secrets: Pick<Redacted, 'omitted'> | null
  readonly options: {
    /**
     * The chart's address in an OCI registry (`oci://host/path/vcluster`); null uses the public chart
     * repository. Flux only.
     */
    readonly ociChart: string | null
  }
}

/** The files of a target, the main one first, and notes to read before use; or why there are none. */
export type TargetResult =
  | { readonly ok: true; readonly files: readonly TargetFile[]; readonly notes: readonly string[] }
  | { readonly ok: false; readonly message: string }

/** How the files in the private folder reach a tool. */
export interface SecretsInstruction {
  readonly title: string
  readonly note: string
  readonly commands?: string
}

/** The files for one virtual cluster, and how they are installed. */
export interface Target {
  readonly title: string
  readonly description: () => string
  readonly files: (input: TargetInput) => TargetResult
  /** The target's folder in the zip of all targets (empty for the top level); null if it is not included. */
  readonly bundleFolder: string | null
  readonly install: InstallCommands | HostlessInstall
  /** What a commit of the files does; null if they are not meant for Git. */
  readonly commit: 'nothing' | 'may-install' | 'installs' | null
  /**
   * Adapts the usual instruction, which is to keep the private folder out of Git; null if the target needs no
   * other.
   */
  readonly secrets: ((defaultInstruction: SecretsInstruction) => SecretsInstruction) | null
  /** How the licence arrives. With `login-or-secret`, a login is enough unless the values name a Secret. */
  readonly licence: 'secret' | 'login' | 'login-or-secret' | 'provided'
  /**
   * Where its install command reads the values: on standard input, or only in a file. Unset if its own files
   * contain them.
   */
  readonly valuesSource?: 'input' | 'file'
  /** Set if it can also deploy workloads into the virtual cluster. */
  readonly deployInto?: DeployIntoWriter
  /** Its commands run the Helm CLI. */
  readonly runsHelm?: true
  /** Its files can name a chart in an OCI registry of the user's choice. */
  readonly hasOciOption?: true
  /** The files have the values in base64, so the user could not replace a placeholder for a secret. */
  readonly encodesValues?: true
}

/** Returns how a target installs without a host cluster (Standalone, Docker); null for all other targets. */
export const getHostlessInstall = ({ install }: Pick<Target, 'install'>): HostlessInstall | null =>
  'deploymentMode' in install ? install : null

/** Formats several objects as one file, each after a document marker. */
export const formatYamlDocuments = (objects: readonly JsonObject[]): string =>
  objects.map((object) => `---\n${dumpYaml(object)}`).join('')
