import { t } from '../../../../i18n/index.ts'
import { buildShellCommand } from '../../../text/shell/command.ts'
import { pipeCommands } from '../../../text/shell/compose.ts'
import { buildHelmUpgradeCommand, buildValuesFileOptions } from '../shared/commands.ts'
import {
  buildDeployItYourselfStep,
  type InstallerOperations,
  createValuesFileOperations,
} from '../shared/operations.ts'

/** The commands that upgrade and remove a release which the user manages with the Helm CLI. */
export const helmOperations: InstallerOperations = {
  ...createValuesFileOperations(buildHelmUpgradeCommand),
  allowsHelmCommands: true,
  // Returns other operations if Kustomize only renders the chart, or if it is a dependency of the user's own
  // chart.
  findWrapperOperations({ wrapper, isRendered }) {
    if (isRendered) return renderedChartOperations
    return wrapper === undefined ? undefined : wrapperChartOperations
  },
  // Whatever scales a workload becomes the field manager of `.spec.replicas`, and the server-side apply of
  // Helm 4 then reports a conflict (loft-sh/vcluster pkg/lifecycle/lifecycle.go).
  upgradeNote: () =>
    t`If Helm 4 reports a conflict over .spec.replicas, the workload was scaled manually, paused or restored: add --force-conflicts.`,
  remove: ({ release: { name, namespace } }) => [
    {
      text: t`Uninstall the release with Helm, which keeps the volumes.`,
      commands: [buildShellCommand('helm uninstall', name, ['--namespace', namespace])],
    },
  ],
}

/**
 * For a chart that has vCluster as a dependency. An upgrade with the plain vCluster chart would delete the
 * wrapper's own objects.
 */
const wrapperChartOperations: InstallerOperations = {
  ...helmOperations,
  takesValuesFile: false,
  valuesFileInSourceFolder: 'values.yaml',
  apply({ installer: { chartFolder, areInputsKnown }, release, file, overridingValuesFiles = [] }) {
    if (chartFolder === undefined || areInputsKnown === false) return [buildDeployItYourselfStep()]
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
 * For a chart in `helmCharts` of a kustomization. Kustomize only renders it, so there is no Helm release to
 * upgrade.
 */
const renderedChartOperations: InstallerOperations = {
  takesValuesFile: false,
  valuesFileInSourceFolder: 'kustomization.yaml',
  pauseAndResume: null,
  // The kustomization may be the base of an overlay, which is the one to apply.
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
