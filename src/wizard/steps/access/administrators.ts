import {
  dumpYamlFragment,
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  parseYaml,
} from '../../../core/index.ts'
import type { Lens } from '../../form/step.ts'
import { splitSettingIntoItems, joinItems } from '../../set-ups/items.ts'
import type { KeyedItem } from '../../set-ups/set-up.ts'

// Lets one text field name the OIDC group that administers the virtual cluster. The name is stored in a
// ClusterRoleBinding, among the manifests that vCluster applies inside the virtual cluster.
//
// An `Item` is one manifest: its `key` is `Kind/name`, and `entries` holds its text.

const bindingName = 'oidc-administrators'
const apiGroup = 'rbac.authorization.k8s.io'

const newBinding: JsonObject = {
  apiVersion: `${apiGroup}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name: bindingName },
  roleRef: { apiGroup, kind: 'ClusterRole', name: 'cluster-admin' },
}

export const initManifestsPath = 'experimental.deploy.vcluster.manifests'

export const administratorBindingKey = `ClusterRoleBinding/${bindingName}`

/** Checks whether a manifest is the binding that this field adds. */
export const isAdministratorBinding = ({ key }: KeyedItem): boolean => key === administratorBindingKey

/**
 * Parses a manifest, and returns it if it is a ClusterRoleBinding to cluster-admin. Otherwise, returns null.
 */
function parseAdminBinding({ elements: [document] }: KeyedItem): JsonObject | null {
  const parsedYaml =
    typeof document === 'string' && document.includes('cluster-admin') ? parseYaml(document) : null
  const object = parsedYaml?.ok && isObject(parsedYaml.value) ? parsedYaml.value : {}
  return object['kind'] === 'ClusterRoleBinding' && getAtPath(object, ['roleRef', 'name']) === 'cluster-admin'
    ? object
    : null
}

/**
 * Finds the first group that has `prefix` and is bound to cluster-admin, other than the groups of Kubernetes
 * itself.
 */
function findAdminGroup(documents: readonly KeyedItem[], prefix: string) {
  return documents
    .flatMap((document, documentIndex) => {
      const binding = parseAdminBinding(document)
      const subjects: readonly Json[] = Array.isArray(binding?.['subjects']) ? binding['subjects'] : []
      return subjects.flatMap((subject, subjectIndex) => {
        const name = isObject(subject) && subject['kind'] === 'Group' ? subject['name'] : null
        const isMatch = typeof name === 'string' && name.startsWith(prefix) && !name.startsWith('system:')
        return binding && isMatch ? [{ documentIndex, binding, subjects, subjectIndex, name }] : []
      })
    })
    .at(0)
}

/**
 * Reads and writes the group that the manifests bind to cluster-admin, without the prefix that the API server
 * adds. Other manifests stay as they are.
 */
export const buildAdministratorsLens = (prefix: string): Lens => ({
  partName: `${prefix}administrators`,
  type: 'string',
  read: (text) =>
    findAdminGroup(splitSettingIntoItems(initManifestsPath, text), prefix)?.name.slice(prefix.length),
  write: (text, group) => {
    const groupSubjects = typeof group === 'string' ? [{ apiGroup, kind: 'Group', name: prefix + group }] : []
    const allDocuments = splitSettingIntoItems(initManifestsPath, text)
    const currentGroup = findAdminGroup(allDocuments, prefix)
    // A binding that has our name but a group with another prefix is replaced.
    const documents = currentGroup
      ? allDocuments
      : allDocuments.filter((document) => !isAdministratorBinding(document))
    // Without a current group, a new binding is appended.
    const {
      documentIndex = documents.length,
      binding = newBinding,
      subjects = [],
      subjectIndex = 0,
    } = currentGroup ?? {}
    const newSubjects = subjects.toSpliced(subjectIndex, 1, ...groupSubjects)
    // A binding without subjects is removed.
    const entries =
      newSubjects.length > 0 ? [`${dumpYamlFragment({ ...binding, subjects: newSubjects })}\n`] : []
    // Only `entries` is joined, so the key does not matter.
    return joinItems(initManifestsPath, documents.toSpliced(documentIndex, 1, { key: '', elements: entries }))
  },
})
