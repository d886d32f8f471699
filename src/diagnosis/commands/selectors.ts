import type { PlaceholderValues, FaultyComponent } from './command-placeholders.ts'
import { hasKnownPodName, hasKnownReleaseName } from './template-words.ts'

// A diagnosis often does not know the name of the object that a command is about. This file rewrites command
// templates to use label selectors then.
//
// A template has these placeholders. `names` holds their values, such as `names.VC` for `$VC`.
// - `$VC` is the release name, and `$NS` its namespace.
// - `$ETCD` is the StatefulSet that runs etcd.
// - `$VC-0` is the first pod of the control plane, and `$ETCD-0` the first pod of etcd. A template uses them
//   when any pod of that component will do.
// - `$POD` is the faulty pod.

/**
 * A template about one pod, in parts: `kubectl logs $POD --tail=50` has the verb `logs`, the placeholder
 * `$POD`, and the rest ` --tail=50`.
 */
interface PodCommand {
  readonly verb: string
  readonly podPlaceholder: string
  readonly rest: string
}

/**
 * Shows the state and events of everything that runs a virtual cluster, whether it is a StatefulSet or a
 * Deployment, with or without etcd.
 */
export const kubectlDescribeReleaseTemplate =
  'kubectl describe pods,statefulsets,deployments,replicasets,pvc --selector=release=$VC --namespace=$NS'

/** The labels of the chart, and those that vCluster gives to synced pods. */
const selectorsByComponent: Readonly<Record<FaultyComponent, string>> = {
  'control-plane': '--selector=app=vcluster,release=$VC',
  etcd: '--selector=app=vcluster-etcd,release=$VC',
  coredns: '--selector=k8s-app=vcluster-kube-dns',
  workload: '--selector=vcluster.loft.sh/managed-by=$VC',
}

/**
 * Matches the start of a template about one pod, such as `kubectl logs $POD` or `kubectl describe pod/$VC-0`.
 */
const podCommandPattern =
  /^kubectl (?<verb>logs|describe|get|exec) (?:pod\/)?(?<podPlaceholder>\$POD|\$VC-0|\$ETCD-0)(?= )/
/**
 * Matches the start of a template such as `kubectl scale statefulset/$VC`. It skips a template with a
 * JSONPath, which is written for one object and would not fit the list that a selector returns.
 */
const statefulSetCommandPattern =
  /^kubectl (?<verb>get|describe|scale|rollout (?:restart|status)) statefulset\/\$VC(?= )(?!.*jsonpath)/
const readOnlyCommandPattern = /^kubectl (?:get|describe|logs) /
/** Matches `--selector=release=$VC` and `--selector=vcluster.loft.sh/managed-by=$VC`. */
const releaseSelectorPattern = /(?<selectorWithoutValue>--selector=(?:release|\S+managed-by))=\$VC/

/**
 * Rewrites a template so that it needs no unknown name, and works whether the control plane is a StatefulSet
 * or a Deployment. For example, `kubectl logs $VC-0 --tail=50` becomes `kubectl logs
 * --selector=app=vcluster,release=$VC --tail=50`, unless a pod of the control plane is known by name.
 */
export function replaceUnknownNamesWithSelectors(template: string, names: PlaceholderValues): string {
  const templateWithSelectors = rewriteStatefulSetCommand(rewritePodCommand(template, names))
  // A command that only reads can do without the release name, because a namespace holds one virtual cluster.
  const canOmitReleaseName = !hasKnownReleaseName(names) && readOnlyCommandPattern.test(templateWithSelectors)
  if (canOmitReleaseName) return removeReleaseNameFromSelector(templateWithSelectors)
  return templateWithSelectors
}

/**
 * Rewrites a template about one pod. The result uses `$POD` if the faulty pod is known and suits the command.
 * Otherwise, it selects all pods of the component, such as all etcd pods.
 */
