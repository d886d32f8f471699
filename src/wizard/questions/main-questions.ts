import { formatChartVersion, resolveDeploymentMode, isMinorAtLeast } from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { podComponentPaths, getReplicasPath } from '../form/pod-components.ts'
import { readDistroId, distros, platforms } from '../form/conditions.ts'
import { syncsWorkloadsToHost } from '../form/field.ts'
import { defaultImageRegistryPath } from '../form/images.ts'
import type { AnswerOption, ConfigCondition, ConfigWithView } from '../form/step.ts'
import { listOnOffAnswers } from '../form/switch.ts'
import { canChooseLoadBalancerScheme, loadBalancerSchemeEntry } from '../steps/access/load-balancer.ts'
import { findAccessMethod } from '../steps/access/methods.ts'
import { backingStoreQuestion, describeBackingStore } from '../steps/backing-store/choice.ts'
import { backingStores } from '../steps/backing-store/stores.ts'
import { distributionQuestion, describeDistroAndVersion } from '../steps/distro/distribution.ts'
import {
  toChartVersionAnswer,
  toDistroVersionAnswer,
  chartAndDistroQuestion,
} from '../steps/distro/version.ts'
import { listSummarisedReplicasAndVolumes, describeReplicaCounts } from '../steps/summarised-settings.ts'
import {
  addSqliteToFailuresAnswer,
  describeAvailability,
  nodeFailuresQuestion,
} from '../steps/high-availability/node-failures-question.ts'
import { readCurrentFailuresAnswer } from '../steps/high-availability/failures.ts'
import { hardeningQuestion } from '../steps/isolation/hardening-question.ts'
import {
  buildOptionQuestion,
  platformQuestion,
  presetQuestion,
  switchDeploymentMode,
  switchPlatform,
} from '../steps/start/start-questions.ts'
import { nonRootOnlyQuestion } from '../steps/start/non-root-only.ts'
import { allPresets, allPresetOptions } from '../steps/start/presets.ts'
import {
  readSelectedPresetAnswer,
  readSelectedAndOwnValuesAnswers,
} from '../steps/start/preset-guarantees.ts'
import {
  buildDelegatingQuestion,
  defineEntryQuestion,
  defineQuestion,
  type CompleteQuestion,
} from './question.ts'
import {
  formatChartChoice,
  getChartChoice,
  listSelectableChartIds,
} from '../../core/chart/releases/resolve-version.ts'

// Declares the wizard's main questions, such as the platform, the starting point and the backing store. Each
// has its own React component, unlike the questions that are entries of a step's form.
//
// Each question is declared with `defineQuestion`, which takes these fields among others:
// - `behaviour` reads and writes the answer. Most behaviours are imported, and have names such as
//   `presetQuestion`.
// - `paths` lists the settings that hold the answer. It is empty if no particular settings do.
// - `dependsOnPaths` lists other settings that are read when an answer is applied.
// - `describe` puts the current answer into words.
// - `describeForStepList` does the same for the wizard's list of steps.
// - `summary` adjusts how the wizard's summary shows the answer.
//
// A behaviour normally writes an answer with `applyAnswer`. If one answer also answers other questions, the
// behaviour has `applyCombinedAnswer`, and the wizard calls that function instead.

/** A possible answer, with its title in English. */
interface AnswerRow {
  readonly id: string
  readonly title: string
  /** The first chart version that offers the answer. */
  readonly minChartMinor?: string
}

const backingStorePath = 'controlPlane.backingStore'

/** The sections that configure the pods of the control plane, its store and CoreDNS. */
const componentPaths = [podComponentPaths.controlPlane, backingStorePath, 'controlPlane.coredns']

/** The deployment mode is `docker` or `standalone`, or null on a host cluster. */
const hasHostCluster: ConfigCondition = (config) => resolveDeploymentMode(config) === null
const lacksHostCluster: ConfigCondition = (config, view) => !hasHostCluster(config, view)

/** Converts rows to translated answers, without those that need a newer chart. */
function listAvailableAnswers(
  rows: readonly AnswerRow[],
  { config }: ConfigWithView,
): readonly AnswerOption[] {
  return rows
    .filter(({ minChartMinor }) => minChartMinor === undefined || isMinorAtLeast(config.chart, minChartMinor))
    .map(({ id, title }) => ({ value: id, title: translate(title) }))
}

