import { describe, expect, it, test } from 'vitest'
import { z } from 'zod'
import { rules } from '../../core/derive.ts'
import { fileRules } from './documented-rules.ts'
import { tryRun } from '../try-run.fixture.ts'

/** Rules about the file instead of its values. */
const ofFiles = Object.values(fileRules).map(({ id }) => id)

const summary = z.strictObject({
  id: z.string(),
  severity: z.array(z.enum(['error', 'warning', 'info'])).min(1),
  versions: z.string().regex(/^(all|0\.\d\d( to 0\.\d\d)?)$/),
  title: z.string(),
  fix: z.array(z.enum(['safe', 'confirm'])),
})

describe('rules', { timeout: 60_000 }, () => {
  it('lists all rules of lint by id', async () => {
    const { code, out } = await tryRun(['rules', '-o', 'json'])
    const list = z.array(summary).parse(JSON.parse(out))
    expect(code).toBe(0)
    expect(list.map(({ id }) => id)).toEqual([...rules.map(({ id }) => id), ...ofFiles].toSorted())
    expect(list.find(({ id }) => id === 'etcd-replicas-even')).toMatchObject({
      fix: ['confirm'],
      versions: 'all',
    })
    expect(list.find(({ id }) => id === 'tlsroute-version')).toMatchObject({ versions: '0.20 to 0.33' })
  })

  it('prints a table by default', async () => {
    const { out } = await tryRun(['rules'])
    expect(out).toMatch(/^ha-sqlite-replicas +error +all +confirm +SQLite allows one replica$/m)
    expect(out.trimEnd().split('\n')).toHaveLength(rules.length + ofFiles.length)
  })

  test.each([
    [['-o', 'xml'], '"xml"'],
    [['pdb'], 'Unexpected argument'],
  ])('rejects %j', async (args, message) => {
    const { code, err } = await tryRun(['rules', ...args])
    expect(code).toBe(2)
    expect(err).toContain(message)
  })
})

describe('explain', { timeout: 60_000 }, () => {
  test.each(rules.map(({ id }) => id).filter((_, index) => index % 20 === 0))('explains %s', async (id) => {
    const { code, out } = await tryRun(['explain', id])
    const rule = rules.find((candidate) => candidate.id === id)
    expect(code).toBe(0)
    for (const text of [rule?.title, id, rule?.why, ...(rule?.docs ?? [])]) expect(out).toContain(text)
  })

  test.each([
    ['ha-sqlite-replicas', '\n  controlPlane:\n    statefulSet:\n'],
    ['version-eol', '# chart: 0.24\n'],
    ['release-name-loft', '# release name: loft\n'],
    ['etcd-replicas-changed', '# deployed now: chart 0.36, values\n  #   controlPlane:\n'],
    ['values-unreadable', 'Severity: error\n'],
    ['coredns-single', ' docs/rules.md#coredns-single '],
  ])('shows for %s: %j', async (id, text) => {
    expect((await tryRun(['explain', id])).out).toContain(text)
  })

  test.each([
    [[], 'no rule, setting or words given'],
    [['pdb-both', 'pdb-missing'], 'one rule at a time'],
    [['ha-sqlite-replica'], 'ha-sqlite-replicas'],
    [['pdb-'], 'pdb-both'],
    [['constructor-of-all-things'], '"constructor-of-all-things"\n'],
    [['--all'], 'Unknown option'],
  ])('rejects %j', async (args, message) => {
    const { code, out, err } = await tryRun(['explain', ...args])
    expect({ code, out }).toEqual({ code: 2, out: '' })
    expect(err).toContain(message)
  })
})
