import { t } from '../../../../i18n/index.ts'
import { joinFlagsWithValues } from '../../../text/formats/args.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import { type JsonObject } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { buildExtraArgsPath, parseDashedFlagName } from './flags/extra-args.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { joinNamesWithAnd } from '../../engine/wording.ts'
import type { Edit } from '../../../config.ts'

// Two flags limit how many read requests and how many write requests the API server of the virtual cluster
// handles at the same time ("in flight"). These rules check the values of both flags.

interface RequestLimits {
  readonly maxReads: number
  readonly maxWrites: number
}

const apiArgsPath = buildExtraArgsPath('apiServer')
const maxReadsFlag = '--max-requests-inflight'
const maxWritesFlag = '--max-mutating-requests-inflight'
const limitFlagNames = [maxReadsFlag, maxWritesFlag]
const cpuLimitPath = [...valuePaths.controlPlaneStatefulSet, 'resources', 'limits', 'cpu']
const memoryLimitPath = [...valuePaths.controlPlaneStatefulSet, 'resources', 'limits', 'memory']

const defaultLimits: RequestLimits = { maxReads: 400, maxWrites: 200 }

// The vendor recommends these limits for large clusters, with these resources for each replica.
const recommendedLimits: RequestLimits = { maxReads: 800, maxWrites: 400 }
const recommendedCpuCount = 4
const recommendedMemoryGibibytes = 8

const wholeNumberPattern = /^\d+$/

const serverOptionsSource =
  'kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/options/server_run_options.go'
const sizingGuide = 'loft-sh/vcluster-docs deploy/control-plane/sizing-and-performance.mdx'

