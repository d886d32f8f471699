import type { SeenObject } from '../evidence/evidence.ts'
import { type DiagnosisContext, type ObjectSymptom, problemOf } from './problems.ts'
import { type OwnedObject, ownedObjects } from '../evidence/owned-objects.ts'
import { provenOwner } from '../evidence/owner.ts'
import type { LineSubject } from '../evidence/subject.ts'
import { type SymptomMatch, timeIn } from './symptom-matches.ts'

const controlPlaneOf = (cluster: LineSubject['cluster'], namespace: string | undefined): LineSubject => ({
  kind: '',
  role: 'control-plane',
  isTenant: false,
  cluster,
  namespace: cluster?.namespace ?? namespace,
})

const problemsOf = (id: string, one: OwnedObject | undefined): readonly ObjectSymptom[] =>
  one ? [problemOf(id, one.object.line, controlPlaneOf(one.cluster, one.object.namespace))] : []

/** A Deployment keeps its old ReplicaSets without replicas, so they say nothing. */
const isWorkload = ({ kind }: SeenObject): boolean => kind === 'statefulset' || kind === 'deployment'

/** Faults that the state of objects or the repetition of a message shows. */
export function findStateProblems(
  symptomMatches: readonly SymptomMatch[],
  context: DiagnosisContext,
): readonly ObjectSymptom[] {
  const owned = ownedObjects(context.evidence, context.clusters)
  const stopped = owned.find(
    ({ object, role }) => role === 'control-plane' && isWorkload(object) && object.replicas?.desired === 0,
  )
  const paused = owned.find(
    ({ object }) => object.kind === 'vcluster' && /^(?:Paused|Sleeping)/.test(object.status ?? ''),
  )
  return [
    ...problemsOf('scaled-to-zero', stopped),
    ...problemsOf('cli-paused', paused),
    ...endlessConflict(symptomMatches, context),
  ]
}

/** In milliseconds. A controller doubles its pause after each failure: after 5 minutes, the last one was below 3. */
const conflict = { lasts: 300_000, longestPause: 180_000 }

/** A conflict is harmless because the next attempt succeeds, unless it does not. */
function endlessConflict(
  symptomMatches: readonly SymptomMatch[],
  { evidence }: DiagnosisContext,
): readonly ObjectSymptom[] {
  const { numbers = [] } = symptomMatches.find(({ symptom }) => symptom.id === 'harmless-modified') ?? {}
  const runs = new Map<string, { readonly begin: number; readonly end: number }>()
  for (const line of numbers.toSorted((one, other) => one - other)) {
    const text = evidence.lines[line] ?? ''
    const [, kind, name] = /fulfilled on ([\w.]{1,100}) \\?"([\w.:-]{1,253})/.exec(text) ?? []
    const time = timeIn(text)
    if (name === undefined || Number.isNaN(time) || !/\tERROR\t|"level":"error"/.test(text)) continue
    const key = `${kind}/${/"namespace": ?"([\w-]{1,63})"/.exec(text)?.[1] ?? ''}/${name}`
    const run = runs.get(key)
    const begin = run && time - run.end <= conflict.longestPause ? run.begin : time
    if (time - begin >= conflict.lasts)
      return [problemOf('endless-conflict', line, { kind: '', role: 'workload', isTenant: true })]
    runs.set(key, { begin, end: time })
  }
  return []
}

/** A control plane whose pod is not in an output that would show it; null if there is none. */
export function findMissingControlPlane(context: DiagnosisContext): ObjectSymptom | null {
  if (context.deploymentMode) return null
  const owned = ownedObjects(context.evidence, context.clusters)
  const running = owned.filter(
    ({ object, role }) =>
      role === 'control-plane' && (object.kind === 'pod' || (object.replicas?.ready ?? 0) > 0),
  )
  const names = new Set(running.map(({ cluster }) => cluster?.name))
  const namespaces = new Set(running.map(({ object, cluster }) => object.namespace ?? cluster?.namespace))
  const missing = [...inTables(owned, context), ...inMessages(context)].find(({ subject }) =>
    subject.cluster
      ? !names.has(subject.cluster.name)
      : !namespaces.has(subject.namespace) && !namespaces.has(undefined),
  )
  return missing ? problemOf('no-control-plane-pod', missing.line, missing.subject) : null
}

/** A line at which the pod of a control plane would be expected. */
type Gap = Pick<ObjectSymptom, 'line' | 'subject'>

/** A name, a selector or a pipe leaves out other pods. */
const filtered = /\s(?:-l|--selector|--field-selector)|\||\bpods?\/|\b(?:pods?|po) [a-z0-9]/

function inTables(owned: readonly OwnedObject[], { evidence, asked }: DiagnosisContext): readonly Gap[] {
  const rows = owned.filter(({ object }) => evidence.sectionAt(object.line).table !== null)
  const pods = rows.filter(({ object, inside }) => object.kind === 'pod' && inside === undefined)
  const isWhole = ({ object }: OwnedObject): boolean =>
    !filtered.test(evidence.sectionAt(object.line).command?.text ?? '')
  // People cut a broken pod out of its list, and that pod is what they ask about.
  const listed = pods.every(({ object }) => object.isReady === true) ? pods.filter(isWhole) : []
  const parts = listed.filter(({ cluster }) => cluster !== undefined)
  const empty = rows.filter(
    ({ object, role }) => role === 'control-plane' && isWorkload(object) && object.replicas?.ready === 0,
  )
  const gaps = [...empty, ...parts].map(({ object, cluster }) => ({
    line: object.line,
    subject: controlPlaneOf(cluster, object.namespace),
  }))
  const everywhere = listed.find(({ object }) => 'NAMESPACE' in object.row)
  return asked && everywhere
    ? [
        ...gaps,
        { line: evidence.sectionAt(everywhere.object.line).start, subject: controlPlaneOf(asked, undefined) },
      ]
    : gaps
}

/** What kubectl says instead of a list of pods, or of one pod. */
function inMessages({ evidence, clusters, asked }: DiagnosisContext): readonly Gap[] {
  const known = asked ? [...clusters.values(), asked] : [...clusters.values()]
  const byNamespace = new Map(known.map((one) => [one.namespace, one]))
  return evidence.raw.flatMap((text, line) => {
    const [, namespace, pod] =
      /^No resources found in ([a-z0-9-]+) namespace|^Error from server \(NotFound\): pods "([a-z0-9-]+)" not found/.exec(
        text,
      ) ?? []
    if (namespace === undefined && pod === undefined) return []
    const { command } = evidence.sectionAt(line)
    if (command?.context?.startsWith('vcluster_')) return []
    if (pod !== undefined) {
      const { role, cluster } = provenOwner(pod, command?.namespace, evidence, clusters)
      return role === 'control-plane' ? [{ line, subject: controlPlaneOf(cluster, command?.namespace) }] : []
    }
    const cluster = byNamespace.get(namespace)
    const isOfPods = !command || /^(?:pod|all)$/.test(command.object.kind)
    const mayBeOurs = asked?.namespace === undefined && namespace !== 'default'
    return isOfPods && (cluster || mayBeOurs) ? [{ line, subject: controlPlaneOf(cluster, namespace) }] : []
  })
}
