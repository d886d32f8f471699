import { t } from '../../../../i18n/index.ts'
import { joinFlagsWithValues } from '../../../cluster/topology/args.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { type Path, type JsonObject, isObject, type Json } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import {
  buildExtraArgsPath,
  buildRemoveFlagEdit,
  buildReplaceFlagEdit,
  type KubernetesComponent,
  kubernetesComponents,
  parseDashedFlagName,
} from './flags/extra-args.ts'
import { featureGateRules } from './flags/feature-gates.ts'
import { flagFileMissingRule } from './flags/flag-files.ts'
import { oidcFlagsRule } from './flags/oidc.ts'
import { unknownFlagRule } from './flags/unknown-flags.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { fix } from '../../engine/fixes.ts'
import { toShortText } from '../../engine/wording.ts'

// These rules check the command-line flags (`extraArgs`) that the user gives to the API server, the
// controller manager and the scheduler of the virtual cluster. Duplicate and malformed flags are checked
// here, and the other rules come from the folder `flags`.

/** Matches `--name` and `--name=value`, without a space after the `=`. */
const validFlagPattern = /^--\w[\w.-]*(?:$|=(?!\s))/
/** Matches `v=4`, `--v = 4` and `--v 4`. */
const malformedFlagPattern = /^\s*-{0,2}(?<name>[a-z0-9][a-z0-9-.]*)(?:\s*=\s*|\s+)(?<value>\S+)\s*$/i
const startupSource = 'loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1'

/** The control plane gives these flags to the API server itself. */
const generatedFlagNames: ReadonlySet<string> = new Set(
  '--secure-port --bind-address --etcd-servers --etcd-cafile --etcd-certfile --etcd-keyfile --service-cluster-ip-range --tls-cert-file --tls-private-key-file --client-ca-file'.split(
    ' ',
  ),
)

/** Matches the flags that take a list, such as `--feature-gates`. Repeating such a flag adds to the list. */
const listFlagPattern =
  /-(?:gates|plugins|audiences|account-issuer|account-key-file|sni-cert-key|required-claim|runtime-config|controllers|etcd-servers|cipher-suites|authorization-mode|address-types|allowed-names)$/

/**
 * The control plane connects to its API server at this port, whatever the flags say. Source: pkg/k8s/k8s.go.
 */
const apiPortFlag = '--secure-port=6443'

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
    check: (context) => kubernetesComponents.flatMap((component) => checkDuplicateFlags(context, component)),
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
    check: (context) => kubernetesComponents.flatMap((component) => checkFlagFormats(context, component)),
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
]

/** Reports flags that a later flag overrides, and flags that replace one that the control plane generates. */
function checkDuplicateFlags(context: RuleContext, component: KubernetesComponent): readonly RawFinding[] {
  const listPath = buildExtraArgsPath(component)
  // The two items `--v` and `2` become one argument, whose `joinedArgument` is `--v=2`.
  const args = joinFlagsWithValues(read.list(context.values, listPath))
  const lastArgByName = new Map(args.map((arg) => [parseDashedFlagName(arg.joinedArgument), arg]))
  // With a custom command, the control plane generates no flags.
  const hasCustomCommand =
    read.list(context.values, [...valuePaths.k8sDistro, component, 'command']).length > 0
  const hasGeneratedFlags = component === 'apiServer' && !hasCustomCommand

  const findings: RawFinding[] = []
  for (const { joinedArgument, index } of args) {
    const name = parseDashedFlagName(joinedArgument)
    const itemPath = [...listPath, String(index)]
    const lastArg = lastArgByName.get(name)
    if (isSingleValueFlag(name) && lastArg?.index !== index) {
      const finding = buildRepeatedFlagFinding(context, itemPath, joinedArgument)
      const isValueLost = lastArg?.joinedArgument !== joinedArgument
      findings.push(isValueLost ? { ...finding, severity: 'warning' } : finding)
    } else if (hasGeneratedFlags && generatedFlagNames.has(name)) {
      findings.push(buildGeneratedFlagFinding(context, itemPath, joinedArgument))
    }
  }
  return findings
}

/** An item without a leading dash is no flag at all, and is left to the rule `flag-format`. */
function isSingleValueFlag(name: string): boolean {
  return name.startsWith('-') && !listFlagPattern.test(name)
}

function buildRepeatedFlagFinding(context: RuleContext, itemPath: Path, flag: Json): RawFinding {
  return {
    paths: [itemPath],
    message: t`${parseDashedFlagName(flag)} is set twice: only the last one takes effect.`,
    fix: fix.safe(t`Remove ${toShortText(flag)}`, buildRemoveFlagEdit(context, itemPath)),
  }
}

function buildGeneratedFlagFinding(context: RuleContext, itemPath: Path, flag: Json): RawFinding {
  const name = parseDashedFlagName(flag)
  const removeFix = fix.toConfirm(t`Remove ${toShortText(flag)}`, buildRemoveFlagEdit(context, itemPath))
  const changesApiPort = name === parseDashedFlagName(apiPortFlag) && flag !== apiPortFlag
  if (changesApiPort) {
    const message = t`The control plane looks for the API server at port 6443, so it will not start.`
    return { paths: [itemPath], message, fix: removeFix, severity: 'warning' }
  }
  return {
    paths: [itemPath],
    message: t`${name} replaces the value that the control plane sets.`,
    fix: removeFix,
  }
}

function checkFlagFormats(context: RuleContext, component: KubernetesComponent): readonly RawFinding[] {
  const listPath = buildExtraArgsPath(component)
  return joinFlagsWithValues(read.list(context.values, listPath))
    .filter(
      ({ joinedArgument }) => typeof joinedArgument !== 'string' || !validFlagPattern.test(joinedArgument),
    )
    .map(({ joinedArgument, index }) =>
      buildMalformedFlagFinding(context, [...listPath, String(index)], joinedArgument),
    )
}

function buildMalformedFlagFinding(context: RuleContext, itemPath: Path, flag: Json): RawFinding {
  const message = t`${toShortText(flag)} is not a valid flag: use the form --name=value.`
  const finding = { paths: [itemPath], message }
  const repairedFlag = repairFlag(flag)
  if (repairedFlag === null) return finding
  return {
    ...finding,
    fix: fix.safe(t`Write ${repairedFlag}`, buildReplaceFlagEdit(context, itemPath, repairedFlag)),
  }
}

/** Rewrites a malformed flag as `--name=value`. Returns null if its meaning is unclear. */
function repairFlag(flag: Json): string | null {
  const text = isObject(flag) ? joinOnlyEntry(flag) : flag
  if (typeof text !== 'string') return null
  const groups = malformedFlagPattern.exec(text)?.groups
  return groups ? `--${groups['name']}=${groups['value']}` : null
}

/**
 * YAML reads the item `- --v: 4` as a map with one entry. Returns `--v=4` for that map, and null for a map
 * with more or fewer entries.
 */
function joinOnlyEntry(map: JsonObject): string | null {
  const [entry, ...otherEntries] = Object.entries(map)
  if (!entry || otherEntries.length > 0) return null
  const [name, value] = entry
  const valueText = typeof value === 'string' ? value : JSON.stringify(value)
  return `${name}=${valueText}`
}
