import { findChartSetting } from '../../chart/catalog/fields.ts'
import { storeEnabledPaths } from '../../cluster/topology/stores.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { getPlaceholderSection } from '../../text/values/placeholders.ts'
import { getAtPath, isPathPrefix, setAtPath } from '../../text/values/tree.ts'
import type { RuleContext } from './rule.ts'

// Rules see the chart default in place of a placeholder, so a finding about another setting may rest on that
// default: 3 replicas are a fault only if `etcd.deploy.enabled: ${ETCD}` turns out to be false.

/** Each variant takes a render. */
const maxVariants = 12

/** Returns copies of the overrides, in each of which one unknown switch or number of replicas differs. */
export function listVariantsOfUnknownValues(context: RuleContext): readonly JsonObject[] {
  const { catalog, overrides, values, placeholderPaths } = context
  const variants: JsonObject[] = []
  for (const path of placeholderPaths.map(getPlaceholderSection).flatMap(listDecidingPaths)) {
    if (variants.length === maxVariants) break
    if (getAtPath(overrides, path) !== undefined) continue
    const type = findChartSetting(catalog, path)?.type
    const defaultValue = getAtPath(values, path)
    if (type === 'boolean') variants.push(setAtPath(overrides, path, defaultValue !== true))
    else if (type === 'integer' && path.at(-1) === 'replicas') variants.push(setAtPath(overrides, path, 3))
  }
  return variants
}

/** A placeholder can stand for a whole section. */
function listDecidingPaths(path: Path): readonly Path[] {
  const storePaths = Object.values(storeEnabledPaths).filter(
    (storePath) => storePath.length > path.length + 1 && isPathPrefix(path, storePath),
  )
  return [path, [...path, 'enabled'], [...path, 'replicas'], ...storePaths]
}
