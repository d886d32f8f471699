import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import type { JsonObject } from '../../core/text/json.ts'
import { findHostServiceAccount, identityMethods, parseServiceAccount } from './cloud-identity.ts'

const hash = (text: string, length: number): string =>
  createHash('sha256').update(text).digest('hex').slice(0, length)
const long = 'a'.repeat(60)
const byName = { 'team-*': '${name}-*', 'team-a': 'first' }
const synced = (mappingsOnly: boolean): JsonObject => ({
  sync: { toHost: { namespaces: { enabled: true, mappingsOnly, mappings: { byName } } } },
})

test.each<[string, JsonObject, string | null]>([
  ['app', {}, 'host/app-x-default-x-shop'],
  [`web/${long}`, {}, `host/${long.slice(0, 52)}-${hash(`${long}-x-web-x-shop`, 10)}`],
  ['team-a/app', synced(false), 'first/app'],
  ['team-b/app', synced(false), 'shop-b/app'],
  ['web/app', synced(false), 'host/app-x-web-x-shop'],
  ['web/app', synced(true), null],
  ['web/app', { experimental: { syncSettings: { targetNamespace: 'work' } } }, 'work/app-x-web-x-shop'],
  [
    'web/app',
    { experimental: { multiNamespaceMode: { enabled: true } } },
    `vcluster-${hash('web', 8)}-${hash('hostxshop', 8)}/app`,
  ],
  ['web/', {}, null],
  ['a/b/c', {}, null],
])('%s with %j is %s on the host', (text, values, expected) => {
  const inside = parseServiceAccount(text)
  const onHost = inside && findHostServiceAccount(inside, values, { name: 'shop', namespace: 'host' })
  expect(onHost && `${onHost.namespace}/${onHost.name}`).toBe(expected)
})

test.each(identityMethods)('$title trusts the name on the host', ({ buildSteps }) => {
  const texts = buildSteps({ namespace: 'outer', name: 'translated' }, { namespace: 'web', name: 'app' })
  expect(texts.map(({ textToCopy }) => textToCopy).join('\n')).toMatch(/outer[^]{1,30}translated/)
})
