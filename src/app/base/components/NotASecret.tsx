import { useState } from 'react'
import { createSecretsAtPathLookup } from '../../../core/cluster/secrets/index.ts'
import { listValidNotSecretMarks } from '../../../core/exchange/share/index.ts'
import {
  isSameJson,
  formatPath,
  memoizePerObject,
  type Path,
  type Config,
  getAtPath,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { dispatchEdit } from '../state/dispatch.ts'
import { useWizard } from '../state/store.ts'

import styles from './NotASecret.module.css'

// The wizard detects secrets in the user's values. This file lets the user correct a false detection with a
// "not a secret" mark. A mark has the path and the value of a setting. If the mark covers only a piece of the
// value, such as the password in a URL, `part` has that piece.

/**
 * Returns a lookup that lists the detected secrets in the value at a path of the overrides. The lookup is
 * cached for each config.
 */
export const getSecretsAtPathLookup = memoizePerObject(({ overrides, notSecret }: Config) =>
  createSecretsAtPathLookup(overrides, notSecret),
)

type NotSecretMark = NonNullable<Config['notSecret']>[number]

/** A text, and the button that adds or removes its mark. */
interface Row {
  /** The piece of the value that the row is about; undefined for the whole value. */
  readonly part: string | undefined
  readonly isSecret: boolean
  /** All marks of the config, as they will be after a click on the button. */
  readonly marksAfterClick: readonly NotSecretMark[]
}

/**
 * Shows a row for each secret in the value at `path`, and for each text there that the user has marked as not
 * a secret.
 */
export function SecretMarkToggles({ path }: { readonly path: Path }): React.JSX.Element | null {
  const config = useWizard((state) => state.config)
  const value = getAtPath(config.overrides, path)
  // Only a string or number can be marked. A secret in a comment, for example, cannot.
  if (typeof value !== 'string' && typeof value !== 'number') return null

  const valueText = String(value)
  const findPositionInValue = ({ part }: Row): number => (part === undefined ? 0 : valueText.indexOf(part))
  // A marked text is no longer detected as a secret, so no text gets two rows.
  const rows = [...listRowsOfMarkedTexts(config, path), ...listRowsOfSecrets(config, path, value)].toSorted(
    (a, b) => findPositionInValue(a) - findPositionInValue(b),
  )
  const hasSeveralRows = rows.length > 1
  return (
    <>
      {rows.map((row, index) => (
        <SecretRow
          key={row.part ?? valueText}
          row={row}
          text={row.part ?? valueText}
          name={hasSeveralRows ? `${formatPath(path)} (${index + 1})` : formatPath(path)}
        />
      ))}
    </>
  )
}

interface SecretRowProps {
  readonly row: Row
  readonly text: string
  /** Identifies the row for screen readers, without revealing the text. */
  readonly name: string
}

/** The mask has a fixed length, which says nothing about the secret. */
function SecretRow({ row: { isSecret, marksAfterClick }, text, name }: SecretRowProps): React.JSX.Element {
  const [isRevealed, setRevealed] = useState(false)
  const revealLabel = isRevealed ? t`Hide` : t`Show`
  const markLabel = isSecret ? t`Mark as not a secret` : t`Treat as a secret`
  return (
    <div className={styles['value']}>
      {isSecret && !isRevealed ? <samp aria-hidden="true">••••••••</samp> : <samp>{text}</samp>}
      {isSecret && (
        <Button
          variant="link"
          size="small"
          aria-label={`${revealLabel}: ${name}`}
          onClick={() => setRevealed(!isRevealed)}
        >
          {revealLabel}
        </Button>
      )}
      <Button
        variant="link"
        size="small"
        aria-label={`${markLabel}: ${name}`}
        onClick={() => dispatchEdit({ notSecret: marksAfterClick })}
      >
        {markLabel}
      </Button>
    </div>
  )
}

/** Lists a row for each mark at `path`. The button removes the mark. */
function listRowsOfMarkedTexts(config: Config, path: Path): readonly Row[] {
  const allMarks = listValidNotSecretMarks(config)
  const marksAtPath = allMarks.filter((mark) => isSameJson(mark.path, path))
  return marksAtPath.map((mark) => ({
    part: mark.part,
    isSecret: false,
    marksAfterClick: allMarks.filter((other) => other !== mark),
  }))
}

/**
 * Lists a row for each secret that is detected in the value at `path`. The button adds a mark for the secret.
 */
function listRowsOfSecrets(config: Config, path: Path, value: string | number): readonly Row[] {
  const allMarks = listValidNotSecretMarks(config)
  const lookUpSecretsAtPath = getSecretsAtPathLookup(config)
  return lookUpSecretsAtPath(path).map((secret) => ({
    part: secret,
    isSecret: true,
    marksAfterClick: [...allMarks, { path, value, part: secret }],
  }))
}
