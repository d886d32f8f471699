import { use, useState } from 'react'
import { get, findEnabledProFeature, type Field, type Finding, type View } from '../../core/index.ts'
import { IconButton } from '../../ui/Button.tsx'
import { Tag } from '../../ui/Text.tsx'
import { writeField } from '../../wizard/form/field-value.ts'
import { getEntryAnchor } from '../../wizard/steps/pages.ts'
import type { FieldEntry } from '../../wizard/form/step.ts'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { tryAction } from '../base/state/dispatch.ts'
import { describeRunningValue } from '../base/state/running-values.ts'
import { useDeepSelector, useWizard, deriveConfigView } from '../base/state/store.ts'
import { summariseEntry } from './codecs.ts'
import type { SettingInUse } from './Consequences.tsx'
import { StepContext, useFieldFindings } from './FieldFindings.tsx'
import { type SuggestedValue, FieldFrame } from './FieldFrame.tsx'
import { buildStableFindingKey } from './findings-at.ts'
import { describeTier } from './LicenceTag.tsx'
import { formMessages as messages } from './messages.ts'
import { isEntrySet } from './shown.ts'
import styles from './ValueField.module.css'
import { lazyWithPreload } from '../base/loading/lazy-component.tsx'
import { FormFrame } from './field-layout.ts'

// Wraps the control of one setting with its label, help, reset button, error and findings. `entry` is the
// field's definition, and `facts` is what the chart's schema says about the setting. A field with a "lens"
// edits only a part of the value.

const LongHelp = lazyWithPreload(() => import('./LongHelp.tsx'), { fallback: null })

/** The licence that a setting needs, and whether it is deprecated. */
function FieldTags({ facts }: { readonly facts: Field }): React.JSX.Element {
  const tier = useWizard(({ catalog }) => findEnabledProFeature(facts.path, catalog.minor)?.tier)
  return (
    <>
      {(tier !== undefined || facts.pro) && <p>{tier ? describeTier(tier) : messages.needsPlatform()}</p>}
      {facts.deprecated && (
        <span className={styles['tags']}>
          <Tag tone="deprecated">{messages.deprecated()}</Tag>
        </span>
      )}
    </>
  )
}

interface ValueFieldProps {
  /** Id of the control. */
  readonly id: string
  readonly entry: FieldEntry
  readonly facts: Field
  readonly error: string | null
  readonly correction?: SuggestedValue | undefined
  readonly onReset: () => void
  readonly group?: boolean
  readonly wide?: boolean
  readonly isBox?: boolean
  readonly children: React.ReactNode
}

/**
 * Returns what a setting needs from the host and the edits that turn it `off`; null if it is not in use. A
 * switch is in use if it is on, any other field if it is set. Only switches, lists and maps add permissions.
 */
function describeUsage({ needs, lens }: FieldEntry, { path, type }: Field, view: View): SettingInUse | null {
  if (lens) return null
  if (type === 'boolean' || type === 'string|boolean') {
    const value = get(view.effective, path)
    return value === true || value === 'true' ? { needs, off: [{ op: 'set', path, value: false }] } : null
  }
  const value = get(view.minimal, path)
  if (value === undefined) return null
  return { needs, off: typeof value === 'object' ? [{ op: 'unset', path }] : [] }
}

const listProblemKeys = (findings: readonly Finding[]): readonly string[] =>
  findings.flatMap((finding) => (finding.severity === 'info' ? [] : buildStableFindingKey(finding)))

/** The errors and warnings that the configuration would have without the value of a field. */
function listProblemsAfterReset(entry: FieldEntry, facts: Field): readonly string[] {
  const resetConfig = tryAction({
    type: 'field',
    edits: (input) => writeField(entry, facts, input, undefined),
  })
  return listProblemKeys(deriveConfigView(resetConfig).findings)
}

/**
 * Resets a field to its default. It is hidden if that would cause a warning, or if a finding at the field
 * offers its own fix.
 */
function ResetButton({ entry, facts, onReset }: ValueFieldProps): React.JSX.Element | null {
  // Under "All settings", it is the way to remove any value.
  const isAlwaysShown = use(StepContext) === 'settings'
  // The result does not depend on what is typed, so it is computed only once.
  const [problemsAfterReset] = useState(() => (isAlwaysShown ? [] : listProblemsAfterReset(entry, facts)))
  const isHarmless = useWizard(({ view }) =>
    problemsAfterReset.every((key) => listProblemKeys(view.findings).includes(key)),
  )
  const hasFix = useFieldFindings([getEntryAnchor(entry)]).some(({ fix }) => fix)
  if (!isHarmless || (hasFix && !isAlwaysShown)) return null
  return (
    <IconButton
      icon="undo"
      // With the keyboard, emptying the field does the same.
      tabIndex={-1}
      label={messages.resetOf(entry.title)}
      onClick={() => runKeepingFocus(onReset)}
    />
  )
}

export function ValueField(props: ValueFieldProps): React.JSX.Element {
  const { id, entry, facts, error, correction, group, wide, isBox, children } = props
  const { cell } = use(FormFrame)
  const [showsLongHelp, setShowsLongHelp] = useState(false)
  // `mirrors` are the other settings that the field writes too. `was` is the running value, if it differs.
  const { anchors, isSet, isTemplated, was, inUse } = useDeepSelector((state) => ({
    anchors: [getEntryAnchor(entry), ...((!entry.lens && entry.mirrors?.(state.config, state.view)) || [])],
    isSet: entry.lens ? isEntrySet(entry, state) : get(state.view.minimal, facts.path) !== undefined,
    inUse: describeUsage(entry, facts, state.view),
    isTemplated: entry.templated?.(state.config, state.view) ?? false,
    was: entry.lens ? null : describeRunningValue(state, (snapshot) => summariseEntry(entry, snapshot)),
  }))
  return (
    <FieldFrame
      {...{ id, anchors, error, correction, was, inUse, group, wide, isBox }}
      onHelp={() => setShowsLongHelp(!showsLongHelp)}
      path={facts.path}
      title={entry.title}
      help={entry.help}
      actions={
        <>
          {!cell && (
            <IconButton
              icon="info"
              tabIndex={-1}
              label={messages.moreAbout(entry.title)}
              title={`${messages.moreAbout(entry.title)} (F1)`}
              aria-keyshortcuts="F1"
              aria-expanded={showsLongHelp}
              onClick={() => setShowsLongHelp(!showsLongHelp)}
            />
          )}
          {(isSet || error !== null) && <ResetButton {...props} />}
        </>
      }
      below={
        showsLongHelp && (
          <div className={styles['more']}>
            <FieldTags facts={facts} />
            <LongHelp path={facts.path} isTemplated={isTemplated} />
          </div>
        )
      }
    >
      {children}
    </FieldFrame>
  )
}
