import { expect, test } from 'vitest'
import { emptyHostFacts } from '../../checks/engine/example-config.ts'
import { buildExampleNode } from '../../checks/rules/host-cluster/host-nodes.ts'
import type { HostFacts, Taint } from '../host/host-facts.ts'
import type { JsonObject } from '../../text/json.ts'
import { findFittingNodes } from './node-fit.ts'

const arch = 'kubernetes.io/arch'
const computeClass = 'cloud.google.com/compute-class'
const armTaint: Taint = { key: arch, value: 'arm64', effect: 'NoSchedule' }
const classTaint: Taint = { key: computeClass, value: 'fast', effect: 'NoSchedule' }
const onArm = { nodeSelector: { [arch]: 'arm64' } }
const requireOneOf = (...matchExpressions: JsonObject[]) => ({
  affinity: {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: matchExpressions.map((expression) => ({ matchExpressions: [expression] })),
      },
    },
  },
})
const arm = { key: arch, operator: 'In', values: ['arm64'] }

test.each<{ about: string; podSpec: JsonObject; taints: Taint[]; fits: boolean; platform?: 'eks' }>([
  { about: 'selects arm64', podSpec: onArm, taints: [armTaint], fits: true },
  { about: 'requires arm64 by affinity', podSpec: requireOneOf(arm), taints: [armTaint], fits: true },
  {
    about: 'selects the class',
    podSpec: { nodeSelector: { [computeClass]: 'fast' } },
    taints: [classTaint],
    fits: true,
  },
  {
    about: 'selects another class',
    podSpec: { nodeSelector: { [computeClass]: 'b' } },
    taints: [classTaint],
    fits: false,
  },
  {
    about: 'only allows arm64',
    podSpec: requireOneOf(arm, { key: 'a', operator: 'Exists' }),
    taints: [armTaint],
    fits: false,
  },
  { about: 'meets a second taint', podSpec: onArm, taints: [armTaint, classTaint], fits: false },
  { about: 'runs on EKS', podSpec: onArm, taints: [armTaint], fits: false, platform: 'eks' },
])(
  'with the tolerations that GKE adds, a pod that $about fits: $fits',
  ({ podSpec, taints, fits, platform }) => {
    const host: HostFacts = {
      ...emptyHostFacts,
      platform: platform ?? 'gke',
      nodes: [buildExampleNode({ taints })],
    }
    const fit = findFittingNodes(host, { podSpec, containers: [], initContainers: [] })
    expect(fit?.fitting).toHaveLength(fits ? 1 : 0)
  },
)
