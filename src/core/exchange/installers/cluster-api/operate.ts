import { t } from '../../../../i18n/index.ts'
import { buildShellCommand } from '../../../text/shell/command.ts'
import {
  buildApplyObjectFileCommand,
  buildDeployItYourselfStep,
  type InstallerOperations,
} from '../shared/operations.ts'

/** The commands that upgrade and remove a release which the vCluster provider of Cluster API manages. */
export const clusterApiOperations: InstallerOperations = {
  takesValuesFile: false,
  pauseAndResume: null,
  upgradeTitle: () => t`Apply the new VCluster`,
  upgradeNote: () => t`Do not use helm upgrade: the next change of the VCluster would undo it.`,
  // The provider upgrades the release when the VCluster changes (loft-sh/cluster-api-provider-vcluster
  // controllers/vcluster_controller.go).
  waitForUpgrade: ({ installer, release }) =>
    buildShellCommand(
      'kubectl wait',
      `vcluster.infrastructure.cluster.x-k8s.io/${installer.name}`,
      ['--for', 'condition=HelmChartDeployed'],
      ['--timeout', '10m'],
      ['--namespace', release.namespace],
    ),
  apply: ({ installer }) => [
    installer.areInputsKnown
      ? { text: t`Apply the changed VCluster.`, commands: [buildApplyObjectFileCommand(installer)] }
      : buildDeployItYourselfStep(),
  ],
  // The Cluster owns the VCluster, and usually has its name. The provider deletes the first claim with the
  // VCluster (loft-sh/cluster-api-provider-vcluster templates/cluster-template.yaml,
  // controllers/vcluster_controller.go@v0.2.2).
  remove: ({ installer: { name, namespace } }) => [
    {
      text: t`Delete the Cluster. This also deletes the volume claim ${getFirstClaimName(name)}, if there is one: back up its data first.`,
      commands: [
        buildShellCommand('kubectl delete', `cluster.cluster.x-k8s.io/${name}`, ['--namespace', namespace]),
      ],
    },
  ],
  listRemainingClaims: (claims, { name }) => claims.filter((claim) => claim !== getFirstClaimName(name)),
}

/** Returns the name of the volume claim of the first control-plane pod. */
const getFirstClaimName = (name: string): string => `data-${name}-0`
