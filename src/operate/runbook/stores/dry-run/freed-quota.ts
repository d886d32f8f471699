import {
  type PrintedCommand,
  type ShellWord,
  wordWithShellVariables,
} from '../../../../core/text/shell/command.ts'
import { buildLoopOverWords, shellCode } from '../../../../core/text/shell/compose.ts'
import { type CommandTarget, buildGetIfExistsCommand, kubectl } from '../../write.ts'

// A dry run counts against a quota that still includes what the restore will stop or delete. These commands
// print that usage in the notation of the API server, `KEY=AMOUNT`, and subtract it. They read the cluster,
// because a LimitRange adds amounts, and after an interrupted restore nothing is left to free.

const formatAmounts = (field: string): string =>
  `{{range $key, $amount := .resources.${field}}}${field}.{{$key}}={{$amount}} {{end}}`

/** Only `count/pods` includes finished pods. Leaving out init containers can only understate the usage. */
const podUsageTemplate = [
  '{{range .items}}count/pods=1 {{if not (eq .status.phase "Succeeded" "Failed")}}pods=1 ',
  `{{range .spec.containers}}${formatAmounts('requests')}${formatAmounts('limits')}{{end}}{{end}}{{end}}`,
].join('')

export const buildPrintPodUsageCommand = (
  target: CommandTarget,
  selectors: readonly string[],
): PrintedCommand =>
  buildLoopOverWords(
    'selector',
    selectors,
    kubectl(
      target,
      'get',
      'pods',
      ['--selector', wordWithShellVariables('$selector')],
      ['--output', `go-template=${podUsageTemplate}`],
    ),
  )

export function buildPrintClaimUsageCommand(target: CommandTarget, claimRef: ShellWord): PrintedCommand {
  const amounts = ['persistentvolumeclaims=1', 'requests.storage={.spec.resources.requests.storage}']
  const classAmounts = amounts.map(
    (amount) => `{.spec.storageClassName}.storageclass.storage.k8s.io/${amount}`,
  )
  const usage = ['count/persistentvolumeclaims=1', ...amounts, ...classAmounts].join(' ')
  return buildGetIfExistsCommand(target, claimRef, `jsonpath=${usage}`)
}

export const buildPrintSecretUsageCommand = (target: CommandTarget, selector: string): PrintedCommand =>
  kubectl(
    target,
    'get',
    'secrets',
    ['--selector', selector],
    ['--output', 'go-template={{range .items}}secrets=1 count/secrets=1 {{end}}'],
  )

/**
 * Reads `requested: cpu=1,pods=1, used: …, limited: … freed: …`. It adds thousandths, so that sums of CPU are
 * exact. In a quota, `cpu` is short for `requests.cpu`.
 */
const comparisonProgram = [
  '{ gsub(/,/, " "); for (i = 1; i <= NF; i++) {',
  '  if ($i ~ /:$/) part = $i; if (split($i, pair, "=") != 2) continue;',
  '  unit = pair[2]; sub(/^[0-9.e]+/, "", unit);',
  '  power = unit == "" ? 0 : index("KMGTPE", toupper(substr(unit, 1, 1)));',
  '  sum[part pair[1]] += pair[2] * (unit == "m" ? 1 : 1000 * (unit ~ /i/ ? 1024 : 1000) ^ power);',
  '  if (part == "requested:") keys[pair[1]] = found = 1 } }',
  'END { for (key in keys) { freed = sum["freed:" key] + sum["freed:requests." key];',
  '  if (sum["requested:" key] + sum["used:" key] - freed > sum["limited:" key]) exit 1 }',
  '  exit found != 1 }',
]
  .map((line) => `\n          ${line}`)
  .join('')

/** Succeeds if the object of the error `$answer` fits its quota once the usage in `$1` is freed. */
export const fitsQuotaTest = shellCode`printf '%s\n' "$answer freed: $1" | awk ${comparisonProgram}`
