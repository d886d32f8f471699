import { expect, test } from 'vitest'
import { readAsWorkload } from '../../core/cluster/topology/workloads.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { findSecretOfFile } from './runbook-context.ts'

const secret = (secretName: string, more: JsonObject = {}): JsonObject => ({
  name: secretName,
  secret: { secretName, ...more },
})
const workload = readAsWorkload({
  kind: 'Deployment',
  metadata: { name: 'x' },
  spec: {
    replicas: 1,
    selector: { matchLabels: { app: 'x' } },
    template: {
      spec: {
        volumes: [
          secret('all'),
          secret('inner'),
          secret('one'),
          secret('named', { items: [{ key: 'k', path: 'p/q.crt' }] }),
          { name: 'data', emptyDir: {} },
        ],
        containers: [
          {
            name: 'c',
            volumeMounts: [
              { name: 'all', mountPath: '/etc/all' },
              { name: 'inner', mountPath: '/etc/all/inner/' },
              { name: 'one', mountPath: '/etc/one.crt', subPath: 'tls.crt' },
              { name: 'named', mountPath: '/etc/named' },
              { name: 'data', mountPath: '/data' },
            ],
          },
        ],
      },
    },
  },
})

test.each([
  ['/etc/all/ca.crt', { secret: 'all', key: 'ca.crt' }],
  ['/etc/all/inner/ca.crt', { secret: 'inner', key: 'ca.crt' }],
  ['/etc/one.crt', { secret: 'one', key: 'tls.crt' }],
  ['/etc/named/p/q.crt', { secret: 'named', key: 'k' }],
  ['/etc/named/other', null],
  ['/etc/all/a/b', null],
  ['/etc/allx', null],
  ['/data/ca.crt', null],
  ['', null],
])('%s', (file, expected) => {
  expect(findSecretOfFile(workload, file)).toEqual(expected)
})
