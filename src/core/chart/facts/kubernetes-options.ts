import gateTable from './kubernetes/feature-gates.json'
import flagTable from './kubernetes/flags.json'

// Records which options each Kubernetes version has, so that rules can check `extraArgs`. An option is a
// feature gate or a command-line flag.

/** The Kubernetes minor versions that have a feature gate or a flag, as numbers: 35 for 1.35. */
export interface OptionAvailability {
  /** The version that added the option. It is missing if the option is older than the table. */
  readonly first?: number
  /** The last version before the option was removed. It is missing if no version in the table removed it. */
  readonly last?: number
  /** From this version, a component exits unless the gate has the value `lockedTo`. */
  readonly lockedFrom?: number
  readonly lockedTo?: boolean
}

/** A row of a table: options that have the same availability, with their names separated by spaces. */
export interface OptionRow extends OptionAvailability {
  readonly names: string
}

/**
 * Feature gates, or the flags of one component. `scripts/generate/kubernetes-options.ts` generates the
 * tables, which name their sources.
 */
export interface KubernetesOptionTable {
  /** The table covers all Kubernetes minor versions from `oldest` to `latest`. */
  readonly oldest: number
  readonly latest: number
  readonly byName: ReadonlyMap<string, OptionAvailability>
}

function indexOptions(rows: readonly OptionRow[]): Map<string, OptionAvailability> {
  const availabilityByName = new Map<string, OptionAvailability>()
  for (const { names, ...availability } of rows) {
    for (const name of names.split(' ')) availabilityByName.set(name, availability)
  }
  return availabilityByName
}

/**
 * Returns a function that converts a generated JSON file into a table. Most values files have no flags, so
 * the conversion happens on first use.
 */
function createTableLoader<GeneratedJson extends Pick<KubernetesOptionTable, 'oldest' | 'latest'>>(
  generatedJson: GeneratedJson,
  selectRows: (json: GeneratedJson) => readonly OptionRow[],
): () => KubernetesOptionTable {
  let optionTable: KubernetesOptionTable | undefined
  return () => {
    optionTable ??= {
      oldest: generatedJson.oldest,
      latest: generatedJson.latest,
      byName: indexOptions(selectRows(generatedJson)),
    }
    return optionTable
  }
}

/**
 * Returns the feature gates, which all components share. `AllAlpha` and `AllBeta` switch all alpha or beta
 * features.
 */
export const getFeatureGates = createTableLoader(gateTable, ({ rows }) => [
  ...rows.all,
  { names: 'AllAlpha AllBeta' },
])

/**
 * All components share these flags. They are missing from the generated JSON, because they exist only in
 * older or newer versions than it covers. Sources: the binaries of 1.20.3 and 1.25.3, and the options in
 * k8s.io/apiserver and k8s.io/component-base v0.35.0 and v0.36.0.
 * @checked 2026-12-25
 */
const flagsOutsideGeneratedRange: readonly OptionRow[] = [
  { last: 23, names: 'address insecure-bind-address insecure-port port' },
  { first: 35, names: 'min-compatibility-version' },
  { first: 36, names: 'tls-curve-preferences' },
]

/**
 * The help of the API server hides these, but it accepts them. Source: kubernetes/kubernetes pull request
 * 130162.
 */
const hiddenCloudFlags: OptionRow = { last: 32, names: 'cloud-config cloud-provider' }

/**
 * Maps each Kubernetes component, by its key in the values, to a function that returns its flags. The names
 * of the flags have no leading dashes.
 */
export const flagTableLoaders = {
  apiServer: createTableLoader(flagTable, ({ rows }) => [
    ...flagsOutsideGeneratedRange,
    hiddenCloudFlags,
    ...rows['kube-apiserver'],
  ]),
  controllerManager: createTableLoader(flagTable, ({ rows }) => [
    ...flagsOutsideGeneratedRange,
    ...rows['kube-controller-manager'],
  ]),
  scheduler: createTableLoader(flagTable, ({ rows }) => [
    ...flagsOutsideGeneratedRange,
    ...rows['kube-scheduler'],
  ]),
}
