import { chartMinorsNewestStableFirst, releaseCandidateMinors } from '../core/chart/catalog/catalog.ts'
import supportFacts from '../core/chart/facts/support.json'
import { defaultConfig } from '../core/config.ts'
import { compareMinors } from '../core/text/formats/minor.ts'
import { testDate } from './clock.setup.ts'

// Keeps the default chart and the advice as they were on the tests' fixed date, so that building a version in
// changes no expected text. Later versions are treated like release candidates: they load, and the tests of
// every chart cover them, but nothing chooses them. The built page and command line have the real default.

const testChart = '0.38'

const isLater = (minor: string): boolean => compareMinors(minor, testChart) > 0

Object.assign(defaultConfig, { chart: testChart })
Object.assign(
  chartMinorsNewestStableFirst,
  chartMinorsNewestStableFirst.toSorted((a, b) => Number(isLater(a)) - Number(isLater(b))),
)
Object.assign(releaseCandidateMinors, chartMinorsNewestStableFirst.filter(isLater))
for (const minor of Object.keys(supportFacts.releases).filter(isLater))
  Reflect.deleteProperty(supportFacts.releases, minor)
if (supportFacts.checked > testDate) supportFacts.checked = testDate
