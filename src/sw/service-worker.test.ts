import { describe, expect, test } from 'vitest'
import { respondFromCache, deleteOldCaches, fillCache, findNextUncachedIndex } from './cache.ts'
import { makeSite, scope } from './site.fixture.ts'

const all = ['./', 'assets/a-1.js', 'assets/b-1.js', 'icon.png']
const online = () => new Map(all.map((address) => [address, `network ${address}`]))

const request = (address: string, options: { mode?: string; method?: string; url?: string } = {}) =>
  ({
    url: options.url ?? scope + address,
    method: options.method ?? 'GET',
    mode: options.mode ?? 'cors',
  }) as Request
const text = async (response: Promise<Response> | null) => (response ? (await response).text() : null)

describe('fillCache', () => {
  test('stores every file once', async () => {
    const { site, fetched } = makeSite('1', online())
    expect(await fillCache(site, all)).toBe(true)
    expect(await fillCache(site, all)).toBe(true)
    expect(fetched.toSorted()).toEqual(all.toSorted())
  })

  test('copies unchanged files from the previous build and requests the page and its icons again', async () => {
    const old = makeSite('1', online())
    await fillCache(old.site, all)
    const { site, fetched } = makeSite('2', online(), old.caches)
    expect(await fillCache(site, all)).toBe(true)
    expect(fetched.toSorted()).toEqual(['./', 'icon.png'])
  })

  test('reports missing files, keeps the others and continues later', async () => {
    const server = online()
    server.delete('assets/b-1.js')
    const { site, fetched } = makeSite('1', server)
    expect(await fillCache(site, all)).toBe(false)
    server.set('assets/b-1.js', 'there')
    fetched.length = 0
    expect(await fillCache(site, all)).toBe(true)
    expect(fetched).toEqual(['assets/b-1.js'])
  })

  const ownPage = '<html> assets/a-1.js assets/a-1.css'
  test.each([
    { answer: 'the previous page', address: './', body: '<html> assets/a-0.js assets/a-1.css' },
    { answer: 'a page with other styles', address: './', body: '<html> assets/a-1.js assets/a-0.css' },
    { answer: 'a page instead of a script', address: 'assets/b-1.js', body: ownPage },
  ])('does not store $answer, and asks again later', async ({ address, body }) => {
    const server = online().set('./', `${ownPage} <script src="/assets/proxy.js">`)
    const rightBody = server.get(address) ?? ''
    const { site } = makeSite('1', server, undefined, ['assets/a-1.js', 'assets/a-1.css'])
    server.set(address, body)
    expect(await fillCache(site, all)).toBe(false)
    server.set(address, rightBody)
    expect(await fillCache(site, all)).toBe(true)
    server.clear()
    expect(await text(respondFromCache(site, request(address)))).toBe(rightBody)
  })

  test('skips files that are already there', async () => {
    const { site } = makeSite('1', online())
    await fillCache(site, [all[0] ?? '', all[2] ?? ''])
    expect(await findNextUncachedIndex(site, all, 0)).toBe(1)
    expect(await findNextUncachedIndex(site, all, 2)).toBe(3)
    await fillCache(site, all)
    expect(await findNextUncachedIndex(site, all, 0)).toBeNull()
  })

  test('stores nothing offline', async () => {
    const { site } = makeSite('1', new Map())
    expect(await fillCache(site, all)).toBe(false)
  })
})

describe('deleteOldCaches', () => {
  const names = [`vcluster-wizard:${scope}:1`, `vcluster-wizard:${scope}sub/:1`, 'of another site']
  const own = `vcluster-wizard:${scope}:2`
  test.each([
    [1, 3],
    [2, 4],
  ])('with %i windows keeps %i caches', async (windows, left) => {
    const { site, caches } = makeSite('2', online())
    for (const name of [...names, own]) await caches.open(name)
    await deleteOldCaches(site, { openWindowCount: windows })
    const remaining = await caches.keys()
    expect(remaining).toHaveLength(left)
    expect(remaining).toEqual(expect.arrayContaining([...names.slice(1), own]))
  })
})

describe('respondFromCache', () => {
  test('requests the rules of a team again, and keeps the last ones for offline use', async () => {
    const server = online()
    const { site } = makeSite('1', server)
    const rules = () => text(respondFromCache(site, request('standard.yaml')))
    server.clear()
    expect(await rules()).toBe('')
    for (const version of ['old', 'new']) {
      server.set('standard.yaml', version)
      expect(await rules()).toBe(version)
    }
    server.clear()
    expect(await rules()).toBe('new')
  })

  test.each([
    ['', 'network ./'],
    ['index.html', 'network ./'],
    ['?from=elsewhere', 'network ./'],
    ['assets/a-1.js', 'network assets/a-1.js'],
  ])('to %s offline', async (address, body) => {
    const server = online()
    const { site } = makeSite('1', server)
    await fillCache(site, all)
    server.clear()
    expect(await text(respondFromCache(site, request(address)))).toBe(body)
  })

  test('uses the page of its own build and unchanged files of any build', async () => {
    const old = makeSite(
      '1',
      new Map([
        ['./', 'old page'],
        ['assets/old-1.js', 'old part'],
      ]),
    )
    await fillCache(old.site, ['./', 'assets/old-1.js'])
    const { site } = makeSite('2', online(), old.caches)
    await fillCache(site, all)
    expect(await text(respondFromCache(site, request('')))).toBe('network ./')
    expect(await text(respondFromCache(site, request('assets/old-1.js')))).toBe('old part')
  })

  test('serves a cached page while the network answers only if its build is complete', async () => {
    const server = online()
    const { site } = makeSite('1', server)
    const openPage = () => text(respondFromCache(site, request('', { mode: 'navigate' })))
    await fillCache(site, site.precache.firstScreenFiles)
    server.set('./', 'newer page')
    expect(await openPage()).toBe('newer page')
    server.delete('./')
    expect(await openPage(), 'the server answers with an error').toBe('network ./')
    server.clear()
    expect(await openPage(), 'offline').toBe('network ./')

    for (const address of all) server.set(address, 'newer')
    await fillCache(site, all)
    expect(await openPage()).toBe('network ./')
  })

  test('shows the server’s response for an unknown address, and leads to the page offline', async () => {
    const server = online()
    server.set('about', 'of the server')
    const { site } = makeSite('1', server)
    await fillCache(site, all)
    expect(await text(respondFromCache(site, request('about', { mode: 'navigate' })))).toBe('of the server')
    server.clear()
    const led = await respondFromCache(site, request('about', { mode: 'navigate' }))
    expect(led?.headers.get('location')).toBe(scope)
    expect(await text(respondFromCache(site, request('', { mode: 'navigate' })))).toBe('network ./')
  })

  test('fails for a missing file instead of returning the page', async () => {
    const { site } = makeSite('1', new Map())
    const response = await respondFromCache(site, request('assets/none.js'))
    expect(response?.status).toBe(504)
  })

  test.each([
    ['another host', request('', { url: 'https://other.test/wizard/' })],
    ['another site on the host', request('', { url: 'https://host.test/wizard2/' })],
    ['a request that sends something', request('', { method: 'POST' })],
    ['a file that the build does not know', request('data.json')],
  ])('ignores %s', (_what, candidate) => {
    expect(respondFromCache(makeSite('1', online()).site, candidate)).toBeNull()
  })
})
