import { t } from '../../../../../i18n/index.ts'
import { isCertainTypo } from '../../../../chart/catalog/fields.ts'
import { resolveTenantKubernetesVersion } from '../../../../cluster/topology/kubernetes-version.ts'
import { type KubernetesOptionTable, flagTableLoaders } from '../../../../chart/facts/kubernetes-options.ts'
import type { RawFinding, Rule, RuleContext } from '../../../engine/rule.ts'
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
  parseDashedFlagName,
  readComponentFlags,
  locateFlag,
} from './extra-args.ts'

// This rule reports flags in `extraArgs` that the API server, the controller manager or the scheduler does
// not have in the Kubernetes version of the virtual cluster.

/** A name can have any length, so messages shorten it. */
const maxShownNameLength = 70

interface UnknownFlag extends ComponentFlag {
  /** The Kubernetes minor version (34 for 1.34), or null if we cannot tell. */
  readonly kubeMinor: number | null
  /** The other component that has this flag, if any. */
  readonly otherComponent: string | undefined
  /** The name that the user probably meant. */
  readonly intendedName: string | null
  /** Whether the component is certain to exit because of the flag. */
  readonly isFatal: boolean
}

export const unknownFlagRule: Rule = {
  id: 'flag-unknown',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: (context) => (findUnknownFlags(context).some(({ isFatal }) => isFatal) ? 'error' : 'warning'),
  // If several distributions are enabled, the Kubernetes version is unclear, so the rule does not apply.
  hiddenIfSeveralEnabled: 'distributions',
  stops: 'its-pod',
  title: 'Unknown flag',
  why: 'A component exits at startup if it gets a flag that it does not know.',
  docs: ['https://kubernetes.io/docs/reference/command-line-tools-reference/'],
  check: (context) => findUnknownFlags(context).map((flag) => buildUnknownFlagFinding(context, flag)),
  examples: {
    bad: [
      apiFlagsExample('v1.36.0', '--v=2', '--oidc-isuer-url=https://login.example.com'),
      apiFlagsExample('v1.31.1', '--service-account-signing-endpoint=/run/signer.sock'),
      apiFlagsExample('v1.34.0', '--node-monitor-period', '10s'),
    ],
    good: [
      {},
      apiFlagsExample('v1.34.0', '--oidc-issuer-url=https://login.example.com', '--apiserver-count=1'),
      apiFlagsExample('v1.32.1', '--service-account-signing-endpoint=/run/signer.sock'),
    ],
  },
}

/**
 * Finds the unknown flags. All findings of a rule share one severity, so the doubtful flags are left out
 * while there are fatal ones.
 */
function findUnknownFlags(context: RuleContext): readonly UnknownFlag[] {
  const flags = kubernetesComponents.flatMap((component) => readComponentFlags(context, component))
  if (flags.length === 0) return []
  const kubeMinor = resolveTenantKubernetesVersion(context).kubeMinor
  const unknownFlags = flags
    .filter(({ component, name }) => !isOptionSupported(loadKnownFlags(component), name, kubeMinor))
    .slice(0, maxFlagFindings)
    .map((flag) => analyseUnknownFlag(flag, kubeMinor))
  const fatalFlags = unknownFlags.filter(({ isFatal }) => isFatal)
  return fatalFlags.length > 0 ? fatalFlags : unknownFlags
}

/** Returns the table that says which Kubernetes versions have each flag of the component. */
function loadKnownFlags(component: KubernetesComponent): KubernetesOptionTable {
  const loadTable = flagTableLoaders[component]
  return loadTable()
}

function analyseUnknownFlag(flag: ComponentFlag, kubeMinor: number | null): UnknownFlag {
  const knownFlags = loadKnownFlags(flag.component)
  const otherComponent = kubernetesComponents.find((component) =>
    isOptionSupported(loadKnownFlags(component), flag.name, kubeMinor),
  )
  // A flag of another component is misplaced, not misspelt.
  const intendedName = otherComponent ? null : guessIntendedOption(knownFlags, flag.name, kubeMinor)

  // A Kubernetes version outside our table may have flags that we do not know. Even so, a flag is certainly
  // unknown if it was removed in an earlier version, or if it differs from a known flag in one letter.
  const areAllFlagsKnown = isTableCompleteForVersion(knownFlags, kubeMinor)
  const lastMinorWithFlag = knownFlags.byName.get(flag.name)?.last ?? Infinity
  const isRemoved = kubeMinor !== null && kubeMinor > lastMinorWithFlag
  const isTypo = intendedName !== null && isCertainTypo(flag.name, intendedName)
  return {
    ...flag,
    kubeMinor,
    otherComponent,
    intendedName,
    isFatal: areAllFlagsKnown || isRemoved || isTypo,
  }
}

function buildUnknownFlagFinding(context: RuleContext, flag: UnknownFlag): RawFinding {
  const { component, path, otherComponent, intendedName } = flag
  const nameAsWritten = parseDashedFlagName(flag.text).slice(0, maxShownNameLength)
  const removeFix = fix.toConfirm(t`Remove ${nameAsWritten}`, buildRemoveFlagEdit(context, path))
  const knownFlags = loadKnownFlags(component)
  // If this component has the flag in another version, the message names that version instead of the other
  // component.
  const existsInOtherVersion = knownFlags.byName.has(flag.name)
  if (otherComponent && !existsInOtherVersion) {
    const message = t`${nameAsWritten} is a flag of ${otherComponent}, not of ${component}.`
    return { ...locateFlag(flag), message, fix: removeFix }
  }
  const message = describeUnsupportedOption(knownFlags, { ...flag, nameAsWritten })
  if (intendedName === null) return { ...locateFlag(flag), message, fix: removeFix }

  const correctedName = `--${intendedName}`
  const valueSuffix = flag.text.slice(parseDashedFlagName(flag.text).length) // `=value`, or empty
  const renameEdit = buildReplaceFlagEdit(context, path, correctedName + valueSuffix)
  return {
    ...locateFlag(flag),
    message: `${message} ${t`Did you mean "${correctedName}"?`}`,
    fix: fix.toConfirm(t`Rename to ${correctedName}`, renameEdit),
    alternatives: [removeFix],
  }
}
