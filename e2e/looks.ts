import { AxeBuilder } from '@axe-core/playwright'
import type { Page } from '@playwright/test'

/**
 * Theme and width combinations for parts of the page where colours do not depend on the width. Steps and the
 * editor are tested in all four.
 */
export const looks = [
  ['light', 1440],
  ['dark', 390],
] as const

/** Returns accessibility violations in the page or a part of it, one per line. */
export async function faultsIn(
  page: Page,
  { within, without, isContrast = false }: { within?: string; without?: string; isContrast?: boolean } = {},
): Promise<readonly string[]> {
  // Without frames, axe needs no second page for their results.
  const axe = new AxeBuilder({ page }).options({ resultTypes: ['violations'] }).setLegacyMode()
  if (within !== undefined) axe.include(within)
  if (without !== undefined) axe.exclude(without)
  if (isContrast) axe.withRules('color-contrast')
  const { violations } = await axe.analyze()
  return violations.flatMap(({ id, nodes }) =>
    nodes
      .filter(({ html }) => !isNodeNamedInFull(id, html))
      .map(({ target, failureSummary }) => `${id} ${target.join(' ')} ${failureSummary}`),
  )
}

/**
 * A node of the diagram is a button whose chips abbreviate their text if space is short, such as `API` for
 * `Control plane`. Its name spells them out, so it cannot repeat the visible text word for word.
 */
const isNodeNamedInFull = (ruleId: string, html: string): boolean =>
  ruleId === 'label-content-name-mismatch' && /^<button [^>]*class="_column_/.test(html)
