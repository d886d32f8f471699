import { Fragment } from 'react'
import { currentMarks, secretPlaceholder } from '../../core/exchange/share/index.ts'
import { formatPath, variableAt } from '../../core/index.ts'
import { PathCode } from '../../ui/Text.tsx'
import { NotASecret } from '../base/components/NotASecret.tsx'
import { useWizard } from '../base/state/store.ts'
import { describeReason } from '../base/text/secret-reason.ts'
import type { LinkPreview } from './make-link.ts'
import { messages } from './messages.ts'
import styles from './ShareNote.module.css'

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

/** The free text of a link, uncut and as its readers get it, and the secrets that were replaced. */
export function LinkText({
  freeText,
  omitted,
}: Pick<LinkPreview, 'freeText' | 'omitted'>): React.JSX.Element {
  const reasons = new Map(omitted.map(({ path, reason }) => [formatPath(path), reason]))
  const config = useWizard((state) => state.config)
  const marks = currentMarks(config)
  const marked = new Set(marks.map(({ path }) => formatPath(path)))
  const places = new Set(freeText.map(({ path }) => formatPath(path)))
  // A variable is one row, which has its name as the title.
  const isTitle = ({ path, text }: LinkPreview['freeText'][number]): boolean =>
    path.at(-1) === 'name' &&
    text === variableAt(config.overrides, path) &&
    places.has(formatPath([...path.slice(0, -1), 'value']))
  const rows = [
    ...freeText.filter((row) => !isTitle(row)),
    ...[...new Map([...omitted, ...marks].map((place) => [formatPath(place.path), place])).values()]
      .filter(({ path }) => !places.has(formatPath(path)))
      .map(({ path }) => ({ path, text: '' })),
  ]
  return (
    // The keyboard must be able to scroll it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section aria-label={messages.textInLink()} tabIndex={0} className={styles['text']}>
      <ul>
        {rows.map(({ path, text }, index) => {
          const reason = reasons.get(formatPath(path))
          return (
            <li key={index}>
              <PathCode path={variableAt(config.overrides, path) ?? formatPath(path)} />
              <MarkedText text={text} />
              {reason && <small>{messages.replaced(describeReason(reason))}</small>}
              {(reason || marked.has(formatPath(path))) && <NotASecret path={path} />}
            </li>
          )
        })}
      </ul>
    </section>
  )
}
