import { use, useState } from 'react'
import { createPortal } from 'react-dom'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { buildFieldIds } from '../../../ui/Field.tsx'
import { LabelledRow } from '../../../ui/Group.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { VisuallyHidden } from '../../../ui/Text.tsx'
import { type Finding, type Path, type LicenceTier, findProFeatureOfSetting } from '../../../core/index.ts'
import { runKeepingFocus } from '../../base/components/keep-focus.ts'
import { setLastFocusedField, useLastFocusedField } from '../../base/state/last-focused-field.ts'
import { useWizard } from '../../base/state/store.ts'
import { type HostRequirements, HostRequirementsNote } from './HostRequirementsNote.tsx'
import { FindingCards, useFieldFindings, useIsAllSettingsView } from './FieldFindings.tsx'
import styles from './FieldFrame.module.css'
import { scrollAnchoringHandlers } from '../../base/components/hold-place.ts'
import { HideLicenceTagsContext, LicenceTag, describeTier } from './LicenceTag.tsx'
import { type FieldCell, FieldLayoutContext } from './field-layout.ts'
import { Prose } from '../../../ui/Prose.tsx'
import { isTouchScreen } from '../../../ui/pointer.ts'

// The frame around every form control: its label, help, licence tag and feedback. The feedback is the
// control's error, its findings and its requirements for the host cluster.
//
// A field either has a row of the form to itself (`RowLayout`), or is a "cell" in a row that it shares with
// other fields (`CellLayout`). A cell is too narrow for feedback, so the feedback goes below the row. There
// are two kinds of cell:
// - An "inline" cell stands in a row without headings. It shows its own label and help.
// - A cell of a table stands under a column heading, so only screen readers get its label. The whole table
//   has one shared "help line" at its end, which shows the help of the focused cell.

/** A valid text that is offered in place of an invalid one, such as `50Gi` for `50 GB`. */
export interface SuggestedFix {
  readonly text: string
  readonly apply: () => void
}

export interface FieldFrameProps {
  /** The ID of the control. */
  readonly id: string
  /** The name in the page's form, if the control writes through it. */
  readonly fieldName?: string
  /**
   * The IDs by which links and findings locate the field, usually dotted paths. The field's own ID comes
   * first, followed by the IDs of other settings that it writes too.
   */
  readonly anchors: readonly string[]
  readonly path: Path
  readonly title: string
  readonly help: string
  readonly error?: string | null
  readonly suggestedFix?: SuggestedFix | undefined
  /** The value in the running virtual cluster, if it differs. */
  readonly runningValue: string | null
  /** What the setting needs from the host cluster; null while it is off or unset. */
  readonly hostRequirements: HostRequirements | null
  /** Stands in the place of the findings while there is neither a finding nor an error. */
  readonly valueNote?: string | null | undefined
  /** With several inputs, the label has no `htmlFor`. Each input refers to the label's ID instead. */
  readonly hasSeveralInputs?: boolean | undefined
  readonly isFullWidth?: boolean | undefined
  /** A text area has no room under a column heading, so it goes below the row. */
  readonly isTextArea?: boolean | undefined
  /** Shown while the field has the focus, and always on a touch screen, where a tap would flip a switch. */
  readonly helpButton?: React.ReactNode
  /** Shown while the field has the focus. */
  readonly resetButton?: React.ReactNode
  /** Called when the user presses F1. */
  readonly onHelp?: () => void
  /** Shown between the error and the findings. */
  readonly contentBelow?: React.ReactNode
  /** The control. */
  readonly children: React.ReactNode
}

interface LayoutProps {
  readonly field: FieldFrameProps
  /** The attributes and event handlers of the outermost element. */
  readonly containerProps: ReturnType<typeof buildContainerProps>
  readonly findings: readonly Finding[]
  /** The tier of vCluster Platform that the setting needs, if any. */
  readonly licenceTier: LicenceTier | undefined
  readonly hasFocus: boolean
}

export function FieldFrame(field: FieldFrameProps): React.JSX.Element {
  // The cell is null if the field has a row to itself.
  const { tableCell: cell } = use(FieldLayoutContext)
  const findings = useFieldFindings(field.anchors)
  const licenceTier = useWizard(({ catalog }) => findProFeatureOfSetting(field.path, catalog.minor)?.tier)
  const [isFocusInside, setFocusInside] = useState(false)
  const [ownAnchor] = field.anchors
  const isLastFocusedField = useLastFocusedField((lastField) => lastField.anchor === ownAnchor)
  // A button that is removed while it has the focus causes no blur event, so `isFocusInside` can stay true.
  // `isLastFocusedField` corrects that as soon as another field gets the focus.
  const hasFocus = isFocusInside && isLastFocusedField
  const containerProps = buildContainerProps(field, findings, setFocusInside)
  const layoutProps: LayoutProps = { field, containerProps, findings, licenceTier, hasFocus }
  return cell ? <CellLayout {...layoutProps} cell={cell} /> : <RowLayout {...layoutProps} />
}

