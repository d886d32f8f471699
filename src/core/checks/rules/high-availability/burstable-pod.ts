import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import {
  type ContainerWithResources,
  listContainersWithResources,
  readResourceAmount,
} from '../../../cluster/topology/resources/resources.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'

// A user who sets equal requests and limits for the control plane expects the QoS class Guaranteed. This rule
// reports that the init container keeps the pod from getting that class.

const controlPlaneResourcesPath = [...valuePaths.controlPlaneStatefulSet, 'resources']
const initResourcesPath = [...valuePaths.k8sDistro, 'resources']

const guaranteedResources: JsonObject = {
  requests: { cpu: '2', memory: '4Gi' },
  limits: { cpu: '2', memory: '4Gi' },
}

export const burstablePodRule: Rule = {
  id: 'resources-qos-note',
  traits: { isOnlyFact: true },
  severity: 'info',
  title: 'The pod is Burstable, not Guaranteed',
  why: 'Init containers count too, and the one that unpacks Kubernetes requests less than its limit.',
  docs: [
    'https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/',
    'loft-sh/vcluster chart/templates/_init-containers.tpl@v0.36.1',
  ],
  check(context) {
    if (!isComponentGuaranteed(context, 'control plane')) return []
    if (isComponentGuaranteed(context, 'init container')) return []
    // Without any requests or limits of the init container, the message that they differ would be wrong.
    const hasInitResources = Object.keys(read.object(context.values, initResourcesPath)).length > 0
    if (!hasInitResources) return []
    const message = t`Requests and limits of its init container differ, so the pod is Burstable.`
    return [{ paths: [controlPlaneResourcesPath, initResourcesPath], message }]
  },
  examples: {
    bad: [qosExample(guaranteedResources)],
    good: [
      {},
      qosExample(guaranteedResources, {
        requests: { cpu: '100m', memory: '256Mi' },
        limits: { cpu: '100m', memory: '256Mi' },
      }),
    ],
  },
}

/**
 * Checks whether every container of a component, if it has any, requests exactly its limits of CPU and
 * memory.
 */
function isComponentGuaranteed(context: RuleContext, name: ContainerWithResources['componentName']): boolean {
  const containers = listContainersWithResources(context).filter(
    ({ componentName }) => componentName === name,
  )
  for (const container of containers) {
    for (const resource of ['cpu', 'memory']) {
      const request = readResourceAmount(context, container, 'requests', resource).amount
      const limit = readResourceAmount(context, container, 'limits', resource).amount
      if (request === null || request !== limit) return false
    }
  }
  return true
}

function qosExample(resources: JsonObject, initResources: JsonObject = {}): RuleExample {
  return ruleExample.controlPlane({
    statefulSet: { resources },
    distro: { k8s: { resources: initResources } },
  })
}
