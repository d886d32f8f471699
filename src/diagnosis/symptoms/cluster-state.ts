import type { Cause, Symptom } from './symptom.ts'

// Faults that show in the state of a cluster, and not in a single error message. Code detects these symptoms
// and then looks them up by their ID, so most of them have no `patterns`.

// If several symptoms are found, the one with the earliest rank is taken as the cause of the others. Each
// rank is named after a typical fault of that rank.
const earlyRank = 'rejected-object'
const lateRank = 'effect-of-another-fault'

/**
 * Matches the annotation that the vCluster CLI or the runbook sets during a restore, with any quotes or
 * separators: `loft.sh/restoring: "true"`.
 */
export const restoringAnnotationPattern = /(?:loft\.sh|vcluster-wizard)\/restoring\W+(?:true|volumes)/

/** Matches the column GATES beside the name of a pod, if it has that gate. */
const restoreGateRowPattern = /^[\w.-]+ +(?:\S*,)?vcluster-wizard\/restore(?:,\S*)?\s*$/

/**
 * Matches a field that shows that the user has pasted `kubectl describe` for a StatefulSet or Deployment.
 * That output includes the annotations.
 */
const workloadDescriptionPattern = /^(?:Update Strategy|StrategyType):/

const describeWorkloadCommand =
  'kubectl describe statefulsets,deployments --selector=app=vcluster,release=$VC --namespace=$NS'

export const unfinishedRebuildCause: Cause = {
  title: 'A rebuild of etcd has not finished',
  checkCommand: describeWorkloadCommand,
  outputIfConfirmed: 'It has the label vcluster-wizard/rebuild.',
  warningText:
    'Never remove the gate vcluster-wizard/restoring: on an empty etcd, the control plane deletes all workloads.',
  steps: [
    {
      text: 'Run the rebuild again, or its way back. Apply and "plan --rebuild-etcd" print both, from the values before and after.',
    },
  ],
}

const switchAgainStep = {
  text: 'If "Switch to the old data" was interrupted, the annotation says "volumes": run that script again.',
}

/** After a deployment, the workloads of an unfinished restore have replicas again, but gated pods. */
export const gatedRestoreCause: Cause = {
  title: 'A restore has not finished',
  proofPatternForRepairCommands: String.raw`vcluster-wizard/restore\b|${restoringAnnotationPattern.source}`,
  checkCommand: describeWorkloadCommand,
  outputIfConfirmed: 'It has the annotation vcluster-wizard/restoring.',
  warningText:
    'Do not remove the gate vcluster-wizard/restore: with incomplete data, the control plane deletes the volume claims of workloads.',
  steps: [
    switchAgainStep,
    { text: 'Otherwise run the restore again, which removes the gate.', runbook: 'restore' },
  ],
}

export const clusterStateSymptoms: readonly Symptom[] = [
  // Source: kubectl 1.34 after a quota, a LimitRange and Pod Security had rejected the pod.
  {
    id: 'no-control-plane-pod',
    rankedAs: lateRank,
    patterns: [],
    meaning: 'This output shows no pod of the control plane.',
    causes: [
      {
        title: 'The pod was not created, or the virtual cluster is somewhere else',
        checkCommand:
          'kubectl describe statefulsets,deployments,replicasets --selector=app=vcluster --namespace=$NS',
        outputIfConfirmed: 'The replicas or the events show why there is no pod.',
      },
    ],
  },
  // Source: kubectl 1.34 after "kubectl scale", and pkg/lifecycle/lifecycle.go for the annotations.
  {
    id: 'scaled-to-zero',
    // A stopped control plane causes many other faults, so this symptom must come before them.
    rankedAs: earlyRank,
    patterns: [],
    meaning: 'The control plane is scaled to zero replicas.',
    causes: [
      {
        title: 'Someone paused it or scaled it down',
        excludingPatterns: [restoringAnnotationPattern],
        // Resuming during a restore loses data. So the command to resume stays hidden until the pasted text
        // matches this pattern, which proves that we have seen the annotations. The field takes the pattern
        // as a string.
        proofPatternForRepairCommands: workloadDescriptionPattern.source,
        checkCommand: describeWorkloadCommand,
        outputIfConfirmed:
          'No replica is desired, and no annotation ends in /restoring. A paused cluster has the annotation loft.sh/paused.',
        warningText:
          'Do not start it if a restore has failed or was interrupted: with incomplete data, it deletes the volume claims of workloads. Do not scale it manually if it is paused.',
        steps: [
          {
            text: 'If it is paused, resume it.',
            commands: ['vcluster resume $VC --driver=helm --namespace=$NS'],
          },
          { text: 'Otherwise find out who scaled it down, and scale it back to the replicas in its values.' },
        ],
      },
      // Source: Ctrl-C during `vcluster restore` with 0.36.1.
      {
        title: 'A restore has not finished',
        supportingPatterns: [restoringAnnotationPattern],
        // The commands to restore stay hidden until the pasted text shows the annotation.
        proofPatternForRepairCommands: restoringAnnotationPattern.source,
        checkCommand: describeWorkloadCommand,
        outputIfConfirmed: 'It has the annotation loft.sh/restoring or vcluster-wizard/restoring.',
        warningText:
          'Do not start or resume the control plane: with incomplete data, it deletes the volume claims of workloads.',
        steps: [
          {
            text: 'If the control plane has worked since that restore, the annotation is left over: remove it with kubectl annotate, and diagnose again.',
          },
          switchAgainStep,
          { text: 'Otherwise leave it stopped, and run the restore again.', runbook: 'restore' },
        ],
      },
    ],
  },
  // Source: kubectl 1.34 after a deployment during an interrupted rebuild.
  {
    id: 'locked-for-rebuild',
    rankedAs: earlyRank,
    // The column GATES beside the name of a pod.
    patterns: [/^[\w.-]+ +vcluster-wizard\/restoring\s*$/],
    meaning: 'A scheduling gate locks the control plane.',
    causes: [unfinishedRebuildCause],
  },
  // Source: kubectl 1.34 after a deployment during an interrupted restore.
  {
    id: 'gated-for-restore',
    rankedAs: earlyRank,
    patterns: [restoreGateRowPattern],
    meaning: 'A scheduling gate holds back the control plane or etcd.',
    causes: [gatedRestoreCause],
  },
  {
    id: 'endless-conflict',
    rankedAs: lateRank,
    patterns: [],
    meaning: 'The same object has not been synced for minutes, because another writer keeps changing it.',
    causes: [
      {
        title: 'vCluster and another controller write the same object',
        checkCommand: 'kubectl get events --field-selector=type=Warning --namespace=$NS',
      },
    ],
  },
]
