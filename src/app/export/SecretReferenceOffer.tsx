import { useMemo } from 'react'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { buildOverridesWithSecretReferences } from '../../wizard/delivery/secret-references.ts'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import styles from './SaveDialog.module.css'

/**
 * Offers to replace passwords with references to a Secret, as recommended for Argo CD and Flux. Unlike the
 * other options for secrets, it changes the config, not only the exported files.
 */
export function SecretReferenceOffer(): React.JSX.Element | null {
  const config = useWizard((state) => state.config)
  // The overrides are null if no password can be replaced.
  const overridesWithReferences = useMemo(() => buildOverridesWithSecretReferences(config), [config])
  if (!overridesWithReferences) return null
  return (
    <p className={styles['reference']}>
      <Button
        variant="primary"
        size="small"
        onClick={() => runKeepingFocus(() => dispatchEdit({ overrides: overridesWithReferences }))}
      >
        {t`Refer to a Secret`}
      </Button>
      {t`Recommended. The passwords of variables and of the proxy leave the form, and a step creates the Secret.`}
    </p>
  )
}
