import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import type { StartupInput, StartupRejection } from './rejection.ts'

// Repeats the checks of CoreDNS's autoscaling that the vCluster control plane runs at startup. Every release
// that has these settings checks them, and the chart's schema rejects an unknown mode.

const corednsPath = ['controlPlane', 'coredns']
const corednsEnabledPath = [...corednsPath, 'enabled']
const embeddedPath = [...corednsPath, 'embedded']
const ownManifestsPath = [...corednsPath, 'overwriteManifests']
const autoscalingPath = [...corednsPath, 'deployment', 'autoscaling']
const enabledPath = [...autoscalingPath, 'enabled']
const modePath = [...autoscalingPath, 'mode']
const nodesPerReplicaPath = [...autoscalingPath, 'nodesPerReplica']
const minReplicasPath = [...autoscalingPath, 'minReplicas']
const maxReplicasPath = [...autoscalingPath, 'maxReplicas']

export function* checkCorednsAutoscaling({ values }: StartupInput): Generator<StartupRejection> {
  if (!read.isTrue(values, corednsEnabledPath) || !read.isTrue(values, enabledPath)) return
  const conflict = { path: enabledPath, relatedPaths: [corednsEnabledPath], pathToRemove: autoscalingPath }
  if (read.isTrue(values, embeddedPath)) {
    yield { ...conflict, message: t`Embedded CoreDNS has no Deployment to scale: remove autoscaling.` }
  } else if (read.string(values, ownManifestsPath) !== '') {
    yield { ...conflict, message: t`Autoscaling cannot be used with overwriteManifests: remove one of them.` }
  } else if (read.string(values, modePath) !== 'External') {
    yield* checkNodeModeNumbers(values)
  }
}

function* checkNodeModeNumbers(values: JsonObject): Generator<StartupRejection> {
  const relatedPaths = [corednsEnabledPath, modePath]
  // Null counts as 0. A value of another type is left to the chart's schema.
  const [nodesPerReplica, minReplicas, maxReplicas] = [
    nodesPerReplicaPath,
    minReplicasPath,
    maxReplicasPath,
  ].map((path) => getAtPath(values, path) ?? 0)
  if (typeof nodesPerReplica === 'number' && nodesPerReplica < 1) {
    yield { path: nodesPerReplicaPath, relatedPaths, message: t`${'nodesPerReplica'} must be at least 1.` }
  }
  if (typeof minReplicas !== 'number') return
  if (minReplicas < 1) {
    yield { path: minReplicasPath, relatedPaths, message: t`${'minReplicas'} must be at least 1.` }
  }
  if (typeof maxReplicas === 'number' && maxReplicas < minReplicas) {
    yield {
      path: maxReplicasPath,
      relatedPaths: [...relatedPaths, minReplicasPath],
      message: t`maxReplicas (${maxReplicas}) must not be lower than minReplicas (${minReplicas}).`,
    }
  }
}
