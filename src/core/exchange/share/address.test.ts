import { describe, expect, test } from 'vitest'
import { findValuesToFillFromComments } from '../../checks/values-to-fill.ts'
import { isChangeImpactUnknown, listOmittedSettings } from '../../cluster/secrets/left-out.ts'
import { type Config, defaultConfig } from '../../config.ts'
import { readValues } from '../../text/values/yaml.ts'
import {
  listIncompleteUrlWarnings,
  formatOmittedContentList,
  recordOmittedContent,
  type OmittedContent,
  omitPossibleSecretsForUrl,
  findStillOmittedContent,
} from './address.ts'
import { writeFragment } from './codecs.ts'
import { decodeLink, encodeAddressBarFragment, encodeLink } from './index.ts'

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
  const fragment = encodeAddressBarFragment(whole, defaultConfig)
  expect(fragment).toBe(encodeLink(whole, defaultConfig).fragment)
  expect(open(fragment)).not.toHaveProperty('missing')
})

test('an address says what it lacks, without keys of the user', () => {
  const opened = open(encodeAddressBarFragment(config, defaultConfig))
  expect(opened.config.overrides).toEqual(safe)
  expect(opened.omittedContent).toEqual({ settings: [env], parts: ['unknown', 'mutes'] })
  expect(opened.warnings).toEqual([
    `This configuration is incomplete, because the address bar leaves out free text. Missing: ${env}, unknown settings, reasons for silenced rules. If it is yours, open its draft or values file. Otherwise, ask the sender for a link from Share that includes the text.`,
  ])
})

test('missing settings count as values to fill in, and the next address still names them', () => {
  const opened = open(encodeAddressBarFragment(config, defaultConfig))
  const marked = recordOmittedContent(opened.config, opened.omittedContent ?? { settings: [], parts: [] })
  expect(readValues(marked.text)).toMatchObject({ values: safe })
  expect(findValuesToFillFromComments(safe, marked.text).map(({ path }) => path.join('.'))).toEqual([env])
  expect(open(encodeAddressBarFragment(marked, defaultConfig)).omittedContent?.settings).toEqual([env])
})

test('settings with a chart default, and those that arrive in part, are named too', () => {
  const annotations = { 'cert-manager.io/issuer': 'own', door: 'Open Sesame' }
  const overrides = { controlPlane: { ingress: { annotations }, statefulSet: { image: { tag: 'Mine' } } } }
  const opened = open(encodeAddressBarFragment({ ...defaultConfig, overrides }, defaultConfig))
  const marked = recordOmittedContent(opened.config, opened.omittedContent ?? { settings: [], parts: [] })
  const names = ['controlPlane.statefulSet.image.tag', 'controlPlane.ingress.annotations']
  expect(findValuesToFillFromComments(overrides, marked.text).map(({ title }) => title)).toEqual(names)
  expect(open(encodeLink(marked, defaultConfig).fragment).omittedContent?.settings).toEqual(names)
})

test('running values stay incomplete in later addresses and links, also without the comments', () => {
  const cluster = { ...defaultConfig.cluster, previous: { chart: config.chart, values: config.overrides } }
  const opened = open(encodeAddressBarFragment({ ...defaultConfig, cluster }, defaultConfig))
  expect(opened.warnings).toContain('The effect on the running cluster is unknown.')
  const edited = {
    ...recordOmittedContent(opened.config, opened.omittedContent ?? { settings: [], parts: [] }),
    text: '',
  }
  for (const fragment of [
    encodeAddressBarFragment(edited, defaultConfig),
    encodeLink(edited, defaultConfig).fragment,
  ])
    expect(open(fragment).omittedContent?.parts).toEqual(['running'])
})

test('text of a stranger is not shown as a missing setting', () => {
  const sparse = { c: '0.36', x: { settings: ['Call this number'], parts: [] } }
  expect(open(writeFragment(sparse)).omittedContent).toEqual({ settings: [], parts: ['unknown'] })
})

test('there is no address for a configuration that exceeds the limits of a link', () => {
  const cluster = { ...defaultConfig.cluster, nodes: 1_000_000 }
  expect(encodeAddressBarFragment({ ...defaultConfig, cluster }, defaultConfig)).toBeNull()
})

