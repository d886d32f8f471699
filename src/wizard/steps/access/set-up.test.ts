import { expect, test } from 'vitest'
import {
  findHostlessInstaller,
  type DownloadFormatId,
  getDownloadFormat,
} from '../../../core/exchange/installers/index.ts'
import { buildInstallSteps } from '../../../core/exchange/installers/shared/install.ts'
import { targets } from '../../../core/exchange/installers/shared/target-input.fixture.ts'
import { defaultConfig, type JsonObject } from '../../../core/index.ts'
import { joinScriptParts } from '../../../core/text/shell/script.ts'
import { viewOf } from '../../actions/wander.fixture.ts'
import { apiAccessSetUp } from './set-up.ts'

function stepsOf(target: DownloadFormatId, controlPlane: JsonObject) {
  const release = { ...defaultConfig.release, name: 'dev', namespace: 'team' }
  const config = { ...defaultConfig, release, overrides: { controlPlane } }
  const wanted = { ...viewOf(config), config, chart: '0.38.0', files: ['values.yaml'], hasSecrets: false }
  return buildInstallSteps(getDownloadFormat(target), { ...wanted, setUps: [apiAccessSetUp] }).map(
    ({ script, ...step }) => ({
      ...step,
      commands: joinScriptParts(script),
    }),
  )
}

const host = 'vc.acme.eu'
const balancer = (name: string): JsonObject => ({
  service: { spec: { type: 'LoadBalancer' } },
  proxy: { extraSANs: [name] },
})
const parentRefs = [{ name: 'public', namespace: 'infra' }]

test.each<[JsonObject, string]>([
  [balancer(host), 'service/dev --namespace=team'],
  [{ ingress: { enabled: true, host } }, 'ingress/dev --namespace=team'],
  [
    { tlsRoute: { enabled: true, host, parentRefs } },
    'gateways.gateway.networking.k8s.io/public --namespace=infra',
  ],
])('every tool has a step for the DNS record before Connect: %j', (controlPlane, object) => {
  for (const { id } of targets.filter((target) => !findHostlessInstaller(getDownloadFormat(target.id)))) {
    const [dns, connect] = stepsOf(id, controlPlane)
      .filter((step) => step.id !== 'deploy')
      .slice(-2)
    expect(dns?.commands.replaceAll(/ \\\n */g, ' ')).toBe(`kubectl get ${object}`)
    expect(dns?.note).toMatch(/point vc\.acme\.eu to it.* A record .* CNAME record/)
    expect(connect?.id).toBe('connect')
  }
})

test.each<JsonObject>([
  balancer('203.0.113.7'),
  balancer('a1.elb.eu-west-1.amazonaws.com'),
  { service: { spec: { type: 'LoadBalancer' } } },
  { proxy: { extraSANs: [host] } },
  { ingress: { enabled: true } },
])('no DNS record without a name that needs one: %j', (controlPlane) => {
  expect(stepsOf('helm', controlPlane).map(({ id }) => id)).not.toContain('dns')
})
