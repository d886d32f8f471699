import type { JsonObject } from '../../../text/json.ts'
import { setAtPath } from '../../../text/values/tree.ts'
import type { RuleExample } from '../../engine/rule.ts'

// Builds the examples for the rules in running-cluster.ts. Each example is a running virtual cluster and a
// change of its values or its chart.

/** A change of a running virtual cluster. The keys of the values are dotted paths. */
interface ExampleChange {
  readonly before?: JsonObject
  readonly after?: JsonObject
  /** The default is 0.36. */
  readonly runningChart?: string
  /** The default is the running chart. */
  readonly newChart?: string
}

// The examples of the rules use these settings.
export const storeSetting = 'controlPlane.backingStore'
export const statefulSetSetting = 'controlPlane.statefulSet'
export const deployedEtcd = { [`${storeSetting}.etcd.deploy.enabled`]: true }
export const embeddedEtcd = { [`${storeSetting}.etcd.embedded.enabled`]: true }

export function upgradeExample(change: ExampleChange): RuleExample {
  const { before = {}, after = {}, runningChart = '0.36', newChart = runningChart } = change
  return {
    chart: newChart,
    overrides: expandDottedPaths(after),
    cluster: { previous: { chart: runningChart, values: expandDottedPaths(before) } },
  }
}

/** Converts `{ 'a.b': 1 }` to `{ a: { b: 1 } }`. */
function expandDottedPaths(valuesByPath: JsonObject): JsonObject {
  let values: JsonObject = {}
  for (const [dottedPath, value] of Object.entries(valuesByPath)) {
    values = setAtPath(values, dottedPath.split('.'), value ?? null)
  }
  return values
}

export function etcdWithMembers(memberCount: number): JsonObject {
  return {
    ...deployedEtcd,
    [`${storeSetting}.etcd.deploy.statefulSet.highAvailability.replicas`]: memberCount,
  }
}

export function databaseOnHost(hostname: string): JsonObject {
  return {
    [`${storeSetting}.database.external.enabled`]: true,
    [`${storeSetting}.database.external.dataSource`]: `postgres://u:p@${hostname}:5432/team`,
  }
}
