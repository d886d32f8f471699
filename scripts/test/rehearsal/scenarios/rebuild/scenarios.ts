import type { Scenario } from '../../stage.ts'
import { type Etcd, memberName } from '../../stores/etcd.ts'
import { followBlocks } from '../../user.ts'
import { startMembers } from '../etcd-faults.ts'
import { defineScenario, type RebuildStage } from './change.ts'
import {
  type Call,
  expectOnOldVolumes,
  expectRefusal,
  expectRefusals,
  expectSafePause,
  expectStop,
  expectSuspended,
  goBack,
  interrupt,
  rebuild,
} from './steps.ts'

// A rebuild takes too long for Ctrl-C after every change, so bash and zsh each get some of them.

async function rebuildTwice(stage: RebuildStage): Promise<void> {
  await rebuild(stage, 'after the rebuild', await stage.judge.change('before the rebuild'))
  await expectRefusals(stage)
}

async function repeatUntilDone(stage: RebuildStage): Promise<void> {
  const { judge } = stage
  await interrupt(stage, 'rebuild', 'the lock', await judge.change('before the trial snapshot'))
  // The control plane still runs, so the trial snapshot must not be the one that is restored.
  const state = await judge.change('after the lock')
  for (const call of ['a snapshot', 'the creation of etcd', 'the restore of a member'] as const)
    await interrupt(stage, 'rebuild', call, state)
  await rebuild(stage, 'after 4 interruptions and a last run', state)
}

async function repeatUntilUnlocked(stage: RebuildStage): Promise<void> {
  const { judge } = stage
  const state = await judge.change('before the rebuild')
  const calls = ['the record of the snapshot', 'the deletion of etcd', 'the deletion of a claim'] as const
  for (const call of [...calls, 'the unlock'] as const) await interrupt(stage, 'rebuild', call, state)
  // Only the deployment is left.
  await rebuild(stage, 'after Ctrl-C at the unlock and a last run', state)
  await expectRefusals(stage)
}

/** Each round has a call of the rebuild, and then those at which the way back is interrupted. */
async function goBackInRounds(stage: RebuildStage, ...rounds: (readonly [Call, ...Call[]])[]): Promise<void> {
  for (const [call, ...callsOfWayBack] of rounds) {
    const state = await stage.judge.change(`before ${call}`)
    await interrupt(stage, 'rebuild', call, state)
    for (const later of callsOfWayBack) await interrupt(stage, 'wayBack', later, state)
    await goBack(stage, `after Ctrl-C at ${call} and the way back`, state)
  }
}

/** Without the old claim, the upgrade starts an empty etcd, and gives the control plane its replicas. */
async function upgradeInBetween(stage: RebuildStage): Promise<void> {
  const { judge, release, from } = stage
  const state = await judge.change('before the rebuild')
  await interrupt(stage, 'rebuild', 'the deletion of a claim', state)
  await release.helm('upgrade', release.name, ...from.helmArguments)
  const when = 'after an upgrade with the old values'
  await expectSafePause(stage, when, state)
  await expectSuspended(stage, when)
  await rebuild(stage, `${when} and a second run`, state)
}

async function goBackWithoutMember(stage: RebuildStage): Promise<void> {
  const { judge, release, kubelet, terminal, blocks } = stage
  const state = await judge.change('before the rebuild')
  await interrupt(stage, 'rebuild', 'the creation of etcd', state)
  await expectSuspended(stage, 'after Ctrl-C at the creation of etcd')
  // The script asks this member first.
  kubelet.heldDown.add(memberName(release, 0))
  const { failure } = await followBlocks(terminal, blocks.wayBack)
  if (failure) throw new Error(`the way back without member 0 failed with ${failure}`)
  const when = 'after the way back without member 0'
  if (judge.expectStarts(when, state) === 0) throw new Error(`${when}, the control plane was not restarted`)
  await expectOnOldVolumes(stage, when)
  startMembers(stage)
  await judge.expectRunning(when)
  await judge.expectData(when, state)
}

