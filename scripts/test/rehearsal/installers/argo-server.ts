import { existsSync, openSync, writeFileSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import { connect } from 'node:net'
import { once } from 'node:events'
import { join, resolve } from 'node:path'
import { retry, start, type Started } from '../programs.ts'
import type { Checkout, InstallerScenarios } from './checkout.ts'

const address = '127.0.0.1'
const [redis, repoServer, server] = [16379, 18081, 18080].map((port) => `${address}:${port}`)

/**
 * A stand-in CRD that accepts any object. `properties` are the fields for which the real CRD sets defaults.
 */
function definition(group: string, version: string, kind: string, properties = {}, more = {}) {
  const plural = `${kind.toLowerCase()}s`
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}`, annotations: { 'api-approved.kubernetes.io': 'unapproved' } },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [
        {
          name: version,
          served: true,
          storage: true,
          schema: { openAPIV3Schema: anyObject(properties) },
          ...more,
        },
      ],
    },
  }
}

const anyObject = (properties: object) => ({
  type: 'object',
  'x-kubernetes-preserve-unknown-fields': true,
  properties,
})
const listOf = (properties: object) => ({ type: 'array', items: anyObject(properties) })
const reference = (group: string, kind: string) => ({
  group: { type: 'string', default: group },
  kind: { type: 'string', default: kind },
})

const definitions = [
  definition('argoproj.io', 'v1alpha1', 'Application'),
  definition('argoproj.io', 'v1alpha1', 'ApplicationSet', {}, { subresources: { status: {} } }),
  definition('argoproj.io', 'v1alpha1', 'AppProject'),
  // Every snapshot is ready at once.
  definition('snapshot.storage.k8s.io', 'v1', 'VolumeSnapshot', {
    status: { ...anyObject({}), default: { readyToUse: true } },
  }),
  definition('gateway.networking.k8s.io', 'v1', 'TLSRoute', {
    spec: anyObject({
      parentRefs: listOf(reference('gateway.networking.k8s.io', 'Gateway')),
      rules: listOf({
        backendRefs: listOf({ ...reference('', 'Service'), weight: { type: 'integer', default: 1 } }),
      }),
    }),
  }),
]

const settings = `
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: argocd}}
- {apiVersion: v1, kind: Secret, metadata: {name: argocd-secret, namespace: argocd, labels: {app.kubernetes.io/part-of: argocd}}}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: argocd-cm, namespace: argocd, labels: {app.kubernetes.io/part-of: argocd}}
  data:
    resource.exclusions: '[{apiGroups: ["*"], kinds: [Endpoints, EndpointSlice, Lease]}]'
- apiVersion: argoproj.io/v1alpha1
  kind: AppProject
  metadata: {name: default, namespace: argocd}
  spec: {sourceRepos: ["*"], destinations: [{server: "*", namespace: "*"}], clusterResourceWhitelist: [{group: "*", kind: "*"}]}
`

/** @throws if a program is missing from `folder`, or if there is a network interface other than loopback */
function requirePrograms(folder: string | undefined): string {
  const missing = ['argocd', 'redis-server', 'helm'].filter(
    (name) => !folder || !existsSync(join(folder, name)),
  )
  if (!folder || missing.length > 0)
    throw new Error(`--argo must name a folder with ${missing.join(', ')}: see docs/testing.md`)
  // The application controller has no option to bind its metrics port to loopback only.
  if (Object.keys(networkInterfaces()).join() !== 'lo')
    throw new Error('Argo CD needs a network namespace with only loopback: see docs/testing.md')
  return resolve(folder)
}

/** The `argocd` binary contains all Argo CD servers, and ARGOCD_BINARY_NAME selects which one runs. */
function startServer({ home, env }: User, folder: string, name: string, commandLine: string): Started {
  const log = openSync(join(home, `${name}.log`), 'a')
  return start(commandLine.split(' '), {
    cwd: home,
    stdio: ['ignore', log, log],
    env: {
      ...env,
      PATH: `${folder}:${env['PATH']}`,
      TMPDIR: home,
      AWS_EC2_METADATA_DISABLED: 'true',
      ARGOCD_BINARY_NAME: `argocd-${name}`,
      ARGOCD_FAKE_IN_CLUSTER: 'true',
      ARGOCD_GPG_ENABLED: 'false',
      ARGOCD_PLUGINSOCKFILEPATH: home,
      ARGOCD_ASK_PASS_SOCK: join(home, 'ask.sock'),
    },
  })
}

async function listens(port: number): Promise<void> {
  const socket = connect(port, address)
  await once(socket, 'connect')
  socket.destroy()
}

/** Argo CD gets the user's home and kubeconfig, and adds what its CLI needs to `env`. */
type User = Pick<Checkout, 'home' | 'env'> & { readonly sh: (script: string) => Promise<string> }

/** Returns the function that stops it again, and removes all Applications. */
export async function startArgo(user: User, programs: string | undefined): Promise<() => Promise<void>> {
  const folder = requirePrograms(programs)
  const { home, env, sh } = user
  const list = { apiVersion: 'v1', kind: 'List', items: definitions }
  writeFileSync(join(home, 'definitions.json'), JSON.stringify(list))
  writeFileSync(join(home, 'settings.yaml'), settings)
  env['PATH'] = `${env['PATH']}:${folder}`
  env['ARGOCD_OPTS'] = `--server ${server} --plaintext --config ${home}/argocd`
  await sh('kubectl apply -f "$HOME/definitions.json"')
  await retry(() => sh('kubectl apply -f "$HOME/settings.yaml"'))
  const servers: Started[] = []
  async function stop(): Promise<void> {
    for (const { child } of servers) child.kill('SIGKILL')
    await Promise.all(servers.map(({ ended }) => ended))
    await sh(
      'kubectl get applications -n argocd -o yaml; kubectl delete applicationsets,applications --all -n argocd --wait=false',
    )
  }
  const add = (name: string, commandLine: string) =>
    servers.push(startServer(user, folder, name, commandLine))
  const local = `--address ${address} --metrics-address ${address}`
  const shared = `-n argocd --redis ${redis} --repo-server ${repoServer} --repo-server-plaintext`
  try {
    add('redis', `redis-server --bind ${address} --port 16379`)
    add('repo-server', `argocd ${local} --port 18081 --metrics-port 18084 --redis ${redis} --disable-tls`)
    add('server', `argocd ${local} --port 18080 --metrics-port 18083 ${shared} --insecure --disable-auth`)
    // The server writes a key into argocd-secret that the controllers need.
    await retry(() => sh('argocd app list'))
    add('application-controller', `argocd --metrics-port 18082 ${shared}`)
    add(
      'applicationset-controller',
      `argocd -n argocd --metrics-addr ${address}:18085 --probe-addr ${address}:18086 --webhook-addr ${address}:18087 --argocd-repo-server ${repoServer} --repo-server-plaintext`,
    )
    for (const port of [18081, 18082, 18085]) await retry(() => listens(port))
    return stop
  } catch (error) {
    await stop()
    throw error
  }
}

async function playWithArgo(
  checkout: Checkout,
  folder: string | undefined,
  play: InstallerScenarios[string],
): Promise<void> {
  const stop = await startArgo(checkout, folder)
  await play(checkout).finally(stop)
}

/** Gives each scenario an Argo CD of its own. */
export const withArgo = (folder: string | undefined, scenarios: InstallerScenarios): InstallerScenarios =>
  Object.fromEntries(
    Object.entries(scenarios).map(([id, play]) => [
      id,
      async (checkout: Checkout) => playWithArgo(checkout, folder, play),
    ]),
  )
