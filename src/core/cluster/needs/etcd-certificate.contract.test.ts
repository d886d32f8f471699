import { expect, test } from 'vitest'
import { runbookCase } from '../../../operate/runbook/runbook-case.fixture.ts'

test('the Secret for external etcd has one row, which creates it with the CA', async () => {
  const tls = { caFile: '/etcd/ca.crt', certFile: '/etcd/tls.crt', keyFile: '/etcd/tls.key' }
  const persistence = {
    addVolumes: [{ name: 'etcd-client', secret: { secretName: 'client' } }],
    addVolumeMounts: [{ name: 'etcd-client', mountPath: '/etcd' }],
  }
  const backingStore = { etcd: { external: { enabled: true, endpoint: 'etcd:2379', tls } } }
  const { view } = await runbookCase('0.36', {
    overrides: { controlPlane: { backingStore, statefulSet: { persistence } } },
  })
  const rows = view.manualHostChecks.filter(({ requiredObject }) => requiredObject.name === 'client')
  expect(rows.map(({ help }) => help?.text.match(/(?<=--from-file=)\S+/g))).toEqual([
    ['ca.crt', 'tls.crt', 'tls.key'],
  ])
})
