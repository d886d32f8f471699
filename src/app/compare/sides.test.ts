import { describe, expect, test } from 'vitest'
import { defaultConfig, chartMinorsNewestStableFirst, type Config } from '../../core/index.ts'
import { buildComparisonSides, type ComparisonSelection } from './sides.ts'

const config: Config = { ...defaultConfig, chart: '0.36', overrides: { logging: { encoding: 'json' } } }
const old: Config = { ...config, chart: '0.24' }
const first: ComparisonSelection = { baseline: null, otherMinor: null, isReversed: false }
const version: ComparisonSelection = { ...first, baseline: 'version' }
const previous = { chart: '0.28', values: { b: 2 } }
const deployed: Config = { ...config, cluster: { ...config.cluster, previous } }

describe('sides of a comparison', () => {
  test('start with the chart defaults, for the current release', () => {
    const { baseline, from, to } = buildComparisonSides(first, config)
    expect([baseline, from.title, to.title]).toEqual(['defaults', 'the defaults of 0.36', 'your values'])
    expect(from.config).toEqual({ ...config, overrides: {} })
    expect(to.config).toBe(config)
  })

  test('start with the deployed values if there are any, unless defaults are selected', () => {
    const { baseline, from } = buildComparisonSides(first, deployed)
    expect([baseline, from.title, from.config.chart]).toEqual(['previous', 'deployed values (0.28)', '0.28'])
    expect(from.config.overrides).toEqual({ b: 2 })
    expect(buildComparisonSides({ ...first, baseline: 'defaults' }, deployed).baseline).toBe('defaults')
    expect(buildComparisonSides({ ...first, baseline: 'previous' }, config).baseline).toBe('defaults')
  })
})

describe('comparison with another version', () => {
  test.each([
    ['an older one', { ...version, otherMinor: '0.24' }, config, ['0.24 (other)', '0.36 (current)']],
    ['a newer one', { ...version, otherMinor: '0.36' }, old, ['0.24 (current)', '0.36 (other)']],
    [
      'back',
      { ...version, otherMinor: '0.24', isReversed: true },
      config,
      ['0.36 (current)', '0.24 (other)'],
    ],
    [
      'back to now',
      { ...version, otherMinor: '0.36', isReversed: true },
      old,
      ['0.36 (other)', '0.24 (current)'],
    ],
    ['none chosen', version, old, ['0.24 (current)', `${chartMinorsNewestStableFirst[0]} (other)`]],
    [
      'its own',
      { ...version, otherMinor: '0.36' },
      config,
      ['0.36 (current)', `${chartMinorsNewestStableFirst[0]} (other)`],
    ],
  ])('%s', (_, subject, of, expected) => {
    const { from, to } = buildComparisonSides(subject, of)
    expect([from.title, to.title]).toEqual(expected)
  })
})
