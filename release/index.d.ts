/**
 * The checks of vCluster Wizard as functions. They read only their arguments and the folder `charts`, write
 * nothing, and give the same results as the command line and the page.
 *
 * Values are an object, or a text of any kind that the command line reads: a values file, a HelmRelease, an
 * Application and others.
 *
 * All functions throw an `Error` for an unknown chart version or another invalid option.
 */

export type Values = string | Readonly<Record<string, unknown>>

export interface WithCharts {
  /** A folder with chart packages as `helm pull` saves them, for versions that are not built in. */
  readonly charts?: string
}

/** The Helm release. An omitted option is read from the values text, or else gets its default. */
export interface Release extends WithCharts {
  /** Chart version: `0.36`. */
  readonly chart?: string
  readonly name?: string
  readonly namespace?: string
  /** Kubernetes version of the host cluster: `1.35`. */
  readonly kubeVersion?: string
}

/** The rules and defaults of your team. `team` is the content of `vcluster-wizard.yaml`. */
export interface WithTeam {
  readonly team?: Values
}

/**
 * Single values on top of the others, as with Helm's `--set` and its variants: `['telemetry.enabled=false']`.
 * In `plan`, they change the new values.
 */
export interface WithSingleValues {
  readonly set?: readonly string[]
  readonly setString?: readonly string[]
  readonly setJson?: readonly string[]
  readonly setLiteral?: readonly string[]
}

/** The tool that installs the release. It decides which commands the result contains. */
export interface WithInstaller {
  /** If it is omitted, it is read from the texts. Without a hint there, `plan` assumes Helm. */
  readonly installer?:
    | 'helm'
    | 'vcluster'
    | 'argo-cd'
    | 'flux'
    | 'terraform'
    | 'cluster-api'
    | 'platform'
    | 'standalone'
    | 'docker'
}

/** The release and its host cluster. Some rules need these facts about the host cluster. */
export interface Installation extends Release, WithSingleValues, WithTeam {
  /** Treat it as `helm upgrade`, not `helm install`. */
  readonly upgrade?: boolean
  /** Default: `production` if the control plane or etcd has several replicas, otherwise `development`. */
  readonly purpose?: 'development' | 'staging' | 'production'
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
  /** The number of nodes that can run the control plane, and the number of their availability zones. */
  readonly nodes?: number
  readonly zones?: number
  readonly licence?: 'none' | 'free' | 'paid'
}

export type StartingPoint =
  | 'highly-available'
  | 'small'
  | 'throw-away'
  | 'ha-with-fewer-pods'
  | 'large'
  | 'private-nodes'
  | 'external-database'
  | 'external-etcd'
  | 'existing-volume'
  | 'standalone'
  | 'standalone-ha'
  | 'docker'
  | 'docker-workers'

export interface NewValues {
  /** False if a finding is an error. */
  readonly ok: boolean
  /** The text of the values file, including any secret that you have set. */
  readonly values: string
  /** Errors, warnings, and notes on features that need a licence. */
  readonly findings: readonly Pick<Finding, 'rule' | 'severity' | 'title' | 'message' | 'path'>[]
  /** The values that only you know. The file has a comment for each. */
  readonly valuesToFill: readonly { readonly path: readonly string[]; readonly help: string }[]
}

/** Creates the values file that the page gives. Whatever is omitted has the page's default. */
export declare function init(
  startingPoint?: StartingPoint,
  options?: Pick<Installation, 'chart' | 'charts' | 'name' | 'namespace' | 'platform'> &
    WithSingleValues & {
      readonly store?: 'sqlite' | 'deployed-etcd' | 'embedded-etcd' | 'external-etcd' | 'external-database'
      /** The number of nodes that may fail. */
      readonly failures?: 'none' | 'one' | 'two'
      /** Sets the estimated memory for the next size: 250, 1,000, 2,500 or 5,000 pods. Needs shared nodes. */
      readonly pods?: number
      readonly storageClass?: string
    },
): Promise<NewValues>

