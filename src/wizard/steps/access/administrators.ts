import {
  asList,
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

/** The setting that holds those manifests as one text. */
export const virtualClusterManifestsPath = 'experimental.deploy.vcluster.manifests'

const bindingName = 'oidc-administrators'
const apiGroup = 'rbac.authorization.k8s.io'

/** Identifies the binding that the wizard adds. The key of a manifest is its kind and name. */
export const administratorBindingKey = `ClusterRoleBinding/${bindingName}`

const bindingWithoutSubjects: JsonObject = {
  apiVersion: `${apiGroup}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name: bindingName },
  roleRef: { apiGroup, kind: 'ClusterRole', name: 'cluster-admin' },
}

/** A group that is bound to cluster-admin, and where that is written. */
interface AdminGroup {
  /** The full name, with its prefix. */
  readonly name: string
  readonly manifest: KeyedItem
  /** The parsed manifest. */
  readonly binding: JsonObject
  /** The position of the group among the subjects of the binding. */
  readonly subjectIndex: number
}

/** Checks by its name whether a manifest is the binding that the wizard adds. */
export const isWizardAdministratorBinding = ({ key }: KeyedItem): boolean => key === administratorBindingKey

/**
 * Lets a field read and write the group that the manifests bind to cluster-admin. The field shows it without
 * `groupsPrefix`, which the API server adds to the groups of a user. Other manifests stay as they are.
 */
export function buildAdministratorsLens(groupsPrefix: string): Lens {
  return {
    // The form has one such field for each prefix, and their names must differ.
    partName: `${groupsPrefix}administrators`,
    type: 'string',
    read: (manifestsText) => {
      const manifests = splitSettingIntoItems(virtualClusterManifestsPath, manifestsText)
      return findAdminGroup(manifests, groupsPrefix)?.name.slice(groupsPrefix.length)
    },
    write: (manifestsText, typedName) => {
      const manifests = splitSettingIntoItems(virtualClusterManifestsPath, manifestsText)
      const oldGroup = findAdminGroup(manifests, groupsPrefix)
      const newSubject =
        typeof typedName === 'string'
          ? {
              apiGroup,
              kind: 'Group',
              name: typedName.startsWith(groupsPrefix) ? typedName : groupsPrefix + typedName,
            }
          : null
      const newManifests = oldGroup
        ? replaceGroup(manifests, oldGroup, newSubject)
        : setWizardBinding(manifests, newSubject)
      return joinItems(virtualClusterManifestsPath, newManifests)
    },
  }
}

/**
 * Finds the first group that has the prefix and is bound to cluster-admin, other than the groups of
 * Kubernetes itself.
 */
function findAdminGroup(manifests: readonly KeyedItem[], groupsPrefix: string): AdminGroup | undefined {
  for (const manifest of manifests) {
    const binding = parseClusterAdminBinding(manifest)
    if (!binding) continue
    for (const [subjectIndex, subject] of asList(binding['subjects']).entries()) {
      const name = readGroupName(subject)
      const isMatch = name !== null && name.startsWith(groupsPrefix) && !name.startsWith('system:')
      if (isMatch) return { name, manifest, binding, subjectIndex }
    }
  }
  return undefined
}

/**
 * Parses a manifest if it is a ClusterRoleBinding to cluster-admin, whatever its name. Otherwise, returns
 * null.
 */
function parseClusterAdminBinding(manifest: KeyedItem): JsonObject | null {
  // A manifest is an item whose `elements` hold a single string, its YAML text.
  const [text] = manifest.elements
  // Searching the text first saves parsing most manifests.
  if (typeof text !== 'string' || !text.includes('cluster-admin')) return null
  const parsedYaml = parseYaml(text)
  if (!parsedYaml.ok || !isObject(parsedYaml.value)) return null
  const object = parsedYaml.value
  const bindsClusterAdmin =
    object['kind'] === 'ClusterRoleBinding' && getAtPath(object, ['roleRef', 'name']) === 'cluster-admin'
  return bindsClusterAdmin ? object : null
}

function readGroupName(subject: Json): string | null {
  if (!isObject(subject) || subject['kind'] !== 'Group') return null
  return typeof subject['name'] === 'string' ? subject['name'] : null
}

/**
 * Replaces a group in its binding, or removes it if `newSubject` is null. A binding that has no subjects left
 * is removed too.
 */
function replaceGroup(
  manifests: readonly KeyedItem[],
  { manifest, binding, subjectIndex }: AdminGroup,
  newSubject: JsonObject | null,
): readonly KeyedItem[] {
  const oldSubjects = asList(binding['subjects'])
  const subjects = newSubject
    ? oldSubjects.with(subjectIndex, newSubject)
    : oldSubjects.toSpliced(subjectIndex, 1)
  if (subjects.length === 0) return manifests.filter((other) => other !== manifest)
  const newManifest = toManifest(manifest.key, { ...binding, subjects })
  return manifests.with(manifests.indexOf(manifest), newManifest)
}

/**
 * Writes the wizard's binding for a subject, or only removes the binding if `subject` is null. The binding
 * may already exist with a group that has another prefix.
 */
function setWizardBinding(manifests: readonly KeyedItem[], subject: JsonObject | null): readonly KeyedItem[] {
  const otherManifests = manifests.filter((manifest) => !isWizardAdministratorBinding(manifest))
  if (!subject) return otherManifests
  return [
    ...otherManifests,
    toManifest(administratorBindingKey, { ...bindingWithoutSubjects, subjects: [subject] }),
  ]
}

function toManifest(key: string, object: JsonObject): KeyedItem {
  return { key, elements: [`${dumpYamlFragment(object)}\n`] }
}
