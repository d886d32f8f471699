import { t } from '../../../../i18n/index.ts'
import { type JsonObject, type Path, isObject, type Json } from '../../../text/json.ts'
import { findDuplicateIndexes } from '../../../text/values/group-by.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import type { RuleExample, Rule, RawFinding } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// `privateNodes.autoNodes` describes pools of worker machines that a provider creates for a virtual cluster.
// This rule reports providers and pools that the control plane rejects at startup.
//
// Since 0.30, `autoNodes` is a list of groups, each with one provider and its static and dynamic pools.
// Before 0.30, it is a single group, in which each pool names its provider.

interface Pool {
  readonly path: Path
  readonly settings: Json
}

const autoNodesPath = splitDottedPath('privateNodes.autoNodes')
const poolKinds = ['static', 'dynamic']
/** The empty string stands for a term without an operator, which is valid. */
const selectorOperators = ['', 'In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt', 'GtOrEq', 'LtOrEq']

// Data for the examples of the rule.
const samplePool = { name: 'small', quantity: 1 }

export const autoNodesRule: Rule = {
  id: 'private-nodes-autonodes',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  versions: { from: '0.28' },
  stops: 'api',
  title: 'Invalid node pools',
  why: 'Each group needs a unique provider, and each pool a unique name. Otherwise the control plane exits at startup.',
  docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
  check({ values }) {
    if (!hasPrivateNodes(values)) return []
    return [...checkProviders(values), ...checkPools(values)]
  },
  examples: {
    bad: [
      autoNodesExample([{ provider: '', static: [samplePool] }]),
      autoNodesExample([
        { provider: 'aws', static: [samplePool] },
        { provider: 'aws', static: [{ ...samplePool, name: 'big' }] },
      ]),
      autoNodesExample([{ provider: 'aws', static: [samplePool, samplePool] }]),
      autoNodesExample([{ provider: 'aws', static: [{ ...samplePool, quantity: -1 }] }]),
      {
        chart: '0.28',
        overrides: {
          privateNodes: {
            enabled: true,
            autoNodes: { static: [{ ...samplePool, provider: 'aws', name: '' }] },
          },
        },
      },
    ],
    good: [autoNodesExample([{ provider: 'aws', static: [samplePool], dynamic: [{ name: 'big' }] }]), {}],
  },
}

/** Reports groups with a missing or repeated provider. The single group before 0.30 is not checked here. */
function checkProviders(values: JsonObject): readonly RawFinding[] {
  const groups = read.list(values, autoNodesPath)
  const providerNames = groups.map((group) => read.string(group, ['provider']))
  const repeatedIndexes = findDuplicateIndexes(providerNames, (name) => name)
  const findings: RawFinding[] = []
  for (const [index, name] of providerNames.entries()) {
    const paths = [[...autoNodesPath, String(index), 'provider']]
    if (name === '') {
      findings.push({ paths, message: t`Node pools need a provider.` })
    } else if (repeatedIndexes.has(index)) {
      findings.push({ paths, message: t`The provider ${name} is listed twice: merge its pools.` })
    }
  }
  return findings
}

/** Reports the first fault of each pool. */
function checkPools(values: JsonObject): readonly RawFinding[] {
  const pools = listPools(values)
  const repeatedIndexes = findDuplicateIndexes(pools, ({ settings }) => read.string(settings, ['name']))
  return pools.flatMap((pool, index) => {
    const name = read.string(pool.settings, ['name'])
    const namePath = [...pool.path, 'name']
    if (name === '') return [{ paths: [namePath], message: t`A node pool needs a name.` }]
    if (repeatedIndexes.has(index))
      return [{ paths: [namePath], message: t`Two node pools are called ${name}.` }]
    return checkPoolSettings(pool, name)
  })
}

function listPools(values: JsonObject): readonly Pool[] {
  const isSingleGroup = isObject(getAtPath(values, autoNodesPath))
  if (isSingleGroup) return listPoolsInGroup(values, autoNodesPath)
  const groups = read.list(values, autoNodesPath)
  return groups.flatMap((_, index) => listPoolsInGroup(values, [...autoNodesPath, String(index)]))
}

function listPoolsInGroup(values: JsonObject, groupPath: Path): readonly Pool[] {
  return poolKinds.flatMap((kind) => {
    const listPath = [...groupPath, kind]
    return read
      .list(values, listPath)
      .map((settings, index) => ({ settings, path: [...listPath, String(index)] }))
  })
}

function checkPoolSettings({ path, settings }: Pool, poolName: string): readonly RawFinding[] {
  const nodeCount = read.number(settings, ['quantity']) ?? 0
  if (nodeCount < 0) {
    const quantityPath = [...path, 'quantity']
    const message = t`The pool ${poolName} cannot have fewer than 0 nodes.`
    return [{ paths: [quantityPath], message, fix: fix.safe(t`Use 0 nodes`, editValue.set(quantityPath, 0)) }]
  }
  const selectorFault = describeSelectorFault(settings)
  if (selectorFault === null) return []
  return [{ paths: [path], message: t`The node pool ${poolName} is invalid: ${selectorFault}.` }]
}

/** Says what is wrong with the terms that select the node type of a pool, or returns null. */
function describeSelectorFault(poolSettings: Json): string | null {
  // The list is called `requirements` before 0.30.
  const terms = [
    ...read.list(poolSettings, ['nodeTypeSelector']),
    ...read.list(poolSettings, ['requirements']),
  ]
  for (const term of terms) {
    if (read.string(term, ['property']) === '') return t`a term of its selector has no property`
    const operator = read.string(term, ['operator'])
    if (!selectorOperators.includes(operator)) return t`"${operator}" is not a valid operator`
  }
  return null
}

function autoNodesExample(groups: readonly JsonObject[]): RuleExample {
  return { chart: '0.36', overrides: { privateNodes: { enabled: true, autoNodes: groups } } }
}
