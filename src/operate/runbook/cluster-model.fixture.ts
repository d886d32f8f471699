import { loadAll } from 'js-yaml'
import type { Manifest } from '../../core/chart/render/chart.ts'
import {
  findControlPlaneWorkload,
  findEtcdWorkload,
  type Workload,
} from '../../core/cluster/topology/workloads.ts'
import { isGitOps } from '../../core/exchange/installers/tools.ts'
import { type Call, option } from '../../core/text/shell/call-faults.fixture.ts'
import { findNewEtcdMembers } from '../../core/exchange/installers/shared/first-member.ts'
import { read } from '../../core/text/values/tree.ts'
import type { InstallerId } from '../../core/tool-names.ts'
import { formatKubectlSelector, readObjectName } from './runbook-context.ts'

interface Pod {
  readonly workload: Workload
  readonly claims: readonly string[]
  /** Deleted, but still running until a command has waited for its end. */
  readonly isEnding: boolean
}

/** A simulated host cluster with one release. It models only what printed commands can damage. */
export interface ModelCluster {
  /**
   * What the tool installs from the reader's files; null once the reader has removed the release from them.
   */
  wanted: readonly Manifest[] | null
  /** The reader's file has no sync policy, so applying it resumes nothing. */
  isManual: boolean
  /** Simulates the calls, and returns the faults that they cause. */
  readonly run: (calls: readonly Call[]) => readonly string[]
  /** Lists what the commands have left unfinished, such as a paused tool or a pod without an owner. */
  readonly openEnds: () => readonly string[]
}

const refOf = ({ kind, name }: Workload): string => `${kind.toLowerCase()}/${name}`
const workloadsIn = (manifests: readonly Manifest[]): readonly Workload[] =>
  [findControlPlaneWorkload(manifests), findEtcdWorkload(manifests)].filter((workload) => workload !== null)

const claimsOf = ({ claimTemplates }: Workload, pod: string): readonly string[] =>
  claimTemplates.map((template) => `${readObjectName(template)}-${pod}`)

/** Commands that change nothing in the host cluster, or nothing that matters here. */
const harmless =
  /^(?:kubectl (?:get|describe|logs|top|cp|port-forward|version|config|auth|annotate|label|kustomize|create|run|rollout restart)|helm (?:version|show|status|get|history|list|pull|push)|vcluster (?:platform login|version|upgrade|snapshot|certs|token|list)|flux get|argocd app (?:get|wait)|terraform (?:init|plan)|etcdctl|etcdutl|pg_dump|pg_isready|pg_restore|mysqladmin ping|mysqldump|mysql|openssl|docker|gzip|tar|chmod|mv)\b/

const isWaitForNoPods = (args: readonly string[]): boolean =>
  args[0] === 'wait'
    ? option(args, '--for') === 'delete'
    : option(args, '--field-selector')?.includes('spec.nodeName!=') === true

/** Commands for objects of the release, which must exist. */
const needsObjects = /^kubectl (?:get|describe|logs|exec|cp|port-forward|rollout|scale|patch|delete|wait)\b/

/**
 * A model of Kubernetes, Helm 4.1.4 and the tools that install releases: StatefulSets own their pods and
 * adopt orphans, a tool that is not paused undoes manual changes, and an unknown command is a fault.
 */
