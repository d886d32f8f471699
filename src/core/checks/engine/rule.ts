import type { Catalog } from '../../chart/catalog/catalog.ts'
import type { validateValues } from '../../chart/catalog/validate.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import type { UpgradeWorkaround } from '../../cluster/changes/remedy-steps.ts'
import type { ChangeAnalysis } from '../../cluster/changes/effects.ts'
import type { Severity } from '../../cluster/topology/severity.ts'
import type { Topology } from '../../cluster/topology/topology.ts'
import type { DeploymentMode } from '../../cluster/topology/without-host.ts'
import type { StatedClusterFacts, OptionalFactId, ConfigPatch, Release } from '../../config.ts'
import type { HostFacts } from '../../cluster/host/host-facts.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import type { ScalarSpellingFinder } from '../../text/values/scalar-spelling.ts'
import type { KubernetesTypeProblemFinder } from '../language/rejected-values.ts'
import type { RequiredHostObject } from '../../cluster/needs/check.ts'
import type { ValueToFill } from '../values-to-fill.ts'
import type { ShortForm } from './short-forms.ts'
import type { RuleId } from './rule-ids.ts'
import type { OutageScope } from '../../cluster/failures/outage.ts'
import type { InstallationModel } from '../../cluster/failures/installation.ts'

// The types of the rule engine. The caller collects a `RuleInput`, which `runRules` extends to a
// `RuleContext`. Each `Rule` checks that context and returns a `RawFinding` for each violation, often with a
// `Fix`. `runRules` then adds the rule's ID, severity and texts, which makes it a `Finding`.

/** One check of a configuration, such as "etcd has an even number of members". */
export interface Rule {
  /**
   * The permanent ID, in kebab-case: `etcd-replicas-even`. Links and CI pipelines refer to it, so it must not
   * change.
   */
  readonly id: string
  readonly severity: Severity | ((context: RuleContext) => Severity)
  /** The fault in a few words: `Even number of etcd members`. */
  readonly title: string
  /** Explains the consequence of the fault and the reason for it, in our own words. */
  readonly why: string
  /** Public sources: URLs, or `repository path@tag`. */
  readonly docs: readonly string[]
  /** The default for its errors, and for its warnings if `severity` is `warning`. */
  readonly stops?: NonNullable<RawFinding['stops']>
  /** The team that added the rule; missing for built-in rules. */
  readonly teamName?: string
  readonly traits?: RuleTraits
  /** Returns the violations of the rule, or an empty list. */
  check(context: RuleContext): readonly RawFinding[]
  /**
   * Inputs that the rule reports (`bad`) and does not report (`good`). They are tested, and shown by
   * `explain`.
   */
  readonly examples: { readonly bad: readonly RuleExample[]; readonly good: readonly RuleExample[] }

  // The following fields limit where the rule applies. Where it does not apply, it reports nothing.

  /** The chart versions that the rule applies to. Default: all. */
  readonly versions?: VersionRange
  /**
   * The modes without a host cluster (Standalone, Docker) in which the rule also runs. Default: none, as most
   * rules are about pods.
   */
  readonly alsoInDeploymentModes?: readonly DeploymentMode[]
  /** The rule runs only if these facts about the host cluster are known. */
  readonly requiredHostFacts?: readonly (keyof HostFacts)[]
  /**
   * Set if the rule judges the backing store or its storage class. The rule then does not apply to a virtual
   * cluster that vCluster Platform creates without values. Such a cluster gets its store from a template that
   * we cannot see.
   */
  readonly isSkippedIfPlatformChoosesStore?: true
  /**
   * Set if the rule must know which backing store or distribution is used. Its findings are then hidden if
   * the values enable several.
   */
  readonly hiddenIfSeveralEnabled?: 'backing-stores' | 'distributions'
  /**
   * The rule applies only after the user has changed one of these settings, so that a new configuration has
   * no findings.
   */
  readonly onlyIfSetByUser?: readonly Path[]

  // The following fields keep several rules from reporting the same fault.

  /**
   * If this rule has a finding, all findings of the listed rules are hidden, whichever settings they are
   * about.
   */
  readonly hidesAllFindingsOf?: readonly RuleId[]
  /**
   * This rule explains the fault better than the listed rules, so their findings about the same setting are
   * hidden.
   */
  readonly hidesSameSettingFindingsOf?: readonly RuleId[]
  /**
   * The listed rules only guess what this rule can tell from its `requiredHostFacts`. If those facts are
   * known, the listed rules do not run.
   */
  readonly replacedGuessingRuleIds?: readonly RuleId[]

