import {
  modelInstallation,
  countPodsNeededForApi,
  survivesZone,
  listVitalWorkloads,
} from '../../../core/cluster/failures/index.ts'
import { requiredZoneCount, type DerivedView } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { workloadPaths, type PodComponentId } from '../../form/components.ts'
import type { QuestionEntry, ConfigCondition } from '../../form/step.ts'
import { defineSwitch } from '../../form/switch.ts'
import { defineSpreadQuestion } from '../scheduling/anti-affinity.ts'
import type { Config } from '../../../core/config.ts'

// The switch "Also survive the failure of a zone". It requires the pods of the control plane, etcd and
// CoreDNS to spread over 3 zones. While it is off, that spread is only preferred.

/**
 * The constraint for a required zone spread. It needs no `matchLabelKeys`: with `minDomains: 3`, a second
 * CoreDNS pod in one zone takes 4 pods in total, and a rolling update has only 3. The default node inclusion
 * policies count the zones of all selected nodes, including failed ones.
 */
const requiredConstraint = { maxSkew: 1, minDomains: requiredZoneCount }

/** `app` is the label that selects the pods; null for CoreDNS, which has other labels. */
const defineZoneSpread = (app: string | null, schedulingPath: string): QuestionEntry =>
  defineSpreadQuestion({
    choice: 'zone-failure',
    app,
    path: `${schedulingPath}.topologySpreadConstraints`,
    over: 'zones',
    help: '',
    required: requiredConstraint,
  })

const zoneSpreadQuestions: Readonly<Record<PodComponentId, QuestionEntry>> = {
  controlPlane: defineZoneSpread('vcluster', `${workloadPaths.controlPlane}.scheduling`),
  etcd: defineZoneSpread('vcluster-etcd', `${workloadPaths.etcd}.scheduling`),
  coredns: defineZoneSpread(null, workloadPaths.coredns),
}

/**
 * Explains why an even spread over 3 zones cannot survive a zone failure, for example with one replica or 4
 * etcd members. Returns null if it can.
 */
function findObstacle(config: Config, view: DerivedView): string | null {
  const installation = modelInstallation(config, view)
  if (!installation) return t`Needs values that Helm accepts.`
  if (installation.store === 'sqlite') return t`Needs several replicas, which SQLite cannot have.`
  if ((config.cluster.zones ?? requiredZoneCount) < requiredZoneCount)
    return t`Needs a host cluster with 3 zones.`
  const vulnerableWorkload = listVitalWorkloads(installation).find((workload) => {
    const podsInFullestZone = Math.ceil(workload.replicaCount / requiredZoneCount)
    return workload.replicaCount - podsInFullestZone < countPodsNeededForApi(workload)
  })
  if (!vulnerableWorkload) return null
  if (vulnerableWorkload.storesClusterData)
    return t`Needs 3 or 5 etcd members, so that two zones have a majority.`
  return vulnerableWorkload.component === 'coredns'
    ? t`Needs at least 2 CoreDNS replicas.`
    : t`Needs at least 2 control-plane replicas.`
}

const survivesZoneFailure: ConfigCondition = (config, view) => {
  const installation = modelInstallation(config, view)
  return installation !== null && survivesZone(installation) && findObstacle(config, view) === null
}

export const zoneSwitch = defineSwitch(
  {
    questionId: 'zone-failure',
    paths: [],
    dependsOnPaths: ['controlPlane.backingStore'],
    title: 'Also survive the failure of a zone',
    help: 'Needs nodes in 3 zones. Existing volumes do not move.',
    explainUnavailable: findObstacle,
    describeForStepList: ({ config, view }) => (survivesZoneFailure(config, view) ? t`or a zone` : ''),
  },
  survivesZoneFailure,
  (input, isOn) => {
    const installation = modelInstallation(input.config, input.view)
    const workloads = installation ? listVitalWorkloads(installation) : []
    return workloads.flatMap(({ component }) =>
      zoneSpreadQuestions[component].applyAnswer(input, isOn ? 'always' : 'if-possible'),
    )
  },
)
