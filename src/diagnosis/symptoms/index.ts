import { admissionSymptoms } from './admission.ts'
import { authenticationSymptoms } from './authentication.ts'
import { backupStorageSymptoms } from './backup-storage.ts'
import { backupToolSymptoms } from './backup-tools.ts'
import { cliSymptoms } from './cli.ts'
import { componentSymptoms } from './components.ts'
import { connectionSymptoms } from './connections.ts'
import { containerSymptoms } from './containers.ts'
import { controlPlaneSymptoms } from './control-plane.ts'
import { storedDataSymptoms } from './stored-data.ts'
import { databaseSymptoms } from './database.ts'
import { dnsSymptoms } from './dns.ts'
import { dockerSymptoms } from './docker.ts'
import { etcdSymptoms } from './etcd.ts'
import { forbiddenObjectSymptoms } from './forbidden-objects.ts'
import { harmlessSymptoms } from './harmless.ts'
import { helmSymptoms } from './helm.ts'
import { imageSymptoms } from './images.ts'
import { installerSymptoms } from './installers.ts'
import { invalidObjectSymptoms } from './invalid-objects.ts'
import { nodeSymptoms } from './nodes.ts'
import { runningClusterSymptoms } from './running-cluster.ts'
import { runningEtcdSymptoms } from './running-etcd.ts'
import { schedulingSymptoms } from './scheduling.ts'
import { startupValidationSymptoms } from './startup-validation.ts'
import { standaloneSymptoms } from './standalone.ts'
import { clusterStateSymptoms } from './cluster-state.ts'
import type { Symptom } from './symptom.ts'
import { syncedObjectSymptoms } from './synced-objects.ts'
import { syncerSymptoms } from './syncer.ts'
import { helmRejectsValuesSymptoms } from './helm-rejects-values.ts'
import { volumeClaimSymptoms } from './volume-claims.ts'
import { volumeSymptoms } from './volumes.ts'
import { webhookSymptoms } from './webhooks.ts'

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
