// The shell scripts of the CronJob that backs up etcd or SQLite. The first writes a snapshot to
// `/scratch/snapshot`; the second saves it on a volume or in S3, and deletes old backups. They read these
// environment variables:
//
//   MEMBERS   the host names of the etcd members
//   NAME      the name of the release
//   KEEP      the number of backups to keep
//   BUCKET    the destination in S3, such as `s3://backups/etcd`
//   HOST_CA   the CA certificate of the host cluster; unset if its ConfigMap is missing
//
// The scripts become part of the Helm values, and the chart renders them as a template. So Helm fills in
// `{{ .Release.Namespace }}`.
//
// The scripts must not contain `${`, `%{` or `$$`, because Flux's postBuild and Terraform's templatefile
// would replace those. Both tools leave `$NAME` and `$(command)` as they are.

// The last 32 bytes of a snapshot are the SHA-256 checksum of the bytes before them.
const readStoredChecksum = 'tail -c 32 snapshot'
const convertToHexDigits = 'od -An -v -tx1 | tr -dc 0-9a-f'
const computeActualChecksum = 'head -c $((size - 32)) snapshot | sha256sum'

/** Fails if the snapshot does not match its checksum. A restore checks this too. */
const verifyChecksumScript = joinLines(
  `sum=$(${readStoredChecksum} | ${convertToHexDigits}); size=$(stat -c %s snapshot)`,
  // `sha256sum` prints the checksum, two spaces and the file name. For piped input, that name is `-`.
  `test "$(${computeActualChecksum})" = "$sum  -" || { echo "The snapshot is damaged." >&2; exit 1; }`,
)

export const etcdSnapshotScript = joinLines(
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
  verifyChecksumScript,
)

/** Runs `/vcluster snapshot` inside the control plane, which needs neither a licence nor Helm's record. */
export const sqliteSnapshotScript = joinLines(
  // The image sets KUBECONFIG to a file that only root can read.
  'unset KUBECONFIG; cd /scratch',
  'fail() { echo "$1" >&2; exit 1; }',
  // The Service finds the pod of a StatefulSet and of a Deployment.
  "kubectl exec service/{{ .Release.Name }} --namespace={{ .Release.Namespace }} --container=syncer -- sh -ec '",
  '  file=$(mktemp); trap "rm -f $file" EXIT',
  '  VCLUSTER_STORAGE_OPTIONS=$(printf "$0" "$file" | base64 | tr -d "\\n") /vcluster snapshot >&2',
  `  cat "$file"' '{"type":"container","container":{"path":"%s"}}' > snapshot ||`,
  '  fail "The control plane gave no snapshot. Is it running?"',
  'gzip -t snapshot || fail "The snapshot is damaged."',
  // These keys exist once the control plane has synced its first object.
  'tar -tzf snapshot | grep -c vcluster/mappings/ || fail "The snapshot is incomplete."',
)

/**
 * Sets `$folder` to the path of the backups, in the notation of rclone, the program that uploads them. For
 * example, `s3://backups/etcd/` gives `:s3:backups/etcd/NAMESPACE`.
 */
export const s3FolderScript = joinLines(
  'test -n "$BUCKET" || { echo "BUCKET is not set." >&2; exit 1; }',
  `folder=:s3:$(printf %s "$BUCKET" | sed 's,^s3://,,; s,/$,,')/{{ .Release.Namespace }}`,
)

const buildCommonDefinitions = (fileSuffix: string) =>
  joinLines(
    // `$new` is the file name of the new backup, such as `team-a-20261231-030000.db`.
    `new=$NAME-$(date -u +%Y%m%d-%H%M%S)${fileSuffix}`,
    'warn() { echo "Warning: the backup was stored, but $1." >&2; }',
  )

const reportMismatch = 'echo "The stored backup differs from the snapshot." >&2'

const buildSaveOnVolumeScript = (fileSuffix: string) =>
  joinLines(
    buildCommonDefinitions(fileSuffix),
    // The copy has a temporary name until it is on the disk and verified.
    'cd /backups; umask 077; rm -f .partial',
    'cp /scratch/snapshot .partial; sync .partial',
    `cmp /scratch/snapshot .partial || { ${reportMismatch}; exit 1; }`,
    'chmod g+r .partial; mv .partial "$new"; sync .',
    buildPruneScript({ fileSuffix, listCommand: 'ls', removeCommand: 'rm "$old"' }),
  )

// The next three constants are flags for the upload with rclone. They make the upload work with a bucket that
// is encrypted with KMS, and with credentials that may only write and list. Sources: rclone/rclone
// backend/s3/s3.go, issue 1824.

