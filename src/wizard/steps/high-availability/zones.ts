import {
  installationOf,
  podsNeeded,
  survivesZone,
  vitalWorkloads,
} from '../../../core/cluster/failures/index.ts'
import { type Config, requiredZones, type View } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { homes, type PartId } from '../../form/components.ts'
import type { QuestionEntry, ConfigTest } from '../../form/step.ts'
import { switchEntry } from '../../form/switch.ts'
import { spreadOver } from '../scheduling/anti-affinity.ts'

/**
 * The constraint for a required zone spread. It needs no `matchLabelKeys`: with `minDomains: 3`, a second CoreDNS pod in one zone takes 4
 * pods in total, and a rolling update has only 3. The default node inclusion policies count the zones of all selected nodes, including
 * failed ones.
 */
const required = { maxSkew: 1, minDomains: requiredZones }

const zoneRule = (app: string | null, home: string): QuestionEntry =>
  spreadOver({
    choice: 'zone-failure',
    app,
    path: `${home}.topologySpreadConstraints`,
    over: 'zones',
    help: '',
    required,
  })

const zoneRules: Readonly<Record<PartId, QuestionEntry>> = {
  controlPlane: zoneRule('vcluster', `${homes.controlPlane}.scheduling`),
  etcd: zoneRule('vcluster-etcd', `${homes.etcd}.scheduling`),
  coredns: zoneRule(null, homes.coredns),
}

/** Why an even spread over 3 zones cannot survive a zone failure, for example with one replica or 4 etcd members; null if it can. */
function obstacle(config: Config, view: View): string | null {
  const installation = installationOf(config, view)
  if (!installation) return t`Needs values that Helm accepts.`
  if (installation.store === 'sqlite') return t`Needs several replicas, which SQLite cannot have.`
  if ((config.cluster.zones ?? requiredZones) < requiredZones) return t`Needs a host cluster with 3 zones.`
  const weak = vitalWorkloads(installation).find(
    (workload) => workload.count - Math.ceil(workload.count / requiredZones) < podsNeeded(workload),
  )
  if (!weak) return null
  if (weak.holdsData) return t`Needs 3 or 5 etcd members, so that two zones have a majority.`
  return weak.part === 'coredns'
    ? t`Needs at least 2 CoreDNS replicas.`
    : t`Needs at least 2 control-plane replicas.`
}

const isSurvived: ConfigTest = (config, view) => {
  const installation = installationOf(config, view)
  return installation !== null && survivesZone(installation) && obstacle(config, view) === null
}

export const zoneSwitch = switchEntry(
  {
    choice: 'zone-failure',
    paths: [],
    dependsOn: ['controlPlane.backingStore'],
    title: 'Also survive the failure of a zone',
    help: 'Needs nodes in 3 zones. Existing volumes do not move.',
    obstacle,
    brief: ({ config, view }) => (isSurvived(config, view) ? t`or a zone` : ''),
  },
  isSurvived,
  (input, isOn) => {
    const installation = installationOf(input.config, input.view)
    const workloads = installation ? vitalWorkloads(installation) : []
    return workloads.flatMap(({ part }) => zoneRules[part].write(input, isOn ? 'always' : 'if-possible'))
  },
)
