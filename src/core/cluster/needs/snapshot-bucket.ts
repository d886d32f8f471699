import { t } from '../../../i18n/index.ts'
import type { Config, Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildShellCommand, formatCommandText, type ShellOption } from '../../text/shell/command.ts'
import { joinCommandLines } from '../../text/shell/compose.ts'
import { getControlPlaneAccountName, findSettingNeedingPodIdentity } from '../topology/cloud-use.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'

// Builds the checks for backups to cloud storage: the bucket exists, and the control plane may write to it.

/** The keys of a Secret for S3, with placeholders. */
export const awsKeyPlaceholders = {
  AWS_ACCESS_KEY_ID: 'YOUR_KEY_ID',
  AWS_SECRET_ACCESS_KEY: 'YOUR_KEY',
} as const

interface CloudStorage {
  readonly url: string
  /** Whether an S3 server other than Amazon's has the bucket. */
  readonly hasOwnServer: boolean
  readonly hasKey: boolean
}

/** A place in Amazon S3. The folder is empty, or begins with a slash. */
interface Bucket {
  readonly name: string
  readonly folder: string
}

/**
 * Reads `s3://bucket/folder?options`. Returns null for any other text, and for one with an `@`, which may
 * contain a login.
 */
function parseBucketUrl(url: string): Bucket | null {
  const [, name, folder = ''] = /^s3:\/\/([a-z0-9][-.a-z0-9]+)(\/[-\w./]*)?(?:\?|$)/.exec(url) ?? []
  return name === undefined || url.includes('@') ? null : { name, folder: folder.replace(/\/$/, '') }
}

const buildBucketCheck = ({ name }: Bucket): HostCheck => ({
  id: `bucket/${name}`,
  requiredObject: { kind: 'Bucket', namespace: null, name },
  title: t`The S3 bucket ${name} exists`,
  command: formatCommandText('aws s3api head-bucket', ['--bucket', name]),
  expectedOutput: t`It should print no error.`,
  help: {
    title: t`Create the bucket ${name}`,
    label: t`Replace REGION.`,
    kind: 'commands',
    text: formatCommandText('aws s3 mb', `s3://${name}`, ['--region', 'REGION']),
  },
})

/**
 * Builds an IAM policy that allows the calls of pkg/snapshot/storage/s3/store.go in loft-sh/api, as vendored
 * by vCluster 0.36.1.
 */
const buildAccessPolicy = ({ name, folder }: Bucket): JsonObject => ({
  Version: '2012-10-17',
  Statement: [
    { Effect: 'Allow', Action: 's3:ListBucket', Resource: `arn:aws:s3:::${name}` },
    {
      Effect: 'Allow',
      Action: ['s3:GetObject', 's3:PutObject', 's3:DeleteObject'],
      Resource: `arn:aws:s3:::${name}${folder}/*`,
    },
  ],
})

/**
 * Builds the check that the control plane has an IAM role for the bucket, through EKS Pod Identity. Sources:
 * vcluster-docs _fragments/snapshots-s3-aws.mdx; eksctl usage/pod-identity-associations.md.
 * @checked 2026-12-27
 */
function buildIamRoleCheck(bucket: Bucket, account: string, { name, namespace }: Release): HostCheck {
  const cluster: ShellOption = ['--cluster', 'CLUSTER']
  const subject: readonly ShellOption[] = [
    cluster,
    ['--namespace', namespace],
    ['--service-account-name', account],
  ]
  // Policies belong to the AWS account, which may have several host clusters.
  const policy = `CLUSTER-${namespace}-${name}`
  return {
    id: `snapshot-role/${bucket.name}`,
    requiredObject: { kind: 'Software', namespace: null, name: 'snapshot-role' },
    title: t`The service account ${account} has an IAM role that can write to ${bucket.name} (replace CLUSTER)`,
    command: formatCommandText('eksctl get podidentityassociation', ...subject),
    expectedOutput: t`You should see an association with the ARN of the role.`,
    help: {
      title: t`Create the IAM role for snapshots`,
      label: t`Replace CLUSTER and ACCOUNT. Skip the first command if the cluster already has the Pod Identity agent.`,
      kind: 'commands',
      text: joinCommandLines(
        buildShellCommand('eksctl create addon', cluster, ['--name', 'eks-pod-identity-agent']),
        buildShellCommand(
          'aws iam create-policy',
          ['--policy-name', policy],
          ['--policy-document', JSON.stringify(buildAccessPolicy(bucket))],
        ),
        buildShellCommand('eksctl create podidentityassociation', ...subject, [
          '--permission-policy-arns',
          `arn:aws:iam::ACCOUNT:policy/${policy}`,
        ]),
      ).text,
    },
  }
}

const buildIdentityCheck = (account: string): HostCheck =>
  buildKubectlGetCheck(
    'snapshot-identity',
    t`Backups have no credentials Secret, so the cloud must trust the service account ${account} of this issuer`,
    ['--raw', '/.well-known/openid-configuration'],
  )

/**
 * The bucket of scheduled snapshots, and the identity with which the control plane writes there if it has no
 * key.
 */
export function listCloudStorageChecks(
  values: JsonObject,
  { url, hasOwnServer, hasKey }: CloudStorage,
  { cluster, release }: Pick<Config, 'cluster' | 'release'>,
): readonly HostCheck[] {
  const bucket = hasOwnServer ? null : parseBucketUrl(url)
  const checks = bucket ? [buildBucketCheck(bucket)] : []
  if (url === '' || hasKey) return checks
  const account = getControlPlaneAccountName(values, release.name)
  const usesPodIdentity = cluster.platform === 'eks' && findSettingNeedingPodIdentity(values) !== null
  return [
    ...checks,
    bucket && usesPodIdentity ? buildIamRoleCheck(bucket, account, release) : buildIdentityCheck(account),
  ]
}
