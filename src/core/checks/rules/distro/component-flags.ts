import { t } from '../../../../i18n/index.ts'
import { readArgs } from '../../../cluster/topology/args.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import { isObject, type Json, type JsonArray } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { buildExtraArgsPath, flagComponents, parseFlagName, replaceFlag } from './flags/extra-args.ts'
import { featureGateRules } from './flags/feature-gates.ts'
import { flagFileMissingRule } from './flags/flag-files.ts'
import { oidcFlagsRule } from './flags/oidc.ts'
import { unknownFlagRule } from './flags/unknown-flags.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { joinNamesWithAnd, formatValueForMessage } from '../../engine/wording.ts'

// These rules check the command-line flags (`extraArgs`) that the user gives to the API server, the
// controller manager and the scheduler of the virtual cluster. `readArgs` joins a name and a value in two
// list items into one `flag` (`--v=2`), and also returns its `index` and its original `items`.

const apiArgsPath = buildExtraArgsPath('apiServer')
const readLimitFlag = '--max-requests-inflight'
const writeLimitFlag = '--max-mutating-requests-inflight'
const defaultReadLimit = 400
const defaultWriteLimit = 200
/** The sum of both limits that the vendor recommends for large clusters: 800 reads and 400 writes. */
const recommendedTotalLimit = 1200
/** Matches `--name` and `--name=value`, without a space after the `=`. */
const validFlagPattern = /^--\w[\w.-]*(?:$|=(?!\s))/
/** Captures the name and the value in `v=4`, `--v = 4` and `--v 4`. */
const malformedFlagPattern = /^\s*-{0,2}([a-z0-9][a-z0-9-.]*)(?:\s*=\s*|\s+)(\S+)\s*$/i
const startupSource = 'loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1'
const serverOptionsSource =
  'kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/options/server_run_options.go'
const sizingGuide = 'loft-sh/vcluster-docs deploy/control-plane/sizing-and-performance.mdx'
const cpuLimitPath = [...paths.controlPlaneStatefulSet, 'resources', 'limits', 'cpu']
const memoryLimitPath = [...paths.controlPlaneStatefulSet, 'resources', 'limits', 'memory']

/** Flags that the control plane sets itself. */
const generatedFlags: ReadonlySet<string> = new Set(
  '--secure-port --bind-address --etcd-servers --etcd-cafile --etcd-certfile --etcd-keyfile --service-cluster-ip-range --tls-cert-file --tls-private-key-file --client-ca-file'.split(
    ' ',
  ),
)

/** Matches the flags that take a list. Repeating such a flag adds to the list. */
const listFlagPattern =
  /-(?:gates|plugins|audiences|account-issuer|account-key-file|sni-cert-key|required-claim|runtime-config|controllers|etcd-servers|cipher-suites|authorization-mode|address-types|allowed-names)$/

/**
 * The control plane connects to its API server at this port, whatever the flags say. Source: pkg/k8s/k8s.go.
 */
const apiPortFlag = '--secure-port=6443'

/** Returns the value of a flag, or null if it is not set. If the flag is repeated, the last one wins. */
function readApiServerFlag({ values }: RuleContext, name: string): string | null {
  const flag = readArgs(read.list(values, apiArgsPath)).findLast(
    (arg) => parseFlagName(arg.flag) === name,
  )?.flag
  return typeof flag === 'string' && flag.includes('=') ? flag.slice(flag.indexOf('=') + 1) : null
}

/**
 * Returns the limits for concurrent read and write requests, or their defaults. Returns null if one is not a
 * whole number.
 */
function readRequestLimits(
  context: RuleContext,
): { readonly reading: number; readonly writing: number } | null {
  const reading = readApiServerFlag(context, readLimitFlag) ?? String(defaultReadLimit)
  const writing = readApiServerFlag(context, writeLimitFlag) ?? String(defaultWriteLimit)
  return /^\d+$/.test(reading) && /^\d+$/.test(writing)
    ? { reading: Number(reading), writing: Number(writing) }
    : null
}

const hasRequestLimitFlag = (context: RuleContext): boolean =>
  readApiServerFlag(context, readLimitFlag) !== null || readApiServerFlag(context, writeLimitFlag) !== null

