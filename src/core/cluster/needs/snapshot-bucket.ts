import { t } from '../../../i18n/index.ts'
import type { Config, Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildShellCommand, formatCommandText, type ShellOption } from '../../text/shell/command.ts'
import { joinCommandLines } from '../../text/shell/compose.ts'
import { getControlPlaneAccountName, findSettingNeedingPodIdentity } from '../topology/cloud-use.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'

// Builds the checks for the bucket to which backups are written: the bucket exists, and the control plane has
// credentials or a cloud identity that may write to it.

/**
 * The entries of a Secret with S3 credentials. The commands that create such a Secret show these
 * placeholders.
 */
export const awsKeyPlaceholders = {
  AWS_ACCESS_KEY_ID: 'YOUR_KEY_ID',
  AWS_SECRET_ACCESS_KEY: 'YOUR_KEY',
} as const

interface CloudStorage {
  /** It is empty if the user has not entered a URL yet. */
  readonly url: string
  /** Whether an S3 server other than Amazon's has the bucket. */
  readonly hasCustomS3Server: boolean
  readonly hasCredentials: boolean
}

interface AmazonBucket {
  readonly name: string
  /** It is empty, or begins with a slash. */
  readonly folder: string
}

/** Matches `s3://bucket/folder?options`. The folder and the options are optional. */
const bucketUrlPattern = /^s3:\/\/(?<name>[a-z0-9][-.a-z0-9]+)(?<folder>\/[-\w./]*)?(?:\?|$)/

/**
 * Lists the checks for the bucket and, if there are no credentials, for the cloud identity of the control
 * plane.
 */
export function listBackupBucketChecks(
  values: JsonObject,
  storage: CloudStorage,
  { cluster, release }: Pick<Config, 'cluster' | 'release'>,
): readonly HostCheck[] {
  const bucket = storage.hasCustomS3Server ? null : parseBucketUrl(storage.url)
  const bucketChecks = bucket ? [buildBucketCheck(bucket)] : []
  const needsCloudIdentity = storage.url !== '' && !storage.hasCredentials
  if (!needsCloudIdentity) return bucketChecks
  const serviceAccount = getControlPlaneAccountName(values, release.name)
  const usesPodIdentity = cluster.platform === 'eks' && findSettingNeedingPodIdentity(values) !== null
  if (bucket && usesPodIdentity) return [...bucketChecks, buildIamRoleCheck(bucket, serviceAccount, release)]
  return [...bucketChecks, buildIssuerTrustCheck(serviceAccount)]
}

/**
 * Returns null unless the URL is an S3 URL. A URL with `@` is also refused, so that no part of a login is
 * printed as the name of a bucket.
 */
function parseBucketUrl(url: string): AmazonBucket | null {
  const { name, folder = '' } = bucketUrlPattern.exec(url)?.groups ?? {}
  const mayContainLogin = url.includes('@')
  if (name === undefined || mayContainLogin) return null
  return { name, folder: folder.replace(/\/$/, '') }
}

function buildBucketCheck({ name }: AmazonBucket): HostCheck {
  return {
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
  }
}

/**
 * Builds the check that the control plane has an IAM role for the bucket, through EKS Pod Identity. Sources:
 * vcluster-docs _fragments/snapshots-s3-aws.mdx; eksctl usage/pod-identity-associations.md.
 * @checked 2026-12-27
 */
function buildIamRoleCheck(bucket: AmazonBucket, serviceAccount: string, release: Release): HostCheck {
  const associationOptions: readonly ShellOption[] = [
    ['--cluster', 'CLUSTER'],
    ['--namespace', release.namespace],
    ['--service-account-name', serviceAccount],
  ]
  return {
    id: `snapshot-role/${bucket.name}`,
    // The kind `Software` stands for anything that only the command of the check can confirm.
    requiredObject: { kind: 'Software', namespace: null, name: 'snapshot-role' },
    title: t`The service account ${serviceAccount} has an IAM role that can write to ${bucket.name} (replace CLUSTER)`,
    command: formatCommandText('eksctl get podidentityassociation', ...associationOptions),
    expectedOutput: t`You should see an association with the ARN of the role.`,
    help: {
      title: t`Create the IAM role for snapshots`,
      label: t`Replace CLUSTER and ACCOUNT. Skip the first command if the cluster already has the Pod Identity agent.`,
      kind: 'commands',
      text: formatIamRoleScript(bucket, release, associationOptions),
    },
  }
}

function formatIamRoleScript(
  bucket: AmazonBucket,
  { name, namespace }: Release,
  associationOptions: readonly ShellOption[],
): string {
  // Policies belong to the AWS account, which may have several host clusters.
  const policyName = `CLUSTER-${namespace}-${name}`
  const policyArn = `arn:aws:iam::ACCOUNT:policy/${policyName}`
  const policyDocument = JSON.stringify(buildAccessPolicy(bucket))
  return joinCommandLines(
    buildShellCommand('eksctl create addon', ['--cluster', 'CLUSTER'], ['--name', 'eks-pod-identity-agent']),
    buildShellCommand(
      'aws iam create-policy',
      ['--policy-name', policyName],
      ['--policy-document', policyDocument],
    ),
    buildShellCommand('eksctl create podidentityassociation', ...associationOptions, [
      '--permission-policy-arns',
      policyArn,
    ]),
  ).text
}

/**
 * Builds an IAM policy that allows the calls of pkg/snapshot/storage/s3/store.go in loft-sh/api, as vendored
 * by vCluster 0.36.1.
 */
function buildAccessPolicy({ name, folder }: AmazonBucket): JsonObject {
  return {
    Version: '2012-10-17',
    Statement: [
      { Effect: 'Allow', Action: 's3:ListBucket', Resource: `arn:aws:s3:::${name}` },
      {
        Effect: 'Allow',
        Action: ['s3:GetObject', 's3:PutObject', 's3:DeleteObject'],
        Resource: `arn:aws:s3:::${name}${folder}/*`,
      },
    ],
  }
}

export const issuerTrustCheckId = 'software/snapshot-identity'

/** The command of this check prints the OpenID Connect issuer of the host cluster. */
function buildIssuerTrustCheck(serviceAccount: string): HostCheck {
  return {
    ...buildKubectlGetCheck('snapshot-identity', t`The bucket accepts backups without a credentials Secret`, [
      '--raw',
      '/.well-known/openid-configuration',
    ]),
    expectedOutput: t`This shows who issues the tokens of the service account ${serviceAccount}. The bucket’s provider must trust them. If it does not, name a Secret in Persistence.`,
  }
}
