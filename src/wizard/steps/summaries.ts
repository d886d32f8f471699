import {
  findClusterComponentsInView,
  readClusterDataVolumes,
  resolveDeploymentMode,
  type Config,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { getDottedValue } from '../form/conditions.ts'
import { listStepFields } from './field-index.ts'
import { questions } from '../questions/index.ts'
import { summariseIsolation } from './isolation/step.ts'
import { podsAndImageStep } from './pods/step.ts'
import { summariseWorkloads } from './workloads/step.ts'
import { describeBackingStore } from './backing-store/choice.ts'
import { formatQuantityWithSpace } from '../form/format-values.ts'
import { withoutDeadMemberValues } from './high-availability/dead-member-values.ts'
import { describeReplicas } from './high-availability/node-failures-question.ts'
import { summarisePodPlacement } from './placement-summary.ts'
import { describeAccess } from './access/access-question.ts'
import type { DescribedView } from '../form/step.ts'

// Writes the short summary that the list of steps shows for each wizard step, such as "3 × 10 Gi, gp3" for
// Persistence.

type FieldsSummariser = (view: DescribedView, config: Config) => string

/**
 * The functions that summarise the fields of a step, by step ID. The other steps are summarised by their
 * questions alone.
 */
const summarisersByStep: Readonly<Record<string, FieldsSummariser>> = {
  access: describeAccess,
  scheduling: summarisePodPlacement,
  persistence: summariseDataVolumes,
  workloads: summariseWorkloads,
  isolation: summariseIsolation,
  'pods-and-image': summarisePodSettings,
}

/** The dotted paths of the settings on the step "Pods and images". */
const podStepPaths = [...new Set(listStepFields(podsAndImageStep).map(({ path }) => path))]

/** Returns the summary of a step's fields and answers, or an empty text if there is none. */
export function summariseStep(stepId: string, view: DescribedView, config: Config): string {
  const fieldsSummary = summarisersByStep[stepId]?.(view, config)
  const answerSummaries = questions
    .filter((question) => question.step === stepId)
    .map(({ describeForStepList }) => describeForStepList?.({ config, view }))
  return [fieldsSummary, ...answerSummaries].filter(Boolean).join(', ')
}

/** Describes the config for the row "Your own values" on Start: `SQLite · One replica · 50 Gi, gp3`. */
export function describeOwnValues(view: DescribedView, config: Config): string {
  const storeTitle = describeBackingStore({ config, view })
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (!hasHostCluster) return storeTitle
  return [storeTitle, describeReplicas(view), summariseDataVolumes(view, config)].join(' · ')
}

/** Summarises the volumes that store the state: `3 × 10 Gi, gp3`. */
function summariseDataVolumes(view: DescribedView, config: Config): string {
  const components = findClusterComponentsInView(config.chart, view)
  const { location, count, size, storageClass } = readClusterDataVolumes(components)
  if (location.kind === 'emptyDir') return t`No volumes`
  if (location.kind === 'hostPath') return t`${location.path} on the node`
  if (location.kind === 'claim') return `${t`Existing claim`} ${location.name}`
  if (location.kind === 'other') {
    return 'persistentVolumeClaim' in location.volume ? t`Existing claim` : t`Your own volume`
  }
  // In the remaining case, each pod claims a volume of its own.
  const sizeText = formatQuantityWithSpace(size)
  const classText = storageClass || t`default class`
  return count === 1 ? `${sizeText}, ${classText}` : `${count} × ${sizeText}, ${classText}`
}

/** Says how many settings on the step "Pods and images" differ from the chart defaults. */
function summarisePodSettings({ minimalOverrides }: DescribedView): string {
  // The sysctls of that switch are an answer in High availability.
  const values = withoutDeadMemberValues(minimalOverrides)
  const changedPaths = podStepPaths.filter((path) => getDottedValue(values, path) !== undefined)
  if (changedPaths.length === 0) return t`Defaults`
  return changedPaths.length === 1 ? t`1 setting` : t`${changedPaths.length} settings`
}
