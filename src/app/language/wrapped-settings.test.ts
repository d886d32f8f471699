import { expect, test } from 'vitest'
import { loadCatalog } from '../../core/index.ts'
import { findWrappedSettings } from './wrapped-settings.ts'

const catalog = await loadCatalog('0.36')

function offer(...blocks: readonly string[]) {
  if (!catalog) throw new Error('no such chart')
  const snippet = blocks
    .map((block) => `1. Next:\n\n   \`\`\`\n${block.replaceAll(/^/gm, '   ')}\n   \`\`\`\n`)
    .join('\n')
  return findWrappedSettings({ text: '', start: 0, end: 0, snippet }, { catalog, listFindings: () => [] })
}

const [telemetryOff, telemetryOn] = ['telemetry:\n  enabled: false', 'telemetry:\n  enabled: true']
const install = 'helm upgrade --install shop loft/vcluster'
const flag = (name: string): string =>
  `controlPlane:\n  distro:\n    k8s:\n      apiServer:\n        extraArgs: [--${name}=1]`

test('blocks are merged in order, and the others are counted', async () => {
  expect(
    await offer(flag('a'), 'kubectl get pods', flag('b'), `${install} --set telemetry.enabled=false`),
  ).toMatchObject({
    count: 3,
    result: {
      text: expect.stringMatching(/--a=1[^]*--b=1[^]*telemetry:\n {2}enabled: false/),
      sentence: expect.stringContaining('1 other code block is left out'),
    },
  })
})

test.each([
  { order: 'last', blocks: [telemetryOff, telemetryOn] },
  { order: 'first', blocks: [telemetryOn, telemetryOff] },
])('blocks that conflict get no offer, also if the $order has the chart default', async ({ blocks }) => {
  expect(await offer(...blocks)).toEqual({ refusal: expect.stringContaining('differ in telemetry.enabled') })
})

test('a command that overrides its own file is no conflict', async () => {
  expect(
    await offer(
      `cat <<EOF > values.yaml\n${telemetryOn}\nEOF`,
      `${install} -f values.yaml --set telemetry.enabled=false`,
    ),
  ).toMatchObject({ result: { text: `${telemetryOff}\n` } })
})

test('more than 20 blocks are refused with that limit', async () => {
  const blocks = Array.from({ length: 21 }, (_, index) => flag(`a${index}`))
  expect(await offer(...blocks.slice(1))).toMatchObject({ count: 20 })
  expect(await offer(...blocks)).toEqual({ refusal: expect.stringContaining('at most 20') })
})
