import { t } from '../../../../../i18n/index.ts'
import { resolveTenantKubernetesVersion } from '../../../../cluster/topology/kubernetes-version.ts'
import type { Edit } from '../../../../config.ts'
import { getFeatureGates } from '../../../../chart/facts/kubernetes-options.ts'
import { parseMinorNumber } from '../../../../text/formats/minor.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../../engine/rule.ts'
import { fix } from '../../../engine/fixes.ts'
import {
  describeUnsupportedOption,
  guessIntendedOption,
  isOptionSupported,
  isTableCompleteForVersion,
} from './option-availability.ts'
import {
  apiFlagsExample,
  buildRemoveFlagEdit,
  buildReplaceFlagEdit,
  type ComponentFlag,
  type KubernetesComponent,
  kubernetesComponents,
  maxFlagFindings,
  readComponentFlags,
  locateFlag,
} from './extra-args.ts'

// These rules check the `--feature-gates` flags against the Kubernetes version of the virtual cluster. A
// component exits if it gets an unknown gate, or the wrong value for a gate that Kubernetes has locked.
// `kubeMinor` is 34 for Kubernetes 1.34.

/** A feature gate in a flag, which lists several as `--feature-gates=A=true,kube:B=false`. */
interface Gate {
  readonly name: string
  readonly value: string
  /** The gate as the user wrote it, such as `kube:B=false`. */
  readonly text: string
}

interface ComponentVersion {
  /** The version of the program, which decides which gates exist. */
  readonly kubeMinor: number
  /**
   * The version that decides which gates are locked. It differs from `kubeMinor` only with
   * `--emulated-version`.
   */
  readonly emulatedMinor: number
}

/** A name can have any length, so messages shorten it. */
const maxShownNameLength = 70
/**
 * Matches a plain name such as `WatchList`, but no placeholder such as `${GATE}`, which cannot be looked up.
 */
const plainGateNamePattern = /^\w+$/
/** The values that Go reads as true. The value of a gate is converted to lowercase before it is compared. */
const trueSpellings = ['1', 't', 'true']

const featureGateDocs = 'https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/'

export const featureGateRules: readonly Rule[] = [
  {
    id: 'feature-gate-locked',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    // If several distributions are enabled, the Kubernetes version is unclear, so the rule does not apply.
    hiddenIfSeveralEnabled: 'distributions',
    stops: 'its-pod',
    title: 'Feature gate can no longer be changed',
    why: 'When a feature is stable, Kubernetes locks its gate, and later removes it. A component that gets the other value exits at startup.',
    docs: [featureGateDocs, 'loft-sh/vcluster issue 4091'],
    check: (context) => kubernetesComponents.flatMap((component) => checkLockedGates(context, component)),
    examples: {
      bad: [
        featureGateExample('v1.35.0', 'InPlacePodVerticalScaling=false'),
        featureGateExample('v1.34.0', 'WatchList=true,kube:NodeSwap=false'),
        apiFlagsExample('v1.36.0', '--v=2', '--feature-gates', 'GitRepoVolumeDriver=true'),
      ],
      good: [
        {},
        featureGateExample('v1.34.0', 'InPlacePodVerticalScaling=false'),
        featureGateExample('v1.35.0', 'InPlacePodVerticalScaling=true'),
        featureGateExample('v1.35.0', 'TopologyManagerPolicyOptions=false'),
        apiFlagsExample('v1.34.0', '--emulated-version=1.33', '--feature-gates=NodeSwap=false'),
      ],
    },
  },
  {
    id: 'feature-gate-unknown',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity(context) {
      const kubeMinor = resolveTenantKubernetesVersion(context).kubeMinor
      // Our table of gates covers only some Kubernetes versions. Any other version may have a gate that we do
      // not know.
      return isTableCompleteForVersion(getFeatureGates(), kubeMinor) ? 'error' : 'warning'
    },
    hiddenIfSeveralEnabled: 'distributions',
    stops: 'its-pod',
    title: 'Unknown feature gate',
    why: 'A component exits at startup if it gets a feature gate that it does not know. Kubernetes removes gates, so this often happens after an upgrade.',
    docs: [featureGateDocs],
    check: checkUnknownGates,
    examples: {
      bad: [
        featureGateExample('v1.32.1', 'ValidatingAdmissionPolicy=true'),
        featureGateExample('v1.33.4', 'WatchList=true,GangScheduling=true'),
        featureGateExample('v1.36.0', 'WatchLsit=true'),
      ],
      good: [
        {},
        featureGateExample('v1.31.1', 'ValidatingAdmissionPolicy=true'),
        featureGateExample('v1.36.0', 'AllBeta=true,kube:WatchList=true,WatchListClient=false'),
      ],
    },
  },
]