export const requestLimitRules: readonly Rule[] = [
  {
    id: 'inflight-high',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'The control plane may be overloaded',
    why: 'Each request in flight uses CPU and memory. The vendor recommends 800 and 400 for clusters with many operators, with at least 4 CPU and 8Gi per replica.',
    docs: [sizingGuide],
    check: checkHighLimits,
    examples: {
      bad: [
        ruleExample.apiServerArgs(`${maxReadsFlag}=2000`, `${maxWritesFlag}=1000`),
        ruleExample.apiServerArgs(`${maxReadsFlag}=801`, `${maxWritesFlag}=400`),
        highLimitExample({ cpu: '3900m', memory: '8Gi' }),
        highLimitExample({ cpu: '4', memory: '8191Mi' }),
      ],
      good: [
        ruleExample.apiServerArgs(`${maxReadsFlag}=800`, `${maxWritesFlag}=400`),
        {},
        highLimitExample({ cpu: '4', memory: '8Gi' }),
      ],
    },
  },
  {
    id: 'inflight-low',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'API request limits are below the defaults',
    why: 'The API server answers excess requests, including those of the syncer, with 429 (Too Many Requests). Small clusters can tolerate that.',
    docs: [serverOptionsSource],
    check(context) {
      const limits = parseRequestLimits(context)
      if (!limits) return []
      const { maxReads, maxWrites } = limits
      if (maxReads >= defaultLimits.maxReads && maxWrites >= defaultLimits.maxWrites) return []
      // The rule `inflight-sum` reports this case.
      if (sumLimits(limits) === 0) return []
      const message = t`${maxReads} concurrent read and ${maxWrites} write requests are below the defaults of 400 and 200.`
      return [{ paths: [apiArgsPath], message }]
    },
    examples: {
      bad: [
        ruleExample.apiServerArgs(`${maxReadsFlag}=300`, `${maxWritesFlag}=100`),
        ruleExample.apiServerArgs(`${maxReadsFlag}=399`),
        ruleExample.apiServerArgs(`${maxWritesFlag}=199`),
        ruleExample.apiServerArgs(`${maxReadsFlag}=1`, `${maxWritesFlag}=0`),
      ],
      good: [
        {},
        ruleExample.apiServerArgs(`${maxReadsFlag}=800`, `${maxWritesFlag}=400`),
        ruleExample.apiServerArgs(`${maxReadsFlag}=400`, `${maxWritesFlag}=200`),
        ruleExample.apiServerArgs(`${maxReadsFlag}=0`, `${maxWritesFlag}=0`),
      ],
    },
  },
  {
    id: 'inflight-negative',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    stops: 'its-pod',
    title: 'Invalid API request limit',
    why: 'The limits must be whole numbers, 0 or more. Otherwise the API server exits.',
    docs: [serverOptionsSource],
    check: checkLimitsAreWholeNumbers,
    examples: {
      bad: [
        ruleExample.apiServerArgs(maxReadsFlag, '-1'),
        ruleExample.apiServerArgs(`${maxWritesFlag}=many`),
      ],
      good: [ruleExample.apiServerArgs(`${maxReadsFlag}=400`), {}],
    },
  },
  {
    id: 'inflight-ratio',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'API request limits may be swapped',
    why: 'Clusters read far more than they write, so the defaults allow twice as many read requests. The two numbers may be swapped.',
    docs: [serverOptionsSource],
    check(context) {
      const limits = parseRequestLimits(context)
      if (!limits || limits.maxWrites <= limits.maxReads) return []
      const swapEdit = buildSetLimitsEdit(context, { maxReads: limits.maxWrites, maxWrites: limits.maxReads })
      const message = t`${limits.maxWrites} concurrent write requests are allowed, but only ${limits.maxReads} read requests.`
      return [{ paths: [apiArgsPath], message, fix: fix.safe(t`Swap the numbers`, swapEdit) }]
    },
    examples: {
      bad: [
        ruleExample.apiServerArgs(`${maxReadsFlag}=200`, `${maxWritesFlag}=400`),
        ruleExample.apiServerArgs(`${maxReadsFlag}=400`, `${maxWritesFlag}=401`),
      ],
      good: [
        ruleExample.apiServerArgs(`${maxReadsFlag}=400`, `${maxWritesFlag}=200`),
        {},
        ruleExample.apiServerArgs(`${maxReadsFlag}=400`, `${maxWritesFlag}=400`),
      ],
    },
  },
  {
    id: 'inflight-sum',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    stops: 'its-pod',
    title: 'API request limits allow no requests',
    why: 'The sum of both flags must be above 0. Otherwise the API server exits.',
    docs: [serverOptionsSource],
    check(context) {
      const limits = parseRequestLimits(context)
      // Without priority and fairness, 0 means no limit.
      const fairness = findFlagValue(context, '--enable-priority-and-fairness') ?? ''
      if (!limits || sumLimits(limits) > 0 || /^(?:0|f|false)$/i.test(fairness)) return []
      return [
        {
          paths: [apiArgsPath],
          message: t`Both request limits are 0, so the API server exits.`,
          fix: fix.safe(t`Remove both flags`, buildReplaceLimitFlagsEdit(context, [])),
        },
      ]
    },
    examples: {
      bad: [ruleExample.apiServerArgs(`${maxReadsFlag}=0`, `${maxWritesFlag}=0`)],
      good: [
        ruleExample.apiServerArgs(`${maxReadsFlag}=0`),
        {},
        ruleExample.apiServerArgs(`${maxReadsFlag}=1`, `${maxWritesFlag}=0`),
      ],
    },
  },
]

function checkHighLimits(context: RuleContext): readonly RawFinding[] {
  const limits = parseRequestLimits(context)
  if (!limits || sumLimits(limits) <= sumLimits(recommendedLimits)) return []
  if (hasRecommendedResources(context)) return []
  const message = t`${sumLimits(limits)} concurrent requests need more CPU or memory than the control plane has.`
  const suggestedFix = fix.toConfirm(
    t`Use 800 and 400 with 4 CPU and 8Gi`,
    buildSetLimitsEdit(context, recommendedLimits),
    editValue.set(cpuLimitPath, String(recommendedCpuCount)),
    editValue.set(memoryLimitPath, `${recommendedMemoryGibibytes}Gi`),
  )
  return [{ paths: [apiArgsPath, memoryLimitPath], message, fix: suggestedFix }]
}

