import type { Edit, JsonObject } from '../core/index.ts'

// The files and changes with which the tests follow a plan, in the page and on the command line.

const indent = (text: string, width: number): string => text.replaceAll(/^(?=.)/gm, ' '.repeat(width))

export const filesByInstaller = {
  helm: (values: string) => ({ name: 'shop.yaml', text: `# Ours.\n${values}` }),
  'argo-cd': (values: string, version: string) => ({
    name: 'shop-app.yaml',
    text: `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec:
  destination: {namespace: shop, server: https://kubernetes.default.svc}
  syncPolicy:
    automated: {prune: true, selfHeal: true}
  source:
    repoURL: https://charts.loft.sh
    chart: vcluster
    targetRevision: ${version}
    helm:
      valuesObject:
${indent(values, 8)}`,
  }),
  flux: (values: string, version: string) => ({
    name: 'release.yaml',
    text: `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: shop}
spec:
  chart: {spec: {chart: vcluster, version: ${version}, sourceRef: {kind: HelmRepository, name: loft}}}
  upgrade:
    remediation:
      retries: 3
  values:
${indent(values, 4)}`,
  }),
  terraform: (values: string, version: string) => ({
    name: 'main.tf',
    text: `resource "helm_release" "shop" {
  name       = "shop"
  namespace  = "shop"
  repository = "https://charts.loft.sh"
  chart      = "vcluster"
  version    = "${version}"
  atomic     = true
  values = [<<-EOT
${indent(values, 4)}  EOT
  ]
}
`,
  }),
}

export const password = 'Xk93jfQp2Lw8Zr'
const toPath = (dotted: string) => dotted.split('.')
export const set = (dotted: string, value: string | number): Edit => ({
  op: 'set',
  path: toPath(dotted),
  value,
})
export const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const memory = 'controlPlane.statefulSet.resources.limits.memory'
export const envPath = toPath('controlPlane.statefulSet.env')

/** The password stands within three lines of the settings that change. */
export function buildRunningValues(hasSecret: boolean, change: keyof typeof changes = 'plain'): JsonObject {
  const claim = { volumeClaim: { storageClass: 'hdd' } }
  const deploy = { enabled: true, statefulSet: { highAvailability: { replicas: 4 }, persistence: claim } }
  const env = [hasSecret ? { name: 'DB_PASSWORD', value: password } : { name: 'TZ', value: 'UTC' }]
  const statefulSet = { resources: { limits: { memory: '3Gi' } }, env }
  // Its backup stops the control plane, so the full plan pauses Argo CD, and the short one does not.
  if (change === 'plain on SQLite') return { controlPlane: { statefulSet } }
  return change === 'minors'
    ? { controlPlane: { statefulSet }, sleepMode: { enabled: false } }
    : { controlPlane: { backingStore: { etcd: { deploy } }, statefulSet } }
}

export const members = set(`${etcd}.highAvailability.replicas`, 3)
export const changes = {
  plain: { edits: [set(memory, '5Gi')] },
  'plain on SQLite': { edits: [set(memory, '5Gi')] },
  minors: { edits: [set(memory, '5Gi')], chart: '0.34' },
  rebuild: { edits: [members] },
  'rebuild+other': {
    edits: [members, set(`${etcd}.persistence.volumeClaim.storageClass`, 'ssd'), set(memory, '5Gi')],
  },
  'refused+other': { edits: [set(`${etcd}.persistence.volumeClaim.size`, '1Gi'), set(memory, '5Gi')] },
}

const listKeys = <Key extends string>(table: Record<Key, unknown>) => Object.keys(table) as Key[]

/** Each installer with each change, with and without a password. */
export const stepFileCases = listKeys(filesByInstaller).flatMap((installer) =>
  listKeys(changes).flatMap((change) =>
    (['no secret', 'secret'] as const)
      .filter((secret) => change !== 'refused+other' || secret === 'no secret')
      .map((secret) => ({ installer, change, secret })),
  ),
)
