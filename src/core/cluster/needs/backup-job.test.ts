import { expect, test } from 'vitest'
import {
  type BackupJob,
  buildBackupJobManifest,
  defaultBackupJob,
} from '../../chart/generators/backup-job.ts'
import { defaultConfig } from '../../config.ts'
import { runCommands } from '../../text/shell/run-commands.setup.ts'
import { listBackupJobChecks, listBackupJobSteps } from './backup-job.ts'

const config = { ...defaultConfig, cluster: { ...defaultConfig.cluster, platform: 'eks' as const } }
const withJob = (job: Partial<BackupJob>) => ({
  experimental: {
    deploy: { host: { manifestsTemplate: buildBackupJobManifest({ ...defaultBackupJob, ...job }) } },
  },
})

test('a job for a volume needs its claim first, and is tried on the host cluster', () => {
  const [call] = runCommands(listBackupJobChecks(withJob({}), config).map(({ help }) => help?.text ?? ''))
  expect(listBackupJobChecks(withJob({}), config)).toMatchObject([
    { requiredObject: { kind: 'PersistentVolumeClaim', name: 'my-vcluster-backups' } },
  ])
  expect(call?.args).toEqual(['create', '--filename=-', '--namespace=vcluster-my-vcluster'])
  expect(JSON.parse(call?.input ?? '')).toMatchObject({
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'my-vcluster-backups' },
  })
  expect(listBackupJobSteps(withJob({}), config)).toMatchObject([
    {
      id: 'backup-trial',
      runsInVirtualCluster: false,
      commands: expect.arrayContaining([expect.stringContaining('create job')]),
    },
    { id: 'save-certificates', commands: [expect.stringContaining('secret/my-vcluster-certs')] },
  ])
  expect([...listBackupJobChecks({}, config), ...listBackupJobSteps({}, config)]).toEqual([])
})

test.each([
  [{}, [/bucket/, /role/]],
  [{ secret: 'keys' }, [/^secret\/keys$/, /bucket/]],
  [{ secret: 'Not a name' }, [/bucket/]],
  [{ secret: 'keys', endpoint: 'http://minio' }, [/^secret\/keys$/]],
])('a job for S3 with %j needs %s', (job, needs) => {
  const checks = listBackupJobChecks(withJob({ storage: 's3', bucket: 's3://company', ...job }), config)
  expect(checks.map(({ id }) => id)).toEqual(needs.map((id) => expect.stringMatching(id)))
})