/** A control plane without a limit for CPU or memory counts as having enough of it. */
function hasRecommendedResources({ values }: RuleContext): boolean {
  const cpuCount = quantityToNumber(getAtPath(values, cpuLimitPath) ?? undefined) ?? Infinity
  const memoryBytes = quantityToNumber(getAtPath(values, memoryLimitPath) ?? undefined) ?? Infinity
  return cpuCount >= recommendedCpuCount && memoryBytes >= recommendedMemoryGibibytes * bytesPerGibibyte
}

function checkLimitsAreWholeNumbers(context: RuleContext): readonly RawFinding[] {
  const validFlags: string[] = []
  const invalidFlags: string[] = []
  const replacementFlags: string[] = []
  for (const name of limitFlagNames) {
    const value = findFlagValue(context, name)
    if (value === null) continue
    if (wholeNumberPattern.test(value)) {
      validFlags.push(`${name}=${value}`)
    } else {
      const defaultValue = name === maxReadsFlag ? defaultLimits.maxReads : defaultLimits.maxWrites
      invalidFlags.push(`${name}=${value}`)
      replacementFlags.push(`${name}=${defaultValue}`)
    }
  }
  if (invalidFlags.length === 0) return []
  const message = t`The API server exits with ${joinNamesWithAnd(invalidFlags)}: the limits must be whole numbers, 0 or more.`
  const edit = buildReplaceLimitFlagsEdit(context, [...validFlags, ...replacementFlags])
  return [{ paths: [apiArgsPath], message, fix: fix.safe(t`Use the default`, edit) }]
}

/**
 * Returns both limits, with the default for a flag that is not set. Returns null if a limit is not a whole
 * number.
 */
function parseRequestLimits(context: RuleContext): RequestLimits | null {
  const maxReads = findFlagValue(context, maxReadsFlag) ?? String(defaultLimits.maxReads)
  const maxWrites = findFlagValue(context, maxWritesFlag) ?? String(defaultLimits.maxWrites)
  if (!wholeNumberPattern.test(maxReads) || !wholeNumberPattern.test(maxWrites)) return null
  return { maxReads: Number(maxReads), maxWrites: Number(maxWrites) }
}

function sumLimits({ maxReads, maxWrites }: RequestLimits): number {
  return maxReads + maxWrites
}

/**
 * Returns the value of a flag of the API server, or null if it is not set. If the flag is repeated, the last
 * one wins.
 */
function findFlagValue({ values }: RuleContext, name: string): string | null {
  // The two list items `--name` and `5` give the joined argument `--name=5`.
  const args = joinFlagsWithValues(read.list(values, apiArgsPath))
  const flag = args.findLast((arg) => parseDashedFlagName(arg.joinedArgument) === name)?.joinedArgument
  if (typeof flag !== 'string' || !flag.includes('=')) return null
  return flag.slice(flag.indexOf('=') + 1)
}

function buildSetLimitsEdit(context: RuleContext, { maxReads, maxWrites }: RequestLimits): Edit {
  return buildReplaceLimitFlagsEdit(context, [`${maxReadsFlag}=${maxReads}`, `${maxWritesFlag}=${maxWrites}`])
}

/** Returns an edit that removes both limit flags from `extraArgs`, and appends `newFlags`. */
function buildReplaceLimitFlagsEdit({ values }: RuleContext, newFlags: readonly string[]): Edit {
  const otherItems = joinFlagsWithValues(read.list(values, apiArgsPath))
    .filter(({ joinedArgument }) => !limitFlagNames.includes(parseDashedFlagName(joinedArgument)))
    .flatMap(({ items }) => items)
  const newItems = [...otherItems, ...newFlags]
  return newItems.length === 0 ? editValue.unset(apiArgsPath) : editValue.set(apiArgsPath, newItems)
}

function highLimitExample(resourceLimits: JsonObject): RuleExample {
  return ruleExample.controlPlane({
    distro: { k8s: { apiServer: { extraArgs: [`${maxReadsFlag}=2000`] } } },
    statefulSet: { resources: { limits: resourceLimits } },
  })
}
