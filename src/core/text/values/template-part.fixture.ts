import type { Json, JsonObject } from '../json.ts'
import { openTestChart } from '../../chart/open-chart.fixture.ts'
import { getAtPath } from './tree.ts'

/** The part of a template's first document at a dotted path. */
export async function templatePart(
  path: string,
  file: string,
  overrides: JsonObject,
  options?: Parameters<typeof openTestChart>[1],
): Promise<Json | undefined> {
  const [first] = (await openTestChart(overrides, options)).documents(file)
  return getAtPath(first ?? null, path.split('.'))
}
