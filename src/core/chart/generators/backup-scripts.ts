// The shell scripts of the CronJob that backs up etcd. The first writes a snapshot to `/scratch/snapshot`;
// the second saves it on a volume or in S3, and deletes old backups. They read these environment variables:
//
//   MEMBERS   the host names of the etcd members
//   NAME      the name of the release
//   KEEP      the number of backups to keep
//   BUCKET    the destination in S3, such as `s3://backups/etcd`
//
// The scripts go into values, so they contain no `${`, `%{` or `$$`: Flux's postBuild and Terraform's
// templatefile replace those. Both leave `$NAME` and `$(command)` as they are.

export const snapshotScript = joinLines(
  // The image of etcd only has to provide etcdctl. An earlier container put BusyBox into `/scratch/bin`.
  'PATH=/scratch/bin:$PATH',
  'etcdctl version >&2',
  // `ask` runs etcdctl against `$member`. The loop tries one member after the other, until a healthy one has
  // given a snapshot.
  'ask() { etcdctl --cacert=/pki/ca.crt --cert=/pki/client.crt --key=/pki/client.key --endpoints="https://$member:2379" "$@"; }',
  'for member in $MEMBERS; do',
  '  ask endpoint health && ask snapshot save /scratch/snapshot --command-timeout=10m && break',
  'done',
  'cd /scratch',
  'test -e snapshot || { echo "No member of etcd is healthy." >&2; exit 1; }',
  // The last 32 bytes of a snapshot are the SHA-256 of the bytes before them. A restore checks this too.
  'sum=$(tail -c 32 snapshot | od -An -v -tx1 | tr -dc 0-9a-f); size=$(stat -c %s snapshot)',
  'test "$(head -c $((size - 32)) snapshot | sha256sum)" = "$sum  -" || { echo "The snapshot is damaged." >&2; exit 1; }',
)

/**
 * Sets `$folder` to the rclone path of the backups: `s3://backups/etcd/` gives `:s3:backups/etcd/NAMESPACE`.
 */
export const s3FolderScript = joinLines(
  'test -n "$BUCKET" || { echo "BUCKET is not set." >&2; exit 1; }',
  `folder=:s3:$(printf %s "$BUCKET" | sed 's,^s3://,,; s,/$,,')/{{ .Release.Namespace }}`,
)

const commonDefinitions = joinLines(
  // `$new` is the file name of the new backup, such as `team-a-20261231-030000.db`.
  'new=$NAME-$(date -u +%Y%m%d-%H%M%S).db',
  'warn() { echo "Warning: the backup was stored, but $1." >&2; }',
)

const reportMismatch = 'echo "The stored backup differs from the snapshot." >&2'

const saveOnVolumeScript = joinLines(
  commonDefinitions,
  // The copy has a temporary name until it is on the disk and verified.
  'cd /backups; umask 077; rm -f .partial',
  'cp /scratch/snapshot .partial; sync .partial',
  `cmp /scratch/snapshot .partial || { ${reportMismatch}; exit 1; }`,
  'chmod g+r .partial; mv .partial "$new"; sync .',
  buildPruneScript({ listCommand: 'ls', removeCommand: 'rm "$old"' }),
)

/** With KMS encryption, an ETag is not a checksum. S3 itself still checks the Content-MD5 of the upload. */
const ignoreEtagFlags = '--ignore-checksum --s3-use-multipart-etag=false'
/** A role that may only write and list cannot send HEAD requests. */
const noHeadRequestFlags = '--no-check-dest --s3-no-head'
/** Such a role also cannot decrypt the parts of a multipart upload. */
const singlePartFlags = '--s3-upload-cutoff=5Gi --multi-thread-streams=0'

/** Sources: rclone/rclone backend/s3/s3.go, issue 1824. */
const saveInS3Script = joinLines(
  commonDefinitions,
  s3FolderScript,
  'cd /scratch',
  `rclone copyto snapshot "$folder/$new" ${ignoreEtagFlags} \\`,
  `  ${noHeadRequestFlags} ${singlePartFlags}`,
  // Download the backup again to verify it. Without the right to read, `rclone cat` prints nothing but
  // succeeds.
  'if ! rclone cat "$folder/$new" > copy || test ! -s copy; then',
  // Without a copy, only the listed size can be compared, and the script ends without deleting old backups.
  `  rclone lsf "$folder/" --format=ps | grep -qx "$new;$(stat -c %s snapshot)" || { ${reportMismatch}; exit 1; }`,
  '  warn "could not be read back"; echo "Backup: $new"; exit',
  'fi',
  `cmp snapshot copy || { ${reportMismatch}; rclone deletefile "$folder/$new"; exit 1; }`,
  buildPruneScript({
    listCommand: 'rclone lsf "$folder/"',
    removeCommand: 'rclone deletefile "$folder/$old"',
  }),
)

/** Neither script deletes old backups before it has verified the saved copy. */
export const saveBackupScriptsByStorage = { volume: saveOnVolumeScript, s3: saveInS3Script }

/**
 * Builds the end of a script, which runs `removeCommand` for each surplus backup `$old`. If a bucket forbids
 * deleting, the job still succeeds.
 */
function buildPruneScript({
  listCommand,
  removeCommand,
}: {
  listCommand: string
  removeCommand: string
}): string {
  const selectOwnBackups = 'grep -Ex "$NAME-[0-9]{8}-[0-9]{6}[.]db"'
  const excludeNewBackup = 'grep -vx "$new"'
  // `tail` starts at line KEEP, so it spares KEEP - 1 backups. With the new one, KEEP remain.
  const excludeMostRecent = 'sort -r | tail -n "+$KEEP"'
  return joinLines(
    `all=$(${listCommand}) || warn "old backups were not deleted"`,
    `for old in $(echo "$all" | ${selectOwnBackups} | ${excludeNewBackup} | ${excludeMostRecent}); do`,
    `  ${removeCommand} || { warn "old backups were not deleted"; break; }`,
    'done',
    'echo "Backup: $new"',
  )
}

function joinLines(...lines: readonly string[]): string {
  return lines.join('\n')
}
