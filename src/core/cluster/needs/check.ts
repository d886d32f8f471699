import { t } from '../../../i18n/index.ts'
import { buildSecretLiteralOption, formatCommandText, type ShellOption } from '../../text/shell/command.ts'

// A host check is something that the values need in the host cluster, such as a storage class or a Secret,
// with the kubectl command that verifies it. This file defines such checks, and builds the common ones.

/** A requirement for the labels of a node, as in the affinity of a pod. */
export interface LabelRequirement {
  readonly key: string
  readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist' | 'Gt' | 'Lt'
  readonly values: readonly string[]
}

/** A selector matches if all of its requirements match. */
type LabelSelector = readonly LabelRequirement[]

/** The object that a check requires, in a form that can be compared with the host cluster's facts. */
export interface RequiredHostObject {
  /**
   * A Kubernetes kind, such as `StorageClass`, `Secret` or `Node`, or one of our own:
   * - A kind with the suffix `List`, such as `StorageClassList`, asks for any object of that kind.
   * - `Registry` and `Chart` are outside the cluster.
   * - `WorkerNodes` asks for nodes with room for all pods.
   * - `Software` is anything else that only the command of the check can confirm.
   */
  readonly kind: string
  /** Null for objects without a namespace. */
  readonly namespace: string | null
  /** Empty if any object of this kind counts. */
  readonly name: string
  /** The keys that a Secret or ConfigMap must have. */
  readonly keys?: readonly string[]
  /** The service account that a RoleBinding must name. */
  readonly subject?: string
  /**
   * For the kind `Node` or a `…List` kind: an object counts only if at least one of these selectors matches
   * its labels.
   */
  readonly labels?: readonly LabelSelector[]
  /** Whether all nodes must match `labels`, not only one node. */
  readonly isForAll?: boolean
  /** How many nodes must match `labels`, if one is not enough. */
  readonly count?: number
  /** If set, `count` is a number of zones: matching nodes in the same zone count once. */
  readonly isByZone?: true
}

/** Commands or a manifest that provide what a check requires. */
interface HostCheckHelp {
  /** What the commands achieve, such as `Install ebs.csi.aws.com`. */
  readonly title?: string
  /** The caption. For commands, it says when they apply, and what to replace in them. */
  readonly label: string
  /** The commands or the manifest. */
  readonly text: string
  /** `commands` are only needed if the check fails, whereas a `preparation` is always needed first. */
  readonly kind: 'manifest' | 'commands' | 'preparation'
  /** For a storage class: why creating it may not be enough. */
  readonly caution?: string
  /** For a Secret: the words in capitals that the user must replace in `text`. */
  readonly placeholders?: readonly string[]
  /** The same help for another kind of host cluster, shown while it is unknown which kind the user has. */
  readonly otherHostVariant?: { readonly label: string; readonly text: string }
}

/** Something that must exist in the host cluster, such as a driver, a class or a Secret. */
export interface HostCheck {
  /**
   * The kind and name of the required object, such as `storageclass/gp3`. It is stored when the user confirms
   * the check.
   */
  readonly id: string
  readonly requiredObject: RequiredHostObject
  readonly title: string
  /**
   * Only for the check of the EBS CSI driver. EKS Auto Mode has its own driver with this name, which the
   * cluster may use instead.
   */
  readonly autoModeDriverName?: string
  /** The command that shows whether the object exists. It changes nothing. */
  readonly command: string
  /** What the command should print, if that is not simply the name of the object. */
  readonly expectedOutput?: string
  /** What users of this platform should know early. Start shows it too. */
  readonly advice?: string
  readonly help?: HostCheckHelp
  /** The rule that gives the same advice. */
  readonly ruleId?: string
}

/**
 * A check with its answer from the host cluster's facts. `isMet` is null if there are no facts, or they do
 * not tell.
 */
export interface AnsweredCheck extends HostCheck {
  readonly isMet: boolean | null
}

