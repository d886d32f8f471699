import type { JsonObject, Path } from '../../../text/json.ts'
import { read, getAtPath, formatPath } from '../../../text/values/tree.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { Rule, RuleContext, RawFinding, RuleExample } from '../../engine/rule.ts'
import { ruleExample } from '../../engine/example.ts'
import { fix, editValue } from '../../engine/fixes.ts'
import { findInitSecurityContextPath } from '../../../cluster/topology/pods/host-pods.ts'
import { t } from '../../../../i18n/index.ts'

// With runAsNonRoot, the kubelet refuses each container whose user is root. Both settings of a container
// override those of its pod, and without a user, that of the image applies.

interface Container {
  readonly contextPath: Path
  /** Only for the chart's containers, whose default images run as root. */
  readonly imagePath?: Path
}

/** Matches vCluster's own images, also in a mirror. Source: Dockerfile.release, which has no USER. */
const vclusterImagePattern = /(?:^|\/)loft-sh\/vcluster(?:-oss|-pro)?$/

const suggestedUserId = 12345
const controlPlanePath = valuePaths.controlPlaneStatefulSet

const securityExample = (security: JsonObject): RuleExample =>
  ruleExample.controlPlane({ statefulSet: { security } })
const etcdExample = (podSecurityContext: JsonObject): RuleExample =>
  ruleExample.controlPlane({
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: { security: { podSecurityContext } } } } },
  })
const nonRoot = { runAsNonRoot: true }

export const nonRootRule: Rule = {
  id: 'runasnonroot-uid0',
  severity: 'error',
  stops: 'its-pod',
  title: 'The kubelet will not start the pod',
  why: 'The chart adds its default user 0 to your security context, which is root. Init containers and etcd run as root unless you name a user.',
  docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
  check: (context) => [
    ...checkPod(context, controlPlanePath, listOtherControlPlaneContainers(context.values)),
    ...(context.topology.hasEtcdStatefulSet ? checkPod(context, valuePaths.etcdStatefulSet, []) : []),
  ],
  examples: {
    bad: [
      securityExample({ containerSecurityContext: nonRoot }),
      securityExample({ podSecurityContext: { ...nonRoot, runAsUser: 1000 } }),
      securityExample({ podSecurityContext: nonRoot, containerSecurityContext: { runAsUser: 1000 } }),
      etcdExample(nonRoot),
      {
        ...ruleExample.statefulSet({
          image: { repository: 'loft-sh/vcluster-oss' },
          security: { containerSecurityContext: { ...nonRoot, runAsUser: null } },
        }),
        cluster: { platform: 'gke' },
      },
    ],
    good: [
      securityExample({ containerSecurityContext: { ...nonRoot, runAsUser: 1000 } }),
      securityExample({ podSecurityContext: nonRoot, containerSecurityContext: { runAsUser: null } }),
      etcdExample({ ...nonRoot, runAsUser: 1000 }),
      { ...etcdExample(nonRoot), cluster: { platform: 'openshift' } },
      {},
    ],
  },
}

function listOtherControlPlaneContainers(values: JsonObject): readonly Container[] {
  const contextPath = findInitSecurityContextPath(values)
  const userContainers = ['initContainers', 'sidecarContainers'].flatMap((key) =>
    read
      .list(values, [...controlPlanePath, key])
      .map((_, index) => ({ contextPath: [...controlPlanePath, key, String(index), 'securityContext'] })),
  )
  return [{ contextPath, imagePath: [...contextPath.slice(0, -1), 'image'] }, ...userContainers]
}

function checkPod(
  context: RuleContext,
  workloadPath: Path,
  otherContainers: readonly Container[],
): readonly RawFinding[] {
  const { values } = context
  const podPath = [...workloadPath, 'security', 'podSecurityContext']
  const mainContainer = {
    contextPath: [...workloadPath, 'security', 'containerSecurityContext'],
    imagePath: [...workloadPath, 'image'],
  }
  const findSetting = ({ contextPath }: Container, key: string): Path =>
    (getAtPath(values, [...contextPath, key]) ?? null) === null ? [...podPath, key] : [...contextPath, key]
  const readUser = (container: Container) => read.number(values, findSetting(container, 'runAsUser'))

  const refusedContainers = [mainContainer, ...otherContainers].filter((container) => {
    if (!read.isTrue(values, findSetting(container, 'runAsNonRoot'))) return false
    return (
      readUser(container) === 0 || (readUser(container) === null && runsAsRootByDefault(context, container))
    )
  })
  const [container] = refusedContainers
  if (!container) return []

  const user = readUser(mainContainer) || read.number(values, [...podPath, 'runAsUser']) || suggestedUserId
  const idPaths = [
    ...refusedContainers.flatMap(({ contextPath }) => [
      [...contextPath, 'runAsUser'],
      [...contextPath, 'runAsGroup'],
    ]),
    [...podPath, 'fsGroup'],
  ]
  const edits = idPaths.filter((path) => !read.number(values, path)).map((path) => editValue.set(path, user))
  const finding = {
    paths: [findSetting(container, 'runAsNonRoot'), [...container.contextPath, 'runAsUser']],
    fix: fix.toConfirm(t`Run as user ${user}`, ...edits),
  }
  if (refusedContainers.some((refused) => readUser(refused) === 0)) {
    return [{ ...finding, message: t`runAsNonRoot is set, but the user is still 0.` }]
  }
  // A policy of the host cluster may still assign a user, so this is not an error.
  const message = t`runAsNonRoot is set, but ${formatPath(container.contextPath)} names no user, and the image runs as root.`
  return [{ ...finding, severity: 'warning', stops: 'api', message }]
}

function runsAsRootByDefault({ values, cluster, catalog }: RuleContext, { imagePath }: Container): boolean {
  // OpenShift assigns a user. Files for it remove the chart's user, which is all we see without a platform.
  const hasNoUser = ['containerSecurityContext', 'podSecurityContext'].every(
    (key) => read.number(values, [...controlPlanePath, 'security', key, 'runAsUser']) === null,
  )
  if (!imagePath || cluster.platform === 'openshift' || (cluster.platform === null && hasNoUser)) return false
  const repositoryPath = [...imagePath, 'repository']
  const repository = read.string(values, repositoryPath)
  return repository === read.string(catalog.defaults, repositoryPath) || vclusterImagePattern.test(repository)
}