/** Values that cannot be read, or that Helm would reject. */
export interface Rejected {
  readonly ok: false
  /** One line for each reason, starting with its position: `values:3:5: …`. */
  readonly message: string
}

export interface Rendered {
  readonly ok: true
  /** The Kubernetes objects, each with the template that it comes from. */
  readonly docs: readonly {
    readonly source: string
    readonly object: Readonly<Record<string, unknown>> | null
    /**
     * With `explain`: the settings that determine each part of the object. For a given field, the longest
     * matching `path` applies.
     */
    readonly origins?: readonly {
      readonly path: readonly string[]
      readonly settings: readonly (readonly string[])[]
      /**
       * `presence`: the settings only determine that this block or object exists. Its content comes from the
       * chart.
       */
      readonly role: 'value' | 'presence'
      /** Whether the first setting differs from the chart's default. */
      readonly isYours: boolean
    }[]
  }[]
  /** The configuration that vCluster reads. */
  readonly config: string
  readonly configHash: string | null
  /** The chart version, if it is taken from the header comment of a download, which may be outdated. */
  readonly headerVersion?: string
}

/** Renders the Kubernetes objects that Helm would create. */
export declare function render(
  values: Values,
  options?: Release &
    WithSingleValues & { readonly upgrade?: boolean; readonly explain?: boolean; readonly trial?: boolean },
): Promise<Rendered | Rejected>

export interface Finding {
  /** The ID of its rule: `etcd-replicas-even`. */
  readonly rule: string
  readonly severity: 'error' | 'warning' | 'info'
  readonly title: string
  readonly message: string
  /** The path of the setting; empty if the finding is not about a setting. */
  readonly path: readonly string[]
  /** The range in the text. Lines and columns start at 1, and the end is exclusive. */
  readonly line: number
  readonly column: number
  readonly endLine: number
  readonly endColumn: number
  /** The chart version, if it is taken from the header comment of a download, which may be outdated. */
  readonly headerVersion?: string
  readonly fix: {
    /** A `safe` fix loses nothing. A `confirm` fix changes the architecture or removes something. */
    readonly kind: 'safe' | 'confirm'
    readonly title: string
    /** The values file after the fix. */
    readonly values?: string
    /** Secrets in `values` are replaced by `REPLACE-ME`, so do not save it. `kind` is then `confirm`. */
    readonly redacted?: true
    /**
     * With `redacted`: the fix as a list of edits, omitted if one would contain a secret. An edit without
     * `value` removes its key.
     */
    readonly edits?: readonly { readonly path: readonly string[]; readonly value?: unknown }[]
  } | null
}

/**
 * Finds values that Helm, Kubernetes or vCluster will reject, and settings that are risky. Errors come first.
 */
export declare function lint(values: Values, options?: Installation): Promise<readonly Finding[]>

interface InstallerField {
  /** Such as `spec.upgrade.force`. */
  readonly field: string
  /** Such as `HelmRelease shop`. */
  readonly object: string
  readonly file: string
  readonly line: number
}

