import { t } from '../../i18n/index.ts'
import { createWorkFolder, getWorkFilePath, removeWorkFolder } from '../../core/text/shell/backup-files.ts'
import {
  buildShellCommand,
  type PrintedCommand,
  wordWithShellVariables,
} from '../../core/text/shell/command.ts'
import {
  buildExitTrap,
  buildFailFastSubshell,
  buildLoopOverWords,
  indentCommands,
  shellCode,
} from '../../core/text/shell/compose.ts'
import type { RunbookContext } from './runbook-context.ts'
import { type CommandTarget, kubectl, type RunbookSection, runbookBlock } from './write.ts'
import { describeEtcdClassChange } from './immutable-settings.ts'

// The runbook's section "Check the disks". etcd times its own syncs, so asking it creates nothing, whereas a
// test pod could use up a static volume.

/** Returns null for other stores: only deployed etcd is known to serve its metrics on port 2381. */
export function buildDisksSection(context: RunbookContext): RunbookSection | null {
  const pods = context.deployedEtcd?.pods ?? []
  if (pods.length === 0) return null
  return {
    id: 'disks',
    title: t`Check the disks`,
    blocks: [
      runbookBlock.text(
        t`etcd syncs every write to its disk, and its own advice is that 99% of these syncs take less than 10 ms. This block needs curl, and changes nothing.`,
      ),
      runbookBlock.titledCommand(
        t`Ask each etcd member about its disk`,
        buildDiskCheck(context, pods),
        t`You should see one line for each member. Its figures count since that member started.`,
      ),
      ...runbookBlock.list([
        t`"stalls": a sync took more than 1.024 s, which may cause leader elections and failed writes. Run the block again later: if the number grows, change the storage class.`,
        t`"database stalls": a commit of the database took more than 1.024 s. Many or large writes can cause that too. If the number grows under light load, change the storage class.`,
        t`"slow": the syncs took more than 10 ms on average, or more than 1% took more than 32 ms. That is well beyond the advice, and can also mean load. Check whether etcd lacks CPU or shares a busy disk; otherwise, change the storage class.`,
        t`"no sign of trouble so far": this does not prove that the disk is fast enough. Check again under your usual load.`,
        t`"not checked": the line says why. A new member may need several minutes to reach 500 syncs.`,
      ]),
      runbookBlock.text(
        [
          context.topology.store === 'deployed-etcd'
            ? describeEtcdClassChange(context)
            : t`Changing the class needs new volumes: restore a backup into a new virtual cluster on SSDs.`,
          t`Only if this one is still empty, remove it with its volume claims and install it again.`,
        ].join(' '),
      ),
    ],
  }
}

/** The last line of this file says why a member did not answer. */
const logFile = getWorkFilePath('log')

const stopForward = shellCode`kill $! 2>/dev/null || true`

/** Uses a port-forward, because the chart's network policy blocks the API server's proxy to a pod. */
function buildDiskCheck(target: CommandTarget, pods: readonly string[]): PrintedCommand {
  // kubectl chooses a free local port. On a node of the host cluster, 2381 may belong to the host's own etcd.
  const forward = kubectl(target, 'port-forward', wordWithShellVariables('pod/$pod'), ':2381', [
    '--address',
    '127.0.0.1',
  ])
  const download = buildShellCommand('curl -fsS', {
    shellText: `-m 10 --noproxy '*' "http://127.0.0.1:$port/metrics"`,
  })
  // In a locale with a decimal comma, some awks read 3.7e+06 as 3.
  const printVerdict = shellCode`echo "$metrics" | LC_ALL=C awk -v pod="$pod" ${verdictProgram}`
  const printFailure = shellCode`echo "$pod: not checked: no answer. $(tail -n 1 ${logFile})"`
  const hasAnswer = shellCode`test -n "$port" && metrics=$(${download} 2>>${logFile})`
  return buildFailFastSubshell(
    createWorkFolder,
    buildLoopOverWords(
      'pod',
      pods,
      // A plain `>` fails for the second member if the user's shell has noclobber.
      shellCode`echo 'kubectl opened no port within 20 seconds.' >|${logFile}`,
      shellCode`${forward} >>${logFile} 2>&1 &`,
      // Any earlier, `$!` would be the user's own last job.
      buildExitTrap(stopForward, removeWorkFolder),
      ...buildWaitForPort(),
      shellCode`if ${hasAnswer}; then${indentCommands([printVerdict])}else${indentCommands([printFailure])}fi`,
      stopForward,
      shellCode`wait $! 2>/dev/null || true`,
    ),
  )
}

/** Leaves `$port` empty if the port-forward ends or hangs. */
function buildWaitForPort(): readonly PrintedCommand[] {
  const readPort = indentCommands([
    shellCode`sleep 1`,
    shellCode`port=$(sed -n ${String.raw`s/^Forwarding from 127.0.0.1:\([0-9]*\) .*/\1/p`} ${logFile})`,
  ])
  return [
    shellCode`port='' tries=0`,
    shellCode`while test -z "$port" && test $((tries += 1)) -le 20 && kill -0 $! 2>/dev/null; do${readPort}done`,
  ]
}

/**
 * The limits are bounds of etcd's histogram. A single stall counts, because a percentile hides it, and only
 * stalls of seconds caused elections in our runs (docs/accuracy.md). Counts use `%.0f`, because `%d`
 * overflows at 32 bits in some awks.
 */
const verdictProgram = String.raw`
        sub(/^etcd_disk_wal_fsync_duration_seconds_/, "") {
          if ($1 == "count") { syncs = $2 + 0; found++ }
          if ($1 == "sum") { seconds = $2 + 0; found++ }
          if ($1 == "bucket{le=\"0.032\"}") { within32 = $2 + 0; found++ }
          if ($1 == "bucket{le=\"1.024\"}") { within1024 = $2 + 0; found++ }
        }
        sub(/^etcd_disk_backend_commit_duration_seconds_/, "") {
          if ($1 == "count") { commits = $2 + 0; foundCommits++ }
          if ($1 == "bucket{le=\"1.024\"}") { quickCommits = $2 + 0; foundCommits++ }
        }
        $1 == "etcd_server_leader_changes_seen_total" { changes = ($2 > 1 ? $2 - 1 : 0) "" }
        END {
          if (found != 4) { print pod ": not checked: the answer lacks the sync times."; exit }
          if (syncs == 0) { print pod ": not checked: no syncs yet."; exit }
          slow = syncs - within32
          stalls = syncs - within1024
          commitStalls = foundCommits == 2 ? sprintf("%.0f", commits - quickCommits) : "not known"
          if (syncs >= 500 && (slow * 100 > syncs || seconds * 100 > syncs)) faults = ", slow"
          if (stalls > 0) faults = faults ", stalls"
          if (commitStalls + 0 > 0) faults = faults ", database stalls"
          if (faults != "") verdict = substr(faults, 3)
          else if (syncs < 500) verdict = "not checked: fewer than 500 syncs"
          else if (foundCommits != 2) verdict = "not checked: the answer lacks the commit times"
          else verdict = "no sign of trouble so far"
          printf "%s: %s. Syncs: %.0f, mean: %.1f ms, ", pod, verdict, syncs, 1000 * seconds / syncs
          printf "above 32 ms: %.2f%%, above 1.024 s: %.0f, ", 100 * slow / syncs, stalls
          printf "database commits above 1.024 s: %s, ", commitStalls
          print "leader changes: " (changes == "" ? "not known" : changes)
        }`
