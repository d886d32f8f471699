import {
  hasKnownNodeLabels,
  isMinorAtLeast,
  type JsonObject,
  listPossibleNodeProvisioners,
  getPoolLabel,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { ConfigCondition, FieldEntry, FormRow, ConfigWithView, QuestionEntry } from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import { chooseHostPool, suggestHostPools } from './host-pools.ts'
import { poolLabelLens, poolNameLens, poolTaintLens } from './node-pool.ts'
import {
  autoModeTitleByPlatform,
  hasTenantNodePool,
  listActiveSchedulingPaths,
  type NodesAnswer,
  readNodesAnswer,
  schedulingPathByComponent,
  selectsGkeComputeClass,
  updateDottedValue,
  usesAutoModeNodes,
  writeNodesAnswer,
} from './nodes-answer.ts'
import { customSpotLabelLens, withSpotNodesExcluded } from './spot-nodes.ts'

// The entry "Nodes" in the form's Scheduling step. It asks whether the control plane, etcd and CoreDNS run on
// any node, on no spot nodes, or in a node pool, and shows the follow-up fields for that answer.
// The backup job needs no settings of its own, because it takes over those of its store.

export const whichNodesQuestion: QuestionEntry = {
  questionId: 'which-nodes',
  // A question shows the findings about its `paths`. This question shows none.
  paths: [],
  // The wizard's summary is a table. Its row for the whole Scheduling step already names the answer and the
  // pool. So the summary needs no further row for either of them.
  summary: {
    isShownInStepRow: () => true,
    lensPartsWithoutRow: [poolNameLens.partName],
  },
  title: 'Nodes',
  help: 'For the control plane, etcd, CoreDNS and backups.',
  answers: () => [
    { value: 'any', title: t`Any node` },
    { value: 'no-spot', title: t`No spot nodes` },
    { value: 'pool', title: t`A node pool` },
  ],
  read: readNodesAnswer,
  applyAnswer: (state, answer) => diffOverridesToEdits(state, writeNodesAnswer(state, answer as NodesAnswer)),
  describeForStepList: (state) => (readNodesAnswer(state) === 'no-spot' ? t`no spot nodes` : ''),
}

/**
 * Asked only on EKS and GKE. Their nodes have other labels in auto mode (EKS Auto Mode, GKE Autopilot) than
 * in the usual node groups or node pools.
 */
const nodeManagerQuestion: QuestionEntry = {
  questionId: 'node-manager',
  paths: [],
  // The answer is written to the settings of etcd only if etcd has its own pods. The backing store decides
  // whether it has.
  dependsOnPaths: ['controlPlane.backingStore'],
  title: 'Nodes are managed by',
  help: 'Decides which node labels the wizard selects by.',
  when: (config, view) => {
    const nodesAnswer = readNodesAnswer({ config, view })
    const needsNodeLabels = nodesAnswer === 'pool' || nodesAnswer === 'no-spot'
    const platformHasAutoMode = (config.cluster.platform ?? '') in autoModeTitleByPlatform
    return needsNodeLabels && platformHasAutoMode
  },
  answers: ({ config: { cluster } }) => [
    { value: 'usual', title: cluster.platform === 'eks' ? t`Node groups` : t`Node pools` },
    { value: 'automatic', title: autoModeTitleByPlatform[cluster.platform ?? 'other'] ?? '' },
  ],
  read: ({ config }) => (usesAutoModeNodes(config) ? 'automatic' : 'usual'),
  applyAnswer: (state, answer) => {
    const newOverrides = switchNodeLabels(state, { isAutoMode: answer === 'automatic' })
    return diffOverridesToEdits(state, newOverrides)
  },
}

/**
 * Returns the overrides with the node labels of auto mode or of usual nodes: the pool label if a pool is
 * selected, and otherwise the spot labels.
 */
function switchNodeLabels(state: ConfigWithView, mode: { readonly isAutoMode: boolean }): JsonObject {
  const { platform } = state.config.cluster
  const selectsPool = readNodesAnswer(state) === 'pool'
  let values = state.config.overrides
  for (const schedulingPath of listActiveSchedulingPaths(state)) {
    if (selectsPool) {
      values = updateDottedValue(values, `${schedulingPath}.nodeSelector`, (selector) =>
        poolLabelLens.write(selector, getPoolLabel(platform, mode)),
      )
    } else {
      values = updateDottedValue(values, `${schedulingPath}.affinity`, (affinity) =>
        withSpotNodesExcluded(affinity, platform, mode),
      )
    }
  }
  return values
}

const isPoolSelected: ConfigCondition = (config, view) => readNodesAnswer({ config, view }) === 'pool'

/**
 * Makes a field edit a scheduling setting of the control plane, and write the same value to etcd and CoreDNS.
 */
const bindToAllComponents = (key: string): Pick<FieldEntry, 'path' | 'listMirroredPaths'> => ({
  path: `${schedulingPathByComponent.controlPlane}.${key}`,
  listMirroredPaths: (config, view) =>
    listActiveSchedulingPaths({ config, view })
      .filter((schedulingPath) => schedulingPath !== schedulingPathByComponent.controlPlane)
      .map((schedulingPath) => `${schedulingPath}.${key}`),
})

export const nodesRow: FormRow = {
  title: 'Nodes',
  entries: [whichNodesQuestion],
  note: (config) => {
    // In the following cases, CoreDNS does not run on the chosen nodes. The note tells the user why.
    if (hasTenantNodePool(config)) return t`CoreDNS runs on the tenants’ nodes instead.`
    // On GKE Autopilot, a node pool is selected as a "compute class". CoreDNS stays outside that pool.
    if (selectsGkeComputeClass(config)) {
      return t`CoreDNS stays outside: GKE may reject a compute class for it.`
    }
    // Before chart 0.21, CoreDNS has no affinity or tolerations, so the answer does not apply to CoreDNS.
    return isMinorAtLeast(config.chart, '0.21') ? null : t`CoreDNS follows only from vCluster 0.21.`
  },
  followUpEntries: [
    nodeManagerQuestion,
    {
      ...bindToAllComponents('nodeSelector'),
      lens: poolNameLens,
      title: 'Node pool',
      help: 'Any name. A checked host cluster offers its pools.',
      suggestions: suggestHostPools,
      applySuggestion: chooseHostPool,
      example: 'vclusters',
      when: isPoolSelected,
    },
    {
      ...bindToAllComponents('nodeSelector'),
      lens: poolLabelLens,
      title: 'Label of the pool',
      help: 'The node label that contains the name of the pool.',
      suggestions: ({ cluster }) =>
        listPossibleNodeProvisioners(cluster.platform).map(({ poolLabel, title }) => ({
          value: poolLabel,
          note: title,
        })),
      when: isPoolSelected,
    },
    {
      ...bindToAllComponents('tolerations'),
      lens: poolTaintLens,
      title: 'Taint of the pool',
      help: 'Leave empty if the pool has no taint.',
      example: 'dedicated=system:NoSchedule',
      when: isPoolSelected,
    },
    {
      ...bindToAllComponents('affinity'),
      lens: customSpotLabelLens,
      title: 'Label of spot nodes',
      help: 'Not needed if you choose EKS, GKE or AKS on Start.',
      example: 'lifecycle=spot',
      when: (config, view) =>
        readNodesAnswer({ config, view }) === 'no-spot' && !hasKnownNodeLabels(config.cluster.platform),
    },
  ],
}
