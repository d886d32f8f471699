import type { Catalog } from '../../chart/catalog/catalog.ts'
import type { validateValues } from '../../chart/catalog/validate.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import type { WayForward } from '../../cluster/changes/corrections.ts'
import type { Changes } from '../../cluster/changes/effects.ts'
import type { Severity } from '../../cluster/topology/severity.ts'
import type { Topology } from '../../cluster/topology/topology.ts'
import type { DeploymentMode } from '../../cluster/topology/without-host.ts'
import type { Cluster, Fact, Patch, Release } from '../../config.ts'
import type { HostFacts } from '../../cluster/host/host-facts.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import type { WrittenScalar } from '../../text/values/written.ts'
import type { KubernetesCheck } from '../language/rejected-values.ts'
import type { HostNeed } from '../../cluster/needs/check.ts'
import type { ValueToFill } from '../values-to-fill.ts'
import type { RuleId } from './rule-ids.ts'

/** An error of the values schema, as reported by the catalog. */
export type SchemaRejection = ReturnType<typeof validateValues>[number]

/** The result of rendering the chart. */
export interface Rendering {
  /** The error of the templates; null if the chart renders. */
  readonly rejection: TemplateRejection | null
  /** The kind of every rendered object, with duplicates. */
  readonly kinds: readonly string[]
  /** The objects with their templates. */
  readonly manifests?: readonly Manifest[]
  /** The rendered objects; empty if the chart does not render. */
  readonly objects: readonly JsonObject[]
}

/** `fail`: the chart rejects the values. `render`: a template cannot process a value. `manifest`: the output is not valid YAML. */
export interface TemplateRejection {
  readonly kind: 'fail' | 'render' | 'manifest'
  readonly message: string
  readonly path?: Path
}

/** Everything that callers of the rules provide. */
export interface RuleInput {
  /** Chart defaults coalesced with the overrides. */
  readonly values: JsonObject
  /** Values that the user set, to tell them from defaults. */
  readonly overrides: JsonObject
  /** The same including values that repeat a default, if `overrides` omits them. */
  readonly allOverrides?: JsonObject
  readonly release: Release
  readonly cluster: Cluster
  /** Missing if the control plane runs as pods. */
  readonly deploymentMode?: DeploymentMode
  /** Facts that nobody stated: a purpose that follows from the values, and the usual name of the release. */
  readonly assumed?: readonly ('name' | 'purpose')[]
  /** What kubectl printed about the host cluster. */
  readonly host?: HostFacts
  /** The checks of the host cluster that the user has ticked. */
  readonly confirmedChecks?: readonly string[]
  /** Requirements that the host cluster does not meet, according to these facts. */
  readonly missing?: readonly HostNeed[]
  readonly catalog: Catalog
  /** Store, workload kind, replicas and data location, as derived from the values. */
  readonly topology: Topology
  /** Result of `validate(catalog, values)`, if the caller already has it. */
  readonly rejections?: readonly SchemaRejection[]
  /** Finds values as they are in the user's file. */
  readonly written?: WrittenScalar
  /** Missing values for which the file has a comment, and which no other setting needs. */
  readonly marked?: readonly ValueToFill[]
  /** Settings that may be in a source that we cannot read, such as a Secret. The empty path stands for all settings. */
  readonly unseen?: readonly Path[]
  /** The objects of a kind in the other files of the user's folder. */
  readonly objectsBeside?: ((kind: string) => readonly JsonObject[]) | undefined
  /** Today as `2026-12-17`. The default is the day on which the support dates were collected. */
  readonly today?: string
  /** Finds values that Kubernetes rejects. Missing if its schemas are not loaded. */
  readonly kubernetes?: KubernetesCheck
  /** vCluster Platform runs the virtual cluster, so that it has a licence. */
  readonly hasPlatform?: boolean
  /** Whether the rule runs in the web page, where the version is chosen from a list. */
  readonly isPage?: boolean
  /** The distribution of the chart before 0.20 whose values these were. */
  readonly convertedFrom?: string
  /** Changes to the running virtual cluster. Missing for a new installation or without a render. */
  readonly changes?: Changes
  /** Renders the configuration with other overrides. Only if the virtual cluster may run with unknown values: those of the file are assumed. */
  readonly render?: Changes['render']
  /** Missing if the schema rejects the values, or the caller does not render. */
  readonly rendering?: Rendering
  /** The objects that the chart renders with other overrides; empty if it rejects them. Missing if the caller does not render. */
  readonly objectsWith?: (overrides: JsonObject) => readonly JsonObject[]
}

/** The running virtual cluster that the user changes. */
export interface Deployed {
  /** Minor version as a number: 24 for `0.24`. */
  readonly minor: number
  /**
   * Deployed values merged into the defaults of the target version. That is safe because the settings that rules compare have the same
   * default in all versions.
   */
  readonly values: JsonObject
  readonly topology: Topology
}

