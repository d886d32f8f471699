import type { DeploymentMode } from '../../core/cluster/topology/without-host.ts'
import type { Json } from '../../core/text/json.ts'
import type { DefectId } from '../../core/chart/facts/defects.ts'
import type { PrecedenceGroup } from './precedence-groups.ts'

// The format of the tables with which the diagnosis explains logs and command output. A symptom is a known
// error message or state. It has possible causes, and each cause has a command to confirm it and steps to
// repair it.

/**
 * The program that wrote a line. `component` is any program with the log format of Kubernetes' own
 * components, and `unknown` means that the text does not show it.
 */
export type LogSource =
  | 'argo-cd'
  | 'cli'
  | 'component'
  | 'control-plane'
  | 'controller'
  | 'coredns'
  | 'etcd'
  | 'flux'
  | 'helm'
  | 'kubeadm'
  | 'kubectl'
  | 'kubelet'
  | 'node'
  | 'platform'
  | 'scheduler'
  | 'syncer'
  | 'unknown'

/**
 * The component of vCluster to which an object belongs, called its role. The role is `other` if the object
 * does not belong to vCluster, and `unknown` if nothing proves its role.
 */
export type VclusterRole = 'control-plane' | 'etcd' | 'coredns' | 'workload' | 'other' | 'unknown'

/**
 * A known error message or state. Its texts are in English, and are translated where they are shown. Texts
 * and commands may contain these placeholders. The user fills in other words in capitals, such as VOLUME.
 * - `$VC`, `$NS`, `$VERSION`: the name, namespace and chart version of the virtual cluster
 * - `$POD`, `$NODE`, `$STS`, `$PVC`: the affected pod, node, StatefulSet and volume claim
 * - `$MEMBER`: a pod of the control plane or of etcd
 * - `$ETCD`, `$MEMBERS`: the StatefulSet that runs etcd, and the URLs of its members
 * - `$HOST`, `$OBJECT`, `$SETTING`: the hostname, object or setting in the message
 * - `$SIZE`: the size of the volume in the values
 */
export interface Symptom {
  readonly id: string
  /** A line that matches any of these patterns shows the symptom. */
  readonly patterns: readonly RegExp[]
  /**
   * If a log shows several symptoms, the one whose group ranks first is taken as the cause of the others. A
   * group is named after a typical fault, so its name need not describe the symptom.
   */
  readonly rankedAs: PrecedenceGroup
  /**
   * The symptom counts only in lines from these programs. For example, the same timeout has another cause in
   * a log of the control plane than in the vCluster CLI.
   */
  readonly onlyFromSources?: readonly LogSource[]
  /**
   * Set if any Kubernetes cluster can write this message, so that it proves nothing about a virtual cluster.
   */
  readonly alsoOccursWithoutVcluster?: true
  /**
   * Set if the API server of either the host cluster or a virtual one can send this message. The diagnosis
   * then adds a note on which one answered.
   */
  readonly mayComeFromEitherApiServer?: true
  /**
   * Set if many faults produce this message, so that its cause is unknown until other evidence points to one.
   */
  readonly needsEvidenceToPickCause?: true
  /**
   * Set if the symptom counts only when the user's values have the settings that one of its causes requires.
   */
  readonly countsOnlyIfValuesFit?: true
  /**
   * For a message that other programs write too. The symptom counts only if some line matches this pattern.
   */
  readonly requiredContextPattern?: RegExp
  /**
   * Errors that this symptom makes harmless if they come before it in the same output. For example, the
   * message that a backup was stored makes the earlier errors of rclone harmless.
   */
  readonly earlierErrorsToIgnorePattern?: RegExp
  /** The symptom occurs only with Standalone, or only with the Docker driver. */
  readonly onlyInDeploymentMode?: DeploymentMode
  /**
   * Makes `onlyInDeploymentMode` stricter, for a message that other programs write too. The symptom then
   * counts only if the values or other lines prove that the mode is in use.
   */
  readonly needsEvidenceOfMode?: true
  /** If the message repeats for this many seconds, it shows another symptom instead. */
  readonly escalation?: { readonly afterSeconds: number; readonly symptomId: string }
  /** A pattern for a later line which shows that the problem is over. */
  readonly resolvedPattern?: RegExp
  /** In a long log, the symptom is harmless if it makes up less than this share of the lines. */
  readonly harmlessBelowShareOfLines?: number
  /** A sentence that says what the message itself proves. */
  readonly meaning: string
  /** The possible causes, the most frequent first. Harmless symptoms have none. */
  readonly causes?: readonly Cause[]
}

