import { expect, test } from 'vitest'
import type { Config } from '../../../core/index.ts'
import { clicked, controlsOf, faultsOf, firstVisit, resultOf, typed } from '../../actions/wander.fixture.ts'
import { getDottedValue } from '../../form/conditions.ts'

const argsPath = 'controlPlane.distro.k8s.controllerManager.extraArgs'
const sysctlsPath = 'controlPlane.statefulSet.security.podSecurityContext.sysctls'
const ownFlags = ['--leader-elect-lease-duration', '30s', '--v=2']
const ownSysctl = { name: 'net.ipv4.tcp_syncookies', value: '1' }
const own = typed(typed(firstVisit(), argsPath, ownFlags), sysctlsPath, [ownSysctl])
const on = clicked(own, 'dead-etcd-member: on')

const readAnswer = (config: Config) =>
  controlsOf(config).find(({ name }) => name === 'dead-etcd-member')?.chosen

test('the switch keeps the user’s other flags and sysctls, and Off brings back their own lease', () => {
  expect(getDottedValue(on.overrides, argsPath)).toEqual([
    '--leader-elect-lease-duration=60s',
    '--v=2',
    '--leader-elect-renew-deadline=50s',
  ])
  expect(getDottedValue(on.overrides, sysctlsPath)).toEqual([
    ownSysctl,
    { name: 'net.ipv4.tcp_keepalive_time', value: '5' },
    { name: 'net.ipv4.tcp_keepalive_intvl', value: '2' },
    { name: 'net.ipv4.tcp_keepalive_probes', value: '3' },
  ])
  expect(faultsOf(on)).toEqual([])
  expect(resultOf(clicked(on, 'dead-etcd-member: off'))).toEqual(resultOf(own))
})

test('the switch is read from the values', () => {
  const configs = [own, { ...on, aside: [] }, typed(on, sysctlsPath, [ownSysctl])]
  expect(configs.map(readAnswer)).toEqual(['off', 'on', 'off'])
})

test('another store sets only the values of the switch aside', () => {
  const sqlite = clicked(on, 'store: sqlite')
  expect(readAnswer(sqlite)).toBeUndefined()
  expect(getDottedValue(sqlite.overrides, sysctlsPath)).toEqual([ownSysctl])
  expect(resultOf(clicked(sqlite, 'store: deployed-etcd'))).toEqual(resultOf(on))
  expect(getDottedValue(clicked(own, 'store: sqlite').overrides, argsPath)).toEqual(ownFlags)
})
