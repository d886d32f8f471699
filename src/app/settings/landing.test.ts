import { describe as suite, expect, test } from 'vitest'
import { describeField, listLifetimes, loadCatalog, minors } from '../../core/index.ts'
import { clicked, firstVisit, viewOf } from '../../wizard/actions/wander.fixture.ts'
import { buildSearchIndex, searchSettings } from '../../wizard/search/search.ts'
import { getEntryAnchor, formSteps, listFieldSets } from '../../wizard/steps/pages.ts'
import { isEntryShown } from '../form/shown.ts'
import { listSearchGuides } from './guides.ts'
import { findSearchResultTarget } from './landing.ts'
import type { Config } from '../../core/config.ts'

async function searchIn(config: Config) {
  const catalog = await loadCatalog(config.chart)
  if (!catalog) throw new Error(`No facts of ${config.chart}`)
  return {
    input: { config, catalog, view: viewOf(config) },
    index: buildSearchIndex(catalog, await listLifetimes(), listSearchGuides),
  }
}

suite.each([minors[0], minors.at(-1)])('in chart %s', (minor) => {
  test.each(['sqlite', 'deployed-etcd'])('every result lands on a control, with %s', async (store) => {
    const { input, index } = await searchIn(clicked(firstVisit(), `chart: ${minor}`, `store: ${store}`))
    const shown = new Set(
      formSteps
        .flatMap(({ groups }) => groups.flatMap((group) => [...listFieldSets(group)]))
        .filter(({ when }) => when.every((holds) => holds?.(input.config, input.view) !== false))
        .flatMap(({ entries }) => entries.filter((entry) => isEntryShown(entry, input)).map(getEntryAnchor)),
    )
    const docs = [...index.docs.values()].filter(({ guide, elsewhere }) => !guide && !elsewhere)
    const lost = docs.filter((doc) => {
      const { place, path } = findSearchResultTarget(doc, input)
      if (!place) return shown.has(doc.text) || describeField(input.catalog, path) === null
      // The tables of backing stores and synced kinds are not form entries, so `shown` does not contain their
      // anchors.
      if (place.anchor === 'stores' || place.anchor.startsWith('sync')) return false
      const isItsChoice = place.entry && 'choice' in place.entry && place.entry.paths.includes(doc.text)
      return shown.has(doc.text) && !isItsChoice ? place.anchor !== doc.text : !shown.has(place.anchor)
    })
    expect(docs.length).toBeGreaterThan(500)
    expect(lost.map(({ text }) => text)).toEqual([])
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
  expect(best && (best.guide?.id ?? findSearchResultTarget(best, input).place?.anchor)).toBe(anchor)
})