function rewritePodCommand(template: string, names: PlaceholderValues): string {
  const podCommand = parsePodCommand(template)
  if (podCommand === null) return template
  const { podPlaceholder } = podCommand
  const component = findComponent(podPlaceholder, names)
  // For a pod of an unknown component, there is no selector.
  if (component === null) return template
  if (canUseFaultyPod(podPlaceholder, component, names)) {
    // The replacement is a function, because `$` has a special meaning in a replacement string.
    return template.replace(podPlaceholder, () => '$POD')
  }
  if (podCommand.verb === 'exec') return rewriteExecCommand(template, podCommand, component)
  return formatSelectorCommand(podCommand, selectorsByComponent[component])
}

function parsePodCommand(template: string): PodCommand | null {
  const { verb, podPlaceholder } = podCommandPattern.exec(template)?.groups ?? {}
  if (verb === undefined || podPlaceholder === undefined) return null
  return { verb, podPlaceholder, rest: template.replace(podCommandPattern, '') }
}

/** Returns the component whose pod a placeholder stands for; null if that is unknown. */
function findComponent(podPlaceholder: string, names: PlaceholderValues): FaultyComponent | null {
  if (podPlaceholder === '$POD') return names.podComponent
  // Embedded etcd runs in the StatefulSet of the control plane, which has the name of the release.
  const hasEmbeddedEtcd = names.ETCD === names.VC
  return podPlaceholder === '$ETCD-0' && !hasEmbeddedEtcd ? 'etcd' : 'control-plane'
}

/**
 * Checks whether a command can be aimed at the faulty pod. For example, `kubectl logs $VC-0` can be aimed at
 * the control plane's pod `my-vcluster-1`, but not at a pod of etcd or of a tenant.
 */
function canUseFaultyPod(
  podPlaceholder: string,
  component: FaultyComponent,
  names: PlaceholderValues,
): boolean {
  if (!hasKnownPodName(names)) return false
  if (podPlaceholder === '$POD') return true
  if (names.podComponent !== component) return false
  // `podComponent` may be a guess, because a pod whose role is unknown is taken for the control plane.
  // `names.MEMBER` is no guess. It is the faulty pod if that pod is known to belong to the control plane or
  // to etcd, and otherwise the first pod of the release.
  const isComponentCertain = names.MEMBER === names.POD
  return isComponentCertain
}

/** `kubectl exec` takes no selector. But it does take a Service, and then picks one of its pods. */
function rewriteExecCommand(template: string, { rest }: PodCommand, component: FaultyComponent): string {
  if (component === 'control-plane') return `kubectl exec service/$VC${rest}`
  // Deployed etcd always is a StatefulSet, so its first pod `$ETCD-0` exists and needs no rewriting. For
  // CoreDNS and workloads, `$POD` stays for the user to fill in.
  return template
}

function formatSelectorCommand({ verb, rest }: PodCommand, selector: string): string {
  if (verb === 'logs') return `kubectl logs ${selector}${rest}`
  // With a selector, kubectl returns a list of pods.
  const restForList = rest.replace('jsonpath={.', 'jsonpath={.items[*].')
  return `kubectl ${verb} pods ${selector}${restForList}`
}

/**
 * Rewrites a template about the StatefulSet of the control plane. The control plane may be a Deployment
 * instead, and a selector finds either.
 */
function rewriteStatefulSetCommand(template: string): string {
  const { verb } = statefulSetCommandPattern.exec(template)?.groups ?? {}
  if (verb === undefined) return template
  const rest = template.replace(statefulSetCommandPattern, '')
  return `kubectl ${verb} statefulsets,deployments ${selectorsByComponent['control-plane']}${rest}`
}

/**
 * Turns `--selector=app=vcluster,release=$VC` into `--selector=app=vcluster`, and `--selector=release=$VC`
 * into `--selector=release`, which matches any value.
 */
function removeReleaseNameFromSelector(template: string): string {
  return template.replace(',release=$VC', '').replace(releaseSelectorPattern, '$<selectorWithoutValue>')
}
