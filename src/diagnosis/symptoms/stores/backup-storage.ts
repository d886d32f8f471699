import { combineAlternatives } from '../../regexp-parts.ts'
import type { Cause, Symptom } from '../symptom.ts'

// The known messages that appear when a snapshot of vCluster or the backup job cannot use its storage, such
// as S3.

const readSnapshotCommand = 'vcluster snapshot get $VC SNAPSHOT_URL --debug --namespace=$NS'
const showJobCommand = 'kubectl describe cronjob --namespace=$NS'

/** Matches the errors of the programs with which the backup job copies and verifies a backup. */
const copyOrCompareErrorPattern = combineAlternatives([
  /\d\d:\d\d:\d\d (?:ERROR |NOTICE): /, // rclone: `2026/12/28 03:00:05 NOTICE: Failed to copyto: …`
  /\bcmp: /, // cmp, which compares the copy with the snapshot
])

/** Matches a sign that the output comes from vCluster, and not from another backup tool. */
const vclusterSnapshotContextPattern = combineAlternatives(
  [
    /vcluster/,
    /snapshot (?:archive|object|request)/,
    /(?:open|pull) snapshot/,
    /^(?:[\d:]{5,8} )?fatal /, // the vCluster CLI: `09:00:00 fatal …`
  ],
  'i',
)

/**
 * Matches a sign that rclone ran in the backup job. The name of the backup file is not always in the log: if
 * the first request fails, the only sign is the rclone command `copyto`.
 */
const backupJobContextPattern = combineAlternatives([
  /Failed to copyto\b/,
  /ERROR : snapshot: /,
  /-\d{8}-\d{6}\.(?:db|tar\.gz)\b/, // the file of a backup: `dev-20261228-030000.db`
  /vcluster-(?:etcd|sqlite)-backup/,
])

/**
 * Matches a failed request to S3 or Azure. Velero writes the same words about S3 after `desc = `, which does
 * not count.
 */
const objectTransferErrorPattern = combineAlternatives([
  /(?<!desc = )error (?:get|put)ting object \S+ operation error S3/,
  /failed to (?:up|down)load blob /,
])

interface StorageCauseOptions {
  readonly checkCommand: string
  /** Tells the user where to put valid credentials. */
  readonly credentialsAdvice: string
}

/**
 * Lists the causes that are the same for snapshots and for the backup job. Their patterns are the error codes
 * of S3, of registries and of Azure.
 */
const listStorageCauses = ({ checkCommand, credentialsAdvice }: StorageCauseOptions): readonly Cause[] => [
  {
    title: 'The credentials for the storage are missing, wrong or expired',
    supportingPatterns: [
      /ExpiredToken|Invalid(?:AccessKeyId|Token)|SignatureDoesNotMatch|(?:get|cached|azure) credentials/,
      /UNAUTHORIZED|\b401:? Unauthorized|AuthenticationFailed|az login/,
    ],
    checkCommand,
    steps: [{ text: credentialsAdvice }],
  },
  {
    title: 'The KMS key of the bucket cannot be used',
    supportingPatterns: [/\bkms:(?:GenerateDataKey|Decrypt)|\bKMS\.\w+Exception/],
    checkCommand,
    steps: [{ text: 'Check that the key is enabled, and allow kms:GenerateDataKey and kms:Decrypt on it.' }],
  },
  {
    title: 'The storage denies access: the credentials are wrong or lack a permission',
    // A wrong key and a missing permission can both show as a bare 403, because the response to a HEAD
    // request has no body.
    supportingPatterns: [/AccessDenied|(?:[Cc]ode:?|RESPONSE) 403|DENIED|Authorization(?:Permission|Fail)/],
    checkCommand,
    steps: [{ text: 'Check the credentials, and that they may write, read and list at this address.' }],
  },
  {
    title: 'The region of the bucket is wrong or missing',
    supportingPatterns: [
      /PermanentRedirect|StatusCode: 301|region \S+ is wrong|IllegalLocationConstraint|region must be set|bucket's region/,
    ],
    checkCommand,
    steps: [{ text: 'Check the name of the bucket, and set its region.' }],
  },
  {
    title: 'The bucket, repository or backup does not exist',
    supportingPatterns: [
      combineAlternatives([
        /NoSuch(?:Bucket|Key)/, // S3
        /(?:MANIFEST|NAME)_UNKNOWN/, // a registry
        /(?:Blob|Container)NotFound/, // Azure
        /(?:snapshot|backup|object): .*no such file/, // a file system
      ]),
    ],
    checkCommand,
    steps: [{ text: 'Correct the address. A bucket must exist before the first backup.' }],
  },
  {
    title: 'The connection to the storage fails',
    supportingPatterns: [/request send failed|"https?:\S+": (?:dial tcp|tls: |proxyconnect)/],
    checkCommand,
    steps: [{ text: 'Check the endpoint, its certificate, the proxy and the network policies.' }],
  },
]

/** Matches the last line of a successful backup job: `Backup: dev-20261228-030000.db`. */
const backupStoredLinePattern = /Backup: \S+-\d{8}-\d{6}\.(?:db|tar\.gz)\s*$/