  /**
   * Normally, each fix is simulated to see whether it would harm a running virtual cluster. Set this if the
   * fixes can at most restart pods. It saves a render, which matters for a rule that even the chart defaults
   * violate.
   */
  readonly skipsFixSimulation?: true
  /** A fix is offered only if all rules, run on its result, report no new error or warning. */
  readonly offersOnlyCleanFixes?: true
}

/** What code outside the engine must know about a rule. Findings carry a copy, because rules load late. */
interface RuleTraits {
  /** Its notes state a fact about valid values, which the page shows at the field or in the runbook. */
  readonly isOnlyFact?: true
  /** `lint` has no such places, so it prints these notes always, or if the file has the setting. */
  readonly isPrinted?: 'always' | 'if-written'
  /** The editor finds the same violation of a schema in the text, at its exact position. */
  readonly isSchemaViolation?: true
  /** The message names the field and the object before its first colon. */
  readonly startsWithField?: true
  /** For a file in the format before 0.20, its errors concern only the converted values. */
  readonly judgesConvertedValues?: true
  /** A network policy drops this traffic, so programs see only a timeout. */
  readonly causesTimeouts?: true
  /** Its findings depend on the chart version. With an assumed one, they say so, and are not errors. */
  readonly restsOnChartVersion?: true
  /** It would count running pods twice, so a plan judges the host's limits by its effects instead. */
  readonly assumesNewInstallation?: true
  /** A plan adds no step for it: at all, or for a version that runs only briefly on the way. */
  readonly needsNoPlanStep?: 'ever' | 'on-the-way'
  /** A plan also reports it for the versions on the way. */
  readonly isReportedOnTheWay?: true
  /** Its fix only keeps what worked in earlier versions, so a plan applies it even for a warning. */
  readonly isVersionBug?: true
}

/**
 * A range of minor chart versions, such as `0.24`. Both ends are included, and a missing end means no limit.
 */
interface VersionRange {
  readonly from?: string
  readonly to?: string
}

/** A configuration on which a rule is tested. Omitted fields have the defaults of a new configuration. */
export interface RuleExample {
  readonly overrides?: JsonObject
  /** The text of the values file, if the rule reads its comments. */
  readonly text?: string
  /** A chart version such as `0.24`. Without it, the example applies to every version in the rule's range. */
  readonly chart?: string
  /** A patch release of `chart`, where that matters. */
  readonly version?: string
  readonly release?: Partial<Release>
  readonly cluster?: Partial<StatedClusterFacts>
  readonly host?: Partial<HostFacts>
  /** The date, if the example does not hold on the day on which the support dates were collected. */
  readonly today?: string
}

/** One violation of a rule, as the rule's `check` returns it. */
export interface RawFinding {
  /** The settings that cause the violation, the main one first. Empty if it is about a `configField`. */
  readonly paths: readonly Path[]
  /**
   * What the finding is about, if its paths cannot tell: a flag, a gate, a defect, or several permissions.
   * It identifies the finding across a change, and is never shown.
   */
  readonly subject?: string | readonly string[]
  /**
   * The form field that ends the fault, if that is not the field of the main setting. The path may end in the
   * `partName` of a lens.
   */
  readonly fieldPath?: Path
  /** The form field at which the finding is shown, if it is not about the values. */
  readonly configField?: ConfigField
  /**
   * A fact that the user has not stated, such as the number of nodes. It decides whether this really is a
   * fault.
   */
  readonly missingFact?: OptionalFactId
  /** A note appears only in the list of findings, unless it advises against the value of its field. */
  readonly isShownAtField?: true
  /** Replaces the severity of the rule. */
  readonly severity?: Severity
  /**
   * What certainly stops because of this fault; not what may stop, depending on something that we cannot see.
   * The default is `nothing`, also for an error. `its-pod` means that the pod of the main setting is rejected
   * or blocked, for which `findPodOutageScope` gives the scope.
   */
  readonly stops?: OutageScope | 'its-pod' | 'nothing'
  /** The finding is dropped once the user confirms the host check with this ID. */
  readonly clearedByCheckId?: string
  /** Replaces the title of the rule where that would be wrong. */
  readonly title?: string
  /**
   * One or two sentences that add to the title, with the component and the actual values:
   * `1Gi is too small for etcd: use 2Gi or more.`
   */
  readonly message: string
  /** Set if the fault has the same cause for several components: the message that names them all. */
  readonly sharedMessage?: string
  readonly fix?: Fix
  readonly alternatives?: readonly Fix[]
  /** The section of the runbook that finds out what the finding leaves open. The page links to it. */
  readonly runbookSectionId?: 'disks'
  /** Only facts about the host cluster can give a fix. The page has a button that asks for them. */
  readonly leadsToHostCluster?: true
  /** The message says what the change takes on a running cluster, so it needs no general caution. */
  readonly namesWayOut?: true
  /** What to do if a plain upgrade cannot make the change. Set only in the web page. */
  readonly upgradeWorkaround?: UpgradeWorkaround
}

