import { createSecretsAtPathLookup } from '../../../core/cluster/secrets/index.ts'
import { listValidNotSecretMarks, createNotSecretMark } from '../../../core/exchange/share/index.ts'
import { isSameJson, formatPath, memoizePerObject, type Path, type Config } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { dispatchEdit } from '../state/dispatch.ts'
import { useWizard } from '../state/store.ts'

import styles from './NotASecret.module.css'

// The wizard detects secrets in the user's values. This file lets the user correct a false detection with a
// "not a secret" mark. A mark has the path and value of a setting, and a `part` if it covers only a piece of
// that value.

/**
 * Returns a function that lists the secrets in the value at a path of the overrides. It is cached for each
 * config.
 */
export const getSecretFinder = memoizePerObject(({ overrides, notSecret }: Config) =>
  createSecretsAtPathLookup(overrides, notSecret),
)

/**
 * Shows each secret in the value at `path`, with a button that marks it as not a secret or removes that mark.
 * Renders nothing if `path` has no string or number, as for a secret in a comment.
 */
export function SecretMarkToggles({ path }: { readonly path: Path }): React.JSX.Element | null {
  const config = useWizard((state) => state.config)
  const wholeValueMark = createNotSecretMark(config.overrides, path)
  if (!wholeValueMark) return null
  const savedMarks = listValidNotSecretMarks(config)
  const valueText = String(wholeValueMark.value)
  const markedParts = savedMarks
    .filter((mark) => isSameJson(mark.path, path))
    .map((mark) => ({ mark, isMarked: true }))
  const findSecrets = getSecretFinder(config)
  // A part that still counts as a secret comes with the mark that its button would save.
  const secretParts = findSecrets(path).map((part) => ({
    mark: { ...wholeValueMark, part },
    isMarked: false,
  }))
  const partsInTextOrder = [...markedParts, ...secretParts].toSorted(
    (a, b) => valueText.indexOf(a.mark.part ?? '') - valueText.indexOf(b.mark.part ?? ''),
  )
  const hasSeveralParts = partsInTextOrder.length > 1
  return (
    <>
      {partsInTextOrder.map(({ mark, isMarked }) => {
        const label = isMarked ? t`Treat as a secret` : t`Not a secret`
        const toggledMarks = isMarked ? savedMarks.filter((other) => other !== mark) : [...savedMarks, mark]
        return (
          <div key={mark.part ?? valueText} className={styles['value']}>
            <samp>{mark.part ?? valueText}</samp>
            <Button
              variant="link"
              size="small"
              aria-label={`${label}: ${hasSeveralParts ? mark.part : formatPath(path)}`}
              onClick={() => dispatchEdit({ notSecret: toggledMarks })}
            >
              {label}
            </Button>
          </div>
        )
      })}
    </>
  )
}
