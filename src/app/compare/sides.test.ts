import { describe, expect, test } from 'vitest'
import { defaultConfig, minorsWithCandidatesLast } from '../../core/index.ts'
import { buildComparisonSides, type ComparisonSelection } from './sides.ts'
import type { Config } from '../../core/config.ts'

const config: Config = { ...defaultConfig, chart: '0.36', overrides: { logging: { encoding: 'json' } } }
const old: Config = { ...config, chart: '0.24' }
const first: ComparisonSelection = { against: null, other: null, isReversed: false }
const version: ComparisonSelection = { ...first, against: 'version' }
const previous = { chart: '0.28', values: { b: 2 } }
const deployed: Config = { ...config, cluster: { ...config.cluster, previous } }

describe('sides of a comparison', () => {
  test('start with the chart defaults, for the current release', () => {
    const { against, from, to } = buildComparisonSides(first, config)
    expect([against, from.title, to.title]).toEqual(['defaults', 'the defaults of 0.36', 'your values'])
    expect(from.config).toEqual({ ...config, overrides: {} })
    expect(to.config).toBe(config)
  })

  test('start with the deployed values if there are any, unless defaults are selected', () => {
    const { against, from } = buildComparisonSides(first, deployed)
    expect([against, from.title, from.config.chart]).toEqual(['previous', 'deployed values (0.28)', '0.28'])
    expect(from.config.overrides).toEqual({ b: 2 })
    expect(buildComparisonSides({ ...first, against: 'defaults' }, deployed).against).toBe('defaults')
    expect(buildComparisonSides({ ...first, against: 'previous' }, config).against).toBe('defaults')
  })
})

describe('comparison with another version', () => {
  test.each([
    ['an older one', { ...version, other: '0.24' }, config, ['0.24 (other)', '0.36 (current)']],
    ['a newer one', { ...version, other: '0.36' }, old, ['0.24 (current)', '0.36 (other)']],
    ['back', { ...version, other: '0.24', isReversed: true }, config, ['0.36 (current)', '0.24 (other)']],
    ['back to now', { ...version, other: '0.36', isReversed: true }, old, ['0.36 (other)', '0.24 (current)']],
    ['none chosen', version, old, ['0.24 (current)', `${minorsWithCandidatesLast[0]} (other)`]],
    [
      'its own',
      { ...version, other: '0.36' },
      config,
      ['0.36 (current)', `${minorsWithCandidatesLast[0]} (other)`],
    ],
  ])('%s', (_, subject, of, expected) => {
    const { from, to } = buildComparisonSides(subject, of)
    expect([from.title, to.title]).toEqual(expected)
  })
})