function buildContainerProps(
  { path, anchors: [anchor], fieldName, onHelp }: FieldFrameProps,
  findings: readonly Finding[],
  setFocusInside: (isFocusInside: boolean) => void,
) {
  // The output next to the form scrolls to the setting of the field that was focused last.
  const recordAsLastFocused = (): void => setLastFocusedField(path, anchor)
  const keepScrollPosition = scrollAnchoringHandlers.onInputCapture
  return {
    'data-path': anchor,
    'data-field': fieldName,
    'data-finding': findings[0]?.severity,
    onFocus: () => {
      setFocusInside(true)
      recordAsLastFocused()
    },
    onBlur: ({ currentTarget, relatedTarget }: React.FocusEvent) =>
      setFocusInside(currentTarget.contains(relatedTarget)),
    // Safari does not focus buttons on click.
    onClickCapture: recordAsLastFocused,
    onInputCapture: keepScrollPosition,
    onKeyDown: (event: React.KeyboardEvent) => {
      if (event.key !== 'F1' || !onHelp) return
      event.preventDefault()
      onHelp()
    },
  }
}

function RowLayout({
  field,
  containerProps,
  findings,
  licenceTier,
  hasFocus,
}: LayoutProps): React.JSX.Element {
  const ids = buildFieldIds(field.id)
  // The step of the form can add a note to the help, which says what the current value leads to.
  const { note } = use(FieldLayoutContext)
  const isAllSettingsView = useIsAllSettingsView()
  // In the view of all settings, the buttons are always shown, beside the setting's path. In the form, they
  // are beside its title.
  const hasAllButtons = hasFocus || isAllSettingsView
  const actionButtons = (hasAllButtons || isTouchScreen()) && (
    <ActionButtons>
      {field.helpButton}
      {hasAllButtons && field.resetButton}
    </ActionButtons>
  )
  return (
    <LabelledRow
      {...containerProps}
      title={field.title}
      badge={licenceTier && <FieldLicenceTag id={ids.licence} tier={licenceTier} />}
      actions={!isAllSettingsView && actionButtons}
      titleId={ids.title}
      htmlFor={field.hasSeveralInputs ? undefined : field.id}
      note={buildRowHelp(field, licenceTier, note)}
      noteId={ids.help}
      wide={field.isFullWidth}
      below={
        <>
          <FieldFeedback field={field} findings={findings} />
          {isAllSettingsView && (
            <div role="presentation" className={styles['line']}>
              <code>
                <bdi>{field.path.join('.')}</bdi>
              </code>
              {actionButtons}
            </div>
          )}
        </>
      }
    >
      {field.children}
    </LabelledRow>
  )
}

/** Extends the help text by the paid tier, the note from the step, and the running value. */
function buildRowHelp(
  field: FieldFrameProps,
  licenceTier: LicenceTier | undefined,
  note: string | null,
): string {
  const sentences: (string | null)[] = [field.help]
  // The tier is named only once for each feature, at its switch.
  const isFeatureSwitch = field.path.at(-1) === 'enabled'
  if (isFeatureSwitch && licenceTier && licenceTier !== 'free') sentences.push(describeTier(licenceTier))
  const wouldRepeatHelp = note === field.help
  if (!wouldRepeatHelp) sentences.push(note)
  if (field.runningValue) sentences.push(t`Before this change: ${field.runningValue}.`)
  return sentences.filter(Boolean).join(' ')
}

interface CellLayoutProps extends LayoutProps {
  readonly cell: FieldCell
}

function CellLayout(props: CellLayoutProps): React.JSX.Element {
  const { field, findings, cell } = props
  const feedback = <FieldFeedback field={field} findings={findings} />
  if (field.isTextArea && !cell.isInline) {
    // A text area does not fit into a table. The whole field moves below the row, with its label and its
    // feedback.
    const wholeField = (
      <CellContent
        {...props}
        isLabelVisible
        feedback={<div className={styles['messages']}>{feedback}</div>}
      />
    )
    return (
      <>
        <small>{t`see below`}</small>
        {renderBelowRow(cell, wholeField)}
      </>
    )
  }
  // Any other field stays in its cell, and only the feedback moves below the row.
  return (
    <CellContent
      {...props}
      isLabelVisible={Boolean(cell.isInline)}
      feedback={renderBelowRow(cell, feedback)}
    />
  )
}

