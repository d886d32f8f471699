import { Fragment } from 'react'
import { listCurrentMarks, secretPlaceholder } from '../../core/exchange/share/index.ts'
import { formatPath, findEnvVariableName } from '../../core/index.ts'
import { PathCode } from '../../ui/Text.tsx'
import { NotASecret } from '../base/components/NotASecret.tsx'
import { useWizard } from '../base/state/store.ts'
import { describeSecretReason } from '../base/text/secret-reason.ts'
import type { LinkPreview } from './make-link.ts'
import { messages } from './messages.ts'
import styles from './ShareNote.module.css'

// The part of the Share dialog that lets the user check a link for passwords. It shows the link's "free text"
// (values and comments that could contain anything), and the secrets that were replaced by placeholders.

/** A text with its placeholders highlighted. */
export function MarkedText({ text }: { readonly text: string }): React.JSX.Element {
  return (
    <samp>
      {text
        .trimEnd()
        .split(secretPlaceholder)
        .map((part, index) => (
          <Fragment key={index}>
            {index > 0 && <mark>{secretPlaceholder}</mark>}
            {part}
          </Fragment>
        ))}
    </samp>
  )
}

export function LinkText({
  freeText,
  replacedSecrets,
}: Pick<LinkPreview, 'freeText' | 'replacedSecrets'>): React.JSX.Element {
  const reasons = new Map(replacedSecrets.map(({ path, reason }) => [formatPath(path), reason]))
  const config = useWizard((state) => state.config)
  const notSecretMarks = listCurrentMarks(config)
  const markedPaths = new Set(notSecretMarks.map(({ path }) => formatPath(path)))
  const freeTextPaths = new Set(freeText.map(({ path }) => formatPath(path)))
  // An environment variable gets one row, with its name as the title.
  const isTitle = ({ path, text }: LinkPreview['freeText'][number]): boolean =>
    path.at(-1) === 'name' &&
    text === findEnvVariableName(config.overrides, path) &&
    freeTextPaths.has(formatPath([...path.slice(0, -1), 'value']))
  // Secrets and values marked as "not a secret" get a row too, even if they have no free text.
  const secretsByPath = new Map(
    [...replacedSecrets, ...notSecretMarks].map((secret) => [formatPath(secret.path), secret]),
  )
  const secretRows = [...secretsByPath.values()]
    .filter(({ path }) => !freeTextPaths.has(formatPath(path)))
    .map(({ path }) => ({ path, text: '' }))
  const rows = [...freeText.filter((row) => !isTitle(row)), ...secretRows]
  return (
    // The keyboard must be able to scroll it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section aria-label={messages.textInLink()} tabIndex={0} className={styles['text']}>
      <ul>
        {rows.map(({ path, text }, index) => {
          const reason = reasons.get(formatPath(path))
          return (
            <li key={index}>
              <PathCode path={findEnvVariableName(config.overrides, path) ?? formatPath(path)} />
              <MarkedText text={text} />
              {reason && <small>{messages.replaced(describeSecretReason(reason))}</small>}
              {(reason || markedPaths.has(formatPath(path))) && <NotASecret path={path} />}
            </li>
          )
        })}
      </ul>
    </section>
  )
}
