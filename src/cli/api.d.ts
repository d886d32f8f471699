/**
 * The checks of vCluster Wizard as functions. They read only their arguments, write nothing, and give the same results as the command line
 * and the page.
 *
 * Values are an object, or a text of any kind that the command line reads: a values file, a HelmRelease, an Application and others.
 *
 * All functions throw an `Error` for an unknown chart version or another invalid option.
 */

export type Values = string | Readonly<Record<string, unknown>>

/** The release. What is missing comes from the text, or has the default of Helm. */
export interface Release {
  /** Chart version: `0.36`. */
  readonly chart?: string
  readonly name?: string
  readonly namespace?: string
  /** Kubernetes version of the host cluster: `1.35`. */
  readonly kubeVersion?: string
}

/** The rules and defaults of your team: what `vcluster-wizard.yaml` contains. */
export interface WithTeam {
  readonly team?: Values
}

/** The release and its host cluster. Rules that depend on the host cluster need to know it. */
export interface Installation extends Release, WithTeam {
  /** Treat it as `helm upgrade`, not `helm install`. */
  readonly upgrade?: boolean
  /** Without it: production if anything has several replicas, else development. */
  readonly purpose?: 'development' | 'staging' | 'production'
  /** The former name of `purpose`. */
  readonly intent?: 'development' | 'staging' | 'production'
  readonly platform?:
    | 'eks'
    | 'gke'
    | 'aks'
    | 'openshift'
    | 'bare-metal'
    | 'k3s'
    | 'rke2'
    | 'talos'
    | 'kind'
    | 'other'
  /** Nodes that can run the control plane, and their availability zones. */
  readonly nodes?: number
  readonly zones?: number
  readonly licence?: 'none' | 'free' | 'paid'
}

/** Values that cannot be read, or that Helm would reject. */
export interface Rejected {
  readonly ok: false
  /** One line for each reason, with its place: `values:3:5: …`. */
  readonly message: string
}

export interface Rendered {
  readonly ok: true
  /** The Kubernetes objects, each with the template that it comes from. */
  readonly docs: readonly {
    readonly source: string
    readonly object: Readonly<Record<string, unknown>> | null
    /** With `explain`: the settings behind the parts of the object. The longest matching `path` applies. */
    readonly origins?: readonly {
      readonly path: readonly string[]
      readonly settings: readonly (readonly string[])[]
      /** `presence`: the settings only cause this block or object, and the chart writes its content. */
      readonly role: 'value' | 'presence'
      /** Whether the first setting differs from the chart's default. */
      readonly isYours: boolean
    }[]
  }[]
  /** The configuration that vCluster reads. */
  readonly config: string
  readonly configHash: string | null
}

/** Renders the Kubernetes objects that Helm would create. */
export declare function render(
  values: Values,
  options?: Release & { readonly upgrade?: boolean; readonly explain?: boolean },
): Promise<Rendered | Rejected>

export interface Finding {
  /** The ID of its rule: `etcd-replicas-even`. */
  readonly rule: string
  readonly severity: 'error' | 'warning' | 'info'
  readonly title: string
  readonly message: string
  /** The setting; empty if the finding is about something else. */
  readonly path: readonly string[]
  /** The place in the text, from 1; the end is exclusive. */
  readonly line: number
  readonly column: number
  readonly endLine: number
  readonly endColumn: number
  readonly fix: {
    /** Safe fixes lose nothing. Others change the architecture, or remove something. */
    readonly kind: 'safe' | 'confirm'
    readonly title: string
    /** The values file after the fix. */
    readonly values?: string
    /** `values` has `REPLACE-ME` for secrets: do not save it. `kind` is `confirm` then. */
    readonly redacted?: true
    /** With `redacted`: the changes alone, unless they contain a secret. An edit without `value` removes its key. */
    readonly edits?: readonly { readonly path: readonly string[]; readonly value?: unknown }[]
  } | null
}

/** Finds values that Helm, Kubernetes or vCluster will reject, and settings that are risky. Errors come first. */
export declare function lint(values: Values, options?: Installation): Promise<readonly Finding[]>

export interface Plan {
  readonly ok: true
  /** Chart versions of both sides. */
  readonly from: string
  readonly to: string
  /** Values that the texts only refer to. The change may have other effects if this is not empty. */
  readonly missing: readonly string[]
  /** What neither the texts nor the options say about the running release. The commands then have NAME and NAMESPACE. */
  readonly assumed: readonly ('version' | 'name' | 'namespace')[]
  /** If this is not empty, the change is a removal and a new installation, and the plan has no upgrade. */
  readonly identity: readonly {
    readonly field:
      | 'name'
      | 'namespace'
      | 'objectName'
      | 'objectNamespace'
      | 'storageNamespace'
      | 'destination'
    readonly before: string | null
    readonly after: string | null
  }[]
  /** Warnings that the change introduces, at the new chart version or at one on the way. */
  readonly warnings: readonly {
    readonly rule: string
    readonly chart: string
    readonly path: readonly string[] | null
    readonly message: string
  }[]
  readonly effects: readonly {
    readonly effect: string
    readonly severity: 'error' | 'warning' | 'info'
    readonly steps: readonly string[]
  }[]
  readonly changes: readonly {
    readonly group: 'take-back' | 'refused' | 'restarts' | 'at-once'
    readonly path: readonly string[] | null
    readonly before?: unknown
    readonly after?: unknown
    readonly says: readonly string[]
  }[]
  /** What the new values need on the host cluster and the current ones do not, each with a command that only reads. */
  readonly conditions: readonly {
    readonly id: string
    readonly needs: {
      /** The kind of the object: `StorageClass`, `Secret`, `Node`. */
      readonly kind: string
      readonly namespace: string | null
      /** Empty if any object of this kind counts. */
      readonly name: string
      readonly keys?: readonly string[]
      readonly subject?: string
      readonly labels?: readonly (readonly {
        readonly key: string
        readonly operator: string
        readonly values: readonly string[]
      }[])[]
    }
    readonly title: string
    readonly command: string
  }[]
  /** The steps of the change, in order. */
  readonly plan: readonly {
    readonly id: string
    readonly title: string
    /** The change is complete without this step. */
    readonly optional?: true
    readonly commands: readonly string[]
  }[]
}

