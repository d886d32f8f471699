import { expect, test } from 'vitest'
import { applyPatch } from '../../../../apply.ts'
import { type Config, defaultConfig } from '../../../../config.ts'
import { derive } from '../../../../derive.ts'
import type { JsonObject } from '../../../../text/json.ts'
import { loadChartOfMinor } from '../../../../chart/load-version.ts'
import { getAtPath } from '../../../../text/values/tree.ts'
import { buildExtraArgsPath } from './extra-args.ts'

const version = await loadChartOfMinor('0.36')
if (!version) throw new Error('no chart 0.36')

const configOf = (tag: string, k8s: JsonObject): Config => ({
  ...defaultConfig,
  chart: '0.36',
  overrides: { controlPlane: { distro: { k8s: { image: { tag }, ...k8s } } } },
})
const found = (config: Config) =>
  derive(config, version).findings.filter(({ rule }) => /^feature-gate|^flag-unknown/.test(rule))
const api = (...extraArgs: string[]) => ({ apiServer: { extraArgs } })

test.each([
  ['v1.35.0', '--feature-gates=ComponentSLIs=true', 'error', 'was removed in Kubernetes 1.35'],
  ['v1.34.0', '--feature-gates=GangScheduling=true', 'error', 'exists since Kubernetes 1.35'],
  ['v1.36.0', '--feature-gates="watchlist=true"', 'error', 'Did you mean "WatchList"?'],
  ['v1.36.0', '--feature-gates=TopologyManagerPolicyOptions=false', 'error', 'since Kubernetes 1.36'],
  ['v1.99.0', '--feature-gates=FromTheFuture=true', 'warning', 'may not start'],
  ['v1.34.0', '--no-such-thing', 'error', 'Kubernetes 1.34 does not know --no-such-thing'],
  ['v1.99.0', '--no-such-thing', 'warning', 'may not start'],
  ['v1.99.0', '--audit-log-pth=-', 'error', 'Did you mean "--audit-log-path"?'],
  ['v1.36.0', '--cloud-provider=external', 'error', 'was removed in Kubernetes 1.33'],
  ['v1.34.0', '--insecure-port=0', 'error', 'was removed in Kubernetes 1.24'],
  ['v1.34.0', '--node-monitor-period=1s', 'error', 'is a flag of controllerManager'],
])('%s with %s', (tag, flag, severity, expected) => {
  expect(found(configOf(tag, api(flag)))).toMatchObject([
    { severity, message: expect.stringContaining(expected) },
  ])
})

test.each([
  ['v1.34.0', api('--feature-gates=ComponentSLIs=true,CustomCPUCFSQuotaPeriod=true,')],
  ['v1.34.0', api('--audit_log_path=-', '--default-watch-cache-size=0')],
  ['v1.36.0', api('--min-compatibility-version=1.35')],
  ['v1.34.0', { scheduler: { extraArgs: ['--never-read'] } }],
  ['v1.34.0', { apiServer: { command: ['/bin/wrapper'], extraArgs: ['--of-the-wrapper'] } }],
])('%s accepts %j', (tag, k8s) => {
  expect(found(configOf(tag, k8s))).toEqual([])
})

test.each([
  ['--feature-gates=AllBeta=true,kube:WatchLsit=true', ['--feature-gates=AllBeta=true,kube:WatchList=true']],
  ['--feature-gates=AllBeta=true,ComponentSLIs=true', ['--feature-gates=AllBeta=true']],
  ['--feature-gates=NodeSwp=false', undefined],
  ['--oidc-client=a=b', ['--oidc-client-id=a=b']],
])('fixes %s', (flag, flags) => {
  const config = configOf('v1.36.0', api(flag))
  const { overrides } = applyPatch(config, found(config)[0]?.fix?.patch ?? {})
  expect(getAtPath(overrides, buildExtraArgsPath('apiServer'))).toEqual(flags)
})