/** A violation together with the ID, severity and texts of the rule that found it. */
export interface Finding
  extends RawFinding, Pick<Rule, 'why' | 'docs' | 'teamName' | 'traits' | 'hiddenIfSeveralEnabled'> {
  /** The ID of the rule. */
  readonly rule: string
  readonly severity: Severity
  readonly title: string

  // These fields are added for each finding.

  /** The user's team has forbidden accepting the findings of this rule. */
  readonly isEnforcedByTeam?: boolean
  /**
   * This warning would have the severity `info`, or disappear, if the purpose were development. Set only in
   * the web page.
   */
  readonly dependsOnPurpose?: true
  /**
   * The finding only reports a value that the user has yet to fill in, which is not a fault of the
   * configuration.
   */
  readonly isValueToFill?: boolean
  /** If the web page has merged the findings of several components, the paths of each. */
  readonly pathsPerComponent?: readonly (readonly Path[])[]
  /** The 1-based position of a finding that `paths` cannot locate. */
  readonly filePosition?: { readonly line: number; readonly column: number; readonly file?: string }
}

/**
 * A change that resolves a finding. A `safe` fix is applied with one click: it loses no input, invents none,
 * and does not harm a running virtual cluster. A `confirm` fix is shown as a diff first.
 */
export interface Fix {
  readonly kind: 'safe' | 'confirm'
  /** The label of the button: `Use 3 replicas`. */
  readonly title: string
  /** The label next to the form field that the fix changes: `Use 3`. */
  readonly shortTitle?: string
  /** A risk that the diff does not show. The page then asks first, even if the fix only adds something. */
  readonly caution?: string | undefined
  /** For a fix that only this risk keeps from being safe: its new lines, to add by hand. */
  readonly linesToAdd?: string
  readonly patch: ConfigPatch
}

/** A field of the configuration outside the values: chart version, release or host cluster. */
export type ConfigField =
  | 'chart'
  | 'release.name'
  | 'release.namespace'
  | 'cluster.intent'
  | 'cluster.platform'
  | 'cluster.kubeVersion'
  | 'cluster.nodes'
  | 'cluster.zones'
  | 'cluster.licence'

export type AssumedInput = 'name' | 'purpose' | 'chart'

/** The configuration to check, and what the caller knows about its environment. */
export interface RuleInput {
  // The values, and what is known about the file that contains them.

  /** The effective values: the chart defaults merged with the overrides. */
  readonly values: JsonObject
  /** The values that the user set, normally without those that repeat a chart default. */
  readonly overrides: JsonObject
  /**
   * All values that the user set, including those that repeat a chart default. If this is missing, use
   * `overrides`.
   */
  readonly overridesAsWritten?: JsonObject
  /** Looks up a scalar as the user spelt it in the file, such as `1.10` for the number 1.1. */
  readonly findScalarSpelling?: ScalarSpellingFinder
  /**
   * The values that a "TO FILL IN" comment in the file asks for. Values that another setting requires anyway
   * are not listed.
   */
  readonly valuesMarkedToFill?: readonly ValueToFill[]
  /**
   * Settings that may be in a source that we cannot read, such as a Secret. The empty path stands for all
   * settings.
   */
  readonly unreadablePaths?: readonly Path[]
  /** If the values were converted from a chart before 0.20, that chart's distribution, such as `k3s`. */
  readonly convertedFromDistro?: string
  /** Store, workload kind, replicas and data location, as derived from the values. */
  readonly topology: Topology

  // The chart, and what it makes of the values.

  /** The defaults and schema of the chart version. */
  readonly catalog: Catalog
  /** The result of `validateValues(catalog, values)`, if the caller already has it. */
  readonly schemaRejections?: readonly SchemaRejection[]
  /** Missing if the schema rejects the values, or the caller does not render. */
  readonly renderedChart?: RenderedChartSummary
  /**
   * Renders the chart again with other overrides, and returns no objects if it rejects them. Missing if the
   * caller does not render.
   */
  readonly renderObjectsForOverrides?: (overrides: JsonObject) => readonly JsonObject[]
  /** Builds this input for other overrides. Missing if the caller does not render. */
  readonly buildInputForOverrides?: (overrides: JsonObject) => RuleInput
  /** Finds values that Kubernetes rejects. Missing if its schemas are not loaded. */
  readonly findKubernetesRejections?: KubernetesTypeProblemFinder

