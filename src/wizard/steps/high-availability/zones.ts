import {
  installationOf,
  podsNeeded,
  survivesZone,
  vitalWorkloads,
} from '../../../core/cluster/failures/index.ts'
import { requiredZones } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { homes, type PartId } from '../../form/components.ts'
import type { ChoiceEntry, ConfigTest } from '../../form/step.ts'
import { switchEntry } from '../../form/switch.ts'
import { spreadOver } from '../scheduling/anti-affinity.ts'

/**
 * With three domains, a rolling update cannot gather a Deployment in one zone either: a second CoreDNS pod there takes four pods in all,
 * and the update has three. So matchLabelKeys is not needed. The default node policies count the zones of the selected nodes, failed ones too.
 */
const required = { maxSkew: 1, minDomains: requiredZones }

const zoneRule = (app: string | null, home: string): ChoiceEntry =>
  spreadOver({
    choice: 'zone-failure',
    app,
    path: `${home}.topologySpreadConstraints`,
    over: 'zones',
    help: '',
    required,
  })

const zoneRules: Readonly<Record<PartId, ChoiceEntry>> = {
  controlPlane: zoneRule('vcluster', `${homes.controlPlane}.scheduling`),
  etcd: zoneRule('vcluster-etcd', `${homes.etcd}.scheduling`),
  coredns: zoneRule(null, homes.coredns),
}

/** Holds if there may be three zones, and an even spread over them is enough. It is not for one replica, or for 4 etcd members. */
const isPossible: ConfigTest = (config, view) => {
  const installation = installationOf(config, view)
  if (!installation || installation.store === 'sqlite') return false
  if ((config.cluster.zones ?? requiredZones) < requiredZones) return false
  return vitalWorkloads(installation).every(
    (workload) => workload.count - Math.ceil(workload.count / requiredZones) >= podsNeeded(workload),
  )
}

const isSurvived: ConfigTest = (config, view) => {
  const installation = installationOf(config, view)
  return installation !== null && survivesZone(installation) && isPossible(config, view)
}

export const zoneSwitch = switchEntry(
  {
    choice: 'zone-failure',
    paths: [],
    dependsOn: ['controlPlane.backingStore'],
    title: 'Also survive the failure of a zone',
    help: 'Spreads the control plane, etcd and CoreDNS over 3 zones.',
    needs:
      'Their nodes must be in 3 zones, or pods stay Pending. Existing volumes do not move, and an external store needs its own protection.',
    when: isPossible,
    brief: ({ config, view }) => (isSurvived(config, view) ? t`or a zone` : ''),
  },
  isSurvived,
  (input, isOn) => {
    const installation = installationOf(input.config, input.view)
    const workloads = installation ? vitalWorkloads(installation) : []
    return workloads.flatMap(({ part }) => zoneRules[part].write(input, isOn ? 'always' : 'if-possible'))
  },
)
