import {
  createConfigMapCheckLister,
  apiServerMountedFiles,
  readApiServerFlag,
  type JsonObject,
  buildOidcKubeconfigSteps,
  type Edit,
} from '../../../core/index.ts'
import { allOf, isK8sDistroSelected } from '../../form/conditions.ts'
import type { ConfigCondition, FieldEntry, FieldGroup, FormState, QuestionEntry } from '../../form/step.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import { withoutOwnedValues } from '../../set-ups/items.ts'
import type { OwnedValues, SetUp } from '../../set-ups/set-up.ts'
import {
  buildAdministratorsLens,
  virtualClusterManifestsPath,
  isWizardAdministratorBinding,
} from './administrators.ts'
import { apiServerArgsPath, buildTextFlagLens, hasFlagWithPrefix, withApiServerFlag } from './flags.ts'
import { buildMountedFileItemMatchers, withFileMountedForApiServer } from './mounted-files.ts'

// The part "Sign-in with OIDC" of the Access step: a switch, and fields for the `--oidc-*` flags of the API
// server.
//
// The flags of the API server are enough, because vCluster's proxy lets the API server check each bearer
// token (TokenReview). Source: loft-sh/vcluster
// pkg/authentication/delegatingauthenticator/delegatingauthenticator.go@v0.36.1.

/** The CA certificate of the identity provider, as a file that is mounted for the API server. */
const issuerCaFile = apiServerMountedFiles.issuerCa

/**
 * Without a prefix, a group of the identity provider could have the name of a Kubernetes group, such as
 * system:masters.
 */
const defaultGroupsPrefix = 'oidc:'

/** The flags that turning OIDC on writes. */
const defaultFlags = {
  '--oidc-username-claim': 'email',
  '--oidc-groups-claim': 'groups',
  '--oidc-groups-prefix': defaultGroupsPrefix,
}

// The settings of OIDC are items in lists that have other items too, such as the arguments of the API server.
// A "selector" has a test for each such list, which picks out the items to remove when a switch is turned
// off.

/** Selects the flag, the volume and the mount of the CA certificate. */
const issuerCaSelector: OwnedValues = { ownsItemByListPath: buildMountedFileItemMatchers(issuerCaFile) }

/** Selects everything that belongs to OIDC. */
const oidcSelector: OwnedValues = {
  ownsItemByListPath: {
    // The items of the CA certificate, and with `flagPrefix` all other OIDC flags too.
    ...buildMountedFileItemMatchers(issuerCaFile, { flagPrefix: '--oidc-' }),
    // The RBAC binding for the group of administrators.
    [virtualClusterManifestsPath]: isWizardAdministratorBinding,
  },
}

/**
 * Returns the path by which the form refers to one flag of the API server: the path of the list of arguments,
 * followed by the name of the flag.
 */
function getFlagPath(flagName: string): string {
  return `${apiServerArgsPath}.${flagName}`
}

const isOidcOn: ConfigCondition = (_, { effectiveValues }) => hasFlagWithPrefix(effectiveValues, '--oidc-')

/**
 * The API server rejects `--oidc-*` flags together with `--authentication-config`, so OIDC is then shown only
 * if it is already on.
 */
const canOfferOidc: ConfigCondition = (config, view) =>
  isOidcOn(config, view) || readApiServerFlag(view.effectiveValues, '--authentication-config') === ''

const hasIssuerCa: ConfigCondition = (_, { effectiveValues }) =>
  readApiServerFlag(effectiveValues, issuerCaFile.flagName) !== ''

const hasGroupsWithDefaultPrefix: ConfigCondition = (_, { effectiveValues }) =>
  hasGroupsClaim(effectiveValues) && hasDefaultGroupsPrefix(effectiveValues)

const hasGroupsWithoutDefaultPrefix: ConfigCondition = (_, { effectiveValues }) =>
  hasGroupsClaim(effectiveValues) && !hasDefaultGroupsPrefix(effectiveValues)

const oidcSwitch: QuestionEntry = defineSwitch(
  {
    questionId: 'oidc',
    // The groups prefix has no field of its own, so findings about it are shown at this switch.
    paths: [getFlagPath('--oidc-groups-prefix')],
    title: 'Sign-in with OIDC',
    help: 'Users sign in at your identity provider.',
  },
  isOidcOn,
  buildOidcEdits,
)

