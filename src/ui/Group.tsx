import { useId } from 'react'
import { joinClassNames } from './Button.tsx'
import styles from './Group.module.css'
import { Icon } from './Icon.tsx'
import { PanelRow } from './Panel.tsx'
import { VisuallyHidden } from './Text.tsx'
import { Prose } from './Prose.tsx'

// Layout components for the form: a titled section, a labelled row, and a collapsible row.

interface GroupProps {
  readonly title: string
  /** Shows the title only to screen readers, because the content explains itself. */
  readonly hideTitle?: boolean | undefined
  /** A few words after the title. */
  readonly subtitle?: string | undefined
  /** At the end of the title line: a hint or a button. */
  readonly aside?: React.ReactNode
  readonly children: React.ReactNode
}

/** A titled section of a page. */
export function Group({ title, hideTitle, subtitle, aside, children }: GroupProps): React.JSX.Element {
  const id = useId()
  return (
    <section aria-labelledby={id} className={joinClassNames(styles['group'], hideTitle && styles['plain'])}>
      {hideTitle ? (
        <h2 id={id}>
          <VisuallyHidden>{title}</VisuallyHidden>
        </h2>
      ) : (
        <div className={styles['head']}>
          <h2 id={id}>{title}</h2>
          {subtitle && <small>{subtitle}</small>}
          {aside && <div className={styles['aside']}>{aside}</div>}
        </div>
      )}
      {children}
    </section>
  )
}

interface LabelledRowProps extends Omit<React.ComponentProps<'div'>, 'title'> {
  readonly title: string
  /** Id of the title, for `aria-labelledby`. */
  readonly titleId?: string | undefined
  /** Id of the input that the title labels; unset for a group of inputs. */
  readonly htmlFor?: string | undefined
  /** A tag after the title. */
  readonly badge?: React.ReactNode
  /** Small buttons after the title. The line keeps room for them. */
  readonly actions?: React.ReactNode
  /** One line of help, shown under the title. */
  readonly note?: React.ReactNode
  /** Id of the note, for `aria-describedby`. */
  readonly noteId?: string | undefined
  /** Shows the control below the title at full width. */
  readonly wide?: boolean | undefined
  /** Full-width content under the title and the control, such as findings or more fields. */
  readonly below?: React.ReactNode
}

/** Shows a title and its control side by side, or one above the other if they do not fit. */
export function LabelledRow(props: LabelledRowProps): React.JSX.Element {
  const { title, titleId, htmlFor, badge, actions, note, noteId, wide, below, children, ...rest } = props
  return (
    <PanelRow {...rest} className={joinClassNames(styles['decision'], wide && styles['wide'])}>
      <div className={styles['words']}>
        <div className={styles['title']}>
          {htmlFor ? (
            <label id={titleId} htmlFor={htmlFor}>
              {title}
            </label>
          ) : (
            <span id={titleId}>{title}</span>
          )}
          {badge && <> {badge}</>}
          {actions}
        </div>
        {note && <small id={noteId}>{renderProse(note)}</small>}
      </div>
      <div className={styles['control']}>{children}</div>
      {below && <div className={styles['below']}>{below}</div>}
    </PanelRow>
  )
}

interface FoldProps {
  readonly title: string
  /** A tag after the title. */
  readonly badge?: React.ReactNode
  /** Sums up the content, in the title line. */
  readonly summary: React.ReactNode
  /** Highlights the summary, because the user has changed the default. */
  readonly isSet?: boolean
  readonly open: boolean
  readonly onToggle: () => void
  /** Shown instead of the content while the row is closed, such as warnings about its fields. */
  readonly whileClosed?: React.ReactNode
  /** Visible while the row is open. */
  readonly children: React.ReactNode
}

/** A collapsible row that shows a summary of its content. */
export function Fold({
  title,
  badge,
  summary,
  isSet,
  open,
  onToggle,
  whileClosed,
  children,
}: FoldProps): React.JSX.Element {
  const id = useId()
  return (
    <div className={styles['fold']} data-open={open || undefined}>
      <button type="button" aria-expanded={open} aria-controls={open ? id : undefined} onClick={onToggle}>
        <Icon name={open ? 'chevron-down' : 'chevron-right'} size={14} />
        <span>
          {title}
          {badge && <> {badge}</>}
        </span>
        <span className={joinClassNames(styles['value'], isSet && styles['isSet'])}>
          {renderProse(summary)}
        </span>
      </button>
      {!open && whileClosed && <div className={styles['closed']}>{whileClosed}</div>}
      {open && (
        <div id={id} className={styles['inside']}>
          {children}
        </div>
      )}
    </div>
  )
}

function renderProse(content: React.ReactNode): React.ReactNode {
  return typeof content === 'string' ? <Prose text={content} /> : content
}
