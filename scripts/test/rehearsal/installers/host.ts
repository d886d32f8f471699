import { deepStrictEqual, equal, rejects } from 'node:assert/strict'
import { gunzipSync } from 'node:zlib'
import type { StatefulSet } from 'kubernetes-types/apps/v1.js'
import type { ResourceQuota, Secret } from 'kubernetes-types/core/v1.js'
import { addVclusterPrefix } from '../../../../src/core/cluster/assumptions/fleet.ts'
import type { DownloadFormatId } from '../../../../src/core/exchange/installers/index.ts'
import type { JsonObject } from '../../../../src/core/index.ts'
import type { LabClient } from '../../drills/simulator/client.ts'
import { waitFor } from '../programs.ts'
import { type Checkout, followSteps } from './checkout.ts'
import {
  assertFormValues,
  filesForTeams,
  printedCommands,
  sqliteForm,
  withPassword,
  exactVersion,
} from './form.ts'
import type { Config } from '../../../../src/core/config.ts'

interface Revision {
  readonly version: number
  readonly info: { readonly status: string }
  readonly chart: { readonly metadata: { readonly version: string } }
  readonly config: JsonObject
}

const pathOf = (name: string, kind: string): string =>
  `${['statefulsets', 'deployments'].includes(kind) ? '/apis/apps/v1' : '/api/v1'}/namespaces/${addVclusterPrefix(name)}/${kind}`

/** Helm's history, oldest first. */
export async function revisionsOf(client: LabClient, name: string): Promise<readonly Revision[]> {
  return (await client.list<Secret>(pathOf(name, 'secrets')))
    .filter(({ type }) => type === 'helm.sh/release.v1')
    .map(({ data }) => gunzipSync(Buffer.from(atob(data?.['release'] ?? ''), 'base64')))
    .map((json) => JSON.parse(json.toString()) as Revision)
    .toSorted((a, b) => a.version - b.version)
}

/**
 * Asserts that each release has the values and the chart version of the form, and waits until its pods are
 * ready.
 */
export async function assertInstalled(
  client: LabClient,
  config: Config,
  names: readonly string[],
  chart = config.chart,
): Promise<void> {
  for (const name of names) {
    const last = (await revisionsOf(client, name)).at(-1)
    deepStrictEqual(
      [name, last?.info.status, last?.chart.metadata.version],
      [name, 'deployed', exactVersion(chart)],
    )
    assertFormValues(last?.config, config, name)
    await waitFor(`the pods of ${name}`, async () => {
      const lists = await Promise.all(
        ['statefulsets', 'deployments'].map((kind) => client.list<StatefulSet>(pathOf(name, kind))),
      )
      const workloads = lists.flat()
      return (
        workloads.length > 0 &&
        workloads.every(
          ({ metadata, spec, status }) =>
            status.observedGeneration === metadata.generation &&
            [status.readyReplicas, status.updatedReplicas].every((count) => count === spec.replicas),
        )
      )
    })
  }
}

/**
 * A scenario that installs 3 virtual clusters with a password. A later run without the private folder, as in
 * a colleague's clone, must fail instead of removing the password.
 */
export const threeTeamsWithPassword =
  (target: DownloadFormatId) =>
  async (checkout: Checkout): Promise<void> => {
    const { client, newName, publish, sh } = checkout
    const [form, teams] = [withPassword(sqliteForm), ['a', 'b', 'c'].map(newName)]
    const delivery = filesForTeams(form, target, teams)
    await publish(form, teams)
    await followSteps(checkout, delivery)
    await sh(printedCommands(delivery))
    await rejects(sh(`rm -r do-not-commit\n${printedCommands(delivery)}`), /secrets.values.yaml/)
    await assertInstalled(client, form, teams)
  }

export const claimKinds = ['persistentvolumeclaims']
export const kindsInUse = [...claimKinds, 'pods', 'services', 'statefulsets']
/**
 * Includes Secrets, because each Helm upgrade adds one: even an upgrade that changes nothing else is
 * detected.
 */
export const releaseKinds = [...kindsInUse, 'secrets']

/**
 * One line per object, with its UID and generation, so the list changes when an object is added, edited,
 * replaced or deleted.
 * @throws if a kind has no objects, because comparing empty lists would prove nothing
 */
export async function objectIdentities(
  client: LabClient,
  names: readonly string[],
  kinds: readonly string[],
): Promise<readonly string[]> {
  const lists = names.flatMap((name) =>
    kinds.map(async (kind) => {
      const objects = await client.list(pathOf(name, kind))
      if (objects.length === 0) throw new Error(`${name} has no ${kind}`)
      return objects.map(({ metadata: item }) =>
        [kind, item.name, item.uid, item.generation, item.deletionTimestamp].join(' '),
      )
    }),
  )
  return (await Promise.all(lists)).flat().toSorted()
}

/** Records the current objects, and returns a function that asserts that they have not changed since. */
export async function rememberObjects(
  ...args: Parameters<typeof objectIdentities>
): Promise<() => Promise<void>> {
  const before = await objectIdentities(...args)
  return async () => deepStrictEqual(await objectIdentities(...args), before)
}

/**
 * Adds a quota that makes the installation fail after Helm has created some objects. Returns a function that
 * removes the quota.
 */
export async function forbidServices(client: LabClient, name: string): Promise<() => Promise<unknown>> {
  const quotas = pathOf(name, 'resourcequotas')
  await client.send('POST', '/api/v1/namespaces', { metadata: { name: addVclusterPrefix(name) } })
  equal(
    await client.send('POST', quotas, { metadata: { name: 'full' }, spec: { hard: { services: '0' } } }),
    201,
  )
  await waitFor(
    'the quota',
    async () => (await client.get<ResourceQuota>(`${quotas}/full`))?.status.used !== undefined,
  )
  return () => client.send('DELETE', `${quotas}/full`)
}
