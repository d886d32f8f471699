import { t } from '../../../../i18n/index.ts'
import { releaseNotes, type Target } from '../../targets/target.ts'
import { scriptFiles } from '../../targets/values-files.ts'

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
