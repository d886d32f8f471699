import { type Command, command, isCallOf, type ProgramCall } from '../../text/shell/command.ts'
import { onlyAfter, orStop, piped } from '../../text/shell/compose.ts'
import { type CommandPlace, kubectl, type RunbookBlock } from './write.ts'

// After `vcluster connect`, kubectl uses the virtual cluster, but the vCluster CLI still finds the host cluster. A restore would then find
// no volumes to retain, and go on. Measured with 0.35.3 and 0.36.1.

const reason = 'kubectl does not find this virtual cluster. Run "vcluster disconnect", or switch to its host.'

/** Runs a block only if a query of the host cluster prints at least one object. */
export const onlyIfFound = (query: Command, block: Command): Command =>
  onlyAfter(orStop(piped(query, command('grep -q', '.')), reason), block)

/**
 * Lists the objects of the release. One is enough for the guard, because an earlier step or a failed run may have deleted the others. The
 * volume claims even outlive the release.
 */
const findRelease = (place: CommandPlace): Command =>
  kubectl(
    place,
    'get',
    'sts,deploy,pod,pvc',
    ['--output', 'name'],
    ['--selector', `app in (vcluster,vcluster-etcd),release=${place.config.release.name}`],
  )

const disruptive = [
  ...['delete', 'drain', 'patch', 'rollout restart', 'scale', 'taint'].map((verb) => `kubectl ${verb}`),
  ...['certs rotate', 'delete', 'restore'].map((verb) => `vcluster ${verb}`),
  'helm rollback',
  'helm uninstall',
]

/** Calls for Argo CD objects get no guard, because Argo CD may run in a cluster other than the host cluster. */
const needsGuard = (call: ProgramCall): boolean =>
  isCallOf(call, ...disruptive) && !call.args.some((word) => word.includes('.argoproj.io/'))

/**
 * Puts a guard before each block that deletes, scales or restores something: it checks that kubectl uses the host cluster. Runbooks, plans
 * and repairs pass all their blocks through here. A block that has the guard already stays as it is.
 */
export const guardBlocks = (place: CommandPlace, blocks: readonly RunbookBlock[]): readonly RunbookBlock[] =>
  blocks.map((block) =>
    block.kind === 'command' && block.calls.some(needsGuard) && !block.text.includes(reason)
      ? { ...block, ...onlyIfFound(findRelease(place), block) }
      : block,
  )
