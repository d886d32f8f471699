import { createSecretsAtPathLookup } from '../../../core/cluster/secrets/index.ts'
import { listCurrentMarks, createNotSecretMark } from '../../../core/exchange/share/index.ts'
import { isSameJson, formatPath, memoizePerObject, type Path } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { dispatchEdit } from '../state/dispatch.ts'
import { useWizard } from '../state/store.ts'

import styles from './NotASecret.module.css'
import type { Config } from '../../../core/config.ts'

// The wizard detects secrets in the user's values. This file lets the user correct a false detection with a
// "not a secret" mark. A mark has the path and value of a setting, and a `part` if it covers only a piece of
// that value.

/** Returns a function that lists the secrets in the value at a path of the overrides. */
export const createSecretFinder = memoizePerObject(({ overrides, notSecret }: Config) =>
  createSecretsAtPathLookup(overrides, notSecret),
)

/**
 * Shows each secret in the value at `path`, with a button that marks it as not a secret or removes that mark.
 * Renders nothing if `path` has no string or number, as for a secret in a comment.
 */
export function NotASecret({ path }: { readonly path: Path }): React.JSX.Element | null {
  const config = useWizard((state) => state.config)
  const wholeValueMark = createNotSecretMark(config.overrides, path)
  if (!wholeValueMark) return null
  const marks = listCurrentMarks(config)
  const text = String(wholeValueMark.value)
  // The parts that are already marked and those that still count as secrets, in the order of the text.
  const shownMarks = [
    ...marks.filter((mark) => isSameJson(mark.path, path)),
    ...createSecretFinder(config)(path).map((part) => ({ ...wholeValueMark, part })),
  ].toSorted((a, b) => text.indexOf(a.part ?? '') - text.indexOf(b.part ?? ''))
  return (
    <>
      {shownMarks.map((mark) => {
        const isMarked = marks.includes(mark)
        const label = isMarked ? t`Treat as a secret` : t`Not a secret`
        const toggledMarks = isMarked ? marks.filter((other) => other !== mark) : [...marks, mark]
        return (
          <div key={mark.part ?? text} className={styles['value']}>
            <samp>{mark.part ?? text}</samp>
            <Button
              variant="link"
              size="small"
              aria-label={`${label}: ${shownMarks.length > 1 ? mark.part : formatPath(path)}`}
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
