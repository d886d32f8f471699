import { Fragment } from 'react'
import { type Config, formatPath, findEnvVariableName, type Path } from '../../core/index.ts'
import { listValidNotSecretMarks, secretPlaceholder } from '../../core/exchange/share/index.ts'
import { PathCode } from '../../ui/Text.tsx'
import { SecretMarkToggles } from '../base/components/NotASecret.tsx'
import { useWizard } from '../base/state/store.ts'
import { describeSecretReason } from '../base/text/secret-reason.ts'
import type { LinkPreview } from './make-link.ts'
import { messages } from './messages.ts'
import styles from './ShareNote.module.css'

// The part of the Share dialog that lets the user check a link for passwords. It shows the link's "free text"
// (values and comments that could contain anything), and the secrets that were replaced by placeholders.

type LinkTextProps = Pick<LinkPreview, 'freeText' | 'replacedSecrets'>

interface ReviewRow {
  readonly path: Path
  readonly text: string
}

/**
 * Shows one row for each value to review. A replaced secret has a toggle with which the user can mark it as
 * not a secret, or remove that mark.
 */
export function LinkReviewList(props: LinkTextProps): React.JSX.Element {
  const config = useWizard((state) => state.config)
  const notSecretMarks = listValidNotSecretMarks(config)
  const notSecretPaths = new Set(notSecretMarks.map(({ path }) => formatPath(path)))
  const secretsByPath = new Map(props.replacedSecrets.map((secret) => [formatPath(secret.path), secret]))
  // The values that the user has marked as not a secret are listed too, so that the mark can be removed.
  const suspectedSecrets = [...props.replacedSecrets, ...notSecretMarks]
  const rows = listReviewRows(props.freeText, suspectedSecrets, config)
  return (
    // The section can take the focus, so that the user can scroll it with the keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section aria-label={messages.reviewListLabel()} tabIndex={0} className={styles['text']}>
      <ul>
        {rows.map(({ path, text }, index) => {
          const pathText = formatPath(path)
          const secretReason = secretsByPath.get(pathText)?.reason
          const hasSecretMarkToggle = Boolean(secretReason) || notSecretPaths.has(pathText)
          return (
            <li key={index}>
              <PathCode path={findEnvVariableName(config.overrides, path) ?? pathText} />
              <TextWithPlaceholders text={text} />
              {secretReason && (
                <small>{messages.secretReplacedBecause(describeSecretReason(secretReason))}</small>
              )}
              {hasSecretMarkToggle && <SecretMarkToggles path={path} />}
            </li>
          )
        })}
      </ul>
    </section>
  )
}

/** Lists the free text, followed by an empty row for each suspected secret that has no free text. */
function listReviewRows(
  freeText: readonly ReviewRow[],
  suspectedSecrets: readonly { readonly path: Path }[],
  config: Config,
): readonly ReviewRow[] {
  const freeTextPaths = new Set(freeText.map(({ path }) => formatPath(path)))
  const rows = freeText.filter((row) => !isNameOfListedEnvVariable(row, freeTextPaths, config))
  const uniquePathsByText = new Map(suspectedSecrets.map(({ path }) => [formatPath(path), path]))
  for (const [pathText, path] of uniquePathsByText) {
    if (!freeTextPaths.has(pathText)) rows.push({ path, text: '' })
  }
  return rows
}

/**
 * The row for the value of an environment variable has the variable's name as its title, so the name needs no
 * row of its own.
 */
function isNameOfListedEnvVariable(
  { path, text }: ReviewRow,
  freeTextPaths: ReadonlySet<string>,
  config: Config,
): boolean {
  const isVariableName = path.at(-1) === 'name' && text === findEnvVariableName(config.overrides, path)
  if (!isVariableName) return false
  const valuePath = [...path.slice(0, -1), 'value']
  return freeTextPaths.has(formatPath(valuePath))
}

/** Shows a text, and highlights the placeholders that stand for secrets. */
export function TextWithPlaceholders({ text }: { readonly text: string }): React.JSX.Element {
  const partsBetweenPlaceholders = text.trimEnd().split(secretPlaceholder)
  return (
    <samp>
      {partsBetweenPlaceholders.map((part, index) => (
        <Fragment key={index}>
          {index > 0 && <mark>{secretPlaceholder}</mark>}
          {part}
        </Fragment>
      ))}
    </samp>
  )
}
