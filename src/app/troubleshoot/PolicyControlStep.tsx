import type { FormattedInstruction, PolicyControl } from '../../diagnosis/index.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Prose } from '../../ui/Prose.tsx'
import { defaultImageRegistryPath } from '../../wizard/form/images.ts'
import { goToSettingField } from '../base/routing/open-field.ts'
import styles from './Troubleshoot.module.css'

const contextPath = 'controlPlane.statefulSet.security.containerSecurityContext'

const controlLinks: Readonly<Record<PolicyControl, { readonly path: string; readonly title: () => string }>> =
  {
    'non-root': { path: `${contextPath}.runAsNonRoot`, title: () => t`Run without root and privileges` },
    'read-only-root': {
      path: `${contextPath}.readOnlyRootFilesystem`,
      title: () => t`Read-only root file system`,
    },
    labels: {
      path: 'controlPlane.statefulSet.pods.labels/common-labels',
      title: () => t`Labels on vCluster’s own pods`,
    },
    registry: { path: defaultImageRegistryPath, title: () => t`Registry for all images` },
  }

interface PolicyControlStepProps {
  readonly control: PolicyControl
  readonly steps: readonly FormattedInstruction[]
}

/** Leads to a control of the form, and lists the steps that it covers. */
export function PolicyControlStep({ control, steps }: PolicyControlStepProps): React.JSX.Element {
  const { path, title } = controlLinks[control]
  return (
    <li>
      <div className={styles['step']}>
        {t`One control covers this:`}{' '}
        <Button size="small" onClick={() => goToSettingField(path.split('.'))}>
          {title()}
        </Button>
      </div>
      <details className={styles['covered']}>
        <summary>{t`Settings`}</summary>
        {steps
          .filter((step) => step.control === control)
          .map(({ text }) => (
            <p key={text}>
              <Prose text={text} />
            </p>
          ))}
      </details>
    </li>
  )
}