function replaceRequestLimitFlags(context: RuleContext, flags: readonly string[]): JsonArray {
  const otherArgs = readArgs(read.list(context.values, apiArgsPath)).flatMap(({ flag, items }) =>
    [readLimitFlag, writeLimitFlag].includes(parseFlagName(flag)) ? [] : items,
  )
  return [...otherArgs, ...flags]
}

/** Returns an edit that replaces both request limit flags with `flags`. */
function buildRequestLimitEdit(context: RuleContext, ...flags: readonly string[]) {
  const list = replaceRequestLimitFlags(context, flags)
  return list.length === 0 ? editValue.unset(apiArgsPath) : editValue.set(apiArgsPath, list)
}

function describeDuplicateFlag(name: string, isRepeated: boolean, changesApiPort: boolean): string {
  if (isRepeated) return t`${name} is set twice: only the last one takes effect.`
  if (changesApiPort) return t`The control plane looks for the API server at port 6443, so it will not start.`
  return t`${name} replaces the value that the control plane sets.`
}

const highLimitExample = (limits: Readonly<Record<string, string>>): RuleExample =>
  ruleExample.controlPlane({
    distro: { k8s: { apiServer: { extraArgs: [`${readLimitFlag}=2000`] } } },
    statefulSet: { resources: { limits } },
  })

