import type { Path } from '../../core/text/json.ts'
import { formatPath } from '../../core/text/values/tree.ts'
import { normalizeObjectKind } from '../../core/text/tables/kinds.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { t } from '../../i18n/index.ts'
import type { DiagnosisInput } from '../input.ts'
import { policyEnabledPaths } from '../../core/cluster/topology/resources/resources.ts'
import type { AvoidingChange } from '../../core/cluster/topology/trial/avoiding-changes.ts'

// Names the rights that the account which installs a release lacks, and the change that makes them needless.

type KnownValues = Pick<DiagnosisInput, 'valuesAnalysis'>

export interface RightsStep {
  readonly text: string
  /** The first setting that the step changes. */
  readonly settingPath?: Path | undefined
}

interface DeniedRequest {
  readonly verb: string
  readonly resource: string
  readonly isClusterWide: boolean
}

const deniedRequestPattern = /cannot (?<verb>[a-z]{1,20}) resource "(?<resource>[a-z/]{1,80})"/

export function readDeniedRequest(error: string): DeniedRequest | null {
  const { verb, resource } = deniedRequestPattern.exec(error)?.groups ?? {}
  return verb && resource ? { verb, resource, isClusterWide: error.includes('at the cluster scope') } : null
}

/** Returns no steps for other errors. */
export function adviseOnMissingRights(error: string, known: KnownValues): readonly RightsStep[] {
  const request = readDeniedRequest(error)
  return request
    ? adviseOnDeniedRequest(request, installationPattern.test(error), known)
    : adviseOnRulesNotHeld(error, known)
}

/** Matches the words with which Helm, kubectl and the tools around them fail to install an object. */
const installationPattern =
  /failed|error when (?:creating|retrieving)|unable to (?:create|apply|continue|install)/i

function adviseOnDeniedRequest(
  { verb, resource, isClusterWide }: DeniedRequest,
  isInstallation: boolean,
  known: KnownValues,
): readonly RightsStep[] {
  if (resource === 'namespaces' && ['get', 'create', 'patch'].includes(verb))
    return [
      {
        text: t`Ask an administrator to create the namespace, unless it exists. Then install with Helm, without --create-namespace.`,
      },
    ]
  // An installer reads each object before it writes it, and later changes and deletes it.
  const verbs = isInstallation ? 'get, list, watch, create, update, patch, delete' : verb
  const askFor = (...resources: readonly string[]): RightsStep =>
    askForRights(
      resources.map((name) => ({ name, verbs })),
      isClusterWide,
    )
  if (!isInstallation && !['create', 'patch'].includes(verb)) return [askFor(resource)]
  if (resource.startsWith('clusterrole')) {
    const { text } = askFor('clusterroles', 'clusterrolebindings')
    return [
      { text: `${text} ${t`You must also hold every right that the ClusterRole grants.`}` },
      ...listStepsWithoutClusterRole(known),
    ]
  }
  // Either setting alone brings both objects, and the quota alone rejects the control plane.
  if (resource === 'resourcequotas' || resource === 'limitranges')
    return [
      askFor('resourcequotas', 'limitranges'),
      {
        text: t`Or do without them: set policies.resourceQuota.enabled and policies.limitRange.enabled to false. Only the limits of the host cluster then apply.`,
        settingPath: policyEnabledPaths[resource === 'limitranges' ? 'limitRange' : 'resourceQuota'],
      },
    ]
  if (/^role(?:binding)?s$/.test(resource)) return [askFor('roles', 'rolebindings')]
  const change = findAvoidingChange(known, normalizeObjectKind(resource))
  return [askFor(resource), ...(change ? [describeChange(resource, change)] : [])]
}

function askForRights(
  rights: readonly { readonly name: string; readonly verbs: string }[],
  isClusterWide: boolean,
): RightsStep {
  const list = [...groupItems(rights, ({ verbs }) => verbs)]
    .map(([verbs, group]) => `${group.map(({ name }) => name).join(', ')} (${verbs})`)
    .join('; ')
  return {
    text: isClusterWide
      ? t`Ask an administrator for these rights in the whole cluster: ${list}.`
      : t`Ask an administrator for these rights in the namespace: ${list}.`,
  }
}

const findAvoidingChange = ({ valuesAnalysis }: KnownValues, need: string): AvoidingChange | undefined =>
  valuesAnalysis?.avoidingChanges?.get(need)

function listStepsWithoutClusterRole(known: KnownValues): readonly RightsStep[] {
  if (!known.valuesAnalysis?.avoidingChanges)
    return [
      {
        text: t`Or disable what needs a ClusterRole, such as real nodes, ingress classes and storage classes. If the chart has rbac.enableVolumeSnapshotRules.enabled, also set that to false.`,
      },
    ]
  const change = findAvoidingChange(known, 'clusterrole')
  return change ? [describeChange('clusterroles', change)] : []
}

/** Matches `{APIGroups:[""], Resources:["pods/status"], Verbs:["patch" "update"]}`. */
const ruleNotHeldPattern =
  /APIGroups:\["(?<group>[\w.*-]{0,253})"\], Resources:\["(?<resource>[\w/*-]{1,80})"\],(?: ResourceNames:\[[^\]]{0,500}\],)? Verbs:\[(?<verbs>[a-z" *]{1,200})\]/g

/** A ClusterRole with every feature has about this many. */
const maxRuleCount = 60

/** Kubernetes lets nobody grant a right that they do not hold. */
function adviseOnRulesNotHeld(error: string, known: KnownValues): readonly RightsStep[] {
  const rules = [...error.matchAll(ruleNotHeldPattern)].slice(0, maxRuleCount).map(({ groups = {} }) => {
    const { group = '', resource = '', verbs = '' } = groups
    const name = group === '' ? resource : resource.replace(/\/|$/, `.${group}$&`)
    return { resource, name, verbs: verbs.replaceAll('"', '').split(' ').join(', ') }
  })
  if (rules.length === 0) return []
  if (/clusterrole(?:binding)?s\.rbac/.test(error))
    return [askForRights(rules, true), ...listStepsWithoutClusterRole(known)]
  const avoidableRules = rules.flatMap(({ resource, name }) => {
    const change = findAvoidingChange(known, resource)
    return change ? { name, change } : []
  })
  const changeSteps = [
    ...groupItems(avoidableRules, ({ change }) => JSON.stringify(change)).values(),
  ].flatMap((group) =>
    group[0] ? describeChange(group.map(({ name }) => name).join(', '), group[0].change) : [],
  )
  return [askForRights(rules, false), ...changeSteps]
}

function describeChange(needs: string, { removedPaths, disabledPath }: AvoidingChange): RightsStep {
  const sentences = [
    t`Or do without ${needs}.`,
    removedPaths.length > 0 && t`Remove ${removedPaths.map(formatPath).join(', ')}.`,
    disabledPath &&
      t`Set ${formatPath(disabledPath)} to false. vCluster’s snapshots then cannot include volumes.`,
  ]
  return {
    text: sentences.filter(Boolean).join(' '),
    settingPath: removedPaths[0] ?? disabledPath ?? undefined,
  }
}