  // The release, and where it runs.

  /** The name and namespace of the Helm release. */
  readonly release: Release
  /** What the user has stated about the host cluster and the purpose of the virtual cluster. */
  readonly cluster: StatedClusterFacts
  /**
   * The inputs that the user did not state, and that are therefore only assumed. `name` is the release name.
   */
  readonly assumedInputs?: readonly AssumedInput[]
  /** The version that the values are for, if its package is missing and `catalog` stands in. */
  readonly missingChartVersion?: string | undefined
  /** Standalone or Docker, which have no host cluster. Missing if the control plane runs as pods. */
  readonly deploymentMode?: DeploymentMode
  /** Facts about the host cluster, parsed from kubectl output. */
  readonly host?: HostFacts
  /** Whether the user has confirmed a requirement on the host cluster. */
  readonly isCheckConfirmed?: (checkId: string) => boolean
  /** The requirements that the host cluster does not meet, according to the facts in `host`. */
  readonly unmetHostRequirements?: readonly RequiredHostObject[]
  /** The default model of the pods and nodes, if the caller has built it. It has no outage yet. */
  readonly installation?: InstallationModel | null | undefined
  /** Whether vCluster Platform runs the virtual cluster, which then has a licence. */
  readonly hasVclusterPlatform?: boolean
  /**
   * How this configuration differs from the running virtual cluster. Missing for a new installation or
   * without a render.
   */
  readonly changes?: ChangeAnalysis
  /**
   * Renders the release with other overrides, to simulate what a fix would do to a running virtual cluster.
   * It is set whenever one may be running, even if its values are unknown and `changes` is therefore missing.
   */
  readonly renderRelease?: ChangeAnalysis['render']

  // The surroundings of the check.

  /**
   * Returns the objects of a kind that other files in the user's folder define, so that a fix does not add a
   * duplicate.
   */
  readonly findObjectsInFolder?: ((kind: string) => readonly JsonObject[]) | undefined
  /** Today as `2026-12-17`. The default is the day on which the support dates were collected. */
  readonly today?: string
  /** Whether the check runs in the web page, where the chart version is chosen from a list. */
  readonly isInWebPage?: boolean
}

/**
 * The argument of `Rule.check`. A render takes milliseconds, so rules read `renderedChart` where they can,
 * instead of rendering again.
 */
export interface RuleContext extends RuleInput {
  readonly schemaRejections: readonly SchemaRejection[]
  /** For example 36 for chart `0.36`. */
  readonly chartMinor: number
  /**
   * The settings that have a placeholder, such as `${REPLICAS}`, which another tool fills in before Helm
   * runs. In `values`, these settings have their chart defaults.
   */
  readonly placeholderPaths: readonly Path[]
  /** Values such as `ingresses: true`. In `values` and `overrides`, they are the sections that they mean. */
  readonly shortForms: readonly ShortForm[]
  /** Null for a new installation. */
  readonly runningCluster: RunningClusterValues | null
}

/** The running virtual cluster that the user changes. */
export interface RunningClusterValues {
  /** For example 24 for chart `0.24`. */
  readonly chartMinor: number
  /**
   * The running overrides, merged into the defaults of the new chart version. That is safe because the
   * settings that rules compare have the same default in all versions.
   */
  readonly values: JsonObject
  readonly topology: Topology
}

/** A violation of the chart's schema: its kind, a message and, if known, the path of the setting. */
export type SchemaRejection = ReturnType<typeof validateValues>[number]

/** The result of rendering the chart. */
export interface RenderedChartSummary {
  /** The error of the templates; null if the chart renders. */
  readonly rejection: TemplateRejection | null
  /** The rendered objects; empty if the chart does not render. */
  readonly objects: readonly JsonObject[]
  /** The same objects, each with the template file that produced it. */
  readonly manifests?: readonly Manifest[]
  /** The kind of every object, with duplicates. */
  readonly kinds: readonly string[]
}

/** An error of the chart's templates. */
export interface TemplateRejection {
  /**
   * `fail`: the chart rejects the values. `render`: a template cannot process a value. `manifest`: the output
   * is not valid YAML.
   */
  readonly kind: 'fail' | 'render' | 'manifest'
  readonly message: string
  readonly path?: Path
}
