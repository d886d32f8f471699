import {
  applyEditToValues,
  type Edit,
  type JsonObject,
  isSameJson,
  isPathPrefix,
  type Path,
  listPodSettings,
  parseMinorNumber,
  type PodSettings,
  type PodValues,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { ConfigWithView, FormState } from '../../form/step.ts'

// What the controls for the policies of the host share: each is on if all pods meet it, and follows when
// pods come and go.

export interface PodPolicy {
  readonly isMet: (pod: PodSettings, state: ConfigWithView) => boolean
  readonly buildOnEdits: (pod: PodSettings, state: FormState) => readonly Edit[]
  readonly buildOffEdits: (pod: PodSettings, state: FormState) => readonly Edit[]
}

/** The settings that decide which pods there are. */
export const podDependencyPaths = [
  'controlPlane.backingStore',
  'controlPlane.distro',
  'controlPlane.coredns',
  'privateNodes',
]

export const toPodValues = ({ config, view }: ConfigWithView): PodValues => ({
  values: view.effectiveValues,
  topology: view.topology,
  chartMinor: parseMinorNumber(config.chart) ?? Infinity,
})

export const listPods = (state: ConfigWithView): readonly PodSettings[] => listPodSettings(toPodValues(state))

const listFailingPods = (policy: PodPolicy, state: ConfigWithView): readonly PodSettings[] =>
  listPods(state).filter((pod) => !policy.isMet(pod, state))

export const isPolicyOn = (policy: PodPolicy, state: ConfigWithView): boolean =>
  listPods(state).every((pod) => policy.isMet(pod, state))

export function buildPolicyEdits(policy: PodPolicy, state: FormState, isOn: boolean): readonly Edit[] {
  if (!isOn) return listPods(state).flatMap((pod) => policy.buildOffEdits(pod, state))
  return listFailingPods(policy, state).flatMap((pod) => policy.buildOnEdits(pod, state))
}

/** Tells a change of the pods from one that turns the policy off, which concerns the main container. */
export function isMetByMainContainer(policy: PodPolicy, state: ConfigWithView): boolean {
  return listPods(state)
    .filter(({ part }) => part === 'control-plane')
    .every((pod) =>
      policy.isMet({ ...pod, containerContextPaths: pod.containerContextPaths.slice(0, 1) }, state),
    )
}

/** Says why a switch is off although the control plane has its values. */
export function describeFailingPods(policy: PodPolicy, state: ConfigWithView): string | null {
  if (!isMetByMainContainer(policy, state)) return null
  const namesByPart = { 'control-plane': t`the init containers`, etcd: 'etcd', coredns: 'CoreDNS' }
  const names = listFailingPods(policy, state).map(({ part }) => namesByPart[part])
  return names.length > 0 ? t`Still missing for ${names.join(', ')}.` : null
}

/** Another distribution has other init containers. */
const isSamePod = (a: PodSettings, b: PodSettings): boolean =>
  a.part === b.part && isSameJson(a.containerContextPaths.slice(1), b.containerContextPaths.slice(1))

const isBelowAny = (sections: readonly Path[], path: Path): boolean =>
  sections.some((section) => isPathPrefix(section, path))

/** Applies a policy that is on to a new pod or init container, and takes it from one that is gone. */
export function followPods(policy: PodPolicy, before: FormState, after: FormState): JsonObject {
  const { overrides } = after.config
  if (!isMetByMainContainer(policy, after) || !isPolicyOn(policy, before)) return overrides
  const [oldPods, newPods] = [listPods(before), listPods(after)]
  const keptContextPaths = newPods.flatMap((pod) => [pod.podContextPath, ...pod.containerContextPaths])
  const removals = oldPods.flatMap((pod) => {
    const edits = policy.buildOffEdits(pod, before)
    if (!newPods.some(({ part }) => part === pod.part)) return edits
    return edits.filter(
      ({ path }) => isBelowAny(pod.containerContextPaths, path) && !isBelowAny(keptContextPaths, path),
    )
  })
  const addedPods = listFailingPods(policy, after).filter(
    (pod) => !oldPods.some((oldPod) => isSamePod(oldPod, pod)),
  )
  return [...removals, ...addedPods.flatMap((pod) => policy.buildOnEdits(pod, after))].reduce(
    applyEditToValues,
    overrides,
  )
}
