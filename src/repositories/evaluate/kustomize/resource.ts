import { Regex } from '../../../core/text/go/regex/regex.ts'
import { limits } from '../../../core/text/values/limits.ts'
import { namePath, namespacePath } from '../read-folder.ts'
import {
  getTraced,
  mapIn,
  mergeTraced,
  setInMap,
  sizeOf,
  stringIn,
  textIn,
  type Traced,
  type TracedMap,
} from '../traced.ts'
import type { Configuration, GroupVersionKind } from './configuration.ts'

/** Kustomize cannot build a folder. The tools then apply nothing of it. */
export class BuildError extends Error {}

/** A name and namespace that an object has or had. References and patches may use any of them. */
interface Identity {
  readonly name: string
  readonly namespace: string
}

/** An object on its way through the folders. */
export interface Resource {
  readonly object: TracedMap
  /** The oldest first. */
  readonly former: readonly Identity[]
  /** What each folder added to the name, the innermost first. */
  readonly prefixes: readonly string[]
  readonly suffixes: readonly string[]
  /** Whether its name will end with a hash of its content. */
  readonly isHashed: boolean
}

/** What a folder has produced so far. */
export interface Build {
  readonly resources: readonly Resource[]
  readonly configuration: Configuration
  /** Whether some objects are unknown, so that a patch may be meant for one of them. */
  readonly isPartial: boolean
}

export const resourceOf = (object: TracedMap, isHashed = false): Resource => ({
  object,
  former: [],
  prefixes: [],
  suffixes: [],
  isHashed,
})

/** The kind of the objects that stand for a Helm chart in `helmCharts`. Kustomize renders the chart instead. */
export const chartKind = 'RenderedHelmChart'

/** Common kinds of Kubernetes without a namespace. Kustomize assumes one for all custom resources. */
const clusterKinds =
  /^(?:Namespace|ClusterRole(?:Binding)?|CustomResourceDefinition|APIService|PersistentVolume|(?:Storage|Priority|Ingress|Runtime)Class|\w+WebhookConfiguration)$/

export const isClusterWide = (object: TracedMap): boolean => clusterKinds.test(stringIn(object, ['kind']))

export const identityOf = (object: TracedMap): Identity => ({
  name: stringIn(object, namePath),
  namespace: isClusterWide(object) ? '' : (textIn(object, namespacePath)?.value ?? 'default'),
})

/** An object that is not larger than a file may be. Each copy of a field into itself can double it. */
export function limited<T extends Traced>(object: T): T {
  if (sizeOf(object) > limits.length) throw new BuildError('an object is larger than 1 MiB')
  return object
}

/** The current name and namespace, and all former ones. */
export const identitiesOf = ({ object, former }: Resource): readonly Identity[] => [
  identityOf(object),
  ...former,
]

/** The resource with a changed object. It is still found under its former name. */
export function changed(resource: Resource, object: TracedMap): Resource {
  if (object === resource.object) return resource
  const [before, after] = [identityOf(resource.object), identityOf(object)]
  const isRenamed = before.name !== after.name || before.namespace !== after.namespace
  return { ...resource, object, former: isRenamed ? [...resource.former, before] : resource.former }
}

/** Group, version and kind: `helm.toolkit.fluxcd.io/v2 HelmRelease`. */
const typeOf = (object: Traced): string => `${stringIn(object, ['apiVersion'])} ${stringIn(object, ['kind'])}`

/** A test for resources, with the name and namespace that it requires, if any. */
export interface Selector extends Readonly<Record<keyof Identity, string | null>> {
  readonly fits: (resource: Resource) => boolean
}

/** Selects the resource that a patch or generated object names. */
export function sameAs(named: TracedMap): Selector {
  const { name, namespace } = identityOf(named)
  const fits = (resource: Resource): boolean =>
    typeOf(resource.object) === typeOf(named) &&
    identitiesOf(resource).some((one) => one.name === name && one.namespace === namespace)
  return { name, namespace, fits }
}

/** The `target` of a patch sees only the first and the current name. The `source` of a replacement has no regular expressions. */
export function selector(target: Traced, use: 'patch' | 'replacement' | 'source'): Selector {
  const literal = (name: string): string | null => {
    const text = textIn(target, [name])?.value ?? null
    return use === 'source' || /^[\w-]*$/.test(text ?? '') ? text : null
  }
  const field = (name: string): ((text: string) => boolean) => {
    const pattern = textIn(target, [name])?.value
    if (pattern === undefined) return () => true
    if (literal(name) !== null) return (text) => text === pattern
    const regex = new Regex(`^(?:${pattern})$`, () => undefined)
    return (text) => text === pattern || regex.matches(text)
  }
  const hasGroup = field('group')
  const hasVersion = field('version')
  const hasKind = field('kind')
  const hasName = field('name')
  const hasNamespace = field('namespace')
  const [hasLabels, hasAnnotations] = [labelTest(target, 'label'), labelTest(target, 'annotation')]
  const fits = (resource: Resource): boolean => {
    const { object } = resource
    const { group, version, kind } = groupVersionKind(object)
    const identities = identitiesOf(resource)
    const ends = use === 'patch' ? identities.slice(0, 2) : identities
    return (
      kind !== chartKind &&
      hasGroup(group) &&
      hasVersion(version) &&
      hasKind(kind) &&
      ends.some((one) => hasName(one.name)) &&
      ends.some((one) => hasNamespace(one.namespace)) &&
      hasLabels(object) &&
      hasAnnotations(object)
    )
  }
  return { name: literal('name'), namespace: literal('namespace'), fits }
}

export function groupVersionKind(object: Traced): GroupVersionKind {
  const api = stringIn(object, ['apiVersion'])
  const slash = api.lastIndexOf('/')
  return {
    group: api.slice(0, Math.max(0, slash)),
    version: api.slice(slash + 1),
    kind: stringIn(object, ['kind']),
  }
}

/** A label selector as text: `tier=prod,!legacy,env in (a, b)`. */
function labelTest(target: Traced, kind: 'label' | 'annotation'): (object: TracedMap) => boolean {
  const wanted = textIn(target, [`${kind}Selector`])?.value
  if (wanted === undefined) return () => true
  const terms = wanted.split(/,(?![^(]*\))/).map((term) => {
    const [, not, key = '', operator, value = ''] =
      /^\s*(!?)\s*([^\s=!]+)\s*(==?|!=|in\b|notin\b)?\s*(.*?)\s*$/.exec(term) ?? []
    const values = value.replace(/^\(|\)$/g, '').split(/\s*,\s*/)
    return {
      key: key.trim(),
      values: operator ? values : null,
      isWanted: !not && !/^(?:!=|notin)$/.test(operator ?? ''),
    }
  })
  return (object) =>
    terms.every(({ key, values, isWanted }) => {
      const found = textIn(object, ['metadata', `${kind}s`, key])
      const exists = getTraced(object, ['metadata', `${kind}s`, key]) !== undefined
      return (exists && (values === null || values.includes(found?.value ?? ''))) === isWanted
    })
}

/** The object with the `labels` and `annotations` of a map. */
export const addToMetadata = (object: TracedMap, from: TracedMap): TracedMap =>
  ['labels', 'annotations'].reduce((result, field) => {
    const added = mapIn(from, [field])
    if (!added) return result
    const before = getTraced(result, ['metadata', field])
    return setInMap(result, ['metadata', field], before?.kind === 'map' ? mergeTraced(before, added) : added)
  }, object)
