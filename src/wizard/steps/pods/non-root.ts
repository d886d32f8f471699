import {
  applyPatch,
  buildNonRootPodEdits,
  type Edit,
  getAtPath,
  getContextPaths,
  isSameJson,
  type JsonObject,
  needsLevelForCoredns,
  nonRootUserId,
  type Path,
  type PodSettings,
  runsWithoutRoot,
} from '../../../core/index.ts'
import { listSavedAnswers } from '../../actions/saved-answers.ts'
import type { ConfigWithView, FormState } from '../../form/step.ts'
import { defineSwitch } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { readLastKnownFacts } from '../start/known-facts.ts'
import {
  buildPolicyEdits,
  followPods,
  isMetByMainContainer,
  isPolicyOn,
  listPods,
  podDependencyPaths,
  type PodPolicy,
  toPodValues,
} from './pod-policy.ts'
import { buildFormState } from '../../actions/question-input.ts'

// The switch "Run without root and privileges". It writes the edits of the fix with that name.

const questionId = 'non-root'
const levelPath = ['policies', 'podSecurityStandard']
const controlPlaneContexts = getContextPaths('control-plane')
const userPath = [...controlPlaneContexts.container, 'runAsUser']
const idKeys = ['runAsUser', 'runAsGroup', 'fsGroup']
const writtenKeys = [...idKeys, 'runAsNonRoot', 'seccompProfile', 'allowPrivilegeEscalation', 'capabilities']

const unset = (path: Path): Edit => ({ op: 'unset', path })

const isOnOpenShift = ({ config }: ConfigWithView): boolean =>
  readLastKnownFacts(config).platform === 'openshift'

const listFieldPaths = (pod: PodSettings, keys: readonly string[]): readonly Path[] =>
  [pod.podContextPath, ...pod.containerContextPaths].flatMap((path) => keys.map((key) => [...path, key]))

export const nonRootPolicy: PodPolicy = {
  isMet: (pod, state) => runsWithoutRoot(pod, toPodValues(state)),
  buildOnEdits: (pod, state) =>
    buildNonRootPodEdits(pod, { ...toPodValues(state), platform: readLastKnownFacts(state.config).platform }),
  buildOffEdits: (pod, state) => {
    if (pod.part === 'coredns') return buildRemoveProfileEdits(pod, state)
    const edits = listFieldPaths(pod, writtenKeys).map(unset)
    const needsNoUser = isOnOpenShift(state) || getAtPath(state.config.overrides, userPath) === null
    return pod.part === 'control-plane' && needsNoUser
      ? [...edits, { op: 'set', path: userPath, value: null }]
      : edits
  },
}

export const nonRootSwitch = defineSwitch(
  {
    questionId,
    paths: [[...controlPlaneContexts.container, 'runAsNonRoot'].join('.')],
    dependsOnPaths: [...podDependencyPaths, levelPath.join('.')],
    title: 'Run without root and privileges',
    help: 'Makes vCluster’s own pods pass Pod Security "restricted".',
  },
  (config, view) => isPolicyOn(nonRootPolicy, { config, view }),
  (state, isOn) => buildPolicyEdits(nonRootPolicy, state, isOn),
)

export const nonRootSetUp: SetUp = { question: nonRootSwitch, updateAfterChange: followChange }

/** Whether the level "privileged" is only there for CoreDNS. One that the user had before is theirs. */
export function isLevelOnlyForCoredns(state: ConfigWithView): boolean {
  const { config, view } = state
  if (getAtPath(view.effectiveValues, levelPath) !== 'privileged') return false
  const earlierValues = [
    config.cluster.previous?.values ?? {},
    ...listSavedAnswers(config, questionId).map(({ wanted }) => wanted),
  ]
  return (
    needsLevelForCoredns(toPodValues(state)) &&
    listPods(state).some(({ part }) => part === 'coredns') &&
    isPolicyOn(nonRootPolicy, state) &&
    !earlierValues.some((values) => getAtPath(values, levelPath) === 'privileged')
  )
}

/** A context with any other content is the user's. */
function buildRemoveProfileEdits({ podContextPath }: PodSettings, state: ConfigWithView): readonly Edit[] {
  if (isLevelOnlyForCoredns(state)) return [unset(levelPath)]
  const context = getAtPath(state.config.overrides, podContextPath)
  return isSameJson(context, { seccompProfile: { type: 'RuntimeDefault' } }) ? [unset(podContextPath)] : []
}

function followChange(before: FormState, after: FormState): JsonObject {
  if (!isPolicyOn(nonRootPolicy, before)) return after.config.overrides
  const state = isOnOpenShift(before) === isOnOpenShift(after) ? after : followPlatform(after)
  if (!isMetByMainContainer(nonRootPolicy, state)) return state.config.overrides
  return followPods(nonRootPolicy, before, followCorednsProfile(before, state))
}

/** Removes our IDs for OpenShift, and adds them elsewhere. */
function followPlatform(state: FormState): FormState {
  const pods = listPods(state).filter(({ containerContextPaths }) => containerContextPaths.length > 0)
  const ourIdPaths = pods
    .flatMap((pod) => listFieldPaths(pod, idKeys))
    .filter((path) => getAtPath(state.config.overrides, path) === nonRootUserId)
  return rewritePods(pods, isOnOpenShift(state) ? withEdits(state, ourIdPaths.map(unset)) : state)
}

/** CoreDNS gets its profile from the level if there is one, and otherwise as the chart allows. */
const readProfileSource = (state: FormState) => ({
  hasLevel: Boolean(getAtPath(state.view.effectiveValues, levelPath)),
  needsLevel: needsLevelForCoredns(toPodValues(state)),
})

function followCorednsProfile(before: FormState, after: FormState): FormState {
  const pod = listPods(after).find(({ part }) => part === 'coredns')
  if (!pod || isSameJson(readProfileSource(before), readProfileSource(after))) return after
  const state = withEdits(after, buildRemoveProfileEdits(pod, before))
  return nonRootPolicy.isMet(pod, state) ? state : rewritePods([pod], state)
}

const rewritePods = (pods: readonly PodSettings[], state: FormState): FormState =>
  withEdits(
    state,
    pods.flatMap((pod) => nonRootPolicy.buildOnEdits(pod, state)),
  )

function withEdits({ config: oldConfig, catalog }: FormState, edits: readonly Edit[]): FormState {
  const config = applyPatch(oldConfig, { edits })
  return buildFormState(config, { getCatalog: () => catalog, renderManifests: () => [] })
}
