import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Pod } from 'kubernetes-types/core/v1.js'
import { waitFor } from '../programs.ts'
import type { Scenario, Stage } from '../stage.ts'
import type { Sqlite } from '../stores/sqlite.ts'
import { followBlocks, type Outcome } from '../user.ts'
import { type Backup, changeAndBackUp, expectRestored, tryRestore } from './actions.ts'
import { readRunbook } from './backup-job.ts'

// `helm upgrade` with unchanged values, in the midst of a restore. It resets the replicas.

/** For `grep -E`: the first call with which each restore writes to its store. */
const firstWrite =
  '^(kubectl (cp |delete pvc/|--namespace=\\S+ create secret generic )|pg_restore --single|mysql )'

/** Deploys, and waits until the new pods run or are gated. */
async function deploy({ release, settings }: Stage): Promise<void> {
  await release.deployAgain()
  await waitFor('the pods of the deployment', async () => {
    const pods = await settings.client.list<Pod>(`/api/v1/namespaces/${release.namespace}/pods`)
    const isGated = pods.some(
      ({ metadata, spec }) => metadata.labels?.['app'] === 'vcluster' && spec.schedulingGates,
    )
    return isGated || (await release.isRunning())
  })
}

export const deployDuring = <Result>(stage: Stage, procedure: () => Promise<Result>): Promise<Result> =>
  stage.interrupter.actBefore(firstWrite, () => deploy(stage), procedure)

export async function restoreDuringDeployment(stage: Stage, backup: Backup): Promise<void> {
  await stage.judge.change('later')
  const outcome = await deployDuring(stage, () => tryRestore(stage, backup))
  await expectRestored(stage, 'after a deployment during the restore', backup.state, outcome)
}

export const deployedRestore: Scenario = {
  id: 'deployment/restore',
  play: async (stage) => restoreDuringDeployment(stage, await changeAndBackUp(stage, 'backup')),
}

/** External etcd has the same two blocks as a database that the values do not name. */
export const deployedManualRestore: Scenario = {
  id: 'deployment/by-hand',
  async play(stage) {
    const external = { enabled: true, connector: 'shared' }
    const runbook = await readRunbook(stage, { controlPlane: { backingStore: { database: { external } } } })
    const [prompt = '', stop = '', start = ''] = runbook.listCommands('restore')
    await stage.judge.change('damaged')
    await followBlocks(stage.terminal, [prompt, stop])
    await deploy(stage)
    const state = await stage.judge.change('restored by hand')
    const outcome = await followBlocks(stage.terminal, [start])
    await expectRestored(stage, 'after a deployment between the blocks', state, outcome)
  },
}

const snapshotsApi = '/apis/snapshot.storage.k8s.io/v1'

/** Plays the storage driver: the snapshot `backup` is ready at once, and is a copy of the file of keys. */
async function takeVolumeSnapshot({ release, settings: { client }, store }: Stage<Sqlite>): Promise<string> {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  await client.send('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: {
      name: 'volumesnapshots.snapshot.storage.k8s.io',
      annotations: { 'api-approved.kubernetes.io': 'unapproved, only for the rehearsal' },
    },
    spec: {
      group: 'snapshot.storage.k8s.io',
      scope: 'Namespaced',
      names: { kind: 'VolumeSnapshot', plural: 'volumesnapshots' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  })
  await release.kubectl('wait', 'crd/volumesnapshots.snapshot.storage.k8s.io', '--for=condition=Established')
  await client.send('POST', `${snapshotsApi}/namespaces/${release.namespace}/volumesnapshots`, {
    apiVersion: 'snapshot.storage.k8s.io/v1',
    kind: 'VolumeSnapshot',
    metadata: { name: `data-${release.name}-0-backup` },
    status: { readyToUse: true },
  })
  const copy = join(release.folder, 'volume-snapshot')
  copyFileSync(await store.locate('keys'), copy)
  return copy
}

export const deployedVolumeRestore: Scenario<Sqlite> = {
  id: 'deployment/volume-snapshot',
  async play(stage) {
    const { judge, release, store, terminal } = stage
    const state = await judge.change('backup')
    const snapshot = await takeVolumeSnapshot(stage)
    await judge.change('later')
    // This chart has no `vcluster snapshot`.
    const blocks = (await readRunbook({ ...stage, chart: '0.23' })).listCommands('restore')
    const restore = (): Promise<Outcome> => followBlocks(terminal, blocks, 'backup')
    async function fillVolume(): Promise<void> {
      const output = '--output=jsonpath={.spec.dataSource.kind},{.status.phase}'
      await waitFor('the restored volume', async () => {
        const found = await release.kubectl('get', `pvc/data-${release.name}-0`, '--ignore-not-found', output)
        return found === 'VolumeSnapshot,Bound'
      })
      copyFileSync(snapshot, await store.locate('keys'))
    }
    async function restoreOrRepeat(): Promise<Outcome> {
      const outcome = await deployDuring(stage, restore)
      // The StatefulSet may create an empty claim for its gated pod first. The block then fails.
      return outcome.failure ? restore() : outcome
    }
    const [outcome] = await Promise.all([restoreOrRepeat(), fillVolume()])
    await expectRestored(stage, 'after a deployment during the restore', state, outcome)
  },
}
