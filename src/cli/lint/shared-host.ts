import { type Finding, get, groupBy, minorOf, type Path } from '../../core/index.ts'
import { isPlaceholder } from '../../repositories/index.ts'
import { documentedRules, fileRules, ruleFields } from '../documented-rules.ts'
import { withTeamRules } from '../team-file.ts'
import { errorsFirst } from './check-values.ts'
import type { CheckedFile } from './check.ts'
import type { LintTarget } from './targets-below.ts'

/** Where a virtual cluster is installed. */
interface Residence {
  readonly index: number
  readonly name: string
  readonly namespace: string
  /** Equal for those that are certainly on one host cluster. */
  readonly host: string
  /** Equal for those that probably are: manifests that are applied by hand, from one folder. */
  readonly likelyHost: string
  readonly place: NonNullable<Finding['place']>
}

/** Scripts and modules can change the host cluster between two installations, or remove the first one. */
const isDeclarative = (tool: string, file: string): boolean =>
  tool === 'flux' || tool === 'argo-cd' || /(?:^|\/)kustomization\.ya?ml$/.test(file)

/** Reports the virtual clusters that share a namespace or a node port of one host cluster. `checked` has the results of `targets`, in their order. */
export function withSharedHosts(
  targets: readonly LintTarget[],
  checked: readonly CheckedFile[],
): readonly CheckedFile[] {
  const residences = new Map(targets.flatMap(residenceOf).map((one) => [one.index, one]))
  const hosts = groupBy([...residences.values()], ({ likelyHost }) => likelyHost)
  const ports = checked.map(nodePortsOf)
  return checked.map((file, index) => {
    const one = residences.get(index)
    if (!one) return file
    const group = hosts.get(one.likelyHost) ?? []
    const neighbours = group.filter(({ namespace }) => namespace !== '' && namespace === one.namespace)
    const findings = [
      needsOwnNamespace(file) ? findingOf(one, neighbours) : null,
      ...[...(ports[index] ?? [])].map(([port, path]) =>
        portFinding(
          one,
          group.filter((other) => ports[other.index]?.has(port)),
          port,
          path,
        ),
      ),
    ].filter((finding) => finding !== null)
    if (findings.length === 0) return file
    const { verdict } = file
    const own = withTeamRules(findings, file.fixable?.team ?? null)
    return { ...file, verdict: { ...verdict, findings: errorsFirst([...own, ...verdict.findings]) } }
  })
}

function residenceOf({ repository, cluster }: LintTarget, index: number): readonly Residence[] {
  if (!repository || cluster?.isInstalled !== true) return []
  const { tool, name, namespace, origin, destination, file, fileAt } = repository.found
  if (origin === undefined || !isDeclarative(tool, file)) return []
  if ([name.value, namespace?.value, destination].some((text) => isPlaceholder(text))) return []
  const { at } = namespace ?? name
  const folder = file.slice(0, file.lastIndexOf('/') + 1)
  return [
    {
      index,
      name: name.value,
      namespace: namespace?.value ?? '',
      host: origin,
      likelyHost: origin.startsWith(file) ? `${folder}*${origin.slice(file.length)}` : origin,
      place: { line: at.line, column: 1, file: fileAt(at.file).name },
    },
  ]
}

/** Releases of the same name are variants of one virtual cluster. */
function findingOf({ name, namespace, host, place }: Residence, group: readonly Residence[]): Finding | null {
  const certain = group.find((one) => one.name !== name && one.host === host)
  const other = certain ?? group.find((one) => one.name !== name)
  if (!other) return null
  const both = `${name} and ${other.name} are both installed in "${namespace}"`
  return {
    ...ruleFields(fileRules.neighbour),
    severity: certain ? 'error' : 'warning',
    paths: [],
    field: 'release.namespace',
    place,
    message: certain
      ? `${both}, so the control plane of ${name} exits at startup. Give each its own namespace.`
      : `${both}. If that is on one host cluster, the control plane of ${name} exits at startup: give each its own namespace.`,
  }
}

const service = (key: string): Path => `controlPlane.service.${key}`.split('.')

/** The fixed node ports of the control plane's Service. `spec.ports` replaces the ports of the chart. */
function nodePortsOf({ verdict }: CheckedFile): ReadonlyMap<number, Path> {
  const values = verdict.config?.overrides ?? {}
  const [type, listed, enabled] = ['spec.type', 'spec.ports', 'enabled'].map((key) =>
    get(values, service(key)),
  )
  if ((type !== 'NodePort' && type !== 'LoadBalancer') || enabled === false) return new Map()
  const own = Array.isArray(listed) ? listed.map((_, index) => `spec.ports.${index}.nodePort`) : []
  const paths = (own.length > 0 ? own : ['httpsNodePort', 'kubeletNodePort']).map(service)
  return new Map(
    paths.flatMap((path) => {
      const port = get(values, path)
      return typeof port === 'number' && port > 0 ? [[port, path] as const] : []
    }),
  )
}

function portFinding(one: Residence, group: readonly Residence[], port: number, path: Path): Finding | null {
  const others = group.filter(({ name, namespace }) => name !== one.name || namespace !== one.namespace)
  const certain = others.find(({ host }) => host === one.host)
  const other = certain ?? others[0]
  const rule = other && documentedRules.find(({ id }) => id === 'nodeport-collision')
  if (!other || !rule) return null
  const names = [one, other].map(({ name, namespace }) =>
    one.name === other.name ? `${namespace}/${name}` : name,
  )
  const both = `${names.join(' and ')} both use node port ${port}`
  return {
    ...ruleFields(rule),
    severity: certain ? 'error' : 'warning',
    paths: [path],
    message: certain
      ? `${both}, so Kubernetes will reject the second Service. Give each its own port.`
      : `${both}. If that is on one host cluster, Kubernetes will reject the second Service: give each its own port.`,
  }
}

function needsOwnNamespace({ verdict, fixable }: CheckedFile): boolean {
  // Values in the format before 0.20 are checked with a newer chart than the one that runs.
  if (!verdict.config || fixable?.imported.converted !== null) return false
  const minor = minorOf(verdict.config.chart) ?? 0
  return (
    minor > 24 || (minor === 24 && get(verdict.config.overrides, ['experimental', 'reuseNamespace']) !== true)
  )
}
