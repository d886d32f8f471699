import { describe as suite, expect, test } from 'vitest'
import {
  findChartSetting,
  loadSettingLifetimes,
  loadCatalog,
  chartMinorsNewestFirst,
  type Config,
} from '../../core/index.ts'
import { clicked, firstVisit, viewOf } from '../../wizard/actions/wander.fixture.ts'
import { searchSettings } from '../../wizard/search/search.ts'
import { getEntryElementId, valueEditingSteps, listFieldSets } from '../../wizard/steps/field-index.ts'
import { isEntryShown } from '../base/state/visible-entries.ts'
import { listSearchGuides } from './guides.ts'
import { findSearchResultTarget } from './search-result-target.ts'
import { buildSearchIndex } from '../../wizard/search/search-index.ts'

async function searchIn(config: Config) {
  const catalog = await loadCatalog(config.chart)
  if (!catalog) throw new Error(`No facts of ${config.chart}`)
  return {
    input: { config, catalog, view: viewOf(config) },
    index: buildSearchIndex(catalog, await loadSettingLifetimes(), listSearchGuides),
  }
}

suite.each([chartMinorsNewestFirst[0], chartMinorsNewestFirst.at(-1)])('in chart %s', (minor) => {
  test.each(['sqlite', 'deployed-etcd'])('every result lands on a control, with %s', async (store) => {
    const { input, index } = await searchIn(clicked(firstVisit(), `chart: ${minor}`, `store: ${store}`))
    const shown = new Set(
      valueEditingSteps
        .flatMap(({ groups }) => groups.flatMap((group) => [...listFieldSets(group)]))
        .filter(({ conditions }) => conditions.every((holds) => holds?.(input.config, input.view) !== false))
        .flatMap(({ entries }) =>
          entries.filter((entry) => isEntryShown(entry, input)).map(getEntryElementId),
        ),
    )
    const docs = [...index.entriesByPath.values()].filter(
      ({ guide, onlyInOtherVersions }) => !guide && !onlyInOtherVersions,
    )
    const lost = docs.filter((doc) => {
      const { formLocation, settingPath } = findSearchResultTarget(doc, input)
      if (!formLocation)
        return shown.has(doc.pathText) || findChartSetting(input.catalog, settingPath) === null
      // The tables of backing stores and synced kinds are not form entries, so `shown` does not contain their
      // anchors.
      if (formLocation.anchor === 'stores' || formLocation.anchor.startsWith('sync')) return false
      const isItsChoice =
        formLocation.entry &&
        'questionId' in formLocation.entry &&
        formLocation.entry.paths.includes(doc.pathText)
      return shown.has(doc.pathText) && !isItsChoice
        ? formLocation.anchor !== doc.pathText
        : !shown.has(formLocation.anchor)
    })
    expect(docs.length).toBeGreaterThan(500)
    expect(lost.map(({ pathText }) => pathText)).toEqual([])
  })
})

test.each([
  ['rate limit', 'controlPlane.distro.k8s.apiServer.extraArgs/--max-requests-inflight'],
  ['vcluster-oss', 'controlPlane.statefulSet.image.repository'],
  ['etcd image', 'controlPlane.backingStore.etcd.deploy.statefulSet.image.tag'],
  ['0.24', 'set-up/chart'],
  ['S3 server', 'etcd-backups'],
])('"%s" leads to %s', async (query, anchor) => {
  const { input, index } = await searchIn(firstVisit())
  const [best] = searchSettings([index], query)
  expect(best && (best.guide?.id ?? findSearchResultTarget(best, input).formLocation?.anchor)).toBe(anchor)
})
