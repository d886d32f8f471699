import { t } from '../../../../i18n/index.ts'
import { resolveTenantKubernetesVersion } from '../../../cluster/topology/kubernetes-version.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { parseDnsLabel } from '../../../text/formats/names.ts'
import type { Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { isFeatureEnabled } from './host-sync.ts'
import { skipWithPrivateNodes } from './synced-only.ts'

// `networking.replicateServices` copies Services from the host cluster into the virtual cluster (`fromHost`),
// or the other way (`toHost`). These rules check the source and the target of each entry.

const registerSource = 'loft-sh/vcluster pkg/controllers/register.go@v0.36.1'
const directions = ['fromHost', 'toHost'] as const
type Direction = (typeof directions)[number]

interface Replication {
  readonly path: Path
  readonly from: string
  readonly to: string
  /** `from` with its namespace, which is that of the release if an entry of `fromHost` omits it. */
  readonly source: string
}

/** Lists the entries of one direction in `networking.replicateServices`. */
export function listServiceReplications(
  { values, release }: RuleContext,
  direction: Direction,
): readonly Replication[] {
  const listPath = ['networking', 'replicateServices', direction]
  return read.list(values, listPath).map((item, index) => {
    const from = read.scalarAsString(item, ['from'])
    const source = from.includes('/') ? from : `${release.namespace}/${from}`
    return { path: [...listPath, String(index)], from, to: read.scalarAsString(item, ['to']), source }
  })
}

const freeNameSuffix = '-replicated'
const maxServiceNameLength = 63

function reportTakenTarget({ path, to }: Replication, message: string): RawFinding {
  const targetPath = [...path, 'to']
  const freeName = to.slice(0, maxServiceNameLength - freeNameSuffix.length) + freeNameSuffix
  return {
    paths: [targetPath],
    message,
    fix: fix.toConfirm(t`Use ${freeName}`, editValue.set(targetPath, freeName)),
  }
}

const describeDeletion = (name: string): string =>
  t`The Service ${name} already exists. vCluster does not replace it, and deletes it whenever the source is missing.`

function checkTargetsInHostCluster(context: RuleContext): readonly RawFinding[] {
  const { values, overrides, release, renderObjectsForOverrides } = context
  const entries = listServiceReplications(context, 'toHost')
  if (entries.length === 0) return []
  const services = (renderObjectsForOverrides?.(overrides) ?? []).filter(({ kind }) => kind === 'Service')
  const takenNames = new Set([
    release.name,
    ...services.map((service) => read.scalarAsString(service, ['metadata', 'name'])),
  ])
  const ownsSyncedObjects = read.isTrue(values, splitDottedPath('experimental.syncSettings.setOwner'))
  return entries
    .filter(({ to }) => takenNames.has(to))
    .map((entry) =>
      reportTakenTarget(
        entry,
        ownsSyncedObjects && entry.to === release.name
          ? t`${entry.to} is the Service of the control plane. vCluster deletes it whenever the source is missing, and with it all synced pods and volume claims.`
          : describeDeletion(entry.to),
      ),
    )
}

function checkTargetsInVirtualCluster(context: RuleContext): readonly RawFinding[] {
  const hasDns = isFeatureEnabled(context.values, 'controlPlane.coredns')
  return listServiceReplications(context, 'fromHost').flatMap((entry): RawFinding[] => {
    if (entry.to === 'default/kubernetes')
      return [{ ...reportTakenTarget(entry, describeDeletion(entry.to)), severity: 'warning' }]
    if (entry.to !== 'kube-system/kube-dns' || !hasDns) return []
    return [reportTakenTarget(entry, `${describeDeletion(entry.to)} ${t`No pod starts without it.`}`)]
  })
}

/**
 * The control plane accepts `NAME` (1 part) or `NAMESPACE/NAME` (2 parts), depending on the field. It exits
 * on other forms, which `start-refused` reports.
 */
const partCounts = {
  fromHost: { from: [1, 2], to: [2] },
  toHost: { from: [2], to: [1] },
}

const isValidReference = (text: string): boolean => text.split('/').every((part) => parseDnsLabel(part).ok)

function checkReference(
  path: Path,
  text: string,
  allowedPartCounts: readonly number[],
): readonly RawFinding[] {
  const hasAllowedPartCount = (reference: string): boolean =>
    allowedPartCounts.includes(reference.split('/').length)
  if (!hasAllowedPartCount(text) || isValidReference(text)) return []
  // Seen with vCluster 0.36.1 on Kubernetes 1.34.3, whose API server tries every address of the Service
  // range.
  if (text === '' && path.at(-1) === 'to')
    return [
      {
        paths: [path],
        message: t`Without "to", vCluster sends a Service without a name. That can block the creation of Services in the whole host cluster, so set a name.`,
      },
    ]
  // Removes a port, and turns a DNS name such as db.team.svc into team/db.
  const repairedReference = text
    .trim()
    .toLowerCase()
    .replace(/:\d+$/, '')
    .replace(/^([^./]+)\.([^./]+)(?:\.svc(?:\.[^/]*)?)?$/, '$2/$1')
  const form = allowedPartCounts.includes(2) ? 'NAMESPACE/NAME' : 'NAME'
  return [
    {
      paths: [path],
      message: t`"${text}" in "${path.at(-1) ?? ''}" is not a Service name, so nothing is replicated. Use ${form}, with only lowercase letters, digits and hyphens.`,
      ...(hasAllowedPartCount(repairedReference) &&
        isValidReference(repairedReference) && {
          fix: fix.toConfirm(t`Use ${repairedReference}`, editValue.set(path, repairedReference)),
        }),
    },
  ]
}

/** Matches `1web` and `team/1web`, but not `1team/web`. */
const leadingDigitPattern = /(?:^|\/)\d[^/]*$/

/** Kubernetes accepts a digit at the start of a Service name from 1.36. */
function checkLeadingDigit(context: RuleContext, direction: Direction): readonly RawFinding[] {
  const entries = listServiceReplications(context, direction).filter(
    ({ to }) => isValidReference(to) && leadingDigitPattern.test(to),
  )
  if (entries.length === 0) return []
  const kubernetesMinor =
    direction === 'toHost'
      ? parseMinorNumber(context.cluster.kubeVersion)
      : resolveTenantKubernetesVersion(context).minor
  if (kubernetesMinor !== null && kubernetesMinor >= 36) return []
  return entries.map(({ path, to }) => ({
    paths: [[...path, 'to']],
    severity: kubernetesMinor === null ? 'warning' : 'error',
    message: t`Before Kubernetes 1.36, the name of a Service must start with a letter, so "${to}" is not created.`,
  }))
}

const replicationExample = (
  direction: Direction,
  ...pairs: readonly (readonly [string, string])[]
): RuleExample => ({
  release: { name: 'shop', namespace: 'team' },
  overrides: {
    networking: { replicateServices: { [direction]: pairs.map(([from, to]) => ({ from, to })) } },
  },
})

const rules: readonly Rule[] = [
  {
    id: 'replicate-onto-own-service',
    severity: 'error',
    title: 'Replication deletes an existing Service',
    why: 'While the source is missing, the control plane deletes the target, whoever created it. The Service of the release also owns all synced objects on the host cluster.',
    docs: ['loft-sh/vcluster pkg/controllers/servicesync/servicesync.go@v0.36.1'],
    check: (context) => [...checkTargetsInHostCluster(context), ...checkTargetsInVirtualCluster(context)],
    examples: {
      bad: [
        replicationExample('toHost', ['default/web', 'shop']),
        replicationExample('toHost', ['default/web', 'shop-headless']),
        replicationExample('fromHost', ['kube-system/kube-dns', 'kube-system/kube-dns']),
      ],
      good: [
        replicationExample('toHost', ['default/web', 'shop-web'], ['default/etcd', 'shop-etcd']),
        replicationExample('fromHost', ['default/kubernetes', 'default/host']),
      ],
    },
  },
  {
    id: 'replicate-same-source',
    severity: 'warning',
    title: 'A Service is replicated only once',
    why: 'The control plane keeps one target for each source. For a second name, create a Service of type ExternalName that points to the first.',
    docs: [registerSource],
    check: (context) =>
      directions.flatMap((direction) => {
        const entries = listServiceReplications(context, direction)
        const lastEntryBySource = new Map(entries.map((entry) => [entry.source, entry]))
        return entries
          .filter((entry) => entry.from !== '' && lastEntryBySource.get(entry.source) !== entry)
          .map(({ path, from }) => ({
            paths: [path],
            message: t`This entry has no effect: only the last one for ${from} is used.`,
            fix: fix.toConfirm(t`Remove this entry`, editList.remove(context, path)),
          }))
      }),
    examples: {
      bad: [
        replicationExample('fromHost', ['db', 'a/db'], ['team/db', 'b/db']),
        replicationExample('toHost', ['default/web', 'a'], ['default/web', 'b']),
      ],
      good: [replicationExample('fromHost', ['a/db', 'a/db'], ['b/db', 'b/db'])],
    },
  },
  {
    id: 'replicate-same-target',
    severity: 'warning',
    title: 'Two Services have the same target',
    why: 'The control plane does not merge the sources. The target has the ports and endpoints of only one of them.',
    docs: [registerSource],
    check: (context) =>
      directions.flatMap((direction) => {
        const entries = listServiceReplications(context, direction)
        // Only the last entry of each source takes effect. Of those, all but the first with a target are
        // reported.
        const effectiveEntries = [...new Map(entries.map((entry) => [entry.source, entry])).values()]
        const firstEntryByTarget = new Map(effectiveEntries.toReversed().map((entry) => [entry.to, entry]))
        return effectiveEntries
          .filter((entry) => entry.to !== '' && firstEntryByTarget.get(entry.to) !== entry)
          .map(({ path, from, to }) => ({
            paths: [[...path, 'to']],
            message: t`${to} is already the target of another entry, so it may not lead to ${from}. Use another name.`,
          }))
      }),
    examples: {
      bad: [replicationExample('fromHost', ['a/redis', 'default/cache'], ['b/memcached', 'default/cache'])],
      good: [replicationExample('toHost', ['a/web', 'web'], ['a/web', 'web'], ['b/web', 'other'])],
    },
  },
  {
    id: 'replicate-not-a-name',
    severity: 'error',
    title: 'Invalid Service name',
    why: 'The control plane looks for exactly this namespace and name. It does not understand DNS names, ports or wildcards, and starts all the same.',
    docs: [registerSource],
    check: (context) =>
      directions.flatMap((direction) => [
        ...listServiceReplications(context, direction).flatMap((entry) =>
          (['from', 'to'] as const).flatMap((side) =>
            checkReference([...entry.path, side], entry[side], partCounts[direction][side]),
          ),
        ),
        ...checkLeadingDigit(context, direction),
      ]),
    examples: {
      bad: [
        replicationExample('fromHost', ['postgres.db.svc.cluster.local', 'default/postgres']),
        replicationExample('fromHost', ['db/*', 'db/*']),
        replicationExample('toHost', ['default/web:80', 'Web']),
        replicationExample('toHost', ['default/web', '']),
        { ...replicationExample('toHost', ['default/web', '1web']), cluster: { kubeVersion: '1.34.3' } },
      ],
      good: [
        { ...replicationExample('toHost', ['default/web', '1web']), cluster: { kubeVersion: '1.36.0' } },
        replicationExample('fromHost', ['db', '1team/db']),
        replicationExample('toHost', ['default/web', 'web']),
      ],
    },
  },
]

export const replicatedServiceRules = rules.map(skipWithPrivateNodes)
