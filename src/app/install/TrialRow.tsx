import { useMemo, useState } from 'react'
import { type TrialScripts, describeTrialLimits } from '../../core/exchange/installers/index.ts'
import styles from './InstallSteps.module.css'
import { RichText } from '../../ui/Text.tsx'
import { ScriptBlock } from './ScriptBlock.tsx'
import { t } from '../../i18n/index.ts'

const linkRenderers = { link: (words: string) => <a href="#broken">{words}</a> }

/** Offers to let the host cluster judge the pods. Its result is no condition for "Ready". */
export function TrialRow({
  buildTrial,
}: {
  readonly buildTrial: () => TrialScripts | null
}): React.JSX.Element {
  const [isOpen, setOpen] = useState(false)
  const trial = useMemo(() => (isOpen ? buildTrial() : null), [isOpen, buildTrial])
  return (
    <details className={styles['fold']} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        {t`Try it on the host`} <small>{t`optional`}</small>
      </summary>
      {trial && (
        <>
          <p>{t`The namespace must exist. This creates it if it is missing:`}</p>
          <ScriptBlock script={trial.createNamespace} />
          <p>{t`This asks whether the host’s limits and policies accept the workloads, pods, volumes and Roles. Nothing is created.`}</p>
          <ScriptBlock script={trial.dryRun} describeInput={(count) => t`${count} lines of objects`} />
          <p>
            <RichText
              text={t`Each line should end with “created (server dry run)”. Otherwise, paste the output into <link>Troubleshoot</link>.`}
              renderersByTag={linkRenderers}
            />{' '}
            {describeTrialLimits()}
          </p>
        </>
      )}
    </details>
  )
}
