import type { Release } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import type { formatCommandText, ShellOption } from '../../../text/shell/command.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { formatEnsureNamespaceCommand } from '../../../text/shell/ensure-namespace.ts'

// The kubectl commands that install the rendered objects of the chart without Helm.

/** Formats a command: on one line for use in a sentence, or wrapped for a script. */
type CommandFormatter = typeof formatCommandText

/** How a set of objects uses namespaces. */
interface NamespaceUsage {
  /** The namespaced kinds whose objects have no namespace, and get one when they are applied. */
  readonly kindsWithoutNamespace: readonly string[]
  /** Whether an object is in another namespace than the release, or is a namespace itself. */
  readonly hasOtherNamespaces: boolean
}

/** Cluster-scoped kinds of the chart. */
const clusterScopedKinds = new Set(['ClusterRole', 'ClusterRoleBinding', 'Namespace'])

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
    const isNamespaceObject = kind === 'Namespace'
    if (isNamespaceObject) hasOtherNamespaces = true
    const hasNamespace = typeof objectNamespace === 'string' || typeof objectNamespace === 'number'
    if (hasNamespace) {
      if (String(objectNamespace) !== namespace) hasOtherNamespaces = true
    } else if (typeof kind === 'string' && !clusterScopedKinds.has(kind)) {
      kindsWithoutNamespace.push(kind)
    }
  }
  return {
    kindsWithoutNamespace: [...new Set(kindsWithoutNamespace)],
    hasOtherNamespaces,
  }
}

/** Returns the commands that apply rendered objects without Helm. */
export function buildKubectlApplyCommands(
  release: Release,
  objects: readonly JsonObject[],
  fileOptions: readonly ShellOption[],
  formatCommand: CommandFormatter,
): readonly string[] {
  const { kindsWithoutNamespace, hasOtherNamespaces } = inspectNamespaces(objects, release.namespace)
  const namespaceOption: ShellOption = ['--namespace', release.namespace]
  const commands = listCreateNamespaceCommands(release, formatCommand)
  if (!hasOtherNamespaces)
    return [...commands, formatCommand('kubectl apply', ...fileOptions, namespaceOption)]

  // `kubectl apply --namespace` would reject the objects in other namespaces. Without that option, objects
  // that name no namespace go into the namespace of the kubectl context.
  if (kindsWithoutNamespace.length > 0) {
    commands.push(formatCommand('kubectl config set-context', ['--current'], namespaceOption))
  }
  return [...commands, formatCommand('kubectl apply', ...fileOptions)]
}

/** Returns the commands that apply a kustomization, which sets the namespaces itself. */
export function buildKustomizeCommands(release: Release, formatCommand: CommandFormatter): readonly string[] {
  return [
    ...listCreateNamespaceCommands(release, formatCommand),
    formatCommand('kubectl apply', ['--kustomize', '.']),
  ]
}

/** Returns the command that creates the namespace of a new release, and none for an upgrade. */
export function listCreateNamespaceCommands(
  { namespace, isUpgrade }: Release,
  formatCommand: CommandFormatter,
): string[] {
  return isUpgrade ? [] : [formatEnsureNamespaceCommand(namespace, formatCommand)]
}
