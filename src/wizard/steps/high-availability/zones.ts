import {
  countPodsNeededToServe,
  isZoneSurvivalGuaranteed,
  judgeWorstCaseSurvival,
  listApiAndDnsWorkloads,
} from '../../../core/cluster/failures/index.ts'
import { requiredZoneCount, type FormView, type Config, type Edit } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { podComponentPaths, type PodComponentId } from '../../form/pod-components.ts'
import type { DescribedView, QuestionEntry, FormState } from '../../form/step.ts'
import { defineSwitch } from '../../form/switch.ts'
import { defineSpreadQuestion } from '../scheduling/topology-spread.ts'
import { findMissedFailureTolerance } from './failures.ts'

// The switch "Also survive the failure of a zone". It requires the pods of the control plane, etcd and
// CoreDNS to spread over 3 zones. While it is off, that spread is only preferred.

const questionId = 'zone-failure'

export const zoneSwitch = defineSwitch(
  {
    questionId,
    // A question shows the findings about its `paths`. This switch should show no findings.
    paths: [],
    dependsOnPaths: ['controlPlane.backingStore'],
    title: 'Also survive the failure of a zone',
    help: 'Needs nodes in 3 zones. Existing volumes do not move.',
    explainUnavailable: explainZoneObstacle,
    // This continues a text such as "Tolerates one failed node", but not "The API is down".
    describeForStepList: ({ config, view }) =>
      isZoneSwitchOn(config, view) && toleratesNodeFailures(view) ? t`or a zone` : '',
  },
  isZoneSwitchOn,
  buildZoneSwitchEdits,
)

/**
 * The switch is on if the scheduling rules keep enough pods outside every zone. Nothing else may stand in the
 * way either, such as a host cluster with too few zones.
 */
function isZoneSwitchOn(config: Config, view: FormView): boolean {
  const installation = view.installation
  const arePodsSpread = installation !== null && isZoneSurvivalGuaranteed(installation)
  return arePodsSpread && explainZoneObstacle(config, view) === null
}

function toleratesNodeFailures(view: DescribedView): boolean {
  const installation = view.installation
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
  const installation = view.installation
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

// The wizard already has a kind of question that spreads the pods of one component. Its answer `always`
// requires the spread, and `if-possible` prefers it. To build its edits, the switch defines such a question
// for each component, and answers it. The user never sees these questions.

interface ComponentPods {
  /** The label `app` of the pods. It is null for CoreDNS, whose pods have other labels. */
  readonly appLabel: string | null
  readonly schedulingPath: string
}

function defineZoneSpread({ appLabel, schedulingPath }: ComponentPods): QuestionEntry {
  return defineSpreadQuestion({
    // Every question needs an ID and a help text, even if it is not shown.
    questionId,
    appLabel,
    constraintsPath: `${schedulingPath}.topologySpreadConstraints`,
    spreadAcross: 'zones',
    help: '',
    // With these fields, a zone gets a second pod only when each of the 3 zones has one.
    //
    // We keep the default of `nodeTaintsPolicy` and `nodeAffinityPolicy`, so that a zone whose nodes have
    // failed still counts.
    //
    // We do not set `matchLabelKeys`, which would make the scheduler ignore the old pods during a rolling
    // update. For example, an update of 2 CoreDNS replicas has only 3 pods at a time, so each pod gets its
    // own zone anyway.
    fieldsWhenRequired: { maxSkew: 1, minDomains: requiredZoneCount },
  })
}

const zoneSpreadQuestions: Readonly<Record<PodComponentId, QuestionEntry>> = {
  controlPlane: defineZoneSpread({
    appLabel: 'vcluster',
    schedulingPath: `${podComponentPaths.controlPlane}.scheduling`,
  }),
  etcd: defineZoneSpread({
    appLabel: 'vcluster-etcd',
    schedulingPath: `${podComponentPaths.etcd}.scheduling`,
  }),
  coredns: defineZoneSpread({ appLabel: null, schedulingPath: podComponentPaths.coredns }),
}

function buildZoneSwitchEdits(state: FormState, isOn: boolean): readonly Edit[] {
  const installation = state.view.installation
  if (!installation) return []
  const spreadAnswer = isOn ? 'always' : 'if-possible'
  return listApiAndDnsWorkloads(installation).flatMap(({ component }) =>
    zoneSpreadQuestions[component].applyAnswer(state, spreadAnswer),
  )
}
