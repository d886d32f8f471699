import { t } from '../../../../i18n/index.ts'
import { buildShellCommand } from '../../../text/shell/command.ts'
import {
  buildApplyObjectFileCommand,
  buildDeployItYourselfStep,
  type InstallerOperations,
} from '../shared/operations.ts'

/**
 * The commands that upgrade and remove a release which the vCluster provider of Cluster API manages. The
 * `installer` of such a release describes its VCluster object.
 */
export const clusterApiOperations: InstallerOperations = {
  takesValuesFile: false,
  pauseAndResume: null,
  getUpgradeTitle: () => t`Apply the new VCluster`,
  getUpgradeNote: () => t`Do not use helm upgrade: the next change of the VCluster would undo it.`,
  // The provider upgrades the release when the VCluster changes (loft-sh/cluster-api-provider-vcluster
  // controllers/vcluster_controller.go).
  buildUpgradeWaitCommand: ({ installer: vcluster, release }) =>
    buildShellCommand(
      'kubectl wait',
      `vcluster.infrastructure.cluster.x-k8s.io/${vcluster.name}`,
      ['--for', 'condition=HelmChartDeployed'],
      ['--timeout', '10m'],
      ['--namespace', release.namespace],
    ),
  apply({ installer: vcluster }) {
    const isFileKnownToBeComplete = vcluster.areInputsKnown
    if (!isFileKnownToBeComplete) return [buildDeployItYourselfStep()]
    return [{ text: t`Apply the changed VCluster.`, commands: [buildApplyObjectFileCommand(vcluster)] }]
  },
  // The Cluster object owns the VCluster, and usually has the same name. When the VCluster is deleted, the
  // provider also deletes the volume claim of the first control-plane pod
  // (loft-sh/cluster-api-provider-vcluster templates/cluster-template.yaml,
  // controllers/vcluster_controller.go@v0.2.2).
  remove: ({ installer: { name, namespace } }) => [
    {
      text: t`Delete the Cluster. This also deletes the volume claim ${getFirstPodClaimName(name)}, if there is one: back up its data first.`,
      commands: [
        buildShellCommand('kubectl delete', `cluster.cluster.x-k8s.io/${name}`, ['--namespace', namespace]),
      ],
    },
  ],
  listRemainingClaims: (claims, { name }) => claims.filter((claim) => claim !== getFirstPodClaimName(name)),
}

function getFirstPodClaimName(vclusterName: string): string {
  return `data-${vclusterName}-0`
}
