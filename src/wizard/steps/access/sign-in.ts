import {
  createApiFileCheck,
  apiFiles,
  readApiServerFlag,
  type JsonObject,
  buildOidcKubeconfigSteps,
} from '../../../core/index.ts'
import { allOf, isK8sDistroSelected } from '../../form/conditions.ts'
import type { QuestionEntry, ConfigCondition, FieldEntry, FieldGroup, Lens } from '../../form/step.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import { withoutOwnedValues } from '../../set-ups/items.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { buildAdministratorsLens, initManifestsPath, isAdministratorBinding } from './administrators.ts'
import {
  buildApiFileOwnership,
  apiServerArgsPath,
  hasFlagWithPrefix,
  buildTextFlagLens,
  withApiFile,
  withApiServerFlag,
} from './flags.ts'

// The part "Sign-in with OIDC" of the Access step: a switch, and fields for the `--oidc-*` flags of the API
// server.

const issuerCaFile = apiFiles.issuerCa

/**
 * Without a prefix, a group of the identity provider could have the name of a Kubernetes group, such as
 * system:masters.
 */
const groupsPrefix = 'oidc:'

const defaultFlags = Object.entries({
  '--oidc-username-claim': 'email',
  '--oidc-groups-claim': 'groups',
  '--oidc-groups-prefix': groupsPrefix,
})

const usesOidc = (values: JsonObject): boolean => hasFlagWithPrefix(values, '--oidc-')
const isOidcOn: ConfigCondition = (_, { effective }) => usesOidc(effective)

const withDefaultFlags = (values: JsonObject): JsonObject =>
  defaultFlags.reduce((result, [name, value]) => withApiServerFlag(result, name, value), values)

const oidcSwitch: QuestionEntry = defineSwitch(
  {
    questionId: 'oidc',
    paths: [`${apiServerArgsPath}.--oidc-groups-prefix`],
    title: 'Sign-in with OIDC',
    help: 'Users sign in at your identity provider.',
  },
  isOidcOn,
  (input, isOn) => {
    const { overrides } = input.config
    return diffOverridesToEdits(
      input,
      isOn ? withDefaultFlags(overrides) : withoutOwnedValues(overrides, oidcSetUp),
    )
  },
)

/**
 * Declares what belongs to OIDC: its items in shared lists, the checks of the host cluster, and its install
 * steps.
 */
export const oidcSetUp: SetUp = {
  question: oidcSwitch,
  ownsItemByListPath: {
    ...buildApiFileOwnership(issuerCaFile, '--oidc-'),
    [initManifestsPath]: isAdministratorBinding,
  },
  listHostChecks: createApiFileCheck(issuerCaFile),
  listPostInstallSteps: buildOidcKubeconfigSteps,
}

const privateCaSwitch = defineSwitch(
  {
    questionId: 'oidc-ca',
    paths: [`${apiServerArgsPath}.${issuerCaFile.flag}`],
    title: 'Issuer uses a private CA',
    help: 'Save its certificate as oidc-ca.crt for Install.',
    when: isOidcOn,
  },
  (_, { effective }) => readApiServerFlag(effective, issuerCaFile.flag) !== '',
  (input, isOn) => {
    const { overrides } = input.config
    return diffOverridesToEdits(
      input,
      isOn
        ? withApiFile(overrides, issuerCaFile)
        : withoutOwnedValues(overrides, { ownsItemByListPath: buildApiFileOwnership(issuerCaFile) }),
    )
  },
)

const defineFlagField = (lens: Lens, title: string, help: string, example?: string): FieldEntry => ({
  path: apiServerArgsPath,
  lens,
  title,
  help,
  ...(example !== undefined && { example }),
  when: isOidcOn,
})

/** Holds if there is a groups claim, and the groups have our prefix or not, as `isPrefixed` asks. */
const hasGroups =
  ({ isPrefixed }: { readonly isPrefixed: boolean }): ConfigCondition =>
  (_, { effective }) => {
    if (readApiServerFlag(effective, '--oidc-groups-claim') === '') return false
    const hasOurPrefix = readApiServerFlag(effective, '--oidc-groups-prefix') === groupsPrefix
    return hasOurPrefix === isPrefixed
  }

/**
 * The API server rejects `--oidc-*` flags together with `--authentication-config`, so OIDC is then shown only
 * if it is already on.
 */
const hasNoConfigFile: ConfigCondition = (_, { effective }) =>
  usesOidc(effective) || readApiServerFlag(effective, '--authentication-config') === ''

/**
 * vCluster's proxy lets the API server check each bearer token (TokenReview), so the flags of the API server
 * are enough.
 * Source: loft-sh/vcluster pkg/authentication/delegatingauthenticator/delegatingauthenticator.go@v0.36.1.
 */
export const signInGroup: FieldGroup = {
  title: 'Sign-in with OIDC',
  isTitleHidden: true,
  when: allOf(isK8sDistroSelected, hasNoConfigFile),
  rows: [
    {
      title: 'Sign-in with OIDC',
      entries: [oidcSwitch],
      followUpEntries: [
        defineFlagField(
          buildTextFlagLens('--oidc-issuer-url'),
          'Issuer URL',
          'Exactly as in the tokens, with https://.',
          'https://login.example.com',
        ),
        defineFlagField(
          buildTextFlagLens('--oidc-client-id'),
          'Client ID',
          'The audience of the tokens.',
          'kubernetes',
        ),
        defineFlagField(
          { ...buildTextFlagLens('--oidc-username-claim'), defaultValue: 'sub' },
          'Username claim',
          'Names the user in RBAC and in the audit log.',
        ),
        defineFlagField(
          buildTextFlagLens('--oidc-groups-claim'),
          'Groups claim',
          'Lists the groups of the user.',
          'groups',
        ),
        {
          path: initManifestsPath,
          lens: buildAdministratorsLens(groupsPrefix),
          title: 'Group of administrators',
          help: 'Gets cluster-admin. In RBAC, groups begin with “oidc:”.',
          example: 'platform-team',
          when: hasGroups({ isPrefixed: true }),
        },
        {
          path: initManifestsPath,
          lens: buildAdministratorsLens(''),
          title: 'Group of administrators',
          help: 'Gets cluster-admin. Include your groups prefix, if any.',
          example: 'platform-team',
          when: hasGroups({ isPrefixed: false }),
        },
        privateCaSwitch,
      ],
    },
  ],
}
