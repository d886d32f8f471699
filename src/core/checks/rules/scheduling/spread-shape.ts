import { t } from '../../../../i18n/index.ts'
import { type SpreadConstraint, listSpreadConstraints } from '../../../cluster/topology/scheduling.ts'
import { isObject, type JsonObject } from '../../../text/json.ts'
import { findDuplicateIndexes } from '../../../text/values/group-by.ts'
import { read, unsetAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { spreadConstraintExample } from './spread.ts'

// These rules report topology spread constraints that Kubernetes rejects, because a field is invalid or the
// constraint is a duplicate.

const docs = ['https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/']

export const spreadValuesRule: Rule = {
  id: 'spread-values',
  severity: 'error',
  title: 'Invalid topology spread constraint',
  why: 'It needs a topologyKey, maxSkew of 1 or more, and DoNotSchedule or ScheduleAnyway. minDomains works only with DoNotSchedule.',
  docs,
  check: (context) =>
    listSpreadConstraints(context).flatMap((constraint) => checkConstraint(context, constraint)),
  examples: {
    bad: [
      spreadConstraintExample({ maxSkew: 0 }),
      spreadConstraintExample({ whenUnsatisfiable: 'Never' }),
      spreadConstraintExample({ topologyKey: '' }),
      spreadConstraintExample({ whenUnsatisfiable: 'ScheduleAnyway', minDomains: 2 }),
      spreadConstraintExample({ whenUnsatisfiable: 'DoNotSched' }),
    ],
    good: [{}, spreadConstraintExample({}), spreadConstraintExample({ minDomains: 3 })],
  },
}

/**
 * Reports the invalid fields of a constraint. `item` is the constraint as written, and its "action" is
 * `whenUnsatisfiable`.
 */
function checkConstraint(context: RuleContext, constraint: SpreadConstraint): readonly RawFinding[] {
  const { rawConstraint, path, topologyKey, whenUnsatisfiable } = constraint
  if (!isObject(rawConstraint)) return []
  const maxSkew = read.number(rawConstraint, ['maxSkew'])
  const hasValidAction = whenUnsatisfiable === 'DoNotSchedule' || whenUnsatisfiable === 'ScheduleAnyway'
  const hasMisplacedMinDomains =
    Object.hasOwn(rawConstraint, 'minDomains') && whenUnsatisfiable === 'ScheduleAnyway'
  const faults = [
    ...(maxSkew === null || maxSkew < 1 ? [t`maxSkew must be 1 or more`] : []),
    ...(hasValidAction ? [] : [t`whenUnsatisfiable must be DoNotSchedule or ScheduleAnyway`]),
    ...(topologyKey === '' ? [t`topologyKey is empty`] : []),
    ...(hasMisplacedMinDomains ? [t`minDomains needs DoNotSchedule`] : []),
  ]
  if (faults.length === 0) return []
  const intendedAction = /^do/i.test(whenUnsatisfiable) ? 'DoNotSchedule' : 'ScheduleAnyway'
  const repairedConstraint = {
    ...(hasMisplacedMinDomains ? unsetAtPath(rawConstraint, ['minDomains']) : rawConstraint),
    maxSkew: maxSkew === null || maxSkew < 1 ? 1 : maxSkew,
    whenUnsatisfiable: hasValidAction ? whenUnsatisfiable : intendedAction,
    topologyKey: topologyKey === '' ? 'kubernetes.io/hostname' : topologyKey,
  }
  // The action and the topology key decide where pods may run, so a fix that guesses either needs
  // confirmation.
  const createFix = hasValidAction && topologyKey !== '' ? fix.safe : fix.toConfirm
  return [
    {
      paths: [path],
      message: t`Kubernetes rejects this constraint: ${faults.join('; ')}.`,
      fix: createFix(t`Correct the constraint`, editList.replace(context, path, repairedConstraint)),
    },
  ]
}

const buildPerNodeConstraint = (whenUnsatisfiable: string, maxSkew = 1): JsonObject => ({
  maxSkew,
  topologyKey: 'kubernetes.io/hostname',
  whenUnsatisfiable,
  labelSelector: { matchLabels: { app: 'vcluster' } },
})
const constraintsExample = (...topologySpreadConstraints: readonly JsonObject[]): RuleExample =>
  ruleExample.statefulSet({ scheduling: { topologySpreadConstraints } })

export const spreadDuplicateRule: Rule = {
  id: 'spread-duplicate',
  severity: 'error',
  title: 'Duplicate topology spread constraint',
  why: 'A pod can have only one constraint for each combination of topologyKey and whenUnsatisfiable.',
  docs,
  check(context) {
    const constraints = listSpreadConstraints(context)
    const repeatedIndexes = findDuplicateIndexes(constraints, (constraint) =>
      JSON.stringify([constraint.workload.name, constraint.topologyKey, constraint.whenUnsatisfiable]),
    )
    return constraints
      .filter((_, index) => repeatedIndexes.has(index))
      .map(({ path, topologyKey, whenUnsatisfiable }) => ({
        paths: [path],
        message: t`A constraint for ${topologyKey || t`no key`} with ${whenUnsatisfiable || t`nothing`} already exists.`,
        fix: fix.toConfirm(t`Remove the second constraint`, editList.remove(context, path)),
      }))
  },
  examples: {
    bad: [
      constraintsExample(buildPerNodeConstraint('DoNotSchedule'), buildPerNodeConstraint('DoNotSchedule', 2)),
    ],
    good: [
      constraintsExample(buildPerNodeConstraint('DoNotSchedule'), buildPerNodeConstraint('ScheduleAnyway')),
      {},
    ],
  },
}