export interface Plan {
  readonly ok: true
  /** The chart versions before and after the change. */
  readonly from: string
  readonly to: string
  /** Those of both versions that are taken from the header comment of a download, which may be outdated. */
  readonly headerVersions?: { readonly from?: string; readonly to?: string }
  /**
   * Notes about values that the texts refer to but do not contain. If there are any, the change may have
   * other effects.
   */
  readonly missing: readonly string[]
  /**
   * Facts about the running release that neither the texts nor the options give. For an unknown name or
   * namespace, the commands contain the placeholder NAME or NAMESPACE. A version counts only with its patch
   * number.
   */
  readonly assumed: readonly ('version' | 'name' | 'namespace')[]
  /**
   * Changes to what identifies the release, such as its name. If there are any, the change is a removal and a
   * new installation, and the plan has no upgrade steps.
   */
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
  /** Whether something changes that is not checked. `installerChanges`, `versionNotChecked` or an effect names it. */
  readonly isUnknown: boolean
  /**
   * For a chart that is newer than the rules: sentences on what is not checked, and links to release notes.
   */
  readonly versionNotChecked?: readonly string[]
  /**
   * The fields of a HelmRelease, Application, `helm_release` or Helmfile that change, or that give the change
   * another effect.
   */
  readonly installerChanges: readonly (InstallerField & {
    /** Short texts for people. A value that might be secret is only called `set` or `changed`. */
    readonly before: string
    readonly after: string
    readonly effect: string | null
    readonly isUnknown: boolean
    readonly says: string
  })[]
  /**
   * The fields of the installer that do not change, and are not checked. `value` is null if it might be
   * secret.
   */
  readonly notChecked: readonly (InstallerField & { readonly value: string | null })[]
  /** Warnings that the change introduces, at the new chart version or at an intermediate one. */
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
  /**
   * New requirements on the host cluster, such as a storage class, each with a read-only command that checks
   * it.
   */
  readonly conditions: readonly {
    readonly id: string
    readonly needs: {
      /** The kind of the object: `StorageClass`, `Secret`, `Node`. */
      readonly kind: string
      readonly namespace: string | null
      /** Empty if any object of this kind meets the requirement. */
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
    /** In the step `no-rebuild`: why etcd cannot be rebuilt. */
    readonly reasons?: readonly string[]
    readonly commands: readonly string[]
  }[]
}

/** Finds out what a change does to a running virtual cluster, and how to apply it. */
export declare function plan(
  from: Values,
  to: Values,
  options?: Release &
    WithSingleValues &
    WithInstaller &
    WithTeam & {
      /**
       * The running chart version. If it is given neither here nor in `from`, the version of the new values
       * is assumed.
       */
      readonly fromChart?: string
      /** The chart version of the first installation. */
      readonly created?: string
      /** If a rebuild of deployed etcd can make the change, `plan` has its steps. Nothing else differs. */
      readonly rebuildEtcd?: boolean
    },
): Promise<Plan | Rejected>

/** The state after a failure, keyed by subject: `API`, `Workloads` and others. */
export type Answers = Readonly<Record<string, string>>

/**
 * Whether the API survives. `always`: scheduling rules ensure it. `as placed`: probably, but no rule keeps
 * the pods where they are. `no`: a failure will or may take it down.
 */
export type Assurance = 'always' | 'as placed' | 'no'

export interface Outlook {
  readonly ok: true
  readonly verdict: string
  /** Why something does not run even without a failure, or else what the verdict has not checked. */
  readonly note?: string
  /** The chart version, if it is taken from the header comment of a download, which may be outdated. */
  readonly headerVersion?: string
  /** Whether the API survives the failure of any one node or zone. */
  readonly outlives: { readonly node: Assurance; readonly zone: Assurance }
  /** If the host facts show where the pods of this release run, what follows from that. */
  readonly running?:
    | {
        readonly pods: readonly { readonly pod: string; readonly node: string | null }[]
        /** For the nodes that you fail, or else for each node with a pod. Without `nodes`, it is down already. */
        readonly outcomes: readonly {
          readonly nodes: readonly string[]
          readonly state: 'works' | 'partly' | 'down' | 'unknown'
          readonly text: string
        }[]
      }
    | undefined
  /** Where the pods will probably run. */
  readonly pods: readonly {
    readonly pod: string
    readonly node: string | null
    readonly zone: string | null
  }[]
  /** What happens after the failure in `nodeOff` and `zoneOff`, or the `drain`; null if none is given. */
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
    /** The node that is drained: `'1'`. It cannot be combined with `nodeOff` and `zoneOff`. */
    readonly drain?: string
    /** The number of other nodes, whose taints keep these pods off, such as control-plane nodes. */
    readonly tainted?: number
  },
): Promise<Outlook | Rejected>

/** A known symptom in the text: its ID, its meaning and the excerpt that shows it. */
export interface Sign {
  readonly symptom: string
  readonly means: string
  readonly excerpt: { readonly text: string; readonly line: number }
}

/** A setting that the diagnosis refers to. */
export interface DiagnosedSetting {
  readonly path: readonly string[]
  readonly value: string | null
  /** The chart versions that have it, such as `from 0.24 on`; null if all do. */
  readonly versions: string | null
}

