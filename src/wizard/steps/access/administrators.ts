import { fragmentYaml, get, isObject, type Json, type JsonObject, readFragment } from '../../../core/index.ts'
import type { Lens } from '../../form/step.ts'

const bindingName = 'oidc-administrators'
const apiGroup = 'rbac.authorization.k8s.io'

const newBinding: JsonObject = {
  apiVersion: `${apiGroup}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name: bindingName },
  roleRef: { apiGroup, kind: 'ClusterRole', name: 'cluster-admin' },
}

/** The documents of a text, each with the separator before it. */
const documentsOf = (text: Json | undefined): readonly string[] =>
  typeof text === 'string' && text !== '' ? text.split(/^(?=---)/m) : []

const joined = (documents: readonly string[]): string | undefined => documents.join('') || undefined

/** The binding to cluster-admin in a document; null if it has something else. */
function bindingIn(document: string): JsonObject | null {
  const read = document.includes('cluster-admin') ? readFragment(document) : null
  const object = read?.ok && isObject(read.value) ? read.value : {}
  return object['kind'] === 'ClusterRoleBinding' && get(object, ['roleRef', 'name']) === 'cluster-admin'
    ? object
    : null
}

/** The first group with a prefix that is bound to cluster-admin, other than those of Kubernetes itself. */
function findGroup(documents: readonly string[], prefix: string) {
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
  read: (text) => findGroup(documentsOf(text), prefix)?.name.slice(prefix.length),
  write: (text, group) => {
    const subject = typeof group === 'string' ? [{ apiGroup, kind: 'Group', name: prefix + group }] : []
    const found = findGroup(documentsOf(text), prefix)
    // A binding of our name that has another prefix is replaced.
    const documents = documentsOf(found ? text : withoutAdministrators(text))
    const { index = documents.length, binding = newBinding, subjects = [], at = 0 } = found ?? {}
    const next = subjects.toSpliced(at, 1, ...subject)
    const before = documents[index - 1]
    const separator = before === undefined ? '' : `${before.endsWith('\n') ? '' : '\n'}---\n`
    const written = next.length > 0 ? [`${separator}${fragmentYaml({ ...binding, subjects: next })}\n`] : []
    return joined(documents.toSpliced(index, 1, ...written))
  },
})

/** The manifests without the binding that `administrators` adds. */
export const withoutAdministrators = (text: Json | undefined): Json | undefined =>
  typeof text === 'string'
    ? joined(
        documentsOf(text).filter((one) => get(bindingIn(one) ?? {}, ['metadata', 'name']) !== bindingName),
      )
    : text
