import {
  affinityListKeys,
  asMap,
  isSameJson,
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  asList,
  buildOnePodPerNodeTerm,
  unsetAtPath,
} from '../../../core/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type { QuestionEntry } from '../../form/step.ts'
import {
  antiAffinitySummaryOptions,
  doLabelsSelectApp,
  hasExactlyKeys,
  listSpreadAnswers,
  nodeTopologyKey,
  noSpread,
  spreadPreferred,
  spreadRequired,
  type SpreadStrength,
} from './spread-answers.ts'

// Declares the question that keeps the pods of a component, such as etcd, on different nodes. The answer is
// stored as one term in `podAntiAffinity`. This "wizard term" selects the component's own pods by their
// labels, and has the node as its topology. The user's other terms are left alone.
//
// etcd is a special case. If the values set no affinity at all for etcd, the chart adds a preferred term that
// equals the wizard term (etcd-statefulset.yaml). Any affinity in the values, even a node affinity, replaces
// this "chart default".

interface AntiAffinityOptions {
  readonly questionId: string
  /** The label `app` of the pods: `vcluster` or `vcluster-etcd`. */
  readonly appLabel: string
  /** The dotted path of the section that has the key `affinity`. */
  readonly schedulingPath: string
  readonly help: string
}

interface PodLabels {
  readonly app: string
  readonly release: string
}

/**
 * Where a term is in `podAntiAffinity`, which has one list for required terms and one for preferred terms.
 */
interface TermPosition {
  readonly strength: SpreadStrength
  readonly index: number
}

const listKeyByStrength = {
  [spreadRequired]: affinityListKeys.required,
  [spreadPreferred]: affinityListKeys.preferred,
} as const

/** The highest weight that Kubernetes allows for a preferred term. */
const maxWeight = 100

const etcdAppLabel = 'vcluster-etcd'

/**
 * Defines the question for one component. etcd lacks the answer "None", because without a term it would get
 * the chart default.
 */
export function defineAntiAffinityQuestion(options: AntiAffinityOptions): QuestionEntry {
  const affinityPath = `${options.schedulingPath}.affinity`
  const isEtcd = options.appLabel === etcdAppLabel
  return {
    questionId: options.questionId,
    paths: [affinityPath],
    title: 'Anti-affinity',
    summary: antiAffinitySummaryOptions,
    help: options.help,
    answers: () =>
      isEtcd ? listSpreadAnswers().filter(({ value }) => value !== noSpread) : listSpreadAnswers(),
    read: ({ view }) =>
      readAntiAffinityAnswer(getDottedValue(view.effectiveValues, affinityPath), options.appLabel),
    applyAnswer: ({ config, view }, answer) => {
      const podLabels = { app: options.appLabel, release: config.release.name }
      const newAffinity = applyAnswerToAffinity(
        getDottedValue(view.effectiveValues, affinityPath),
        podLabels,
        answer,
      )
      return [buildSetOrUnsetEdit(affinityPath, hasAnyKey(newAffinity) ? newAffinity : undefined)]
    },
  }
}

/** Returns the answer that an affinity stands for, or null if no answer describes the user's own terms. */
export function readAntiAffinityAnswer(affinity: Json | undefined, appLabel: string): string | null {
  const position = findWizardTerm(affinity, appLabel)
  if (position) return position.strength
  // With an empty affinity, etcd gets the chart default. Any other affinity is custom, because etcd has no
  // answer "None".
  if (appLabel === etcdAppLabel) return hasAnyKey(asMap(affinity)) ? null : spreadPreferred
  const hasCustomAntiAffinity = isObject(asMap(affinity)['podAntiAffinity'])
  return hasCustomAntiAffinity ? null : noSpread
}

/**
 * Returns the affinity to write for etcd after a change, such as a new node affinity. The result still keeps
 * the etcd pods apart. Undefined means that no affinity needs to be written.
 */
export function withEtcdAntiAffinity(affinity: Json | undefined, release: string): Json | undefined {
  const chartDefault = withWizardTerm(undefined, { app: etcdAppLabel, release }, spreadPreferred)
  if (!isObject(affinity) || isSameJson(affinity, chartDefault)) return undefined

  // An earlier call may have copied the chart default into the values. That copy is redundant once a required
  // term keeps the pods apart.
  const preferredTermsPath = ['podAntiAffinity', affinityListKeys.preferred]
  const hasRequiredTerm = findWizardTerm(affinity, etcdAppLabel)?.strength === spreadRequired
  const isChartDefaultTheOnlyPreferredTerm = isSameJson(
    getAtPath(affinity, preferredTermsPath),
    getAtPath(chartDefault, preferredTermsPath),
  )
  if (hasRequiredTerm && isChartDefaultTheOnlyPreferredTerm) return unsetAtPath(affinity, preferredTermsPath)

  // Copies the chart default into the affinity, unless the affinity already has a `podAntiAffinity`.
  return { ...chartDefault, ...affinity }
}

