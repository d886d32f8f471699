import { expect, test } from 'vitest'
import { scratchMachine, type Texts } from '../../../core/text/shell/scratch-machine.setup.ts'
import { chaptersOf, withBackupJob } from './stand-ins.fixture.ts'

const programs = {
  gzip: 'test -z "${DAMAGED:-}"',
  tar: 'echo "${KEYS-/vcluster/mappings/pod}"',
  wc: 'echo 102400',
  df: 'echo Filesystem; echo "disk 9 9 ${FREE-301} 1% /data"',
  vcluster: 'real cp data/restore.tar.gz data/store; echo "${RESULT-Successfully restored snapshot}"',
  kubectl: `
    case "$*" in
      config*) echo CONTEXT ;;
      'get sts,'*) echo pod/shop-0 ;;
      get*stopped-by*) echo "$run" ;;
      'get statefulset/'*) echo "\${STATE-1,,}" ;;
      *..deletionTimestamp*) echo "\${DELETED-}" ;;
      'get pvc/'*) echo "\${CLAIM-Bound}" ;;
      'wait pod/shop-restore '*) test -z "\${NO_IMAGE:-}" ;;
      exec*--stdin*) real cat > data/restore.tar.gz ;;
      exec*) while [ "$1" != -- ]; do shift; done; shift; "$@" ;;
      create*) real cat ;;
    esac`,
}
const values = withBackupJob(
  { store: 'sqlite' },
  { controlPlane: { advanced: { defaultImageRegistry: 'mirror.example' } } },
)

async function restore(variables: Texts) {
  // Argo CD keeps no record of Helm, which this restore must not need.
  const { chapter } = await chaptersOf(values, '0.36', { cluster: { tool: 'argo-cd' } })
  const machine = scratchMachine({ file: 'backup', 'data/store': 'current' }, programs)
  const run = machine.run(chapter('restore-scheduled').scriptOf('Replace all'), {
    BACKUP: 'file',
    ...variables,
  })
  const calls = run.calls.filter((call) => !call.includes('--dry-run')).join('\n')
  return {
    ...run,
    calls,
    replicas: calls.match(/(?<=--replicas=)\d/g)?.join() ?? '',
    volume: machine.files('data'),
  }
}

test('the checked file is restored with an image from the mirror, and then removed', async () => {
  const { ok, calls, replicas, volume } = await restore({})
  expect([ok, replicas, volume]).toEqual([true, '0,1', { store: 'backup' }])
  expect(calls).toContain('--image=mirror.example/library/busybox:')
})

test('a lost claim is created only after the control plane has stopped', async () => {
  const { ok, calls, out } = await restore({ CLAIM: '' })
  expect([ok, calls.match(/get pod .*nodeName|create --|run shop/g)]).toEqual([
    true,
    [expect.stringContaining('get pod'), 'create --', 'run shop'],
  ])
  expect(out).toContain('"name":"data-shop-0","labels":{"app":"vcluster","release":"shop"}')
})

test.each<[Texts, advice: string, replicas: string]>([
  [{ DAMAGED: 'yes' }, 'Download it again', ''],
  [{ KEYS: '' }, 'Choose another one', ''],
  [{ FREE: '300' }, 'Expand its claim', '0,1'],
  [{ NO_IMAGE: 'yes' }, 'Provide its image', '0,1'],
  [{ NO_IMAGE: 'yes', STATE: '1,true,' }, 'Provide its image', '0'],
  [{ NO_IMAGE: 'yes', STATE: ',,' }, 'Provide its image', '0'],
  [{ NO_IMAGE: 'yes', DELETED: '2027-01-01T00:00:00Z' }, 'Provide its image', '0'],
  [{ NO_IMAGE: 'yes', CLAIM: '' }, 'Provide its image', '0'],
])('%j changes no data, says "%s", and scales to "%s"', async (variables, advice, replicas) => {
  const result = await restore(variables)
  expect([result.ok, result.replicas, result.volume]).toEqual([false, replicas, { store: 'current' }])
  expect(result.err).toContain(advice)
})

test('the control plane stays stopped once the restore has touched the data', async () => {
  expect(await restore({ RESULT: 'Restored 100 keys' })).toMatchObject({ ok: false, replicas: '0,0' })
})
