import { wrapInVclusterConnect } from '../commands.ts'
import {
  componentOutsideVcluster,
  componentsInAndOutsideVcluster,
  settingEquals,
  settingIsEmpty,
  settingIsSet,
  syncedPodMentionPattern,
} from '../shared-conditions.ts'
import type { RepairStep, Symptom } from '../symptom.ts'

// The known messages that appear when a volume claim gets no volume. The causes name settings below
// `controlPlane.statefulSet`. If deployed etcd is at fault, the diagnosis shows the same settings of etcd
// instead.

/** Matches a row of `kubectl get pvc`: `data-dev-0  Terminating`. */
const terminatingClaimRowPattern = /^ *(?:persistentvolumeclaim\/)?data-\S+-\d+\s+Terminating\b/m

/**
 * Matches a row of `kubectl get pvc`: `data-dev-0  Pending`. A pending claim has no data and may be deleted.
 * The pattern is a string, because `$PVC` is filled in before use.
 */
const pendingClaimRowPatternText = '(?:^|[ /])$PVC\\s+Pending\\b'

/**
 * Matches a text that names two things, in any order: the provisioner of the EBS add-on (`ebs.csi.aws.com`),
 * and the driver of EKS Auto Mode (`ebs.csi.eks.amazonaws.com`).
 */
