import {
  affinityLists,
  asMap,
  type Config,
  dnsLabels,
  equals,
  get,
  isObject,
  type Json,
  type JsonObject,
  listOf,
  minorOf,
  nodeAntiAffinity,
  requiredZones,
  unset,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { editAt, valueAt } from '../../form/conditions.ts'
import type { ChoiceAnswer, QuestionEntry } from '../../form/step.ts'

/** How strictly pods are kept apart: required, so that a pod may stay Pending, or preferred. */
type Strength = 'always' | 'if-possible'

const host = 'kubernetes.io/hostname'
const zone = 'topology.kubernetes.io/zone'

const lists = {
  always: affinityLists.required,
  'if-possible': affinityLists.preferred,
} as const
const strengths = ['always', 'if-possible'] as const
const heaviest = 100

const mapAt = (value: Json | undefined, key: string): JsonObject => asMap(asMap(value)[key])
const hasOnly = (value: Json | undefined, ...keys: readonly string[]): value is JsonObject =>
  isObject(value) &&
  Object.keys(value).length === keys.length &&
  keys.every((key) => Object.hasOwn(value, key))

/** Whether labels select an app, with any release name or, as in vCluster's guide, with none. */
const selectsApp = (labels: Json | undefined, app: Json | undefined): boolean =>
  (hasOnly(labels, 'app', 'release') || hasOnly(labels, 'app')) && labels['app'] === app

/** Whether a term is the one that the wizard writes for an app. */
function isOwnTerm(term: Json | undefined, app: string): boolean {
  if (!hasOnly(term, 'labelSelector', 'topologyKey') || term['topologyKey'] !== host) return false
  const { labelSelector } = term
  if (!hasOnly(labelSelector, 'matchLabels')) return false
  return selectsApp(labelSelector['matchLabels'], app)
}

interface Place {
  readonly strength: Strength
  readonly index: number
}

/** Finds the wizard's term for an app (`vcluster`, `vcluster-etcd`), required terms first. */
function findTerm(affinity: Json | undefined, app: string): Place | null {
  const antiAffinity = mapAt(affinity, 'podAntiAffinity')
  for (const strength of strengths)
    for (const [index, item] of listOf(antiAffinity[lists[strength]]).entries())
      if (isOwnTerm(strength === 'always' ? item : mapAt(item, 'podAffinityTerm'), app))
        return { strength, index }
  return null
}

interface Pods {
  readonly app: string
  readonly release: string
}

function itemOf(strength: Strength, { app, release }: Pods, before: Json | undefined): Json {
  if (strength === 'always') return nodeAntiAffinity({ app, release })
  const { weight } = asMap(before)
  return nodeAntiAffinity({ app, release }, typeof weight === 'number' ? weight : heaviest)
}

function withoutTerm(rules: JsonObject, { strength, index }: Place): JsonObject {
  const key = lists[strength]
  const others = listOf(rules[key]).toSpliced(index, 1)
  return others.length > 0 ? { ...rules, [key]: others } : unset(rules, [key])
}

/** Adds or replaces the wizard's term, which keeps its position if it stays in the same list. */
function withTerm(rules: JsonObject, own: Place | null, pods: Pods, strength: Strength): JsonObject {
  const key = lists[strength]
  const list = listOf(rules[key])
  if (own?.strength === strength)
    return { ...rules, [key]: list.with(own.index, itemOf(strength, pods, list[own.index])) }
  const rest = own ? withoutTerm(rules, own) : rules
  return { ...rest, [key]: [...list, itemOf(strength, pods, undefined)] }
}

/** Adds or changes the wizard's term, or removes it if `strength` is null. Other terms stay unchanged. */
function writeTerm(affinity: Json | undefined, pods: Pods, strength: Strength | null): JsonObject {
  const { podAntiAffinity, ...others } = asMap(affinity)
  const before = asMap(podAntiAffinity)
  const own = findTerm(affinity, pods.app)
  const rules = strength ? withTerm(before, own, pods, strength) : own ? withoutTerm(before, own) : before
  return Object.keys(rules).length > 0 ? { ...others, podAntiAffinity: rules } : others
}

/** The chart adds a preferred anti-affinity for this app if the values set none (etcd-statefulset.yaml). */
const preferring = 'vcluster-etcd'

const answers = {
  always: (): ChoiceAnswer => ({ value: 'always', title: t`Required` }),
  'if-possible': (): ChoiceAnswer => ({ value: 'if-possible', title: t`Preferred` }),
  none: (): ChoiceAnswer => ({ value: 'none', title: t`None` }),
}

interface Workload {
  readonly choice: string
  /** The label `app` of its pods. */
  readonly app: string
  /** Dotted path of the object with affinity and constraints. */
  readonly scheduling: string
  readonly help: string
}

/** The summary lists the anti-affinity of all components together, because a single row would seem to apply to all of them. */
const withOtherComponents = { statedWith: 'anti-affinity' }

/** The answer that an affinity stands for, or null if it has custom rules. */
export function nodeAnswer(affinity: Json | undefined, app: string): string | null {
  const own = findTerm(affinity, app)
  if (own) return own.strength
  const hasRules = isObject(affinity) && Object.keys(affinity).length > 0
  if (app === preferring) return hasRules ? null : 'if-possible'
  return hasRules && isObject(affinity['podAntiAffinity']) ? null : 'none'
}

/**
 * Asks whether pods of a workload can share a node, and stores the answer in one affinity term. "None" is not offered for etcd, because
 * the chart then adds its own.
 */
export function onDifferentNodes({ choice, app, scheduling, help }: Workload): QuestionEntry {
  const path = `${scheduling}.affinity`
  const isPreferred = app === preferring
  return {
    choice,
    paths: [path],
    title: 'Anti-affinity',
    summary: withOtherComponents,
    help,
    answers: () => [answers.always(), answers['if-possible'](), ...(isPreferred ? [] : [answers.none()])],
    read: ({ view }) => nodeAnswer(valueAt(view.effective, path), app),
    write: ({ config, view }, value) => {
      const affinity = valueAt(view.effective, path)
      // The chart already prefers different nodes.
      const isDefault = isPreferred && value === 'if-possible' && isOnlyOurs(affinity, app)
      const strength = value === 'none' || isDefault ? null : (value as Strength)
      const next = writeTerm(affinity, { app, release: config.release.name }, strength)
      return [editAt(path, Object.keys(next).length > 0 ? next : undefined)]
    },
  }
}

/** Whether an affinity contains nothing but the wizard's term. */
const isOnlyOurs = (affinity: Json | undefined, app: string): boolean =>
  Object.keys(writeTerm(affinity, { app, release: '' }, null)).length === 0

/**
 * Setting any affinity for etcd replaces the chart's preferred anti-affinity, so this adds that rule explicitly, unless a required one
 * makes it redundant. Returns undefined if the chart default is enough.
 */
export function keepingEtcdApart(affinity: Json | undefined, release: string): Json | undefined {
  const preferred = writeTerm(undefined, { app: preferring, release }, 'if-possible')
  if (!isObject(affinity) || equals(affinity, preferred)) return undefined
  const path = ['podAntiAffinity', lists['if-possible']]
  const isRedundant =
    findTerm(affinity, preferring)?.strength === 'always' && equals(get(affinity, path), get(preferred, path))
  return isRedundant ? unset(affinity, path) : { ...preferred, ...affinity }
}

const unsatisfiable = { always: 'DoNotSchedule', 'if-possible': 'ScheduleAnyway' } as const

/** Labels that select the pods of a workload. Those of CoreDNS do not include the release name. */
const labelsOf = (app: string | null, { chart, release }: Config): JsonObject =>
  app === null ? dnsLabels(minorOf(chart) ?? Infinity) : { app, release: release.name }

/** Whether a constraint spreads exactly these pods across a topology. */
function spreads(item: Json, topologyKey: string, labels: JsonObject): item is JsonObject {
  if (!isObject(item) || item['topologyKey'] !== topologyKey) return false
  const selected = mapAt(mapAt(item, 'labelSelector'), 'matchLabels')
  return 'app' in labels ? selectsApp(selected, labels['app']) : hasOnly(selected, ...Object.keys(labels))
}

interface Spread {
  readonly choice: string
  /** The label `app`; null for CoreDNS. */
  readonly app: string | null
  /** Dotted path of the constraints. */
  readonly path: string
  readonly over: 'nodes' | 'zones'
  /** With the answer "Required", these fields replace those of the user. */
  readonly required?: JsonObject
  readonly help: string
}

/** Asks how pods of a workload spread across nodes or zones, and stores the answer in one constraint. */
export function spreadOver({ choice, app, path, over, help, required }: Spread): QuestionEntry {
  const topologyKey = over === 'nodes' ? host : zone
  return {
    choice,
    paths: [path],
    title: over === 'nodes' ? 'Anti-affinity' : 'Topology spread',
    ...(over === 'nodes' && { summary: withOtherComponents }),
    help,
    answers: () => [answers.always(), answers['if-possible'](), answers.none()],
    read: ({ config, view }) => {
      const own = listOf(valueAt(view.effective, path)).find((item) =>
        spreads(item, topologyKey, labelsOf(app, config)),
      )
      if (!isObject(own)) return 'none'
      return own['whenUnsatisfiable'] === 'ScheduleAnyway' ? 'if-possible' : 'always'
    },
    write: ({ config, view }, value) => {
      const list = listOf(valueAt(view.effective, path))
      const labels = labelsOf(app, config)
      const index = list.findIndex((item) => spreads(item, topologyKey, labels))
      const before = value === 'always' && required ? required : list[index]
      const hasZones = over === 'zones' && (config.cluster.zones ?? 0) >= requiredZones
      const { minDomains = hasZones ? requiredZones : undefined, ...others } = asMap(before)
      const changed =
        value === 'none'
          ? []
          : [
              {
                maxSkew: 1,
                ...others,
                // Kubernetes accepts `minDomains` only with DoNotSchedule.
                ...(value === 'always' && minDomains !== undefined && { minDomains }),
                topologyKey,
                whenUnsatisfiable: unsatisfiable[value as Strength],
                labelSelector: { matchLabels: labels },
              },
            ]
      // A second constraint for the same pods would overrule the answer.
      const rest = list.filter((item) => !spreads(item, topologyKey, labels))
      const next = rest.toSpliced(
        index < 0 && over === 'zones' ? rest.length : Math.max(index, 0),
        0,
        ...changed,
      )
      // For CoreDNS, an empty list removes the chart's default constraint.
      return [{ op: 'set', path: path.split('.'), value: next }]
    },
  }
}
