import {
  type Failure,
  installationOf,
  nodesOff,
  outcomeOf,
  type PlannedInstallation,
  podsHit,
} from '../../core/cluster/failures/index.ts'
import { steps } from '../../wizard/steps/index.ts'
import { go, useView } from '../base/routing/route.ts'
import { memoSelector, useDeferredSelector } from '../base/state/store.ts'
import { largeView, useTrial } from '../base/state/what-if.ts'
import { isNumber, messages } from './messages.ts'

const installationIn = memoSelector(({ config, view }) => installationOf(config, view))

/** The planned pods on the host cluster; null while templates are loading and if Helm rejects the values. */
export const useInstallation = (): PlannedInstallation | null => useDeferredSelector(installationIn)

/**
 * Whether the button gets the focus back after the full view closes. Not part of the state, because nothing should render before the
 * address changes.
 */
let returns = false

const ids = steps.map(({ id }) => id)

/** The simulated failure and a function to change it. It is reset when the step changes and ignores parts that no longer exist. */
export function useFailure(
  installation: PlannedInstallation | null,
): readonly [Failure | null, (failure: Failure | null) => void] {
  const here = useView(ids)
  const { failure, view } = useTrial()
  const set = (next: Failure | null): void =>
    useTrial.setState({ failure: next, ...(here === largeView ? {} : { failedNode: null, view: here }) })
  const isKept = here === largeView || here === view
  return [isKept && failure && installation && exists(failure, installation) ? failure : null, set]
}

function exists(failure: Failure, { nodes, workloads }: PlannedInstallation): boolean {
  const hasPod = (pod: string): boolean =>
    workloads.some(({ name, count }) =>
      Array.from({ length: count }, (_, index) => `${name}-${index}`).includes(pod),
    )
  return (
    nodesOff(failure).every((name) => nodes.some((node) => node.name === name)) &&
    podsHit(failure).every(hasPod)
  )
}

/** Toggles nodes: switches them off, or on again if all of them are off. */
export function switched(failure: Failure | null, names: readonly string[]): Failure | null {
  const off = failure && 'nodes' in failure ? failure.nodes : []
  const isOff = names.every((name) => off.includes(name))
  const nodes = isOff ? off.filter((name) => !names.includes(name)) : [...new Set([...off, ...names])]
  return nodes.length > 0 ? { nodes } : null
}

/** Returns to the view from which the full view was opened. */
export function closeWhatIf(): void {
  const { view, title } = useTrial.getState()
  returns = title !== ''
  // A step takes the focus if the title changed.
  if (title !== '') document.title = title
  go(view === '' ? (ids[0] ?? '') : view)
}

/** Whether the full view was just closed; true only once. Also resets the simulated failure. */
export function takesFocusBack(): boolean {
  const takes = returns
  returns = false
  if (takes) useTrial.setState({ failure: null })
  return takes
}

export const useHere = (): string => useView(ids)

const listed = (names: readonly string[]): string => {
  const [last = '', ...others] = names.toReversed()
  return others.length === 0 ? last : messages.and(others.toReversed().join(', '), last)
}

/** The names of the nodes that are off, or of whole zones: `node 1`, `zones a and b`. */
export function namesOff(
  { nodes, zones }: PlannedInstallation,
  failure: Failure,
): { readonly count: number; readonly text: string } {
  const gone = nodesOff(failure)
  const off = nodes.map(({ name }) => name).filter((name) => gone.includes(name))
  const whole = zones
    .map(({ name }) => name)
    .filter((zone) => nodes.every((node) => node.zone !== zone || off.includes(node.name)))
  const isByZone =
    zones.some(({ size }) => size > 1) &&
    off.every((name) => nodes.some((node) => node.name === name && whole.includes(node.zone ?? '')))
  const names = isByZone ? whole : off
  const text = isByZone
    ? (names.length === 1 ? messages.zoneWords : messages.zonesWords)(listed(names))
    : isNumber(names[0])
      ? (names.length === 1 ? messages.nodeWords : messages.nodesWords)(listed(names))
      : listed(names)
  return { count: names.length, text }
}

/** The answer as a title: `If node 1 fails, the API keeps working`. `title`: what fails, if it is not a node. */
export function answerTitle(installation: PlannedInstallation, failure: Failure | null, title = ''): string {
  if (!failure) return messages.title()
  const { state } = outcomeOf(installation, failure).api
  const effect = state === 'lost' ? 'loses' : state === 'down' ? 'stops' : 'keeps'
  if (!('nodes' in failure)) return messages.other[effect](title)
  const { count, text } = namesOff(installation, failure)
  return (count === 1 ? messages.one : messages.several)[effect](text)
}
