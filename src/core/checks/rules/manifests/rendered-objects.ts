import type { JsonObject } from '../../../text/json.ts'
import type { RuleContext } from '../../engine/rule.ts'

/**
 * Returns the Kubernetes objects that the chart creates, or none if it does not render. If the values contain
 * placeholders that another tool fills in later, the chart is rendered again without them.
 */
export const listRenderedObjects = ({
  renderedChart,
  renderObjectsForOverrides,
  overrides,
  placeholderPaths,
}: RuleContext): readonly JsonObject[] =>
  renderedChart && placeholderPaths.length === 0
    ? renderedChart.objects
    : (renderObjectsForOverrides?.(overrides) ?? [])