/** A condition on a setting in the values, such as `settingEquals('sync.toHost.services.enabled', false)`. */
export interface SettingCondition {
  readonly path: string
  readonly operator: 'set' | 'unset' | 'is' | 'not' | 'gt' | 'contains'
  /** The operators `set` and `unset` have no expected value. */
  readonly expectedValue?: Json
}

/** A possible cause of a symptom, with the evidence for and against it. */
export interface Cause {
  readonly title: string
  /**
   * The cause is ruled out if the faulty object is known to belong to another component than these. By
   * default, the cause applies to all components of vCluster, but not to `other` objects.
   */
  readonly appliesToComponents?: readonly VclusterRole[]
  /** The cause is possible only in these deployment modes. */
  readonly onlyInDeploymentModes?: readonly DeploymentMode[]
  /** A message from one of these log sources makes this cause more likely. */
  readonly likelyFromSources?: readonly LogSource[]
  /**
   * For a failed DNS lookup of a Service's name: where the lookup must have been made for this cause to
   * apply, inside a cluster or outside.
   */
  readonly dnsLookupOrigin?: 'inside' | 'outside'
  /** A match in the text makes this cause more likely. */
  readonly supportingPatterns?: readonly RegExp[]
  /** Set if a match of `supportingPatterns` should count for more than it does for other causes. */
  readonly supportingPatternStrength?: 'strong' | 'very-strong'
  /** A match of any of these patterns in the text rules the cause out. */
  readonly excludingPatterns?: readonly RegExp[]
  /** The cause is ruled out unless the effective values meet all of these conditions. */
  readonly requiredConditions?: readonly SettingCondition[]
  /**
   * If the values meet all of these conditions, the cause is more likely, but it is also possible without
   * them.
   */
  readonly supportingConditions?: readonly SettingCondition[]
  /**
   * For a message that denies a permission. The cause requires that the chart's RBAC roles grant that
   * permission (`rendered`), or that they lack it (`missing`).
   */
  readonly assumedPermissionState?: 'rendered' | 'missing'
  /**
   * Set if the cause is a wrong chart version, for a message that names a setting. The cause is likely if
   * only some chart versions have that setting. It is ruled out if all versions have the setting, or if none
   * has it.
   */
  readonly isVersionMismatch?: true
  /**
   * The repair commands that change something are shown only if the pasted text matches this regular
   * expression. It is a string, so that placeholders such as `$PVC` can be filled in first.
   */
  readonly proofPatternForRepairCommands?: string
  /**
   * The cause is possible only in chart versions with this defect, and only if `supportingPatterns` match.
   */
  readonly requiredChartDefect?: DefectId
  /** The cause is not possible in versions with this defect. */
  readonly excludingChartDefect?: DefectId
  /**
   * The first releases that fix the bug behind this cause, such as `0.31.0` or `k3s 1.22.2`. Use this for a
   * bug that has no `DefectId`.
   */
  readonly fixedInVersions?: readonly string[]
  /** The first release that has the bug of `fixedInVersions`. */
  readonly firstAffectedVersion?: string
  /** The cause is ruled out if this setting has a value that the message does not contain. */
  readonly quotedSettingPath?: string
  /** Further settings that may be involved. Only those that the values contain count. */
  readonly suspectSettingPaths?: readonly string[]
  /** The ID of the lint rule that finds the same fault in the values. */
  readonly lintRuleId?: string
  /**
   * A read-only command that confirms the cause. The special value `log` stands for the command that shows
   * the log of Standalone or of the Docker driver.
   */
  readonly checkCommand: string
  /** What `checkCommand` shows if this is the cause. */
  readonly outputIfConfirmed?: string
  /** A warning against an action that would lose data or access. */
  readonly warningText?: string
  readonly steps?: readonly RepairStep[]
}

export interface RepairStep {
  readonly text: string
  /** The advice of `admission` replaces this step, if the rejected object is one of the release's own. */
  readonly isFallbackAdvice?: true
  /** The step creates the object in the message, so it is replaced if vCluster creates that object. */
  readonly createsMissingObject?: true
  readonly control?: PolicyControl
  /** Whether the step changes the values file, which must then be applied. */
  readonly editsValuesFile?: boolean
  /** The special value `apply` stands for the command that applies the values file. */
  readonly commands?: readonly string[]
  /** The section of the runbook with the commands of this step. */
  readonly runbook?: 'back-up' | 'restore' | 'lost-namespace' | 'failures' | 'disks'
  /** Takes the commands of the step from one of the runbook's procedures for etcd members. */
  readonly etcdMemberProcedure?: 'replace-one' | 'back-up-one' | 'rejoin'
}

/** A control of the page that makes a change for all of vCluster's own pods. */
export type PolicyControl = 'non-root' | 'read-only-root' | 'labels' | 'registry'
