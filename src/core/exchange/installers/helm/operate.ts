import { t } from '../../../../i18n/index.ts'
import { buildShellCommand } from '../../../text/shell/command.ts'
import { pipeCommands } from '../../../text/shell/compose.ts'
import { buildHelmUpgradeCommand, buildValuesFileOptions } from '../shared/commands.ts'
import {
  buildDeployItYourselfStep,
  type InstallerOperations,
  createValuesFileOperations,
} from '../shared/operations.ts'

// The commands that upgrade and remove a release without a GitOps tool. There are three cases:
//
// 1. Helm installs the vCluster chart itself.
// 2. Helm installs a wrapper chart, which is the user's own chart with vCluster as a dependency.
// 3. Kustomize renders the vCluster chart.

/** The operations for a release of the vCluster chart itself. */
export const helmOperations: InstallerOperations = {
  ...createValuesFileOperations(buildHelmUpgradeCommand),
  allowsHelmCommands: true,
  // Returns the operations that replace these in cases 2 and 3, and undefined in case 1.
  findVariantOperations(installer) {
    const isRenderedByKustomize = installer.isRendered
    if (isRenderedByKustomize) return kustomizeOperations
    const isWrapperChart = installer.wrapper !== undefined
    return isWrapperChart ? wrapperChartOperations : undefined
  },
  // Runbooks show this note with the upgrade command. Whoever scales a workload becomes the field manager of
  // `.spec.replicas`. That causes a conflict in Helm 4, which uses server-side apply. Source:
  // loft-sh/vcluster pkg/lifecycle/lifecycle.go.
  getUpgradeNote: () =>
    t`If Helm 4 reports a conflict over .spec.replicas, the workload was scaled manually, paused or restored: add --force-conflicts.`,
  remove: ({ release: { name, namespace } }) => [
    {
      text: t`Uninstall the release with Helm.`,
      commands: [buildShellCommand('helm uninstall', name, ['--namespace', namespace])],
    },
  ],
}

/**
 * The operations for a wrapper chart. It is a Helm release too, so only the upgrade differs: an upgrade with
 * the plain vCluster chart would delete the wrapper's own objects.
 */
const wrapperChartOperations: InstallerOperations = {
  ...helmOperations,
  // `helm upgrade` cannot set the version of a dependency. So the user edits the version of vCluster in the
  // folder of the wrapper chart. The values are in the `values.yaml` of that folder.
  takesValuesFile: false,
  valuesFileInSourceFolder: 'values.yaml',
  apply({ installer, release, file, overridingValuesFiles = [] }) {
    // `areInputsKnown` is false if the user's own command has inputs that we could not read. Our command
    // would then lack these inputs.
    const { chartFolder, areInputsKnown = true } = installer
    const canPrintCommand = chartFolder !== undefined && areInputsKnown
    if (!canPrintCommand) return [buildDeployItYourselfStep()]
    const upgrade = buildShellCommand(
      'helm upgrade',
      release.name,
      chartFolder,
      ...buildValuesFileOptions(file, ...overridingValuesFiles),
      ['--reset-values'],
      ['--namespace', release.namespace],
    )
    return [
      {
        text: t`Apply the changed values.`,
        commands: [buildShellCommand('helm dependency update', chartFolder), upgrade],
      },
    ]
  },
}

/**
 * The operations for a chart in `helmCharts` of a kustomization. Kustomize only renders the chart, so there
 * is no Helm release to upgrade.
 */
const kustomizeOperations: InstallerOperations = {
  // The user edits the values and the version of vCluster in `kustomization.yaml`.
  takesValuesFile: false,
  valuesFileInSourceFolder: 'kustomization.yaml',
  pauseAndResume: null, // Nothing undoes manual changes, so there is nothing to pause.
  // We print no command, because the user may have to apply an overlay of this kustomization instead.
  apply: () => [
    buildDeployItYourselfStep(t`kubectl apply does not delete objects that the chart no longer renders.`),
  ],
  remove: () => [
    {
      text: t`Delete all objects of the kustomization. First take out those that must stay, such as the namespace with the volumes.`,
      commands: [
        pipeCommands(
          buildShellCommand('kubectl kustomize', 'KUSTOMIZATION_FOLDER', ['--enable-helm']),
          buildShellCommand('kubectl delete', ['--filename', '-']),
        ),
      ],
    },
  ],
}