function checkLockedGates(context: RuleContext, component: KubernetesComponent): readonly RawFinding[] {
  const flags = readComponentFlags(context, component)
  if (flags.length === 0) return []
  const kubeMinor = resolveTenantKubernetesVersion(context).kubeMinor
  if (kubeMinor === null) return []
  const version = { kubeMinor, emulatedMinor: readEmulatedMinor(flags) ?? kubeMinor }
  return flags.flatMap((flag) => checkLockedGatesInFlag(context, flag, version))
}

/** Returns 33 for `--emulated-version=1.33` or `--emulated-version=kube=1.33`, and null without that flag. */
function readEmulatedMinor(flags: readonly ComponentFlag[]): number | null {
  const emulationFlag = flags.findLast(({ name }) => name === 'emulated-version')
  if (!emulationFlag) return null
  return parseMinorNumber(readFlagValue(emulationFlag).replace('kube=', ''))
}

function checkLockedGatesInFlag(
  context: RuleContext,
  flag: ComponentFlag,
  { kubeMinor, emulatedMinor }: ComponentVersion,
): readonly RawFinding[] {
  const conflicts: { gate: Gate; lockMinor: number }[] = []
  const remainingTexts: string[] = []
  for (const gate of parseGates(flag)) {
    const isKnownGate = isOptionSupported(getFeatureGates(), gate.name, kubeMinor)
    const lockMinor = isKnownGate ? findConflictingLockMinor(gate, emulatedMinor) : null
    if (lockMinor === null) remainingTexts.push(gate.text)
    else conflicts.push({ gate, lockMinor })
  }
  const [firstConflict] = conflicts
  if (!firstConflict) return []
  const gateNames = [...new Set(conflicts.map(({ gate }) => gate.name))]
  const names = gateNames.join(', ')
  return [
    {
      ...locateFlag(flag, gateNames),
      message: t`${names} cannot be set to ${firstConflict.gate.value} since Kubernetes 1.${firstConflict.lockMinor}, so ${flag.component} will not start.`,
      fix: fix.toConfirm(t`Remove ${names}`, buildReplaceGatesEdit(context, flag, remainingTexts)),
    },
  ]
}

/**
 * Returns the minor version since which the gate is locked to the opposite value. Returns null if a component
 * that behaves like the version `emulatedMinor` accepts the value.
 */
function findConflictingLockMinor({ name, value }: Gate, emulatedMinor: number): number | null {
  const { lockedFrom: lockMinor = Infinity, lockedTo: lockedValue } = getFeatureGates().byName.get(name) ?? {}
  const isEnabled = trueSpellings.includes(value)
  const hasConflict = lockMinor <= emulatedMinor && lockedValue !== isEnabled
  return hasConflict ? lockMinor : null
}

