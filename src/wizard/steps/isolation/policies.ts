import { type Config, type Edit, isObject, type JsonObject, type View } from '../../../core/index.ts'
import { editAt, valueAt } from '../../form/conditions.ts'
import { networkPolicy } from './network.ts'
import type { ConfigTest } from '../../form/step.ts'

export const quotaPolicy = 'policies.resourceQuota'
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

const hasOptions = (overrides: JsonObject, policy: string): boolean => {
  const own = valueAt(overrides, policy)
  return isObject(own) && Object.keys(own).some((key) => key !== 'enabled')
}

/** Removes a policy. The chart would create it along with the other one, unless it says that it is off. */
const switchOff = (policy: string, hasOther: boolean): Edit =>
  editAt(policy, hasOther ? { enabled: false } : undefined)

/** The default limits come with the quota, and go with it unless the user changed them. */
export function switchQuota(config: Config, view: View, isOn: boolean): readonly Edit[] {
  if (isOn) return [editAt(`${quotaPolicy}.enabled`, true), editAt(`${limitsPolicy}.enabled`, true)]
  const keepsLimits = hasLimits(config, view) && hasOptions(config.overrides, limitsPolicy)
  return [
    switchOff(quotaPolicy, keepsLimits),
    keepsLimits ? editAt(`${limitsPolicy}.enabled`, true) : editAt(limitsPolicy, undefined),
  ]
}

/** Leaves the quota as it is, although the chart would let it follow. */
export function switchLimits(config: Config, view: View, isOn: boolean): readonly Edit[] {
  const withQuota = hasQuota(config, view)
  const isStated = isOn || withQuota || hasOptions(config.overrides, quotaPolicy)
  return [
    editAt(`${quotaPolicy}.enabled`, isStated ? withQuota : undefined),
    isOn ? editAt(`${limitsPolicy}.enabled`, true) : switchOff(limitsPolicy, withQuota),
  ]
}

export const switchNetwork = (_config: Config, _view: View, isOn: boolean): readonly Edit[] => [
  isOn ? editAt(`${networkPolicy}.enabled`, true) : editAt(networkPolicy, undefined),
]

export const isDistrusting: ConfigTest = (config, view) =>
  securityLevel(view) !== null && [hasQuota, hasLimits, hasNetworkIsolation].every((has) => has(config, view))
