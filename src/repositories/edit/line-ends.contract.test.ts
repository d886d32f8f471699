import { expect, test } from 'vitest'
import { applyPatch, repairLineEnds } from '../../core/index.ts'
import { afterGitApply, changeInFiles } from './file-change.setup.ts'

const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: team}
spec:
  chart: {spec: {chart: vcluster, version: 0.36.1}}
  values:
    logging:
      encoding: json
`

test.each(['\r\n', '\r\r\n'])('a patch applies to a file with %j, and leaves CRLF', async (lineEnd) => {
  const file = { name: 'shop.yaml', text: release.replaceAll('\n', lineEnd) }
  const { patches } = await changeInFiles([{ ...file, ...repairLineEnds(file.text) }], 'shop', (config) =>
    applyPatch(config, { edits: [{ op: 'set', path: ['telemetry', 'enabled'], value: false }] }),
  )
  expect(afterGitApply([file], patches)[0]?.text).toBe(
    `${release}    telemetry:\n      enabled: false\n`.replaceAll('\n', '\r\n'),
  )
})
