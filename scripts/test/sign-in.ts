import { deepStrictEqual } from 'node:assert'
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { createPublicKey, randomUUID, sign } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { type AddressInfo, createServer as createSocket } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { promisify } from 'node:util'
import { parse, stringify } from 'yaml'
import { buildOidcKubeconfigSteps } from '../../src/core/exchange/installers/shared/users-kubeconfig.ts'
import { getAtPath, type Json, type JsonObject, dumpManifests } from '../../src/core/index.ts'
import { splitDottedPath, read } from '../../src/core/text/values/tree.ts'
import { environment, clicked, firstVisit, viewOf } from '../../src/wizard/actions/wander.fixture.ts'
import { apiServerArgsPath } from '../../src/wizard/steps/access/flags.ts'
import { filledIn } from '../../src/wizard/steps/access/access.fixture.ts'
import type { Config } from '../../src/core/config.ts'

/**
 * Starts a real API server on loopback with what the audit log and the sign-in of Access write
 * (`npm run test:sign-in`). Needs etcd, kube-apiserver, kubectl and openssl on the PATH. vCluster does not
 * run: the script sends the requests that its proxy would send.
 */

const folder = mkdtempSync(join(tmpdir(), 'sign-in-'))
const at = (file: string): string => join(folder, file)
const textOf = (file: string): string => readFileSync(at(file), 'utf8')
const env = { PATH: `${folder}:${process.env['PATH']}`, HOME: folder, KUBECONFIG: at('admin.kubeconfig') }
const started: ChildProcess[] = []

/** The output of a command, also if it fails. */
const sh = (script: string): Promise<string> =>
  promisify(execFile)('sh', ['-ec', script], { cwd: folder, env, timeout: 30_000 }).then(
    ({ stdout }) => stdout.trim(),
    (error: { stdout: string; stderr: string }) => (error.stdout || error.stderr).trim(),
  )

const mayAll = (token: string): string => `kubectl --token=${token} auth can-i '*' '*'`

function check(title: string, got: unknown, wanted: unknown): void {
  deepStrictEqual(got, wanted, `${title}: ${JSON.stringify(got)}`)
  console.log(`ok  ${title}`)
}

async function freePort(): Promise<number> {
  const socket = createSocket().listen(0, '127.0.0.1')
  await once(socket, 'listening')
  const { port } = socket.address() as AddressInfo
  await once(socket.close(), 'close')
  return port
}

async function until(script: string, wanted: string): Promise<string> {
  for (let tries = 0; tries < 60 && (await sh(script)) !== wanted; tries++) await setTimeout(1000)
  return sh(script)
}

function start(program: string, args: string, more: readonly string[] = []): void {
  const stdio = ['ignore', openSync(at(`${program}.out`), 'w'), openSync(at(`${program}.log`), 'w')] as const
  const child = spawn(program, [...args.split(/\s+/), ...more], { cwd: folder, env, stdio: [...stdio] })
  started.push(child)
}

/** An issuer with its own CA, and a function that signs its tokens. */
async function serveIssuer() {
  await sh(`openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout ca.key -out oidc-ca.crt
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=loopback -keyout tls.key -out tls.crt -CA oidc-ca.crt -CAkey ca.key \
      -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE`)
  const key = textOf('tls.key')
  const port = await freePort()
  const url = `https://127.0.0.1:${port}`
  const keys = [createPublicKey(key).export({ format: 'jwk' })]
  createServer({ key, cert: textOf('tls.crt') }, (request, response) =>
    response.end(
      JSON.stringify(request.url === '/keys' ? { keys } : { issuer: url, jwks_uri: `${url}/keys` }),
    ),
  )
    .listen(port, '127.0.0.1')
    .unref()
  const token = (claims: JsonObject): string => {
    const body = [{ alg: 'RS256' }, { iss: url, aud: 'shop', sub: '1', exp: 2 ** 32, ...claims }]
      .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
      .join('.')
    return `${body}.${sign('sha256', Buffer.from(body), key).toString('base64url')}`
  }
  return { url, token }
}

/**
 * Does what the kubelet would do with the added volumes of the rendered pod, and returns the flags with the
 * new paths.
 */
