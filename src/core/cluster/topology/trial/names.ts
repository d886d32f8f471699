import { releaseParts } from '../resources/part-settings.ts'
import { t } from '../../../../i18n/index.ts'

// The names of the trial's objects, such as `shop-trial-etcd-2of6`. kubectl's answer contains little else, so
// each name says whose object it is, and how many a complete answer lists.

export interface TrialName {
  readonly release: string
  readonly part: (typeof trialParts)[number]
  /** From 1. The pod of the control plane comes first. */
  readonly position: number
  readonly total: number
}

export type TrialObjectKind = 'pod' | 'workload' | 'claim' | 'role' | 'limits'

export const trialParts = [...releaseParts, 'role', 'limits'] as const

export const trialLabelKey = 'vcluster-wizard/trial'

export const formatTrialName = ({ release, part, position, total }: TrialName): string =>
  `${release}-trial-${part}-${position}of${total}`

/** The limit of a CronJob, and of a StatefulSet that is to get pods. */
const maxWorkloadNameLength = 52

export function formatTrialWorkloadName(name: TrialName): string {
  const room = maxWorkloadNameLength - formatTrialName({ ...name, release: '' }).length
  return formatTrialName({ ...name, release: name.release.slice(0, room) })
}

export const isTrialOfRelease = (name: TrialName, release: string): boolean =>
  name.release === release || formatTrialName(name) === formatTrialWorkloadName({ ...name, release })

/** Workloads come first, because they would replace their deleted pods and claims. */
export const trialResources =
  'deployments,statefulsets,daemonsets,replicasets,cronjobs,jobs,pods,persistentvolumeclaims,roles,clusterroles,resourcequotas,limitranges'

const namePattern =
  /(?<![a-z\d-])(?<release>[a-z\d][a-z\d-]{0,62})-trial-(?<part>[a-z-]{4,13})-(?<position>\d{1,4})of(?<total>\d{1,4})\b/

export function findTrialName(text: string): TrialName | null {
  const { release = '', ...groups } = namePattern.exec(text)?.groups ?? {}
  const part = trialParts.find((name) => name === groups['part'])
  const [position, total] = [Number(groups['position']), Number(groups['total'])]
  return part && position >= 1 && position <= total ? { release, part, position, total } : null
}

export const describeTrialLimits = (): string =>
  t`A pass does not prove that all pods together fit the quota or the nodes, that images can be pulled, or that volumes bind. Policies that depend on the service account, such as OpenShift’s SCCs, are not tested.`
