import { t } from '../../../../i18n/index.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling/scheduling.ts'
import { type Path, isObject, type Json, type JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { toShortText } from '../../engine/wording.ts'

// These rules report tolerations of the control plane, etcd and CoreDNS that Kubernetes rejects, or that
// tolerate too much.

/** An entry in the `tolerations` of a workload. */
interface TolerationEntry {
  readonly path: Path
  readonly toleration: Json
  readonly podsDisplayName: string
}

const docs = ['https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/']
const taintEffects: readonly Json[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']
const validOperators: readonly Json[] = ['', 'Equal', 'Exists']

export const workloadTolerationRules: readonly Rule[] = [
  {
    id: 'toleration-invalid',
    severity: 'error',
    stops: 'its-pod',
    title: 'Invalid toleration',
    why: 'Key, operator, value and effect must match each other. The chart passes them on unchanged.',
    docs,
    check: (context) => listTolerations(context).flatMap((entry) => checkToleration(context, entry)),
    examples: {
      bad: [
        tolerationsExample({ key: 'dedicated', operator: 'In', value: 'a' }),
        tolerationsExample({ key: 'dedicated', operator: 'Exists', value: 'a' }),
        tolerationsExample({ key: 'dedicated', value: 'a', effect: 'NoStart' }),
        tolerationsExample({ key: 'dedicated', value: true, effect: 'NoSchedule' }),
        tolerationsExample({ key: 1, operator: 'Exists' }),
      ],
      good: [
        tolerationsExample({ key: 'dedicated', value: 'a', effect: 'NoSchedule' }, { operator: 'Exists' }),
      ],
    },
  },
  {
    id: 'toleration-wildcard',
    severity: 'info',
    title: 'Pods are not evicted from failed nodes',
    why: 'Exists without a key also tolerates the taints of unreachable nodes, without a time limit. The pods are not recreated elsewhere.',
    docs,
    check: (context) =>
      listTolerations(context)
        .filter(({ toleration }) => matchesEveryTaint(toleration))
        .map(({ path, podsDisplayName }) => ({
          paths: [path],
          message: t`This toleration matches every taint, so the ${podsDisplayName} stay on a failed node: add a key.`,
        })),
    examples: {
      bad: [tolerationsExample({ operator: 'Exists' })],
      good: [tolerationsExample({ key: 'gpu', operator: 'Exists' })],
    },
  },
]

function listTolerations(context: RuleContext): readonly TolerationEntry[] {
  return listWorkloadsWithPaths(context).flatMap(({ schedulingPath, podsDisplayName }) => {
    const listPath = [...schedulingPath, 'tolerations']
    return read.list(context.values, listPath).map((toleration, index) => ({
      path: [...listPath, String(index)],
      toleration,
      podsDisplayName,
    }))
  })
}

function matchesEveryTaint(toleration: Json): boolean {
  return read.string(toleration, ['operator']) === 'Exists' && read.string(toleration, ['key']) === ''
}

function checkToleration(context: RuleContext, entry: TolerationEntry): readonly RawFinding[] {
  const faults = listTolerationFaults(entry.toleration)
  if (faults.length === 0) return []
  const finding = {
    paths: [entry.path],
    message: t`Kubernetes rejects this toleration: ${faults.join('; ')}.`,
  }
  const quotedToleration = repairByQuoting(context, entry)
  if (!quotedToleration) return [finding]
  return [
    { ...finding, fix: fix.safe(t`Add quotes`, editList.replace(context, entry.path, quotedToleration)) },
  ]
}

/** Lists the reasons for which the API server rejects a toleration. The list is empty for a valid one. */
function listTolerationFaults(toleration: Json): readonly string[] {
  if (!isObject(toleration)) return [t`it is not a map`]
  const { key = '', operator = 'Equal', value = '', effect = '', tolerationSeconds } = toleration
  const faults = listUnquotedFields(toleration).map(
    (field) => t`the ${field} ${toShortText(toleration[field])} needs quotes`,
  )
  if (!validOperators.includes(operator)) faults.push(t`operator must be Exists or Equal`)
  if (operator === 'Exists' && value !== '') faults.push(t`Exists takes no value`)
  if (key === '' && operator !== 'Exists') faults.push(t`without a key the operator must be Exists`)
  if (effect !== '' && !taintEffects.includes(effect))
    faults.push(t`${toShortText(effect)} is not a valid effect`)
  if (tolerationSeconds !== undefined && effect !== 'NoExecute')
    faults.push(t`tolerationSeconds needs NoExecute`)
  return faults
}

/** Lists which of the fields `key` and `value` are set to something other than a string. */
function listUnquotedFields(toleration: JsonObject): readonly string[] {
  return ['key', 'value'].filter((field) => {
    const fieldValue = toleration[field] ?? ''
    return typeof fieldValue !== 'string'
  })
}

/** Returns the toleration with its key and value as strings, or null if that does not make it valid. */
function repairByQuoting(context: RuleContext, { path, toleration }: TolerationEntry): JsonObject | null {
  if (!isObject(toleration)) return null
  const unquotedFields = listUnquotedFields(toleration)
  if (unquotedFields.length === 0) return null

  const quotedToleration = { ...toleration }
  for (const field of unquotedFields) {
    const fieldValue = toleration[field] ?? null
    const isMapOrList = typeof fieldValue === 'object'
    if (isMapOrList) return null
    // YAML reads `1.10` as the number 1.1, so the spelling in the file is preferred.
    const spellingInFile = context.findScalarSpelling?.([...path, field], fieldValue)
    quotedToleration[field] = spellingInFile ?? String(fieldValue)
  }
  const isValid = listTolerationFaults(quotedToleration).length === 0
  return isValid ? quotedToleration : null
}

function tolerationsExample(...tolerations: readonly JsonObject[]): RuleExample {
  return { ...ruleExample.statefulSet({ scheduling: { tolerations } }), release: {} }
}