export const componentFlagRules: readonly Rule[] = [
  ...featureGateRules,
  unknownFlagRule,
  flagFileMissingRule,
  oidcFlagsRule,
  {
    id: 'flag-duplicate',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'This flag may override another one',
    why: 'Up to 0.25, the last flag wins. Later versions remove their own flag of the same name, which can cut the API server off from its store or certificates.',
    docs: ['loft-sh/vcluster pkg/util/command/command.go@v0.36.1', startupSource],
    check: (context) =>
      flagComponents.map(buildExtraArgsPath).flatMap((path) => {
        const args = readArgs(read.list(context.values, path))
        const lastArgByName = new Map(args.map((arg) => [parseFlagName(arg.flag), arg]))
        // With a command, the control plane generates no flags.
        const hasGeneratedFlags =
          path.includes('apiServer') &&
          read.list(context.values, [...path.slice(0, -1), 'command']).length === 0
        return args.flatMap(({ flag, index }) => {
          const name = parseFlagName(flag)
          const lastArg = lastArgByName.get(name)
          const isRepeated = name.startsWith('-') && !listFlagPattern.test(name) && lastArg?.index !== index
          const isGenerated = hasGeneratedFlags && generatedFlags.has(name)
          if (!isRepeated && !isGenerated) return []
          const flagPath = [...path, String(index)]
          const changesApiPort = !isRepeated && name === parseFlagName(apiPortFlag) && flag !== apiPortFlag
          const isHarmful = changesApiPort || (isRepeated && lastArg?.flag !== flag)
          const message = describeDuplicateFlag(name, isRepeated, changesApiPort)
          const createFix = isRepeated ? fix.safe : fix.toConfirm
          const suggestedFix = createFix(
            t`Remove ${formatValueForMessage(flag)}`,
            replaceFlag(context, flagPath, null),
          )
          return [
            {
              paths: [flagPath],
              message,
              fix: suggestedFix,
              ...(isHarmful && { severity: 'warning' as const }),
            },
          ]
        })
      }),
    examples: {
      bad: [
        ruleExample.apiServerArgs('--v=2', '--v=4'),
        ruleExample.apiServerArgs('--v', '2', '--v=4'),
        ruleExample.apiServerArgs('--etcd-servers=https://etcd:2379'),
        ruleExample.apiServerArgs('--secure-port=7443'),
      ],
      good: [
        ruleExample.apiServerArgs('--v=2'),
        ruleExample.k8s({ apiServer: { command: ['/binaries/own'], extraArgs: ['--secure-port=7443'] } }),
        ruleExample.apiServerArgs('--feature-gates=WatchList=true', '--feature-gates=AllBeta=true'),
        ruleExample.apiServerArgs('--api-audiences', 'a', '--api-audiences', 'b', '--oidc-client-id', 'a'),
        {},
      ],
    },
  },
  {
    id: 'flag-format',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    title: 'Malformed flag',
    why: 'Write --name=value, or name and value as two items. Otherwise the process exits.',
    docs: [startupSource],
    check: (context) =>
      flagComponents.map(buildExtraArgsPath).flatMap((path) =>
        readArgs(read.list(context.values, path)).flatMap(({ flag, index }) => {
          if (typeof flag === 'string' && validFlagPattern.test(flag)) return []
          const flagPath = [...path, String(index)]
          const repairedFlag = repairFlag(flag)
          const message = t`${formatValueForMessage(flag)} is not a valid flag: use the form --name=value.`
          return [
            {
              paths: [flagPath],
              message,
              ...(repairedFlag === null
                ? {}
                : { fix: fix.safe(t`Write ${repairedFlag}`, replaceFlag(context, flagPath, repairedFlag)) }),
            },
          ]
        }),
      ),
    examples: {
      bad: [
        ruleExample.apiServerArgs('v=4'),
        ruleExample.apiServerArgs('--v = 4'),
        ruleExample.apiServerArgs('--profiling', 'false'),
        ruleExample.apiServerArgs('--audit-log-path /tmp/audit.log'),
      ],
      good: [
        ruleExample.apiServerArgs('--v=4', '--profiling'),
        ruleExample.apiServerArgs('--oidc-client-id', 'kube', '-v=4'),
        {},
      ],
    },
  },
  {
    id: 'inflight-high',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'The control plane may be overloaded',
    why: 'Each request in flight uses CPU and memory. The vendor recommends 800 and 400 for clusters with many operators, with at least 4 CPU and 8Gi per replica.',
    docs: [sizingGuide],
    check(context) {
      const limits = readRequestLimits(context)
      if (
        !limits ||
        !hasRequestLimitFlag(context) ||
        limits.reading + limits.writing <= recommendedTotalLimit
      )
        return []
      const cpu = quantityToNumber(getAtPath(context.values, cpuLimitPath) ?? undefined)
      const memory = quantityToNumber(getAtPath(context.values, memoryLimitPath) ?? undefined)
      // Null means that there is no limit.
      const hasEnoughCpu = cpu === null || cpu >= 4
      const hasEnoughMemory = memory === null || memory >= 8 * bytesPerGibibyte
      if (hasEnoughCpu && hasEnoughMemory) return []
      const message = t`${limits.reading + limits.writing} concurrent requests need more CPU or memory than the control plane has.`
      const suggestedFix = fix.toConfirm(
        t`Use 800 and 400 with 4 CPU and 8Gi`,
        buildRequestLimitEdit(context, `${readLimitFlag}=800`, `${writeLimitFlag}=400`),
        editValue.set(cpuLimitPath, '4'),
        editValue.set(memoryLimitPath, '8Gi'),
      )
      return [{ paths: [apiArgsPath, memoryLimitPath], message, fix: suggestedFix }]
    },
    examples: {
      bad: [
        ruleExample.apiServerArgs(`${readLimitFlag}=2000`, `${writeLimitFlag}=1000`),
        ruleExample.apiServerArgs(`${readLimitFlag}=801`, `${writeLimitFlag}=400`),
        highLimitExample({ cpu: '3900m', memory: '8Gi' }),
        highLimitExample({ cpu: '4', memory: '8191Mi' }),
      ],
      good: [
        ruleExample.apiServerArgs(`${readLimitFlag}=800`, `${writeLimitFlag}=400`),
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
      const limits = readRequestLimits(context)
      if (!limits || !hasRequestLimitFlag(context)) return []
      if (limits.reading >= defaultReadLimit && limits.writing >= defaultWriteLimit) return []
      // The rule `inflight-sum` reports this case.
      if (limits.reading + limits.writing <= 0) return []
      return [
        {
          paths: [apiArgsPath],
          message: t`${limits.reading} concurrent read and ${limits.writing} write requests are below the defaults of 400 and 200.`,
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.apiServerArgs(`${readLimitFlag}=300`, `${writeLimitFlag}=100`),
        ruleExample.apiServerArgs(`${readLimitFlag}=399`),
        ruleExample.apiServerArgs(`${writeLimitFlag}=199`),
        ruleExample.apiServerArgs(`${readLimitFlag}=1`, `${writeLimitFlag}=0`),
      ],
      good: [
        {},
        ruleExample.apiServerArgs(`${readLimitFlag}=800`, `${writeLimitFlag}=400`),
        ruleExample.apiServerArgs(`${readLimitFlag}=400`, `${writeLimitFlag}=200`),
        ruleExample.apiServerArgs(`${readLimitFlag}=0`, `${writeLimitFlag}=0`),
      ],
    },
  },
  {
    id: 'inflight-negative',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    title: 'Invalid API request limit',
    why: 'The limits must be whole numbers, 0 or more. Otherwise the API server exits.',
    docs: [serverOptionsSource],
    check(context) {
      const invalidNames = [readLimitFlag, writeLimitFlag].filter((name) => {
        const value = readApiServerFlag(context, name)
        return value !== null && !/^\d+$/.test(value)
      })
      if (invalidNames.length === 0) return []
      const validNames = [readLimitFlag, writeLimitFlag].filter(
        (name) => !invalidNames.includes(name) && readApiServerFlag(context, name) !== null,
      )
      const validFlags = validNames.map((name) => `${name}=${readApiServerFlag(context, name) ?? ''}`)
      const defaultFlags = invalidNames.map(
        (name) => `${name}=${name === readLimitFlag ? defaultReadLimit : defaultWriteLimit}`,
      )
      const invalidFlagsText = joinNamesWithAnd(
        invalidNames.map((name) => `${name}=${readApiServerFlag(context, name) ?? ''}`),
      )
      return [
        {
          paths: [apiArgsPath],
          message: t`The API server exits with ${invalidFlagsText}: the limits must be whole numbers, 0 or more.`,
          fix: fix.safe(t`Use the default`, buildRequestLimitEdit(context, ...validFlags, ...defaultFlags)),
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.apiServerArgs(readLimitFlag, '-1'),
        ruleExample.apiServerArgs(`${writeLimitFlag}=many`),
      ],
      good: [ruleExample.apiServerArgs(`${readLimitFlag}=400`), {}],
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
      const limits = readRequestLimits(context)
      if (!limits || !hasRequestLimitFlag(context) || limits.writing <= limits.reading) return []
      const swappedFlags = [`${readLimitFlag}=${limits.writing}`, `${writeLimitFlag}=${limits.reading}`]
      const message = t`${limits.writing} concurrent write requests are allowed, but only ${limits.reading} read requests.`
      return [
        {
          paths: [apiArgsPath],
          message,
          fix: fix.safe(t`Swap the numbers`, buildRequestLimitEdit(context, ...swappedFlags)),
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.apiServerArgs(`${readLimitFlag}=200`, `${writeLimitFlag}=400`),
        ruleExample.apiServerArgs(`${readLimitFlag}=400`, `${writeLimitFlag}=401`),
      ],
      good: [
        ruleExample.apiServerArgs(`${readLimitFlag}=400`, `${writeLimitFlag}=200`),
        {},
        ruleExample.apiServerArgs(`${readLimitFlag}=400`, `${writeLimitFlag}=400`),
      ],
    },
  },
  {
    id: 'inflight-sum',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    title: 'API request limits allow no requests',
    why: 'The sum of both flags must be above 0. Otherwise the API server exits.',
    docs: [serverOptionsSource],
    check(context) {
      const limits = readRequestLimits(context)
      if (!limits || limits.reading + limits.writing > 0) return []
      return [
        {
          paths: [apiArgsPath],
          message: t`Both request limits are 0, so the API server exits.`,
          fix: fix.safe(t`Remove both flags`, buildRequestLimitEdit(context)),
        },
      ]
    },
    examples: {
      bad: [ruleExample.apiServerArgs(`${readLimitFlag}=0`, `${writeLimitFlag}=0`)],
      good: [
        ruleExample.apiServerArgs(`${readLimitFlag}=0`),
        {},
        ruleExample.apiServerArgs(`${readLimitFlag}=1`, `${writeLimitFlag}=0`),
      ],
    },
  },
]

/** Rewrites a malformed flag as `--name=value`. Returns null if its meaning is unclear. */
function repairFlag(flag: Json): string | null {
  // YAML reads the item `- --v: 4` as a map with one entry.
  if (isObject(flag)) {
    const entries = Object.entries(flag)
    const [name, value] = entries[0] ?? ['', null]
    return entries.length === 1 ? repairFlag(`${name}=${formatValueForMessage(value)}`) : null
  }
  const match = typeof flag === 'string' ? malformedFlagPattern.exec(flag) : null
  if (!match) return null
  const [, name = '', value = ''] = match
  return `--${name}=${value}`
}