/**
 * The symptoms of the storage of vCluster's snapshots and of the backup job.
 * @checked 2026-12-28
 */
export const backupStorageSymptoms: readonly Symptom[] = [
  // Source: pkg/snapshot/request.go, GetSnapshots. It logs the reason only with --debug.
  {
    id: 'snapshot-not-found',
    rankedAs: 'client-request-failure',
    patterns: [/No snapshot found for the URL/],
    resolvedPattern: /\|\s*Completed\s*\|/,
    meaning: 'There is no readable backup at this address.',
    causes: [
      {
        title: 'The address is wrong, the CLI cannot read the storage, or the snapshot has failed',
        checkCommand: readSnapshotCommand,
        warningText: 'Do not delete the running cluster before a snapshot was read successfully.',
        steps: [
          {
            text: 'Check the address, and log in to the storage. If both are right, look for the failed request in the log of the control plane.',
          },
        ],
      },
    ],
  },
  // Source: pkg/cli/create_helm.go, pkg/snapshot and its stores.
  {
    id: 'snapshot-unreadable',
    rankedAs: 'backup-or-restore-failure',
    needsEvidenceToPickCause: true,
    patterns: [
      /snapshot archive is empty or truncated|read snapshot archive: |determine snapshot archive kind/,
      /get vCluster config from snapshot: |get snapshot object: |failed to (open|pull) snapshot/,
      /failed to get (?:backup|snapshot): (?:GET |Get "\S+\/v2\/|open )|to get saved snapshot request/,
      objectTransferErrorPattern,
      /snapshot to object store: |push vCluster image: |failed to create store: |url and fill credentials: /,
    ],
    requiredContextPattern: vclusterSnapshotContextPattern,
    meaning: 'vCluster cannot read or write the snapshot.',
    causes: [
      ...listStorageCauses({
        checkCommand: readSnapshotCommand,
        credentialsAdvice: 'Log in to the storage where the vCluster CLI runs, and repeat the command.',
      }),
      {
        title: 'The snapshot is incomplete',
        supportingPatterns: [/empty or truncated|gzip: invalid|archive.*\bEOF/],
        checkCommand: readSnapshotCommand,
        outputIfConfirmed: 'The snapshot is not Completed.',
        warningText: 'Do not delete the running cluster before a snapshot was read successfully.',
        steps: [{ text: 'Use an older snapshot.' }],
      },
    ],
  },
  // Source: the output of a test run of rclone 1.73.
  {
    id: 'backup-upload',
    rankedAs: 'backup-or-restore-failure',
    needsEvidenceToPickCause: true,
    alsoOccursWithoutVcluster: true,
    patterns: [/ (?:ERROR |NOTICE): .*operation error S3|corrupted on transfer: md5/],
    requiredContextPattern: backupJobContextPattern,
    meaning: 'A request of rclone to the storage has failed.',
    causes: [
      ...listStorageCauses({
        checkCommand: showJobCommand,
        credentialsAdvice:
          'For the backup job, put valid AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY into its Secret, or give its service account a role.',
      }),
      {
        title: 'The checksums differ, usually because the bucket encrypts with KMS',
        supportingPatterns: [/corrupted on transfer: md5/],
        checkCommand: showJobCommand,
        steps: [
          {
            text: 'If version 1.1.0 of this tool wrote the backup job, run lint on your file, and apply the fix that replaces the job.',
          },
        ],
      },
    ],
  },
  // Source: core/chart/generators/backup-job.ts.
  {
    id: 'backup-stored-with-warning',
    rankedAs: 'early-warning',
    patterns: [
      /the backup was stored, but (?:could not be read back|old backups were not deleted)/,
      /the backup gets no host tag/,
    ],
    earlierErrorsToIgnorePattern: copyOrCompareErrorPattern,
    meaning: 'The backup was stored, but the job skipped a later step.',
    causes: [
      {
        title: 'The job cannot read the stored backup, so the copy is not verified',
        supportingPatterns: [/could not be read back/],
        checkCommand: showJobCommand,
        steps: [
          {
            text: 'Allow s3:GetObject, and kms:Decrypt if the bucket uses KMS. If the job should only write, test a restore with other credentials.',
          },
        ],
      },
      {
        title: 'The job cannot delete old backups',
        supportingPatterns: [/old backups were not deleted/],
        checkCommand: showJobCommand,
        steps: [
          {
            text: 'Allow s3:ListBucket and s3:DeleteObject, or let a lifecycle rule of the bucket delete them.',
          },
        ],
      },
      {
        title: 'The job cannot tag the backup, so another host cluster may delete it',
        supportingPatterns: [/gets no host tag/],
        checkCommand: showJobCommand,
        steps: [
          {
            text: 'Allow s3:PutObject for every name in the folder of the backups. The namespace also needs the ConfigMap kube-root-ca.crt.',
          },
        ],
      },
    ],
  },
  {
    id: 'harmless-backup-stored',
    rankedAs: 'harmless',
    patterns: [backupStoredLinePattern],
    earlierErrorsToIgnorePattern: copyOrCompareErrorPattern,
    meaning: 'The backup was stored.',
  },
]