function mountFiles(config: Config): readonly string[] {
  const pod = environment
    .renderManifests(config)
    .map(({ object }) => read.object(object ?? {}, splitDottedPath('spec.template')))
    .find((object) => read.string(object, splitDottedPath('spec.containers.0.name')) === 'syncer')
  for (const mount of read.objectList(pod, splitDottedPath('spec.containers.0.volumeMounts'))) {
    const volume = read
      .objectList(pod, splitDottedPath('spec.volumes'))
      .find(({ name }) => name === mount['name'])
    for (const item of ['configMap', 'downwardAPI'].flatMap((key) =>
      read.objectList(volume, [key, 'items']),
    )) {
      const [, annotation] = /'(.*)'/.exec(read.string(item, ['fieldRef', 'fieldPath'])) ?? []
      const file = at(join(read.string(mount, ['mountPath']), read.string(item, ['path'])))
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(
        file,
        annotation
          ? read.string(pod, ['metadata', 'annotations', annotation])
          : textOf(read.string(item, ['key'])),
      )
    }
  }
  const flags = read.list(config.overrides, splitDottedPath(apiServerArgsPath)) as readonly string[]
  return flags.map((flag) => flag.replace(/=\/(?!proc\/)/, `=${folder}/`))
}

async function startApi(port: number, flags: readonly string[]): Promise<void> {
  const [client, peer] = [`http://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`]
  const token = randomUUID()
  writeFileSync(at('tokens.csv'), `${token},proxy,proxy,system:masters\n`)
  await sh(`kubectl config set-cluster own --server=https://127.0.0.1:${port} --certificate-authority=oidc-ca.crt
    kubectl config set-credentials proxy --token=${token}
    kubectl config set-context own --cluster=own --user=proxy && kubectl config use-context own`)
  start(
    'etcd',
    `--data-dir=state-${port} --unsafe-no-fsync --listen-client-urls=${client} --advertise-client-urls=${client}
    --listen-peer-urls=${peer} --initial-advertise-peer-urls=${peer} --initial-cluster=default=${peer}`,
  )
  start(
    'kube-apiserver',
    `--etcd-servers=${client} --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=${port}
    --tls-cert-file=tls.crt --tls-private-key-file=tls.key --token-auth-file=tokens.csv --authorization-mode=RBAC
    --service-account-issuer=https://kubernetes.default.svc --service-account-key-file=tls.key
    --service-account-signing-key-file=tls.key --endpoint-reconciler-type=none --service-cluster-ip-range=10.96.0.0/16`,
    flags,
  )
  check('the API server starts', await until('kubectl get --raw /readyz', 'ok'), 'ok')
}

async function stop(): Promise<void> {
  for (const child of started.splice(0)) if (child.kill('SIGKILL')) await once(child, 'exit')
}

