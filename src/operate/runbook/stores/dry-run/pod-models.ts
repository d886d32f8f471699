import type { PrintedCommand } from '../../../../core/text/shell/command.ts'
import { type NamedWorkload, readObjectName, type RunbookContext } from '../../runbook-context.ts'
import { kubectl } from '../../write.ts'

// Models of the pods that other programs create during a restore. Like those programs, kubectl builds them
// from the workload in the cluster, so the runbook contains none of its variables, and may be older than it.
// Each model is a JSONPath template for YAML, in which a missing field becomes null.

export const snapshotPodLabel = 'vcluster-snapshot'

const firstMinorWithInitContainers = 33
/** From this version on, the CLI chooses the name of its pod itself, and also creates a Secret. */
export const firstMinorWithOptionsSecret = 37

const podSpec = '.spec.template.spec'
const newline = String.raw`{"\n"}`

/**
 * Prints the pod of `vcluster restore`.
 * Source: loft-sh/vcluster pkg/snapshot/pod/pod.go@v0.24.0,v0.37.0-rc.1.
 */
export function buildPrintSnapshotPodCommand(context: RunbookContext): PrintedCommand {
  const { controlPlane, minor } = context
  const podFields = [
    'serviceAccountName',
    'nodeSelector',
    'affinity',
    'tolerations',
    'securityContext',
    'imagePullSecrets',
    ...(minor >= firstMinorWithInitContainers ? ['initContainers'] : []),
  ]
  const containerFields = ['image', 'securityContext', 'env', 'envFrom', 'volumeMounts']
  return buildPrintPodCommand(context, controlPlane, {
    metadata: [
      minor >= firstMinorWithOptionsSecret
        ? 'name: vcluster-snapshot-dryrun'
        : 'generateName: vcluster-snapshot-',
      'labels:',
      `  app: ${snapshotPodLabel}`,
    ],
    spec: [
      'restartPolicy: Never',
      'terminationGracePeriodSeconds: 1',
      ...podFields.map((field) => `${field}: {${podSpec}.${field}}`),
      'containers:',
      '- name: snapshot',
      '  command: [/vcluster, restore]',
      ...containerFields.map((field) => `  ${field}: {${podSpec}.containers[0].${field}}`),
    ],
  })
}

/** Prints the first pod that a workload creates when it is scaled up again. */
export function buildPrintWorkloadPodCommand(
  context: RunbookContext,
  workload: NamedWorkload,
): PrintedCommand {
  const isStatefulSet = workload.kind === 'StatefulSet'
  return buildPrintPodCommand(context, workload, {
    metadata: [
      '<<: {.spec.template.metadata}',
      ...(isStatefulSet ? ['name: {.metadata.name}-0'] : []),
      'generateName: {.metadata.name}-',
      // Some policies reject pods without an owner.
      'ownerReferences:',
      '- apiVersion: apps/v1',
      `  kind: ${isStatefulSet ? 'StatefulSet' : 'ReplicaSet'}`,
      '  name: "{.metadata.name}"',
      '  uid: {.metadata.uid}',
      '  controller: true',
    ],
    spec: [`<<: {${podSpec}}`],
  })
}

function buildPrintPodCommand(
  context: RunbookContext,
  { kindAndName, claimTemplates }: NamedWorkload,
  { metadata, spec }: Record<'metadata' | 'spec', readonly string[]>,
): PrintedCommand {
  const claimVolumes = claimTemplates
    .map(readObjectName)
    .flatMap((name) => [
      `- name: ${name}`,
      '  persistentVolumeClaim:',
      `    claimName: ${name}-{.metadata.name}-0`,
    ])
  const volumes = [`volumes:{range ${podSpec}.volumes[*]}`, '- {@}{end}', ...claimVolumes]
  const lines = [
    'apiVersion: v1',
    'kind: Pod',
    'metadata:',
    ...metadata.map((line) => `  ${line}`),
    'spec:',
    ...[...spec, ...volumes].map((line) => `  ${line}`),
  ]
  return kubectl(context, 'get', kindAndName, ['--output', `jsonpath=${lines.join(newline)}`])
}
