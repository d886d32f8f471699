import { use, useState } from 'react'
import { createPortal } from 'react-dom'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { buildFieldIds } from '../../ui/Field.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { VisuallyHidden } from '../../ui/Text.tsx'
import { type Path, findEnabledProFeature } from '../../core/index.ts'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { setLastFocusedField, useLastFocusedField } from '../base/state/last-focused-field.ts'
import { useWizard } from '../base/state/store.ts'
import { Consequences, type SettingInUse } from './Consequences.tsx'
import { FindingCards, StepContext, useFieldFindings } from './FieldFindings.tsx'
import styles from './FieldFrame.module.css'
import { holdPlaceHandlers } from '../base/components/hold-place.ts'
import { HasLicenceTag, LicenceTag, describeTier } from './LicenceTag.tsx'
import { FieldLayoutContext } from './field-layout.ts'

// The frame around every form control: its label, help, licence tag, error and findings. An "anchor" is the
// ID of a field's row, usually the dotted path of its setting.

/** The value that an error suggests. */
export interface SuggestedValue {
  readonly text: string
  readonly apply: () => void
}

interface FieldFrameProps {
  /** Id of the control. */
  readonly id: string
  /** The field's own anchor, followed by those of the fields that it also writes. */
  readonly anchors: readonly string[]
  readonly path: Path
  readonly title: string
  readonly help: string
  readonly error?: string | null
  readonly correction?: SuggestedValue | undefined
  /** The running value, if it differs. */
  readonly was: string | null
  /** The control consists of several inputs, which refer to the title. */
  readonly group?: boolean | undefined
  readonly wide?: boolean | undefined
  /** The control is a text area, which has no room in a table cell. */
  readonly isBox?: boolean | undefined
  /** Null unless the setting is in use. */
  readonly inUse: SettingInUse | null
  /** Up to two icon buttons, shown while the field has the focus. */
  readonly actions?: React.ReactNode
  /** Called for F1. */
  readonly onHelp?: () => void
  /** Shown above the findings. */
  readonly below?: React.ReactNode
  readonly children: React.ReactNode
}

/**
 * Safari does not focus buttons on click, so the field would lose the focus and the button would vanish under
 * the pointer.
 */
const preventFocusLoss = (event: React.MouseEvent): void => event.preventDefault()

/** Renders as a row, or, inside a table, as a cell whose errors and findings go below the table row. */
export function FieldFrame(props: FieldFrameProps): React.JSX.Element {
  const { id, anchors, path, title, help, error, correction, was, group, wide, actions, children } = props
  const ids = buildFieldIds(id)
  // `cell` is null outside a table. `cell.below` and `cell.helpLine` are the elements that take the messages
  // and the help.
  const { tableCell, note } = use(FieldLayoutContext)
  const isOnSettingsPage = use(StepContext) === 'settings'
  const findings = useFieldFindings(anchors)
  const tier = useWizard(({ catalog }) => findEnabledProFeature(path, catalog.minor)?.tier)
  const hasOuterTag = use(HasLicenceTag)
  const licence = tier && (
    <span id={ids.licence} hidden={hasOuterTag}>
      <LicenceTag isFree={tier === 'free'} />
    </span>
  )
  // The tier is named once for each feature, at its switch.
  const paidTier = tier && tier !== 'free' && path.at(-1) === 'enabled' && describeTier(tier)
  // Track the focus, for the buttons and for the output that follows this field.
  const [hasFocus, setFocus] = useState(false)
  // A button that is removed while it has the focus causes no blur event.
  const isInUse = useLastFocusedField(({ rowAnchor }) => rowAnchor === anchors[0]) && hasFocus
  const markAsInUse = (): void => setLastFocusedField(path, anchors[0])
  const frameProps = {
    'data-path': anchors[0],
    'data-finding': findings[0]?.severity,
    onFocus: () => {
      setFocus(true)
      markAsInUse()
    },
    onBlur: ({ currentTarget, relatedTarget }: React.FocusEvent) =>
      setFocus(currentTarget.contains(relatedTarget)),
    // Safari does not focus buttons on click.
    onClickCapture: markAsInUse,
    onInputCapture: holdPlaceHandlers.onInputCapture,
    onKeyDown: (event: React.KeyboardEvent) => {
      if (event.key !== 'F1' || !props.onHelp) return
      event.preventDefault()
      props.onHelp()
    },
  }
  // The parts that both layouts share.
  const buttons = (
    <span role="presentation" className={styles['actions']} onMouseDown={preventFocusLoss}>
      {actions}
    </span>
  )
  const below = (
    <>
      {props.inUse && !isOnSettingsPage && <Consequences id={ids.consequences} {...props.inUse} />}
      {error && (
        <div className={styles['problem']}>
          <p id={ids.error} role="alert" className={styles['error']}>
            <Icon name="error" size={14} />
            <span>{tableCell ? `${title}: ${error}` : error}</span>
          </p>
          {correction && (
            <Button size="small" onClick={() => runKeepingFocus(correction.apply)}>
              {t`Use ${correction.text}`}
            </Button>
          )}
        </div>
      )}
      {props.below}
      <FindingCards id={ids.findings} findings={findings} />
    </>
  )
  // The layout in a table cell.
  if (tableCell) {
    const isBelowRow = props.isBox && !tableCell.isInline
    const label = (
      <label id={ids.title} htmlFor={group ? undefined : id} className={styles['label']}>
        {tableCell.isInline || isBelowRow || title.includes(tableCell.rowTitle)
          ? title
          : `${tableCell.rowTitle}, ${title}`}
      </label>
    )
    const field = (
      <div {...frameProps} className={styles['cell']}>
        {tableCell.isInline || isBelowRow ? label : <VisuallyHidden>{label}</VisuallyHidden>}
        {children}
        {licence}
        {was && <small>{t`was ${was}`}</small>}
        <span id={ids.help} hidden={!tableCell.isInline || help === ''} className={styles['label']}>
          {help}
        </span>
        {isInUse &&
          tableCell.helpLine &&
          createPortal(
            <>
              {help}
              {buttons}
            </>,
            tableCell.helpLine,
          )}
        {isBelowRow ? (
          <div className={styles['messages']}>{below}</div>
        ) : (
          tableCell.findingsContainer && createPortal(below, tableCell.findingsContainer)
        )}
      </div>
    )
    if (!isBelowRow) return field
    return (
      <>
        <small>{t`see below`}</small>
        {tableCell.findingsContainer && createPortal(field, tableCell.findingsContainer)}
      </>
    )
  }
  // The layout as a row.
  return (
    <LabelledRow
      {...frameProps}
      title={title}
      mark={licence}
      actions={isInUse && !isOnSettingsPage && buttons}
      titleId={ids.title}
      htmlFor={group ? undefined : id}
      note={[help, paidTier, note === help ? null : note, was && t`Before this change: ${was}.`]
        .filter(Boolean)
        .join(' ')}
      noteId={ids.help}
      wide={wide}
      below={
        <>
          {below}
          {isOnSettingsPage && (
            <div role="presentation" className={styles['line']}>
              <code>
                <bdi>{path.join('.')}</bdi>
              </code>
              {buttons}
            </div>
          )}
        </>
      }
    >
      {children}
    </LabelledRow>
  )
}
