import { t } from '../../../../i18n/index.ts'
import { resolveTenantKubernetesVersion } from '../../../cluster/topology/kubernetes-version.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { parseDnsLabel } from '../../../text/formats/names.ts'
import type { Path } from '../../../text/json.ts'
import { findDuplicateIndexes } from '../../../text/values/group-by.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { isSectionSwitchedOn } from './host-sync.ts'
import { skipWithPrivateNodes } from './skip-with-private-nodes.ts'

// `networking.replicateServices` copies Services from the host cluster into the virtual cluster (`fromHost`),
// or the other way (`toHost`). These rules check the source and the target of each entry.

const directions = ['fromHost', 'toHost'] as const
type Direction = (typeof directions)[number]

/** One entry of `networking.replicateServices`. */
interface Replication {
  readonly path: Path
  /** The field `from` of the entry. */
  readonly writtenSource: string
  /** The field `to` of the entry. */
  readonly target: string
  /** The source as `NAMESPACE/NAME`. If the entry names no namespace, it is that of the release. */
  readonly namespacedSource: string
}

/** Which forms of reference to a Service the control plane accepts in the field `from` or `to`. */
interface ReferenceForms {
  /** `NAME` */
  readonly allowsBareName: boolean
  /** `NAMESPACE/NAME` */
  readonly allowsNamespace: boolean
}

const referenceFormsByDirection: Record<Direction, { source: ReferenceForms; target: ReferenceForms }> = {
  fromHost: {
    source: { allowsBareName: true, allowsNamespace: true },
    target: { allowsBareName: false, allowsNamespace: true },
  },
  toHost: {
    source: { allowsBareName: false, allowsNamespace: true },
    target: { allowsBareName: true, allowsNamespace: false },
  },
}

