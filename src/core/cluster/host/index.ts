/**
 * Public API for reading facts about the host cluster, and the virtual clusters in it, from the output of
 * kubectl.
 */
export { hostFactCommands, addContextOption } from './commands.ts'
export type * from './host-facts.ts'
export {
  summariseHostCluster,
  countTaintedNodes,
  listUsableHostNodes,
  hasAutomaticNodeProvisioning,
} from './host-cluster.ts'
export { listKnownObjects } from '../topology/resources/known-objects.ts'
export { describeUnreadyPods } from './unready-pods.ts'
export { explainMissingFacts, type ParsedHostOutput, parseKubectlOutput } from './read-host.ts'
export { type RunningClusterHealth, predictHealthAfterNodeFailure } from './running-outcomes.ts'
export { mergeHostFacts } from './update-facts.ts'
export { describeUnreadFacts, type NeededFacts } from './unread-facts.ts'
export { objectListIds } from './host-facts.ts'
