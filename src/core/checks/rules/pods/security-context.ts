import { t } from '../../../../i18n/index.ts'
import { listVolumeClaimSettings } from '../../../cluster/topology/volumes.ts'
import type { Edit } from '../../../config.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { joinNamesWithAnd, toShortText } from '../../engine/wording.ts'
import { listOpenShiftRoleRules } from '../../../chart/facts/openshift.ts'
import { findInitSecurityContextPath, getContextPaths } from '../../../cluster/topology/pods/host-pods.ts'

// These rules check the security contexts of the control plane and etcd: which user they run as, and whether
// each field is set at the right level (pod or container).

/** The paths of the two security contexts of a workload. */
interface SecurityPaths {
  readonly pod: Path
  readonly container: Path
}

/**
 * Containers that may run as root, with the edits that give them the security context of the control plane.
 */
interface RootContainers {
  /** How the message calls them, such as "the init containers". */
  readonly name: string
  /** The path of their security context. */
  readonly path: Path
  readonly edits: readonly Edit[]
}

const controlPlaneSecurity = getContextPaths('control-plane')
const etcdSecurity = getContextPaths('etcd')
const containerUserPath = [...controlPlaneSecurity.container, 'runAsUser']
const podSecurityStandardPath = splitDottedPath('policies.podSecurityStandard')
const rootlessDocs = 'loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/security/rootless-mode.mdx'

const rootUserId = 0
const podSecurityStandards = ['privileged', 'baseline', 'restricted']

const extraRoleRulesPath = splitDottedPath('rbac.role.extraRules')

const containerOnlyFields = [
  'allowPrivilegeEscalation',
  'capabilities',
  'privileged',
  'readOnlyRootFilesystem',
  'procMount',
]
const podOnlyFields = ['fsGroup', 'fsGroupChangePolicy', 'supplementalGroups', 'sysctls']

// The examples of the rules use these settings.
const rootlessSettings = { runAsNonRoot: true, runAsUser: 12345, runAsGroup: 12345 }
const rootlessInitContainers = { distro: { k8s: { securityContext: rootlessSettings } } }

export const securityContextRules: readonly Rule[] = [
  {
    id: 'openshift-uid',
    severity: 'warning',
    title: 'OpenShift rejects the control plane',
    why: 'It forbids root, which is the default user, and requires additional permissions for the endpoints of Services without a selector.',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/environment/openshift.mdx'],
    check: checkOpenShift,
    examples: {
      bad: [
        { cluster: { platform: 'openshift' } },
        {
          ...securityExample({ containerSecurityContext: rootlessSettings }),
          cluster: { platform: 'openshift' },
        },
      ],
      good: [
        {},
        {
          cluster: { platform: 'openshift' },
          overrides: {
            controlPlane: { statefulSet: { security: { containerSecurityContext: rootlessSettings } } },
            rbac: {
              role: {
                extraRules: listOpenShiftRoleRules(Infinity),
              },
            },
          },
        },
      ],
    },
  },
  {
    id: 'pss-value',
    severity: 'error',
    stops: 'api',
    title: 'Invalid pod security standard',
    why: 'It must be privileged, baseline or restricted. Otherwise the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check: checkPodSecurityStandard,
    examples: {
      bad: [ruleExample.policies({ podSecurityStandard: 'strict' })],
      good: [{}, ruleExample.policies({ podSecurityStandard: 'restricted' })],
    },
  },
  {
    id: 'rootless-fsgroup',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'The pod may not be able to write to its volume',
    why: 'A new volume belongs to root. Only fsGroup gives another user write access.',
    docs: [rootlessDocs],
    check: (context) =>
      listVolumeClaimSettings(context)
        .filter(({ hasAnyClaim }) => hasAnyClaim)
        .flatMap(({ componentName }) => checkFsGroup(context.values, componentName)),
    examples: {
      bad: [
        securityExample({ containerSecurityContext: rootlessSettings }, rootlessInitContainers),
        securityExample({ containerSecurityContext: { runAsUser: 1 } }, rootlessInitContainers),
      ],
      good: [
        {},
        securityExample(
          { containerSecurityContext: rootlessSettings, podSecurityContext: { fsGroup: 12345 } },
          rootlessInitContainers,
        ),
      ],
    },
  },
  {
    id: 'rootless-incomplete',
    severity: 'info',
    title: 'Some containers may still run as root',
    why: 'Init containers and etcd do not inherit these settings from the control plane. They run as the user of their image, usually root.',
    docs: ['loft-sh/vcluster chart/templates/_init-containers.tpl@v0.36.1'],
    check: checkRemainingRootContainers,
    examples: {
      bad: [
        securityExample({
          containerSecurityContext: rootlessSettings,
          podSecurityContext: { fsGroup: 12345 },
        }),
        securityExample({ containerSecurityContext: { runAsUser: 1 }, podSecurityContext: { fsGroup: 1 } }),
      ],
      good: [
        {},
        securityExample(
          { containerSecurityContext: rootlessSettings, podSecurityContext: { fsGroup: 12345 } },
          rootlessInitContainers,
        ),
        securityExample({
          containerSecurityContext: rootlessSettings,
          podSecurityContext: { runAsUser: 1, fsGroup: 1 },
        }),
      ],
    },
  },
  {
    id: 'securitycontext-level',
    severity: 'error',
    title: 'Security setting at the wrong level',
    why: 'Some settings are for containers only, such as capabilities, and some for pods only, such as fsGroup.',
    docs: ['https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'],
    check: (context) =>
      [controlPlaneSecurity, etcdSecurity].flatMap(({ pod, container }) => [
        ...checkMisplacedFields(context, {
          fields: containerOnlyFields,
          wrongPath: pod,
          rightPath: container,
        }),
        ...checkMisplacedFields(context, { fields: podOnlyFields, wrongPath: container, rightPath: pod }),
      ]),
    examples: {
      bad: [
        securityExample({ podSecurityContext: { capabilities: { drop: ['ALL'] } } }),
        securityExample({ containerSecurityContext: { fsGroup: 12345 } }),
      ],
      good: [
        {},
        securityExample({
          podSecurityContext: { fsGroup: 12345 },
          containerSecurityContext: { capabilities: { drop: ['ALL'] } },
        }),
      ],
    },
  },
]

