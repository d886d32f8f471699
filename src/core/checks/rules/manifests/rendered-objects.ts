import type { JsonObject } from '../../../text/json.ts'
import type { RuleContext } from '../../engine/rule.ts'
import { memoizePerObject } from '../../../text/memoize-per-object.ts'
import { resolveNamespaceLimits } from '../../../cluster/topology/resources/namespace-limits.ts'

/**
 * Returns the Kubernetes objects that the chart creates, or an empty list if it does not render. Placeholders
 * that another tool fills in before Helm runs, such as `${REPLICAS}`, are left out of the values for this.
 */
export function listObjectsRenderedWithoutPlaceholders(context: RuleContext): readonly JsonObject[] {
  const { renderedChart, placeholderPaths, renderObjectsForOverrides } = context
  const hasPlaceholders = placeholderPaths.length > 0
  if (renderedChart && !hasPlaceholders) return renderedChart.objects

  // Callers that only validate the values provide no renderer.
  if (!renderObjectsForOverrides) return []
  // `renderedChart` is missing or was rendered with the placeholders, so render `overrides`, which has none.
  return renderObjectsForOverrides(context.overrides)
}

export const getNamespaceLimits = memoizePerObject((context: RuleContext) =>
  resolveNamespaceLimits(listObjectsRenderedWithoutPlaceholders(context), context.host),
)
