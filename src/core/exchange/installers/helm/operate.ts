import { t } from '../../../../i18n/index.ts'
import type { Installer } from '../../../config.ts'
import { type Command, command } from '../../../text/shell/command.ts'
import { piped } from '../../../text/shell/compose.ts'
import { helmUpgrade, valuesFiles } from '../../targets/commands.ts'
import { type InstallerTool, withValuesFile } from '../../targets/installer-tool.ts'

export const helmOperations: InstallerTool = {
  ...withValuesFile(helmUpgrade),
  remove: ({ release: { name, namespace } }) => [
    {
      text: t`Uninstall the release with Helm, which keeps the volumes.`,
      commands: [command('helm uninstall', name, ['--namespace', namespace])],
    },
  ],
}

/** Helm would delete the objects of a wrapper chart if it got the bare one, so the dependency changes instead. */
export const wrapperChart: InstallerTool = {
  ...helmOperations,
  upgrade: undefined,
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
export const renderedChart: InstallerTool = {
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
