import { describe, expect, test } from 'vitest'
import {
  type FileHeader,
  readFileHeader,
  setFileHeader,
  setHeaderVersion,
  removeFileHeader,
} from './file-header.ts'

const bare: FileHeader = {
  version: '0.38.0',
  platform: null,
  zones: null,
  name: 'shop',
  namespace: 'team-a',
  origin: [],
}
const title = '# For vCluster 0.38.0\n'
const names = '# Name shop, namespace team-a.\n'
const values = 'a: 1\n'
const windows = (text: string): string => text.replaceAll('\n', '\r\n')

// Users keep their downloads, so every later release must understand these words.
test.each<[words: string, facts: Partial<FileHeader>]>([
  ['on Amazon EKS', { platform: 'eks' }],
  ['on Google GKE', { platform: 'gke' }],
  ['on Azure AKS', { platform: 'aks' }],
  ['on OpenShift', { platform: 'openshift' }],
  ['on k3s, from Throw-away', { platform: 'k3s', origin: ['throw-away'] }],
  ['on premises, 1 zone', { platform: 'bare-metal', zones: 1 }],
  ['12 zones, from Small', { zones: 12, origin: ['try-out'] }],
  ['from Large, no internet, non-root, hardened', { origin: ['large', 'offline', 'rootless', 'untrusted'] }],
])('writes and reads "%s"', (words, facts) => {
  const text = `${title}# Name shop, namespace team-a, ${words}.\n${values}`
  expect(setFileHeader(values, { ...bare, ...facts })).toBe(text)
  expect(readFileHeader(text)).toEqual({ ...bare, ...facts })
})

describe('the title of a starting point', () => {
  const facts = { ...bare, platform: 'eks', origin: ['ha'] }
  const start = `# Ours\n# Highly available on Amazon EKS, vCluster 0.38\n${values}`
  const download = `# Ours\n# Highly available on Amazon EKS, vCluster 0.38.0\n${names}${values}`

  test.each([String, windows])('becomes the first line, and its facts are not repeated (%#)', (ended) => {
    expect(setFileHeader(ended(start), facts)).toBe(ended(download))
    expect(readFileHeader(ended(download))).toEqual(facts)
    expect(removeFileHeader(ended(download))).toBe(ended(start))
  })

  test('is overruled by the second line', () => {
    const other = { ...bare, platform: 'gke', origin: ['large'] }
    expect(readFileHeader(setFileHeader(download, other))).toEqual(other)
  })

  test.each(['b: 2 # Small, vCluster 0.38\n', '# Small, vCluster 0.38 or later\n'])('is not %j', (line) =>
    expect(setFileHeader(line, bare)).toBe(title + names + line),
  )
})

test.each<Partial<FileHeader>>([
  { version: '10.100.12-rc.1+build' },
  { platform: 'talos' },
  { zones: 3 },
  { name: 'shop.v2' },
  { namespace: 'team-42' },
  { origin: ['ha'] },
])('a new header replaces the old one: %j', (change) => {
  const header = { ...bare, ...change }
  const text = setFileHeader(title + names + values, header)
  expect(text).toBe(setFileHeader(values, header))
  expect(readFileHeader(text)).toEqual(header)
  expect(setFileHeader(text, bare)).toBe(title + names + values)
})

test.each<Partial<FileHeader>>([
  { name: 'a, namespace b.\nevil: 1\n#' },
  { name: 'My Shop' },
  { namespace: '' },
  { version: '0.38.0\nevil: 1' },
  { version: 'latest' },
])('leaves out a header that could not be read again: %j', (change) =>
  expect(setFileHeader(values, { ...bare, ...change })).toBe(values),
)

test.each([
  '#For vCluster 0.38.0\n#Name shop, namespace team-a.\n',
  '# For vCluster 0.38.0  \n# Name shop, namespace team-a.  \n',
  `# Ours\n${title}# Ask the platform team.\n${names}`,
])('reads a header that the user has reformatted, and keeps its layout: %j', (text) => {
  expect(readFileHeader(text)).toEqual(bare)
  expect(setFileHeader(text, { ...bare, zones: 0, version: '0.39.1' })).toBe(
    text.replace(/0\.38\.0 */, '0.39.1'),
  )
})

test.each([
  title,
  names,
  `b: 2 ${title}${names}`,
  `${title}b: 2 ${names}`,
  `# For vCluster 0.38.0 or later\n${names}`,
  `# For vCluster 0.38\n${names}`,
  `${title}# Name shop, namespace team-a. Or any other.\n`,
  'b: 2 # Chart 0.38.0.\n# Release shop, namespace team-a.\n',
  '# Chart 0.38.0.\n# Release shop, namespace team-a. Or any other.\n',
])('%j is not a header, so its version stays', (text) => {
  expect(readFileHeader(text)).toBeNull()
  expect(setHeaderVersion(text, '0.39.1')).toBe(text)
})

test('a title without a header keeps its patch release', () =>
  expect(removeFileHeader(title + values)).toBe(title + values))

test.each(['0.39', 'v0.39.1', '0.39.1\nevil: 1'])('does not write the version %j', (version) =>
  expect(setHeaderVersion(title + names, version)).toBe(title + names),
)

describe('a header of release 1.3', () => {
  const start = '# Small, vCluster 0.38\n'

  test.each<[lines: string, facts: Partial<FileHeader>]>([
    ['# Chart 0.38.0.\n# Release shop, namespace team-a.\n', {}],
    ['#Chart 0.38.0, zones 3.\n\n#Release shop, namespace team-a.  \n', { zones: 3 }],
    [
      '# Chart 0.38.0, platform k3s, zones 12.\n# Release shop.v2, namespace team-1.\n# Started from try-out, offline.\n',
      { platform: 'k3s', zones: 12, name: 'shop.v2', namespace: 'team-1', origin: ['try-out', 'offline'] },
    ],
    ['# Chart 0.38.0.\r\n# Release shop, namespace team-a.\r\n#Started from ha.\r\n', { origin: ['ha'] }],
  ])('is read, removed and upgraded: %j', (lines, facts) => {
    const text = start + lines + values
    expect(readFileHeader(text)).toEqual({ ...bare, ...facts })
    expect(removeFileHeader(text + lines)).toBe(start + values)
    expect(setHeaderVersion(text, '10.40.12')).toBe(
      `# Small, vCluster 10.40\n${lines.replace('0.38.0', '10.40.12')}${values}`,
    )
  })

  test('gets the current format when a fact changes', () =>
    expect(setFileHeader(`${start}# Chart 0.38.0.\n# Release old, namespace team-a.\n${values}`, bare)).toBe(
      `# Small, vCluster 0.38.0\n${names}${values}`,
    ))

  test('keeps other numbers in its title', () =>
    expect(
      setHeaderVersion(
        '# On k3s, vCluster 0.38\r\n# Chart 0.38.0.\r\n# Release a, namespace b.\r\n',
        '0.39.1',
      ),
    ).toMatch(/^# On k3s, vCluster 0\.39\r\n/))
})
