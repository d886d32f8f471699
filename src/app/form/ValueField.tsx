import { use, useState } from 'react'
import {
  getAtPath,
  findEnabledProFeature,
  type ChartSetting,
  type Finding,
  type DerivedView,
} from '../../core/index.ts'
import { IconButton } from '../../ui/Button.tsx'
import { Tag } from '../../ui/Text.tsx'
import { writeField } from '../../wizard/form/field-value.ts'
import { getEntryElementId } from '../../wizard/steps/field-index.ts'
import type { FieldEntry } from '../../wizard/form/step.ts'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { computeConfigAfterAction } from '../base/state/dispatch.ts'
import { describeRunningValue } from '../base/state/running-values.ts'
import { useDeepEqualSelector, useWizard, deriveConfigView } from '../base/state/store.ts'
import { summariseEntry } from './codecs.ts'
import type { SettingInUse } from './Consequences.tsx'
import { StepContext, useFieldFindings } from './FieldFindings.tsx'
import { type SuggestedValue, FieldFrame } from './FieldFrame.tsx'
import { buildStableFindingKey } from './findings-at.ts'
import { describeTier } from './LicenceTag.tsx'
import { formMessages as messages } from './messages.ts'
import { isEntryChanged } from './shown.ts'
import styles from './ValueField.module.css'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import { FieldLayoutContext } from './field-layout.ts'

// Wraps the control of one setting with its label, help, reset button, error and findings. `entry` is the
// field's definition, and `facts` is what the chart's schema says about the setting. A field with a "lens"
// edits only a part of the value.

const LongHelp = createLazyComponent(() => import('./LongHelp.tsx'), { fallback: null })

/** The licence that a setting needs, and whether it is deprecated. */
function FieldTags({ facts }: { readonly facts: ChartSetting }): React.JSX.Element {
  const tier = useWizard(({ catalog }) => findEnabledProFeature(facts.path, catalog.minor)?.tier)
  return (
    <>
      {(tier !== undefined || facts.needsLicence) && (
        <p>{tier ? describeTier(tier) : messages.needsPlatform()}</p>
      )}
      {facts.isDeprecated && (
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
  readonly facts: ChartSetting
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
function describeUsage(
  { hostRequirementText, lens }: FieldEntry,
  { path, type }: ChartSetting,
  view: DerivedView,
): SettingInUse | null {
  if (lens) return null
  if (type === 'boolean' || type === 'string|boolean') {
    const value = getAtPath(view.effective, path)
    return value === true || value === 'true'
      ? { needs: hostRequirementText, off: [{ op: 'set', path, value: false }] }
      : null
  }
  const value = getAtPath(view.minimalOverrides, path)
  if (value === undefined) return null
  return { needs: hostRequirementText, off: typeof value === 'object' ? [{ op: 'unset', path }] : [] }
}

const listProblemKeys = (findings: readonly Finding[]): readonly string[] =>
  findings.flatMap((finding) => (finding.severity === 'info' ? [] : buildStableFindingKey(finding)))

/** The errors and warnings that the configuration would have without the value of a field. */
function listProblemsAfterReset(entry: FieldEntry, facts: ChartSetting): readonly string[] {
  const resetConfig = computeConfigAfterAction({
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
  const hasFix = useFieldFindings([getEntryElementId(entry)]).some(({ fix }) => fix)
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
  const { tableCell } = use(FieldLayoutContext)
  const [showsLongHelp, setShowsLongHelp] = useState(false)
  // `mirrors` are the other settings that the field writes too. `was` is the running value, if it differs.
  const { anchors, isSet, isTemplated, was, inUse } = useDeepEqualSelector((state) => ({
    anchors: [
      getEntryElementId(entry),
      ...((!entry.lens && entry.listMirroredPaths?.(state.config, state.view)) || []),
    ],
    isSet: entry.lens
      ? isEntryChanged(entry, state)
      : getAtPath(state.view.minimalOverrides, facts.path) !== undefined,
    inUse: describeUsage(entry, facts, state.view),
    isTemplated: entry.isTemplateWhen?.(state.config, state.view) ?? false,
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
          {!tableCell && (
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
