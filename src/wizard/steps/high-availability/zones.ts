import {
  countPodsNeededToServe,
  isZoneSurvivalGuaranteed,
  judgeWorstCaseSurvival,
  listApiAndDnsWorkloads,
} from '../../../core/cluster/failures/index.ts'
import { requiredZoneCount, type FormView, type Config, type Edit } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { PodComponentId } from '../../form/pod-components.ts'
import type { ConfigWithView, DescribedState, DescribedView, FormState } from '../../form/step.ts'
import { defineSwitch, diffOverridesToEdits } from '../../form/switch.ts'
import { findMissedFailureTolerance } from './failures.ts'
import { hasRequiredZoneRules, preferZones, requireZones, zoneQuestionId } from './zone-rules.ts'

// The switch "Also survive the failure of a zone". It requires the pods of the control plane, etcd and
// CoreDNS to spread over 3 zones. While it is off, that spread is only preferred.

export const zoneSwitch = defineSwitch(
  {
    questionId: zoneQuestionId,
    // A question shows the findings about its `paths`. This switch should show no findings.
    paths: [],
    dependsOnPaths: ['controlPlane.backingStore'],
    title: 'Also survive the failure of a zone',
    help: 'Needs nodes in 3 zones. Existing volumes do not move.',
    explainUnavailable: (config, view) =>
      isZoneSwitchOn(config, view) ? null : explainZoneObstacle(config, view),
    areAnswerSettingsEdited: (state) => (findZoneGap(state)?.kind ?? 'obstacle') !== 'obstacle',
    summary: {
      isShownInStepRow: (state) => describeForStepList(state) !== '' && !findZoneGap(state),
      formatAnswer: (state) => {
        const gap = findZoneGap(state)
        return gap && describeZoneGap(gap)
      },
    },
    describeForStepList,
  },
  isZoneSwitchOn,
  buildZoneSwitchEdits,
)

/** This continues a text such as "Tolerates one failed node", but not "The API is down". */
function describeForStepList({ config, view }: DescribedState): string {
  return survivesZoneFailure(config, view) && toleratesNodeFailures(view) ? t`or a zone` : ''
}

/** Hand-written rules count only if they keep the whole promise, because the switch cannot take them back. */
function isZoneSwitchOn(config: Config, view: FormView): boolean {
  return hasRequiredZoneRules(view.effectiveValues) || survivesZoneFailure(config, view)
}

export function describeOwnZoneRules(config: Config, view: FormView): string | null {
  const isOnByOwnRules = !hasRequiredZoneRules(view.effectiveValues) && survivesZoneFailure(config, view)
  return isOnByOwnRules ? t`Your own rules require this. Change them in Scheduling.` : null
}

/**
 * The scheduling rules must keep enough pods outside every zone. Nothing else may stand in the way either,
 * such as a host cluster with too few zones.
 */
function survivesZoneFailure(config: Config, view: FormView): boolean {
  const { installation } = view
  const arePodsSpread = installation !== null && isZoneSurvivalGuaranteed(installation)
  return arePodsSpread && explainZoneObstacle(config, view) === null
}

function toleratesNodeFailures(view: DescribedView): boolean {
  const { installation } = view
  if (!installation || view.outage || view.nodeShortage) return false
  return (
    judgeWorstCaseSurvival(installation).tone === 'ok' && findMissedFailureTolerance(installation) === null
  )
}

/**
 * Explains why an even spread over 3 zones cannot survive a zone failure, for example with one replica or 4
 * etcd members. Returns null if it can.
 */
function explainZoneObstacle(config: Config, view: FormView): string | null {
  const { installation } = view
  if (!installation) return t`Needs values that Helm accepts.`
  if (installation.store === 'sqlite') return t`Needs several replicas, which SQLite cannot have.`
  // An unknown number of zones counts as enough.
  const hostZoneCount = config.cluster.zones ?? requiredZoneCount
  if (hostZoneCount < requiredZoneCount) return t`Needs a host cluster with 3 zones.`
  const vulnerableWorkload = listApiAndDnsWorkloads(installation).find((workload) => {
    const podsInFullestZone = Math.ceil(workload.replicaCount / requiredZoneCount)
    return workload.replicaCount - podsInFullestZone < countPodsNeededToServe(workload)
  })
  if (!vulnerableWorkload) return null
  const runsEtcd = vulnerableWorkload.storesClusterData
  if (runsEtcd) return t`Needs 3 or 5 etcd members, so that two zones have a majority.`
  return vulnerableWorkload.component === 'coredns'
    ? t`Needs at least 2 CoreDNS replicas.`
    : t`Needs at least 2 control-plane replicas.`
}

interface ZoneGap {
  /** Further rules cannot remove an obstacle. */
  readonly kind: 'obstacle' | 'rules' | 'dns-rule'
  readonly reason: string
}

/** A missing rule for CoreDNS is no fault, because a starting point leaves it out. */
export function describeZoneGap({ kind, reason }: ZoneGap): string {
  return kind === 'dns-rule' ? reason : `${t`Not guaranteed`}. ${reason}`
}

/** Returns null if the switch is off, or keeps its promise. */
export function findZoneGap({ config, view }: ConfigWithView): ZoneGap | null {
  if (!hasRequiredZoneRules(view.effectiveValues)) return null
  const obstacle = explainZoneObstacle(config, view)
  if (obstacle !== null) return { kind: 'obstacle', reason: obstacle }
  const components = listUnspreadComponents(view)
  if (components.includes('etcd')) return { kind: 'rules', reason: t`Most etcd members may run in one zone.` }
  if (components.includes('controlPlane'))
    return { kind: 'rules', reason: t`Too many control-plane replicas may run in one zone.` }
  if (components.length === 0) return null
  return { kind: 'dns-rule', reason: t`All CoreDNS pods may still run in one zone.` }
}

function listUnspreadComponents({ installation }: FormView): readonly PodComponentId[] {
  if (!installation) return []
  return listApiAndDnsWorkloads(installation)
    .filter((workload) => !isZoneSurvivalGuaranteed({ ...installation, workloads: [workload] }))
    .map(({ component }) => component)
}

function buildZoneSwitchEdits(state: FormState, isOn: boolean): readonly Edit[] {
  const values = isOn
    ? requireZones(state, listUnspreadComponents(state.view))
    : preferZones(state.config.overrides)
  return diffOverridesToEdits(state, values)
}
