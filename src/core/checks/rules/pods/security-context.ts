import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { listVolumeClaimSettings } from '../../../cluster/topology/volumes.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { joinNamesWithAnd, formatValueForMessage } from '../../engine/wording.ts'

// These rules check the security contexts of the control plane and etcd: which user they run as, and whether
// each field is set at the right level (pod or container).

const podContextPath = [...paths.controlPlaneStatefulSet, 'security', 'podSecurityContext']
const containerContextPath = [...paths.controlPlaneStatefulSet, 'security', 'containerSecurityContext']
const etcdPodContextPath = [...paths.etcdStatefulSet, 'security', 'podSecurityContext']
const etcdContainerContextPath = [...paths.etcdStatefulSet, 'security', 'containerSecurityContext']
const podSecurityStandardPath = splitDottedPath('policies.podSecurityStandard')
const statefulSetTemplate = 'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'
const rootlessDocs = 'loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/security/rootless-mode.mdx'

const rootUser = 0
const suggestedUser = 12345

const extraRulesPath = splitDottedPath('rbac.role.extraRules')
const endpointsRule = { apiGroups: [''], resources: ['endpoints/restricted'], verbs: ['create'] }

const containerOnlyFields = [
  'allowPrivilegeEscalation',
  'capabilities',
  'privileged',
  'readOnlyRootFilesystem',
  'procMount',
]
const podOnlyFields = ['fsGroup', 'fsGroupChangePolicy', 'supplementalGroups', 'sysctls']

/** Returns the path of the init containers' security context, which is a setting of the distribution. */
export function findInitSecurityContextPath(values: JsonObject): Path {
  const distro = ['k3s', 'k0s'].find((name) =>
    read.isTrue(values, ['controlPlane', 'distro', name, 'enabled']),
  )
  return ['controlPlane', 'distro', distro ?? 'k8s', 'securityContext']
}

/** Returns the user ID of the control plane. The setting of the container overrides that of the pod. */
const readControlPlaneUser = ({ values }: Pick<RuleContext, 'values'>): number =>
  read.number(values, [...containerContextPath, 'runAsUser']) ??
  read.number(values, [...podContextPath, 'runAsUser']) ??
  rootUser

const securityExample = (security: JsonObject, otherSettings: JsonObject = {}): RuleExample =>
  ruleExample.controlPlane({ ...otherSettings, statefulSet: { security } })
const rootlessContext = { runAsNonRoot: true, runAsUser: 12345, runAsGroup: 12345 }
const rootlessInitContainers = { distro: { k8s: { securityContext: rootlessContext } } }