/** Everything a rule can use. Rules render only through these functions, because each render takes milliseconds. */
export interface RuleContext extends RuleInput {
  readonly rejections: readonly SchemaRejection[]
  /** Minor version as a number: 36 for `0.36`. */
  readonly minor: number
  /** Paths of values that another tool fills in before Helm reads them. The other fields contain the defaults instead. */
  readonly later: readonly Path[]
  /** Null for a new installation. */
  readonly deployed: Deployed | null
}

/** `safe` is applied with one click: it loses no input, invents none, and does not harm a running virtual cluster. `confirm` is shown as a diff first. */
export interface Fix {
  readonly kind: 'safe' | 'confirm'
  /** Button label: `Use 3 replicas`. */
  readonly title: string
  /** The label next to the field that it changes: `Use 3`. */
  readonly short?: string
  readonly patch: Patch
}

/** A field outside the values: chart version, release or host cluster. */
export type ContextField =
  | 'chart'
  | 'release.name'
  | 'release.namespace'
  | 'cluster.intent'
  | 'cluster.platform'
  | 'cluster.kubeVersion'
  | 'cluster.nodes'
  | 'cluster.zones'
  | 'cluster.licence'

/** One violation of a rule. */
export interface Problem {
  /** Paths of the values that cause the problem, the main one first. Empty if it is about `field`. */
  readonly paths: readonly Path[]
  /** The field to show the problem at if it is not about values. */
  readonly field?: ContextField
  /** The unknown fact that decides whether this is a problem. Missing if the fact is known. */
  readonly fact?: Fact
  /** Replaces the severity of the rule. */
  readonly severity?: Severity
  /** Replaces the title of the rule where that would be wrong. */
  readonly title?: string
  /** One or two sentences that add to the title, with the component and the actual values: `1Gi is too small for etcd: use 2Gi or more.` */
  readonly message: string
  readonly fix?: Fix
  readonly alternatives?: readonly Fix[]
  /** Only in the page, whose step Apply shows it. */
  readonly forward?: WayForward
}

/**
 * A test input. Everything that is missing has the default of a new configuration. Without `chart`, it applies to every version in the
 * range of the rule.
 */
export interface Example {
  readonly overrides?: JsonObject
  /** The file with these overrides, if its comments matter. */
  readonly text?: string
  readonly chart?: string
  readonly release?: Partial<Release>
  readonly cluster?: Partial<Cluster>
  readonly host?: Partial<HostFacts>
}

/** Minor versions that a rule applies to, inclusive. A missing end means no limit. */
interface VersionRange {
  readonly from?: string
  readonly to?: string
}

export interface Rule {
  /** What is checked, in kebab-case: `etcd-replicas-even`. Links and CI pipelines refer to it, so it must not change. */
  readonly id: string
  readonly severity: Severity | ((context: RuleContext) => Severity)
  /** All chart versions if it is missing. */
  readonly versions?: VersionRange
  /** Where it applies besides a host cluster. Most rules are about pods, volumes or Services, so Standalone and Docker skip them. */
  readonly deploymentModes?: readonly DeploymentMode[]
  /** It judges the store or its storage class, which an instance of vCluster Platform without values gets from a template. */
  readonly isAboutStore?: true
  /** Hides the finding if several stores or distributions are enabled. */
  readonly needs?: 'store' | 'distro'
  /** Hides the finding until the user changes one of these settings, so that a new configuration has no findings. */
  readonly onlyWith?: readonly Path[]
  /** Rules that have nothing to add to a finding of this one, whatever settings theirs are about. */
  readonly hides?: readonly RuleId[]
  /** Rules whose findings about the same setting are left out, because this one explains the fault better. */
  readonly replaces?: readonly RuleId[]
  /** Facts about the host cluster that the rule needs. Without them, it is skipped. */
  readonly facts?: readonly (keyof HostFacts)[]
  /** Rules that guess what this one knows. They are skipped if its facts are known. */
  readonly settles?: readonly RuleId[]
  /** The fault in a few words: `Even number of etcd members`. */
  readonly title: string
  /** The consequence and its reason, in our own words. */
  readonly why: string
  /** Public sources: URLs, or `repository path@tag`. */
  readonly docs: readonly string[]
  /** Whose rule it is, if a team has added it. */
  readonly team?: string
  check(context: RuleContext): readonly Problem[]
  /** Inputs that the rule reports (`bad`) and does not report (`good`). They are tested, and shown by `explain`. */
  readonly examples: { readonly bad: readonly Example[]; readonly good: readonly Example[] }
}

/** A problem with the texts of its rule. */
export interface Finding extends Problem {
  readonly rule: string
  readonly severity: Severity
  readonly needs?: 'store' | 'distro'
  readonly title: string
  readonly why: string
  readonly docs: readonly string[]
  /** Whose rule it is, if a team has added it. */
  readonly team?: string
  /** The team does not allow to accept it. */
  readonly isBinding?: boolean
  /** For development, it would be no warning. Only the page asks for this. */
  readonly dependsOnPurpose?: true
  /** It says only that a value of the user is still to fill in, which is not a fault of the configuration. */
  readonly isOpen?: boolean
  /** The position, from 1, if the paths do not determine it. */
  readonly place?: { readonly line: number; readonly column: number; readonly file?: string }
}
