import { isDeepStrictEqual } from 'node:util'
import type { State } from '../../judge.ts'
import { lastLines } from '../../terminal.ts'
import { followBlocks } from '../../user.ts'
import { expectRestored } from '../actions.ts'
import { expectNoLeftovers } from '../ctrl-c.ts'
import type { RebuildStage } from './change.ts'
import {
  hasScheduledControlPlane,
  isBackupSuspended,
  listEtcdClaims,
  listEtcdVolumeNames,
  listLockParts,
  listVersions,
  listVolumes,
  waitForEtcd,
} from './observations.ts'

/** The calls after which Ctrl-C is pressed, as patterns for `grep -E`. The first match counts. */
const callPatterns = {
  'the lock': '^kubectl patch deployment/.*/metadata/generation',
  'a snapshot': '^etcdctl snapshot save',
  'the record of the snapshot': '^kubectl patch deployment/.*[.]db"',
  'the deletion of etcd': '^kubectl delete statefulset/.*--cascade',
  'the deletion of a claim': '^kubectl delete pvc/',
  'the upgrade': '^helm upgrade .*--history-max',
  'the restore of a member': 'mv restored member',
  'the reservation of a volume': '^kubectl patch pv .*/spec/claimRef/uid',
  'the rollback': '^helm rollback',
  'the unlock': '"remove","path":"/spec/template/spec/schedulingGates"',
}
export type Call = keyof typeof callPatterns
type Script = keyof RebuildStage['blocks']

/** Pastes a script, and presses Ctrl-C after the call. */
export async function interrupt(stage: RebuildStage, script: Script, call: Call, state: State) {
  const { interrupter, terminal, blocks } = stage
  const paste = () => followBlocks(terminal, blocks[script])
  if ((await interrupter.interruptAfter(1, paste, callPatterns[call])) === '')
    throw new Error(`the script ended before ${call}: ${lastLines(terminal.lastOutput())}`)
  const when = `after Ctrl-C at ${call}`
  expectNoLeftovers(stage, when)
  await expectSafePause(stage, when, state)
}

/** While the user hesitates, etcd starts, and no control plane may see other data. */
export async function expectSafePause(stage: RebuildStage, when: string, state: State): Promise<void> {
  await waitForEtcd(stage)
  // A control plane that was never stopped sees the current data, too.
  if (await hasScheduledControlPlane(stage)) await stage.judge.startControlPlane()
  stage.judge.expectStarts(when, state)
  await expectOldVolumesKept(stage, when)
}

async function expectOldVolumesKept(stage: RebuildStage, when: string): Promise<void> {
  const kept = (await listVolumes(stage)).filter(
    ({ spec, status }) => status.phase === 'Bound' || spec.persistentVolumeReclaimPolicy === 'Retain',
  )
  const lost = stage.oldVolumes.find((name) => !kept.some(({ metadata }) => metadata.name === name))
  if (lost) throw new Error(`${when}, the old volume ${lost} is not retained`)
}

export async function expectSuspended(stage: RebuildStage, when: string): Promise<void> {
  if (!(await isBackupSuspended(stage))) throw new Error(`${when}, the backup job is not suspended`)
}

async function expectFinished(stage: RebuildStage, when: string, values: object): Promise<void> {
  const { release } = stage
  const deployed: unknown = JSON.parse(await release.helm('get', 'values', release.name, '--output=json'))
  if (!isDeepStrictEqual(deployed, values)) throw new Error(`${when}, Helm has the wrong values`)
  const left = await listLockParts(stage)
  if (left.length > 0) throw new Error(`${when}, the control plane still has ${left.join(', ')}`)
  const replicas = await release.kubectl(
    'get',
    'deployment',
    release.name,
    '--output=jsonpath={.spec.replicas}',
  )
  if (replicas !== '3') throw new Error(`${when}, the control plane has ${replicas} replicas`)
  if (await isBackupSuspended(stage)) throw new Error(`${when}, the backup job is still suspended`)
  await expectOldVolumesKept(stage, when)
  expectNoLeftovers(stage, when)
}

export async function expectOnNewVolumes(stage: RebuildStage, when: string): Promise<void> {
  const classes = (await listEtcdClaims(stage)).map(({ spec }) => spec.storageClassName)
  if (classes.length !== stage.to.members || classes.some((name) => name !== stage.newClass))
    throw new Error(`${when}, the claims of etcd have the classes ${classes.join(', ')}`)
  await expectFinished(stage, when, stage.to.values)
}

export async function expectOnOldVolumes(stage: RebuildStage, when: string): Promise<void> {
  const volumes = await listEtcdVolumeNames(stage)
  if (!isDeepStrictEqual(volumes, stage.oldVolumes))
    throw new Error(`${when}, etcd has the volumes ${volumes.join(', ')} instead of its old ones`)
  await expectFinished(stage, when, stage.from.values)
}

export async function rebuild(stage: RebuildStage, when: string, state: State): Promise<void> {
  const outcome = await followBlocks(stage.terminal, stage.blocks.rebuild)
  stage.store.size = stage.to.members
  await expectRestored(stage, when, state, outcome)
  await expectOnNewVolumes(stage, when)
}

export async function goBack(stage: RebuildStage, when: string, state: State): Promise<void> {
  await expectRestored(stage, when, state, await followBlocks(stage.terminal, stage.blocks.wayBack))
  await expectOnOldVolumes(stage, when)
}

/** After a finished rebuild, both scripts must refuse: the snapshot and the old volumes are out of date. */
export async function expectRefusals(stage: RebuildStage): Promise<void> {
  const { judge, terminal, blocks } = stage
  const state = await judge.change('after the rebuild')
  const before = await listVersions(stage)
  for (const [when, pasted, reason] of [
    ['after a second rebuild', blocks.rebuild, /Stopped: .*has finished/],
    ['after a late way back', blocks.wayBack, /Stopped: no rebuild is unfinished/],
  ] as const) {
    const { failure } = await followBlocks(terminal, pasted)
    if (!failure || !reason.test(terminal.lastOutput()))
      throw new Error(`${when}, the refusal is missing (${failure ?? 'exit code 0'})`)
    const now = await listVersions(stage)
    const changed = [...before, ...now].filter((line) => !before.includes(line) || !now.includes(line))
    if (changed.length > 0) throw new Error(`${when}, these have changed: ${changed.join(', ')}`)
    await judge.expectData(when, state)
    judge.expectStarts(when, state)
  }
}
