import type { PlanStep } from '../../core/operate/plan/plan.ts'
import type { RunbookBlock } from '../../core/operate/runbook/runbook.ts'
import { write } from '../../core/operate/runbook/write.ts'
import { t } from '../../i18n/index.ts'

/**
 * Merges the plans of several virtual clusters. They share their files, so one commit upgrades all of them. Each step is therefore done for
 * all before the next one: every cluster has its backup before that commit.
 */
export function mergeSteps(
  plans: readonly { readonly label: string; readonly steps: readonly PlanStep[] }[],
): readonly PlanStep[] {
  if (plans.length === 1) return plans[0]?.steps ?? []
  return inCommonOrder(plans.map(({ steps }) => steps)).map((step) => ({
    ...step,
    blocks: mergeBlocks(
      plans.flatMap(({ label, steps }) =>
        steps.filter(({ id }) => id === step.id).map(({ blocks }) => ({ label, blocks })),
      ),
    ),
  }))
}

/** Each item once, in an order that fits all lists: `a c` and `a b c` give `a b c`. */
export function inCommonOrder<Item extends { readonly id: string }>(
  lists: readonly (readonly Item[])[],
): readonly Item[] {
  const order: Item[] = []
  for (const items of lists) {
    let next = 0
    for (const item of items) {
      const known = order.findIndex(({ id }) => id === item.id)
      if (known < 0) order.splice(next, 0, item)
      next = known < 0 ? next + 1 : Math.max(next, known + 1)
    }
  }
  return order
}

const usesGit = (block: RunbookBlock | undefined): boolean =>
  block?.kind === 'command' && block.calls.some(({ program }) => program === 'git')

/**
 * Merges one step of several plans. Everything up to the last Git command, and repeated remarks, appear only once.
 * The rest is listed under each virtual cluster's label.
 */
function mergeBlocks(
  parts: readonly { readonly label: string; readonly blocks: readonly RunbookBlock[] }[],
): readonly RunbookBlock[] {
  const [first] = parts
  if (parts.length > 1 && new Set(parts.map(({ blocks }) => JSON.stringify(blocks))).size === 1)
    return first?.blocks ?? []
  const said = new Set<string>()
  const notes = new Set(first?.blocks.map((block) => block.kind === 'command' && block.note))
  const shortened = (block: RunbookBlock): RunbookBlock =>
    block.kind === 'command' && notes.has(block.note) ? write.command(block) : block
  return parts.flatMap(({ label, blocks }, index) => {
    const start = blocks.findLastIndex(usesGit) + 1
    const own = blocks.slice(start).filter((block) => {
      const isRemark = block.kind !== 'command' && !(block.kind === 'text' && block.isLead)
      return !isRemark || !said.has(JSON.stringify(block))
    })
    for (const block of own) said.add(JSON.stringify(block))
    return [
      ...(index === 0 ? blocks.slice(0, start) : []),
      ...(own.length > 0 ? [write.lead(t`For ${label}:`), ...(index === 0 ? own : own.map(shortened))] : []),
    ]
  })
}
