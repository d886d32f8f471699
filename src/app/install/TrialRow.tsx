import { useMemo, useState } from 'react'
import { type TrialScripts, describeTrialLimits } from '../../core/exchange/installers/index.ts'
import styles from './InstallSteps.module.css'
import { RichText } from '../../ui/Text.tsx'
import { ScriptBlock } from './ScriptBlock.tsx'
import { StatusText } from '../../ui/Panel.tsx'
import { useWizard } from '../base/state/store.ts'
import { t } from '../../i18n/index.ts'

const privilegedKindPattern = /^(?:Role|ClusterRole|ResourceQuota|LimitRange)$/
const isPrivileged = (kind: unknown): boolean => typeof kind === 'string' && privilegedKindPattern.test(kind)

const linkRenderers = { link: (words: string) => <a href="#broken">{words}</a> }

/** Offers to let the host cluster judge the pods. Its result is no condition for "Ready". */
export function TrialRow({
  buildTrial,
}: {
  readonly buildTrial: () => TrialScripts | null
}): React.JSX.Element {
  // The role admin holds neither all that the chart's Role grants, nor anything outside its namespace.
  const mayLackRights = useWizard(
    ({ config, view }) =>
      Boolean(config.host?.forbidden) && view.manifests.some(({ object }) => isPrivileged(object?.['kind'])),
  )
  const [isOpenByChoice, setOpen] = useState<boolean | null>(null)
  const isOpen = isOpenByChoice ?? mayLackRights
  const trial = useMemo(() => (isOpen ? buildTrial() : null), [isOpen, buildTrial])
  return (
    <>
      {mayLackRights && (
        <p>
          <StatusText tone="warning">
            {t`Some lists were forbidden, and the chart needs more rights than the role admin has. Try it on the host to learn what to ask for.`}
          </StatusText>
        </p>
      )}
      <details
        className={styles['fold']}
        open={isOpen}
        onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      >
        <summary>
          {t`Try it on the host`} {!mayLackRights && <small>{t`optional`}</small>}
        </summary>
        {trial && (
          <>
            <p>{t`The namespace must exist. This creates it if it is missing:`}</p>
            <ScriptBlock script={trial.createNamespace} />
            <p>{t`This asks whether the host’s limits and policies accept the workloads, pods, volumes, Roles and quotas, and whether you may create them. Nothing is created.`}</p>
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
    </>
  )
}
