import { t } from '../../../../../i18n/index.ts'
import { resolveTenantKubernetesVersion } from '../../../../cluster/topology/kubernetes-version.ts'
import type { Edit } from '../../../../config.ts'
import { getFeatureGates } from '../../../../chart/facts/kubernetes-options.ts'
import { parseMinorNumber } from '../../../../text/formats/minor.ts'
import type { RawFinding, Rule, RuleContext } from '../../../engine/rule.ts'
import { fix } from '../../../engine/fixes.ts'
import {
  describeMissingOption,
  coversKubernetesVersion,
  isOptionMissing,
  guessIntendedOption,
} from './absence.ts'
import {
  flagComponents,
  type Flag,
  readComponentFlags,
  maxFlagFindings,
  replaceFlag,
  apiFlagsExample,
} from './extra-args.ts'

// These rules check the `--feature-gates` flags against the Kubernetes version of the virtual cluster. A
// component exits if it gets an unknown gate, or the wrong value for a gate that Kubernetes has locked.
// `minor` is 34 for Kubernetes 1.34.

/** A feature gate in a flag, which lists several as `--feature-gates=A=true,kube:B=false`. */
interface Gate {
  readonly name: string
  readonly value: string
  /** The gate as the user wrote it, such as `kube:B=false`. */
  readonly text: string
}

const readFlagValue = ({ text }: Flag): string => text.slice(text.indexOf('=') + 1).replaceAll(/["']/g, '')

function parseGates(flag: Flag): readonly Gate[] {
  if (flag.name !== 'feature-gates' || !flag.text.includes('=')) return []
  return readFlagValue(flag)
    .split(',')
    .filter((text) => text.trim() !== '')
    .map((text) => {
      const [name = '', value = ''] = text.split('=').map((part) => part.trim())
      return { name: name.replace(/^kube:/, ''), value: value.toLowerCase(), text }
    })
}

/** Replaces the gates of a flag, or removes it if none are left. */
const buildReplaceGatesEdit = (context: RuleContext, { path }: Flag, gates: readonly string[]): Edit =>
  replaceFlag(context, path, gates.length > 0 ? `--feature-gates=${gates.join(',')}` : null)

/**
 * Returns the minor version since which the gate is locked to the opposite value, or null. Go accepts several
 * spellings of true.
 */
function findLockVersion({ name, value }: Gate, minor: number): number | null {
  const { lockedFrom = Infinity, lockedTo } = getFeatureGates().byName.get(name) ?? {}
  const isEnabled = /^(?:1|t|true)$/.test(value)
  return lockedFrom <= minor && lockedTo !== isEnabled ? lockedFrom : null
}

/**
 * Reports the locked gates in a flag. The locks of `emulatedMinor` apply, which `--emulated-version` can set.
 */
function checkLockedGates(
  context: RuleContext,
  flag: Flag,
  minor: number,
  emulatedMinor: number,
): readonly RawFinding[] {
  const gates = parseGates(flag)
  const isLocked = (gate: Gate): boolean =>
    !isOptionMissing(getFeatureGates(), gate.name, minor) && findLockVersion(gate, emulatedMinor) !== null
  const lockedGates = gates.filter(isLocked)
  const [firstLocked] = lockedGates
  if (!firstLocked) return []
  const names = [...new Set(lockedGates.map(({ name }) => name))].join(', ')
  const remainingGates = gates.filter((gate) => !isLocked(gate)).map(({ text }) => text)
  return [
    {
      paths: [flag.path],
      message: t`${names} cannot be set to ${firstLocked.value} since Kubernetes 1.${findLockVersion(firstLocked, emulatedMinor) ?? minor}, so ${flag.component} will not start.`,
      fix: fix.toConfirm(t`Remove ${names}`, buildReplaceGatesEdit(context, flag, remainingGates)),
    },
  ]
}

/** A name can have any length, so messages shorten it. */
const maxShownNameLength = 70

function reportUnknownGate(context: RuleContext, flag: Flag, gate: Gate, minor: number | null): RawFinding {
  const { name } = gate
  const table = getFeatureGates()
  const gates = parseGates(flag)
  const subject = { name, shown: name.slice(0, maxShownNameLength), component: flag.component }
  const message = describeMissingOption(table, subject, minor, coversKubernetesVersion(table, minor))
  const remainingGates = gates.filter((other) => other.name !== name).map(({ text }) => text)
  const removeFix = fix.toConfirm(
    t`Remove ${subject.shown}`,
    buildReplaceGatesEdit(context, flag, remainingGates),
  )
  const intendedName = guessIntendedOption(table, name, minor)
  if (intendedName === null) return { paths: [flag.path], message, fix: removeFix }
  const problemWithSuggestion = {
    paths: [flag.path],
    message: `${message} ${t`Did you mean "${intendedName}"?`}`,
  }
  // Renaming would not help if the intended gate is locked to the other value.
  if (minor !== null && findLockVersion({ ...gate, name: intendedName }, minor) !== null)
    return { ...problemWithSuggestion, fix: removeFix }
  const renamedGates = gates.map((other) =>
    other.name === name ? other.text.replace(name, intendedName) : other.text,
  )
  const renameFix = fix.toConfirm(
    t`Rename to ${intendedName}`,
    buildReplaceGatesEdit(context, flag, renamedGates),
  )
  return { ...problemWithSuggestion, fix: renameFix, alternatives: [removeFix] }
}

const featureGateDocs = 'https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/'
const featureGateExample = (tag: string, gates: string) => apiFlagsExample(tag, `--feature-gates=${gates}`)

export const featureGateRules: readonly Rule[] = [
  {
    id: 'feature-gate-locked',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    skipIfAmbiguous: 'distro',
    title: 'Feature gate can no longer be changed',
    why: 'When a feature is stable, Kubernetes locks its gate, and later removes it. A component that gets the other value exits at startup.',
    docs: [featureGateDocs, 'loft-sh/vcluster issue 4091'],
    check: (context) =>
      flagComponents.flatMap((component) => {
        const flags = readComponentFlags(context, component)
        const minor = flags.length > 0 ? resolveTenantKubernetesVersion(context).minor : null
        if (minor === null) return []
        const emulationFlag = flags.findLast(({ name }) => name === 'emulated-version')
        const emulatedMinor =
          (emulationFlag && parseMinorNumber(readFlagValue(emulationFlag).replace('kube=', ''))) ?? minor
        return flags.flatMap((flag) => checkLockedGates(context, flag, minor, emulatedMinor))
      }),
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
    severity: (context) =>
      coversKubernetesVersion(getFeatureGates(), resolveTenantKubernetesVersion(context).minor)
        ? 'error'
        : 'warning',
    skipIfAmbiguous: 'distro',
    title: 'Unknown feature gate',
    why: 'A component exits at startup if it gets a feature gate that it does not know. Kubernetes removes gates, so this often happens after an upgrade.',
    docs: [featureGateDocs],
    check(context) {
      const gates = flagComponents
        .flatMap((component) => readComponentFlags(context, component))
        .flatMap((flag) => parseGates(flag).map((gate) => ({ flag, gate })))
      if (gates.length === 0) return []
      const { minor } = resolveTenantKubernetesVersion(context)
      return gates
        .filter(({ gate }) => /^\w+$/.test(gate.name) && isOptionMissing(getFeatureGates(), gate.name, minor))
        .slice(0, maxFlagFindings)
        .map(({ flag, gate }) => reportUnknownGate(context, flag, gate, minor))
    },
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
