import type { Catalog } from './chart/catalog/catalog.ts'
import type { HelmRejection } from './chart/catalog/validate.ts'
import type { ChangeAnalysis } from './cluster/changes/effects.ts'
import type { Manifest } from './chart/render/chart.ts'
import type { AnsweredCheck, HostCheck } from './checks/host-checks.ts'
import type { Config } from './config.ts'
import type { NodeShortage } from './cluster/failures/shortage.ts'
import type { JsonObject } from './text/json.ts'
import type { ValueToFill } from './checks/values-to-fill.ts'
import type { OpenQuestion } from './checks/engine/questions.ts'
import type { Finding } from './checks/engine/rule.ts'
import type { AcceptedFinding } from './checks/team/team-policy.ts'
import { memoizeRecent } from './text/memoize-recent.ts'
import { computeEffectiveValues, minimiseOverrides } from './text/values/coalesce.ts'
import type { Outage } from './cluster/failures/outage.ts'
import type { InstallationModel } from './cluster/failures/installation.ts'
import { deriveTopology, type Topology } from './cluster/topology/topology.ts'

// Defines the view that is derived from a config, and computes the cheap part of it: the merged values.

/** What follows from the values alone, without templates or rules. */
interface ValuesView {
  /** The chart defaults and the overrides, merged as Helm does it. */
  readonly effectiveValues: JsonObject
  /** The overrides without those that equal a default: the content of the values file. */
  readonly minimalOverrides: JsonObject
  readonly topology: Topology
}

/** What questions and actions may read. It has no results of rules, because those do not run for a click. */
export interface FormView extends ValuesView {
  /** Empty if the chart rejects the values. */
  readonly manifests: readonly Manifest[]
  /** The pods on their nodes; null if nothing is rendered. Only `derive` adds the outage. */
  readonly installation: InstallationModel | null
}

/** Everything that the page and the command line show for a config. `derive` computes it. */
export interface DerivedView extends FormView {
  readonly valuesYaml: string
  /** The editor's text is unreadable, but has no finding yet, because the user is still typing. */
  readonly isTextUnfinished?: boolean
  readonly findings: readonly Finding[]
  /** The findings of the rules that the user has muted in the page. */
  readonly mutedFindings: readonly Finding[]
  /** Findings accepted by comments in the values file, or by the team. */
  readonly acceptedFindings: readonly AcceptedFinding[]
  /** The reasons why Helm would refuse to render the values. */
  readonly helmRejections: readonly HelmRejection[]
  /** The requirements on the host cluster that the user has to check, including those already confirmed. */
  readonly manualHostChecks: readonly HostCheck[]
  /** All requirements on the host cluster, each with whether the host cluster is known to meet it. */
  readonly hostCheckResults: readonly AnsweredCheck[]
  /** Questions about unknown facts, which replace the findings that depend on them. */
  readonly openQuestions: readonly OpenQuestion[]
  /** The findings about features that need a licence, as long as nobody has said whether there is one. */
  readonly licenceFindings: readonly Finding[]
  /** Values that only the user knows and that are still missing. The values file has a comment for each. */
  readonly valuesToFill: readonly ValueToFill[]
  /** Effects on the running virtual cluster; null if there is none, or its chart is not loaded yet. */
  readonly runningChanges: ChangeAnalysis | null
  /** Pods that no node of the host cluster can run; null if all of them run, as far as it is known. */
  readonly nodeShortage: NodeShortage | null
  readonly outage: Outage | null
}

/**
 * One action in the form can make several edits, and compares the values before and after each edit. That
 * repeats recent merges, so the last few are cached.
 */
const cachedMergeCount = 4

const mergeWithDefaults = memoizeRecent((defaults: JsonObject, overrides: JsonObject) => {
  const minimalOverrides = minimiseOverrides(defaults, overrides)
  return { effectiveValues: computeEffectiveValues(defaults, minimalOverrides), minimalOverrides }
}, cachedMergeCount)

export function deriveValuesView(config: Config, catalog: Catalog): ValuesView {
  const values = mergeWithDefaults(catalog.defaults, config.overrides)
  return { ...values, topology: deriveTopology(values.effectiveValues, config.chart) }
}

/**
 * Computes only the effective values and the minimal overrides, and leaves the other fields empty. It needs
 * no templates or rules, so the form can be shown before they are loaded. Actions never get this view.
 */
export function deriveValuesOnly(config: Config, catalog: Catalog): DerivedView {
  return {
    ...deriveValuesView(config, catalog),
    valuesYaml: '',
    findings: [],
    mutedFindings: [],
    acceptedFindings: [],
    manifests: [],
    installation: null,
    helmRejections: [],
    manualHostChecks: [],
    hostCheckResults: [],
    openQuestions: [],
    licenceFindings: [],
    valuesToFill: [],
    runningChanges: null,
    nodeShortage: null,
    outage: null,
  }
}
