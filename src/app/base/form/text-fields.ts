import * as z from 'zod/mini'
import {
  resolveDeploymentMode,
  fleetNamePattern,
  getActiveFleet,
  fleetRepositoryPattern,
  formatValidators,
  resolveInstaller,
  maxFleetSize,
  parseDns1035Label,
  parseDnsLabel,
  installerTraitsById,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../../wizard/form/conditions.ts'
import { defaultImageRegistryPath } from '../../../wizard/form/images.ts'
import type { MultiSettingTextInput } from '../../../wizard/form/step.ts'
import { toTextOrFallback } from '../../../wizard/form/words.ts'
import {
  addressInput,
  fixedIpInput,
  gatewayInput,
  sourceRangesInput,
} from '../../../wizard/steps/access/set-up.ts'
import { proxyUrlInput, proxyExemptionsInput, proxyLoginInput } from '../../../wizard/steps/start/proxy.ts'
import { getWizardState, type WizardState } from '../state/store.ts'
import { type FormField, createParserSchema } from './field.ts'
import type { ConfigPatch, Fleet, Config } from '../../../core/config.ts'

// Defines the text fields of the form that do not map to a single chart setting, such as the release name or
// the proxy address. A "set-up" is a feature that takes several settings; a "fleet" describes the virtual
// clusters that are installed from one configuration.

// The deployment mode is null in a host cluster, and `previous` is null unless the release is already
// running.
const hasHost = ({ config }: WizardState): boolean => resolveDeploymentMode(config) === null
const isNewRelease = (state: WizardState): boolean => hasHost(state) && state.config.cluster.previous === null
const hasProxy = (state: WizardState): boolean =>
  isNewRelease(state) && (proxyUrlInput.read(state) !== '' || proxyLoginInput.read(state) !== '')

/** Defines a field from the `entry` of a set-up, which parses, reads and writes its text. */
const defineSetUpField = (
  step: string,
  entry: MultiSettingTextInput,
  title: () => string,
  isShown = hasHost,
): TextFieldDefinition => ({
  title,
  step,
  isShown: (state) => isShown(state) && entry.when?.(state.config, state.view) !== false,
  schema: createParserSchema((text) => entry.parse(text, getWizardState())),
  read: entry.read,
  write: (text) => ({ type: 'field', edits: (input) => entry.write(input, text) }),
})

/** Returns a patch that merges `changes` into the fleet. A fleet with only defaults is removed. */
export const buildFleetPatch =
  (changes: Partial<Fleet>) =>
  ({ cluster }: Config): ConfigPatch => {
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

type TextFieldDefinition = Omit<FormField<string, string>, 'name'>

/** Add a field here, and show it with `<TextRow name="…" help="…" />`. */
export const textFields = {
  'release-name': {
    title: () => t`Name`,
    step: 'start',
    schema: createParserSchema(parseDns1035Label),
    read: ({ config }) => config.release.name,
    write: (name) => ({ type: 'name', name }),
  },
  'release-namespace': {
    title: () => t`Namespace`,
    step: 'start',
    isShown: hasHost,
    schema: createParserSchema(parseDnsLabel),
    read: ({ config }) => config.release.namespace,
    write: (namespace) => ({ type: 'edit', patch: { release: { namespace } } }),
  },
  'start-registry': {
    title: () => t`Your registry`,
    step: 'start',
    isShown: (state) => isNewRelease(state) && state.config.start.presetOptions.includes('offline'),
    schema: createParserSchema(formatValidators['image-registry']),
    read: ({ view }) => toTextOrFallback(getDottedValue(view.effective, defaultImageRegistryPath), ''),
    write: (text) => ({ type: 'field', edits: () => [buildSetOrUnsetEdit(defaultImageRegistryPath, text)] }),
  },
  'start-proxy-url': defineSetUpField('start', proxyUrlInput, () => t`HTTP proxy`, isNewRelease),
  'start-proxy-login': defineSetUpField(
    'start',
    proxyLoginInput,
    () => t`Secret with the proxy login`,
    hasProxy,
  ),
  'start-proxy-own': defineSetUpField('start', proxyExemptionsInput, () => t`No proxy for`, hasProxy),
  'access-address': defineSetUpField('access', addressInput, () => t`Address of the API`),
  'access-gateway': defineSetUpField('access', gatewayInput, () => t`Gateway`),
  'access-networks': defineSetUpField('access', sourceRangesInput, () => t`Source ranges`),
  'access-ip': defineSetUpField('access', fixedIpInput, () => t`Fixed IP address`),
  'fleet-names': {
    title: () => t`Names`,
    step: 'install',
    isShown: (state) => hasHost(state) && getActiveFleet(state.config.cluster)?.kind === 'several',
    schema: z.string().check(
      z.refine((text) => findInvalidName(text) === undefined, { error: describeInvalidName }),
      z.refine((text) => splitNames(text).length <= maxFleetSize, {
        error: () => t`Enter at most ${maxFleetSize} names.`,
      }),
    ),
    read: ({ config }) => config.cluster.fleet?.names.join(', ') ?? '',
    write: (text) => ({ type: 'edit', patch: buildFleetPatch({ names: splitNames(text) }) }),
  },
  'fleet-repository': {
    title: () => t`Git repository`,
    step: 'install',
    isShown: (state) =>
      hasHost(state) &&
      getActiveFleet(state.config.cluster) !== null &&
      installerTraitsById[resolveInstaller(state.config).tool].needsRepository === true,
    schema: z.string().check(z.trim(), z.regex(fleetRepositoryPattern, { error: describeInvalidRepository })),
    read: ({ config }) => config.cluster.fleet?.repository ?? '',
    write: (repository) => ({ type: 'edit', patch: buildFleetPatch({ repository }) }),
  },
} satisfies Record<string, TextFieldDefinition>

export type TextFieldName = keyof typeof textFields

export const findTextField = (name: TextFieldName): FormField<string, string> => ({
  name,
  ...textFields[name],
})
