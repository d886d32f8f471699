import {
  type Finding,
  getAtPath,
  groupItems,
  parseMinorNumber,
  type Path,
  isInstallerId,
  installerTraitsById,
} from '../../core/index.ts'
import { isPlaceholder } from '../../repositories/index.ts'
import { documentedRules, fileRules, getRuleFields } from '../documented-rules.ts'
import { applyTeamRules } from '../team-file.ts'
import { sortErrorsFirst } from './check-values.ts'
import type { CheckedFile } from './check.ts'
import type { LintTarget } from './folder-targets.ts'

// Finds conflicts between the virtual clusters of one repository: two in the same namespace, or two with the
// same node port. That is an error if they are certainly on the same host cluster, and a warning if they
// probably are.

/** Where a virtual cluster is installed. */
interface Placement {
  /** Its position among the checked configurations. */
  readonly index: number
  readonly name: string
  /** Empty if the files do not name it. */
  readonly namespace: string
  /** A key that is equal for virtual clusters that are certainly on one host cluster. */
  readonly host: string
  /**
   * A key that is equal for those that probably are, because their manifests are applied by hand from one
   * folder.
   */
  readonly likelyHost: string
  readonly place: NonNullable<Finding['filePosition']>
}

/**
 * Only declarative installers count. A script or a module can switch to another host cluster between two
 * installations, or remove the first one.
 */
const isDeclarative = (tool: string, file: string): boolean =>
  (isInstallerId(tool) && installerTraitsById[tool].isGitOps === true) ||
  /(?:^|\/)kustomization\.ya?ml$/.test(file)

/**
 * Adds a finding to each virtual cluster that shares a namespace or a node port with another. `checked` has
 * the results of `targets`, in the same order.
 */
export function addSharedHostFindings(
  targets: readonly LintTarget[],
  checked: readonly CheckedFile[],
): readonly CheckedFile[] {
  const placements = new Map(targets.flatMap(findPlacement).map((placement) => [placement.index, placement]))
  const hosts = groupItems([...placements.values()], ({ likelyHost }) => likelyHost)
  const ports = checked.map(listNodePorts)
  return checked.map((file, index) => {
    const placement = placements.get(index)
    if (!placement) return file
    const group = hosts.get(placement.likelyHost) ?? []
    const neighbours = group.filter(({ namespace }) => namespace !== '' && namespace === placement.namespace)
    const findings = [
      needsOwnNamespace(file) ? reportSharedNamespace(placement, neighbours) : null,
      ...[...(ports[index] ?? [])].map(([port, path]) =>
        reportSharedPort(
          placement,
          group.filter((other) => ports[other.index]?.has(port)),
          port,
          path,
        ),
      ),
    ].filter((finding) => finding !== null)
    if (findings.length === 0) return file
    const { verdict } = file
    const teamFindings = applyTeamRules(findings, file.fixable?.team ?? null)
    return {
      ...file,
      verdict: { ...verdict, findings: sortErrorsFirst([...teamFindings, ...verdict.findings]) },
    }
  })
}

/** Returns one placement, or none if the files do not tell for certain where the target is installed. */
function findPlacement({ repository, cluster }: LintTarget, index: number): readonly Placement[] {
  if (!repository || cluster?.isInstallerFound !== true) return []
  // `origin` is made of the file in which the installation starts, and the host cluster.
  const { tool, name, namespace, comparisonKey, hostCluster, file, getFile } = repository.traced
  if (comparisonKey === undefined || !isDeclarative(tool, file)) return []
  if ([name.value, namespace?.value, hostCluster].some((text) => isPlaceholder(text))) return []
  const { location: position } = namespace ?? name
  const folder = file.slice(0, file.lastIndexOf('/') + 1)
  return [
    {
      index,
      name: name.value,
      namespace: namespace?.value ?? '',
      host: comparisonKey,
      likelyHost: comparisonKey.startsWith(file)
        ? `${folder}*${comparisonKey.slice(file.length)}`
        : comparisonKey,
      place: { line: position.line, column: 1, file: getFile(position.file).name },
    },
  ]
}

