import { fragmentYaml, get, isObject, type Json, type JsonObject, parseYaml } from '../../../core/index.ts'
import type { Lens } from '../../form/step.ts'
import { itemsOf, joinItems } from '../../set-ups/items.ts'
import type { Item } from '../../set-ups/set-up.ts'

const bindingName = 'oidc-administrators'
const apiGroup = 'rbac.authorization.k8s.io'

const newBinding: JsonObject = {
  apiVersion: `${apiGroup}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name: bindingName },
  roleRef: { apiGroup, kind: 'ClusterRole', name: 'cluster-admin' },
}

export const initManifests = 'experimental.deploy.vcluster.manifests'

export const administratorsKey = `ClusterRoleBinding/${bindingName}`

/** Whether a manifest is the binding that `administrators` adds. */
export const isAdministratorBinding = ({ key }: Item): boolean => key === administratorsKey

/** The binding to cluster-admin in a document; null if it has something else. */
function bindingIn({ entries: [document] }: Item): JsonObject | null {
  const read = typeof document === 'string' && document.includes('cluster-admin') ? parseYaml(document) : null
  const object = read?.ok && isObject(read.value) ? read.value : {}
  return object['kind'] === 'ClusterRoleBinding' && get(object, ['roleRef', 'name']) === 'cluster-admin'
    ? object
    : null
}

/** The first group with a prefix that is bound to cluster-admin, other than those of Kubernetes itself. */
function findGroup(documents: readonly Item[], prefix: string) {
  return documents
    .flatMap((document, index) => {
      const binding = bindingIn(document)
      const subjects: readonly Json[] = Array.isArray(binding?.['subjects']) ? binding['subjects'] : []
      return subjects.flatMap((subject, at) => {
        const name = isObject(subject) && subject['kind'] === 'Group' ? subject['name'] : null
        const fits = typeof name === 'string' && name.startsWith(prefix) && !name.startsWith('system:')
        return binding && fits ? [{ index, binding, subjects, at, name }] : []
      })
    })
    .at(0)
}

/** The group that manifests bind to cluster-admin, without the prefix that the API server adds. Other documents stay as they are. */
export const administrators = (prefix: string): Lens => ({
  name: `${prefix}administrators`,
  type: 'string',
  read: (text) => findGroup(itemsOf(initManifests, text), prefix)?.name.slice(prefix.length),
  write: (text, group) => {
    const subject = typeof group === 'string' ? [{ apiGroup, kind: 'Group', name: prefix + group }] : []
    const all = itemsOf(initManifests, text)
    const found = findGroup(all, prefix)
    // A binding of our name that has another prefix is replaced.
    const documents = found ? all : all.filter((one) => !isAdministratorBinding(one))
    const { index = documents.length, binding = newBinding, subjects = [], at = 0 } = found ?? {}
    const next = subjects.toSpliced(at, 1, ...subject)
    const entries = next.length > 0 ? [`${fragmentYaml({ ...binding, subjects: next })}\n`] : []
    return joinItems(initManifests, documents.toSpliced(index, 1, { key: '', entries }))
  },
})
