import { expect, test } from 'vitest'
import { spawnSync } from '../../testing/child-process.setup.ts'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { blocksOfStep, type End, planBetween } from '../plan/plan-between.fixture.ts'
import { commandsIn } from './stores/stand-ins.fixture.ts'

/** Whether the last block of an upgrade passes, if kubectl prints these fields of the workload. */
async function passesCheck(from: End, to: End, label: string, images = ''): Promise<boolean> {
  const check = commandsIn(blocksOfStep(await planBetween(from, to, 'argo-cd'), 'upgrade')).at(-1)
  const kubectl = `case "$*" in *statefulset*labels.chart*) echo '${label}' ;; *image*) echo '${images}' ;; esac`
  return (
    spawnSync('/bin/sh', { input: `kubectl() { ${kubectl}; }\nvcluster() { :; }\n${check}` }).status === 0
  )
}

test.each([
  ['vcluster-0.36.1', true],
  ['tenant-0.36.1_5f2c1a', true],
  ['vcluster-0.35.3', false],
  ['vcluster-0.36.10', false],
  ['vcluster-0.36.1-rc.1', false],
  ['', false],
])('the label "%s" proves chart 0.36.1: %s', async (label, isProven) => {
  expect(await passesCheck(['0.35.3', {}], ['0.36.1', {}], label)).toBe(isProven)
})

test.each([
  ['v1.35.2', true],
  ['v1.34.0', false],
])('the image %s proves an upgrade of Kubernetes alone: %s', async (tag, isProven) => {
  const pin = (pinned: string): End => [
    '0.36.1',
    nestedValues({ 'controlPlane.distro.k8s.image.tag': pinned }),
  ]
  expect(await passesCheck(pin('v1.34.0'), pin('v1.35.2'), 'vcluster-0.36.1', `kubernetes:${tag}`)).toBe(
    isProven,
  )
})