export function clusterModel(tool: InstallerId, running: readonly Manifest[] | null): ModelCluster {
  const pods = new Map<string, Pod>()
  const claims = new Set<string>()
  const workloads = new Map<string, Workload>()
  /** References to all objects that have ever existed, to detect commands for a deleted one. */
  const known = new Set<string>()
  const open = new Set<string>()
  let faults: string[] = []
  let isVirtual = false
  let hasOneReplica = false

  function scale(workload: Workload, replicas: number): void {
    const ref = refOf(workload)
    workloads.set(ref, { ...workload, replicas })
    known.add(ref)
    for (const [name, pod] of pods)
      if (refOf(pod.workload) === ref && Number(name.split('-').at(-1)) >= replicas)
        pods.set(name, { ...pod, isEnding: true })
    for (let index = 0; index < replicas; index++) {
      const name = `${workload.name}-${index}`
      const own = claimsOf(workload, name)
      pods.set(name, { workload, claims: own, isEnding: false })
      for (const claim of own) claims.add(claim)
      for (const text of [`pod/${name}`, ...own.map((claim) => `pvc/${claim}`)]) known.add(text)
    }
  }

  function endPods(ref: string): void {
    for (const [name, pod] of pods)
      if (refOf(pod.workload) === ref) pods.set(name, { ...pod, isEnding: true })
  }

  /** Installs, upgrades or removes the release. */
  function apply(
    manifests: readonly Manifest[] | null,
    replicas?: number,
    isPruned = (_ref: string) => true,
  ): void {
    const next = workloadsIn(manifests ?? [])
    const members = findNewEtcdMembers(manifests ?? [], { isUpgrade: false })
    if (members && pods.size + claims.size === 0 && replicas !== 1)
      faults.push('several members of embedded etcd start together')
    for (const ref of workloads.keys())
      if (isPruned(ref) && !next.some((workload) => refOf(workload) === ref)) {
        workloads.delete(ref)
        endPods(ref)
      }
    const controlPlane = findControlPlaneWorkload(manifests ?? [])
    for (const workload of next)
      scale(workload, (workload.name === controlPlane?.name ? replicas : undefined) ?? workload.replicas)
  }

  /**
   * Records a fault for a manual change while a GitOps tool is not paused, because the tool would undo it.
   */
  function byHand(text: string): void {
    if (isGitOps({ tool }) && !open.has('paused tool')) faults.push(`would be undone: ${text}`)
  }

  const exists = (ref: string): boolean => {
    const [kind, name = ''] = ref.split('/')
    if (kind === 'pod') return pods.has(name)
    return kind === 'pvc' ? claims.has(name) : workloads.has(ref)
  }

  function remove(ref: string, text: string, isOrphaning: boolean): void {
    const [kind, name = ''] = ref.split('/')
    if (kind === 'pvc') {
      if ([...pods.values()].some((pod) => pod.claims.includes(name))) faults.push(`in use: ${text}`)
      claims.delete(name)
    } else if (workloads.has(ref)) {
      byHand(text)
      workloads.delete(ref)
      if (!isOrphaning) endPods(ref)
    } else if (kind === 'pod') {
      const pod = pods.get(name)
      if (pod && !workloads.has(refOf(pod.workload))) faults.push(`nothing replaces the pod: ${text}`)
    } else if (kind === 'cluster.cluster.x-k8s.io') {
      apply(null)
      claims.delete(`data-${name}-0`)
    } else if (kind === 'service') byHand(text)
  }

  /**
   * Simulates `kubectl` with `--filename=-`: adds the volume claims in the input, and takes the replicas from
   * Helm values in it.
   */
  function applyInput(input: string): void {
    for (const object of loadAll(input)) {
      const kind = read.scalarAsString(object as never, ['kind'])
      const name = read.scalarAsString(object as never, ['metadata', 'name'])
      if (kind === 'PersistentVolumeClaim') claims.add(name)
    }
    const [, replicas] = /highAvailability:[^]*?replicas: (\d+)/.exec(input) ?? []
    if (replicas === undefined) return
    if (tool === 'argo-cd') hasOneReplica = replicas === '1'
    else apply(cluster.wanted, Number(replicas))
  }

  function runKubectl(verb: string, call: Call, words: readonly string[], text: string): void {
    const { args, input } = call
    const refs = words.filter((word) => word.includes('/'))
    const file = option(args, '--filename')
    const selector = option(args, '--selector') ?? ''
    if (needsObjects.test(text))
      for (const ref of refs)
        if (known.has(ref) && !exists(ref) && option(args, '--for') !== 'delete')
          faults.push(`no longer exists: ${text}`)
    if (file === '-') applyInput(input)
    else if (verb === 'apply') {
      if (tool === 'argo-cd') {
        if (!cluster.isManual) open.delete('paused tool')
        hasOneReplica = false
      } else apply(cluster.wanted)
    } else if (verb === 'scale') {
      byHand(text)
      const workload = workloads.get(refs[0] ?? '')
      if (workload) scale(workload, Number(option(args, '--replicas')))
    } else if (verb === 'delete') {
      for (const ref of refs) remove(ref, text, args.includes('--cascade=orphan'))
    } else if (verb === 'patch') {
      if (refs[0]?.startsWith('application.') === true) open.add('paused tool')
    } else if (isWaitForNoPods(args)) {
      for (const [name, { workload, isEnding }] of pods)
        if (formatKubectlSelector(workload.matchLabels) === selector) {
          if (!isEnding) faults.push(`waits for a pod that keeps running: ${text}`)
          pods.delete(name)
        }
    } else if (verb === 'drain') open.add('closed node')
    else if (verb === 'uncordon') open.delete('closed node')
    else if (verb === 'taint') open[text.endsWith('-') ? 'delete' : 'add']('tainted node')
    else if (verb !== 'wait' && verb !== 'rollout' && verb !== 'exec' && !harmless.test(text))
      faults.push(`unknown: ${text}`)
  }

  /** Simulates a call of any program other than kubectl, such as Helm, Flux or Terraform. */
  function runTool(verb: string, { args }: Call, text: string): void {
    const count = args.some((arg) => /^--set=.*replicas=1$/.test(arg)) ? 1 : undefined
    if (/^helm install|^vcluster create (?!.*--upgrade)/.test(text) && workloads.size > 0)
      faults.push(`the name is in use: ${text}`)
    else if (text.startsWith('helm install')) apply(cluster.wanted, count)
    else if (/^helm (?:upgrade|rollback)/.test(text)) {
      byHand(text)
      apply(cluster.wanted, count)
    } else if (text.startsWith('vcluster create')) {
      apply(cluster.wanted, count)
      isVirtual = !args.includes('--connect=false')
    } else if (text.startsWith('vcluster restore')) byHand(text)
    else if (/^(?:helm uninstall|vcluster delete|argocd app delete|flux delete)/.test(text)) apply(null)
    else if (text.startsWith('flux suspend')) open.add('paused tool')
    else if (/^flux (?:resume|reconcile)/.test(text)) {
      open.delete('paused tool')
      apply(cluster.wanted)
    } else if (text.startsWith('argocd app sync')) {
      const pruned = args.includes('--prune') ? args.map((arg) => arg.toLowerCase()) : []
      apply(cluster.wanted, hasOneReplica ? 1 : undefined, (ref) =>
        pruned.includes(`--resource=apps:${ref.replace('/', ':')}`),
      )
    } else if (text.startsWith('terraform apply')) apply(cluster.wanted, hasOneReplica ? 1 : undefined)
    // `cat` writes the Terraform override file with 1 replica, and `rm` deletes it.
    else if (verb === 'cat' || verb === 'rm') hasOneReplica = verb === 'cat'
    else if (text.startsWith('vcluster connect')) isVirtual = !args.includes('--')
    else if (text.startsWith('vcluster disconnect')) isVirtual = false
    else if (!harmless.test(text)) faults.push(`unknown: ${text}`)
  }

  function step(call: Call): void {
    const { program, args } = call
    const text = [program, ...args].join(' ')
    const words = args.slice(1, args.includes('--') ? args.indexOf('--') : undefined)
    if (program === 'kubectl') {
      if (isVirtual && args[0] !== 'get') faults.push(`runs in the virtual cluster: ${text}`)
      runKubectl(
        args[0] ?? '',
        call,
        words.filter((word) => !word.startsWith('-')),
        text,
      )
    } else runTool(program, call, text)
  }

  const cluster: ModelCluster = {
    wanted: running,
    isManual: false,
    run(calls) {
      faults = []
      for (const call of calls) step(call)
      return faults
    },
    openEnds: () => [
      ...open,
      ...(isVirtual ? ['kubectl uses the virtual cluster'] : []),
      ...[...pods].flatMap(([name, { workload, isEnding }]) =>
        isEnding || workloads.has(refOf(workload)) ? [] : [`pod ${name} has no owner`],
      ),
      ...workloadsIn(cluster.wanted ?? []).flatMap((workload) =>
        workloads.get(refOf(workload))?.replicas === workload.replicas
          ? []
          : [`${refOf(workload)} does not run as wanted`],
      ),
    ],
  }
  if (running) for (const workload of workloadsIn(running)) scale(workload, workload.replicas)
  return cluster
}
