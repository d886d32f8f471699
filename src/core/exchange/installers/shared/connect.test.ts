import { expect, test } from 'vitest'
import { applyPatch, defaultConfig, type JsonObject } from '../../../index.ts'
import { commandAfterDoubleDash } from '../../../text/shell/command.ts'
import { buildConnectCommand, describeConnect } from './connect.ts'

const host = 'api.example.com'
const ingress = { ingress: { enabled: true, host } }
const loadBalancer = { service: { spec: { type: 'LoadBalancer' } } }
const forwarding = '--server=https://localhost:18443 --local-port=18443'

function connect(server: string, controlPlane: JsonObject, tool: 'helm' | 'platform' = 'helm') {
  const config = applyPatch(defaultConfig, {
    release: { name: 'shop', namespace: 'team' },
    cluster: { tool },
    overrides: { controlPlane, exportKubeConfig: { server } },
  })
  const [plain, inner] = [[], [commandAfterDoubleDash('kubectl')]].map(
    (parts) =>
      buildConnectCommand(config, ...parts)
        .text.match(/--(?:server|local-port)=\S+/g)
        ?.join(' ') ?? '',
  )
  return { plain, inner, note: describeConnect(config) }
}

test.each<[server: string, controlPlane: JsonObject, isPassed: boolean, inner: string]>([
  [`https://${host}`, ingress, true, forwarding],
  [`https://${host}:443`, loadBalancer, true, forwarding],
  [`https://${host}:8443`, loadBalancer, true, ''],
  [`https://${host}`, { proxy: { extraSANs: [host] } }, true, forwarding],
  [`https://${host}`, {}, false, forwarding],
  [`https://me:secret@${host}`, ingress, false, forwarding],
  ['https://shop.team:443', loadBalancer, false, forwarding],
  [
    'https://shop.team.svc.cluster.local',
    { proxy: { extraSANs: ['shop.team.svc.cluster.local'] } },
    false,
    forwarding,
  ],
  ['https://localhost:8443', loadBalancer, false, ''],
  ['', ingress, false, ''],
])(
  'the exported server "%s" with %j: passed %s; a command gets "%s"',
  (server, controlPlane, isPassed, inner) => {
    const result = connect(server, controlPlane)
    expect(result).toMatchObject({ plain: isPassed ? `--server=${server}` : '', inner })
    expect(result.note.includes('forwarding a port')).toBe(!isPassed)
    expect(result.note.includes(forwarding)).toBe(!isPassed && inner !== '')
  },
)

test('the driver of vCluster Platform gets no server', () => {
  expect(connect(`https://${host}`, ingress, 'platform')).toMatchObject({ plain: '', inner: '' })
})
