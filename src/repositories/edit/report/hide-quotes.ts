import { UnknownTextQuotes } from '../../../core/cluster/secrets/index.ts'
import { getAtPath } from '../../../core/index.ts'
import type { PlanStep } from '../../../operate/plan/plan.ts'
import type { PlannedChange } from './describe-change.ts'

export function collectQuotesOfChange({ name, from, to }: PlannedChange): UnknownTextQuotes {
  const namespaces = to.manifests
    .map(({ object }) => getAtPath(object, ['metadata', 'namespace']))
    .filter((namespace) => typeof namespace === 'string')
  return new UnknownTextQuotes([from.overrides, to.overrides], [name, ...new Set(namespaces)])
}

/** The sentences of a step can quote findings. Its commands stay, because the reader runs them. */
export function hideQuotesInStep(step: PlanStep, { hideInMessage: hide }: UnknownTextQuotes): PlanStep {
  const blocks = step.blocks.map((block) => {
    if (block.kind === 'command') return block
    if (block.kind === 'list') return { ...block, items: block.items.map(hide) }
    if (block.kind === 'table') return { ...block, rows: block.rows.map((row) => row.map(hide)) }
    return { ...block, text: hide(block.text) }
  })
  return { ...step, title: hide(step.title), blocks }
}
