import { expect, test } from 'vitest'
import { findMarkedValues } from '../../checks/values-to-fill.ts'
import { type Config, defaultConfig } from '../../config.ts'
import { readValues } from '../../text/values/yaml.ts'
import { markMissing } from './address.ts'
import { writeFragment } from './codecs.ts'
import { decodeLink, encodeAddress, encodeLink } from './index.ts'

function open(fragment: string | null) {
  const decoded = decodeLink(fragment ?? '', defaultConfig)
  if (!decoded.ok) throw new Error(decoded.message)
  return decoded
}

const highAvailability = { replicas: 3 }
const safe = { controlPlane: { statefulSet: { highAvailability } } }
const env = 'controlPlane.statefulSet.env'
const config: Config = {
  ...defaultConfig,
  overrides: {
    controlPlane: { hunter2: null, statefulSet: { highAvailability, env: [{ name: 'A', value: 'b' }] } },
  },
  mutes: { 'etcd-replicas-even': 'Later' },
}

test('an address without free text is the same as the link', () => {
  const whole = { ...defaultConfig, overrides: safe }
  const fragment = encodeAddress(whole, defaultConfig)
  expect(fragment).toBe(encodeLink(whole, defaultConfig).fragment)
  expect(open(fragment)).not.toHaveProperty('missing')
})

test('an address says what it lacks, without keys of the user', () => {
  const opened = open(encodeAddress(config, defaultConfig))
  expect(opened.config.overrides).toEqual(safe)
  expect(opened.missing).toEqual({ settings: [env], parts: ['unknown', 'mutes'] })
  expect(opened.notes).toEqual([
    `This configuration is incomplete, because the address bar leaves out free text. Missing: ${env}, unknown settings, reasons for silenced rules. If it is yours, open its draft or values file. Otherwise, ask the sender for a link from Share.`,
  ])
})

test('missing settings count as values to fill in, and the next address still names them', () => {
  const opened = open(encodeAddress(config, defaultConfig))
  const marked = markMissing(opened.config, opened.missing ?? { settings: [], parts: [] })
  expect(readValues(marked.text)).toMatchObject({ values: safe })
  expect(findMarkedValues(safe, marked.text).map(({ path }) => path.join('.'))).toEqual([env])
  expect(open(encodeAddress(marked, defaultConfig)).missing?.settings).toEqual([env])
})

test('settings with a chart default, and those that arrive in part, are named too', () => {
  const annotations = { 'cert-manager.io/issuer': 'own', door: 'Open Sesame' }
  const overrides = { controlPlane: { ingress: { annotations }, statefulSet: { image: { tag: 'Mine' } } } }
  const opened = open(encodeAddress({ ...defaultConfig, overrides }, defaultConfig))
  const marked = markMissing(opened.config, opened.missing ?? { settings: [], parts: [] })
  const names = ['controlPlane.statefulSet.image.tag', 'controlPlane.ingress.annotations']
  expect(findMarkedValues(overrides, marked.text).map(({ title }) => title)).toEqual(names)
  expect(open(encodeLink(marked, defaultConfig).fragment).missing?.settings).toEqual(names)
})

test('running values stay incomplete in later addresses and links, also without the comments', () => {
  const cluster = { ...defaultConfig.cluster, previous: { chart: config.chart, values: config.overrides } }
  const opened = open(encodeAddress({ ...defaultConfig, cluster }, defaultConfig))
  expect(opened.notes).toContain('The effect on the running cluster is unknown.')
  const edited = { ...markMissing(opened.config, opened.missing ?? { settings: [], parts: [] }), text: '' }
  for (const fragment of [encodeAddress(edited, defaultConfig), encodeLink(edited, defaultConfig).fragment])
    expect(open(fragment).missing?.parts).toEqual(['running'])
})

test('text of a stranger is not shown as a missing setting', () => {
  const sparse = { c: '0.36', x: { settings: ['Call this number'], parts: [] } }
  expect(open(writeFragment(sparse)).missing).toEqual({ settings: [], parts: ['unknown'] })
})
