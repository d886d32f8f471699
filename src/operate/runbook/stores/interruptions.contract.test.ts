import { existsSync } from 'node:fs'
import { beforeEach, describe, expect, test } from 'vitest'
import { sampleOf } from '../../../testing/test-depth.setup.ts'
import { scratchMachine, type Texts } from '../../../core/text/shell/scratch-machine.setup.ts'
import { chaptersOf, storePrograms } from './stand-ins.fixture.ts'

// Presses Ctrl-C after each call of a block, and runs the block again. These blocks need the vCluster CLI, a
// storage driver or another machine, so `npm run test:rehearsal` cannot run them.

/**
 * A control plane whose state is in files. `served` gets the content of `store` whenever a pod starts, and
 * `faults` lists what has cost data. A pod that is scaled down keeps running until a command waits for it,
 * and none starts while there is a `gate`.
 */
const controlPlane = `
  for name_ in replicas paused restoring mark gate; do read -r "$name_" < "$name_" || :; done
  start() {
    printf 1 > replicas
    [ -z "$gate" ] || return 0
    read -r data_ < store || :
    [ -s pod ] || printf "$data_" > served
    case $data_ in old | backup) ;; *) echo 'started on incomplete data' >> faults ;; esac
    printf running > pod
  }
  overwrite() {
    [ ! -s pod ] || echo 'written beneath a running pod' >> faults
    printf "$1" > store
  }`

const kubectl = `${controlPlane}
  case "$*" in
    scale*--replicas=0*) printf 0 > replicas ;;
    scale*) start ;;
    'wait pod --for=delete --selector=app=vcluster,'*) [ "$replicas" = 0 ] && printf '' > pod ;;
    'get pod '*nodeName!=*) [ "$replicas$gate" = 1 ] || printf '' > pod; real cat pod ;;
    patch*'"$patch":"delete"'*) printf '' > gate ;;
    patch*schedulingGates*) printf vcluster-wizard/restore > gate ;;
    'delete pod --selector=app=vcluster-snapshot '*) printf '' > restore-pod ;;
    annotate*loft.sh/paused*) option loft.sh/paused "$@" > paused ;;
    annotate*) option vcluster-wizard/restoring "$@" > mark ;;
    get*stopped-by*) echo "$run" ;;
    'get statefulset/shop '*readyReplicas*) echo "$([ ! -s pod ] || echo 1),$mark,$gate" ;;
    'get statefulset/shop '*annotations*) echo "$replicas,$mark,$gate" ;;
    'get statefulset/shop '*schedulingGates*) echo "$gate" ;;
    'get statefulset/shop '*) echo "$replicas" ;;
    'get secret/'*) echo 'PRIVATE KEY' ;;
    'delete pvc/'*) overwrite '' ;;
    create*) case $(real cat) in *dataSource*) overwrite backup ;; esac ;;
    drain*) printf yes > cordoned ;;
    uncordon*) printf '' > cordoned ;;
  esac`

/**
 * `vcluster restore` as observed with 0.36.1: its annotation outlives Ctrl-C, and it then stops nothing. From
 * the source: its pod may outlive it, and before 0.34 it finds a stopped cluster only if that is paused.
 */
const vcluster = `${controlPlane}
  case "$CHART $replicas$paused" in 0.2?' 0' | '0.33 0') return 1 ;; esac
  case "$1 $2 $*" in
    'snapshot get '*--standalone*) [ -s pod ] && echo Completed ;;
    'snapshot get '*) echo Completed ;;
    snapshot*docker*) printf data > "$4"; checkpoint; echo data | real gzip > "$4" ;;
    restore*--standalone*) printf '' > pod; overwrite half; checkpoint; overwrite backup; start ;;
    restore*docker*) printf backup > second ;;
    restore*)
      if [ -z "$paused$restoring" ]; then printf true > restoring; printf 0 > replicas; checkpoint; printf '' > pod; fi
      [ ! -s restore-pod ] || echo 'two restores at once' >> faults
      printf running > restore-pod; overwrite half; checkpoint; overwrite backup
      printf '' > restore-pod; printf '' > restoring; start; echo Successfully restored snapshot ;;
  esac`

const programs = {
  ...storePrograms,
  kubectl,
  vcluster,
  mktemp: 'real mktemp "$@"',
  systemctl: '[ -s pod ]',
}
const blank = Object.fromEntries(
  'faults paused restoring restore-pod mark gate cordoned'.split(' ').map((name) => [name, '']),
)
const running = {
  FILE: '',
  ...blank,
  store: 'old',
  served: 'old',
  pod: 'running',
  replicas: '1',
}
const standalone = { cluster: { tool: 'standalone' } } as const
const docker = { cluster: { tool: 'docker' } } as const
const argoCd = { cluster: { tool: 'argo-cd' } } as const