export const securityContextRules: readonly Rule[] = [
  {
    id: 'openshift-uid',
    severity: 'warning',
    title: 'OpenShift rejects the control plane',
    why: 'It forbids root, which is the default user, and requires an additional permission for endpoints (endpoints/restricted).',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/environment/openshift.mdx'],
    check(context) {
      if (context.cluster.platform !== 'openshift') return []
      const userPath = [...containerContextPath, 'runAsUser']
      const rules = read.list(context.values, extraRulesPath)
      const hasRule = rules.some((rule) => read.list(rule, ['resources']).includes('endpoints/restricted'))
      const isRoot = read.number(context.values, userPath) === rootUser
      if (!isRoot && hasRule) return []
      const message = isRoot
        ? t`OpenShift does not allow the control plane to run as root.`
        : t`OpenShift requires a Role rule for endpoints/restricted.`
      // With null, the chart sets no user, and OpenShift chooses one from the range of the namespace.
      const edits = [
        ...(isRoot ? [editValue.set(userPath, null)] : []),
        ...(hasRule ? [] : [editList.append(context, extraRulesPath, endpointsRule)]),
      ]
      const suggestedFix = fix.toConfirm(
        isRoot ? t`Let OpenShift choose the user` : t`Add the rule`,
        ...edits,
      )
      return [{ paths: isRoot ? [userPath] : [extraRulesPath], message, fix: suggestedFix }]
    },
    examples: {
      bad: [
        { cluster: { platform: 'openshift' } },
        {
          ...securityExample({ containerSecurityContext: rootlessContext }),
          cluster: { platform: 'openshift' },
        },
      ],
      good: [
        {},
        {
          cluster: { platform: 'openshift' },
          overrides: {
            controlPlane: { statefulSet: { security: { containerSecurityContext: rootlessContext } } },
            rbac: {
              role: {
                extraRules: [endpointsRule],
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
    title: 'Invalid pod security standard',
    why: 'It must be privileged, baseline or restricted. Otherwise the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check({ values }) {
      const configured = getAtPath(values, podSecurityStandardPath)
      if (configured === undefined || configured === null || configured === '') return []
      if (['privileged', 'baseline', 'restricted'].includes(formatValueForMessage(configured))) return []
      return [
        {
          paths: [podSecurityStandardPath],
          message: t`The control plane exits with "${formatValueForMessage(configured)}": use privileged, baseline or restricted.`,
          fix: fix.toConfirm(t`Use baseline`, editValue.set(podSecurityStandardPath, 'baseline')),
        },
      ]
    },
    examples: {
      bad: [ruleExample.policies({ podSecurityStandard: 'strict' })],
      good: [{}, ruleExample.policies({ podSecurityStandard: 'restricted' })],
    },
  },
  {
    id: 'rootless-fsgroup',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'The pod may not be able to write to its volume',
    why: 'A new volume belongs to root. Only fsGroup gives another user write access.',
    docs: [rootlessDocs],
    check(context) {
      const claims = listVolumeClaimSettings(context).filter(({ hasAnyClaim }) => hasAnyClaim)
      const etcdUser =
        read.number(context.values, [...etcdContainerContextPath, 'runAsUser']) ??
        read.number(context.values, [...etcdPodContextPath, 'runAsUser']) ??
        rootUser
      return claims.flatMap(({ componentName }) => {
        const [user, contextPath] =
          componentName === 'etcd'
            ? [etcdUser, etcdPodContextPath]
            : [readControlPlaneUser(context), podContextPath]
        const fsGroupPath = [...contextPath, 'fsGroup']
        if (user <= 0 || read.number(context.values, fsGroupPath) !== null) return []
        const message =
          componentName === 'etcd'
            ? t`etcd runs as user ${user}, but without fsGroup it may not be able to write to its volume.`
            : t`The control plane runs as user ${user}, but without fsGroup it may not be able to write to its volume.`
        return [
          {
            paths: [fsGroupPath],
            message,
            fix: fix.safe(t`Set fsGroup to ${user}`, editValue.set(fsGroupPath, user)),
          },
        ]
      })
    },
    examples: {
      bad: [
        securityExample({ containerSecurityContext: rootlessContext }, rootlessInitContainers),
        securityExample({ containerSecurityContext: { runAsUser: 1 } }, rootlessInitContainers),
      ],
      good: [
        {},
        securityExample(
          { containerSecurityContext: rootlessContext, podSecurityContext: { fsGroup: 12345 } },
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
    check(context) {
      if (readControlPlaneUser(context) <= 0) return []
      const isEmpty = (path: readonly string[]): boolean =>
        Object.keys(read.object(context.values, path)).length === 0
      const initContextPath = findInitSecurityContextPath(context.values)
      const hasNonRootPodUser =
        (read.number(context.values, [...podContextPath, 'runAsUser']) ?? rootUser) > rootUser
      const unsecuredContainers = [
        ...(isEmpty(initContextPath) && !hasNonRootPodUser
          ? [{ path: initContextPath, name: t`the init containers` }]
          : []),
        ...(context.topology.hasEtcdStatefulSet &&
        isEmpty(etcdContainerContextPath) &&
        isEmpty(etcdPodContextPath)
          ? [{ path: etcdContainerContextPath, name: 'etcd' }]
          : []),
      ]
      if (unsecuredContainers.length === 0) return []
      const controlPlaneContext = read.object(context.values, containerContextPath)
      const user = read.number(controlPlaneContext, ['runAsUser']) ?? 0
      const edits = unsecuredContainers.flatMap(({ path }) => [
        editValue.set(path, controlPlaneContext),
        // Otherwise etcd could no longer write to its volume.
        ...(path === etcdContainerContextPath && user > 0
          ? [editValue.set([...etcdPodContextPath, 'fsGroup'], user)]
          : []),
      ])
      const names = joinNamesWithAnd(unsecuredContainers.map(({ name }) => name))
      return [
        {
          paths: unsecuredContainers.map(({ path }) => path),
          message: t`The control plane does not run as root, but ${names} may.`,
          fix: fix.safe(t`Use the same security context`, ...edits),
        },
      ]
    },
    examples: {
      bad: [
        securityExample({
          containerSecurityContext: rootlessContext,
          podSecurityContext: { fsGroup: 12345 },
        }),
        securityExample({ containerSecurityContext: { runAsUser: 1 }, podSecurityContext: { fsGroup: 1 } }),
      ],
      good: [
        {},
        securityExample(
          { containerSecurityContext: rootlessContext, podSecurityContext: { fsGroup: 12345 } },
          rootlessInitContainers,
        ),
        securityExample({
          containerSecurityContext: rootlessContext,
          podSecurityContext: { runAsUser: 1, fsGroup: 1 },
        }),
      ],
    },
  },
  {
    id: 'runasnonroot-uid0',
    severity: 'error',
    title: 'The kubelet will not start the pod',
    why: 'The chart adds its default user 0 to your security context, which is root.',
    docs: [statefulSetTemplate],
    check({ values }) {
      const userPath = [...containerContextPath, 'runAsUser']
      if (
        !read.isTrue(values, [...containerContextPath, 'runAsNonRoot']) ||
        read.number(values, userPath) !== rootUser
      )
        return []
      const edits = [
        editValue.set(userPath, suggestedUser),
        editValue.set([...containerContextPath, 'runAsGroup'], suggestedUser),
        editValue.set([...podContextPath, 'fsGroup'], suggestedUser),
      ]
      return [
        {
          paths: [[...containerContextPath, 'runAsNonRoot'], userPath],
          message: t`runAsNonRoot is set, but the user is still 0.`,
          fix: fix.toConfirm(t`Run as user 12345`, ...edits),
        },
      ]
    },
    examples: {
      bad: [securityExample({ containerSecurityContext: { runAsNonRoot: true } })],
      good: [securityExample({ containerSecurityContext: rootlessContext }), {}],
    },
  },
  {
    id: 'securitycontext-level',
    severity: 'error',
    title: 'Security setting at the wrong level',
    why: 'Some settings are for containers only, such as capabilities, and some for pods only, such as fsGroup.',
    docs: ['https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'],
    check(context) {
      const levels = [
        { wrongPath: podContextPath, rightPath: containerContextPath, keys: containerOnlyFields },
        { wrongPath: containerContextPath, rightPath: podContextPath, keys: podOnlyFields },
        { wrongPath: etcdPodContextPath, rightPath: etcdContainerContextPath, keys: containerOnlyFields },
        { wrongPath: etcdContainerContextPath, rightPath: etcdPodContextPath, keys: podOnlyFields },
      ]
      return levels.flatMap(({ wrongPath, rightPath, keys }) =>
        keys.flatMap((key) => {
          const path = [...wrongPath, key]
          const configured = getAtPath(context.values, path)
          if (configured === undefined || configured === null) return []
          const isAlreadySet = getAtPath(context.overrides, [...rightPath, key]) !== undefined
          const moveEdits = [
            editValue.unset(path),
            ...(isAlreadySet ? [] : [editValue.set([...rightPath, key], configured)]),
          ]
          const level = rightPath.at(-1) ?? ''
          return [
            {
              paths: [path],
              message: t`${key} belongs in ${level}.`,
              fix: fix.safe(t`Move it to ${level}`, ...moveEdits),
            },
          ]
        }),
      )
    },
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