async function goBackAfterNewValues(stage: RebuildStage): Promise<void> {
  const { judge, release, from, to } = stage
  const state = await judge.change('before the rebuild')
  await interrupt(stage, 'rebuild', 'the restore of a member', state)
  await release.helm('upgrade', release.name, ...to.helmArguments)
  await expectStop(stage, stage.blocks.wayBack, /Stopped: .*Deploy the old ones/)
  await release.helm('upgrade', release.name, ...from.helmArguments)
  await goBack(stage, 'after upgrades with the new and the old values, and the way back', state)
}

async function goBackToChangedData(stage: RebuildStage): Promise<void> {
  const { judge, terminal } = stage
  const state = await judge.change('before the rebuild')
  await interrupt(stage, 'rebuild', 'the record of the snapshot', state)
  await judge.change('behind the lock')
  await expectStop(stage, stage.blocks.wayBack, /Stopped: .*stays locked/)
  await terminal.paste(/^RESTORE_SNAPSHOT=.*/m.exec(terminal.lastOutput())?.[0] ?? 'false')
  await goBack(stage, 'after the way back with the final snapshot', state)
}

/** Only a real API server shows whether these checks understand its answers. */
async function refuseBeforeLock(stage: RebuildStage): Promise<void> {
  const { judge, release, blocks } = stage
  const etcd = `statefulset/${release.name}-etcd`
  const setQuota = async (claims: number) => {
    await release.kubectl('delete', 'quota', 'claims', '--ignore-not-found')
    await release.kubectl('create', 'quota', 'claims', `--hard=persistentvolumeclaims=${claims}`)
    await release.kubectl('wait', 'quota/claims', '--for=jsonpath={.status.used.persistentvolumeclaims}=3')
  }
  await setQuota(2)
  await expectRefusal(stage, blocks.rebuild, /way-back.*exceeded quota/)
  await setQuota(3)
  const setPolicy = (whenScaled: string) => {
    const patch = { spec: { persistentVolumeClaimRetentionPolicy: { whenScaled } } }
    return release.kubectl('patch', etcd, `--patch=${JSON.stringify(patch)}`)
  }
  await setPolicy('Delete')
  await expectStop(stage, blocks.rebuild, /Stopped: etcd differs/)
  await setPolicy('Retain')
  await rebuild(stage, 'after the rebuild under a full quota', await judge.change('before the rebuild'))
}

const growth = { members: [1, 3] } as const
const reduction = { members: [3, 2] } as const

export const scenariosOfRebuild: readonly Scenario<Etcd>[] = [
  defineScenario('complete', { members: [3, 5] }, rebuildTwice),
  { ...defineScenario('ctrl-c/repeat/bash', growth, repeatUntilDone), shell: 'bash' },
  { ...defineScenario('ctrl-c/repeat/zsh', reduction, repeatUntilUnlocked), shell: 'zsh' },
  {
    ...defineScenario('ctrl-c/way-back/bash', growth, (stage) =>
      goBackInRounds(
        stage,
        ['the lock'],
        ['the restore of a member', 'the deletion of a claim', 'the creation of etcd'],
      ),
    ),
    shell: 'bash',
  },
  {
    ...defineScenario('ctrl-c/way-back/zsh', reduction, (stage) =>
      goBackInRounds(stage, ['the deletion of a claim', 'the reservation of a volume']),
    ),
    shell: 'zsh',
  },
  defineScenario('upgrade-in-between', { ...growth, hasBackupJob: true }, upgradeInBetween),
  defineScenario('way-back-after-new-values', growth, goBackAfterNewValues),
  defineScenario('way-back-to-changed-data', reduction, goBackToChangedData),
  defineScenario('refusals', reduction, refuseBeforeLock),
  defineScenario('way-back-without-member', { ...reduction, hasBackupJob: true }, goBackWithoutMember),
]