test.each<[Partial<Config>, string]>([
  [{ release: { ...defaultConfig.release, name: 'Open Sesame' } }, 'a name or version of the cluster'],
  [{ cluster: { ...defaultConfig.cluster, kubeVersion: 'Open Sesame' } }, 'a name or version of the cluster'],
  [
    { cluster: { ...defaultConfig.cluster, previous: { chart: '0.36', values: { a: 'b' } } } },
    'a part of the running values',
  ],
  [{ invalidText: 'a: [' }, 'text with errors'],
  [{ text: '# Ask Ana\n' }, 'comments'],
])('an address of %j lacks %s', (parts, words) => {
  const { omittedContent } = omitPossibleSecretsForUrl({ ...defaultConfig, ...parts })
  expect(omittedContent && formatOmittedContentList(omittedContent)).toBe(words)
})

test.each([
  [20, /s19$/],
  [23, /s19, 3 more$/],
])('at most 20 of %i missing settings are listed', (length, end) => {
  const settings = Array.from({ length }, (_, index) => `s${index}`)
  expect(formatOmittedContentList({ settings, parts: [] })).toMatch(end)
})

const running: Config = {
  ...defaultConfig,
  cluster: { ...defaultConfig.cluster, previous: { chart: '0.36', values: {} } },
}

describe.each<[OmittedContent, 'values' | 'other text' | 'remarks']>([
  [{ settings: [env], parts: [] }, 'values'],
  [{ settings: [], parts: ['unknown', 'comments'] }, 'values'],
  [{ settings: [], parts: ['running'] }, 'values'],
  [{ settings: [], parts: ['release'] }, 'other text'],
  [{ settings: [], parts: ['mutes', 'comments'] }, 'remarks'],
])('an address that lacks %j', (missing, lack) => {
  test('makes the effect on a running cluster unknown only if it lacks values', () => {
    expect(isChangeImpactUnknown(recordOmittedContent(running, missing))).toBe(lack === 'values')
    expect(listIncompleteUrlWarnings(missing, running)).toHaveLength(lack === 'values' ? 2 : 1)
    expect(listIncompleteUrlWarnings(missing, defaultConfig)).toHaveLength(1)
  })

  test('gets one warning in its file, unless it lacks only remarks', () => {
    const once = recordOmittedContent(defaultConfig, missing)
    expect(once.text.includes('# Incomplete: opened from an address')).toBe(lack !== 'remarks')
    expect(once.confirmedChecks).toEqual([])
    expect(recordOmittedContent(once, missing)).toEqual(once)
  })
})

test('a configuration is complete again when its missing setting is filled in', () => {
  const marked = recordOmittedContent(running, { settings: [env], parts: [] })
  expect(findStillOmittedContent(marked)).toEqual({ settings: [env], parts: [] })
  expect(findStillOmittedContent({ ...marked, overrides: config.overrides })).toBeNull()
})

test('running values are no longer missing when the running cluster is removed', () => {
  const marked = recordOmittedContent(running, { settings: [], parts: ['running'] })
  expect(findStillOmittedContent({ ...marked, cluster: defaultConfig.cluster })).toBeNull()
})

test('the next address adds new gaps to the earlier ones', () => {
  const marked = recordOmittedContent(running, { settings: [env], parts: ['running'] })
  const overrides = { controlPlane: { statefulSet: { args: ['Open Sesame'] } } }
  expect(omitPossibleSecretsForUrl({ ...marked, overrides }).omittedContent).toEqual({
    settings: ['controlPlane.statefulSet.args', env],
    parts: expect.arrayContaining(['running']),
  })
})

test("the comments begin on a new line after the user's text", () => {
  const { text } = recordOmittedContent(
    { ...defaultConfig, text: '# Mine' },
    { settings: [], parts: ['release'] },
  )
  expect(text).toMatch(/^# Mine\n# Incomplete/)
})

test('beyond 20 missing settings, the others are still named, without a to-do comment', () => {
  const settings = Array.from({ length: 22 }, (_, index) => `s${index}`)
  const { text } = recordOmittedContent(defaultConfig, { settings, parts: [] })
  expect(listOmittedSettings(text, {}).map(({ path, isPartial }) => [path[0], isPartial])).toEqual(
    settings.map((setting, index) => [setting, index >= 20]),
  )
  expect(text.split('\n').filter((line) => !line.startsWith('#'))).toEqual([''])
})
