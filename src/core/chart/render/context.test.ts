import { expect, it } from 'vitest'
import type { Json } from '../../text/json.ts'
import { openTestChart } from '../open-chart.fixture.ts'

const contextWith = async (own: Json) => (await openTestChart({ own })).context

it.each<[Json, Json | undefined]>([
  [{ a: { b: false } }, false],
  [{ a: { b: null } }, undefined],
  [{ a: {} }, undefined],
])('reads a.b of %j as %j', async (own, expected) =>
  expect((await contextWith(own)).getValue('own.a.b')).toBe(expected),
)

it.each<[Json, string]>([
  [{}, 'nil pointer evaluating interface {}.b'],
  [{ a: null }, 'nil pointer evaluating interface {}.b'],
  [{ a: 'text' }, "can't evaluate field b in type interface {}"],
  [{ a: [] }, "can't evaluate field b in type interface {}"],
])('fails like Go to read a.b of %j, and names the parent', async (own, message) => {
  const context = await contextWith(own)
  expect(() => context.getValue('own.a.b')).toThrow(
    expect.objectContaining({ kind: 'render', message, valuesPath: ['own', 'a'] }),
  )
})

it('finds no inherited property among the values or the named templates', async () => {
  const context = await contextWith({})
  expect([context.getValue('own.constructor'), context.includeTemplate('constructor')]).toEqual([
    undefined,
    undefined,
  ])
})

it('shows written and shared values to later templates, and keeps the earlier values intact', async () => {
  const context = await contextWith({ a: 1 })
  const before = context.values
  context.setValue('own.b.c', 2)
  expect([before['own'], context.getValue('own')]).toEqual([{ a: 1 }, { a: 1, b: { c: 2 } }])
  context.replaceValues({ own: 3 })
  expect(context.getValue('own')).toBe(3)
})
