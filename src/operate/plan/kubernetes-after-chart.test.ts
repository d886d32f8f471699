import { expect, test } from 'vitest'
import { nestedValues, renderedState } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { planKubernetesAfterChart } from './kubernetes-after-chart.ts'
import { inputBetween } from './plan-between.fixture.ts'
import { correctNewValues } from './steps/correction-steps.ts'

const pinned = (tag: string) => nestedValues({ 'controlPlane.distro.k8s.image.tag': tag })

test.each([
  { request: 'a new pin', wanted: pinned('v1.36.0'), isOnlyKubernetesLeft: false, isOptional: undefined },
  { request: 'nothing else', wanted: {}, isOnlyKubernetesLeft: true, isOptional: undefined },
  { request: 'another change', wanted: {}, isOnlyKubernetesLeft: false, isOptional: true },
])(
  'Kubernetes must catch up only if the user asks for it: $request',
  async ({ wanted, isOnlyKubernetesLeft, isOptional }) => {
    const input = await inputBetween(['0.36', {}], ['0.36', wanted])
    // An intermediate upgrade has held Kubernetes back.
    const correctionReport = correctNewValues(input, await renderedState('0.36', pinned('v1.34.0')))
    const upgrades = planKubernetesAfterChart(input, { correctionReport, isOnlyKubernetesLeft, file: '' })
    expect(upgrades.map((upgrade) => upgrade.isOptional)).toEqual([isOptional, isOptional])
  },
)
