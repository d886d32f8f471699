import { describePrivilegedLevel, getAtPath, getContextPaths, type PodSettings } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import type { ConfigWithView, FieldGroup } from '../../form/step.ts'
import { defineSwitch } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { isLevelOnlyForCoredns, nonRootPolicy, nonRootSetUp, nonRootSwitch } from './non-root.ts'
import { podLabelsRow, podLabelsSetUp } from './pod-labels.ts'
import {
  buildPolicyEdits,
  describeFailingPods,
  followPods,
  isPolicyOn,
  podDependencyPaths,
  type PodPolicy,
} from './pod-policy.ts'
import { syncsWorkloadsToHost, toRow } from '../../form/field.ts'

// "Policies of the host": one control for each thing that admission policies commonly demand of all pods.

const readOnlyKey = 'readOnlyRootFilesystem'

const listReadOnlyPaths = ({ containerContextPaths }: PodSettings) =>
  containerContextPaths.map((path) => [...path, readOnlyKey])

const readOnlyPolicy: PodPolicy = {
  isMet: (pod, { view }) =>
    listReadOnlyPaths(pod).every((path) => getAtPath(view.effectiveValues, path) === true),
  buildOnEdits: (pod) => listReadOnlyPaths(pod).map((path) => ({ op: 'set', path, value: true })),
  // CoreDNS has a read-only root by default.
  buildOffEdits: (pod) =>
    pod.part === 'coredns' ? [] : listReadOnlyPaths(pod).map((path) => ({ op: 'unset', path })),
}

const readOnlySwitch = defineSwitch(
  {
    questionId: 'read-only-root',
    paths: [[...getContextPaths('control-plane').container, readOnlyKey].join('.')],
    dependsOnPaths: podDependencyPaths,
    title: 'Read-only root file system',
    help: 'Tested only with the open-source image.',
  },
  (config, view) => isPolicyOn(readOnlyPolicy, { config, view }),
  (state, isOn) => buildPolicyEdits(readOnlyPolicy, state, isOn),
)

export const hostPolicySetUps: readonly SetUp[] = [
  nonRootSetUp,
  {
    question: readOnlySwitch,
    updateAfterChange: (before, after) => followPods(readOnlyPolicy, before, after),
  },
  podLabelsSetUp,
]

/** The settings with containers of the user, whose needs we do not know. */
const ownContainerPaths = [
  'controlPlane.statefulSet.initContainers',
  'controlPlane.statefulSet.sidecarContainers',
  'controlPlane.coredns.overwriteManifests',
  'plugins',
  'plugin',
]

function describeGaps(policy: PodPolicy, state: ConfigWithView): string | null {
  if (!isPolicyOn(policy, state)) return describeFailingPods(policy, state)
  const keys = ownContainerPaths
    .filter((path) => getDottedValue(state.view.minimalOverrides, path))
    .map((path) => path.split('.').at(-1))
  return keys.length > 0 ? t`Not changed or checked here: ${keys.join(', ')}.` : null
}

const joinSentences = (...sentences: readonly (string | false | null)[]): string | null =>
  sentences.filter(Boolean).join(' ') || null

export const hostPoliciesGroup: FieldGroup = {
  title: 'Policies of the host',
  rows: [
    {
      ...toRow(nonRootSwitch),
      note: (config, view) =>
        joinSentences(
          describeGaps(nonRootPolicy, { config, view }),
          isLevelOnlyForCoredns({ config, view }) && describePrivilegedLevel(),
        ),
    },
    {
      ...toRow(readOnlySwitch),
      note: (config, view) =>
        joinSentences(
          syncsWorkloadsToHost(config, view) &&
            t`Such a policy also rejects the container that sync.toHost.pods.rewriteHosts adds to tenants’ StatefulSets. Ask for an exemption, or turn that setting off.`,
          describeGaps(readOnlyPolicy, { config, view }),
        ),
    },
    podLabelsRow,
  ],
}