function checkUnknownGates(context: RuleContext): readonly RawFinding[] {
  const gatesWithFlags = kubernetesComponents
    .flatMap((component) => readComponentFlags(context, component))
    .flatMap((flag) => parseGates(flag).map((gate) => ({ flag, gate })))
  if (gatesWithFlags.length === 0) return []
  const kubeMinor = resolveTenantKubernetesVersion(context).kubeMinor
  return gatesWithFlags
    .filter(({ gate }) => plainGateNamePattern.test(gate.name))
    .filter(({ gate }) => !isOptionSupported(getFeatureGates(), gate.name, kubeMinor))
    .slice(0, maxFlagFindings)
    .map(({ flag, gate }) => buildUnknownGateFinding(context, flag, gate, kubeMinor))
}

function buildUnknownGateFinding(
  context: RuleContext,
  flag: ComponentFlag,
  gate: Gate,
  kubeMinor: number | null,
): RawFinding {
  const { name } = gate
  const gateTable = getFeatureGates()
  const nameAsWritten = name.slice(0, maxShownNameLength)
  const isFatal = isTableCompleteForVersion(gateTable, kubeMinor)
  const message = describeUnsupportedOption(gateTable, {
    name,
    nameAsWritten,
    component: flag.component,
    kubeMinor,
    isFatal,
  })
  const removeFix = fix.toConfirm(t`Remove ${nameAsWritten}`, buildRemoveGateEdit(context, flag, name))
  const intendedName = guessIntendedOption(gateTable, name, kubeMinor)
  if (intendedName === null) return { ...locateFlag(flag, [name]), message, fix: removeFix }

  const finding = { ...locateFlag(flag, [name]), message: `${message} ${t`Did you mean "${intendedName}"?`}` }
  // Renaming would not help if the intended gate is locked to the other value.
  const intendedGate = { ...gate, name: intendedName }
  const isIntendedGateLocked =
    kubeMinor !== null && findConflictingLockMinor(intendedGate, kubeMinor) !== null
  if (isIntendedGateLocked) return { ...finding, fix: removeFix }
  const renameEdit = buildRenameGateEdit(context, flag, name, intendedName)
  return {
    ...finding,
    fix: fix.toConfirm(t`Rename to ${intendedName}`, renameEdit),
    alternatives: [removeFix],
  }
}

function buildRemoveGateEdit(context: RuleContext, flag: ComponentFlag, name: string): Edit {
  const otherGates = parseGates(flag).filter((gate) => gate.name !== name)
  const remainingTexts = otherGates.map(({ text }) => text)
  return buildReplaceGatesEdit(context, flag, remainingTexts)
}

function buildRenameGateEdit(
  context: RuleContext,
  flag: ComponentFlag,
  oldName: string,
  newName: string,
): Edit {
  const gateTexts = parseGates(flag).map(({ name, text }) =>
    name === oldName ? text.replace(oldName, newName) : text,
  )
  return buildReplaceGatesEdit(context, flag, gateTexts)
}

/** Replaces the gates of a flag, or removes the flag if no gate is left. */
function buildReplaceGatesEdit(
  context: RuleContext,
  { path }: ComponentFlag,
  gateTexts: readonly string[],
): Edit {
  if (gateTexts.length === 0) return buildRemoveFlagEdit(context, path)
  return buildReplaceFlagEdit(context, path, `--feature-gates=${gateTexts.join(',')}`)
}

/** Lists the gates of a `--feature-gates` flag. The list is empty for any other flag. */
function parseGates(flag: ComponentFlag): readonly Gate[] {
  if (flag.name !== 'feature-gates' || !flag.text.includes('=')) return []
  return readFlagValue(flag)
    .split(',')
    .filter((text) => text.trim() !== '')
    .map((text) => {
      const [name = '', value = ''] = text.split('=').map((part) => part.trim())
      return { name: name.replace(/^kube:/, ''), value: value.toLowerCase(), text }
    })
}

/** Returns the text after the first `=`, without quotes. */
function readFlagValue({ text }: ComponentFlag): string {
  return text.slice(text.indexOf('=') + 1).replaceAll(/["']/g, '')
}

function featureGateExample(tag: string, flagValue: string): RuleExample {
  return apiFlagsExample(tag, `--feature-gates=${flagValue}`)
}
