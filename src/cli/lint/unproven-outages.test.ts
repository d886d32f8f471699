import { expect, test } from 'vitest'
import { printNamespaceLimits } from '../../core/cluster/host/outputs.fixture.ts'
import { tryRun } from '../try-run.fixture.ts'

const run = (command: string, values: object, ...args: readonly string[]) =>
  tryRun([command, 'values.yaml', '--chart', '0.36', '--namespace', 'shop', ...args], {
    'values.yaml': JSON.stringify(values),
    'host.txt': printNamespaceLimits('shop', []),
  })

async function findFinding(values: object, rule: string) {
  const findings = JSON.parse((await run('lint', values, '-o', 'json')).out) as readonly { rule: string }[]
  return findings.find((finding) => finding.rule === rule)
}

test.each([
  { image: {}, isUpstream: true },
  { image: { registry: '', repository: 'ghcr.io/loft-sh/vcluster-oss' }, isUpstream: true },
  { image: { repository: 'acme/vcluster' }, isUpstream: false },
  { image: { registry: '', repository: 'mirror.internal/loft-sh/vcluster-pro' }, isUpstream: false },
  { image: { registry: 'docker.io' }, isUpstream: false },
])('a tag with a v is an error with a safe fix: $isUpstream for $image', async ({ image, isUpstream }) => {
  const values = { controlPlane: { statefulSet: { image: { ...image, tag: 'v0.36.1' } } } }
  expect(await findFinding(values, 'image-tag-v')).toMatchObject(
    isUpstream
      ? { severity: 'error', fix: { kind: 'safe' } }
      : { severity: 'warning', fix: { kind: 'confirm' } },
  )
})

test('behind a mirror, the version of Kubernetes needs confirmation, and an old etcd stays an error', async () => {
  const controlPlane = {
    advanced: { defaultImageRegistry: 'mirror.internal' },
    distro: { k8s: { version: '1.35.0' } },
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: { image: { tag: '3.5.10-0' } } } } },
  }
  expect(await findFinding({ controlPlane }, 'k8s-tag-format')).toMatchObject({
    severity: 'warning',
    fix: { kind: 'confirm' },
  })
  expect(await findFinding({ controlPlane }, 'etcd-image-too-old')).toMatchObject({ severity: 'error' })
})

test('a quota without a LimitRange stops the control plane only if the host is known to have none', async () => {
  const values = { policies: { resourceQuota: { enabled: true }, limitRange: { enabled: false } } }
  expect((await run('whatif', values)).out).toMatch(
    /^The file has errors.\n.*unless the namespace has a LimitRange/,
  )
  expect((await run('whatif', values, '--cluster', 'host.txt')).out).toMatch(
    /^It will not start.\nNo pod is created:/,
  )
})

const lookup = '(lookup "v1" "Namespace" "" "kube-system")'
test.each([
  { manifestsTemplate: `{{ ${lookup}.metadata.uid }}`, severity: 'warning' },
  { manifestsTemplate: `{{ if not ${lookup} }}{{ fail "no" }}{{ end }}`, severity: 'warning' },
  { manifestsTemplate: `{{ fail "no" }}{{ ${lookup} }}`, severity: 'error' },
])('$manifestsTemplate gives: $severity', async ({ manifestsTemplate, severity }) => {
  const values = { experimental: { deploy: { host: { manifestsTemplate } } } }
  expect(await findFinding(values, 'chart-refuses')).toMatchObject({ severity })
})
