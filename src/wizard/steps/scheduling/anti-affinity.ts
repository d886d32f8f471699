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

// Declares the question that keeps the pods of a component on different nodes with pod anti-affinity. It
// edits only the one term that the wizard writes, and leaves the user's other terms alone.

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

/**
 * The chart adds a preferred anti-affinity for this app if the values set no affinity
 * (etcd-statefulset.yaml).
 */
const etcdAppLabel = 'vcluster-etcd'

/**
 * Asks whether pods of a workload can share a node, and stores the answer in one affinity term. "None" is not
 * offered for etcd, because the chart then adds its own term.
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

/** Returns the answer that an affinity stands for, or null if it has custom rules. */
export function readAntiAffinityAnswer(affinity: Json | undefined, appLabel: string): string | null {
  const position = findWizardTerm(affinity, appLabel)
  if (position) return position.strength
  // Without any affinity, the chart itself prefers different nodes for etcd.
  if (appLabel === etcdAppLabel) return hasAnyKey(asMap(affinity)) ? null : spreadPreferred
  const hasCustomAntiAffinity = isObject(asMap(affinity)['podAntiAffinity'])
  return hasCustomAntiAffinity ? null : noSpread
}

/**
 * Returns an affinity for etcd that still keeps its pods apart, or undefined if the chart default is enough.
 * The chart's default is a preferred anti-affinity term, which any affinity in the values replaces.
 */
export function withEtcdAntiAffinity(affinity: Json | undefined, release: string): Json | undefined {
  // The wizard's preferred term is the same as the chart's default.
  const chartAffinity = withWizardTerm(undefined, { app: etcdAppLabel, release }, spreadPreferred)
  if (!isObject(affinity) || isSameJson(affinity, chartAffinity)) return undefined
  const preferredTermsPath = ['podAntiAffinity', affinityListKeys.preferred]
  const hasRequiredTerm = findWizardTerm(affinity, etcdAppLabel)?.strength === spreadRequired
  const prefersOnlyChartTerm = isSameJson(
    getAtPath(affinity, preferredTermsPath),
    getAtPath(chartAffinity, preferredTermsPath),
  )
  // A required term already keeps the pods apart, so the preferred one is redundant.
  if (hasRequiredTerm && prefersOnlyChartTerm) return unsetAtPath(affinity, preferredTermsPath)
  // An affinity with a `podAntiAffinity` keeps its own. Any other, such as a node affinity, gets the chart's.
  return { ...chartAffinity, ...affinity }
}

function applyAnswerToAffinity(affinity: Json | undefined, podLabels: PodLabels, answer: string): JsonObject {
  const affinityWithoutTerm = withoutWizardTerm(affinity, podLabels.app)
  if (answer === noSpread) return affinityWithoutTerm
  const isChartDefault = podLabels.app === etcdAppLabel && answer === spreadPreferred
  // The chart applies its default only if there are no other rules.
  if (isChartDefault && !hasAnyKey(affinityWithoutTerm)) return affinityWithoutTerm
  return withWizardTerm(affinity, podLabels, answer as SpreadStrength)
}

/** Adds or replaces the wizard's term, which keeps its position if it stays in the same list. */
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
  const remainingLists = position ? withoutTerm(termLists, position) : termLists
  const newTerms = [...terms, buildTerm(strength, podLabels)]
  return { ...otherAffinities, podAntiAffinity: { ...remainingLists, [listKey]: newTerms } }
}

/** Removes the wizard's term, and `podAntiAffinity` too if that is then empty. */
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

/** Builds a required term, or a preferred one, which has a weight and keeps that of `oldTerm`. */
function buildTerm(strength: SpreadStrength, { app, release }: PodLabels, oldTerm?: Json): Json {
  if (strength === spreadRequired) return buildOnePodPerNodeTerm({ app, release })
  const oldWeight = asMap(oldTerm)['weight']
  const weight = typeof oldWeight === 'number' ? oldWeight : maxWeight
  return buildOnePodPerNodeTerm({ app, release }, weight)
}

/** Finds the term that the wizard writes for an app, first among the required terms. */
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
