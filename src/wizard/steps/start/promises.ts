import { type Config, type Store, type Topology, topologyOf } from '../../../core/index.ts'
import { earlierAnswers, hasValuesAside } from '../../actions/aside.ts'
import { isOn } from '../../form/conditions.ts'
import type { Outcome } from '../../form/step.ts'
import { toleratedFailures } from '../high-availability/failures.ts'
import { allPresets, type PointId } from './presets.ts'

type Test = (topology: Topology, input: Outcome) => boolean

/** Values that cannot be rendered have errors of their own, so only their replicas and store count. */
const survives: Test = ({ replicas, store }, input) =>
  store !== 'sqlite' && replicas > 1 && (toleratedFailures(input) ?? 1) > 0

const survivesOn =
  (wanted: Store): Test =>
  (topology, input) =>
    topology.store === wanted && survives(topology, input)

const losesData: Test = ({ store, data }, { config, view }) =>
  store === 'deployed-etcd'
    ? !isOn('controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.enabled')(config, view)
    : !store.startsWith('external') && data === 'emptyDir'

/** What the card of each starting point says. Those without a host cluster are told apart only by their machines. */
const promises: Readonly<Partial<Record<PointId, Test>>> = {
  ha: (...given) => survives(...given) && !losesData(...given),
  'try-out': (...given) => given[0].replicas === 1 && !losesData(...given),
  'throw-away': (...given) => given[0].replicas === 1 && losesData(...given),
  'ha-embedded': survivesOn('embedded-etcd'),
  large: survivesOn('embedded-etcd'),
  'own-nodes': (_, { config, view }) => isOn('privateNodes.enabled')(config, view),
  'own-database': survivesOn('external-database'),
  'own-etcd': survivesOn('external-etcd'),
  'own-volume': ({ data, replicas }) => data === 'volume' && replicas === 1,
  'standalone-ha': ({ store }) => store !== 'sqlite',
}

/** "Your own values" are `own:ha` if they began as that starting point, and `own:` if they came from a file. */
const own = 'own:'

/** The starting point while the values keep its promise, and otherwise the user's own values. */
export function startAnswer(input: Outcome): string {
  const { chart, start } = input.config
  const preset = allPresets.find(({ id }) => id === start.presetId)
  const isKept = preset && promises[preset.id]?.(topologyOf(input.view.effective, chart), input) !== false
  return isKept ? preset.id : own + (preset?.id ?? '')
}

/** The starting point that an answer is, or began as. */
export const presetBehind = (answer: string): string | null => answer.replace(own, '') || null

const lastOwn = (config: Config): string | undefined =>
  earlierAnswers(config, 'preset').find((saved) => saved.answer.startsWith(own) && hasValuesAside(saved))
    ?.answer

/** The answer on Start, and that of the row "Your own values" if it is offered. */
export function startAnswers(input: Outcome): { readonly chosen: string; readonly own: string | null } {
  const chosen = startAnswer(input)
  return { chosen, own: chosen.startsWith(own) ? chosen : (lastOwn(input.config) ?? null) }
}
