import { t } from '../../../../i18n/index.ts'
import type { Installer } from '../../../config.ts'
import { type Command, command } from '../../../text/shell/command.ts'
import { piped } from '../../../text/shell/compose.ts'
import { helmUpgrade, valuesFiles } from '../../targets/commands.ts'
import { type Operations, withValuesFile } from '../../targets/operations.ts'

export const helmOperations: Operations = {
  ...withValuesFile(helmUpgrade),
  isPlainHelm: true,
  variantFor: ({ wrapper, isRendered }) =>
    isRendered ? renderedChart : wrapper === undefined ? undefined : wrapperChart,
  // Whatever scales a workload owns its replicas afterwards, and Helm 4 respects that (loft-sh/vcluster pkg/lifecycle/lifecycle.go).
  upgradeNote: () =>
    t`If Helm 4 reports a conflict over .spec.replicas, the workload was scaled manually, paused or restored: add --force-conflicts.`,
  remove: ({ release: { name, namespace } }) => [
    {
      text: t`Uninstall the release with Helm, which keeps the volumes.`,
      commands: [command('helm uninstall', name, ['--namespace', namespace])],
    },
  ],
}

/** Helm would delete the objects of a wrapper chart if it got the bare one, so the dependency changes instead. */
const wrapperChart: Operations = {
  ...helmOperations,
  takesValuesFile: false,
  fileInFolder: 'values.yaml',
  apply: ({ installer: { chartFolder = 'CHART_FOLDER' }, release, file, laterFiles = [] }) => [
    {
      text: t`Apply the changed values.`,
      commands: [
        command('helm dependency update', chartFolder),
        command(
          'helm upgrade',
          release.name,
          chartFolder,
          ...valuesFiles(file, ...laterFiles),
          ['--reset-values'],
          ['--namespace', release.namespace],
        ),
      ],
    },
  ],
}

const withRendered = ({ chartFolder = 'KUSTOMIZATION_FOLDER' }: Installer, verb: string): Command =>
  piped(
    command('kubectl kustomize', chartFolder, ['--enable-helm']),
    command(`kubectl ${verb}`, ['--filename', '-']),
  )

/** Kustomize only renders a chart of `helmCharts`. */
const renderedChart: Operations = {
  takesValuesFile: false,
  fileInFolder: 'kustomization.yaml',
  gitOps: null,
  apply: ({ installer }) => [
    {
      text: t`Apply the changed values.`,
      commands: [withRendered(installer, 'apply')],
      note: t`This does not delete objects that the chart no longer renders. If Argo CD syncs this folder, commit and sync instead.`,
    },
  ],
  remove: ({ installer }) => [
    {
      text: t`Delete all objects of the kustomization. First take out those that must stay, such as the namespace with the volumes.`,
      commands: [withRendered(installer, 'delete')],
    },
  ],
}
