import { expect, test } from 'vitest'
import {
  type Catalog,
  getCatalogOfExactVersion,
  listChartSettings,
  loadCatalog,
  chartMinorsNewestFirst,
  setAtPath,
} from '../../../core/index.ts'
import { findFirstFormLocation, findFormLocations } from '../field-index.ts'
import { listSyncedKinds, buildSyncedKindsTable } from './synced-kinds.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'

const catalogOf = async (minor: string): Promise<Catalog> => (await loadCatalog(minor)) as Catalog
const pathsIn = (catalog: Catalog): readonly string[] => listSyncedKinds(catalog).map(({ path }) => path)
const options = /\.(?:pods\.(?:rewriteHosts|hybridScheduling)|customResources\.\*)\./

test.each(endsOf(chartMinorsNewestFirst))(
  'has a cell in Workloads for every switch below sync in %s',
  async (minor) => {
    const catalog = await catalogOf(minor)
    const switches = listChartSettings(catalog)
      .filter(
        ({ path, isRejectedByChart }) =>
          path[0] === 'sync' && path.at(-1) === 'enabled' && !isRejectedByChart,
      )
      .map(({ path }) => path.join('.'))
      .filter((path) => !options.test(path))
    expect(switches.length).toBeGreaterThan(20)
    expect(pathsIn(catalog).toSorted()).toEqual(switches.toSorted())
    expect(buildSyncedKindsTable(catalog).rows.flatMap(({ cells }) => Object.keys(cells))).toHaveLength(
      switches.length,
    )
    for (const path of switches)
      expect(findFormLocations(path.split('.')).at(-1)?.anchor).toBe(`synced/${path}`)
  },
)

test('omits kinds that the chart rejects', async () => {
  const path = 'sync.toHost.volumeSnapshots.enabled'
  expect(pathsIn(await catalogOf('0.35'))).toContain(path)
  expect(pathsIn(getCatalogOfExactVersion(await catalogOf('0.36'), '0.36.1'))).not.toContain(path)
})

test('lists the kinds of a chart that does not exist yet', async () => {
  const catalog = await catalogOf('0.38')
  const kind = { type: 'object', properties: { enabled: { type: 'boolean' } } }
  const toHost = {
    properties: { tcpWidgets: kind, gateways: kind, mesh: { properties: { gateways: kind } } },
  }
  const schema = setAtPath(catalog.schema, ['properties', 'sync'], { properties: { toHost } })
  const { rows } = buildSyncedKindsTable({ ...catalog, schema })
  expect(rows.map(({ title }) => title)).toEqual(['Gateways', 'mesh.gateways', 'TCPWidgets'])
  expect(findFirstFormLocation(['sync', 'toHost', 'tcpWidgets', 'enabled'])?.stepId).toBe('workloads')
})