/** The check titles for cluster-scoped objects, by kind. */
const titleBuildersByKind = {
  CSIDriver: (name: string) => t`The CSI driver ${name} is installed`,
  IngressClass: (name: string) => t`The ingress class ${name} exists`,
  Namespace: (name: string) => t`The namespace ${name} exists`,
  PriorityClass: (name: string) => t`The priority class ${name} exists`,
  RuntimeClass: (name: string) => t`The runtime class ${name} exists`,
  StorageClass: (name: string) => t`The storage class ${name} exists`,
}

/**
 * Creates a check that is never answered from the host facts. The user runs `kubectl get` with the given
 * arguments instead.
 */
export const buildKubectlGetCheck = (
  name: string,
  title: string,
  ...kubectlGetArguments: readonly (string | ShellOption)[]
): HostCheck => ({
  id: `software/${name}`,
  requiredObject: { kind: 'Software', namespace: null, name },
  title,
  command: formatCommandText('kubectl get', ...kubectlGetArguments),
})

/** Creates a check that a cluster-scoped object exists. */
export function buildClusterObjectCheck(kind: keyof typeof titleBuildersByKind, name: string): HostCheck {
  const id = `${kind.toLowerCase()}/${name}`
  return {
    id,
    requiredObject: { kind, namespace: null, name },
    title: titleBuildersByKind[kind](name),
    command: formatCommandText('kubectl get', id),
  }
}

/**
 * Creates a check that a namespaced object exists, and that it has `keys` if it is a Secret or ConfigMap.
 * `kubectl describe` shows the keys of a Secret, but not their values.
 */
export function buildNamespacedObjectCheck(
  kind: string,
  name: string,
  namespace: string,
  keys: readonly string[] = [],
): HostCheck {
  const kindAndName = `${kind.toLowerCase()}/${name}`
  const namespaceFlag: ShellOption = ['--namespace', namespace]
  if (keys.length === 0) {
    return {
      id: kindAndName,
      requiredObject: { kind, namespace, name },
      title: t`The ${kind} ${name} exists in ${namespace}`,
      command: formatCommandText('kubectl get', kindAndName, namespaceFlag),
    }
  }
  return {
    id: [kindAndName, ...keys].join('/'),
    requiredObject: { kind, namespace, name, keys },
    title: t`The ${kind} ${name} exists in ${namespace} and contains ${keys.join(', ')}`,
    command: formatCommandText('kubectl describe', kindAndName, namespaceFlag),
  }
}

/** Builds the help for an object that the user must always create first, with the given commands. */
export const buildHowToCreateHelp = (
  commands: string,
  placeholders: readonly string[] = [],
): HostCheckHelp => ({
  label: t`How to create it`,
  kind: 'preparation',
  text: commands,
  placeholders,
})

/**
 * Creates a check for a Secret, with the command that creates it. `placeholders` maps each key to sample
 * text: `{ password: 'PASSWORD' }`.
 */
export function buildSecretCheck(
  name: string,
  namespace: string,
  placeholders: Readonly<Record<string, string>>,
): HostCheck {
  const literals = Object.entries(placeholders).map(([key, text]) => buildSecretLiteralOption(key, text))
  return {
    ...buildNamespacedObjectCheck('Secret', name, namespace, Object.keys(placeholders)),
    help: buildHowToCreateHelp(
      formatCommandText('kubectl create secret generic', name, ...literals, ['--namespace', namespace]),
      Object.values(placeholders).filter((word) => word !== ''),
    ),
  }
}

/** Creates a check for a Secret, with the command that creates it from files that are named like its keys. */
export function buildFileSecretCheck(name: string, namespace: string, keys: readonly string[]): HostCheck {
  const files = keys.map((key): ShellOption => ['--from-file', key])
  return {
    ...buildNamespacedObjectCheck('Secret', name, namespace, keys),
    help: buildHowToCreateHelp(
      formatCommandText('kubectl create secret generic', name, ...files, ['--namespace', namespace]),
    ),
  }
}
