import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { runsOf, seed } from '../../../testing/test-depth.setup.ts'
import { fitPods } from './choose-nodes.ts'
import type { SimulatedWorkload } from './placement.ts'

const amounts = (max: number) =>
  fc.record({ cpu: fc.integer({ min: 1, max }), memory: fc.integer({ min: 1, max }) })
const hosts = fc.array(fc.record({ size: amounts(7), zone: fc.constantFrom('a', 'b', 'c') }), {
  minLength: 1,
  maxLength: 4,
})
const shapes = fc.array(
  fc.record({
    requests: amounts(4),
    replicaCount: fc.integer({ min: 1, max: 2 }),
    apartBy: fc.constantFrom('node', 'zone', null),
  }),
  { minLength: 2, maxLength: 3 },
)

test('places as many pods as the best of all placements', async () => {
  const property = fc.property(hosts, shapes, (host, workloadShapes) => {
    const nodes = host.map((node, index) => ({ ...node, name: `n${index}` }))
    const pods = workloadShapes.flatMap((shape) => Array.from({ length: shape.replicaCount }, () => shape))
    type Node = (typeof nodes)[number]
    const countBest = (chosen: readonly (Node | null)[]): number => {
      const pod = pods[chosen.length]
      if (!pod) return chosen.filter(Boolean).length
      const options = nodes.filter((node) => {
        const together = [pod, ...pods.filter((_, index) => chosen[index] === node)]
        const fits = (['cpu', 'memory'] as const).every(
          (key) => together.reduce((sum, { requests }) => sum + requests[key], 0) <= node.size[key],
        )
        const key = pod.apartBy === 'zone' ? 'zone' : 'name'
        return (
          fits &&
          !chosen.some((other, index) => pod.apartBy && pods[index] === pod && other?.[key] === node[key])
        )
      })
      return Math.max(...[null, ...options].map((node) => countBest([...chosen, node])))
    }
    const workloads = workloadShapes.map(({ apartBy, ...shape }) => ({
      ...shape,
      placementRules: apartBy ? [{ kind: 'apart', domainKind: apartBy, isRequired: true }] : [],
    }))
    const fit = fitPods(nodes, workloads as unknown as SimulatedWorkload[])
    expect(fit.pods.filter(({ node }) => node)).toHaveLength(countBest([]))
  })
  await fc.assert(property, { seed, numRuns: runsOf(2000) })
})
