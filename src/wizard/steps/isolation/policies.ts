import { asMap, type Edit, equals, type JsonObject, type View } from '../../../core/index.ts'
import { editAt, valueAt } from '../../form/conditions.ts'
import { networkLists, networkNeeds, networkPolicy, withItems } from './network.ts'
import type { ChoiceInput, ConfigTest } from '../../form/step.ts'
import { switchEntry } from '../../form/switch.ts'
import { needing } from '../../set-ups/needing.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { differsFromStart } from '../start/origin.ts'
import { nodeShare, ownLimits, ownShare, portShare, roomFor } from './quota.ts'

const quotaPolicy = 'policies.resourceQuota'
export const limitsPolicy = 'policies.limitRange'
export const podSecurity = 'policies.podSecurityStandard'

/** The chart creates the quota and the LimitRange if either is enabled, unless it is disabled itself. */
function isCreated(values: JsonObject, policy: string): boolean {
  const word = (path: string): string => JSON.stringify(valueAt(values, `${path}.enabled`) ?? null)
  return (
    [quotaPolicy, limitsPolicy].some((one) => /^"?true"?$/.test(word(one))) && !word(policy).includes('false')
  )
}

export const hasQuota: ConfigTest = (_, { effective }) => isCreated(effective, quotaPolicy)
export const hasLimits: ConfigTest = (_, { effective }) => isCreated(effective, limitsPolicy)
export const hasNetworkIsolation: ConfigTest = (_, { effective }) =>
  valueAt(effective, `${networkPolicy}.enabled`) === true

/** The Pod Security level if it restricts anything. */
export function securityLevel({ effective }: View): 'baseline' | 'restricted' | null {
  const level = valueAt(effective, podSecurity)
  return level === 'baseline' || level === 'restricted' ? level : null
}

const hasOptions = (overrides: JsonObject, policy: string): boolean =>
  Object.keys(asMap(valueAt(overrides, policy))).some((key) => key !== 'enabled')

/** Removes a policy. The chart would create it along with the other one, unless it says that it is off. */
const switchOff = (policy: string, hasOther: boolean): Edit =>
  editAt(policy, hasOther ? { enabled: false } : undefined)

/** The default limits come with the quota, and go with it unless the user changed them. */
export const quotaSwitch = switchEntry(
  {
    choice: 'quota',
    paths: [`${quotaPolicy}.enabled`],
    title: 'Quota',
    help: 'Caps the total requests of all pods.',
  },
  hasQuota,
  ({ config, view }, isOn) => {
    if (isOn) return [editAt(`${quotaPolicy}.enabled`, true), editAt(`${limitsPolicy}.enabled`, true)]
    const keepsLimits = hasLimits(config, view) && hasOptions(config.overrides, limitsPolicy)
    return [
      switchOff(quotaPolicy, keepsLimits),
      keepsLimits ? editAt(`${limitsPolicy}.enabled`, true) : editAt(limitsPolicy, undefined),
    ]
  },
)

/** Room for what the virtual cluster itself takes. That for its pods is known only if they are rendered. */
const roomForPods = needing(({ config, view }) => {
  if (!hasQuota(config, view)) return {}
  return view.manifests.length > 0 ? roomFor(ownShare({ config, view })) : null
})

const roomForServices = needing(({ config, view }) => {
  if (!hasQuota(config, view)) return {}
  const nodes = config.host?.nodes?.length ?? config.cluster.nodes
  return roomFor(new Map([...nodeShare(view.effective, nodes), ...portShare(view.effective)]))
})

export const quota: SetUp = {
  question: quotaSwitch,
  settings: [quotaPolicy],
  needs: (before, after) =>
    roomForServices(before, { ...after, config: { ...after.config, overrides: roomForPods(before, after) } }),
}

/** Leaves the quota as it is, although the chart would let it follow. */
export const limitsSwitch = switchEntry(
  {
    choice: 'default-limits',
    paths: [`${limitsPolicy}.enabled`],
    title: 'Default requests and limits',
    help: 'For containers that set none. A quota needs them.',
  },
  hasLimits,
  ({ config, view }, isOn) => {
    const withQuota = hasQuota(config, view)
    const isStated = isOn || withQuota || hasOptions(config.overrides, quotaPolicy)
    return [
      editAt(`${quotaPolicy}.enabled`, isStated ? withQuota : undefined),
      isOn ? editAt(`${limitsPolicy}.enabled`, true) : switchOff(limitsPolicy, withQuota),
    ]
  },
)

/** The limits that only the default limits make necessary. In an opened file, every limit is the user's own. */
export const addedLimits = ({ config, view }: ChoiceInput): JsonObject =>
  hasLimits(config, view)
    ? ownLimits(view.effective, (path) => config.start.presetId !== null && differsFromStart(config, path))
    : {}

export const containerLimits: SetUp = {
  question: limitsSwitch,
  settings: [limitsPolicy],
  needs: needing(addedLimits),
}

export const networkSwitch = switchEntry(
  {
    choice: 'network-isolation',
    paths: [`${networkPolicy}.enabled`],
    title: 'Network isolation',
    help: 'Blocks other namespaces and private networks.',
  },
  hasNetworkIsolation,
  (_, isOn) => [isOn ? editAt(`${networkPolicy}.enabled`, true) : editAt(networkPolicy, undefined)],
)

function exceptionsOf({ config, view }: ChoiceInput): ReturnType<typeof networkNeeds> {
  const ground = {
    chart: config.chart,
    platform: config.cluster.platform,
    namespace: config.release.namespace,
  }
  return hasNetworkIsolation(config, view) ? networkNeeds(ground, view.effective) : []
}

const ruleLists = ['0.25', '0.31'].flatMap((chart) => {
  const { except: _, ...lists } = networkLists(chart)
  return Object.values(lists).filter((path) => path !== null)
})

export const networkIsolation: SetUp = {
  question: networkSwitch,
  settings: [networkPolicy],
  items: Object.fromEntries(ruleLists.map((path) => [path, () => true])),
  // Exceptions for another chart leave the keys that this one lacks.
  needs: (before, after) => {
    const was = exceptionsOf(before)
    const wanted = hasNetworkIsolation(after.config, after.view)
      ? exceptionsOf(after)
      : was.map(([path]) => [path, []] as const)
    return wanted.reduce<JsonObject>((values, needed, index) => {
      const [path = null, former = []] = was[index] ?? []
      if (path === needed[0]) return equals(former, needed[1]) ? values : withItems(values, needed, former)
      return withItems(withItems(values, [path, []], former), needed, former)
    }, after.config.overrides)
  },
}
