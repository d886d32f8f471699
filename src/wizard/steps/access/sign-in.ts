import {
  createApiFileCheck,
  apiFiles,
  readApiServerFlag,
  type JsonObject,
  buildOidcKubeconfigSteps,
} from '../../../core/index.ts'
import type { Edit } from '../../../core/config.ts'
import { allOf, isK8sDistroSelected } from '../../form/conditions.ts'
import type { ConfigCondition, FieldEntry, FieldGroup, FormState, QuestionEntry } from '../../form/step.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import { withoutOwnedValues } from '../../set-ups/items.ts'
import type { OwnedValues, SetUp } from '../../set-ups/set-up.ts'
import { buildAdministratorsLens, initManifestsPath, isAdministratorBinding } from './administrators.ts'
import { apiServerArgsPath, buildTextFlagLens, hasFlagWithPrefix, withApiServerFlag } from './flags.ts'
import { buildApiFileOwnership, withApiFile } from './mounted-files.ts'

// The part "Sign-in with OIDC" of the Access step: a switch, and fields for the `--oidc-*` flags of the API
// server.
//
// Those flags are enough, because vCluster's proxy lets the API server check each bearer token (TokenReview).
// Source: loft-sh/vcluster pkg/authentication/delegatingauthenticator/delegatingauthenticator.go@v0.36.1.

/** The CA certificate of the identity provider, as a file that is mounted for the API server. */
const issuerCaFile = apiFiles.issuerCa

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

/**
 * What turning OIDC off removes: all its flags, the volume and mount of the CA, and the binding of the
 * administrators.
 */
const oidcValues: OwnedValues = {
  ownsItemByListPath: {
    ...buildApiFileOwnership(issuerCaFile, { flagPrefix: '--oidc-' }),
    [initManifestsPath]: isAdministratorBinding,
  },
}

/** The flag, volume and mount of the CA alone. */
const issuerCaValues: OwnedValues = { ownsItemByListPath: buildApiFileOwnership(issuerCaFile) }

const isOidcOn: ConfigCondition = (_, { effective }) => hasFlagWithPrefix(effective, '--oidc-')

/**
 * The API server rejects `--oidc-*` flags together with `--authentication-config`, so OIDC is then shown only
 * if it is already on.
 */
const canOfferOidc: ConfigCondition = (config, view) =>
  isOidcOn(config, view) || readApiServerFlag(view.effective, '--authentication-config') === ''

const hasIssuerCa: ConfigCondition = (_, { effective }) =>
  readApiServerFlag(effective, issuerCaFile.flag) !== ''

const hasGroupsWithDefaultPrefix: ConfigCondition = (_, { effective }) =>
  hasGroupsClaim(effective) && hasDefaultGroupsPrefix(effective)

const hasGroupsWithoutDefaultPrefix: ConfigCondition = (_, { effective }) =>
  hasGroupsClaim(effective) && !hasDefaultGroupsPrefix(effective)

const oidcSwitch: QuestionEntry = defineSwitch(
  {
    questionId: 'oidc',
    // A path can address one flag as if it were a key. The switch lists only this flag, because its other
    // flags have fields of their own.
    paths: [`${apiServerArgsPath}.--oidc-groups-prefix`],
    title: 'Sign-in with OIDC',
    help: 'Users sign in at your identity provider.',
  },
  isOidcOn,
  buildOidcEdits,
)

const privateCaSwitch = defineSwitch(
  {
    questionId: 'oidc-ca',
    paths: [`${apiServerArgsPath}.${issuerCaFile.flag}`],
    title: 'Issuer uses a private CA',
    help: 'Save its certificate as oidc-ca.crt for Install.',
    when: isOidcOn,
  },
  hasIssuerCa,
  buildIssuerCaEdits,
)

/** Each of these fields edits one flag in the list of arguments, through its lens. */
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
    path: initManifestsPath,
    lens: buildAdministratorsLens(defaultGroupsPrefix),
    title: 'Group of administrators',
    help: 'Gets cluster-admin. In RBAC, groups begin with “oidc:”.',
    example: 'platform-team',
    when: hasGroupsWithDefaultPrefix,
  },
  {
    path: initManifestsPath,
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
  ...oidcValues,
  listHostChecks: createApiFileCheck(issuerCaFile),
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
  const newOverrides = isOn ? withDefaultFlags(overrides) : withoutOwnedValues(overrides, oidcValues)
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
    ? withApiFile(overrides, issuerCaFile)
    : withoutOwnedValues(overrides, issuerCaValues)
  return diffOverridesToEdits(state, newOverrides)
}