async function play(
  issuer: Awaited<ReturnType<typeof serveIssuer>>,
  audit: string,
  level: string,
): Promise<void> {
  console.log(`Audit log: ${audit}`)
  const config = filledIn(clicked(firstVisit(), `audit-log: ${audit}`, 'oidc: on', 'oidc-ca: on'), {
    'Issuer URL': issuer.url,
    'Client ID': 'shop',
    'Group of administrators': 'platform team',
  })
  const { effectiveValues } = viewOf(config)
  const port = await freePort()
  // Outside a container, process 1 belongs to the machine.
  const flags = mountFiles(config).map((flag) => flag.replace('/proc/1/', '/proc/self/'))
  await startApi(port, flags)

  const workloads = environment
    .renderManifests(config)
    .filter(({ object }) => getAtPath(object ?? {}, ['spec', 'template']))
  writeFileSync(at('pods.yaml'), dumpManifests(workloads))
  await sh(`kubectl create namespace ${config.release.namespace}`)
  check('it accepts the volumes', await sh('kubectl create -f pods.yaml >/dev/null && echo yes'), 'yes')

  const ada = issuer.token({ email: 'ada@example.com', groups: ['platform team'] })
  check('without the binding, the group has no rights', await until(mayAll(ada), 'no'), 'no')
  writeFileSync(
    at('binding.yaml'),
    read.string(effectiveValues, splitDottedPath('experimental.deploy.vcluster.manifests')),
  )
  await sh('kubectl apply -f binding.yaml')
  check('with it, the group has all', await until(mayAll(ada), 'yes'), 'yes')
  const bob = issuer.token({ email: 'bob@example.com', groups: ['sales', 'system:masters'] })
  check('other groups have none', await sh(mayAll(bob)), 'no')
  const other = issuer.token({ email: 'ada@example.com', aud: 'other' })
  check('a token of another client is rejected', /Unauthorized/.test(await sh(mayAll(other))), true)

  const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', spec: { token: ada } }
  writeFileSync(at('review.yaml'), stringify(review))
  const user = read.object(parse(await sh('kubectl create -f review.yaml -o yaml')) as Json, [
    'status',
    'user',
  ])
  check(
    'the proxy learns the user',
    [user['username'], getAtPath(user, ['groups', '0'])],
    ['ada@example.com', 'oidc:platform team'],
  )
  await sh(
    `kubectl --as=ada@example.com --as-group='oidc:platform team' create secret generic a --from-literal=a=b`,
  )
  await until(`grep -q 'ResponseComplete.*"create".*impersonatedUser' kube-apiserver.out && echo yes`, 'yes')
  const event = textOf('kube-apiserver.out')
    .split('\n')
    .map((line) => (line.includes('"impersonatedUser"') ? (JSON.parse(line) as JsonObject) : {}))
    .findLast((object) => object['verb'] === 'create')
  check(
    'its request is in the log',
    ['level', 'user.username', 'impersonatedUser.username', 'requestObject.kind'].map((path) =>
      read.string(event, splitDottedPath(path)),
    ),
    [level, 'proxy', 'ada@example.com', level === 'Request' ? 'Secret' : ''],
  )

  // In place of the controller manager, and of the plugin, which would open a browser.
  const { name, namespace } = config.release
  await sh(`kubectl create namespace ${namespace}`)
  await sh(
    `kubectl create secret generic vc-${name} --namespace=${namespace} --from-file=certificate-authority=oidc-ca.crt`,
  )
  const credential = {
    apiVersion: 'client.authentication.k8s.io/v1beta1',
    kind: 'ExecCredential',
    status: { token: ada },
  }
  writeFileSync(at('kubectl-oidc_login'), `#!/bin/sh\necho '${JSON.stringify(credential)}'\n`, {
    mode: 0o700,
  })
  const commands = buildOidcKubeconfigSteps(effectiveValues, config).flatMap((step) => step.commands)
  await sh(commands.join('\n').replace('ADDRESS', `127.0.0.1:${port}`))
  check(
    'the kubeconfig for users works',
    await sh(`kubectl --kubeconfig=oidc.kubeconfig auth can-i '*' '*'`),
    'yes',
  )
  await checkCaOfInsecureExport(effectiveValues, config)
  await stop()
}

async function checkCaOfInsecureExport(values: JsonObject, config: Config): Promise<void> {
  const { name, namespace } = config.release
  const steps = buildOidcKubeconfigSteps({ ...values, exportKubeConfig: { insecure: true } }, config)
  for (const keys of ['ca.crt=oidc-ca.crt', 'ca.crt=tls.crt,server-ca.crt=oidc-ca.crt']) {
    await sh(`kubectl create secret generic ${name}-certs --namespace=${namespace} --from-file=${keys}`)
    await sh(steps.flatMap((step) => step.commands).join('\n'))
    check(
      `users get the server's CA from ${keys}`,
      await sh('cat cluster-ca.crt'),
      await sh('cat oidc-ca.crt'),
    )
    await sh(`kubectl delete secret ${name}-certs --namespace=${namespace}`)
  }
}

for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void stop().then(() => process.exit(1)))

try {
  const issuer = await serveIssuer()
  const ownPolicy = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules: [{ level: 'Request' }] }
  writeFileSync(at('audit-policy.yaml'), stringify(ownPolicy))
  await play(issuer, 'metadata', 'Metadata')
  await play(issuer, 'own', 'Request')
  rmSync(folder, { recursive: true })
} catch (error) {
  console.error(`${String(error)}\nThe logs are in ${folder}.`)
  process.exitCode = 1
} finally {
  await stop()
}
