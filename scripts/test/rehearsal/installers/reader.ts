import { deepStrictEqual, ok, rejects } from 'node:assert/strict'
import { applyPatch } from '../../../../src/core/index.ts'
import { isRecoveryStep } from '../../../../src/operate/plan/plan.ts'
import type { RunbookSection } from '../../../../src/operate/runbook/runbook.ts'
import { commandsIn } from '../../../../src/operate/runbook/stores/stand-ins.fixture.ts'
import { changeInFiles } from '../../../../src/repositories/edit/file-change.setup.ts'
import { messageOf } from '../programs.ts'
import type { Checkout } from './checkout.ts'
import { newerChart } from './form.ts'
import type { Config } from '../../../../src/core/config.ts'

type Section = Pick<RunbookSection, 'blocks'>

/**
 * Returns a function that follows a section as a reader would: it pastes the commands, and pushes each
 * commit. Once a backup has printed its name, later blocks get that name in the variable BACKUP.
 * @param pipeline the script with which the reader usually deploys; without it, the section must print the
 *   commands
 */
export function reader({ sh }: Checkout, pipeline?: string): (section: Section | undefined) => Promise<void> {
  const variables: Record<string, string> = {}
  return async function paste(section) {
    if (!section) throw new Error('the plan lacks a step')
    variables['HOST_CONTEXT'] ??= (await sh('kubectl config current-context')).trim()
    let needsPruning = false
    for (const [index, block] of section.blocks.entries()) {
      // The rest of the step is repeated for each cluster that the note lists, such as `team-red/red`.
      if (block.kind === 'command' && block.text.startsWith('CLUSTER=')) {
        for (const cluster of block.note?.match(/[\w-]+(?:\/[\w-]+)+/g) ?? []) {
          variables['CLUSTER'] = cluster
          await paste({ blocks: section.blocks.slice(index + 1) })
        }
        return
      }
      if (block.kind === 'text' && block.text.includes('Deploy it as you usually do')) {
        ok(pipeline, 'the plan has no command for the deployment')
        await sh(pipeline)
      }
      // Skips the blocks that the reader fills in: two variables are set here, and the scenarios have no
      // retained volumes to choose from.
      if (block.kind !== 'command' || /^(?:BACKUP|HOST_CONTEXT|VOLUME)=/.test(block.text)) continue
      if (block.text.includes('--prune') && !needsPruning) continue
      const output = await sh(block.text, variables).catch((error: unknown) => {
        // The step announces this error, and prunes in its next block.
        needsPruning = [messageOf(error), JSON.stringify(section)].every((words) =>
          words.includes('require pruning'),
        )
        if (needsPruning) return ''
        throw error
      })
      if (block.text.includes('git commit')) await sh('git push')
      const [, backup] = /^Backup: (\S+)/m.exec(output) ?? []
      if (backup) variables['BACKUP'] = backup
    }
  }
}

/** Opens the checkout, changes a virtual cluster, saves the patches, and returns the steps of Apply. */
export async function planChange(
  checkout: Checkout,
  label: string,
  change: (config: Config) => Config,
  isForAll = false,
) {
  const names = (await checkout.sh('git ls-files')).trim().split('\n')
  const files = names.map((name) => ({ name, text: checkout.read(name) }))
  const { patches, steps } = await changeInFiles(files, label, change, isForAll)
  checkout.write(patches)
  return steps
}

/** Follows the numbered steps of Apply for a change. Returns the `--numstat` of the commit. */
export async function followApply(...args: Parameters<typeof planChange>): Promise<string> {
  const [checkout] = args
  const paste = reader(checkout)
  for (const step of await planChange(...args))
    if (!step.isOptional && !isRecoveryStep(step)) await paste(step)
  return (await checkout.sh('git diff --numstat HEAD~')).trim()
}

/**
 * Upgrades a virtual cluster in the checkout, runs that step a second time, and rolls back. The check of each
 * direction must fail until that version is deployed.
 * @param beforeUpgrade gets the first command of the upgrade, after the files have changed
 */
export async function upgradeTwiceAndRollBack(
  checkout: Checkout,
  label: string,
  { pipeline, beforeUpgrade }: { pipeline?: string; beforeUpgrade?: (command: string) => Promise<unknown> },
): Promise<void> {
  const steps = await planChange(checkout, label, (config) => applyPatch(config, { chart: newerChart }))
  const findStep = (wanted: string) => steps.find(({ id }) => id === wanted)
  const listCommands = (id: string) =>
    commandsIn(findStep(id)?.blocks ?? []).filter((text) => !text.startsWith('vcluster upgrade'))
  const assertNotDeployed = (id: string) =>
    rejects(checkout.sh(listCommands(id).at(-1) ?? ''), /exit code 1: Stopped: the wanted version/)
  const paste = reader(checkout, pipeline)
  for (const id of ['check', 'edit-files']) await paste(findStep(id))
  await beforeUpgrade?.(listCommands('upgrade')[0] ?? '')
  await assertNotDeployed('upgrade')
  for (const id of ['upgrade', 'upgrade']) await paste(findStep(id))
  await assertNotDeployed('roll-back')
  await paste(findStep('roll-back'))
  await assertNotDeployed('upgrade')
  // Helm writes the time into Chart.lock.
  deepStrictEqual(
    await checkout.sh("git diff --ignore-matching-lines='^generated:' $(git rev-list HEAD | tail -n 1)"),
    '',
  )
}
