import * as z from 'zod/mini'
import {
  type Config,
  deploymentModeOf,
  type Fleet,
  fleetName,
  fleetOf,
  fleetRepository,
  formats,
  installerOf,
  maxFleet,
  parseDns1035Label,
  parseDnsLabel,
  type Patch,
  toolNames,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { editAt, valueAt } from '../../../wizard/form/conditions.ts'
import { imageRegistry } from '../../../wizard/form/images.ts'
import type { TextEntry } from '../../../wizard/form/step.ts'
import { textWords } from '../../../wizard/form/words.ts'
import { addressText, fixedIpText, gatewayText, networksText } from '../../../wizard/steps/access/set-up.ts'
import { proxyAddress, proxyExemptions, proxyLogin } from '../../../wizard/steps/start/proxy.ts'
import { current, type WizardState } from '../state/store.ts'
import { type FormField, parsedBy } from './field.ts'

const hasHost = ({ config }: WizardState): boolean => deploymentModeOf(config) === null
const isNew = (state: WizardState): boolean => hasHost(state) && state.config.cluster.previous === null
const hasProxy = (state: WizardState): boolean =>
  isNew(state) && (proxyAddress.read(state) !== '' || proxyLogin.read(state) !== '')

const ofSetUp = (step: string, entry: TextEntry, title: () => string, isShown = hasHost): Definition => ({
  title,
  step,
  isShown: (state) => isShown(state) && entry.when?.(state.config, state.view) !== false,
  schema: parsedBy((text) => entry.parse(text, current())),
  read: entry.read,
  write: (text) => ({ type: 'field', edits: (input) => entry.write(input, text) }),
})

export const fleetPatch =
  (part: Partial<Fleet>) =>
  ({ cluster }: Config): Patch => {
    const fleet: Fleet = { kind: 'one', names: [], repository: '', ...cluster.fleet, ...part }
    const isEmpty = fleet.kind === 'one' && fleet.names.length === 0 && fleet.repository === ''
    return { cluster: { fleet: isEmpty ? undefined : fleet } }
  }

const namesIn = (text: string): string[] => [...new Set(text.match(/[^\s,;]+/g))]
const wrongName = (text: string) => namesIn(text).find((name) => !fleetName.test(name))
const notName = ({ input }: { readonly input: unknown }): string =>
  t`"${wrongName(String(input)) ?? ''}" cannot be a name. Use up to 40 lowercase letters, digits and hyphens, and start with a letter.`
const notRepository = () => t`Enter a URL such as https://github.com/acme/platform.git, without a login.`

type Definition = Omit<FormField<string, string>, 'name'>

/** The text fields that do not map to a single chart setting. Add one here, and show it with `<TextRow name="…" help="…" />`. */
export const textFields = {
  'release-name': {
    title: () => t`Name`,
    step: 'start',
    schema: parsedBy(parseDns1035Label),
    read: ({ config }) => config.release.name,
    write: (name) => ({ type: 'name', name }),
  },
  'release-namespace': {
    title: () => t`Namespace`,
    step: 'start',
    isShown: hasHost,
    schema: parsedBy(parseDnsLabel),
    read: ({ config }) => config.release.namespace,
    write: (namespace) => ({ type: 'edit', patch: { release: { namespace } } }),
  },
  'start-registry': {
    title: () => t`Your registry`,
    step: 'start',
    isShown: (state) => isNew(state) && state.config.start.presetOptions.includes('offline'),
    schema: parsedBy(formats['image-registry']),
    read: ({ view }) => textWords(valueAt(view.effective, imageRegistry), ''),
    write: (text) => ({ type: 'field', edits: () => [editAt(imageRegistry, text)] }),
  },
  'start-proxy-url': ofSetUp('start', proxyAddress, () => t`HTTP proxy`, isNew),
  'start-proxy-login': ofSetUp('start', proxyLogin, () => t`Secret with the proxy login`, hasProxy),
  'start-proxy-own': ofSetUp('start', proxyExemptions, () => t`No proxy for`, hasProxy),
  'access-address': ofSetUp('access', addressText, () => t`Address of the API`),
  'access-gateway': ofSetUp('access', gatewayText, () => t`Gateway`),
  'access-networks': ofSetUp('access', networksText, () => t`Source ranges`),
  'access-ip': ofSetUp('access', fixedIpText, () => t`Fixed IP address`),
  'fleet-names': {
    title: () => t`Names`,
    step: 'install',
    isShown: (state) => hasHost(state) && fleetOf(state.config.cluster)?.kind === 'several',
    schema: z.string().check(
      z.refine((text) => wrongName(text) === undefined, { error: notName }),
      z.refine((text) => namesIn(text).length <= maxFleet, {
        error: () => t`Enter at most ${maxFleet} names.`,
      }),
    ),
    read: ({ config }) => config.cluster.fleet?.names.join(', ') ?? '',
    write: (text) => ({ type: 'edit', patch: fleetPatch({ names: namesIn(text) }) }),
  },
  'fleet-repository': {
    title: () => t`Git repository`,
    step: 'install',
    isShown: (state) =>
      hasHost(state) &&
      fleetOf(state.config.cluster) !== null &&
      toolNames[installerOf(state.config).tool].needsRepository === true,
    schema: z.string().check(z.trim(), z.regex(fleetRepository, { error: notRepository })),
    read: ({ config }) => config.cluster.fleet?.repository ?? '',
    write: (repository) => ({ type: 'edit', patch: fleetPatch({ repository }) }),
  },
} satisfies Record<string, Definition>

export type TextName = keyof typeof textFields

export const textField = (name: TextName): FormField<string, string> => ({ name, ...textFields[name] })
