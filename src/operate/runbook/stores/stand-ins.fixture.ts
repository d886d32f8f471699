import type { ConfigPatch } from '../../../core/config.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { runbookCase } from '../runbook-case.fixture.ts'
import { collectRunbookContext } from '../runbook-context.ts'
import { buildRunbook } from '../runbook.ts'
import { sampleValues } from '../sample-values.fixture.ts'
import type { RunbookBlock } from '../write.ts'
import {
  type BackupJob,
  buildBackupJobManifest,
  defaultBackupJob,
} from '../../../core/chart/generators/backup-job.ts'

/** The content of an intact backup. */
export const data = 'data /registry/namespaces/kube-system'

/** FILE, the downloaded copy of a vCluster snapshot, passes its checks. */
export const archivePrograms = {
  gzip: `case "$*" in *FILE) echo ${data} ;; *) real gzip "$@" ;; esac`,
  tar: 'echo /vcluster/mappings/pod',
}

/**
 * Shell stand-ins for the backup programs, for `scratchMachine`. A backup contains `$DATA`, and counts as
 * intact only if it begins with "data". Buckets are folders in `/s3`. A pod that mounts the claim of an etcd
 * member has a folder with the name of that claim as its root.
 */
export const storePrograms = {
  ...archivePrograms,
  etcdctl: `
    case "$*" in *"--endpoints=https://\${DOWN:-none}"*) return 1 ;; esac
    while [ "\${1#--}" != "$1" ]; do shift; done
    case "$1 $2" in
      'snapshot save') printf "\${DATA:-data}\${SUM:-}" | rooted tee "$3" >/dev/null ;;
      'member list') echo "$MEMBER_LIST" ;;
      'version ' | 'endpoint health' | 'endpoint status' | 'member remove' | 'member add') ;;
      *) return 1 ;;
    esac`,
  etcdutl: `
    to_=$(option --data-dir "$@")
    [ "$1 $2" = 'snapshot restore' ] && rooted grep -q ^data "$3" && rooted mkdir "$to_" "$to_/member" && rooted cp "$3" "$to_/member/db"`,
  rclone: `
    case $1 in
      copyto) to_=/s3/\${3#:s3:}; rooted mkdir -p "\${to_%/*}" && rooted cp "$2" "$to_" && printf '%s' "\${NOISE:-}" >> "$ROOT$to_" ;;
      cat) [ -n "\${NO_READ:-}" ] || rooted cat "/s3/\${2#:s3:}" ;;
      lsf) if [ "\${3:-}" = --format=ps ]; then rooted find "/s3/\${2#:s3:}" -printf '%f;%s\\n'; else rooted ls "/s3/\${2#:s3:}"; fi ;;
      deletefile) rooted rm "/s3/\${2#:s3:}" ;;
      *) return 1 ;;
    esac`,
  kubectl: `
    case $1 in
      get) case $* in 'get sts,'*) echo pod/shop-0 ;; *labels.chart*) echo vcluster-0.36.7 ;; esac ;;
      config) echo CONTEXT ;;
      run) pod_=$*; case $pod_ in *'"claimName":"data-'*) pod_=\${pod_#*'"claimName":"'}; pod_=/\${pod_%%'"'*} ;; *) pod_= ;; esac ;;
      cp) rooted cp -R "$2" "$pod_\${3#*:}" ;;
      exec) while [ "$1" != -- ]; do shift; done; shift; (ROOT=$ROOT\${pod_:-}; "$@") ;;
      create) [ "$2" = job ] || real cat ;;
    esac`,
  helm: `[ "$1 $2" = 'get values' ] && [ "$(option --output "$@")" = yaml ] && echo 'sync: {}'`,
  vcluster: `[ "$1" != restore ] || echo Successfully restored snapshot; [ "$2" != get ] || if [ "\${DATA:-data}" = data ]; then echo Completed; else echo No snapshot found; fi`,
  pg_dump: `[ "$(option --format "$@")" = custom ] && printf '%s' "\${DATA:-${data}}" > "$(option --file "$@")"`,
  pg_restore: `for last_ do :; done; grep -q ^data "$last_" && case "$*" in *--dbname=*) real cp "$last_" database ;; --file=/dev/null*) ;; --file=-*) real cat "$last_" ;; *) return 1 ;; esac`,
  mysqldump: `echo "\${DATA:-${data}}"; [ -n "\${DATA:-}" ] || echo '-- Dump completed'`,
  mysql: 'head -n 1 > database',
}