/** The blocks of a chapter, without those that pause and resume Argo CD. */
async function scriptOf(id: string, ...sample: Parameters<typeof chaptersOf>): Promise<string> {
  const { commands } = (await chaptersOf(...sample)).chapter(id)
  return commands.filter((text) => !/argo|kubectl apply/.test(text)).join('\n')
}

const deployment = 'kubectl scale statefulset/shop --replicas=1'
const shells = ['/bin/zsh', '/bin/bash']

describe.each(shells)('in %s', (shell) => {
  beforeEach(({ skip }) => skip(!existsSync(shell), `${shell} is not installed`))

  /** Yields a new machine for each checkpoint of the script, on which Ctrl-C has been pressed there. */
  function* interrupt(script: string, variables: Texts = {}) {
    let count = 0
    for (; ; count++) {
      const machine = scratchMachine(running, programs)
      const run = (more: Texts = {}, text = script) =>
        machine.run(text, { CHART: '', ...variables, ...more }, shell)
      const { err, calls } = run({ CTRL_C_AT: String(count + 1) })
      if (!err.includes('Ctrl-C')) break
      yield { ...machine, run, point: `Ctrl-C at checkpoint ${count + 1}:\n${calls.join('\n')}` }
    }
    expect(count).toBeGreaterThan(1)
  }

  test.each(
    sampleOf(
      [
        ['embedded SQLite', '0.36', {}],
        ['embedded SQLite', '0.33', {}],
        ['embedded SQLite', '0.29', {}],
        ['embedded etcd', '0.36', {}],
        ['embedded SQLite', '0.36', argoCd],
      ] as const,
      4,
      shells.indexOf(shell),
    ),
  )(
    'a restore of %s on %s is marked while its data is incomplete, and works again after a deployment %j',
    async (store, CHART, patch) => {
      for (const { files, run, point } of interrupt(await scriptOf('restore', store, CHART, patch), {
        CHART,
      })) {
        const { store: left = '', mark, replicas } = files()
        const isSafe = ['old', 'backup'].includes(left) || (mark === 'true' && replicas === '0')
        expect(isSafe, `after ${point}`).toBe(true)
        run({}, deployment)
        expect([run().ok, files()], `after ${point}`).toEqual([
          true,
          { ...running, store: 'backup', served: 'backup' },
        ])
      }
    },
  )

  test('a restore stops a control plane that was started after an interrupted one', async () => {
    const machine = scratchMachine({ ...running, restoring: 'true' }, programs)
    machine.run(await scriptOf('restore', {}), { CHART: '' }, shell)
    expect(machine.files()).toMatchObject({ faults: '', served: 'backup' })
  })

  test.each([
    ['Standalone', standalone, { store: 'backup', served: 'backup' }],
    ['Docker', docker, { second: 'backup' }],
  ])('a restore of %s works again', async (_, patch, restored) => {
    const script = (await scriptOf('restore', {}, '0.36', patch)).replace("BACKUP='NAME'", "BACKUP='FILE'")
    for (const { files, run, point } of interrupt(script))
      expect([run().ok, files()], `after ${point}`).toEqual([true, { ...running, ...restored }])
  })

  test.each(
    sampleOf(
      [
        ['external etcd', '0.36', {}],
        ['embedded SQLite', '0.36', {}],
        ['embedded SQLite', '0.36', argoCd],
        ['embedded SQLite', '0.29', {}],
        ['embedded SQLite', '0.36', docker],
        ['embedded SQLite', '0.36', standalone],
      ] as const,
      4,
      shells.indexOf(shell),
    ),
  )(
    'a backup of %s on %s leaves no key and no partial file, and works again %j',
    async (store, CHART, patch) => {
      for (const { files, run, point } of interrupt(await scriptOf('back-up', store, CHART, patch), {
        CHART,
      })) {
        const { replicas, ...others } = files()
        const isLeftOver = (name: string) =>
          !(name in running) && !/vcluster-backups\/shop-\d+-\d+\./.test(name)
        expect([replicas, Object.keys(others).filter(isLeftOver)], `after ${point}`).toEqual(['1', []])
        expect(run({ NOW: '20270110-030001' }).out, `after ${point}`).toMatch(/^Backup: .*030001/m)
        expect(files(), `after ${point}`).toMatchObject(running)
      }
    },
  )

  test('a drain opens its node again', async () => {
    const { commands } = (await chaptersOf('deployed etcd')).chapter('fail-over')
    const machine = scratchMachine(running, programs)
    const drain = commands.find((text) => text.includes('kubectl drain')) ?? ''
    const { err } = machine.run(drain, { node: 'n1', CTRL_C_AT: '1' }, shell)
    expect([err, machine.files()]).toEqual([expect.stringContaining('Ctrl-C'), running])
  })
})