/** Finds out what a change does to a running virtual cluster, and how to apply it. */
export declare function plan(
  from: Values,
  to: Values,
  options?: Release &
    WithTeam & {
      /** The chart version that runs. Without it, here or in `from`, that of the new values is assumed. */
      readonly fromChart?: string
      /** The chart version of the first installation. */
      readonly created?: string
    },
): Promise<Plan | Rejected>

/** Answers by question: `API`, `Workloads` and others. */
export type Answers = Readonly<Record<string, string>>

/** `always`: rules ensure it. `as placed`: probably. `no`: not assured. */
export type Assurance = 'always' | 'as placed' | 'no'

export interface Outlook {
  readonly ok: true
  readonly verdict: string
  /** Whether the API survives the failure of any one node or zone. */
  readonly outlives: { readonly node: Assurance; readonly zone: Assurance }
  /** Where the pods will probably run. */
  readonly pods: readonly {
    readonly pod: string
    readonly node: string | null
    readonly zone: string | null
  }[]
  /** What happens after the given failure; null if none is given. */
  readonly off: {
    readonly nodes: readonly string[]
    readonly answers: Answers
    readonly toDo: readonly { readonly text: string; readonly command?: string | null }[]
  } | null
  /** What happens after each usual failure. */
  readonly failures: readonly { readonly what: string; readonly answers: Answers }[]
}

/** Finds out what still works after a failure, for how long, and what to do. */
export declare function whatif(
  values: Values,
  options?: Installation & {
    /** Nodes and zones that fail: `['1']`, `['a']`. */
    readonly nodeOff?: readonly string[]
    readonly zoneOff?: readonly string[]
  },
): Promise<Outlook | Rejected>

/** Part of the text, and what it means. */
export interface Sign {
  readonly symptom: string
  readonly means: string
  readonly excerpt: { readonly text: string; readonly line: number }
}

/** A setting, and its place in the values. */
export interface DiagnosedSetting {
  readonly path: readonly string[]
  readonly value: string | null
  /** The chart versions that have it, such as `from 0.24 on`; null if all do. */
  readonly versions: string | null
}

/** A possible cause, and how to repair it. */
export interface Cause {
  readonly title: string
  /** Something else than the message speaks for it. */
  readonly isShown: boolean
  /** It speaks of a virtual cluster, although nothing in the text belongs to one. */
  readonly isAssumed: boolean
  /** Holds only if the object belongs to a virtual cluster, which the text does not prove; null if it holds anyway. */
  readonly condition: { readonly text: string } | null
  /** The setting behind it, and its place in the values. */
  readonly setting: DiagnosedSetting | null
  readonly place: string | null
  /** A command that only reads, and what it shows if this is the cause. */
  readonly check: { readonly command: string; readonly expected: string | null }
  /** What must not be done, because it loses data or access. */
  readonly never: readonly string[]
  /** They end where the text does not prove that a command may change something. */
  readonly steps: readonly {
    readonly text: string
    readonly commands: readonly string[]
    /** A command changes the cluster: run it only after `check` has confirmed the cause. */
    readonly changes: boolean
  }[]
  readonly notes: readonly string[]
}

/** A known message. */
interface Diagnosed extends Sign {
  /** The object that it is about, as far as the text tells. */
  readonly about: {
    readonly name: string | null
    readonly namespace: string | null
    readonly role: 'control-plane' | 'etcd' | 'coredns' | 'workload' | 'other' | 'unknown'
    readonly cluster: string | null
  }
  /** The most likely cause first. */
  readonly answers: readonly [Cause, ...Cause[]]
}

/** What the text says besides. */
interface Besides {
  /** `Control plane of lab: 1 of 1 ready`. */
  readonly state: readonly string[]
  /** What follows from the first message, or has another cause. */
  readonly also: readonly Sign[]
}

/**
 * One of three answers. `unclear`: a known consequence; `unknown`: an unknown message, or none. The output of `next`, added to the text, shows
 * more. `harmless` and `nothing`: the cluster is healthy.
 */
export type Diagnosis =
  | (Diagnosed & Besides & { readonly kind: 'cause'; readonly answer: 'cause' })
  | (Diagnosed & Besides & { readonly kind: 'unclear'; readonly answer: 'unknown'; readonly next: string })
  | (Besides & {
      readonly kind: 'unknown'
      readonly answer: 'unknown'
      readonly next: string
      readonly message: { readonly text: string; readonly line: number; readonly from: string | null } | null
      readonly setting: DiagnosedSetting | null
    })
  | {
      readonly kind: 'harmless'
      readonly answer: 'healthy'
      readonly because: readonly string[]
      readonly seen: readonly Sign[]
    }
  | { readonly kind: 'nothing'; readonly answer: 'healthy'; readonly because: readonly string[] }

/** Finds the cause of an error in pods, events, log lines, or the output of Helm, Argo CD, Flux, vcluster or kubectl. */
export declare function diagnose(
  text: string,
  options?: WithTeam & { readonly values?: Values; readonly name?: string; readonly namespace?: string },
): Promise<Diagnosis>
