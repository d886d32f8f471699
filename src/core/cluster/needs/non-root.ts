import { buildRestrictedSecurityContexts, nonRootUserId } from '../../chart/facts/restricted-contexts.ts'
import { auditLogPaths, unreachableAuditLogSize } from '../../chart/generators/audit-policy.ts'
import type { Edit, Platform } from '../../config.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { getAtPath, isSameJson, read } from '../../text/values/tree.ts'
import { parseFlagList, readApiServerFlag } from '../topology/api-flags.ts'
import { valuePaths } from '../topology/paths.ts'
import {
  buildCorednsPod,
  corednsCapability,
  firstMinorWithCorednsContexts,
} from '../topology/pods/coredns-pod.ts'
import {
  type PodSettings,
  type PodValues,
  getContextPaths,
  listPodSettings,
} from '../topology/pods/host-pods.ts'
import { findPodSecurityFaults } from './pod-security.ts'

// "Run without root and privileges", for both the switch and the fix: the edits with which the pods of the
// chart pass the Pod Security level "restricted".

export interface NonRootInput extends PodValues {
  readonly platform: Platform | null
}

/**
 * Before 0.26, CoreDNS gets a seccomp profile only from a level for the tenants. "privileged" rejects no pod,
 * but replaces the level of each namespace. Source: loft-sh/vcluster pkg/controllers/podsecurity and
 * pkg/controllers/resources/pods/validate_pod_security.go, v0.20.6 to v0.25.2.
 */
export const needsLevelForCoredns = ({ chartMinor }: PodValues): boolean =>
  chartMinor < firstMinorWithCorednsContexts

const set = (path: Path, value: Json): Edit => ({ op: 'set', path, value })

export function runsWithoutRoot(pod: PodSettings, { values }: PodValues): boolean {
  return listFaults(pod, values).length === 0
}

function listFaults(pod: PodSettings, values: JsonObject): readonly string[] {
  const readContext = (path: Path) => ({ securityContext: read.object(values, path) })
  const podSpec =
    pod.part === 'coredns'
      ? (buildCorednsPod(values)?.podSpec ?? {})
      : { ...readContext(pod.podContextPath), containers: pod.containerContextPaths.map(readContext) }
  return findPodSecurityFaults('restricted', podSpec)
}

/** Leaves the pods alone that pass already, because an edit would restart them. */
export function buildNonRootEdits(input: NonRootInput): readonly Edit[] {
  return listPodSettings(input)
    .filter((pod) => !runsWithoutRoot(pod, input))
    .flatMap((pod) => buildNonRootPodEdits(pod, input))
}

export function buildNonRootPodEdits(pod: PodSettings, input: NonRootInput): readonly Edit[] {
  const { values } = input
  const isCoredns = pod.part === 'coredns'
  if (isCoredns && needsLevelForCoredns(input)) {
    const hasLevel = Boolean(getAtPath(values, valuePaths.podSecurityStandard))
    return hasLevel ? [] : [set(valuePaths.podSecurityStandard, 'privileged')]
  }
  const { podSecurityContext, containerSecurityContext } = buildRestrictedSecurityContexts({
    userId: chooseUserId(pod, input),
  })
  const { seccompProfile } = podSecurityContext
  const buildContainerEdits = (path: Path): readonly Edit[] => {
    const { capabilities: _capabilities, ...fields } = containerSecurityContext
    return [
      ...buildContextEdits(values, path, {
        ...fields,
        ...(getAtPath(values, [...path, 'seccompProfile']) ? { seccompProfile } : {}),
        ...(read.isTrue(values, [...path, 'privileged']) && { privileged: false }),
      }),
      ...buildCapabilityEdits(values, [...path, 'capabilities'], isCoredns),
    ]
  }
  return [
    ...buildContextEdits(values, pod.podContextPath, isCoredns ? { seccompProfile } : podSecurityContext),
    ...pod.containerContextPaths.flatMap(buildContainerEdits),
    ...(pod.part === 'control-plane' ? buildAuditPathEdits(values) : []),
  ]
}

/** OpenShift assigns the user. Without a platform, a file for it forbids root but names no user. */
function isUserAssigned({ values, platform }: NonRootInput): boolean {
  if (platform) return platform === 'openshift'
  const contexts = Object.values(getContextPaths('control-plane')).map((path) => read.object(values, path))
  return (
    contexts.some(({ runAsNonRoot }) => runAsNonRoot) &&
    contexts.every(({ runAsUser }) => typeof runAsUser !== 'number')
  )
}

function chooseUserId(pod: PodSettings, input: NonRootInput): number | null {
  if (isUserAssigned(input)) return null
  const { values } = input
  const ownIds = [...pod.containerContextPaths.slice(0, 1), pod.podContextPath].map((path) =>
    read.number(values, [...path, 'runAsUser']),
  )
  return ownIds.find(Boolean) ?? nonRootUserId
}

function buildContextEdits(values: JsonObject, path: Path, requiredFields: JsonObject): readonly Edit[] {
  // The chart's default user is root. Without another ID, only null removes it.
  const mustRemoveRoot = read.number(values, [...path, 'runAsUser']) === 0 && !('runAsUser' in requiredFields)
  const fields: JsonObject = mustRemoveRoot ? { ...requiredFields, runAsUser: null } : requiredFields
  return Object.entries(fields)
    .filter(([key, value]) => !isAccepted(getAtPath(values, [...path, key]), value))
    .map(([key, value]) => set([...path, key], value))
}

/** "restricted" also accepts any other ID except root, and a local seccomp profile. */
function isAccepted(value: Json | undefined, ourValue: Json): boolean {
  if (typeof value === 'number') return value > 0
  return isSameJson(value, ourValue) || read.string(value, ['type']) === 'Localhost'
}

/** The capability that CoreDNS needs is the only one that "restricted" allows. */
function buildCapabilityEdits(values: JsonObject, path: Path, isCoredns: boolean): readonly Edit[] {
  const oldAdded = read.list(values, [...path, 'add'])
  const add = isCoredns || oldAdded.includes(corednsCapability) ? [corednsCapability] : []
  if (read.list(values, [...path, 'drop']).includes('ALL') && isSameJson(add, oldAdded)) return []
  return [set(path, { drop: ['ALL'], ...(add.length > 0 && { add }) })]
}

/** Moves the audit log away from the path that only root can open. */
export function buildAuditPathEdits(values: JsonObject): readonly Edit[] {
  if (readApiServerFlag(values, '--audit-log-path') !== auditLogPaths.containerStdout) return []
  const path = [...valuePaths.k8sDistro, 'apiServer', 'extraArgs']
  const args = parseFlagList(read.list(values, path)).flatMap(({ name, value, items }) => {
    if (name === '--audit-log-path') return [`${name}=${auditLogPaths.apiServerStdout}`]
    return name === '--audit-log-maxsize' && value === unreachableAuditLogSize ? [] : items
  })
  return [set(path, args)]
}
