import gateTable from './kubernetes/feature-gates.json'
import flagTable from './kubernetes/flags.json'

/** The Kubernetes minor versions that have a feature gate or a flag, as numbers: 35 for 1.35. */
export interface Availability {
  /** Missing if the oldest release of the table already has it. */
  readonly first?: number
  /** Missing if the latest release of the table still has it. */
  readonly last?: number
  /** From this version, a component exits unless the gate has the value `lockedTo`. */
  readonly lockedFrom?: number
  readonly lockedTo?: boolean
}

/** The names with the same availability, separated by spaces. */
export interface OptionRow extends Availability {
  readonly names: string
}

/** Feature gates, or the flags of one component. `scripts/kubernetes-options.ts` generates the tables, which name their sources. */
export interface Options {
  /** The table is complete from the oldest to the latest of these minor versions. */
  readonly oldest: number
  readonly latest: number
  readonly byName: ReadonlyMap<string, Availability>
}

const optionsByName = (rows: readonly OptionRow[]): Map<string, Availability> =>
  new Map(rows.flatMap(({ names, ...rest }) => names.split(' ').map((name) => [name, rest] as const)))

/** Most values files have no flags, so a table is unpacked on first use. */
function onDemand<Table extends Omit<Options, 'byName'>>(
  table: Table,
  rowsOf: (table: Table) => readonly OptionRow[],
): () => Options {
  let options: Options | undefined
  return () =>
    (options ??= { oldest: table.oldest, latest: table.latest, byName: optionsByName(rowsOf(table)) })
}

/** All components share their feature gates. The two extra names switch all alpha or beta features. */
export const featureGates = onDemand(gateTable, ({ rows }) => [...rows.all, { names: 'AllAlpha AllBeta' }])

/**
 * Flags of all components, from releases for which the table has no programs. Sources: the programs of 1.20.3 and 1.25.3, and the options in
 * k8s.io/apiserver and k8s.io/component-base v0.35.0 and v0.36.0.
 * @checked 2026-12-25
 */
const otherFlags: readonly OptionRow[] = [
  { last: 23, names: 'address insecure-bind-address insecure-port port' },
  { first: 35, names: 'min-compatibility-version' },
  { first: 36, names: 'tls-curve-preferences' },
]

/** The help of the API server hides these, but it accepts them. Source: kubernetes/kubernetes pull request 130162. */
const cloudFlags: OptionRow = { last: 32, names: 'cloud-config cloud-provider' }

/** Flags without their dashes, by the key of the component in the values. */
export const componentOptions = {
  apiServer: onDemand(flagTable, ({ rows }) => [...otherFlags, cloudFlags, ...rows['kube-apiserver']]),
  controllerManager: onDemand(flagTable, ({ rows }) => [...otherFlags, ...rows['kube-controller-manager']]),
  scheduler: onDemand(flagTable, ({ rows }) => [...otherFlags, ...rows['kube-scheduler']]),
}