const privateCaSwitch = defineSwitch(
  {
    questionId: 'oidc-ca',
    paths: [getFlagPath(issuerCaFile.flagName)],
    title: 'Issuer uses a private CA',
    // "Install" is the step of the wizard that shows the command to create a ConfigMap from that file.
    help: 'Save its certificate as oidc-ca.crt for Install.',
    when: isOidcOn,
  },
  hasIssuerCa,
  buildIssuerCaEdits,
)

/**
 * Each of these fields edits one flag. Its `lens` reads and writes that flag within the list of arguments.
 */
const flagFields: readonly FieldEntry[] = [
  {
    path: apiServerArgsPath,
    lens: buildTextFlagLens('--oidc-issuer-url'),
    title: 'Issuer URL',
    help: 'Exactly as in the tokens, with https://.',
    example: 'https://login.example.com',
    when: isOidcOn,
  },
  {
    path: apiServerArgsPath,
    lens: buildTextFlagLens('--oidc-client-id'),
    title: 'Client ID',
    help: 'The audience of the tokens.',
    example: 'kubernetes',
    when: isOidcOn,
  },
  {
    path: apiServerArgsPath,
    lens: { ...buildTextFlagLens('--oidc-username-claim'), defaultValue: 'sub' },
    title: 'Username claim',
    help: 'Names the user in RBAC and in the audit log.',
    when: isOidcOn,
  },
  {
    path: apiServerArgsPath,
    lens: buildTextFlagLens('--oidc-groups-claim'),
    title: 'Groups claim',
    help: 'Lists the groups of the user.',
    example: 'groups',
    when: isOidcOn,
  },
]

/** At most one of these is shown. The first adds the default prefix to the name that the user enters. */
const administratorFields: readonly FieldEntry[] = [
  {
    path: virtualClusterManifestsPath,
    lens: buildAdministratorsLens(defaultGroupsPrefix),
    title: 'Group of administrators',
    help: 'Gets cluster-admin. The prefix “oidc:” is added for you.',
    example: 'platform-team',
    when: hasGroupsWithDefaultPrefix,
  },
  {
    path: virtualClusterManifestsPath,
    lens: buildAdministratorsLens(''),
    title: 'Group of administrators',
    help: 'Gets cluster-admin. Include your groups prefix, if any.',
    example: 'platform-team',
    when: hasGroupsWithoutDefaultPrefix,
  },
]

/**
 * Declares what belongs to OIDC: its items in shared lists, the checks of the host cluster, and its install
 * steps.
 */
export const oidcSetUp: SetUp = {
  question: oidcSwitch,
  ...oidcSelector,
  listHostChecks: createConfigMapCheckLister(issuerCaFile),
  listPostInstallSteps: buildOidcKubeconfigSteps,
}

/** The part of the form that shows the switch, with the fields below it. */
export const signInGroup: FieldGroup = {
  title: 'Sign-in with OIDC',
  isTitleHidden: true,
  when: allOf(isK8sDistroSelected, canOfferOidc),
  rows: [
    {
      title: 'Sign-in with OIDC',
      entries: [oidcSwitch],
      followUpEntries: [...flagFields, ...administratorFields, privateCaSwitch],
    },
  ],
}

function hasGroupsClaim(values: JsonObject): boolean {
  return readApiServerFlag(values, '--oidc-groups-claim') !== ''
}

function hasDefaultGroupsPrefix(values: JsonObject): boolean {
  return readApiServerFlag(values, '--oidc-groups-prefix') === defaultGroupsPrefix
}

function buildOidcEdits(state: FormState, isOn: boolean): readonly Edit[] {
  const { overrides } = state.config
  const newOverrides = isOn ? withDefaultFlags(overrides) : withoutOwnedValues(overrides, oidcSelector)
  return diffOverridesToEdits(state, newOverrides)
}

function withDefaultFlags(values: JsonObject): JsonObject {
  let newValues = values
  for (const [flagName, flagValue] of Object.entries(defaultFlags)) {
    newValues = withApiServerFlag(newValues, flagName, flagValue)
  }
  return newValues
}

function buildIssuerCaEdits(state: FormState, isOn: boolean): readonly Edit[] {
  const { overrides } = state.config
  const newOverrides = isOn
    ? withFileMountedForApiServer(overrides, issuerCaFile)
    : withoutOwnedValues(overrides, issuerCaSelector)
  return diffOverridesToEdits(state, newOverrides)
}