function applyAnswerToAffinity(affinity: Json | undefined, podLabels: PodLabels, answer: string): JsonObject {
  if (answer === noSpread) return withoutWizardTerm(affinity, podLabels.app)
  const doesAnswerMatchChartDefault = podLabels.app === etcdAppLabel && answer === spreadPreferred
  // If the affinity has nothing but the wizard term, it is emptied, so that the chart default applies.
  if (doesAnswerMatchChartDefault && !hasAnyKey(withoutWizardTerm(affinity, podLabels.app))) return {}
  return withWizardTerm(affinity, podLabels, answer as SpreadStrength)
}

/**
 * Adds or replaces the wizard term. If its strength stays the same, the term keeps its position in the list.
 */
function withWizardTerm(
  affinity: Json | undefined,
  podLabels: PodLabels,
  strength: SpreadStrength,
): JsonObject {
  const { podAntiAffinity, ...otherAffinities } = asMap(affinity)
  const termLists = asMap(podAntiAffinity)
  const listKey = listKeyByStrength[strength]
  const terms = asList(termLists[listKey])
  const position = findWizardTerm(affinity, podLabels.app)
  if (position?.strength === strength) {
    const newTerms = terms.with(position.index, buildTerm(strength, podLabels, terms[position.index]))
    return { ...otherAffinities, podAntiAffinity: { ...termLists, [listKey]: newTerms } }
  }
  // An existing wizard term is in the list of the other strength, so removing it does not change `terms`.
  const remainingLists = position ? withoutTerm(termLists, position) : termLists
  const newTerms = [...terms, buildTerm(strength, podLabels)]
  return { ...otherAffinities, podAntiAffinity: { ...remainingLists, [listKey]: newTerms } }
}

/** Removes the wizard term. If `podAntiAffinity` is then empty, it is removed too. */
function withoutWizardTerm(affinity: Json | undefined, appLabel: string): JsonObject {
  const { podAntiAffinity, ...otherAffinities } = asMap(affinity)
  const termLists = asMap(podAntiAffinity)
  const position = findWizardTerm(affinity, appLabel)
  const remainingLists = position ? withoutTerm(termLists, position) : termLists
  return hasAnyKey(remainingLists) ? { ...otherAffinities, podAntiAffinity: remainingLists } : otherAffinities
}

function withoutTerm(termLists: JsonObject, { strength, index }: TermPosition): JsonObject {
  const listKey = listKeyByStrength[strength]
  const otherTerms = asList(termLists[listKey]).toSpliced(index, 1)
  return otherTerms.length > 0 ? { ...termLists, [listKey]: otherTerms } : unsetAtPath(termLists, [listKey])
}

/**
 * Builds the wizard term. A preferred term needs a weight, which is copied from `oldTerm` if that has one.
 */
function buildTerm(strength: SpreadStrength, { app, release }: PodLabels, oldTerm?: Json): Json {
  if (strength === spreadRequired) return buildOnePodPerNodeTerm({ app, release })
  const oldWeight = asMap(oldTerm)['weight']
  const weight = typeof oldWeight === 'number' ? oldWeight : maxWeight
  return buildOnePodPerNodeTerm({ app, release }, weight)
}

/** Finds the wizard term. The required terms are searched before the preferred terms. */
function findWizardTerm(affinity: Json | undefined, appLabel: string): TermPosition | null {
  const termLists = asMap(asMap(affinity)['podAntiAffinity'])
  for (const strength of [spreadRequired, spreadPreferred] as const) {
    for (const [index, item] of asList(termLists[listKeyByStrength[strength]]).entries()) {
      // A preferred term is wrapped in an object with its weight.
      const term = strength === spreadRequired ? item : asMap(item)['podAffinityTerm']
      if (isWizardTerm(term, appLabel)) return { strength, index }
    }
  }
  return null
}

function isWizardTerm(term: Json | undefined, appLabel: string): boolean {
  if (!hasExactlyKeys(term, ['labelSelector', 'topologyKey'])) return false
  if (term['topologyKey'] !== nodeTopologyKey) return false
  const { labelSelector } = term
  return (
    hasExactlyKeys(labelSelector, ['matchLabels']) &&
    doLabelsSelectApp(labelSelector['matchLabels'], appLabel)
  )
}

function hasAnyKey(map: JsonObject): boolean {
  return Object.keys(map).length > 0
}
