import type { PlaceholderValues, FaultyComponent } from './command-placeholders.ts'

// Rewrites the command templates of the symptom tables to use label selectors where an object's name is
// unknown. In a template, `$VC` is the release name, `$NS` its namespace, and `$POD` the pod with the fault.
// An unknown name has the value `NAME` or `POD`.

/**
 * Shows the state and events of everything that runs a virtual cluster, whether it is a StatefulSet or a
 * Deployment, with or without etcd.
 */
export const describeReleaseTemplate =
  'kubectl describe pods,statefulsets,deployments,replicasets,pvc --selector=release=$VC --namespace=$NS'

/** The labels of the chart, and those that vCluster gives to synced pods. */
const selectors: Readonly<Record<FaultyComponent, string>> = {
  'control-plane': '--selector=app=vcluster,release=$VC',
  etcd: '--selector=app=vcluster-etcd,release=$VC',
  coredns: '--selector=k8s-app=vcluster-kube-dns',
  workload: '--selector=vcluster.loft.sh/managed-by=$VC',
}

/**
 * Matches the start of a command about one pod, such as `kubectl logs $POD`. The groups are the verb and the
 * pod.
 */
const podCommand = /^kubectl (logs|describe|get|exec) (?:pod\/)?(\$POD|\$VC-0|\$ETCD-0)(?= )/

/**
 * Makes a command about one pod use the pod that the text names, or else a selector for the pod's component.
 */
function adaptPodReference(text: string, names: PlaceholderValues): string {
  const [prefix, verb, pod] = podCommand.exec(text) ?? []
  if (prefix === undefined) return text
  const rest = text.slice(prefix.length)
  const isOfEtcd = pod === '$ETCD-0' && names.ETCD !== names.VC
  const fixedOwner = isOfEtcd ? 'etcd' : 'control-plane'
  const owner = pod === '$POD' ? names.podComponent : fixedOwner
  const isNamed =
    names.POD !== 'POD' && owner === names.podComponent && (pod === '$POD' || names.POD === names.MEMBER)
  // `$$POD` is the escaped form of `$POD` in a replacement.
  if (isNamed || owner === null) return text.replace(pod ?? '', '$$POD')
  // kubectl exec has no selector, but finds a pod of a Service. etcd always is a StatefulSet.
  if (verb === 'exec') return owner === 'control-plane' ? `kubectl exec service/$VC${rest}` : text
  // With a selector, kubectl shows only ten lines unless told otherwise.
  if (verb === 'logs')
    return `kubectl logs ${selectors[owner]}${rest.includes('--tail') ? '' : ' --tail=-1'}${rest}`
  return `kubectl ${verb} pods ${selectors[owner]}${rest.replace('jsonpath={.', 'jsonpath={.items[*].')}`
}

/**
 * Matches a command about `statefulset/$VC` that reads no JSONPath. The group is the command up to its verb.
 */
const workloadCommand =
  /^(kubectl (?:get|describe|scale|rollout (?:restart|status))) statefulset\/\$VC(?= )(?!.*jsonpath)/

/**
 * Makes a command template work for every kind of control plane. It uses labels to find pods that the text
 * does not name, and the StatefulSet, which may be a Deployment. A command that only reads needs no release
 * name, because a namespace holds one virtual cluster.
 */
export function generalizeCommandTemplate(text: string, names: PlaceholderValues): string {
  const generalText = adaptPodReference(text, names).replace(
    workloadCommand,
    (_, prefix: string) => `${prefix} statefulsets,deployments ${selectors['control-plane']}`,
  )
  // Without a release name, the selector asks only for the presence of the label.
  return names.VC === 'NAME' && /^kubectl (?:get|describe|logs) /.test(generalText)
    ? generalText.replace(',release=$VC', '').replace(/(--selector=(?:release|\S+managed-by))=\$VC/, '$1')
    : generalText
}
