import { t } from '../../../i18n/index.ts'
import { CommandBlock } from '../../../ui/Commands.tsx'
import styles from './LostVersionHelp.module.css'
import { listChartRolesCommand } from './lost-version-command.ts'

export function LostVersionHelp(): React.JSX.Element {
  return (
    <details className={styles['help']}>
      <summary>{t`Where is the version recorded?`}</summary>
      <p>{t`In your HelmRelease, Application, Terraform file or pipeline. A values file from Install or from a manual backup has it in its first lines, but you may have upgraded since.`}</p>
      <CommandBlock
        text={listChartRolesCommand}
        note={t`If the host cluster still has vc-NAME-v-NAMESPACE, CHART shows the version. Not every virtual cluster has this role.`}
      />
    </details>
  )
}
