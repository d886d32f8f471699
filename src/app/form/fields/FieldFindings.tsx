import { createContext, use } from 'react'
import type { Finding } from '../../../core/index.ts'
import { AcceptableFindingCard } from '../../base/components/accept/AcceptableFindingCard.tsx'
import { FindingCard, buildFindingKey } from '../../base/components/FindingCard.tsx'
import { useDeepEqualSelector } from '../../base/state/store.ts'
import styles from './FieldFindings.module.css'
import { allSettingsViewId, listFieldFindings } from '../finding-placement.ts'

// Shows findings (violated rules) next to the form fields that they are about. An "anchor" is the ID of a
// field's row, usually the dotted path of its setting.

/** Provides the ID of the current step, or that of the view "All settings". */
export const StepIdContext = createContext('')

/**
 * Whether the field is in the view "All settings", which lists every setting of the chart, instead of in a
 * step.
 */
export function useIsAllSettingsView(): boolean {
  return use(StepIdContext) === allSettingsViewId
}

/** Returns the findings to show at the fields with these anchors. */
export function useFieldFindings(anchors: readonly string[]): readonly Finding[] {
  const stepId = use(StepIdContext)
  return useDeepEqualSelector((state) => listFieldFindings(state, anchors, stepId))
}

interface FindingCardsProps {
  /** For `aria-describedby` of the field. */
  readonly id?: string | undefined
  readonly findings: readonly Finding[]
}

export function FindingCards({ id, findings }: FindingCardsProps): React.JSX.Element | null {
  const isBrief = !useIsAllSettingsView()
  if (findings.length === 0) return null
  return (
    <div id={id} className={styles['findings']}>
      {findings.map((finding) =>
        needsDecision(finding) ? (
          <AcceptableFindingCard key={buildFindingKey(finding)} finding={finding} />
        ) : (
          <FindingCard key={buildFindingKey(finding)} finding={finding} isBrief={isBrief} />
        ),
      )}
    </div>
  )
}

/** Without a recommended fix, the user needs the reason for a warning, and a way to keep the value. */
function needsDecision({ severity, fix }: Finding): boolean {
  return severity === 'warning' && !fix
}

interface FieldFindingsProps {
  readonly id?: string
  readonly anchors: readonly string[]
}

/** Shows the findings for some fields with their fixes. */
export function FieldFindings({ id, anchors }: FieldFindingsProps): React.JSX.Element {
  return <FindingCards id={id} findings={useFieldFindings(anchors)} />
}
