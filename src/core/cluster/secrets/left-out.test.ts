import { expect, test } from 'vitest'
import { defaultConfig } from '../../config.ts'
import { buildPartlyOmittedComment, isChangeImpactUnknown, listOmittedSettings } from './left-out.ts'

const partial = buildPartlyOmittedComment('a.b')

test('a setting that the address lacks is listed until it has a value', () => {
  const text =
    '# a: TO FILL IN, a value that the address lacks\n# b: TO FILL IN, a value from the second file\n'
  expect(listOmittedSettings(text, {})).toEqual([{ path: ['a'], isPartial: false }])
  expect(listOmittedSettings(text, { a: 1 })).toEqual([])
})

test.each([partial, partial.replaceAll('\n', '\r\n'), partial.replace('\n#', '')])(
  'a setting is incomplete as long as the whole comment %j stays',
  (text) => {
    expect(listOmittedSettings(text, { a: { b: 1 } })).toEqual([{ path: ['a', 'b'], isPartial: true }])
    expect(listOmittedSettings(`#${text}${text.replace('a.b', 'a.b (done)')}`, {})).toEqual([])
  },
)

test('a change cannot be judged if the running or the new values are incomplete', () => {
  const running = {
    ...defaultConfig,
    cluster: { ...defaultConfig.cluster, previous: { chart: '0.36', values: {} } },
  }
  const configs = [
    running,
    { ...defaultConfig, text: partial },
    { ...running, text: partial },
    { ...running, confirmedChecks: ['running-values-partial'] },
  ]
  expect(configs.map(isChangeImpactUnknown)).toEqual([false, false, true, true])
})
