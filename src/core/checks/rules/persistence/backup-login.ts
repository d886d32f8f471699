import { t } from '../../../../i18n/index.ts'
import {
  type BackupJob,
  buildBackupJobManifest,
  defaultBackupJob,
} from '../../../chart/generators/backup-job.ts'
import { isBackupJob } from '../../../chart/generators/backup-settings.ts'
import { issuerTrustCheckId } from '../../../cluster/needs/snapshot-bucket.ts'
import { hasControlPlaneRole } from '../../../cluster/topology/cloud-use.ts'
import { readLiteralBackupSetting } from '../../../cluster/topology/host-manifests.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitManifestTexts } from '../../../text/values/manifest-text.ts'
import { read } from '../../../text/values/tree.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'

// Asks for a login if the backup job writes to an S3 server outside Amazon.

const manifestsPath = valuePaths.hostManifestsTemplate
const ownEndpoint = 'https://s3.corp.example'

/** The job's form has no other source of a login, but an edited job may. */
const ownLoginPattern = /ACCESS_KEY_ID|AWS_ROLE_ARN|AWS_PROFILE|CREDENTIALS_FILE/
const amazonEndpointPattern = /\.(?:amazonaws\.com(?:\.cn)?|api\.aws)(?::\d+)?\/?$/i

export const backupLoginRule: Rule = {
  id: 'backup-login-missing',
  // A pipeline cannot answer the question, and its server may need no key.
  severity: ({ isInWebPage }) => (isInWebPage ? 'warning' : 'info'),
  title: 'Backups have no login',
  why: 'Outside Amazon, an S3 server rarely accepts an IAM role. Without an access key, it then rejects every backup.',
  docs: ['https://rclone.org/s3/#authentication'],
  check: checkLogin,
  examples: {
    bad: [jobExample({ endpoint: ownEndpoint })],
    good: [
      jobExample({}),
      jobExample({ endpoint: 'https://s3.eu-west-1.amazonaws.com' }),
      jobExample({ endpoint: ownEndpoint, secret: 'backup-keys' }),
      jobExample({ endpoint: ownEndpoint }, { 'eks.amazonaws.com/role-arn': 'arn:aws:iam::1:role/backup' }),
    ],
  },
}

function checkLogin({ values }: RuleContext): readonly RawFinding[] {
  const endpoint = readLiteralBackupSetting(values, 'endpoint')
  if (!endpoint || amazonEndpointPattern.test(endpoint)) return []
  const manifest = splitManifestTexts(read.string(values, manifestsPath)).find(isBackupJob)
  if (!manifest || readLiteralBackupSetting(values, 'secret') !== '') return []
  if (hasControlPlaneRole(values) || ownLoginPattern.test(manifest)) return []
  // There is no fix, because only the user knows the Secret. The field then offers to accept the finding.
  return [
    {
      paths: [[...manifestsPath, 'SECRET']],
      clearedByCheckId: issuerTrustCheckId,
      message: t`Name a Secret with an access key for your S3 server. If the server needs none, accept this finding.`,
    },
  ]
}

function jobExample(settings: Partial<BackupJob>, annotations: JsonObject = {}): RuleExample {
  const job: BackupJob = { ...defaultBackupJob, storage: 's3', bucket: 's3://backups', ...settings }
  return {
    overrides: {
      controlPlane: {
        backingStore: { etcd: { deploy: { enabled: true } } },
        advanced: { serviceAccount: { annotations } },
      },
      experimental: { deploy: { host: { manifestsTemplate: buildBackupJobManifest(job) } } },
    },
  }
}