function checkOpenShift(context: RuleContext): readonly RawFinding[] {
  const { values, cluster } = context
  if (cluster.platform !== 'openshift') return []
  const grantedResources = new Set(
    read.list(values, extraRoleRulesPath).flatMap((roleRule) => read.list(roleRule, ['resources'])),
  )
  const missingRules = listOpenShiftRoleRules(context.chartMinor).filter(
    ({ resources }) => !resources.every((resource) => grantedResources.has(resource)),
  )
  const permissionEdits =
    missingRules.length === 0 ? [] : [editList.append(context, extraRoleRulesPath, ...missingRules)]

  const runsAsRoot = read.number(values, containerUserPath) === rootUserId
  if (runsAsRoot) {
    const message = t`OpenShift does not allow the control plane to run as root, unless its service account may use the SCC anyuid.`
    // With null, the chart sets no user, and OpenShift chooses one from the range of the namespace.
    const edits = [editValue.set(containerUserPath, null), ...permissionEdits]
    return [
      { paths: [containerUserPath], message, fix: fix.toConfirm(t`Let OpenShift choose the user`, ...edits) },
    ]
  }
  if (missingRules.length === 0) return []
  return [
    {
      paths: [extraRoleRulesPath],
      title: t`OpenShift rejects synced endpoints`,
      message: t`OpenShift requires a Role rule for ${missingRules.flatMap(({ resources }) => resources).join(', ')}.`,
      fix: fix.toConfirm(t`Add the rule`, ...permissionEdits),
    },
  ]
}

function checkPodSecurityStandard({ values }: RuleContext): readonly RawFinding[] {
  const standard = getAtPath(values, podSecurityStandardPath) ?? ''
  const isValid = typeof standard === 'string' && podSecurityStandards.includes(standard)
  if (standard === '' || isValid) return []
  return [
    {
      paths: [podSecurityStandardPath],
      message: t`The control plane exits with "${toShortText(standard)}": use privileged, baseline or restricted.`,
      fix: fix.toConfirm(t`Use baseline`, editValue.set(podSecurityStandardPath, 'baseline')),
    },
  ]
}

