import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Secret } from 'kubernetes-types/core/v1.js'
import type { LabClient } from '../../drills/simulator/client.ts'
import { outputOf } from '../programs.ts'
import type { Release } from '../release.ts'

/** A file of the Secret, as the control plane read it at its last start. */
export const readLoadedCertificate = ({ folder }: Release, file: string): Buffer =>
  readFileSync(join(folder, 'certificates', file))

/**
 * Does what a starting control plane does: reads its Secret, or creates one that its Service owns. Returns
 * whether it has read one.
 */
export async function loadCertificates(client: LabClient, release: Release): Promise<boolean> {
  const { name, namespace, folder } = release
  const path = `/api/v1/namespaces/${namespace}`
  const secret = await client.get<Secret>(`${path}/secrets/${name}-certs`)
  if (secret) {
    mkdirSync(join(folder, 'certificates'), { recursive: true })
    for (const [file, content] of Object.entries(secret.data ?? {}))
      writeFileSync(join(folder, 'certificates', file), content, 'base64')
    return true
  }
  const service = await client.get(`${path}/services/${name}`)
  if (!service) return false
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Service', name, uid: service.metadata.uid }]
  // Of several replicas, the first wins.
  await client.send('POST', `${path}/secrets`, {
    metadata: { name: `${name}-certs`, ownerReferences },
    stringData: await createCertificates(release),
  })
  return false
}

async function createCertificates(release: Release): Promise<Record<string, string>> {
  const { name, namespace } = release
  const folder = mkdtempSync(join(release.folder, 'openssl-'))
  async function create(file: string, extensions: readonly string[], signer = ''): Promise<void> {
    const request = `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=${file}`
    const files = `-keyout ${file}.key -out ${file}.crt ${signer}`
    const words = `${request} ${files}`.trim().split(' ')
    await outputOf([...words, ...extensions.flatMap((extension) => ['-addext', extension])], { cwd: folder })
  }

  const services = [`${name}-etcd`, `*.${name}-etcd-headless`]
  const names = [
    'localhost',
    ...services.flatMap((service) => [service, `${service}.${namespace}`, `${service}.${namespace}.svc`]),
  ]
  const alternatives = `subjectAltName=IP:127.0.0.1,${names.map((candidate) => `DNS:${candidate}`).join()}`
  const leaf = 'basicConstraints=CA:FALSE'
  const signer = '-CA etcd-ca.crt -CAkey etcd-ca.key'
  for (const file of ['ca', 'sa', 'etcd-ca']) await create(file, [])
  for (const file of ['etcd-server', 'etcd-peer'])
    await create(file, [leaf, 'extendedKeyUsage=serverAuth,clientAuth', alternatives], signer)
  for (const file of ['apiserver-etcd-client', 'etcd-healthcheck-client'])
    await create(file, [leaf, 'extendedKeyUsage=clientAuth'], signer)
  return Object.fromEntries(
    readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  )
}