/** Returns the translated title of an answer, or an empty text if no row has it. */
function findAnswerTitle(rows: readonly AnswerRow[], answer: string | null): string {
  const row = rows.find(({ id }) => id === answer)
  return row ? translate(row.title) : ''
}

/**
 * Lists the starting points of the current deployment mode, followed by "Your own values" if there are such
 * values.
 */
function listStartingPointAnswers(state: ConfigWithView): readonly AnswerOption[] {
  const currentMode = resolveDeploymentMode(state.config)
  const presets = allPresets.filter(({ deploymentMode = null }) => deploymentMode === currentMode)
  const presetAnswers = listAvailableAnswers(presets, state)
  const { ownValuesAnswer } = readSelectedAndOwnValuesAnswers(state)
  if (!ownValuesAnswer) return presetAnswers
  return [...presetAnswers, { value: ownValuesAnswer, title: t`Your own values` }]
}

/** Lists the chart versions that support the current starting point. */
function listChartVersionAnswers({ config }: ConfigWithView): readonly AnswerOption[] {
  const minChartMinor = allPresets.find(({ id }) => id === config.start.presetId)?.minChartMinor
  return listSelectableChartIds()
    .filter((minor) => !minChartMinor || isMinorAtLeast(minor, minChartMinor))
    .map((minor) => ({ value: minor, title: formatChartVersion(minor) }))
}

/** How each on/off option of a starting point is shown, by option ID. */
const displayByPresetOption = {
  offline: { paths: [defaultImageRegistryPath], answers: listOnOffAnswers },
  rootless: {
    paths: [`${podComponentPaths.controlPlane}.security`, `${podComponentPaths.etcd}.security`],
    dependsOnPaths: componentPaths,
    when: [hasHostCluster],
    answers: listOnOffAnswers,
  },
  // The Isolation step has replaced this option. Old links and drafts may still have it turned on, so its
  // question must exist. With no answers to offer, the question is never asked.
  untrusted: { paths: [], answers: () => [] },
}

/**
 * The main questions, in an order in which they can be answered. Their React components refer to them by ID.
 */
