import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { busyboxRepositoryAndTag } from '../../../../src/core/chart/generators/backup-job.ts'
import type { Scenario, Stage } from '../stage.ts'
import type { Sqlite } from '../stores/sqlite.ts'
import { type Backup, restore, tryRestore } from './actions.ts'
import { installJob, runJob } from './backup-job.ts'
import { inBashAndZsh, interruptRestores } from './ctrl-c.ts'
import { restoreDuringDeployment } from './deployment.ts'
import { expectRefused } from './every-store.ts'
import { addWorkloadVolume } from './workload-volume.ts'
import { followBlocks } from '../user.ts'

// The restore of SQLite from a file of the backup job.

const mirror = 'mirror.example'

/** Takes and downloads a scheduled backup, and plays on a stage whose restore is the one for that file. */
const withDownload =
  (play: (stage: Stage<Sqlite>, backup: Backup) => Promise<void>) => async (stage: Stage<Sqlite>) => {
    const values = { controlPlane: { advanced: { defaultImageRegistry: mirror } } }
    const { stored, download, afterDownload } = await installJob(stage, { store: 'sqlite' }, values)
    const state = await stage.judge.change('scheduled')
    if (!(await runJob(stage)).hasSucceeded) throw new Error('the backup failed')
    const [name = ''] = await stored()
    const { backup: file = '' } = await download(name)
    await stage.judge.change('later')
    await play(
      { ...stage, printed: { backup: [], restore: afterDownload } },
      { name: file, file, bytes: readFileSync(file), state },
    )
    if (existsSync(await stage.store.locate('restore.tar.gz')))
      throw new Error('the file is left on the volume')
  }

/** The block waits five minutes for its pod, which is longer than a scenario may take. */
function removeImage(stage: Stage): Stage {
  stage.kubelet.missingImages.add(`${mirror}/${busyboxRepositoryAndTag}`)
  const blocks = stage.printed.restore.map((block) =>
    block.replace('Ready --timeout=5m', 'Ready --timeout=9s'),
  )
  return { ...stage, printed: { backup: [], restore: blocks } }
}

async function restoreCutFile(stage: Stage, backup: Backup): Promise<void> {
  writeFileSync(backup.file, backup.bytes.subarray(0, backup.bytes.length >> 1))
  await expectRefused(stage, backup)
  writeFileSync(backup.file, backup.bytes)
  await restore(stage, backup)
  await restore(stage, backup, 'after a second restore')
}

async function restoreWithoutImage(stage: Stage, backup: Backup): Promise<void> {
  await expectRefused(removeImage(stage), backup)
  stage.kubelet.missingImages.clear()
  stage.judge.takeStarts()
  await restore(stage, backup, 'after the image was mirrored')
}

/** The claim stays until its pod stops. The first attempt fails after it has created an empty one. */
async function restoreLostClaim(stage: Stage, backup: Backup): Promise<void> {
  const { name, kubectl } = stage.release
  await kubectl('delete', `pvc/data-${name}-0`, '--wait=false')
  await tryRestore(removeImage(stage), backup)
  if ((await kubectl('get', `statefulset/${name}`, '--output=jsonpath={.spec.replicas}')) !== '0')
    throw new Error('the control plane was started on an empty volume')
  stage.kubelet.missingImages.clear()
  await kubectl('delete', `pvc/data-${name}-0`)
  await restore(stage, backup, 'after a lost claim')
}

/** The job cannot take a snapshot once Remove has stopped the control plane. */
async function tryBackupAndRemove(stage: Stage): Promise<void> {
  const { terminal, judge, release } = stage
  const { runbook } = await installJob(stage, { store: 'sqlite' })
  await judge.change('first')
  const [, trial = ''] = runbook.listCommands('back-up')
  const [prompt = '', keep = '', stop = '', ...removal] = runbook.listCommands('remove')
  await addWorkloadVolume(stage)
  const volume = `pv/${release.namespace}`
  await release.kubectl('patch', volume, '--patch={"spec":{"persistentVolumeReclaimPolicy":"Delete"}}')
  await stage.interrupter.interruptAfter(2, () => terminal.paste(trial))
  const before = await followBlocks(terminal, [trial, trial, prompt, keep, keep, stop, stop])
  if (before.failure) throw new Error(`the trial or the stop failed with ${before.failure}`)
  const { status, output } = await terminal.paste(trial)
  if (status === 0 || !/created\s+\S.*"store" has no log.*has not succeeded/s.test(output))
    throw new Error(`a failed trial printed ${output}`)
  const { failure } = await followBlocks(terminal, removal)
  if (failure) throw new Error(`the removal failed with ${failure}`)
  const erase = removal.at(-1)?.replace("'VOLUME'", `'${release.namespace}'`) ?? ''
  if ((await terminal.paste(erase)).status === 0) throw new Error('a volume with a claim was set to Delete')
  // A real claim belongs to the Service of the release, and goes with it.
  await release.kubectl('delete', 'pvc/orders')
  await release.kubectl('wait', volume, '--for=jsonpath={.status.phase}=Released')
  if ((await terminal.paste(erase)).status !== 0)
    throw new Error('the kept volume is gone, or cannot be erased')
  await release.kubectl('wait', volume, '--for=delete')
}

export const scheduledSqliteScenarios: readonly Scenario<Sqlite>[] = [
  { id: 'scheduled/trial-and-remove', play: tryBackupAndRemove },
  { id: 'scheduled/cut-file', play: withDownload(restoreCutFile) },
  { id: 'scheduled/missing-image', play: withDownload(restoreWithoutImage) },
  { id: 'scheduled/lost-claim', play: withDownload(restoreLostClaim) },
  { id: 'deployment/file', play: withDownload(restoreDuringDeployment) },
  ...inBashAndZsh('restore-file', withDownload(interruptRestores)),
]
