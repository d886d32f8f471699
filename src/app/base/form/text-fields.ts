import * as z from 'zod/mini'
import {
  resolveDeploymentMode,
  fleetNamePattern,
  getFleetIfSupported,
  fleetRepositoryPattern,
  parsersByFormat,
  resolveInstaller,
  maxFleetSize,
  parseDns1035Label,
  parseDnsLabel,
  installerTraitsById,
  type ConfigPatch,
  type Fleet,
  type Config,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../../wizard/form/conditions.ts'
import { defaultImageRegistryPath } from '../../../wizard/form/images.ts'
import type { MultiSettingTextInput } from '../../../wizard/form/step.ts'
import { toNonEmptyTextOr } from '../../../wizard/form/format-values.ts'
import {
  addressInput,
  fixedIpInput,
  gatewayInput,
  sourceRangesInput,
} from '../../../wizard/steps/access/set-up.ts'
import { proxyUrlInput, proxyExemptionsInput, proxyLoginInput } from '../../../wizard/steps/start/proxy.ts'
import { getWizardState, type WizardState } from '../state/store.ts'
import { type FormField, createParserSchema } from './field.ts'

// Defines the text fields of the form that do not map to a single chart setting, such as the release name or
// the proxy address.
//
// The `read` of a field returns its text. Its `write` returns the action that stores a new text. There are
// three types of action:
// - `field` changes Helm values.
// - `name` renames the release.
// - `edit` changes any other part of the config. Its `patch` is a patch, or a function that builds the patch
//   from the current config.

const hasHostCluster = ({ config }: WizardState): boolean => resolveDeploymentMode(config) === null
const isReleaseRunning = ({ config }: WizardState): boolean => config.cluster.previous !== null
const isNewReleaseOnHost = (state: WizardState): boolean => hasHostCluster(state) && !isReleaseRunning(state)
const hasProxy = (state: WizardState): boolean =>
  proxyUrlInput.read(state) !== '' || proxyLoginInput.read(state) !== ''
const shouldShowProxyDetails = (state: WizardState): boolean => isNewReleaseOnHost(state) && hasProxy(state)

type TextFieldDefinition = Omit<FormField<string, string>, 'name'>

interface SetUpFieldOptions {
  readonly step: string
  readonly title: () => string
  /** By default, the field is shown if there is a host cluster. */
  readonly isShown?: (state: WizardState) => boolean
}

/**
 * Defines a field that belongs to a set-up, such as the proxy. The set-up provides the `logic`: how to parse
 * the text, and how to read and write its several settings. The logic can also hide the field, through its
 * condition `when`.
 */
const defineSetUpField = (
  logic: MultiSettingTextInput,
  { step, title, isShown = hasHostCluster }: SetUpFieldOptions,
): TextFieldDefinition => ({
  title,
  step,
  isShown: (state) => isShown(state) && logic.when?.(state.config, state.view) !== false,
  schema: createParserSchema((text) => logic.parse(text, getWizardState())),
  read: logic.read,
  write: (text) => ({ type: 'field', edits: (state) => logic.write(state, text) }),
})

/**
 * Returns the `patch` function for an `edit` action that merges `changes` into the fleet of the config. A
 * fleet with only defaults is removed.
 */
export const createFleetUpdater =
  (changes: Partial<Fleet>) =>
  ({ cluster }: Config): ConfigPatch => {
    // The kind `one` stands for a single virtual cluster, which means that the fleet is turned off.
    const fleet: Fleet = { kind: 'one', names: [], repository: '', ...cluster.fleet, ...changes }
    const isEmpty = fleet.kind === 'one' && fleet.names.length === 0 && fleet.repository === ''
    return { cluster: { fleet: isEmpty ? undefined : fleet } }
  }

/** Splits a text at white space, commas and semicolons, and drops repeated names. */
const splitNames = (text: string): string[] => [...new Set(text.match(/[^\s,;]+/g))]
const findInvalidName = (text: string) => splitNames(text).find((name) => !fleetNamePattern.test(name))
const describeInvalidName = ({ input }: { readonly input: unknown }): string =>
  t`"${findInvalidName(String(input)) ?? ''}" cannot be a name. Use up to 40 lowercase letters, digits and hyphens, and start with a letter.`
const describeInvalidRepository = () =>
  t`Enter a URL such as https://github.com/acme/platform.git, without a login.`

/** The text fields by name. A field is shown with `<ConfigBoundTextRow name="…" help="…" />`. */
export const textFields = {
  'release-name': {
    title: () => t`Name`,
    step: 'start',
    schema: createParserSchema((text) => parseDns1035Label(text.trim())),
    read: ({ config }) => config.release.name,
    write: (name) => ({ type: 'name', name }),
  },
  'release-namespace': {
    title: () => t`Namespace`,
    step: 'start',
    isShown: hasHostCluster,
    schema: createParserSchema((text) => parseDnsLabel(text.trim())),
    read: ({ config }) => config.release.namespace,
    write: (namespace) => ({ type: 'edit', patch: { release: { namespace } } }),
  },
  'start-registry': {
    title: () => t`Your registry`,
    step: 'start',
    isShown: (state) => isNewReleaseOnHost(state) && state.config.start.presetOptions.includes('offline'),
    schema: createParserSchema(parsersByFormat['image-registry']),
    read: ({ view }) => toNonEmptyTextOr(getDottedValue(view.effectiveValues, defaultImageRegistryPath), ''),
    write: (text) => ({ type: 'field', edits: () => [buildSetOrUnsetEdit(defaultImageRegistryPath, text)] }),
  },
  'start-proxy-url': defineSetUpField(proxyUrlInput, {
    step: 'start',
    title: () => t`HTTP proxy`,
    isShown: isNewReleaseOnHost,
  }),
  'start-proxy-login': defineSetUpField(proxyLoginInput, {
    step: 'start',
    title: () => t`Secret with the proxy login`,
    isShown: shouldShowProxyDetails,
  }),
  // The user's own addresses that bypass the proxy.
  'start-proxy-own': defineSetUpField(proxyExemptionsInput, {
    step: 'start',
    title: () => t`No proxy for`,
    isShown: shouldShowProxyDetails,
  }),
  'access-address': defineSetUpField(addressInput, { step: 'access', title: () => t`Address of the API` }),
  'access-gateway': defineSetUpField(gatewayInput, { step: 'access', title: () => t`Gateway` }),
  'access-networks': defineSetUpField(sourceRangesInput, { step: 'access', title: () => t`Source ranges` }),
  'access-ip': defineSetUpField(fixedIpInput, { step: 'access', title: () => t`Fixed IP address` }),
  'fleet-names': {
    title: () => t`Names`,
    step: 'install',
    isShown: (state) =>
      hasHostCluster(state) && getFleetIfSupported(state.config.cluster)?.kind === 'several',
    schema: z.string().check(
      z.refine((text) => findInvalidName(text) === undefined, { error: describeInvalidName }),
      z.refine((text) => splitNames(text).length <= maxFleetSize, {
        error: () => t`Enter at most ${maxFleetSize} names.`,
      }),
    ),
    read: ({ config }) => config.cluster.fleet?.names.join(', ') ?? '',
    write: (text) => ({ type: 'edit', patch: createFleetUpdater({ names: splitNames(text) }) }),
  },
  'fleet-repository': {
    title: () => t`Git repository`,
    step: 'install',
    isShown: (state) =>
      hasHostCluster(state) &&
      getFleetIfSupported(state.config.cluster) !== null &&
      installerTraitsById[resolveInstaller(state.config).tool].needsRepository === true,
    schema: z.string().check(z.trim(), z.regex(fleetRepositoryPattern, { error: describeInvalidRepository })),
    read: ({ config }) => config.cluster.fleet?.repository ?? '',
    write: (repository) => ({ type: 'edit', patch: createFleetUpdater({ repository }) }),
  },
} satisfies Record<string, TextFieldDefinition>

export type TextFieldName = keyof typeof textFields

export const getTextField = (name: TextFieldName): FormField<string, string> => ({
  name,
  ...textFields[name],
})
