import { t } from '../../../../i18n/index.ts'
import { joinFlagsWithValues, takesNextItemAsValue, isRepeatableFlag } from '../../../text/formats/args.ts'
import { type Path, isObject, type Json } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import {
  buildExtraArgsPath,
  buildRemoveFlagEdit,
  buildReplaceFlagEdit,
  hasGeneratedFlags,
  type KubernetesComponent,
  kubernetesComponents,
  parseDashedFlagName,
} from './flags/extra-args.ts'
import { featureGateRules } from './flags/feature-gates.ts'
import { flagFileMissingRule } from './flags/flag-files.ts'
import { oidcFlagsRule } from './flags/oidc.ts'
import { removedControllerRule } from './flags/removed-controller.ts'
import { tokenIssuerRule } from './flags/token-issuer.ts'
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

/**
 * The control plane connects to its API server at this port, whatever the flags say. Source: pkg/k8s/k8s.go.
 */
const apiPortFlag = '--secure-port=6443'

export const componentFlagRules: readonly Rule[] = [
  ...featureGateRules,
  unknownFlagRule,
  flagFileMissingRule,
  oidcFlagsRule,
  removedControllerRule,
  tokenIssuerRule,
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
    stops: 'its-pod',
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
  const replacesFlags = component === 'apiServer' && hasGeneratedFlags(context, component)

  const findings: RawFinding[] = []
  for (const { joinedArgument, index } of args) {
    const name = parseDashedFlagName(joinedArgument)
    const itemPath = [...listPath, String(index)]
    const lastArg = lastArgByName.get(name)
    const subject = `${component} ${name}`
    if (isSingleValueFlag(name) && lastArg?.index !== index) {
      const finding = { ...buildRepeatedFlagFinding(context, itemPath, joinedArgument), subject }
      const isValueLost = lastArg?.joinedArgument !== joinedArgument
      findings.push(isValueLost ? { ...finding, severity: 'warning' } : finding)
    } else if (replacesFlags && generatedFlagNames.has(name)) {
      findings.push({ ...buildGeneratedFlagFinding(context, itemPath, joinedArgument), subject })
    }
  }
  return findings
}

/** An item without a leading dash is no flag at all, and is left to the rule `flag-format`. */
function isSingleValueFlag(name: string): boolean {
  return name.startsWith('-') && !isRepeatableFlag(name)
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
    return { paths: [itemPath], message, fix: removeFix, severity: 'warning', stops: 'api' }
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
    .map(({ joinedArgument, index }) => ({
      ...buildMalformedFlagFinding(context, [...listPath, String(index)], joinedArgument),
      subject: `${component} ${JSON.stringify(joinedArgument)}`,
    }))
}

function buildMalformedFlagFinding(context: RuleContext, itemPath: Path, flag: Json): RawFinding {
  const message = t`${toShortText(flag)} is not a valid flag: use the form --name=value.`
  const finding = { paths: [itemPath], message }
  const repair = repairFlag(context, itemPath, flag)
  if (repair === null) return finding
  const createFix = repair.isCertain ? fix.safe : fix.toConfirm
  return {
    ...finding,
    fix: createFix(t`Write ${repair.text}`, buildReplaceFlagEdit(context, itemPath, repair.text)),
  }
}

interface RepairedItem {
  readonly text: string
  /** False if the typed text is unknown, or may mean something else. */
  readonly isCertain: boolean
}

/** Rewrites a malformed item, and keeps its value as it was typed. Returns null if its meaning is unclear. */
function repairFlag(context: RuleContext, itemPath: Path, flag: Json): RepairedItem | null {
  if (typeof flag === 'string') return rewriteAsFlag({ text: flag, isCertain: true })
  // YAML reads an item with a colon before a space or at its end as a map with one entry.
  const [entry, ...otherEntries] = isObject(flag) ? Object.entries(flag) : []
  if (!entry || otherEntries.length > 0) return null
  const [key, value] = entry
  const typedValue = recoverValueText(context, [...itemPath, key], value)
  const spelling = context.findScalarSpelling?.(itemPath, flag) ?? null
  const typedItem = { text: spelling ?? `${key}: ${typedValue.text}`.trimEnd(), isCertain: spelling !== null }

  const previousItem = read.list(context.values, itemPath.slice(0, -1))[Number(itemPath.at(-1)) - 1]
  const isValueOfPreviousItem = takesNextItemAsValue(previousItem, typedItem.text)
  if (isValueOfPreviousItem) return { ...typedItem, isCertain: typedItem.isCertain && value === null }
  const isColonInValue = /[=\s]/.test(key)
  if (isColonInValue) return validFlagPattern.test(typedItem.text) ? typedItem : rewriteAsFlag(typedItem)
  // In `--v: 4`, the colon stands for the equals sign.
  return typeof value === 'object'
    ? null
    : rewriteAsFlag({ ...typedValue, text: `${key}=${typedValue.text}` })
}

function recoverValueText(context: RuleContext, path: Path, value: Json): RepairedItem {
  if (value === null || typeof value === 'string') return { text: value ?? '', isCertain: true }
  const spelling = context.findScalarSpelling?.(path, value) ?? null
  // A boolean flag rejects YAML's `yes` and `off`, which another flag may take as text.
  const isAmbiguous = typeof value === 'boolean' && spelling?.toLowerCase() !== String(value)
  return { text: spelling ?? JSON.stringify(value), isCertain: spelling !== null && !isAmbiguous }
}

function rewriteAsFlag({ text, isCertain }: RepairedItem): RepairedItem | null {
  const groups = malformedFlagPattern.exec(text)?.groups
  return groups ? { text: `--${groups['name']}=${groups['value']}`, isCertain } : null
}