/** A possible cause, and how to repair it. */
export interface Cause {
  readonly title: string
  /** Evidence other than the message confirms this cause. Otherwise, it is only probable. */
  readonly isShown: boolean
  /** The cause assumes a virtual cluster, although nothing in the text belongs to one. */
  readonly isAssumed: boolean
  /**
   * Set if the cause applies only to objects of a virtual cluster, and the text does not prove that this is
   * one. `text` says so.
   */
  readonly condition: { readonly text: string } | null
  /**
   * The setting behind the cause. `place` is its position in the values, such as `values:3`; null if they do
   * not set it.
   */
  readonly setting: DiagnosedSetting | null
  readonly place: string | null
  /** A read-only command that confirms the cause, and what it shows if this is the cause. */
  readonly check: { readonly command: string; readonly expected: string | null }
  /** What must not be done, because it loses data or access. */
  readonly never: readonly string[]
  /**
   * The repair steps. If the text does not prove that a change is justified, they stop before the first
   * command that makes one.
   */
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
  /** The object that the message is about, as far as the text shows. */
  readonly about: {
    readonly name: string | null
    readonly namespace: string | null
    readonly role: 'control-plane' | 'etcd' | 'coredns' | 'workload' | 'other' | 'unknown'
    readonly cluster: string | null
  }
  /** The most likely cause first. */
  readonly answers: readonly [Cause, ...Cause[]]
}

/** If nothing was recognised: the symptoms from which a user can choose, and the command to run for each. */
interface SymptomChoices {
  readonly symptoms: readonly {
    readonly id: string
    readonly group: string
    readonly title: string
    /** Null if the error itself must be pasted. */
    readonly command: string | null
  }[]
}

/** Other information in the text. */
interface Besides {
  /** Status from tables in the text, such as `Control plane of lab: 1 of 1 ready`. */
  readonly state: readonly string[]
  /** Other symptoms, which follow from the first one or have another cause. */
  readonly also: readonly Sign[]
}

/**
 * `answer` is `cause`, `unknown` or `healthy`, and `kind` refines it:
 * - `unclear`: the message is a known consequence of another fault. `unknown`: the message is not known, or
 *   there is none. In both cases, run the command in `next`, add its output to the text and diagnose again.
 * - `harmless`: the cluster is healthy, although the lines in `seen` look like errors. `nothing`: it is
 *   healthy, with no such lines.
 */
export type Diagnosis =
  | (Diagnosed & Besides & { readonly kind: 'cause'; readonly answer: 'cause' })
  | (Diagnosed & Besides & { readonly kind: 'unclear'; readonly answer: 'unknown'; readonly next: string })
  | (Besides &
      Partial<SymptomChoices> & {
        readonly kind: 'unknown'
        readonly answer: 'unknown'
        readonly next: string
        readonly message: {
          readonly text: string
          readonly line: number
          readonly from: string | null
        } | null
        readonly setting: DiagnosedSetting | null
        /** The text is the complete answer to `render --trial`, without a rejection. */
        readonly isTrialPassed?: true
      })
  | {
      readonly kind: 'harmless'
      readonly answer: 'healthy'
      readonly because: readonly string[]
      readonly notChecked?: UncheckedHealth
      readonly seen: readonly Sign[]
    }
  | (Partial<SymptomChoices> & {
      readonly kind: 'nothing'
      readonly answer: 'healthy'
      readonly because: readonly string[]
      readonly notChecked?: UncheckedHealth
    })

/** What a healthy text does not show, such as the nodes, and the command that does. */
export interface UncheckedHealth {
  readonly text: string
  readonly command: string
}

/**
 * Finds the cause of an error in pods, events, log lines, or the output of Helm, Argo CD, Flux, vcluster or
 * kubectl.
 */
export declare function diagnose(
  text: string,
  options?: WithInstaller &
    WithCharts &
    WithTeam &
    Pick<Release, 'chart'> & {
      readonly values?: Values
      readonly name?: string
      readonly namespace?: string
    },
): Promise<Diagnosis>
