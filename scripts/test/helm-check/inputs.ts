import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type Catalog, chartMinorsNewestFirst } from '../../../src/core/chart/catalog/catalog.ts'
import { parseMinorNumber } from '../../../src/core/text/formats/minor.ts'
import type { Json, JsonObject } from '../../../src/core/text/json.ts'
import type { OpenedChartPackage } from '../../../src/core/chart/package/open-package.ts'
import { setAtPath } from '../../../src/core/text/values/tree.ts'
import { dumpYaml } from '../../../src/core/text/values/write-yaml.ts'
import { readCases } from '../read-cases.ts'
import type { Input } from './renderings.ts'
import { listChartSettings } from '../../../src/core/chart/catalog/list-settings.ts'

const samples: Readonly<Record<string, readonly Json[]>> = {
  boolean: [true, false],
  string: ['', 'x', 'auto', 'true', '1', 'a.b/c:d', '5Gi', 'a: b', '{{ .Release.Name }}'],
  'string|boolean': ['auto', true, false, 'true', ''],
  integer: [0, 1, 3],
  number: [0, 1.5],
  array: [[], ['x'], [{ name: 'x' }], [{ name: 'x', value: '1' }, {}]],
  object: [{}, { a: 'b' }, { enabled: true }],
  any: [null, {}, 'x', []],
}

/**
 * Endless random values for a chart: some settings of its schema, each with a valid type. The same seed gives
 * the same values.
 */
function* anyValues(catalog: Catalog, seed: number): Generator<JsonObject, never> {
  let state = seed
  const random = (below: number): number => (state = (state * 48_271) % 2_147_483_647) % below
  const pick = <T>(list: readonly T[]): T => {
    const item = list[random(list.length)]
    if (item === undefined) throw new Error('nothing to pick from')
    return item
  }
  const fields = listChartSettings(catalog).filter(({ path }) => !path.includes('*') && !path.includes('[]'))
  const switches = fields.filter(({ type }) => type === 'boolean' || type === 'string|boolean')
  for (;;) {
    let values: JsonObject = {}
    for (let left = random(12); left >= 0 && fields.length > 0; left--) {
      const { path, type } = pick(left % 2 === 0 && switches.length > 0 ? switches : fields)
      values = setAtPath(values, path, pick(samples[type] ?? []))
    }
    yield values
  }
}

const release = { name: 'my-release', namespace: 'team', isUpgrade: false }

/** Generated values for a chart; the first ones are empty. */
export function generated(
  { catalog, valuesPrefix }: OpenedChartPackage,
  count: number,
  seed: number,
): Input[] {
  const more = anyValues(catalog, seed)
  return Array.from({ length: count }, (_, i) => {
    const values = valuesPrefix.reduceRight<JsonObject>((inner, key) => ({ [key]: inner }), more.next().value)
    return { id: `any-${seed}-${i}`, release, kubeVersion: '1.35.0', values: i === 0 ? '' : dumpYaml(values) }
  })
}

const cases = (minor: string): string =>
  join(import.meta.dirname, `../../../src/core/chart/corpus/cases/${minor}.jsonl.gz`)

/** Inputs of recorded cases: from a file, or the project's own for the most similar version. */
export function recorded({ catalog }: OpenedChartPackage, file?: string): Input[] {
  const own =
    [`0.${parseMinorNumber(catalog.minor)}`, ...chartMinorsNewestFirst]
      .map(cases)
      .find((text) => existsSync(text)) ?? ''
  return readCases(file ?? own)
    .filter((testCase) => !testCase.chart && testCase.expect.errorKind !== 'values')
    // Helm 4.2 accepts this character and Helm 3 does not, so the case says nothing about a chart.
    .filter(({ id }) => id !== 'coverage-delete-character-in-a-value')
    // Helm 4 shows a two-part version to templates as it is, but a cluster always has three parts.
    .map(({ id, release: to, kubeVersion, values }) => ({
      id,
      release: to,
      values,
      kubeVersion: kubeVersion.replace(/^(v?\d+\.\d+)$/, '$1.0'),
    }))
}