export const commandsIn = (blocks: readonly RunbookBlock[]): readonly string[] =>
  blocks.flatMap((block) => (block.kind === 'command' ? [block.text] : []))

/** Everything that the blocks say, without their commands. */
export const wordsIn = (blocks: readonly RunbookBlock[]): string =>
  blocks
    .flatMap((block) => {
      if (block.kind === 'command') return [block.title ?? [], block.note ?? []].flat()
      if ('text' in block) return block.text
      return 'items' in block ? block.items : block.rows.flat()
    })
    .join('\n')

/** Values with scheduled backups. */
export const withBackupJob = (job: Partial<BackupJob>, values: JsonObject = {}): JsonObject => ({
  ...values,
  experimental: {
    deploy: { host: { manifestsTemplate: buildBackupJobManifest({ ...defaultBackupJob, ...job }) } },
  },
})

export const shop = { config: { release: { name: 'shop', namespace: 'team' } } }

const shopCase = (values: string | JsonObject, chart: string, patch: ConfigPatch) => {
  const overrides = typeof values === 'string' ? (sampleValues[values]?.[0] ?? {}) : values
  return runbookCase(chart, { overrides, ...shop.config }, patch)
}

/** The facts of the virtual cluster `shop`, with these values or a sample. */
export async function factsOf(values: string | JsonObject, chart = '0.36', patch: ConfigPatch = {}) {
  const facts = collectRunbookContext(await shopCase(values, chart, patch))
  if (!facts) throw new Error('no control plane')
  return facts
}

/** The chapters "Back up" and "Restore" of the virtual cluster `shop`, with these values or a sample. */
export async function chaptersOf(values: string | JsonObject, chart = '0.36', patch: ConfigPatch = {}) {
  const input = await shopCase(values, chart, patch)
  const { sections } = buildRunbook(input)
  const chapter = (name: string) => {
    const blocks = sections.find(({ id }) => id === name)?.blocks ?? []
    // Leaves out the blocks that are not run at once: those for retained volumes and certificates, and the
    // check of a downloaded snapshot.
    const commands = commandsIn(blocks)
      .map(withoutGuard)
      .filter((text) => !/^(?:kubectl get pv |VOLUME=|ARCHIVE=|HOST_CONTEXT=)|\.certs\.yaml/.test(text))
    const scriptOf = (title: string) =>
      commandsIn(blocks.filter((block) => block.kind === 'command' && block.title?.startsWith(title))).join(
        '\n',
      )
    return {
      all: commandsIn(blocks),
      scriptOf,
      commands,
      script: commands.join('\n'),
      words: wordsIn(blocks),
    }
  }
  return { view: input.view, backUp: chapter('back-up'), restore: chapter('restore'), chapter }
}

/**
 * Removes the checks of the host cluster from a block. wrong-cluster.contract.test.ts and dry-run.test.ts
 * cover them.
 */
export const withoutGuard = (text: string): string =>
  text
    .replaceAll(/\{ (?:kubectl get sts,|test "\$\(kubectl config )[^]*?\}; \}(?: &&)?\n/g, '')
    .replaceAll(/ --(?:kube-)?context="\$HOST_CONTEXT"/g, '')
    .replace(/^ +if .*SKIP_DRY_RUN[^]*?^ {2}fi\n/m, '')