/**
 * Reports another virtual cluster in the same namespace. Releases with the same name are variants of one
 * virtual cluster, and do not count.
 */
function reportSharedNamespace(
  { name, namespace, host, place }: Placement,
  group: readonly Placement[],
): Finding | null {
  const onSameHost = group.find((candidate) => candidate.name !== name && candidate.host === host)
  const other = onSameHost ?? group.find((candidate) => candidate.name !== name)
  if (!other) return null
  const conflict = `${name} and ${other.name} are both installed in "${namespace}"`
  return {
    ...getRuleFields(fileRules.neighbour),
    severity: onSameHost ? 'error' : 'warning',
    paths: [],
    configField: 'release.namespace',
    filePosition: place,
    message: onSameHost
      ? `${conflict}, so the control plane of ${name} exits at startup. Give each its own namespace.`
      : `${conflict}. If that is on one host cluster, the control plane of ${name} exits at startup: give each its own namespace.`,
  }
}

const toServicePath = (key: string): Path => `controlPlane.service.${key}`.split('.')

/**
 * Lists the fixed node ports of the control plane's Service, each with the path of its setting. `spec.ports`
 * replaces the ports of the chart.
 */
function listNodePorts({ verdict }: CheckedFile): ReadonlyMap<number, Path> {
  const values = verdict.config?.overrides ?? {}
  const [type, listedPorts, enabled] = ['spec.type', 'spec.ports', 'enabled'].map((key) =>
    getAtPath(values, toServicePath(key)),
  )
  if ((type !== 'NodePort' && type !== 'LoadBalancer') || enabled === false) return new Map()
  const listedPortKeys = Array.isArray(listedPorts)
    ? listedPorts.map((_, index) => `spec.ports.${index}.nodePort`)
    : []
  const paths = (listedPortKeys.length > 0 ? listedPortKeys : ['httpsNodePort', 'kubeletNodePort']).map(
    toServicePath,
  )
  return new Map(
    paths.flatMap((path) => {
      const port = getAtPath(values, path)
      return typeof port === 'number' && port > 0 ? [[port, path] as const] : []
    }),
  )
}

function reportSharedPort(
  placement: Placement,
  group: readonly Placement[],
  port: number,
  path: Path,
): Finding | null {
  const others = group.filter(
    ({ name, namespace }) => name !== placement.name || namespace !== placement.namespace,
  )
  const onSameHost = others.find(({ host }) => host === placement.host)
  const other = onSameHost ?? others[0]
  const rule = other && documentedRules.find(({ id }) => id === 'nodeport-collision')
  if (!other || !rule) return null
  const names = [placement, other].map(({ name, namespace }) =>
    placement.name === other.name ? `${namespace}/${name}` : name,
  )
  const conflict = `${names.join(' and ')} both use node port ${port}`
  return {
    ...getRuleFields(rule),
    severity: onSameHost ? 'error' : 'warning',
    paths: [path],
    message: onSameHost
      ? `${conflict}, so Kubernetes will reject the second Service. Give each its own port.`
      : `${conflict}. If that is on one host cluster, Kubernetes will reject the second Service: give each its own port.`,
  }
}

/** Since chart 0.25, a virtual cluster cannot share its namespace. In 0.24, `reuseNamespace` allows it. */
function needsOwnNamespace({ verdict, fixable }: CheckedFile): boolean {
  // Values in the format before 0.20 are checked with a newer chart than the one that runs.
  if (!verdict.config || fixable?.importResult.convertedFromDistro !== null) return false
  const minor = parseMinorNumber(verdict.config.chart) ?? 0
  return (
    minor > 24 ||
    (minor === 24 && getAtPath(verdict.config.overrides, ['experimental', 'reuseNamespace']) !== true)
  )
}
