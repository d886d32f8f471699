import { t } from '../../../../i18n/index.ts'
import type { HostCheck } from '../../../checks/host-checks.ts'
import type { Manifest } from '../../../chart/render/chart.ts'
import { readPlacementRules } from '../../../cluster/topology/placement.ts'
import { findControlPlaneWorkload, findEtcdWorkload } from '../../../cluster/topology/workloads.ts'
import type { Platform } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import {
  buildScriptWithInput,
  type Script,
  buildShellScript,
  type Shell,
} from '../../../text/shell/script.ts'
import type { ChecklistRow, Remedy } from './install-step.ts'

// The texts and commands of the install step "Check the host cluster". A host check is one thing that the
// host cluster must have, such as a storage class. The step has an overview, and a checklist row for each
// check that the overview does not cover. In a check, `needs` is the required object, and `help` has the
// commands or the manifest that create it. On EKS, `help.other` and `alternative` can hold a variant for Auto
// Mode.

const clusterNames: Readonly<Partial<Record<Platform, () => string>>> = {
  eks: () => t`your EKS cluster`,
  gke: () => t`your GKE cluster`,
  aks: () => t`your AKS cluster`,
  openshift: () => t`your OpenShift cluster`,
  kind: () => t`your local cluster (such as kind-kind)`,
}

const describeCluster = (platform: Platform | null): string =>
  clusterNames[platform ?? 'other']?.() ?? t`your host cluster`

const describeNodeCount = (nodes: number): string =>
  nodes > 1 ? t`${nodes} nodes or more` : t`a node that is Ready`

/**
 * Checks whether a check needs no row: its object is listed together with the nodes, and there is no remedy
 * to show.
 */
export const isCoveredByOverview = ({ requiredObject, help }: HostCheck): boolean =>
  requiredObject.kind === 'StorageClass' && !help

/**
 * Returns two commands that show the context, the nodes and the storage classes, and what they must print.
 */
export function buildHostOverview(
  platform: Platform | null,
  manifests: readonly Manifest[],
  storageClassChecks: readonly HostCheck[],
): { readonly commands: readonly string[]; readonly expected: string } {
  const expectations = [
    describeCluster(platform),
    describeNodeCount(countNeededNodes(manifests)),
    ...storageClassChecks.map(describeRequirement),
  ]
  const expectationList = t`${expectations.slice(0, -1).join(', ')} and ${expectations.at(-1) ?? ''}`
  return {
    commands: [
      formatCommandText('kubectl config current-context'),
      formatCommandText('kubectl get', storageClassChecks.length > 0 ? 'nodes,storageclasses' : 'nodes'),
    ],
    expected: t`You should see ${expectationList}.`,
  }
}

function describeRequirement({ requiredObject: { kind, name }, autoModeDriverName }: HostCheck): string {
  if (kind === 'StorageClass')
    return name === '' ? t`a storage class marked “(default)”` : t`the storage class ${name}`
  return autoModeDriverName === undefined
    ? t`the driver ${name}`
    : t`the driver ${name} (Auto Mode: ${autoModeDriverName})`
}

/** Says what the command of a check prints if the requirement is met. */
function describeExpectedOutput(check: HostCheck): string {
  const { kind, name, keys } = check.requiredObject
  if (check.expectedOutput) return check.expectedOutput
  if (kind === 'StorageClass' || kind === 'CSIDriver') return t`You should see ${describeRequirement(check)}.`
  if (keys) return t`You should see ${keys.join(', ')}.`
  if (kind === 'Node') return t`You should see nodes with these labels.`
  // The command may ask for the object by name, as in `kubectl get priorityclass/high`.
  const [, , resourceArgument] = check.command.split(/\s/)
  if (resourceArgument?.endsWith(`/${name}`)) return t`You should see ${name}.`
  return t`The command should succeed, and its output should confirm this.`
}

export const buildChecklistRow = (check: HostCheck, shell: Shell): ChecklistRow => ({
  id: check.id,
  title: check.title,
  script: buildShellScript(check.command, shell),
  expected: describeExpectedOutput(check),
  remedies: listHostRemedies(check, shell),
})

/** Returns the largest number of replicas that must not share a node. */
function countNeededNodes(manifests: readonly Manifest[]): number {
  const nodeCounts = [findControlPlaneWorkload(manifests), findEtcdWorkload(manifests)].map((workload) => {
    if (!workload) return 1
    const needsNodePerReplica = readPlacementRules(workload).some(
      ({ kind, domainKind, isRequired }) => kind === 'apart' && domainKind === 'node' && isRequired,
    )
    return needsNodePerReplica ? workload.replicas : 1
  })
  return Math.max(...nodeCounts)
}

/** Lists the ways to create what a check asks for; empty if only the user knows how. */
export function listHostRemedies({ requiredObject, help }: HostCheck, shell: Shell): readonly Remedy[] {
  if (help?.kind === 'commands') {
    const alternatives = [help, ...(help.otherHostVariant ? [help.otherHostVariant] : [])].map(
      ({ label, text }) => ({
        note: label,
        script: buildShellScript(text.trimEnd(), shell),
      }),
    )
    return [{ title: help.title ?? requiredObject.name, alternatives }]
  }
  if (help?.kind === 'preparation')
    return [{ title: help.label, alternatives: [{ note: '', script: buildShellScript(help.text, shell) }] }]
  if (help?.kind !== 'manifest') return []
  // Unlike `kubectl apply`, `kubectl create` never changes a class that exists.
  const create = (manifest: string): Script =>
    buildScriptWithInput(
      { readingCommand: formatCommandText('kubectl create', ['--filename', '-']), input: manifest },
      shell,
    )
  const alternatives = help.otherHostVariant
    ? [
        { note: t`Without Auto Mode:`, script: create(help.text) },
        { note: t`With Auto Mode:`, script: create(help.otherHostVariant.text) },
      ]
    : [{ note: '', script: create(help.text) }]
  return [{ title: t`Create ${requiredObject.name}`, alternatives }]
}
