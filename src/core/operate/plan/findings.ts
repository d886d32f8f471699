import { t } from '../../../i18n/index.ts'
import { applyEdit } from '../../apply.ts'
import { knows } from '../../chart/catalog/fields.ts'
import type { Finding } from '../../checks/rules/rule.ts'
import type { Correction } from '../../cluster/changes/corrections.ts'
import type { State } from '../../cluster/changes/state.ts'
import { derive } from '../../derive.ts'
import { equals, formatPath, get } from '../../text/values/tree.ts'
import { chartOf, type PlanInput, withValues } from './input.ts'

/** An intermediate version runs only briefly, the report names the support of the last one, and the plan converts k3s itself. */
const aboutSupport: ReadonlySet<string> = new Set(['version-eol', 'version-support-ends', 'distro-k3s'])

/** Faults of a version, whose fix only keeps what worked before. */
const defects: ReadonlySet<string> = new Set(['version-defect', 'netpol-api-blocked'])

const linted = new WeakMap<State['manifests'], readonly Finding[]>()

/** The errors and warnings that `lint` has for a state. */
function lint(input: PlanInput, side: State): readonly Finding[] {
  const { config, codec, from } = input
  const asked = {
    ...config,
    chart: side.catalog.minor,
    overrides: side.overrides,
    text: '',
    release: { ...config.release, isUpgrade: false },
    cluster: { ...config.cluster, previous: null, tool: from.deploymentMode ?? config.cluster.tool },
  }
  const found =
    linted.get(side.manifests) ??
    derive(asked, chartOf(input, side), codec && { codec }).findings.filter(
      ({ rule, severity }) => severity !== 'info' && !aboutSupport.has(rule),
    )
  linted.set(side.manifests, found)
  return found
}

/** Paths change when settings move. Defects share one rule, and their first sentence is the same in all versions. */
const keyOf = ({ rule, severity, message }: Finding): string =>
  [rule, severity, rule === 'version-defect' ? message.split('. ')[0] : ''].join(' ')

/** The findings of a state that none of the others has. */
export function findingsAdded(
  input: PlanInput,
  side: State,
  ...others: readonly State[]
): readonly Finding[] {
  const known = new Set(others.flatMap((other) => lint(input, other)).map(keyOf))
  return lint(input, side).filter((finding) => !known.has(keyOf(finding)))
}

/** If the new values already answer a finding, their setting applies from the version on that needs it. */
function fromNewValues(input: PlanInput, side: State, finding: Finding): Correction | null {
  const [path] = finding.paths
  const value = path && get(input.to.overrides, path)
  if (!path || value === undefined || !knows(side.catalog, path)) return null
  if (equals(value, get(side.overrides, path) ?? null)) return null
  if (lint(input, input.to).some((other) => keyOf(other) === keyOf(finding))) return null
  return { title: t`Take ${formatPath(path)} from the new values`, edits: [{ op: 'set', path, value }] }
}

function fromFix({ rule, severity, fix }: Finding): Correction | null {
  const { edits = [], ...rest } = fix?.patch ?? {}
  const isNeeded = severity === 'error' || defects.has(rule)
  return fix && isNeeded && edits.length > 0 && Object.keys(rest).length === 0
    ? { title: fix.title, edits }
    : null
}

/** A change to the values of a state, and the finding that it removes. */
export interface Repair extends Correction {
  readonly reason: string
}

/** Each fix changes the list that the next one would edit. */
const maxRounds = 20

/** Removes the findings that a later version adds to the running values, as far as that takes no decision of the user. */
export function repairsOf(
  input: PlanInput,
  given: State,
  isWanted: (finding: Finding) => boolean = () => true,
): readonly Repair[] {
  const repairs: Repair[] = []
  let side = given
  while (repairs.length < maxRounds) {
    const state = side
    const [next] = findingsAdded(input, state, input.from)
      .filter(isWanted)
      .flatMap((finding) => {
        const keep = fromNewValues(input, state, finding) ?? fromFix(finding)
        return keep ? [{ ...keep, reason: finding.message }] : []
      })
    if (!next) break
    repairs.push(next)
    side = withValues(input, side, next.edits.reduce(applyEdit, side.overrides))
  }
  return repairs
}
