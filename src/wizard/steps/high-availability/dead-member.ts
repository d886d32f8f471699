import {
  controllerManagerArgsPath,
  isSameJson,
  type JsonObject,
  keepaliveSysctls,
  longLeaseFlags,
  resolveDeploymentMode,
  sysctlsPath,
} from '../../../core/index.ts'
import { getDottedValue, isK8sDistroSelected } from '../../form/conditions.ts'
import type { ConfigCondition } from '../../form/step.ts'
import { defineSwitch, diffOverridesToEdits } from '../../form/switch.ts'
import { splitSettingIntoItems, withKeyedItem, withoutOwnedValues } from '../../set-ups/items.ts'
import type { KeyedItem, OwnedValues, SetUp } from '../../set-ups/set-up.ts'

// The switch "Recover faster from a dead etcd member". It shares two lists with the user.

const [argsPath, sysctlListPath] = [controllerManagerArgsPath.join('.'), sysctlsPath.join('.')]

const ourItems = [
  ...splitSettingIntoItems(argsPath, longLeaseFlags).map((item) => ({ path: argsPath, item })),
  ...splitSettingIntoItems(sysctlListPath, keepaliveSysctls).map((item) => ({ path: sysctlListPath, item })),
]

/** Of a repeated flag, the last takes effect. */
function hasAllItems(values: JsonObject): boolean {
  return ourItems.every(({ path, item }) => {
    const items = splitSettingIntoItems(path, getDottedValue(values, path))
    return isSameJson(items.findLast(({ key }) => key === item.key)?.elements, item.elements)
  })
}

/** Without the others, a flag or sysctl is the user's. */
const isOurItem = ({ key }: KeyedItem, values: JsonObject): boolean =>
  ourItems.some(({ item }) => item.key === key) && hasAllItems(values)

const ownedValues: OwnedValues = {
  ownsItemByListPath: { [argsPath]: isOurItem, [sysctlListPath]: isOurItem },
}

const canLoseMember: ConfigCondition = (config, view) =>
  resolveDeploymentMode(config) === null &&
  isK8sDistroSelected(config, view) &&
  view.topology.store === 'deployed-etcd' &&
  view.topology.etcdReplicas > 1

export const deadMemberSwitch = defineSwitch(
  {
    questionId: 'dead-etcd-member',
    paths: [sysctlListPath],
    dependsOnPaths: ['controlPlane.backingStore', 'controlPlane.distro'],
    title: 'Recover faster from a dead etcd member',
    help: 'Fewer control-plane pods restart when a node dies.',
    hostRequirementText:
      'The host cluster needs Kubernetes 1.29, and its policies must allow three keepalive sysctls.',
    when: (config, view) => canLoseMember(config, view) || hasAllItems(view.effectiveValues),
  },
  (_, view) => hasAllItems(view.effectiveValues),
  (state, isOn) => {
    const { overrides } = state.config
    const values = isOn
      ? ourItems.reduce((result, { path, item }) => withKeyedItem(result, path, item), overrides)
      : withoutOwnedValues(overrides, ownedValues)
    return diffOverridesToEdits(state, values)
  },
)

export const deadMemberSetUp: SetUp = {
  question: deadMemberSwitch,
  ...ownedValues,
  precondition: (config, view) => (canLoseMember(config, view) ? 'deployed-etcd' : null),
}
