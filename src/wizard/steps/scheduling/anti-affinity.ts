import {
  affinityListKeys,
  asMap,
  getCorednsLabels,
  isSameJson,
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  asList,
  parseMinorNumber,
  buildOnePodPerNodeTerm,
  requiredZoneCount,
  unsetAtPath,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type { AnswerOption, QuestionEntry } from '../../form/step.ts'
import type { Config } from '../../../core/config.ts'

// Declares the questions that keep the pods of a component apart: with pod anti-affinity, or with a topology
// spread constraint. Each question edits only the one term or constraint that the wizard writes, and leaves
// the user's other rules alone.

/** How strictly pods are kept apart: required, so that a pod may stay Pending, or preferred. */
type Strength = 'always' | 'if-possible'

const hostnameKey = 'kubernetes.io/hostname'
const zoneKey = 'topology.kubernetes.io/zone'

const listKeyByStrength = {
  always: affinityListKeys.required,
  'if-possible': affinityListKeys.preferred,
} as const
const strengths = ['always', 'if-possible'] as const
const maxWeight = 100

const getChildMap = (value: Json | undefined, key: string): JsonObject => asMap(asMap(value)[key])
const hasExactKeys = (value: Json | undefined, ...keys: readonly string[]): value is JsonObject =>
  isObject(value) &&
  Object.keys(value).length === keys.length &&
  keys.every((key) => Object.hasOwn(value, key))

/** Checks whether labels select an app, with any release name or, as in vCluster's guide, with none. */
const selectsApp = (labels: Json | undefined, app: Json | undefined): boolean =>
  (hasExactKeys(labels, 'app', 'release') || hasExactKeys(labels, 'app')) && labels['app'] === app

/** Checks whether a term is the one that the wizard writes for an app. */
function isWizardTerm(term: Json | undefined, app: string): boolean {
  if (!hasExactKeys(term, 'labelSelector', 'topologyKey') || term['topologyKey'] !== hostnameKey) return false
  const { labelSelector } = term
  if (!hasExactKeys(labelSelector, 'matchLabels')) return false
  return selectsApp(labelSelector['matchLabels'], app)
}

interface TermPosition {
  readonly strength: Strength
  readonly index: number
}

/** Finds the wizard's term for an app (`vcluster`, `vcluster-etcd`), required terms first. */
function findTerm(affinity: Json | undefined, app: string): TermPosition | null {
  const antiAffinity = getChildMap(affinity, 'podAntiAffinity')
  for (const strength of strengths)
    for (const [index, item] of asList(antiAffinity[listKeyByStrength[strength]]).entries())
      if (isWizardTerm(strength === 'always' ? item : getChildMap(item, 'podAffinityTerm'), app))
        return { strength, index }
  return null
}

interface PodLabels {
  readonly app: string
  readonly release: string
}

function buildTerm(strength: Strength, { app, release }: PodLabels, oldTerm: Json | undefined): Json {
  if (strength === 'always') return buildOnePodPerNodeTerm({ app, release })
  const { weight } = asMap(oldTerm)
  return buildOnePodPerNodeTerm({ app, release }, typeof weight === 'number' ? weight : maxWeight)
}

function withoutTerm(rules: JsonObject, { strength, index }: TermPosition): JsonObject {
  const key = listKeyByStrength[strength]
  const otherTerms = asList(rules[key]).toSpliced(index, 1)
  return otherTerms.length > 0 ? { ...rules, [key]: otherTerms } : unsetAtPath(rules, [key])
}

/** Adds or replaces the wizard's term, which keeps its position if it stays in the same list. */
function withTerm(
  rules: JsonObject,
  position: TermPosition | null,
  pods: PodLabels,
  strength: Strength,
): JsonObject {
  const key = listKeyByStrength[strength]
  const list = asList(rules[key])
  if (position?.strength === strength)
    return { ...rules, [key]: list.with(position.index, buildTerm(strength, pods, list[position.index])) }
  const otherRules = position ? withoutTerm(rules, position) : rules
  return { ...otherRules, [key]: [...list, buildTerm(strength, pods, undefined)] }
}

/** Adds or changes the wizard's term, or removes it if `strength` is null. Other terms stay unchanged. */
function writeTerm(affinity: Json | undefined, pods: PodLabels, strength: Strength | null): JsonObject {
  const { podAntiAffinity, ...otherAffinities } = asMap(affinity)
  const position = findTerm(affinity, pods.app)
  let rules = asMap(podAntiAffinity)
  if (strength) rules = withTerm(rules, position, pods, strength)
  else if (position) rules = withoutTerm(rules, position)
  return Object.keys(rules).length > 0 ? { ...otherAffinities, podAntiAffinity: rules } : otherAffinities
}

/** The chart adds a preferred anti-affinity for this app if the values set none (etcd-statefulset.yaml). */
const etcdApp = 'vcluster-etcd'

const answerOptions = {
  always: (): AnswerOption => ({ value: 'always', title: t`Required` }),
  'if-possible': (): AnswerOption => ({ value: 'if-possible', title: t`Preferred` }),
  none: (): AnswerOption => ({ value: 'none', title: t`None` }),
}

interface AntiAffinityOptions {
  /** The ID of the question. */
  readonly choice: string
  /** The label `app` of its pods. */
  readonly app: string
  /** Dotted path of the object with affinity and constraints. */
  readonly scheduling: string
  readonly help: string
}

/**
 * The summary lists the anti-affinity of all components together, because a single row would seem to apply to
 * all of them.
 */
const sharedSummaryRules = { listedWithGroup: 'anti-affinity' }

/** Returns the answer that an affinity stands for, or null if it has custom rules. */
export function readAntiAffinityAnswer(affinity: Json | undefined, app: string): string | null {
  const position = findTerm(affinity, app)
  if (position) return position.strength
  const hasRules = isObject(affinity) && Object.keys(affinity).length > 0
  // Without any affinity, the chart itself prefers different nodes for etcd.
  if (app === etcdApp) return hasRules ? null : 'if-possible'
  return hasRules && isObject(affinity['podAntiAffinity']) ? null : 'none'
}

/**
 * Asks whether pods of a workload can share a node, and stores the answer in one affinity term. "None" is not
 * offered for etcd, because the chart then adds its own.
 */
export function defineAntiAffinityQuestion({
  choice,
  app,
  scheduling,
  help,
}: AntiAffinityOptions): QuestionEntry {
  const path = `${scheduling}.affinity`
  const isPreferredByChart = app === etcdApp
  return {
    questionId: choice,
    paths: [path],
    title: 'Anti-affinity',
    summary: sharedSummaryRules,
    help,
    answers: () => [
      answerOptions.always(),
      answerOptions['if-possible'](),
      ...(isPreferredByChart ? [] : [answerOptions.none()]),
    ],
    read: ({ view }) => readAntiAffinityAnswer(getDottedValue(view.effective, path), app),
    applyAnswer: ({ config, view }, value) => {
      const affinity = getDottedValue(view.effective, path)
      // The chart already prefers different nodes.
      const isDefault = isPreferredByChart && value === 'if-possible' && hasOnlyWizardTerm(affinity, app)
      const strength = value === 'none' || isDefault ? null : (value as Strength)
      const newAffinity = writeTerm(affinity, { app, release: config.release.name }, strength)
      return [buildSetOrUnsetEdit(path, Object.keys(newAffinity).length > 0 ? newAffinity : undefined)]
    },
  }
}

/** Checks whether an affinity contains nothing but the wizard's term. */
function hasOnlyWizardTerm(affinity: Json | undefined, app: string): boolean {
  // The release name does not matter for removing the term.
  const affinityWithoutTerm = writeTerm(affinity, { app, release: '' }, null)
  return Object.keys(affinityWithoutTerm).length === 0
}

/**
 * Setting any affinity for etcd replaces the chart's preferred anti-affinity, so this adds that rule
 * explicitly, unless a required one makes it redundant. Returns undefined if the chart default is enough.
 */
export function withEtcdAntiAffinity(affinity: Json | undefined, release: string): Json | undefined {
  const defaultAffinity = writeTerm(undefined, { app: etcdApp, release }, 'if-possible')
  if (!isObject(affinity) || isSameJson(affinity, defaultAffinity)) return undefined
  const path = ['podAntiAffinity', listKeyByStrength['if-possible']]
  const isRedundant =
    findTerm(affinity, etcdApp)?.strength === 'always' &&
    isSameJson(getAtPath(affinity, path), getAtPath(defaultAffinity, path))
  return isRedundant ? unsetAtPath(affinity, path) : { ...defaultAffinity, ...affinity }
}

const whenUnsatisfiableByStrength = { always: 'DoNotSchedule', 'if-possible': 'ScheduleAnyway' } as const

/**
 * Returns the labels that select the pods of a workload. Those of CoreDNS (`app` is null) do not include the
 * release name.
 */
const getPodLabels = (app: string | null, { chart, release }: Config): JsonObject =>
  app === null ? getCorednsLabels(parseMinorNumber(chart) ?? Infinity) : { app, release: release.name }

/** Checks whether a constraint spreads exactly these pods across a topology. */
function isSpreadConstraint(item: Json, topologyKey: string, labels: JsonObject): item is JsonObject {
  if (!isObject(item) || item['topologyKey'] !== topologyKey) return false
  const selectedLabels = getChildMap(getChildMap(item, 'labelSelector'), 'matchLabels')
  return 'app' in labels
    ? selectsApp(selectedLabels, labels['app'])
    : hasExactKeys(selectedLabels, ...Object.keys(labels))
}

interface SpreadOptions {
  /** The ID of the question. */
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
export function defineSpreadQuestion({
  choice,
  app,
  path,
  over,
  help,
  required,
}: SpreadOptions): QuestionEntry {
  const topologyKey = over === 'nodes' ? hostnameKey : zoneKey
  return {
    questionId: choice,
    paths: [path],
    title: over === 'nodes' ? 'Anti-affinity' : 'Topology spread',
    ...(over === 'nodes' && { summary: sharedSummaryRules }),
    help,
    answers: () => [answerOptions.always(), answerOptions['if-possible'](), answerOptions.none()],
    read: ({ config, view }) => {
      const constraint = asList(getDottedValue(view.effective, path)).find((item) =>
        isSpreadConstraint(item, topologyKey, getPodLabels(app, config)),
      )
      if (!isObject(constraint)) return 'none'
      return constraint['whenUnsatisfiable'] === 'ScheduleAnyway' ? 'if-possible' : 'always'
    },
    applyAnswer: ({ config, view }, value) => {
      const constraints = asList(getDottedValue(view.effective, path))
      const labels = getPodLabels(app, config)
      const oldIndex = constraints.findIndex((item) => isSpreadConstraint(item, topologyKey, labels))
      const baseConstraint = value === 'always' && required ? required : constraints[oldIndex]
      const hasZones = over === 'zones' && (config.cluster.zones ?? 0) >= requiredZoneCount
      const { minDomains = hasZones ? requiredZoneCount : undefined, ...otherFields } = asMap(baseConstraint)

      // A second constraint for the same pods would overrule the answer, so all of them are removed first.
      let newConstraints = constraints.filter((item) => !isSpreadConstraint(item, topologyKey, labels))
      if (value !== 'none') {
        // An existing constraint keeps its position. A new one goes last for zones, and first for nodes.
        const newIndex = oldIndex < 0 && over === 'zones' ? newConstraints.length : Math.max(oldIndex, 0)
        newConstraints = newConstraints.toSpliced(newIndex, 0, {
          maxSkew: 1,
          ...otherFields,
          // Kubernetes accepts `minDomains` only with DoNotSchedule.
          ...(value === 'always' && minDomains !== undefined && { minDomains }),
          topologyKey,
          whenUnsatisfiable: whenUnsatisfiableByStrength[value as Strength],
          labelSelector: { matchLabels: labels },
        })
      }
      // For CoreDNS, an empty list removes the chart's default constraint.
      return [{ op: 'set', path: path.split('.'), value: newConstraints }]
    },
  }
}
