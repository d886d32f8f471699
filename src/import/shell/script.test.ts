import { describe, expect, it, test } from 'vitest'
import { importText } from '../import-text.ts'

const telemetry = { telemetry: { enabled: false } }

test('reads scripts and Terraform with carriage returns only', async () => {
  const script = '#!/bin/sh\rvcluster create a --set telemetry.enabled=false\r'
  expect(await importText(script)).toMatchObject({ release: { name: 'a' }, values: telemetry })
  const terraform =
    '# Team a\rresource "helm_release" "a" {\r  # Pinned\r  chart = "vcluster"\r  values = [yamlencode({ telemetry = { enabled = false } })]\r}\r'
  expect(await importText(terraform)).toMatchObject({ kind: 'terraform', values: telemetry })
})

describe('a command', () => {
  test.each([
    './bin/vcluster create a --set telemetry.enabled=false',
    '"$BIN/vcluster" create a --set telemetry.enabled=false',
    String.raw`C:\tools\vcluster.exe create a --set telemetry.enabled=false`,
    'sudo -E /usr/local/bin/helm install a loft/vcluster --set telemetry.enabled=false',
    'if ! vcluster create a --set telemetry.enabled=false; then exit 1; fi',
    './vcluster-linux-amd64 create a --set telemetry.enabled=false',
    'vcluster-cli create a --set telemetry.enabled=false',
    '"$VCLUSTER" create a --set telemetry.enabled=false',
    '\t$(HELM) upgrade --install a loft/vcluster --set telemetry.enabled=false',
    'timeout 5m helm3 upgrade --install a loft/vcluster --set telemetry.enabled=false',
    'bash -c "vcluster create a --set telemetry.enabled=false"',
    'vcluster platform create vcluster a --set telemetry.enabled=false',
    'NAME="a b" vcluster create a --set telemetry.enabled=false',
    'vcluster\u00a0create a\u00a0--set telemetry.enabled=false',
    'Now run `vcluster create a --set telemetry.enabled=false`{{exec}}, and wait: it takes a minute.',
  ])('is found: %s', async (text) => {
    expect(await importText(text)).toMatchObject({
      kind: 'command',
      release: { name: 'a' },
      values: telemetry,
    })
  })

  test.each([
    '#!/bin/sh\n# vcluster create old\nvcluster create a --set telemetry.enabled=false',
    'steps:\n  - run: |\n      # vcluster create old\n      vcluster create a --set telemetry.enabled=false',
  ])('does not count in a comment: %s', async (text) => {
    expect(await importText(text)).toMatchObject({ release: { name: 'a' }, values: telemetry })
  })

  it('is not read from comments in YAML', async () => {
    const text = 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\n# To try it:\n#   vcluster create a\n'
    expect(await importText(text)).toMatchObject({ reason: 'unrecognised' })
  })
})

const listed = (name: string, chart: string) => ({
  name,
  namespace: 'team',
  revision: '2',
  status: 'deployed',
  chart,
})

test('the output of "helm list" has releases, but no values', async () => {
  const text = JSON.stringify([
    listed('a', 'vcluster-0.34.2'),
    listed('b', 'grafana-8.1.0'),
    listed('c', 'vcluster-0.30.2'),
  ])
  expect(await importText(text)).toMatchObject({ reason: 'several', options: ['team/a', 'team/c'] })
  expect(await importText(text, { release: 'c' })).toMatchObject({
    exactChartVersion: '0.30.2',
    release: { name: 'c', namespace: 'team' },
    values: {},
    notes: expect.arrayContaining([
      expect.objectContaining({ kind: 'not-included', mayHideAnySetting: true }),
    ]) as unknown,
  })
})

test.each([
  ['VALUES="${VALUES:-small.yaml}"', 'small.yaml'],
  ['readonly VALUES=${1:-small.yaml}', 'small.yaml'],
  [': "${VALUES:=small.yaml}"', 'small.yaml'],
  ['DIR=sizes\nVALUES="$DIR/small.yaml"', 'sizes/small.yaml'],
  ['VALUES=$1', '${VALUES}'],
])('names the values file of %s', async (assignment, name) => {
  const read = await importText(`#!/bin/sh\n${assignment}\nvcluster create a --values "$VALUES"\n`)
  expect(read).toMatchObject({ ok: false, message: expect.stringContaining(`the file ${name}:`) as string })
})

test.each([
  ['variable "a" { default = true }\nprovider "b" {\n  c = var.a == true ? "d" : null\n}', 'Terraform'],
  ['#!/bin/bash\n# a: b\nask() {\n  echo "name: $1"\n}', 'script'],
  ['FROM alpine:3\nRUN apk add helm', 'Dockerfile'],
  ["To see how it works, open the page: it's there.", 'neither values'],
])('names the language of %s', async (text, name) => {
  expect(await importText(text)).toMatchObject({
    ok: false,
    message: expect.stringContaining(name) as string,
  })
})

test.each([
  ["{ values=$(base64); } <<'VALUES'", 'VALUES'],
  ["$values = [Convert]::ToBase64String([Text.Encoding]::UTF8.GetBytes(@'", "'@))"],
])('reads the command that releases up to 1.4 printed for the vCluster CLI: %s', async (start, end) => {
  const command = 'vcluster create shop --namespace=team --chart-version=0.36.1 --values="$values"'
  const read = await importText([start, 'telemetry:', '  enabled: false', end, command].join('\n'))
  expect(read).toMatchObject({
    values: { telemetry: { enabled: false } },
    release: { name: 'shop', namespace: 'team' },
  })
})
