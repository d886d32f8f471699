import { runBatch } from '../batch.ts'
import { simulateFailure } from '../operations/whatif.ts'
import { defineCommand } from '../options/define-command.ts'
import { toLogSafeJson } from '../safe-text.ts'
import { loadTeamFile } from '../input/team-file.ts'
import { whatifOptions } from './options.ts'
import { formatWhatif } from './report.ts'
import { printEffectiveTeamSettings } from '../input/team-options.ts'
import { addFileArgument } from '../options/file-argument.ts'

const usage = `Shows what still works when a pod, node, zone, volume or the host API server fails, for how long, and what to do.

Usage: vcluster-wizard whatif [FILE] [options]
       vcluster-wizard whatif --batch < lines > answers`

const details = `Without --nodes, there are as many nodes as the pods need. Placement and times were measured with the scheduler and
controllers of Kubernetes 1.36 and their defaults, on simulated nodes; image pulls may add to them. Not covered: slow disks,
network partitions, a second failure during recovery. For Standalone, --nodes is the number of machines.

In the JSON output, "outlives" says whether the API survives the failure of any one node or zone: "always" (rules ensure
it), "as placed" (probably) or "no" (not assured). "upgrade" has the same for the time after all nodes were drained in turn;
"refused" lists evictions that a disruption budget rejects, and "evict" the pods to delete afterwards. Each failure has its
"event" and "outcome", in the format of a batch.

A line of a batch is {"id", "cluster": {"nodes": [[NAME, ZONE]], "kube": MINOR}, "vcluster": {"store", "replicas",
"members", "dns", "disk", "etcdDisk", "toleration", "lease", "rules", "budgets"}, "event"}, with one event of restart,
drain, upgrade, nodes, removed, disks, store and host; pods are called cp-0, etcd-0 and dns-0. The answer is {"id", "api",
"sync", "dns", "workloads", "statefulWorkloads", "pending", "back", "refused", "outlives"}, or {"id", "error"}.

Exit codes: 0 success, 1 Helm would reject the values, 2 usage error.`

const jsonIndentWidth = 2
const successExitCode = 0
const rejectedValuesExitCode = 1

/** `vcluster-wizard whatif`. */
export const whatifCommand = defineCommand({
  usage,
  options: whatifOptions,
  details,
  allowPositionals: true,
  run: async (namedOptions, io, paths) => {
    const options = addFileArgument('whatif', namedOptions, paths)
    if (options.batch) {
      await runBatch(io, 'whatif')
      return successExitCode
    }
    if (options.printConfig) {
      // This shows the options together with the defaults from the team's file, and simulates nothing.
      const firstValuesFile = options.file?.[0]
      const teamFile = await loadTeamFile(io, options, firstValuesFile)
      await printEffectiveTeamSettings(io, 'whatif', options, teamFile)
      return successExitCode
    }
    const result = await simulateFailure(options, io)
    if (!result.ok) return rejectedValuesExitCode
    if (options.output === 'json') await io.out(`${toLogSafeJson(result.report, jsonIndentWidth)}\n`)
    else await io.out(formatWhatif(result))
    return successExitCode
  },
})
