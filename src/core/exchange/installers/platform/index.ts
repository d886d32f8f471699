import { t } from '../../../../i18n/index.ts'
import type { Release } from '../../../config.ts'
import { type Command, command, type Word } from '../../../text/shell/command.ts'
import { createCommand, type InstalledChart, notConnected, valuesFiles } from '../../targets/commands.ts'
import { type InstallerTool, withValuesFile } from '../../targets/installer-tool.ts'
import { releaseNotes, type Target } from '../../targets/target.ts'
import { scriptFiles } from '../../targets/values-files.ts'

/** The same for a virtual cluster that vCluster Platform installs and manages (loft-sh/vcluster pkg/cli/create_platform.go). */
export const platformCommand = (
  release: Release,
  chart: InstalledChart,
  ...files: readonly Word[]
): Command => createCommand(release, chart, valuesFiles(...files), [['--driver', 'platform'], notConnected])

export const platformOperations: InstallerTool = {
  ...withValuesFile(platformCommand),
  // The CLI finds the virtual cluster in the projects of the platform, not in a namespace (loft-sh/vcluster pkg/cli/delete_platform.go).
  remove: ({ installer }) => [
    {
      text: t`Delete the virtual cluster with vCluster Platform, which may also delete its volumes: back up the data first.`,
      commands: [command('vcluster delete', installer.name, ['--driver', 'platform'])],
    },
  ],
  keeps: () => null,
}

/** vCluster Platform, which installs and manages the release. */
export const platformTarget: Target = {
  id: 'platform',
  title: 'vCluster Platform',
  get description() {
    return t`One command of the vCluster CLI, which lets the platform install the release.`
  },
  files: (input) => ({
    ok: true,
    files: scriptFiles('platform', 'platform-create.sh', input),
    notes: [
      ...releaseNotes(input),
      t`Log in first, with vcluster platform login. If you have several projects, the CLI asks for one.`,
    ],
  }),
}
