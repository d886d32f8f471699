import {
  formatChartTitle,
  resolveDeploymentMode,
  isAtLeast,
  chartMinorsNewestFirst,
} from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import type { Question } from '../actions/question-input.ts'
import { workloadPaths, getReplicasPath } from '../form/components.ts'
import { readDistroId, distros, platforms } from '../form/conditions.ts'
import { syncsWorkloadsToHost } from '../form/field.ts'
import { defaultImageRegistryPath } from '../form/images.ts'
import type { AnswerOption, ConfigCondition, ConfigWithView } from '../form/step.ts'
import { listOnOffAnswers } from '../form/switch.ts'
import { hasSchemeAnnotations, schemeQuestionEntry } from '../steps/access/load-balancer.ts'
import { findAccessMethod } from '../steps/access/methods.ts'
import { backingStoreQuestion, describeBackingStore } from '../steps/backing-store/choice.ts'
import { backingStores } from '../steps/backing-store/stores.ts'
import { distributionQuestion, describeDistro } from '../steps/distro/distribution.ts'
import { toChartVersionAnswer, toDistroVersionAnswer, versionQuestion } from '../steps/distro/version.ts'
import { listFigureEdits, describeReplicaCounts } from '../steps/figures.ts'
import {
  toFailuresAnswer,
  describeAvailability,
  nodeFailuresQuestion,
} from '../steps/high-availability/choice.ts'
import { readFailuresAnswer } from '../steps/high-availability/failures.ts'
import { hardeningQuestion } from '../steps/isolation/choice.ts'
import {
  buildOptionQuestion,
  platformQuestion,
  presetQuestion,
  switchDeploymentMode,
  switchPlatform,
} from '../steps/start/choices.ts'
import { allPresets, availablePresetOptions } from '../steps/start/presets.ts'
import { readStartAnswer, readStartAnswers } from '../steps/start/promises.ts'
import { defineQuestion, defineEntryQuestion, type QuestionDisplay, delegateToQuestion } from './question.ts'

// Declares the wizard's main questions, such as the platform, the starting point and the backing store. Each
// has its own React component (a "block"), unlike the questions that are entries of a step's form.
//
// `paths` are the settings that a question writes, and `dependsOn` those that it reads. `brief` describes the
// answer for the list of steps. `defineQuestion` adds the defaults.

/** Possible answers. `from` is the first chart version that offers one. */
type AnswerTable = readonly { readonly id: string; readonly title: string; readonly minChartMinor?: string }[]

/** Converts the rows of a table to answers, without those that need a newer chart. */
const listAvailableAnswers = (table: AnswerTable, { config }: ConfigWithView): readonly AnswerOption[] =>
  table
    .filter(({ minChartMinor }) => minChartMinor === undefined || isAtLeast(config.chart, minChartMinor))
    .map(({ id, title }) => ({ value: id, title: translate(title) }))

function findAnswerTitle(table: AnswerTable, answer: string | null): string {
  const row = table.find(({ id }) => id === answer)
  return row ? translate(row.title) : ''
}

/** The deployment mode is `docker` or `standalone`, or null on a host cluster. */
const hasHost: ConfigCondition = (config) => resolveDeploymentMode(config) === null
const backingStorePath = 'controlPlane.backingStore'
const componentPaths = [workloadPaths.controlPlane, backingStorePath, 'controlPlane.coredns']

const presetOptionDetails = {
  offline: { paths: [defaultImageRegistryPath] },
  rootless: {
    paths: [`${workloadPaths.controlPlane}.security`, `${workloadPaths.etcd}.security`],
    dependsOnPaths: componentPaths,
  },
  // This option is not offered. It exists so that links and drafts from earlier releases of the wizard still
  // open.
  untrusted: { paths: [], answers: () => [] },
}