const serviceSyncDocsLink = 'loft-sh/vcluster pkg/controllers/register.go@v0.36.1'
const suggestedNameSuffix = '-replicated'
const maxServiceNameLength = 63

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
    docs: [serviceSyncDocsLink],
    check: (context) => directions.flatMap((direction) => checkRepeatedSources(context, direction)),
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
    docs: [serviceSyncDocsLink],
    check: (context) => directions.flatMap((direction) => checkRepeatedTargets(context, direction)),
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
    docs: [serviceSyncDocsLink],
    check: (context) =>
      directions.flatMap((direction) => [
        ...checkReferences(context, direction),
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

/** Lists the entries of one direction in `networking.replicateServices`. */
export function listServiceReplications(
  { values, release }: RuleContext,
  direction: Direction,
): readonly Replication[] {
  const listPath = ['networking', 'replicateServices', direction]
  return read.list(values, listPath).map((item, index) => {
    const writtenSource = read.scalarAsString(item, ['from'])
    const hasNamespace = writtenSource.includes('/')
    return {
      path: [...listPath, String(index)],
      writtenSource,
      target: read.scalarAsString(item, ['to']),
      namespacedSource: hasNamespace ? writtenSource : `${release.namespace}/${writtenSource}`,
    }
  })
}

function checkTargetsInHostCluster(context: RuleContext): readonly RawFinding[] {
  const replications = listServiceReplications(context, 'toHost')
  if (replications.length === 0) return []
  const chartServiceNames = listChartServiceNames(context)
  return replications
    .filter((replication) => chartServiceNames.has(replication.target))
    .map((replication) =>
      reportTakenTarget(replication, describeHostServiceDeletion(context, replication.target)),
    )
}

/**
 * Lists the Services that the chart creates. If the caller cannot render the chart, only that of the control
 * plane is known.
 */
function listChartServiceNames({
  overrides,
  release,
  renderObjectsForOverrides,
}: RuleContext): ReadonlySet<string> {
  const renderedObjects = renderObjectsForOverrides?.(overrides) ?? []
  const services = renderedObjects.filter(({ kind }) => kind === 'Service')
  const renderedNames = services.map((service) => read.scalarAsString(service, ['metadata', 'name']))
  return new Set([release.name, ...renderedNames])
}

function describeHostServiceDeletion({ values, release }: RuleContext, serviceName: string): string {
  // With `setOwner`, the Service of the control plane owns the synced objects, so they are deleted with it.
  const isOwnerSet = read.isTrue(values, splitDottedPath('experimental.syncSettings.setOwner'))
  if (isOwnerSet && serviceName === release.name)
    return t`${serviceName} is the Service of the control plane. vCluster deletes it whenever the source is missing, and with it all synced pods and volume claims.`
  return describeDeletion(serviceName)
}

function checkTargetsInVirtualCluster(context: RuleContext): readonly RawFinding[] {
  const hasDns = isSectionSwitchedOn(context.values, 'controlPlane.coredns')
  const findings: RawFinding[] = []
  for (const replication of listServiceReplications(context, 'fromHost')) {
    const target = replication.target
    if (target === 'default/kubernetes') {
      findings.push({ ...reportTakenTarget(replication, describeDeletion(target)), severity: 'warning' })
    } else if (target === 'kube-system/kube-dns' && hasDns) {
      findings.push(
        reportTakenTarget(replication, `${describeDeletion(target)} ${t`No pod starts without it.`}`),
      )
    }
  }
  return findings
}

function describeDeletion(serviceName: string): string {
  return t`The Service ${serviceName} already exists. vCluster does not replace it, and deletes it whenever the source is missing.`
}

function reportTakenTarget(replication: Replication, message: string): RawFinding {
  const targetPath = [...replication.path, 'to']
  const maxPrefixLength = maxServiceNameLength - suggestedNameSuffix.length
  const suggestedName = replication.target.slice(0, maxPrefixLength) + suggestedNameSuffix
  return {
    paths: [targetPath],
    message,
    fix: fix.toConfirm(t`Use ${suggestedName}`, editValue.set(targetPath, suggestedName)),
  }
}

function checkRepeatedSources(context: RuleContext, direction: Direction): readonly RawFinding[] {
  const replications = listServiceReplications(context, direction)
  const effectiveReplications = new Set(keepLastForEachSource(replications))
  return replications
    .filter((replication) => replication.writtenSource !== '' && !effectiveReplications.has(replication))
    .map((replication) => ({
      paths: [replication.path],
      message: t`This entry has no effect: only the last one for ${replication.writtenSource} is used.`,
      fix: fix.toConfirm(t`Remove this entry`, editList.remove(context, replication.path)),
    }))
}

/** Reports each effective replication whose target an earlier one already has. */
function checkRepeatedTargets(context: RuleContext, direction: Direction): readonly RawFinding[] {
  const effectiveReplications = keepLastForEachSource(listServiceReplications(context, direction))
  const repeatedIndexes = findDuplicateIndexes(effectiveReplications, (replication) => replication.target)
  return effectiveReplications
    .filter((replication, index) => replication.target !== '' && repeatedIndexes.has(index))
    .map((replication) => ({
      paths: [[...replication.path, 'to']],
      message: t`${replication.target} is already the target of another entry, so it may not lead to ${replication.writtenSource}. Use another name.`,
    }))
}

/** Returns the replications that take effect: a later one replaces an earlier one with the same source. */
function keepLastForEachSource(replications: readonly Replication[]): readonly Replication[] {
  const replicationsBySource = new Map<string, Replication>()
  for (const replication of replications) {
    replicationsBySource.set(replication.namespacedSource, replication)
  }
  return [...replicationsBySource.values()]
}

function checkReferences(context: RuleContext, direction: Direction): readonly RawFinding[] {
  const forms = referenceFormsByDirection[direction]
  return listServiceReplications(context, direction).flatMap((replication) => [
    ...checkReference([...replication.path, 'from'], replication.writtenSource, forms.source),
    ...checkReference([...replication.path, 'to'], replication.target, forms.target),
  ])
}

/**
 * Reports a source or target that cannot be the name of a Service, although the control plane accepts it at
 * startup.
 */
function checkReference(path: Path, reference: string, forms: ReferenceForms): readonly RawFinding[] {
  // The control plane exits on other forms, which the rule `start-refused` reports.
  if (!hasAcceptedForm(reference, forms)) return []
  if (hasValidNames(reference)) return []

  const fieldName = path.at(-1) ?? ''
  if (reference === '' && fieldName === 'to') {
    // The API server tries every address of the Service range for a Service without a name, which blocks the
    // creation of other Services. Seen with vCluster 0.36.1 on Kubernetes 1.34.3.
    const message = t`Without "to", vCluster sends a Service without a name. That can block the creation of Services in the whole host cluster, so set a name.`
    return [{ paths: [path], message }]
  }

  const expectedForm = forms.allowsNamespace ? 'NAMESPACE/NAME' : 'NAME'
  const message = t`"${reference}" in "${fieldName}" is not a Service name, so nothing is replicated. Use ${expectedForm}, with only lowercase letters, digits and hyphens.`
  const repairedReference = repairReference(reference)
  const isRepaired = hasAcceptedForm(repairedReference, forms) && hasValidNames(repairedReference)
  if (!isRepaired) return [{ paths: [path], message }]
  const repairFix = fix.toConfirm(t`Use ${repairedReference}`, editValue.set(path, repairedReference))
  return [{ paths: [path], message, fix: repairFix }]
}

function hasAcceptedForm(reference: string, forms: ReferenceForms): boolean {
  const partCount = reference.split('/').length
  if (partCount === 1) return forms.allowsBareName
  return partCount === 2 && forms.allowsNamespace
}

function hasValidNames(reference: string): boolean {
  return reference.split('/').every((part) => parseDnsLabel(part).ok)
}

/** Matches the `:80` of `web:80`. */
const portSuffixPattern = /:\d+$/
/** Matches the DNS name of a Service: `db.team`, `db.team.svc` or `db.team.svc.cluster.local`. */
const serviceDnsNamePattern = /^(?<name>[^./]+)\.(?<namespace>[^./]+)(?:\.svc(?:\.[^/]*)?)?$/

/** Corrects common mistakes. For example, `DB.team.svc:5432` becomes `team/db`. */
function repairReference(reference: string): string {
  const withoutPort = reference.trim().toLowerCase().replace(portSuffixPattern, '')
  return withoutPort.replace(serviceDnsNamePattern, '$<namespace>/$<name>')
}

/** Matches `1web` and `team/1web`, but not `1team/web`. */
const leadingDigitPattern = /(?:^|\/)\d[^/]*$/
/** Since Kubernetes 1.36, the name of a Service may start with a digit. */
const firstKubeMinorWithLeadingDigits = 36

/**
 * Reports targets whose name starts with a digit, unless the Kubernetes version of their cluster accepts
 * that.
 */
function checkLeadingDigit(context: RuleContext, direction: Direction): readonly RawFinding[] {
  const replications = listServiceReplications(context, direction).filter(
    (replication) => hasValidNames(replication.target) && leadingDigitPattern.test(replication.target),
  )
  if (replications.length === 0) return []
  const kubeMinor =
    direction === 'toHost'
      ? parseMinorNumber(context.cluster.kubeVersion)
      : resolveTenantKubernetesVersion(context).kubeMinor
  if (kubeMinor !== null && kubeMinor >= firstKubeMinorWithLeadingDigits) return []
  return replications.map((replication) => ({
    paths: [[...replication.path, 'to']],
    severity: kubeMinor === null ? 'warning' : 'error',
    message: t`Before Kubernetes 1.36, the name of a Service must start with a letter, so "${replication.target}" is not created.`,
  }))
}

function replicationExample(
  direction: Direction,
  ...pairs: readonly (readonly [from: string, to: string])[]
): RuleExample {
  const entries = pairs.map(([from, to]) => ({ from, to }))
  return {
    release: { name: 'shop', namespace: 'team' },
    overrides: { networking: { replicateServices: { [direction]: entries } } },
  }
}
