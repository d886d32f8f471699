import { expect, test } from 'vitest'
import { scratchMachine } from '../../core/text/shell/scratch-machine.setup.ts'
import { buildDataRestoreBlocks } from './back-up.ts'
import { runbookCase } from './runbook-case.fixture.ts'
import { buildRunbook } from './runbook.ts'
import { chaptersOf, commandsIn, factsOf, storePrograms } from './stores/stand-ins.fixture.ts'

/** Both host clusters have the release. */
const kubectl =
  'case $1 in config) [ -n "$CURRENT" ] && echo "$CURRENT" ;; get) echo statefulset/shop ;; esac'
const programs = { ...storePrograms, kubectl, helm: ':', flux: ':' }
const needsHost =
  /helm uninstall|vcluster (?:delete|restore)|flux delete|delete pvc|--replicas=0|wait pod --for=delete/

test.each([
  ['embedded SQLite', 'helm'],
  ['embedded SQLite', 'vcluster'],
  ['embedded SQLite', 'argo-cd'],
  ['deployed etcd', 'flux'],
  ['external etcd', 'helm'],
] as const)('%s with %s is restored and removed only in the chosen context', async (store, tool) => {
  const { chapter } = await chaptersOf(store, '0.36', { cluster: { tool } })
  for (const { all } of [chapter('restore'), chapter('remove')]) {
    const asked = all.indexOf("HOST_CONTEXT='CONTEXT'")
    expect([asked >= 0, needsHost.test(all.slice(0, asked).join())]).toEqual([true, false])
    for (const text of all.filter((block) => needsHost.test(block))) {
      const run = (HOST_CONTEXT: string, CURRENT: string) =>
        scratchMachine({}, programs).run(text, { HOST_CONTEXT, CURRENT, BACKUP: 'NAME', ARCHIVE: 'FILE' })
      expect(run('prod', 'prod').err).not.toContain('HOST_CONTEXT')
      for (const { ok, err, calls } of [run('prod', 'staging'), run('', '')]) {
        expect([ok, err]).toEqual([false, expect.stringContaining('HOST_CONTEXT')])
        expect(calls.filter((call) => !/^kubectl (?:get|config) /.test(call))).toEqual([])
      }
    }
  }
})

test.each([
  ['embedded SQLite', '0.36', 'helm'],
  ['embedded SQLite', '0.22', 'vcluster'],
  ['embedded SQLite', '0.30', 'argo-cd'],
  ['deployed etcd', '0.36', 'flux'],
  ['external etcd', '0.36', 'helm'],
] as const)('%s on %s with %s: each call after the check names the context', async (store, chart, tool) => {
  const { chapter } = await chaptersOf(store, chart, { cluster: { tool } })
  const scripts = ['restore', 'lost-namespace', 'remove']
    .flatMap((id) => chapter(id).all)
    .flatMap((text) => text.split('the one in HOST_CONTEXT.').slice(1))
  const calls = scripts
    .flatMap((script) =>
      script
        .replaceAll(/\\\n/g, '')
        .replaceAll(/(?<!trap )'[^'\n]*'/g, '')
        .split(/(?=\b(?:kubectl|helm|vcluster|flux) [a-z])/)
        .slice(1),
    )
    .map((call) => call.split(/\n| -- | > /)[0] ?? '')
  expect(calls.length).toBeGreaterThan(10)
  expect(calls.filter((call) => !/ --(?:kube-)?context="\$HOST_CONTEXT"/.test(call))).toEqual([])
})

test('no other chapter asks for the context, and neither do commands that name theirs', async () => {
  const asking = buildRunbook(await runbookCase('0.36', {})).sections.filter(({ blocks }) =>
    commandsIn(blocks).join().includes('HOST_CONTEXT'),
  )
  expect(asking.map(({ id }) => id)).toEqual(['restore', 'lost-namespace', 'remove'])
  expect(
    commandsIn(buildDataRestoreBlocks({ ...(await factsOf({})), context: 'prod' })).join(),
  ).not.toContain('HOST_CONTEXT')
})

test('a release whose installation has created only a Service can be removed', async () => {
  const uninstall =
    (await chaptersOf({})).chapter('remove').all.find((text) => text.includes('helm uninstall')) ?? ''
  const onlyService = 'case "$1 ,$2," in config*) echo CONTEXT ;; *,svc,*) echo service/shop ;; esac'
  expect(scratchMachine({}, { kubectl: onlyService, helm: ':' }).run(uninstall).calls.at(-1)).toMatch(
    /^helm uninstall/,
  )
})