/** The questions that a dedicated React component renders. The components refer to them by ID. */
export const blockQuestions: readonly (Question & QuestionDisplay)[] = [
  defineQuestion({
    id: 'mode',
    step: 'start',
    title: 'Platform',
    paths: [],
    when: [(config, view) => !hasHost(config, view)],
    answers: () => [
      { value: '', title: t`Host cluster` },
      { value: 'docker', title: 'Docker' },
      { value: 'standalone', title: 'Standalone' },
    ],
    read: ({ config }) => resolveDeploymentMode(config) ?? '',
    applyAnswer: ({ config }, answer, charts) => switchDeploymentMode(config, answer, charts),
    applyCombinedAnswer: switchDeploymentMode,
  }),
  defineQuestion({
    ...presetQuestion,
    step: 'start',
    title: 'Starting point',
    summary: { isStartingPointQuestion: true },
    paths: [],
    dependsOnPaths: [...componentPaths, 'privateNodes'],
    answers: (input) => {
      const mode = resolveDeploymentMode(input.config)
      const presets = allPresets.filter(({ deploymentMode = null }) => deploymentMode === mode)
      const { own: ownValuesAnswer } = readStartAnswers(input)
      return [
        ...listAvailableAnswers(presets, input),
        ...(ownValuesAnswer ? [{ value: ownValuesAnswer, title: t`Your own values` }] : []),
      ]
    },
    describeForStepList: (input) => findAnswerTitle(allPresets, readStartAnswer(input)) || t`Your own values`,
  }),
  defineQuestion({
    ...platformQuestion,
    step: 'start',
    title: 'Platform',
    paths: [],
    dependsOnPaths: componentPaths,
    when: [hasHost],
    answers: (input) => listAvailableAnswers(platforms, input),
    applyCombinedAnswer: switchPlatform,
    describe: ({ config }) => findAnswerTitle(platforms, config.cluster.platform) || t`not specified`,
    describeForStepList: ({ config, view }) =>
      hasHost(config, view) ? findAnswerTitle(platforms, config.cluster.platform) : '',
  }),
  ...availablePresetOptions.map(({ id, title }) =>
    defineQuestion({
      ...buildOptionQuestion(`option.${id}`),
      step: 'start',
      title,
      answers: listOnOffAnswers,
      ...presetOptionDetails[id],
    }),
  ),
  defineQuestion({
    id: 'distro',
    step: 'distro',
    title: 'Distribution',
    paths: distributionQuestion.paths,
    dependsOnPaths: componentPaths,
    answers: (input) => listAvailableAnswers(distros, input),
    read: ({ config }) => readDistroId(config.overrides),
    ...delegateToQuestion(versionQuestion, toDistroVersionAnswer),
    describeForStepList: describeDistro,
  }),
  defineQuestion({
    id: 'chart',
    step: 'distro',
    title: 'vCluster version',
    paths: [],
    dependsOnPaths: componentPaths,
    answers: ({ config }) => {
      const { minChartMinor } = allPresets.find(({ id }) => id === config.start.presetId) ?? {}
      return chartMinorsNewestFirst
        .filter((minor) => !minChartMinor || isAtLeast(minor, minChartMinor))
        .map((value) => ({ value, title: value }))
    },
    read: ({ config }) => config.chart,
    ...delegateToQuestion(versionQuestion, toChartVersionAnswer),
    describe: ({ config }) => formatChartTitle(config.chart),
    describeForStepList: ({ config }) => `vCluster ${formatChartTitle(config.chart)}`,
  }),
  defineQuestion({
    ...backingStoreQuestion,
    step: 'backing-store',
    title: 'Backing store',
    paths: backingStores.map(({ enabled }) => enabled),
    dependsOnPaths: [workloadPaths.controlPlane, backingStorePath],
    answers: (input) => listAvailableAnswers(backingStores, input),
    describe: describeBackingStore,
    describeForStepList: describeBackingStore,
  }),
  defineQuestion({
    id: 'failures',
    step: 'high-availability',
    title: 'Nodes that may fail',
    summary: { listEditsShownInStepRow: listFigureEdits, formatStepNote: describeReplicaCounts },
    paths: [getReplicasPath('controlPlane'), getReplicasPath('etcd'), getReplicasPath('coredns')],
    dependsOnPaths: [...componentPaths, 'controlPlane.advanced.podDisruptionBudget'],
    when: [hasHost],
    answers: () => [
      { value: 'none', title: t`Stops if a node fails` },
      { value: 'one', title: t`One node may fail` },
      { value: 'two', title: t`Two nodes may fail` },
    ],
    read: readFailuresAnswer,
    ...delegateToQuestion(nodeFailuresQuestion, toFailuresAnswer),
    describe: describeAvailability,
    describeForStepList: describeAvailability,
  }),
  defineQuestion({
    ...hardeningQuestion,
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

export const loadBalancerSchemeQuestion = defineEntryQuestion(
  'access',
  { ...schemeQuestionEntry, title: 'Load balancer', summary: { isAlwaysListed: true } },
  [
    ({ cluster }, { effective }) =>
      findAccessMethod(effective)?.id === 'load-balancer' && hasSchemeAnnotations(cluster.platform),
  ],
)
