import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { mustStartWithOneMember } from '../shared/first-member.ts'
import type { FleetInput } from './writer.ts'

// Several members of embedded etcd that start together may form separate clusters, so a new virtual cluster
// must start with 1 replica. This file tells the user how to do that in a fleet, which is a group of virtual
// clusters with shared values.

/**
 * Checks whether the shared values have embedded etcd with several replicas. It reads the values and not the
 * manifests, because the files are also written for values that do not render yet.
 */
export function fleetHasSeveralEtcdMembers({ sharedValues }: FleetInput): boolean {
  const isEtcdEmbedded = getAtPath(sharedValues, valuePaths.embeddedEtcdEnabled) === true
  const replicaCount = Number(getAtPath(sharedValues, valuePaths.controlPlaneReplicas))
  return mustStartWithOneMember(isEtcdEmbedded, replicaCount)
}

/**
 * Puts the advice to start with 1 etcd member before the text of an installation step, if the advice applies.
 * The advice is meant for installers that read from Git.
 * @param clusterValuesKey where the file of one virtual cluster has its values, such as `spec.values`
 */
export function prependEtcdStartAdvice(
  input: FleetInput,
  clusterValuesKey: string,
  stepText: string,
): string {
  if (!fleetHasSeveralEtcdMembers(input)) return stepText
  const replicasKey = [clusterValuesKey, ...valuePaths.controlPlaneReplicas].join('.')
  const advice = t`Several etcd members that start at the same time may form separate clusters. First set ${replicasKey} to 1 for each new virtual cluster, and push. Remove that setting when its pod is ready.`
  return `${advice} ${stepText}`
}

/**
 * Warns against several etcd members in the virtual cluster of a pull request. It is installed automatically,
 * so nobody can start it with 1 member first.
 */
export function listPullRequestEtcdWarnings(input: FleetInput): readonly string[] {
  if (!fleetHasSeveralEtcdMembers(input)) return []
  return [
    t`Several etcd members that start at the same time may form separate clusters. For pull requests, use 1 replica or another backing store.`,
  ]
}
