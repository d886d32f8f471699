import { createSecretsAtPathLookup } from '../../../core/cluster/secrets/index.ts'
import { listValidNotSecretMarks, createNotSecretMark } from '../../../core/exchange/share/index.ts'
import { isSameJson, formatPath, memoizePerObject, type Path, type Config } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { dispatchEdit } from '../state/dispatch.ts'
import { useWizard } from '../state/store.ts'

import styles from './NotASecret.module.css'

// The wizard detects secrets in the user's values. This file lets the user correct a false detection with a
// "not a secret" mark. A mark has the path and the value of a setting. If the mark covers only a piece of the
// value, such as the password in a URL, `part` has that piece.

/**
 * Returns a function that lists the secrets in the value at a path of the overrides. It is cached for each
 * config.
 */
export const getSecretFinder = memoizePerObject(({ overrides, notSecret }: Config) =>
  createSecretsAtPathLookup(overrides, notSecret),
)

/**
 * Shows a row for each text in the value at `path` that was detected as a secret. The button in the row adds
 * or removes the mark for that text.
 */
export function SecretMarkToggles({ path }: { readonly path: Path }): React.JSX.Element | null {
  const config = useWizard((state) => state.config)
  const markTemplate = createNotSecretMark(config.overrides, path)
  // Only a string or number can be marked. A secret in a comment, for example, cannot.
  if (!markTemplate) return null
  const valueText = String(markTemplate.value)
  const savedMarks = listValidNotSecretMarks(config)

  // Each row has the mark that its button removes or adds.
  const rowsWithSavedMark = savedMarks
    .filter((mark) => isSameJson(mark.path, path))
    .map((mark) => ({ mark, isSaved: true }))
  // A marked text is no longer found as a secret, so no text gets two rows.
  const findSecrets = getSecretFinder(config)
  const rowsWithSecret = findSecrets(path).map((secretText) => ({
    mark: { ...markTemplate, part: secretText },
    isSaved: false,
  }))
  const findPositionInValue = (part: string | undefined): number =>
    part === undefined ? 0 : valueText.indexOf(part)
  const rows = [...rowsWithSavedMark, ...rowsWithSecret].toSorted(
    (a, b) => findPositionInValue(a.mark.part) - findPositionInValue(b.mark.part),
  )
  const hasSeveralRows = rows.length > 1
  return (
    <>
      {rows.map(({ mark, isSaved }) => {
        const label = isSaved ? t`Treat as a secret` : t`Not a secret`
        const marksAfterClick = isSaved ? savedMarks.filter((other) => other !== mark) : [...savedMarks, mark]
        return (
          <div key={mark.part ?? valueText} className={styles['value']}>
            <samp>{mark.part ?? valueText}</samp>
            <Button
              variant="link"
              size="small"
              aria-label={`${label}: ${hasSeveralRows ? mark.part : formatPath(path)}`}
              onClick={() => dispatchEdit({ notSecret: marksAfterClick })}
            >
              {label}
            </Button>
          </div>
        )
      })}
    </>
  )
}
