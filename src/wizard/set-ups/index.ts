import {
  listMapperAndAgentChecks,
  listNetworkPolicyTestSteps,
  listHostPathMapperSteps,
  listDnsLoginSteps,
} from '../../core/index.ts'
import { auditLogSetUp } from '../steps/access/audit.ts'
import { apiAccessSetUp } from '../steps/access/set-up.ts'
import { oidcSetUp } from '../steps/access/sign-in.ts'
import { etcdClientMountSetUp } from '../steps/backing-store/client-certificate.ts'
import { postgresSecretSetUp } from '../steps/backing-store/postgres-secret.ts'
import { fipsSetUp } from '../steps/distro/fips.ts'
import { prometheusAlertsSetUp } from '../steps/high-availability/alerts.ts'
import { disruptionBudgetsSetUp } from '../steps/high-availability/budgets.ts'
import { deadMemberSetUp } from '../steps/high-availability/dead-member.ts'
import { internetAccessSetUp, kubeletMetricsSetUp, tokenSecretsSetUp } from '../steps/isolation/hardening.ts'
import { limitRangeSetUp, networkIsolationSetUp, quotaSetUp } from '../steps/isolation/policies.ts'
import { scheduledSnapshotSetUps } from '../steps/persistence/backups.ts'
import { etcdBackupsSetUp } from '../steps/persistence/etcd-backups.ts'
import { httpProxySetUp } from '../steps/start/proxy.ts'
import { dnsZonesSetUp } from '../steps/workloads/dns-zones.ts'
import { cloudIdentitySetUp } from '../steps/workloads/features.ts'
import type { SetUp } from './set-up.ts'
import { nodeSelectionSetUp } from '../steps/scheduling/node-selection-set-up.ts'
import { sizeSetUp } from '../steps/high-availability/size-question.ts'
import { hostPolicySetUps } from '../steps/pods/host-policies.ts'

/** Owns no settings. It only adds a step after the installation that tests the network policies. */
const networkPolicyTestSetUp: SetUp = { listPostInstallSteps: listNetworkPolicyTestSteps }

/**
 * Owns no settings. Some features of vCluster need further software on the host cluster: the host path
 * mapper, or the agent of vCluster Platform. This set-up checks for both, and has the steps that install the
 * mapper.
 */
const hostSoftwareSetUp: SetUp = {
  listHostChecks: listMapperAndAgentChecks,
  listPostInstallSteps: listHostPathMapperSteps,
}

/**
 * All set-ups. A set-up is a feature that takes several settings, such as a proxy or an audit log.
 *
 * The order matters. If several set-ups write items to the same list, the items follow this order. After a
 * change, the set-ups are also updated in this order: for example, the quota comes after the container
 * limits, because it counts those limits.
 */
export const setUps: readonly SetUp[] = [
  fipsSetUp,
  etcdClientMountSetUp,
  postgresSecretSetUp,
  disruptionBudgetsSetUp,
  etcdBackupsSetUp,
  prometheusAlertsSetUp,
  nodeSelectionSetUp,
  ...hostPolicySetUps,
  deadMemberSetUp,
  httpProxySetUp,
  dnsZonesSetUp,
  apiAccessSetUp,
  auditLogSetUp,
  oidcSetUp,
  ...scheduledSnapshotSetUps,
  cloudIdentitySetUp,
  { listPostInstallSteps: listDnsLoginSteps },
  networkPolicyTestSetUp,
  hostSoftwareSetUp,
  tokenSecretsSetUp,
  kubeletMetricsSetUp,
  internetAccessSetUp,
  networkIsolationSetUp,
  sizeSetUp,
  limitRangeSetUp,
  quotaSetUp,
]