export const mainQuestions: readonly CompleteQuestion[] = [
  // While Standalone or Docker is selected, this question is shown instead of the list of platforms. The
  // empty answer leads back to a host cluster.
  defineQuestion({
    behaviour: {
      id: 'mode',
      read: ({ config }) => resolveDeploymentMode(config) ?? '',
      // Switching the mode also picks a starting point and a platform, so the answer is a combined one.
      applyCombinedAnswer: switchDeploymentMode,
      // The type of a behaviour requires this field too, so it repeats the line above.
      applyAnswer: ({ config }, answer, charts) => switchDeploymentMode(config, answer, charts),
    },
    step: 'start',
    title: 'Runs on',
    paths: [],
    when: [lacksHostCluster],
    answers: () => [
      { value: '', title: t`Host cluster` },
      { value: 'docker', title: 'Docker' },
      { value: 'standalone', title: 'Standalone' },
    ],
  }),

  defineQuestion({
    behaviour: presetQuestion,
    step: 'start',
    title: 'Starting point',
    summary: { isStartingPointQuestion: true },
    paths: [],
    dependsOnPaths: [...componentPaths, 'privateNodes'],
    answers: listStartingPointAnswers,
    describeForStepList: (state) =>
      findAnswerTitle(allPresets, readSelectedPresetAnswer(state)) || t`Your own values`,
  }),

  defineQuestion({
    // Choosing a platform also switches from Standalone or Docker to a host cluster.
    behaviour: { ...platformQuestion, applyCombinedAnswer: switchPlatform },
    step: 'start',
    title: 'Runs on',
    paths: [],
    dependsOnPaths: componentPaths,
    when: [hasHostCluster],
    answers: (state) => listAvailableAnswers(platforms, state),
    describe: ({ config }) => findAnswerTitle(platforms, config.cluster.platform) || t`not specified`,
    // Standalone and Docker have no platform. An empty text adds nothing to the list of steps.
    describeForStepList: ({ config, view }) =>
      hasHostCluster(config, view) ? findAnswerTitle(platforms, config.cluster.platform) : '',
  }),

  ...allPresetOptions.map(({ id, title }) =>
    defineQuestion({
      behaviour: id === 'rootless' ? nonRootOnlyQuestion : buildOptionQuestion(`option.${id}`),
      step: 'start',
      title,
      ...displayByPresetOption[id],
    }),
  ),

  // The distribution and the chart version depend on each other. So the next two questions delegate: each
  // converts its answer, and lets `chartAndDistroQuestion` write both. For example, the answer `k3s` is
  // passed on as `k3s@0.32`.
  defineQuestion({
    behaviour: buildDelegatingQuestion({
      id: 'distro',
      read: ({ config }) => readDistroId(config.overrides),
      targetQuestion: chartAndDistroQuestion,
      toTargetAnswer: toDistroVersionAnswer,
    }),
    step: 'distro',
    title: 'Distribution',
    paths: distributionQuestion.paths,
    dependsOnPaths: componentPaths,
    answers: (state) => listAvailableAnswers(distros, state),
    describeForStepList: describeDistroAndVersion,
  }),
  defineQuestion({
    behaviour: buildDelegatingQuestion({
      id: 'chart',
      read: ({ config }) => getChartChoice(config),
      targetQuestion: chartAndDistroQuestion,
      toTargetAnswer: toChartVersionAnswer,
    }),
    step: 'distro',
    title: 'vCluster version',
    paths: [],
    dependsOnPaths: componentPaths,
    answers: listChartVersionAnswers,
    describe: ({ config }) => formatChartChoice(config),
    describeForStepList: ({ config }) => `vCluster ${formatChartChoice(config)}`,
  }),

  defineQuestion({
    behaviour: backingStoreQuestion,
    step: 'backing-store',
    title: 'Backing store',
    paths: backingStores.map(({ enabledPath }) => enabledPath),
    dependsOnPaths: [podComponentPaths.controlPlane, backingStorePath],
    answers: (state) => listAvailableAnswers(backingStores, state),
    describe: describeBackingStore,
    describeForStepList: describeBackingStore,
  }),

  defineQuestion({
    behaviour: buildDelegatingQuestion({
      id: 'failures',
      read: readCurrentFailuresAnswer,
      targetQuestion: nodeFailuresQuestion,
      // High availability replaces SQLite with etcd. A user who had SQLite, and returns to the answer `none`
      // below, should get SQLite back. For such a user, `none` is passed on as `sqlite`.
      toTargetAnswer: addSqliteToFailuresAnswer,
    }),
    step: 'high-availability',
    title: 'Nodes that may fail',
    // The summary has a row for this step, with a note such as `Control plane × 3, etcd × 3`. So the summary
    // need not list the replicas and volumes again as single settings.
    summary: {
      isShownInStepRow: () => true,
      listEditsShownInStepRow: listSummarisedReplicasAndVolumes,
      formatStepNote: describeReplicaCounts,
    },
    paths: [getReplicasPath('controlPlane'), getReplicasPath('etcd'), getReplicasPath('coredns')],
    dependsOnPaths: [...componentPaths, 'controlPlane.advanced.podDisruptionBudget'],
    when: [hasHostCluster],
    answers: () => [
      { value: 'none', title: t`Stops if a node fails` },
      { value: 'one', title: t`Tolerates one failed node` },
      { value: 'two', title: t`Tolerates two failed nodes` },
    ],
    describe: describeAvailability,
    describeForStepList: describeAvailability,
  }),

  defineQuestion({
    behaviour: hardeningQuestion,
    step: 'isolation',
    title: 'Harden shared nodes',
    paths: [],
    dependsOnPaths: [
      'sync.fromHost.nodes',
      'networking.advanced.proxyKubelets',
      'policies.resourceQuota',
      'policies.podSecurityStandard',
    ],
    when: [syncsWorkloadsToHost],
    answers: listOnOffAnswers,
  }),
]

const usesKnownCloudLoadBalancer: ConfigCondition = ({ cluster }, { effectiveValues }) =>
  findAccessMethod(effectiveValues)?.id === 'load-balancer' && canChooseLoadBalancerScheme(cluster.platform)

/**
 * Asks whether the load balancer is public or internal. It is not in `mainQuestions`, because it can be
 * answered only after the access method.
 */
export const loadBalancerSchemeQuestion = defineEntryQuestion({
  step: 'access',
  entry: { ...loadBalancerSchemeEntry, title: 'Load balancer', summary: { isAlwaysListed: true } },
  outerConditions: [usesKnownCloudLoadBalancer],
})