const addOnClassInAutoModePattern =
  /^(?=[^]*provisioner ['"]ebs\.csi\.aws\.com)(?=[^]*ebs\.csi\.eks\.amazonaws\.com)/

/** "The next step" in this text applies the edited values. The diagnosis adds that step by itself. */
const deletePendingClaimStep: RepairStep = {
  text: 'Kubernetes cannot change the class of an existing StatefulSet or claim. Delete the StatefulSet object, its pending claim and its pod. Repeat the last two commands for each other member whose claim is Pending: the next step recreates them.',
  commands: [
    'kubectl delete statefulset/$STS --cascade=orphan --namespace=$NS',
    'kubectl delete pvc/$PVC --wait=false --namespace=$NS',
    'kubectl delete pod/$MEMBER --namespace=$NS',
  ],
}

/** The scheduler of the host cluster misses the copy of a tenant's claim, whose original may well exist. */
const missingSyncedClaimPattern = /persistentvolumeclaim "[^"]{1,253}-x-[^"]{1,253}" not found/

/**
 * Source: the code of Kubernetes, and the manuals of its providers.
 * @checked 2026-12-23
 */
export const volumeClaimSymptoms: readonly Symptom[] = [
  // Source: Kubernetes, storage object in use protection.
  {
    id: 'claim-terminating',
    // This symptom borrows the very first rank, because data is at risk.
    rankedAs: 'rejected-input',
    alsoOccursWithoutVcluster: true,
    patterns: [terminatingClaimRowPattern],
    meaning: 'The volume claim with the data was deleted. The data exists only as long as the pod runs.',
    causes: [
      {
        title: 'Someone deleted the volume claim of a running pod',
        checkCommand: 'kubectl get pvc --namespace=$NS',
        outputIfConfirmed: 'STATUS is Terminating.',
        warningText:
          'Do not restart or delete the pod, do not drain its node, and do not upgrade: the volume would be deleted.',
        steps: [
          {
            text: 'Set the reclaim policy of the volume to Retain first. VOLUME in the table is its name.',
            commands: ['kubectl patch pv VOLUME --patch={"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'],
          },
          {
            text: 'Take a backup that does not stop the control plane: with vcluster snapshot or etcdctl, not with a VolumeSnapshot.',
          },
          {
            text: 'Then plan a short downtime to attach the volume again, or restore the backup.',
            runbook: 'restore',
          },
        ],
      },
    ],
  },
  // Source: pv_controller.go in Kubernetes.
  {
    id: 'no-storage-class',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/no persistent volumes available for this claim and no storage class is set/],
    meaning: 'The volume claim names no storage class, and the cluster has no default.',
    causes: [
      {
        title: 'The host cluster has no default storage class',
        appliesToComponents: ['control-plane', 'etcd'],
        requiredConditions: [settingIsEmpty('controlPlane.statefulSet.persistence.volumeClaim.storageClass')],
        proofPatternForRepairCommands: pendingClaimRowPatternText,
        lintRuleId: 'storageclass-unset',
        checkCommand: 'kubectl get storageclass,pvc --namespace=$NS',
        outputIfConfirmed:
          'No class is marked as "(default)", or the class of the claim is missing, and the claim $PVC is Pending.',
        warningText: 'Delete a volume claim only while its status is Pending. A bound claim holds data.',
        steps: [
          {
            text: 'Set controlPlane.statefulSet.persistence.volumeClaim.storageClass to a class from this list, or ask an administrator to mark one as the default.',
            editsValuesFile: true,
          },
          deletePendingClaimStep,
        ],
      },
      {
        title: 'The host cluster has no default storage class',
        appliesToComponents: ['workload', componentOutsideVcluster],
        checkCommand: 'kubectl get storageclass',
        outputIfConfirmed: 'No class is marked as "(default)".',
        steps: [
          {
            text: 'Name a storage class in the volume claim of this workload, or ask an administrator to mark one as the default.',
          },
        ],
      },
    ],
  },
  // Source: pv_controller.go in Kubernetes.
  {
    id: 'storage-class-missing',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/storageclass(es)?\.storage\.k8s\.io "[^"]+" not found/],
    meaning: 'This storage class does not exist in the cluster.',
    causes: [
      {
        title: 'The volume claim names a storage class that does not exist',
        appliesToComponents: [componentOutsideVcluster],
        checkCommand: 'kubectl get storageclass',
        outputIfConfirmed: 'The list lacks the class of the message.',
        steps: [{ text: 'Create this class, or use one from the list for a new volume claim.' }],
      },
      {
        title: 'The storage class in the values does not exist',
        appliesToComponents: ['control-plane', 'etcd'],
        requiredConditions: [settingIsSet('controlPlane.statefulSet.persistence.volumeClaim.storageClass')],
        proofPatternForRepairCommands: pendingClaimRowPatternText,
        lintRuleId: 'storageclass-not-builtin',
        checkCommand: 'kubectl get storageclass,pvc --namespace=$NS',
        outputIfConfirmed:
          'No class is marked as "(default)", or the class of the claim is missing, and the claim $PVC is Pending.',
        warningText: 'Delete a volume claim only while its status is Pending. A bound claim holds data.',
        steps: [
          {
            text: 'Set controlPlane.statefulSet.persistence.volumeClaim.storageClass to a class from this list.',
            editsValuesFile: true,
          },
          deletePendingClaimStep,
        ],
      },
      {
        title: 'A workload uses a class that only the virtual cluster has',
        appliesToComponents: ['workload', componentOutsideVcluster],
        supportingPatterns: [syncedPodMentionPattern, /persistent-volume-claim-syncer/],
        suspectSettingPaths: ['sync.fromHost.storageClasses.enabled'],
        checkCommand: wrapInVclusterConnect('kubectl get storageclass'),
        outputIfConfirmed: 'The class exists here, but not on the host cluster.',
        steps: [
          {
            text: 'Set sync.fromHost.storageClasses.enabled to true, and use a class of the host cluster.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'GKE has no class with this name',
        appliesToComponents: ['control-plane', 'etcd', 'workload', componentOutsideVcluster],
        supportingPatterns: [/"(?:dynamic-rwo|pd-\w+)" not found/],
        supportingPatternStrength: 'strong',
        checkCommand: 'kubectl get storageclass',
        warningText: 'Delete a volume claim only while its status is Pending. A bound claim holds data.',
        steps: [
          {
            text: 'Names such as pd-ssd are disk types. Create this class, or use one from the list for a new volume claim.',
          },
          {
            text: 'For a new volume, use the class dynamic-rwo. Before GKE 1.35.3, create a class with the disk type hyperdisk-balanced.',
          },
        ],
      },
      // This repeats the first cause, now for the components of a virtual cluster. It comes late, so that
      // more specific causes are shown first.
      {
        title: 'The volume claim names a storage class that does not exist',
        appliesToComponents: ['control-plane', 'etcd', 'workload'],
        checkCommand: 'kubectl get storageclass',
        outputIfConfirmed: 'The list lacks the class of the message.',
        steps: [{ text: 'Create this class, or use one from the list for a new volume claim.' }],
      },
      {
        title: 'vCluster renamed the class, because it syncs classes to the host cluster',
        appliesToComponents: ['workload', componentOutsideVcluster],
        requiredConditions: [settingEquals('sync.toHost.storageClasses.enabled', true)],
        supportingPatterns: [/storage\.k8s\.io "vcluster-[^"]{1,63}-x-/],
        supportingPatternStrength: 'very-strong',
        excludingPatterns: [/storage\.k8s\.io "(?!vcluster-)/],
        checkCommand: wrapInVclusterConnect('kubectl get storageclass'),
        outputIfConfirmed: 'The virtual cluster lacks the class that the claim names.',
        steps: [
          {
            text: 'Create the class in the virtual cluster. To use the classes of the host cluster instead, replace sync.toHost.storageClasses with sync.fromHost.storageClasses.',
          },
        ],
      },
    ],
  },
  // Source: pv_controller.go in Kubernetes.
  {
    id: 'provisioner-silent',
    // Kubernetes writes this message about every new claim, so the symptom borrows a late rank.
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /Waiting for a volume to be created either by the external provisioner/,
      /waiting for a volume to be created, either by external provisioner/,
    ],
    resolvedPattern: /External provisioner is provisioning volume|Successfully provisioned volume/,
    meaning: 'The driver of this storage class does not answer.',
    causes: [
      {
        title: 'The storage driver is not installed or not running',
        checkCommand: 'kubectl get pods --all-namespaces',
        outputIfConfirmed: 'No pod of the driver, often called "csi", is Running.',
        steps: [
          {
            text: 'Install or repair the driver. It then creates the volume automatically.',
          },
        ],
      },
      {
        title: 'The cluster uses EKS Auto Mode, or lacks the EBS add-on',
        supportingPatterns: [/provisioner ['"]ebs\.csi\.aws\.com/],
        lintRuleId: 'storageclass-eks-driver',
        checkCommand: 'kubectl get csidrivers',
        outputIfConfirmed:
          'The list contains ebs.csi.eks.amazonaws.com with Auto Mode, and ebs.csi.aws.com with the add-on.',
        steps: [
          {
            text: 'With Auto Mode, install nothing. Create a storage class with the provisioner ebs.csi.eks.amazonaws.com, and use it for a new volume claim.',
          },
          { text: 'Only without Auto Mode: add or repair the add-on aws-ebs-csi-driver and its IAM role.' },
        ],
      },
      {
        title: 'EKS Auto Mode does not serve this storage class',
        supportingPatterns: [addOnClassInAutoModePattern],
        supportingPatternStrength: 'strong',
        checkCommand: 'kubectl get storageclass',
        steps: [
          {
            text: 'With Auto Mode, install nothing. Create a storage class with the provisioner ebs.csi.eks.amazonaws.com, and use it for a new volume claim.',
          },
        ],
      },
      {
        title: 'The storage class needs EKS Auto Mode',
        supportingPatterns: [/provisioner ['"]ebs\.csi\.eks\.amazonaws\.com/],
        checkCommand: 'kubectl get csidrivers',
        steps: [
          {
            text: 'If the list lacks its provisioner, use a class for a listed driver, or enable block storage in Auto Mode.',
          },
        ],
      },
    ],
  },
  // Source: pv_controller.go in Kubernetes.
  {
    id: 'provisioning-failed',
    rankedAs: 'pod-without-node-or-volume',
    alsoOccursWithoutVcluster: true,
    needsEvidenceToPickCause: true,
    patterns: [/ProvisioningFailed/, /failed to provision volume with StorageClass/],
    meaning: 'The storage driver could not create the volume. The end of the event names the reason.',
    causes: [
      {
        title: 'The driver lacks rights, or a limit of the cloud account is reached',
        supportingPatterns: [
          /denied|unauthorized|not authorized|forbidden|credentials|quota|limit ?exceeded/i,
        ],
        lintRuleId: 'storageclass-eks-driver',
        checkCommand: 'kubectl describe pvc --namespace=$NS',
        outputIfConfirmed: 'The last event names the right or the limit.',
        steps: [{ text: 'Grant the right or raise the limit. The driver tries again automatically.' }],
      },
      {
        title: 'The volume would be in a zone without nodes',
        supportingPatterns: [/zone|topology/],
        checkCommand: 'kubectl get nodes --label-columns=topology.kubernetes.io/zone',
        outputIfConfirmed: 'The zone in the message has no node.',
        steps: [{ text: 'Use a storage class with volumeBindingMode: WaitForFirstConsumer.' }],
      },
    ],
  },
  // Source: the scheduler plugin `volumebinding`.
  {
    id: 'no-storage-capacity',
    rankedAs: 'pod-without-node-or-volume',
    alsoOccursWithoutVcluster: true,
    patterns: [/did not have enough free storage/],
    meaning: 'The storage driver reports too little free space for this volume.',
    causes: [
      {
        title: 'The volume is larger than the free storage of any node',
        appliesToComponents: componentsInAndOutsideVcluster,
        checkCommand:
          'kubectl get csistoragecapacities --all-namespaces --output=custom-columns=CLASS:.storageClassName,FREE:.capacity',
        outputIfConfirmed: 'FREE is below the size of the claim, or its class is missing.',
        steps: [{ text: 'Add storage to the nodes, or use another class for a new volume claim.' }],
      },
    ],
  },
  // Source: the scheduler plugin `volumebinding`.
  {
    id: 'claim-missing',
    rankedAs: 'pod-without-node-or-volume',
    alsoOccursWithoutVcluster: true,
    patterns: [/persistentvolumeclaim "[^"]+" not found/],
    meaning: 'The volume claim of this pod does not exist.',
    causes: [
      {
        title: 'The values name a claim that does not exist',
        supportingConditions: [settingIsSet('controlPlane.statefulSet.persistence.dataVolume')],
        lintRuleId: 'datavolume-pvc-exists',
        checkCommand: 'kubectl get pvc --namespace=$NS',
        outputIfConfirmed: 'The claim in the message is missing.',
        warningText:
          'If the claim was deleted, look for a persistent volume with the status Released first: it may still hold the data.',
        steps: [
          {
            text: 'Create the claim, or remove controlPlane.statefulSet.persistence.dataVolume.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The volume claim was deleted, or never created',
        warningText:
          'If the claim was deleted, look for a persistent volume with the status Released first: it may still hold the data.',
        checkCommand: 'kubectl get pvc --namespace=$NS',
        outputIfConfirmed: 'The claim in the message is missing.',
        steps: [{ text: 'Create the claim, or correct its name in the pod.' }],
      },
      {
        title: 'The claim is not synced to the host cluster',
        appliesToComponents: ['workload'],
        supportingPatterns: [missingSyncedClaimPattern],
        checkCommand: wrapInVclusterConnect('kubectl describe pvc --all-namespaces'),
        outputIfConfirmed: 'The claim exists in the virtual cluster, and is Pending.',
        steps: [
          {
            text: 'If the claim has a SyncError event, diagnose that: it shows why the host cluster rejects the claim.',
          },
        ],
      },
      {
        title: 'Syncing of volume claims is turned off',
        appliesToComponents: ['workload'],
        supportingPatterns: [missingSyncedClaimPattern],
        requiredConditions: [settingEquals('sync.toHost.persistentVolumeClaims.enabled', false)],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'sync.toHost.persistentVolumeClaims.enabled is false.',
        steps: [{ text: 'Set sync.toHost.persistentVolumeClaims.enabled to true.', editsValuesFile: true }],
      },
    ],
  },
  // Source: the scheduler plugin `volumebinding`, pv_controller.go.
  {
    id: 'volume-lost',
    rankedAs: 'pod-without-node-or-volume',
    alsoOccursWithoutVcluster: true,
    patterns: [/bound to non-existent (?:pv|persistentvolume)/, /Bound claim has lost its PersistentVolume/],
    meaning: 'The volume of this claim no longer exists.',
    causes: [
      {
        title: 'Someone deleted the persistent volume',
        appliesToComponents: componentsInAndOutsideVcluster,
        checkCommand: 'kubectl get pvc --namespace=$NS',
        outputIfConfirmed: 'STATUS is Lost.',
        steps: [
          {
            text: 'If the disk still exists, create a persistent volume with the same name for it. Otherwise, restore a backup.',
          },
        ],
      },
    ],
  },
  // Source: the scheduler plugin `volumebinding`.
  {
    id: 'claim-being-deleted',
    rankedAs: 'pod-without-node-or-volume',
    alsoOccursWithoutVcluster: true,
    patterns: [/persistentvolumeclaim "[^"]+" is being deleted/, /pvc \S+ is being deleted/],
    meaning: 'The volume claim of this pod is being deleted, so no new pod can use it.',
    causes: [
      {
        title: 'Someone deleted the volume claim',
        appliesToComponents: componentsInAndOutsideVcluster,
        warningText: 'Do not remove finalizers: they protect what is still there.',
        checkCommand: 'kubectl get pv',
        outputIfConfirmed:
          'CLAIM names the namespace. RECLAIM POLICY shows whether its volume is deleted as well.',
        steps: [
          {
            text: 'If you need the data, set the reclaim policy of the volume to Retain before anything else.',
          },
        ],
      },
    ],
  },
  // Source: the scheduler plugin `volumebinding`.
  {
    id: 'volume-unbound',
    // The message does not say why the volume is missing, so the symptom borrows a late rank.
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /unbound immediate Persist/,
      /didn't find available persistent volumes/,
      /running PreBind plugin "VolumeBinding": binding volumes/,
    ],
    meaning: 'The pod is waiting for its volume, which does not exist yet.',
    causes: [
      {
        title: 'The volume claim has no volume yet',
        appliesToComponents: componentsInAndOutsideVcluster,
        warningText: 'Do not delete volume claims: they may hold data.',
        checkCommand: 'kubectl describe pvc --namespace=$NS',
        outputIfConfirmed: 'The last events name the reason.',
        steps: [
          {
            text: 'Check that the storage class of the claim exists, or that one is the default.',
            commands: ['kubectl get storageclass'],
          },
        ],
      },
    ],
  },
  // Source: Amazon EKS user guide, storage/ebs-csi.adoc.
  {
    id: 'fargate-no-volume',
    // This symptom borrows an early rank, because the repairs for a volume claim would not help on Fargate.
    rankedAs: 'invalid-object-name',
    alsoOccursWithoutVcluster: true,
    patterns: [/not supported on Fargate: volumes not supported/],
    meaning: 'Fargate cannot mount EBS volumes.',
    causes: [
      {
        title: 'A Fargate profile selects a pod with a volume',
        appliesToComponents: ['control-plane', 'etcd', 'workload', componentOutsideVcluster],
        checkCommand: 'kubectl get nodes',
        steps: [
          {
            text: 'Run the pod in a node group. For a virtual cluster, an external database needs no volume.',
          },
        ],
      },
    ],
  },
]