/** Renders content into the full-width element below the row of a cell. */
function renderBelowRow(cell: FieldCell, content: React.ReactNode): React.ReactNode {
  return cell.elementBelowRow && createPortal(content, cell.elementBelowRow)
}

interface CellContentProps extends CellLayoutProps {
  readonly isLabelVisible: boolean
  readonly feedback: React.ReactNode
}

function CellContent(props: CellContentProps): React.JSX.Element {
  const { field, containerProps, licenceTier, hasFocus, cell, isLabelVisible, feedback } = props
  const ids = buildFieldIds(field.id)
  // Hidden help still describes the control to screen readers.
  const isHelpHidden = !cell.isInline || field.help === ''
  return (
    <div {...containerProps} className={styles['cell']}>
      <CellLabel field={field} rowTitle={cell.rowTitle} isVisible={isLabelVisible} />
      {field.children}
      {licenceTier && <FieldLicenceTag id={ids.licence} tier={licenceTier} />}
      {field.runningValue && <small>{t`was ${field.runningValue}`}</small>}
      <span id={ids.help} hidden={isHelpHidden} className={styles['label']}>
        <Prose text={field.help} />
      </span>
      {hasFocus && renderInHelpLine(cell, field)}
      {feedback}
    </div>
  )
}

/**
 * Renders the help and the buttons of a field into the help line of its table. An inline cell has no table,
 * so nothing is rendered.
 */
function renderInHelpLine(cell: FieldCell, field: FieldFrameProps): React.ReactNode {
  const helpLine = cell.elementBelowTable
  if (!helpLine) return null
  return createPortal(
    <>
      <Prose text={field.help} />
      <ActionButtons>{field.resetButton}</ActionButtons>
    </>,
    helpLine,
  )
}

interface CellLabelProps {
  readonly field: FieldFrameProps
  readonly rowTitle: string
  readonly isVisible: boolean
}

/** A label that is only for screen readers also names the row, as in `etcd, Replicas`. */
function CellLabel({ field, rowTitle, isVisible }: CellLabelProps): React.JSX.Element {
  const { id, title, hasSeveralInputs } = field
  const needsRowTitle = !isVisible && !title.includes(rowTitle)
  const label = (
    <label
      id={buildFieldIds(id).title}
      htmlFor={hasSeveralInputs ? undefined : id}
      className={styles['label']}
    >
      {needsRowTitle ? `${rowTitle}, ${title}` : title}
    </label>
  )
  return isVisible ? label : <VisuallyHidden>{label}</VisuallyHidden>
}

/** What follows the control: its requirements for the host cluster, its error and its findings. */
function FieldFeedback({ field, findings }: Pick<LayoutProps, 'field' | 'findings'>): React.JSX.Element {
  const { error, suggestedFix } = field
  const ids = buildFieldIds(field.id)
  const isAllSettingsView = useIsAllSettingsView()
  // The errors of all cells in a row appear together, so each names its field.
  const isCell = use(FieldLayoutContext).tableCell !== null
  return (
    <>
      {field.hostRequirements && !isAllSettingsView && (
        <HostRequirementsNote id={ids.hostRequirements} requirements={field.hostRequirements} />
      )}
      {error && (
        <div className={styles['problem']}>
          <p id={ids.error} role="alert" className={styles['error']}>
            <Icon name="error" size={14} />
            <span>{isCell ? `${field.title}: ${error}` : error}</span>
          </p>
          {suggestedFix && (
            <Button size="small" onClick={() => runKeepingFocus(suggestedFix.apply)}>
              {t`Use ${suggestedFix.text}`}
            </Button>
          )}
        </div>
      )}
      {field.valueNote && !error && findings.length === 0 && (
        <p id={ids.findings} className={styles['consequences']}>
          <Prose text={field.valueNote} />
        </p>
      )}
      {field.contentBelow}
      <FindingCards id={ids.findings} findings={findings} />
    </>
  )
}

function FieldLicenceTag({
  id,
  tier,
}: {
  readonly id: string
  readonly tier: LicenceTier
}): React.JSX.Element {
  const isHidden = use(HideLicenceTagsContext)
  return (
    <span id={id} hidden={isHidden}>
      <LicenceTag isFree={tier === 'free'} />
    </span>
  )
}

function ActionButtons({ children }: { readonly children: React.ReactNode }): React.JSX.Element {
  return (
    <span role="presentation" className={styles['actions']} onMouseDown={preventFocusLoss}>
      {children}
    </span>
  )
}

/**
 * Safari does not focus buttons on click, so the field would lose the focus and the button would vanish under
 * the pointer.
 */
function preventFocusLoss(event: React.MouseEvent): void {
  event.preventDefault()
}
