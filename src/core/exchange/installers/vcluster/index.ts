import { t } from '../../../../i18n/index.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import type { TargetFile } from '../../targets/target-file.ts'
import { neverEmpty, releaseNotes, type Target, targetValues } from '../../targets/target.ts'
import { scriptFiles } from '../../targets/values-files.ts'

/** For an upgrade to the chart defaults: the CLI cannot pass `--reset-values` to Helm. */
const withSection: TargetFile = { name: 'values.yaml', text: dumpYaml(neverEmpty({})), language: 'yaml' }

/** `vcluster create` with a values file. Source of the notes: loft-sh/vcluster pkg/cli/create_helm.go. */
export const vclusterCli: Target = {
  id: 'vcluster',
  title: 'vCluster CLI',
  get description() {
    return t`One command of the vCluster CLI, with the values file.`
  },
  files(input) {
    const { config, catalog } = input
    const [script, ...values] = scriptFiles('vcluster', 'vcluster-create.sh', input)
    const isReset = config.release.isUpgrade && Object.keys(targetValues(input).whole).length === 0
    return {
      ok: true,
      files: [script, ...(isReset ? [withSection] : values)],
      notes: [
        ...releaseNotes(input),
        t`Use CLI version ${catalog.minor}, because the CLI checks the values against the settings of its own version.`,
        t`The CLI adds its own values, such as a NodePort Service on a local cluster. If it is logged in to a platform, it adds the virtual cluster there (prevent this with --add=false).`,
      ],
    }
  },
}
