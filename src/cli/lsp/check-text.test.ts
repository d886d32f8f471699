import { expect, test } from 'vitest'
import type { Io } from '../command.ts'
import { applyFixToText, lintDocument } from './check-text.ts'

const helmRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: blue, namespace: sky}
spec:
  chart:
    spec: {chart: vcluster, version: 0.36.1}
  values:
`

test.each([
  { name: 'a values file', head: '', indent: '' },
  { name: 'a HelmRelease', head: helmRelease, indent: '    ' },
])('the quick fix merges a repeated key in $name', async ({ head, indent }) => {
  const embed = (values: string): string => head + values.replaceAll(/^(?=.)/gm, indent)
  const io: Partial<Io> = { readFile: () => Promise.reject(new Error('no such file')) }
  const text = embed('controlPlane:\n  coredns: {}\ncontrolPlane:\n  # why\n  statefulSet: {}\n')
  const { findings } = await lintDocument(io as Io, 'vcluster.yaml', text)
  const found = findings.find(({ finding }) => finding.rule === 'value-key-twice')
  const fixedText = found?.finding.fix && (await applyFixToText(found, found.finding.fix))
  expect(fixedText).toBe(embed('controlPlane:\n  coredns: {}\n  # why\n  statefulSet: {}\n'))
})
