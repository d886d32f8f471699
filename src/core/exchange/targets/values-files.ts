import { t } from '../../../i18n/index.ts'
import { dumpYaml } from '../../text/values/write-yaml.ts'
import { installCommands } from './install-files.ts'
import {
  neverEmpty,
  releaseNotes,
  type Target,
  type TargetFile,
  type TargetInput,
  targetValues,
} from './target.ts'

/** A script with the commands of a target, and the values files that it reads. */
export function scriptFiles(
  target: string,
  name: string,
  input: TargetInput,
): readonly [TargetFile, ...TargetFile[]] {
  const { config, catalog: chart, view } = input
  const values = targetValues(input).files
  const files = values.map((file) => file.name)
  const commands = installCommands(target, { config, chart, files, manifests: view.manifests })
  return [{ name, text: `${commands}\n`, language: 'shell' }, ...values]
}

/** `helm upgrade --install` with a values file. */
export const helmTarget: Target = {
  id: 'helm',
  title: 'Helm',
  get description() {
    return t`One command that installs or upgrades the release, with the values file.`
  },
  files: (input) => ({
    ok: true,
    files: scriptFiles('helm', 'helm-install.sh', input),
    notes: releaseNotes(input),
  }),
}

/** Only the values file. */
export const valuesFile: Target = {
  id: 'values',
  get title() {
    return t`Values file`
  },
  get description() {
    return t`Your settings as a values file, for any tool that runs Helm.`
  },
  files: (input) => ({ ok: true, files: targetValues(input).files, notes: releaseNotes(input) }),
}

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
