import { statSync } from 'node:fs'
import { join } from 'node:path'
import { runbookCase } from '../../../../src/core/operate/runbook/runbook-case.fixture.ts'
import { buildRunbook } from '../../../../src/core/operate/runbook/runbook.ts'
import type { JsonObject } from '../../../../src/core/text/json.ts'
import { waitFor } from '../programs.ts'
import { removeNamespace } from '../release.ts'
import type { Scenario, Stage } from '../stage.ts'
import { readLoadedCertificate } from '../stores/certificates.ts'
import { followBlocks } from '../user.ts'
import { addWorkloadClaim, addWorkloadVolume, waitForBoundClaim } from './workload-volume.ts'

// From "Back up" to "The namespace is gone". Each name comes from the output of an earlier block.

/** The command line prints no runbook, so its blocks come from the sources, as on the page. */
async function readRunbook({ chart, release: { name, namespace }, store }: Stage) {
  const patch = { release: { name, namespace }, overrides: store.values as JsonObject }
  const { sections } = buildRunbook(await runbookCase(chart, patch))
  function listBlocks(section: string): readonly string[] {
    const blocks = sections.find(({ id }) => id === section)?.blocks
    if (!blocks) throw new Error(`the runbook has no section ${section}`)
    return blocks.flatMap((block) => (block.kind === 'command' ? block.text : []))
  }
  return { backUp: listBlocks('back-up'), lost: listBlocks('lost-namespace'), restore: listBlocks('restore') }
}

async function follow({ terminal }: Stage, step: string, blocks: readonly string[], chosenBackup?: string) {
  const { backup, failure } = await followBlocks(terminal, blocks, chosenBackup)
  if (failure) throw new Error(`${step} failed with ${failure}`)
  return backup
}

const fillIn = (blocks: readonly string[], variable: string, value: string): string[] =>
  blocks.map((block) => block.replace(new RegExp(`${variable}='[A-Z]+'`), `${variable}='${value}'`))

const listsVolumes = (block: string): boolean => block.startsWith('kubectl get pv')

async function reuseVolume(stage: Stage, { lost, restore }: Awaited<ReturnType<typeof readRunbook>>) {
  await addWorkloadClaim(stage)
  await follow(stage, 'the list of volumes', lost.filter(listsVolumes))
  const row = new RegExp(String.raw`^(\S+) .* Released +${stage.release.namespace}/orders`, 'm')
  const volume = row.exec(stage.terminal.lastOutput())?.[1]
  if (!volume) throw new Error('the list does not show the Released volume')
  const blocks = restore.filter((block) => block.includes('/spec/claimRef/uid'))
  await follow(stage, 'reusing the volume', fillIn(blocks, 'VOLUME', volume))
  await waitForBoundClaim(stage)
}

async function recover(first: Stage, hasCertificates: boolean): Promise<void> {
  const { settings, release, store, judge } = first
  const runbook = await readRunbook(first)
  const oldAuthority = readLoadedCertificate(release, 'ca.crt')
  const state = await judge.change('backup')
  const backup = await follow(first, 'the backup', runbook.backUp)
  const file = /^Certificates: (.+)$/m.exec(first.terminal.lastOutput())?.[1]
  if (!backup || !file) throw new Error('the backup did not print "Backup:" and "Certificates:"')
  if (statSync(join(first.directory, file)).mode & 0o077) throw new Error(`others can read ${file}`)

  await removeNamespace(settings.client, release.namespace)
  await release.kubectl('wait', `namespace/${release.namespace}`, '--for=delete', '--timeout=2m')
  const stage = { ...first, terminal: await first.openTerminal() }
  await release.kubectl('create', 'namespace', release.namespace)
  await release.apply(store.values, stage.chart)

  // The harder order for each: with the file, new certificates are in use; without it, only the blocks wait.
  if (hasCertificates) await waitFor('the empty virtual cluster', release.isRunning)
  const skipped = hasCertificates ? 'rollout status' : 'CERTIFICATES'
  const steps = runbook.lost.filter((block) => !listsVolumes(block) && !block.includes(skipped))
  await follow(stage, 'the preparation', fillIn(steps, 'CERTIFICATES', file))
  await follow(stage, 'the restore', runbook.restore, backup)

  const when = 'after the recovery'
  await judge.expectData(when, state)
  await judge.expectRunning(when)
  judge.expectStarts(when, state, { name: 'empty', data: new Map() })
  await reuseVolume(stage, runbook)
  // By now, the garbage collector would have deleted a Secret that names its old owner.
  await release.kubectl('get', `secret/${release.name}-certs`)
  if (readLoadedCertificate(release, 'ca.crt').equals(oldAuthority) !== hasCertificates)
    throw new Error(`${when}, the control plane has ${hasCertificates ? 'new' : 'the old'} certificates`)
}

export const lostNamespaceScenarios = [true, false].map((hasCertificates): Scenario => ({
  id: `lost-namespace/${hasCertificates ? 'with' : 'without'}-certificates`,
  async play(stage) {
    const { kubectl, namespace } = stage.release
    await addWorkloadVolume(stage)
    await recover(stage, hasCertificates).finally(() => kubectl('delete', `pv/${namespace}`, '--wait=false'))
  },
}))