/**
 * By default, rclone compares its checksum with the ETag that S3 returns. With KMS encryption, that ETag is
 * not a checksum. S3 itself still checks the Content-MD5 of the upload.
 */
const ignoreEtagFlags = '--ignore-checksum --s3-use-multipart-etag=false'
/** A HEAD request would need the right to read. */
const noHeadRequestFlags = '--no-check-dest --s3-no-head'
/** An upload in several parts would need the right to decrypt the parts. */
const singlePartFlags = '--s3-upload-cutoff=5Gi --multi-thread-streams=0'

/**
 * A condition for a shell `if`. It downloads the new backup to the file `copy`, and is true if the download
 * fails. An empty copy counts as a failure too: without the right to read, `rclone cat` succeeds but prints
 * nothing.
 */
const downloadFailsCondition = '! rclone cat "$folder/$new" > copy || test ! -s copy'
/** Prints a line such as `team-a-20261231-030000.db;4096` for each backup. */
const listNamesAndSizes = 'rclone lsf "$folder/" --format=ps'
const expectedNameAndSize = '$new;$(stat -c %s snapshot)'
const warnAndExitSuccessfully = 'warn "could not be read back"; echo "Backup: $new"; exit'

/** Downloads the new backup, and compares that copy with the snapshot. */
const verifyUploadScript = joinLines(
  `if ${downloadFailsCondition}; then`,
  // Without a copy, we can only compare the size. If the size is right, the job succeeds with a warning. It
  // ends early, so that no old backup is deleted in favour of an unverified one.
  `  ${listNamesAndSizes} | grep -qx "${expectedNameAndSize}" || { ${reportMismatch}; exit 1; }`,
  `  ${warnAndExitSuccessfully}`,
  'fi',
  `cmp snapshot copy || { ${reportMismatch}; remove "$folder/$new"; exit 1; }`,
)

/**
 * Two host clusters may use the same folder. So each backup gets a "host tag": the empty object
 * `FILE.host-ID`, where ID is a hash of the host's CA. This script writes the tag, and defines the functions
 * `untag`, `remove` and `prunable`.
 */
export const hostTagScript = joinLines(
  'tag=host-$(printf %s "$HOST_CA" | sha256sum | head -c 12); : > empty',
  // The tag precedes the upload, so that another host never sees the backup without it. All hosts without a
  // CA would have the same ID, so they neither tag nor prune.
  `test -n "$HOST_CA" && rclone copyto empty "$folder/$new.$tag" ${ignoreEtagFlags} \\`,
  `  ${noHeadRequestFlags} || echo "Warning: the backup gets no host tag." >&2`,
  // This fails silently, because older backups have no tag, and a leftover tag is harmless.
  'untag() { rclone deletefile "$1.$tag" 2>/dev/null || :; }',
  'remove() { rclone deletefile "$1" && untag "$1"; }',
  // Lists the files without another host's tag. A failed listing may lack tags, so none of it is printed.
  'prunable() {',
  '  test -n "$HOST_CA" && rclone lsf "$folder/" > files &&',
  // The dash matches no backup. Versions of BusyBox disagree about an empty file of patterns.
  '  { echo -; sed -n "/[.]$tag$/d; s/[.]host-[^.]*$//p" files; } > others && grep -vxFf others files',
  '}',
)

export const untagAfterFailedUpload = ' || { untag "$folder/$new"; exit 1; }'

const buildSaveInS3Script = (fileSuffix: string) =>
  joinLines(
    buildCommonDefinitions(fileSuffix),
    s3FolderScript,
    'cd /scratch',
    hostTagScript,
    `rclone copyto snapshot "$folder/$new" ${ignoreEtagFlags} \\`,
    `  ${noHeadRequestFlags} ${singlePartFlags}${untagAfterFailedUpload}`,
    verifyUploadScript,
    buildPruneScript({ fileSuffix, listCommand: 'prunable', removeCommand: 'remove "$folder/$old"' }),
  )

/** Neither script deletes old backups before it has verified the saved copy. */
export const saveScriptBuildersByStorage = { volume: buildSaveOnVolumeScript, s3: buildSaveInS3Script }

/**
 * Builds the end of a script, which runs `removeCommand` for each surplus backup `$old`. If a bucket forbids
 * deleting, the job still succeeds.
 */
function buildPruneScript({
  fileSuffix,
  listCommand,
  removeCommand,
}: {
  fileSuffix: string
  listCommand: string
  removeCommand: string
}): string {
  const selectOwnBackups = `grep -Ex "$NAME-[0-9]{8}-[0-9]{6}${fileSuffix.replaceAll('.', '[.]')}"`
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
