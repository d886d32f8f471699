import { admissionSymptoms } from './host/admission.ts'
import { authenticationSymptoms } from './authentication.ts'
import { backupStorageSymptoms } from './stores/backup-storage.ts'
import { backupToolSymptoms } from './stores/backup-tools.ts'
import { cliSymptoms } from './tools/cli.ts'
import { componentSymptoms } from './components.ts'
import { connectionSymptoms } from './connections.ts'
import { containerSymptoms } from './host/containers.ts'
import { controlPlaneSymptoms } from './control-plane.ts'
import { storedDataSymptoms } from './stores/stored-data.ts'
import { databaseSymptoms } from './stores/database.ts'
import { dnsSymptoms } from './dns.ts'
import { dockerSymptoms } from './tools/docker.ts'
import { etcdSymptoms } from './stores/etcd.ts'
import { forbiddenObjectSymptoms } from './host/forbidden-objects.ts'
import { harmlessSymptoms } from './harmless.ts'
import { helmSymptoms } from './tools/helm.ts'
import { imageSymptoms } from './host/images.ts'
import { installerSymptoms } from './tools/installers.ts'
import { invalidObjectSymptoms } from './host/invalid-objects.ts'
import { lostDataSymptoms } from './stores/lost-data.ts'
import { nodeSymptoms } from './host/nodes.ts'
import { runningClusterSymptoms } from './running-cluster.ts'
import { runningEtcdSymptoms } from './stores/running-etcd.ts'
import { schedulingSymptoms } from './host/scheduling.ts'
import { startupValidationSymptoms } from './startup-validation.ts'
import { standaloneSymptoms } from './standalone.ts'
import { clusterStateSymptoms } from './cluster-state.ts'
import type { Symptom } from './symptom.ts'
import { syncedObjectSymptoms } from './synced-objects.ts'
import { syncerSymptoms } from './syncer.ts'
import { helmRejectsValuesSymptoms } from './tools/helm-rejects-values.ts'
import { volumeClaimSymptoms } from './host/volume-claims.ts'
import { volumeSymptoms } from './host/volumes.ts'
import { webhookSymptoms } from './host/webhooks.ts'

/**
 * All symptoms: the known error messages and states that the diagnosis recognises. If several match, their
 * rank (`rankedAs`) and the length of the match decide between them. The order of this list only breaks ties.
 */
export const symptoms: readonly Symptom[] = [
  ...helmRejectsValuesSymptoms,
  ...cliSymptoms,
  ...helmSymptoms,
  ...forbiddenObjectSymptoms,
  ...invalidObjectSymptoms,
  ...admissionSymptoms,
  ...webhookSymptoms,
  ...schedulingSymptoms,
  ...nodeSymptoms,
  ...volumeClaimSymptoms,
  ...volumeSymptoms,
  ...imageSymptoms,
  ...containerSymptoms,
  ...componentSymptoms,
  ...startupValidationSymptoms,
  ...lostDataSymptoms,
  ...storedDataSymptoms,
  ...databaseSymptoms,
  ...controlPlaneSymptoms,
  ...syncerSymptoms,
  ...syncedObjectSymptoms,
  ...harmlessSymptoms,
  ...etcdSymptoms,
  ...runningEtcdSymptoms,
  ...dnsSymptoms,
  ...authenticationSymptoms,
  ...connectionSymptoms,
  ...runningClusterSymptoms,
  ...backupToolSymptoms,
  ...backupStorageSymptoms,
  ...installerSymptoms,
  ...standaloneSymptoms,
  ...dockerSymptoms,
  ...clusterStateSymptoms,
]
