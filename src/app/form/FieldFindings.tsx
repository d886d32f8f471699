import { createContext, use } from 'react'
import type { Finding } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import type { FieldEntry } from '../../wizard/form/step.ts'
import { FindingCard, buildFindingKey } from '../base/components/FindingCard.tsx'
import { useDeepEqualSelector } from '../base/state/store.ts'
import styles from './FieldFindings.module.css'
import { listFieldFindings } from './findings-at.ts'

// Shows findings (violated rules) next to the form fields that they are about. An "anchor" is the ID of a
// field's row, usually the dotted path of its setting.

/** Id of the current step, or `settings` under "All settings", where each field shows all of its findings. */
export const StepContext = createContext('')

/** Findings for some fields of the current step. */
export function useFieldFindings(anchors: readonly string[]): readonly Finding[] {
  const step = use(StepContext)
  return useDeepEqualSelector((state) => listFieldFindings(state, anchors, step))
}

interface FindingCardsProps {
  /** For `aria-describedby` of the field. */
  readonly id?: string | undefined
  readonly findings: readonly Finding[]
}

export function FindingCards({ id, findings }: FindingCardsProps): React.JSX.Element | null {
  const isBrief = use(StepContext) !== 'settings'
  if (findings.length === 0) return null
  return (
    <div id={id} className={styles['findings']}>
      {findings.map((finding) => (
        <FindingCard key={buildFindingKey(finding)} finding={finding} isBrief={isBrief} />
      ))}
    </div>
  )
}

interface FieldFindingsProps {
  readonly id?: string
  readonly anchors: readonly string[]
}

/** Shows the findings for some fields with their fixes. */
export function FieldFindings({ id, anchors }: FieldFindingsProps): React.JSX.Element {
  return <FindingCards id={id} findings={useFieldFindings(anchors)} />
}

/** Translates the texts of a field. */
export const translateEntry = (entry: FieldEntry): FieldEntry => ({
  ...entry,
  title: translate(entry.title),
  help: translate(entry.help),
  ...(entry.unit && { unit: translate(entry.unit) }),
})
