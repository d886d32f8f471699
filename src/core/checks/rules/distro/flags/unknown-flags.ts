import { t } from '../../../../../i18n/index.ts'
import { isCertainTypo } from '../../../../chart/catalog/fields.ts'
import { resolveTenantKubernetesVersion } from '../../../../cluster/topology/kubernetes-version.ts'
import { componentOptions } from '../../../../chart/facts/kubernetes-options.ts'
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
  parseFlagName,
  replaceFlag,
  apiFlagsExample,
} from './extra-args.ts'

// This rule reports flags in `extraArgs` that the API server, the controller manager or the scheduler does
// not have in the Kubernetes version of the virtual cluster.

/** A name can have any length, so messages shorten it. */
const maxShownNameLength = 70

interface UnknownFlag extends Flag {
  /** The Kubernetes minor version (34 for 1.34), or null if it is unknown. */
  readonly minor: number | null
  /** The other component that has this flag, if any. */
  readonly otherComponent: string | undefined
  /** The name that the user probably meant. */
  readonly intendedName: string | null
  /** Whether the component is certain to exit because of the flag. */
  readonly isFatal: boolean
}

/**
 * Finds the unknown flags. All findings of a rule share one severity, so the doubtful flags are left out
 * while there are fatal ones.
 */
function findUnknownFlags(context: RuleContext): readonly UnknownFlag[] {
  const flags = flagComponents.flatMap((component) => readComponentFlags(context, component))
  if (flags.length === 0) return []
  const { minor } = resolveTenantKubernetesVersion(context)
  const unknownFlags = flags
    .filter(({ component, name }) => isOptionMissing(componentOptions[component](), name, minor))
    .slice(0, maxFlagFindings)
    .map((flag) => {
      const table = componentOptions[flag.component]()
      const otherComponent = flagComponents.find(
        (other) => !isOptionMissing(componentOptions[other](), flag.name, minor),
      )
      const intendedName = otherComponent ? null : guessIntendedOption(table, flag.name, minor)
      const lastMinorWithFlag = table.byName.get(flag.name)?.last ?? Infinity
      const isRemoved = (minor ?? 0) > lastMinorWithFlag
      // A typo is fatal even in a newer Kubernetes, which would not add a flag that differs from another in
      // one letter.
      const isFatal =
        isRemoved ||
        coversKubernetesVersion(table, minor) ||
        (intendedName !== null && isCertainTypo(flag.name, intendedName))
      return { ...flag, minor, otherComponent, intendedName, isFatal }
    })
  const fatalFlags = unknownFlags.filter(({ isFatal }) => isFatal)
  return fatalFlags.length > 0 ? fatalFlags : unknownFlags
}

function reportUnknownFlag(context: RuleContext, flag: UnknownFlag): RawFinding {
  const { component, path, name, text, minor, otherComponent, intendedName, isFatal } = flag
  const writtenName = parseFlagName(text).slice(0, maxShownNameLength)
  const removeFix = fix.toConfirm(t`Remove ${writtenName}`, replaceFlag(context, path, null))
  const table = componentOptions[component]()
  if (otherComponent && !table.byName.has(name))
    return {
      paths: [path],
      message: t`${writtenName} is a flag of ${otherComponent}, not of ${component}.`,
      fix: removeFix,
    }
  const message = describeMissingOption(table, { name, shown: writtenName, component }, minor, isFatal)
  if (intendedName === null) return { paths: [path], message, fix: removeFix }
  const correctedName = `--${intendedName}`
  const valuePart = text.slice(parseFlagName(text).length) // `=value`, or empty
  const renameEdit = replaceFlag(context, path, correctedName + valuePart)
  return {
    paths: [path],
    message: `${message} ${t`Did you mean "${correctedName}"?`}`,
    fix: fix.toConfirm(t`Rename to ${correctedName}`, renameEdit),
    alternatives: [removeFix],
  }
}

export const unknownFlagRule: Rule = {
  id: 'flag-unknown',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: (context) => (findUnknownFlags(context).some(({ isFatal }) => isFatal) ? 'error' : 'warning'),
  skipIfAmbiguous: 'distro',
  title: 'Unknown flag',
  why: 'A component exits at startup if it gets a flag that it does not know.',
  docs: ['https://kubernetes.io/docs/reference/command-line-tools-reference/'],
  check: (context) => findUnknownFlags(context).map((flag) => reportUnknownFlag(context, flag)),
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