function checkFsGroup(values: JsonObject, componentName: 'control plane' | 'etcd'): readonly RawFinding[] {
  const security = componentName === 'etcd' ? etcdSecurity : controlPlaneSecurity
  const userId = readEffectiveUserId(values, security)
  const fsGroupPath = [...security.pod, 'fsGroup']
  const hasFsGroup = read.number(values, fsGroupPath) !== null
  const isNonRoot = userId > rootUserId
  if (!isNonRoot || hasFsGroup) return []
  const message =
    componentName === 'etcd'
      ? t`etcd runs as user ${userId}, but without fsGroup it may not be able to write to its volume.`
      : t`The control plane runs as user ${userId}, but without fsGroup it may not be able to write to its volume.`
  const fsGroupFix = fix.safe(t`Set fsGroup to ${userId}`, editValue.set(fsGroupPath, userId))
  return [{ paths: [fsGroupPath], message, fix: fsGroupFix }]
}

/** If the control plane does not run as root, reports the other containers that still may. */
function checkRemainingRootContainers({ values, topology }: RuleContext): readonly RawFinding[] {
  if (readEffectiveUserId(values, controlPlaneSecurity) <= rootUserId) return []
  const initContainers = findRootInitContainers(values)
  const etcdContainers = topology.hasEtcdStatefulSet ? findRootEtcdContainers(values) : null
  const rootContainers = [initContainers, etcdContainers].filter((containers) => containers !== null)
  if (rootContainers.length === 0) return []
  const names = joinNamesWithAnd(rootContainers.map(({ name }) => name))
  return [
    {
      paths: rootContainers.map(({ path }) => path),
      message: t`The control plane does not run as root, but ${names} may.`,
      fix: fix.safe(t`Use the same security context`, ...rootContainers.flatMap(({ edits }) => edits)),
    },
  ]
}

function findRootInitContainers(values: JsonObject): RootContainers | null {
  const path = findInitSecurityContextPath(values)
  const podUserId = readUserId(values, controlPlaneSecurity.pod) ?? rootUserId
  if (hasSettings(values, path) || podUserId > rootUserId) return null
  const copyEdit = editValue.set(path, read.object(values, controlPlaneSecurity.container))
  return { name: t`the init containers`, path, edits: [copyEdit] }
}

function findRootEtcdContainers(values: JsonObject): RootContainers | null {
  if (hasSettings(values, etcdSecurity.container) || hasSettings(values, etcdSecurity.pod)) return null
  const edits = [editValue.set(etcdSecurity.container, read.object(values, controlPlaneSecurity.container))]
  const copiedUserId = readUserId(values, controlPlaneSecurity.container) ?? rootUserId
  // Without fsGroup, that user could not write to the volume of etcd.
  if (copiedUserId > rootUserId) edits.push(editValue.set([...etcdSecurity.pod, 'fsGroup'], copiedUserId))
  return { name: 'etcd', path: etcdSecurity.container, edits }
}

/** Reports the fields that are in the security context at `wrongPath`, but belong in that at `rightPath`. */
function checkMisplacedFields(
  { values, overrides }: RuleContext,
  { fields, wrongPath, rightPath }: { fields: readonly string[]; wrongPath: Path; rightPath: Path },
): readonly RawFinding[] {
  const rightSectionName = rightPath.at(-1) ?? ''
  const findings: RawFinding[] = []
  for (const field of fields) {
    const oldPath = [...wrongPath, field]
    const newPath = [...rightPath, field]
    const value = getAtPath(values, oldPath) ?? null
    if (value === null) continue
    const edits = [editValue.unset(oldPath)]
    const isAlreadyInRightPlace = getAtPath(overrides, newPath) !== undefined
    if (!isAlreadyInRightPlace) edits.push(editValue.set(newPath, value))
    const message = t`${field} belongs in ${rightSectionName}.`
    findings.push({ paths: [oldPath], message, fix: fix.safe(t`Move it to ${rightSectionName}`, ...edits) })
  }
  return findings
}

/** The setting of the container overrides that of the pod. */
function readEffectiveUserId(values: JsonObject, { pod, container }: SecurityPaths): number {
  return readUserId(values, container) ?? readUserId(values, pod) ?? rootUserId
}

function readUserId(values: JsonObject, securityPath: Path): number | null {
  return read.number(values, [...securityPath, 'runAsUser'])
}

/** A read-only root says nothing about the user. */
function hasSettings(values: JsonObject, sectionPath: Path): boolean {
  return Object.keys(read.object(values, sectionPath)).some((key) => key !== 'readOnlyRootFilesystem')
}

function securityExample(security: JsonObject, otherSettings: JsonObject = {}): RuleExample {
  return ruleExample.controlPlane({ ...otherSettings, statefulSet: { security } })
}
