import type { RepairStep, Symptom } from '../symptom.ts'

// Losses that have no error message. `causes/described-loss.ts` finds them in the user's own words, so their
// `patterns` are empty.

/** The first steps after a namespace was deleted. They only read, so that nothing that is left gets lost. */
export const recoverySteps: readonly RepairStep[] = [
  {
    text: 'List the volumes that survived. Those that are Released can be reused: do not delete them.',
    commands: ['kubectl get pv'],
  },
  {
    text: 'Copy your backups to a safe place. Argo CD or Flux may already have reinstalled the backup job.',
  },
  {
    text: 'Recover from a surviving volume or a backup. For stores other than SQLite and deployed etcd, the runbook has only "Restore"; an external store is kept, but may have lost synced objects.',
    runbook: 'lost-namespace',
  },
]

export const reinstallWarning =
  'Do not reinstall a deleted virtual cluster yet: it would start with empty volumes, and its backup job would replace the old backups with empty ones.'

const deletedNamespaceStep: RepairStep = {
  text: 'If the namespace was deleted, recover from a surviving volume or a backup.',
  runbook: 'lost-namespace',
}

export const lostDataSymptoms: readonly Symptom[] = [
  // Source: a recovery with vCluster 0.37.0-rc.1.
  {
    id: 'namespace-gone',
    rankedAs: 'rejected-object',
    patterns: [],
    meaning: 'You report that a namespace or a virtual cluster is gone.',
    causes: [
      {
        title: 'The virtual cluster was deleted with its namespace',
        checkCommand: 'kubectl get namespaces',
        outputIfConfirmed:
          'On the host cluster, the namespace is missing, or its AGE shows that it was recreated.',
        warningText: reinstallWarning,
        steps: [
          ...recoverySteps,
          {
            text: 'If only a namespace inside the virtual cluster is gone, reinstall nothing. Apply its manifests again, or follow "Restore", which also resets all other namespaces.',
          },
        ],
      },
    ],
  },
  // Source: vcluster chart, persistence.
  {
    id: 'data-lost-with-pod',
    rankedAs: 'startup-failure',
    patterns: [],
    meaning: 'The virtual cluster started without its old data.',
    causes: [
      {
        title: 'The data was in an emptyDir, and went with the pod',
        supportingPatterns: [/No resources found in \S+ namespace/],
        supportingPatternStrength: 'strong',
        suspectSettingPaths: ['controlPlane.statefulSet.persistence.volumeClaim.enabled'],
        checkCommand: 'kubectl get pvc --namespace=$NS',
        outputIfConfirmed: 'No claim belongs to the control plane.',
        warningText: 'Do not delete synced pods or volumes on the host cluster: they are what is left.',
        steps: [
          deletedNamespaceStep,
          { text: 'Restore the latest backup into a cluster with a volume claim.', runbook: 'restore' },
        ],
      },
      {
        title: 'The backing store changed, or its volume was replaced or deleted',
        // A restore overwrites data, so its commands are not printed while a claim may still have that data.
        proofPatternForRepairCommands: 'No resources found in',
        checkCommand: 'kubectl get pvc --namespace=$NS',
        outputIfConfirmed: 'An older claim exists besides the one in use, or the claim is new or missing.',
        warningText:
          'Do not delete any volume claim: one of them may hold the data. Copy your backups to a safe place, before a backup job replaces them with empty ones.',
        steps: [
          {
            text: 'Return to the backing store and claim that were used before, as soon as the check shows them.',
          },
          deletedNamespaceStep,
          { text: 'If no volume has the data, restore a backup from before the loss.', runbook: 'restore' },
        ],
      },
    ],
  },
]
