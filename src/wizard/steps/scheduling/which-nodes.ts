import {
  isSameJson,
  hasKnownNodeLabels,
  hasNodesOnDemand,
  isAtLeast,
  isBackupJob,
  type Json,
  type JsonObject,
  listNodeManagers,
  getPoolLabel,
  poolLabels,
  setBackupAffinity,
  updateManifests,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { workloadPaths } from '../../form/components.ts'
import { hasEtcdPods, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type {
  FormState,
  ConfigCondition,
  FieldEntry,
  FormRow,
  ConfigWithView,
  QuestionEntry,
} from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { runsDnsPods } from '../high-availability/step.ts'
import { withEtcdAntiAffinity } from './anti-affinity.ts'
import { findNodePool, poolLabelLens, poolNameLens, poolTaintLens, withNodePool } from './node-pool.ts'
import {
  avoidsSpot,
  withoutNodeRestrictions,
  customSpotLabelLens,
  restrictsNodes,
  withSpotNodesExcluded,
} from './spot-nodes.ts'
import type { Config } from '../../../core/config.ts'
import type { Platform } from '../../../core/chart/facts/platform.ts'

// The question "Nodes" of the Scheduling step: any node, no spot nodes, or a node pool. The answer is written
// to the scheduling settings of the control plane, etcd and CoreDNS. Below, a "section" is the dotted path of
// one component's scheduling settings.

const controlPlaneSection = `${workloadPaths.controlPlane}.scheduling`
const etcdSection = `${workloadPaths.etcd}.scheduling`
const manifestsPath = 'experimental.deploy.host.manifestsTemplate'

/**
 * Checks whether tenants are limited to a node pool. The syncer then puts CoreDNS there too, so selecting a
 * second pool would leave it no node.
 */
const hasTenantPool = ({ overrides }: Config): boolean =>
  findNodePool(getDottedValue(overrides, 'sync.fromHost.nodes.selector.labels')) !== undefined

/**
 * Checks whether the pool is a compute class of GKE. CoreDNS stays outside, because GKE may reject a class
 * beside the `kubernetes.io/os` selector that vCluster gives it.
 */
function hasComputeClass({ overrides }: Config): boolean {
  const label = findNodePool(getDottedValue(overrides, `${controlPlaneSection}.nodeSelector`))?.labelKey
  return label === getPoolLabel('gke', { isAutoMode: true })
}

/**
 * Lists the sections of all components that have pods. CoreDNS has no affinity or tolerations before 0.21.
 */
const listSchedulingSections = ({ config, view }: ConfigWithView): readonly string[] => [
  controlPlaneSection,
  ...(hasEtcdPods(config, view) ? [etcdSection] : []),
  ...(runsDnsPods(config, view) &&
  isAtLeast(config.chart, '0.21') &&
  !hasTenantPool(config) &&
  !hasComputeClass(config)
    ? [workloadPaths.coredns]
    : []),
]

function updateValue(
  values: JsonObject,
  path: string,
  change: (value: Json | undefined) => Json | undefined,
): JsonObject {
  const newValue = change(getDottedValue(values, path))
  return isSameJson(newValue, getDottedValue(values, path)) ? values : withDottedValue(values, path, newValue)
}

/** Returns the answer for one component, or null if it has a node affinity of the user's own. */
function readSectionAnswer(values: JsonObject, section: string): string | null {
  if (findNodePool(getDottedValue(values, `${section}.nodeSelector`))) return 'pool'
  const affinity = getDottedValue(values, `${section}.affinity`)
  if (avoidsSpot(affinity)) return 'no-spot'
  return restrictsNodes(affinity) ? null : 'any'
}

/** Returns the current answer, or null unless all components select the same nodes. */
function readAnswer(state: ConfigWithView): string | null {
  const { overrides } = state.config
  const serialiseNodeChoice = (section: string) =>
    JSON.stringify([
      readSectionAnswer(overrides, section),
      findNodePool(getDottedValue(overrides, `${section}.nodeSelector`)),
    ])
  return new Set(listSchedulingSections(state).map(serialiseNodeChoice)).size === 1
    ? readSectionAnswer(overrides, controlPlaneSection)
    : null
}

const automaticModeNames: Readonly<Partial<Record<Platform, string>>> = { eks: 'Auto Mode', gke: 'Autopilot' }

/**
 * Checks whether the node labels in the values are those of EKS Auto Mode or GKE Autopilot. Without labels,
 * the host cluster's facts decide.
 */
function isAutomatic({ overrides, host, cluster: { platform } }: Config): boolean {
  if (platform === null || !automaticModeNames[platform]) return false
  const label = findNodePool(getDottedValue(overrides, `${controlPlaneSection}.nodeSelector`))?.labelKey
  if (label !== undefined) return label === getPoolLabel(platform, { isAutoMode: true })
  const affinity = getDottedValue(overrides, `${controlPlaneSection}.affinity`)
  return avoidsSpot(affinity)
    ? isSameJson(affinity, withSpotNodesExcluded(affinity, platform, { isAutoMode: true }))
    : hasNodesOnDemand(host)
}

/**
 * Writes `answer` to the scheduling settings at `section`. Pool name, taint and spot label are copied from
 * the control plane.
 */
function writeSectionAnswer(
  values: JsonObject,
  section: string,
  answer: string,
  { config }: ConfigWithView,
): JsonObject {
  const { overrides, cluster, release } = config
  const getControlPlaneValue = (key: string) =>
    readSectionAnswer(overrides, controlPlaneSection) === answer
      ? getDottedValue(overrides, `${controlPlaneSection}.${key}`)
      : undefined

  // The node selector. A new pool has an empty name until the user enters one.
  const pool =
    answer === 'pool'
      ? (findNodePool(getControlPlaneValue('nodeSelector')) ?? {
          labelKey: getPoolLabel(cluster.platform, { isAutoMode: isAutomatic(config) }),
          name: '',
        })
      : undefined
  const valuesWithSelector = updateValue(values, `${section}.nodeSelector`, (selector) =>
    withNodePool(selector, pool),
  )

  // The toleration: copy that of the pool, or remove it together with the pool.
  const taint = pool && poolTaintLens.read(getControlPlaneValue('tolerations'))
  const isTaintChanged = pool ? taint !== undefined : readSectionAnswer(values, section) === 'pool'
  const valuesWithToleration = updateValue(valuesWithSelector, `${section}.tolerations`, (tolerations) =>
    isTaintChanged && poolTaintLens.read(tolerations) !== taint
      ? poolTaintLens.write(tolerations, taint)
      : tolerations,
  )

  // The node affinity.
  return updateValue(valuesWithToleration, `${section}.affinity`, (oldAffinity) => {
    let affinity = withoutNodeRestrictions(oldAffinity)
    if (answer === 'no-spot') {
      affinity = withSpotNodesExcluded(affinity, cluster.platform, { isAutoMode: isAutomatic(config) })
      affinity = customSpotLabelLens.write(
        affinity,
        customSpotLabelLens.read(getControlPlaneValue('affinity')),
      )
    }
    return section === etcdSection && !isSameJson(oldAffinity, affinity)
      ? withEtcdAntiAffinity(affinity, release.name)
      : affinity
  })
}

/** Writes `answer` for all components. The answer itself can decide whether CoreDNS is one of them. */
function writeAnswer(state: ConfigWithView, answer: string): JsonObject {
  const { config, view } = state
  const overrides = writeSectionAnswer(config.overrides, controlPlaneSection, answer, state)
  const newSections = listSchedulingSections({ config: { ...config, overrides }, view })
  return [...new Set([...listSchedulingSections(state), ...newSections])].reduce(
    (values, section) =>
      writeSectionAnswer(values, section, newSections.includes(section) ? answer : 'any', state),
    config.overrides,
  )
}

const nodesQuestion: QuestionEntry = {
  questionId: 'which-nodes',
  paths: [],
  summary: { isShownInStepRow: true, hiddenLensNames: [poolNameLens.partName] },
  title: 'Nodes',
  help: 'For the control plane, etcd, CoreDNS and backups.',
  answers: () => [
    { value: 'any', title: t`Any node` },
    { value: 'no-spot', title: t`No spot nodes` },
    { value: 'pool', title: t`A node pool` },
  ],
  read: readAnswer,
  applyAnswer: (input, answer) => diffOverridesToEdits(input, writeAnswer(input, answer)),
  describeForStepList: (state) => (readAnswer(state) === 'no-spot' ? t`no spot nodes` : ''),
}

/**
 * Asked only on EKS and GKE, where the node labels depend on whether Auto Mode or Autopilot manages the
 * nodes.
 */
const managerQuestion: QuestionEntry = {
  questionId: 'node-manager',
  paths: [],
  dependsOnPaths: ['controlPlane.backingStore'],
  title: 'Nodes are managed by',
  help: 'Each accepts other labels.',
  when: (config, view) =>
    ['pool', 'no-spot'].includes(readAnswer({ config, view }) ?? '') &&
    (config.cluster.platform ?? '') in automaticModeNames,
  answers: ({ config: { cluster } }) => [
    { value: 'usual', title: cluster.platform === 'eks' ? t`Node groups` : t`Node pools` },
    { value: 'automatic', title: automaticModeNames[cluster.platform ?? 'other'] ?? '' },
  ],
  read: ({ config }) => (isAutomatic(config) ? 'automatic' : 'usual'),
  applyAnswer(input, answer) {
    const { platform } = input.config.cluster
    const usesAutomaticMode = answer === 'automatic'
    const relabel = (values: JsonObject, section: string): JsonObject =>
      readAnswer(input) === 'pool'
        ? updateValue(values, `${section}.nodeSelector`, (selector) =>
            poolLabelLens.write(selector, getPoolLabel(platform, { isAutoMode: usesAutomaticMode })),
          )
        : updateValue(values, `${section}.affinity`, (rules) =>
            withSpotNodesExcluded(rules, platform, { isAutoMode: usesAutomaticMode }),
          )
    return diffOverridesToEdits(input, listSchedulingSections(input).reduce(relabel, input.config.overrides))
  },
}

const hasPoolName = ({ config }: ConfigWithView): boolean =>
  poolNameLens.read(getDottedValue(config.overrides, `${controlPlaneSection}.nodeSelector`)) !== undefined

/**
 * Applies the current answer to etcd or CoreDNS when the component is turned on, and removes it when the
 * component is turned off.
 */
function updateToggledComponents(before: FormState, after: FormState): JsonObject {
  const answer = readAnswer(before)
  const { overrides } = after.config
  if (answer === null || answer === 'any' || answer !== readSectionAnswer(overrides, controlPlaneSection))
    return overrides
  const oldSections = listSchedulingSections(before)
  const newSections = listSchedulingSections(after)
  // A restored pool name reaches only the components that existed when it was saved, so it is written to all
  // of them again.
  const gainsPoolName = answer === 'pool' && !hasPoolName(before) && hasPoolName(after)
  return [etcdSection, workloadPaths.coredns]
    .filter((section) => gainsPoolName || oldSections.includes(section) !== newSections.includes(section))
    .reduce(
      (values, section) =>
        writeSectionAnswer(values, section, newSections.includes(section) ? answer : 'any', after),
      overrides,
    )
}

/** Updates the components after any change. The backup job avoids spot nodes whenever etcd does. */
function updateAfterChange(before: FormState, after: FormState): JsonObject {
  const oldValues = before.config.overrides
  const values = updateToggledComponents(before, after)
  const affinityPath = `${etcdSection}.affinity`
  const avoidsSpotNodes = avoidsSpot(getDottedValue(values, affinityPath))
  const isUnchanged = [affinityPath, manifestsPath].every((path) =>
    isSameJson(getDottedValue(oldValues, path), getDottedValue(values, path)),
  )
  if (isUnchanged) return values
  const valuesWithAffinity = updateValue(values, affinityPath, (rules) =>
    avoidsSpotNodes ? withEtcdAntiAffinity(rules, after.config.release.name) : rules,
  )
  return updateValue(valuesWithAffinity, manifestsPath, (text) =>
    updateManifests(text, isBackupJob, (job) =>
      setBackupAffinity(job, { shouldFollowEtcd: avoidsSpotNodes }),
    ),
  )
}

/**
 * Changes the pool label to that of the platform `to`. A custom label is kept, and so is Karpenter's if
 * Karpenter can run there.
 */
function movePool(selector: Json | undefined, from: Platform | null, to: Platform | null): Json | undefined {
  const { labelKey: label = '', name = '' } = findNodePool(selector) ?? {}
  const isLabelOfOtherPlatform =
    poolLabels.includes(label) && !listNodeManagers(to).some(({ pool }) => pool === label)
  return label === getPoolLabel(from) || isLabelOfOtherPlatform
    ? withNodePool(selector, { labelKey: getPoolLabel(to), name })
    : selector
}

/** Replaces the spot labels of the platform `from` by those of `to`, unless the user has changed them. */
function moveSpotLabels(
  affinity: Json | undefined,
  from: Platform | null,
  to: Platform | null,
): Json | undefined {
  if (!avoidsSpot(affinity)) return affinity
  const isUnedited = [false, true].some((usesAutomaticMode) =>
    isSameJson(affinity, withSpotNodesExcluded(affinity, from, { isAutoMode: usesAutomaticMode })),
  )
  return isUnedited ? withSpotNodesExcluded(affinity, to) : affinity
}

export const nodeSelectionSetUp: SetUp = {
  question: nodesQuestion,
  updateAfterChange,
  adaptToPlatform: (oldValues, from, to) =>
    [controlPlaneSection, etcdSection, workloadPaths.coredns].reduce((values, section) => {
      const valuesWithPool = updateValue(values, `${section}.nodeSelector`, (selector) =>
        movePool(selector, from, to),
      )
      return updateValue(valuesWithPool, `${section}.affinity`, (affinity) =>
        moveSpotLabels(affinity, from, to),
      )
    }, oldValues),
}

const isPool: ConfigCondition = (config, view) => readAnswer({ config, view }) === 'pool'

/** Makes a field edit a setting of the control plane, and write the same value to the other components. */
const bindToAllComponents = (key: string): Pick<FieldEntry, 'path' | 'listMirroredPaths'> => ({
  path: `${controlPlaneSection}.${key}`,
  listMirroredPaths: (config, view) =>
    listSchedulingSections({ config, view })
      .filter((section) => section !== controlPlaneSection)
      .map((section) => `${section}.${key}`),
})

export const nodesRow: FormRow = {
  title: 'Nodes',
  entries: [nodesQuestion],
  note: (config) => {
    if (hasTenantPool(config)) return t`CoreDNS runs on the tenants’ nodes instead.`
    if (hasComputeClass(config)) return t`CoreDNS stays outside: GKE may reject a compute class for it.`
    return isAtLeast(config.chart, '0.21') ? null : t`CoreDNS follows only from vCluster 0.21.`
  },
  followUpEntries: [
    managerQuestion,
    {
      ...bindToAllComponents('nodeSelector'),
      lens: poolNameLens,
      title: 'Node pool',
      help: '',
      example: 'vclusters',
      when: isPool,
    },
    {
      ...bindToAllComponents('nodeSelector'),
      lens: poolLabelLens,
      title: 'Label of the pool',
      help: 'The node label that contains the name of the pool.',
      suggestions: ({ cluster }) =>
        listNodeManagers(cluster.platform).map(({ pool, title }) => ({ value: pool, note: title })),
      when: isPool,
    },
    {
      ...bindToAllComponents('tolerations'),
      lens: poolTaintLens,
      title: 'Taint of the pool',
      help: 'Leave empty if the pool has no taint.',
      example: 'dedicated=system:NoSchedule',
      when: isPool,
    },
    {
      ...bindToAllComponents('affinity'),
      lens: customSpotLabelLens,
      title: 'Label of spot nodes',
      help: 'Not needed if you choose EKS, GKE or AKS on Start.',
      example: 'lifecycle=spot',
      when: (config, view) =>
        readAnswer({ config, view }) === 'no-spot' && !hasKnownNodeLabels(config.cluster.platform),
    },
  ],
}
