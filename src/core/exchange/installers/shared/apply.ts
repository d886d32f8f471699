import type { Release } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import type { formatCommandText, ShellOption } from '../../../text/shell/command.ts'
import { getAtPath } from '../../../text/values/tree.ts'

// The kubectl commands that install the rendered objects of the chart without Helm.

/** How a set of objects uses namespaces. */
interface NamespaceUsage {
  /** The namespaced kinds whose objects have no namespace, and get one when they are applied. */
  readonly kindsWithoutNamespace: readonly string[]
  /** Whether an object is in another namespace than the release, or is a namespace itself. */
  readonly hasOtherNamespaces: boolean
}

/** Cluster-scoped kinds of the chart. */
const clusterKinds = new Set(['ClusterRole', 'ClusterRoleBinding', 'Namespace'])

/**
 * Finds out which namespaces the rendered objects use. A namespace that YAML has read as a number, such as
 * 2024, is compared as a string.
 */
export function inspectNamespaces(objects: readonly JsonObject[], namespace: string): NamespaceUsage {
  const kindsWithoutNamespace: string[] = []
  let hasOtherNamespaces = false
  for (const object of objects) {
    const { kind } = object
    const objectNamespace = getAtPath(object, ['metadata', 'namespace'])
    if (kind === 'Namespace') hasOtherNamespaces = true
    if (typeof objectNamespace === 'string' || typeof objectNamespace === 'number')
      hasOtherNamespaces ||= String(objectNamespace) !== namespace
    else if (typeof kind === 'string' && !clusterKinds.has(kind)) kindsWithoutNamespace.push(kind)
  }
  return {
    kindsWithoutNamespace: [...new Set(kindsWithoutNamespace)],
    hasOtherNamespaces,
  }
}

/**
 * Returns the commands that apply rendered objects without Helm. `kubectl apply --namespace` rejects objects
 * in another namespace. If there are any, objects without a namespace get that of the context.
 */
export function buildKubectlApplyCommands(
  { namespace, isUpgrade }: Release,
  objects: readonly JsonObject[],
  files: readonly ShellOption[],
  formatLine: typeof formatCommandText,
): readonly string[] {
  const { kindsWithoutNamespace, hasOtherNamespaces } = inspectNamespaces(objects, namespace)
  const namespaceOption: ShellOption = ['--namespace', namespace]
  return [
    ...(isUpgrade ? [] : [formatLine('kubectl create namespace', namespace)]),
    ...(hasOtherNamespaces && kindsWithoutNamespace.length > 0
      ? [formatLine('kubectl config set-context', ['--current'], namespaceOption)]
      : []),
    formatLine('kubectl apply', ...files, ...(hasOtherNamespaces ? [] : [namespaceOption])),
  ]
}

/** Returns the commands that apply a kustomization, which sets the namespaces itself. */
export const buildKustomizeCommands = (
  { namespace, isUpgrade }: Release,
  formatLine: typeof formatCommandText,
): readonly string[] => [
  ...(isUpgrade ? [] : [formatLine('kubectl create namespace', namespace)]),
  formatLine('kubectl apply', ['--kustomize', '.']),
]
