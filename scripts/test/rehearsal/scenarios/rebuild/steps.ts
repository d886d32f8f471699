import { isDeepStrictEqual } from 'node:util'
import type { State } from '../../judge.ts'
import { lastLines } from '../../terminal.ts'
import { followBlocks } from '../../user.ts'
import { expectRestored } from '../actions.ts'
import { expectNoLeftovers } from '../ctrl-c.ts'
import type { RebuildStage, Side } from './change.ts'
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
  'the creation of etcd': '^kubectl apply',
  'the restore of a member': 'mv restored member',
  'the reservation of a volume': '^kubectl patch pv .*/spec/claimRef/uid',
  'the unlock': '"remove","path":"/spec/template/spec/schedulingGates"',
}
export type Call = keyof typeof callPatterns
type Script = 'rebuild' | 'wayBack'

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

async function expectFinished(stage: RebuildStage, when: string, side: Side): Promise<void> {
  const { release } = stage
  if (stage.installer === 'helm') {
    const deployed: unknown = JSON.parse(await release.helm('get', 'values', release.name, '--output=json'))
    if (!isDeepStrictEqual(deployed, side.values)) throw new Error(`${when}, Helm has the wrong values`)
  }
  const left = await listLockParts(stage)
  if (left.length > 0) throw new Error(`${when}, the control plane still has ${left.join(', ')}`)
  const replicas = await release.kubectl(
    'get',
    'deployment',
    release.name,
    '--output=jsonpath={.spec.replicas}',
  )
  if (replicas !== String(side.replicas))
    throw new Error(`${when}, the control plane has ${replicas} replicas`)
  if (await isBackupSuspended(stage)) throw new Error(`${when}, the backup job is still suspended`)
  await expectOldVolumesKept(stage, when)
  expectNoLeftovers(stage, when)
}

export async function expectOnNewVolumes(stage: RebuildStage, when: string): Promise<void> {
  const classes = (await listEtcdClaims(stage)).map(({ spec }) => spec.storageClassName)
  if (classes.length !== stage.to.members || classes.some((name) => name !== stage.newClass))
    throw new Error(`${when}, the claims of etcd have the classes ${classes.join(', ')}`)
  // The script creates, stops and starts it.
  const generation = await stage.release.kubectl(
    'get',
    'statefulsets',
    '--output=jsonpath={..metadata.generation}',
  )
  if (generation !== '3')
    throw new Error(`${when}, the deployment has changed etcd (generation ${generation})`)
  await expectFinished(stage, when, stage.to)
}

export async function expectOnOldVolumes(stage: RebuildStage, when: string): Promise<void> {
  const volumes = await listEtcdVolumeNames(stage)
  if (!isDeepStrictEqual(volumes, stage.oldVolumes))
    throw new Error(`${when}, etcd has the volumes ${volumes.join(', ')} instead of its old ones`)
  await expectFinished(stage, when, stage.from)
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

/** Pastes blocks that must fail for a reason. */
export async function expectStop(
  { terminal }: RebuildStage,
  blocks: readonly string[],
  reason: RegExp,
): Promise<void> {
  const { failure } = await followBlocks(terminal, blocks)
  if (!failure || !reason.test(terminal.lastOutput()))
    throw new Error(`the refusal ${reason} is missing (${failure ?? 'exit code 0'})`)
}

export async function expectRefusal(
  stage: RebuildStage,
  blocks: readonly string[],
  reason: RegExp,
): Promise<void> {
  const before = await listVersions(stage)
  await expectStop(stage, blocks, reason)
  const now = await listVersions(stage)
  const changed = [...before, ...now].filter((line) => !before.includes(line) || !now.includes(line))
  if (changed.length > 0)
    throw new Error(`despite the refusal ${reason}, these have changed: ${changed.join(', ')}`)
}

/** After a finished rebuild, both scripts must refuse: the snapshot and the old volumes are out of date. */
export async function expectRefusals(stage: RebuildStage): Promise<void> {
  const { judge, blocks } = stage
  const state = await judge.change('after the rebuild')
  await expectRefusal(stage, blocks.rebuild, /Stopped: .*has finished/)
  await expectRefusal(stage, blocks.wayBack, /Stopped: (?:no rebuild is unfinished|the rebuild has finished)/)
  const when = 'after a second rebuild and a late way back'
  await judge.expectData(when, state)
  judge.expectStarts(when, state)
}
