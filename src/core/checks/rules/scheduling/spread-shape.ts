import { t } from '../../../../i18n/index.ts'
import {
  type SpreadConstraint,
  listSpreadConstraints,
} from '../../../cluster/topology/scheduling/scheduling.ts'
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
/** Matches misspellings of `DoNotSchedule`, such as `DoNotSched` or `dontSchedule`. */
const doNotScheduleTypoPattern = /^do/i

export const invalidSpreadFieldsRule: Rule = {
  id: 'spread-values',
  severity: 'error',
  stops: 'its-pod',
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

export const spreadDuplicateRule: Rule = {
  id: 'spread-duplicate',
  severity: 'error',
  stops: 'its-pod',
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

/** Reports the invalid fields of a constraint in one finding, whose fix corrects them all. */
function checkConstraint(context: RuleContext, constraint: SpreadConstraint): readonly RawFinding[] {
  const { rawConstraint, path, topologyKey, whenUnsatisfiable } = constraint
  if (!isObject(rawConstraint)) return []
  const maxSkew = read.number(rawConstraint, ['maxSkew'])
  const hasValidSkew = maxSkew !== null && maxSkew >= 1
  const hasValidWhenUnsatisfiable =
    whenUnsatisfiable === 'DoNotSchedule' || whenUnsatisfiable === 'ScheduleAnyway'
  const hasTopologyKey = topologyKey !== ''
  const hasMisplacedMinDomains =
    Object.hasOwn(rawConstraint, 'minDomains') && whenUnsatisfiable === 'ScheduleAnyway'

  const faults: string[] = []
  if (!hasValidSkew) faults.push(t`maxSkew must be 1 or more`)
  if (!hasValidWhenUnsatisfiable) faults.push(t`whenUnsatisfiable must be DoNotSchedule or ScheduleAnyway`)
  if (!hasTopologyKey) faults.push(t`topologyKey is empty`)
  if (hasMisplacedMinDomains) faults.push(t`minDomains needs DoNotSchedule`)
  if (faults.length === 0) return []

  const keptFields = hasMisplacedMinDomains ? unsetAtPath(rawConstraint, ['minDomains']) : rawConstraint
  const repairedConstraint = {
    ...keptFields,
    maxSkew: hasValidSkew ? maxSkew : 1,
    whenUnsatisfiable: hasValidWhenUnsatisfiable
      ? whenUnsatisfiable
      : guessWhenUnsatisfiable(whenUnsatisfiable),
    topologyKey: hasTopologyKey ? topologyKey : 'kubernetes.io/hostname',
  }
  // `whenUnsatisfiable` and `topologyKey` decide where pods may run, so a fix that guesses either needs
  // confirmation.
  const createFix = hasValidWhenUnsatisfiable && hasTopologyKey ? fix.safe : fix.toConfirm
  return [
    {
      paths: [path],
      message: t`Kubernetes rejects this constraint: ${faults.join('; ')}.`,
      fix: createFix(t`Correct the constraint`, editList.replace(context, path, repairedConstraint)),
    },
  ]
}

function guessWhenUnsatisfiable(invalidValue: string): string {
  return doNotScheduleTypoPattern.test(invalidValue) ? 'DoNotSchedule' : 'ScheduleAnyway'
}

// Builders for the examples of the rules.

function constraintsExample(...topologySpreadConstraints: readonly JsonObject[]): RuleExample {
  return ruleExample.statefulSet({ scheduling: { topologySpreadConstraints } })
}

function buildPerNodeConstraint(whenUnsatisfiable: string, maxSkew = 1): JsonObject {
  return {
    maxSkew,
    topologyKey: 'kubernetes.io/hostname',
    whenUnsatisfiable,
    labelSelector: { matchLabels: { app: 'vcluster' } },
  }
}
