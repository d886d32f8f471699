import { deepStrictEqual } from 'node:assert/strict'
import { addVclusterPrefix } from '../../../../src/core/index.ts'
import { retry } from '../programs.ts'
import { type Checkout, followSteps } from './checkout.ts'
import { filesForTeams, printedCommands } from './form.ts'
import type { Config } from '../../../../src/core/config.ts'

export const commitAll = 'git add --all; git commit --allow-empty --message Change; git push'

/** Refreshes the Application until Argo CD reports it as Synced; fails if that does not happen. */
export async function assertSynced({ sh }: Checkout, application: string): Promise<void> {
  await retry(async () => {
    const { status } = JSON.parse(await sh(`argocd app get ${application} --refresh --output=json`))
    deepStrictEqual([application, status.sync.status], [application, 'Synced'])
  }, 30)
}

/**
 * The distinct chart versions and disk sizes on the objects of a virtual cluster, such as
 * `['0.36.1', '6Gi']`.
 */
export async function runningState({ sh }: Checkout, name: string): Promise<readonly string[]> {
  const get = (kind: string, field: string) =>
    `kubectl get ${kind} -n ${addVclusterPrefix(name)} -o 'jsonpath={.items[*].${field}} '`
  const size = 'spec.resources.requests.storage'
  const output = await sh(
    [
      get('service', 'metadata.labels.chart'),
      get('pvc', size),
      get('sts', `spec.volumeClaimTemplates[*].${size}`),
    ].join('\n'),
  )
  return [...new Set(output.replaceAll('vcluster-', '').trim().split(/\s+/))]
}

/** Installs our download for several virtual clusters, and waits for their pods. */
export async function installTeams(
  checkout: Checkout,
  form: Config,
  teams: readonly string[],
): Promise<void> {
  const delivery = filesForTeams(form, 'argo-cd', teams)
  const applications = teams.map(addVclusterPrefix).join(' ')
  await checkout.publish(form, teams)
  await followSteps(checkout, delivery)
  await retry(() => checkout.sh(`kubectl get applications -n argocd ${applications}`))
  await checkout.sh(
    `${printedCommands(delivery, ['sync'])}\nargocd app wait ${applications} --health --timeout=120`,
  )
}
