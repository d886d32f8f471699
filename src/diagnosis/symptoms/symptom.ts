import type { DeploymentMode } from '../../core/cluster/topology/without-host.ts'
import type { Json } from '../../core/text/json.ts'
import type { DefectId } from '../../core/chart/facts/defects.ts'
import type { SymptomStage } from './stages.ts'

/** Who wrote a line; `unknown` if nothing in the text tells. */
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

/** What an object is to a virtual cluster; `other` for what does not belong to vCluster, `unknown` if nothing proves it. */
export type Role = 'control-plane' | 'etcd' | 'coredns' | 'workload' | 'other' | 'unknown'

/**
 * Texts are English and translated where they are shown. `$NS`, `$VC`, `$POD` and similar words stand for names, also in commands.
 */
export interface Symptom {
  readonly id: string
  readonly stage: SymptomStage
  /** It counts only in lines of these. The same timeout has another cause in a log of the control plane than in the vCluster CLI. */
  readonly by?: readonly LogSource[]
  /** Any Kubernetes cluster writes this message: it proves nothing about a virtual cluster. */
  readonly isGeneral?: true
  /** An API server says it, either that of the host cluster or that of a virtual one. */
  readonly isFromApiServer?: true
  /** Many faults write this message, so its cause is not known until something else speaks for one. */
  readonly isAmbiguous?: true
  /** Any of these shows the symptom. */
  readonly seen: readonly RegExp[]
  /** It shows only together with the values of one of its causes. */
  readonly needsValues?: true
  /** Other programs write the same message, so it counts only if some line of the text matches this. */
  readonly needsLine?: RegExp
  /** Earlier lines of the same output that match this report no failure: the program went on. */
  readonly settles?: RegExp
  /** Only this deployment mode has the symptom. */
  readonly deploymentMode?: DeploymentMode
  /** Others write the same message, so it counts only if the values or other lines show that deployment mode. */
  readonly needsDeploymentMode?: true
  /** If its lines last that long, they show another symptom. */
  readonly after?: { readonly seconds: number; readonly id: string }
  /** A later line that ends it. */
  readonly over?: RegExp
  /** Below this share of the lines of a long log, it is harmless. */
  readonly share?: number
  /** What the message itself proves. */
  readonly means: string
  /** The most frequent first; none for harmless symptoms. */
  readonly causes?: readonly Cause[]
}

/** A setting in the values, and what it is: `['sync.toHost.services.enabled', 'is', false]`. */
export type SettingCondition =
  | readonly [path: string, is: 'set' | 'unset']
  | readonly [path: string, is: 'is' | 'not' | 'gt' | 'contains', value: Json]

export interface Cause {
  readonly title: string
  /** Only for objects with these roles. `other` alone is the advice while the owner is unknown. */
  readonly of?: readonly Role[]
  /** Only for these deployment modes. Other causes are adapted to the mode (`diagnosis/without-host.ts`). */
  readonly deploymentModes?: readonly DeploymentMode[]
  /** A message from one of these log sources makes this cause more likely. */
  readonly by?: readonly LogSource[]
  /** Whether a computer `outside` or something `inside` a cluster asked for a name that exists only inside one. */
  readonly asker?: 'inside' | 'outside'
  /** A match in the text makes this cause more likely. */
  readonly also?: readonly RegExp[]
  /** How much more than usual `also` counts. */
  readonly weight?: number
  /** Any of these in the text rules it out. */
  readonly unless?: readonly RegExp[]
  /** It needs all of these. Values that differ, with their defaults, rule it out. */
  readonly when?: readonly SettingCondition[]
  /** All of these in the values speak for it, but it is possible without them. */
  readonly likelyIf?: readonly SettingCondition[]
  /** It needs the denied permission of the message to be in the rendered roles, or to be missing there. */
  readonly permission?: 'rendered' | 'missing'
  /** It blames a version. That is likely if only some versions have the setting in the message, and ruled out if all or none do. */
  readonly isVersionMismatch?: true
  /** A pattern with names such as `$PVC`. Commands that change something are shown only if the text matches it. */
  readonly proof?: string
  /** It is possible only in versions with this defect, and only if `also` matches. */
  readonly defect?: DefectId
  /** It is not possible in versions with this defect. */
  readonly withoutDefect?: DefectId
  /** The first releases without a fault that is not in the table of defects, such as `0.31.0` or `k3s 1.22.2`. */
  readonly fixedIn?: readonly string[]
  /** The first release with the fault of `fixedIn`. */
  readonly since?: string
  /** Further settings behind it; those that the values contain count. */
  readonly settings?: readonly string[]
  /** The rule that finds the same fault in the values. */
  readonly rule?: string
  /** A command that only reads. `log` stands for the one that shows the log of Standalone or of the Docker driver. */
  readonly check: string
  /** Its output if this is the cause. */
  readonly expected?: string
  /** What loses data or access. */
  readonly never?: string
  readonly steps?: readonly RepairStep[]
}

export interface RepairStep {
  readonly text: string
  /** It changes the values file, which must then be applied. */
  readonly edits?: boolean
  /** `apply` stands for the command that applies the values file. */
  readonly commands?: readonly string[]
  /** The section of the runbook with the commands of this step. */
  readonly runbook?: 'back-up' | 'restore' | 'failures'
  /** Its commands are one of the runbook's procedures for the members of etcd. */
  readonly members?: 'replace-one' | 'back-up-one' | 'rejoin'
}
