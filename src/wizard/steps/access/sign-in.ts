import { apiFiles, apiFlag, type JsonObject } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { allOf, valueAt, withValue } from '../../form/conditions.ts'
import type { ChoiceEntry, ConfigTest, FieldEntry, FieldGroup, Lens } from '../../form/step.ts'
import { administrators, withoutAdministrators } from './administrators.ts'
import {
  apiServerArgs,
  editsTo,
  flagsLike,
  readsApiFlags,
  textFlag,
  withApiFile,
  withFlag,
  withoutApiFile,
  withoutFlags,
} from './flags.ts'

const manifests = 'experimental.deploy.vcluster.manifests'
const ca = apiFiles.issuerCa

/** Without a prefix, a group of the provider could have the name of one in Kubernetes, such as system:masters. */
const prefix = 'oidc:'

const usualFlags = Object.entries({
  '--oidc-username-claim': 'email',
  '--oidc-groups-claim': 'groups',
  '--oidc-groups-prefix': prefix,
})

const usesOidc = (values: JsonObject): boolean => flagsLike(values, '--oidc-').length > 0
const signsIn: ConfigTest = (_, { effective }) => usesOidc(effective)

/** A switch that rewrites the values. */
const toggle = (
  texts: Pick<ChoiceEntry, 'choice' | 'paths' | 'title' | 'help' | 'when'>,
  isActive: (values: JsonObject) => boolean,
  rewrite: Readonly<Record<'on' | 'off', (values: JsonObject) => JsonObject>>,
): ChoiceEntry => ({
  ...texts,
  isSwitch: true,
  answers: () => [
    { value: 'on', title: t`On` },
    { value: 'off', title: t`Off` },
  ],
  read: ({ view }) => (isActive(view.effective) ? 'on' : 'off'),
  write: (input, answer) => editsTo(input, rewrite[answer === 'on' ? 'on' : 'off'](input.config.overrides)),
})

const signIn = toggle(
  {
    choice: 'oidc',
    paths: [`${apiServerArgs}.--oidc-groups-prefix`],
    title: 'Sign-in with OIDC',
    help: 'Users sign in at your identity provider.',
  },
  usesOidc,
  {
    on: (values) => usualFlags.reduce((all, [name, value]) => withFlag(all, name, value), values),
    off: (values) =>
      withValue(
        withoutFlags(withoutApiFile(values, ca), '--oidc-'),
        manifests,
        withoutAdministrators(valueAt(values, manifests)),
      ),
  },
)

const ownCa = toggle(
  {
    choice: 'oidc-ca',
    paths: [`${apiServerArgs}.${ca.flag}`],
    title: 'Own CA of the issuer',
    help: 'Save its certificate as oidc-ca.crt for Install.',
    when: signsIn,
  },
  (values) => apiFlag(values, ca.flag) !== '',
  { on: (values) => withApiFile(values, ca), off: (values) => withoutApiFile(values, ca) },
)

const flagField = (lens: Lens, title: string, help: string, example?: string): FieldEntry => ({
  path: apiServerArgs,
  lens,
  title,
  help,
  ...(example !== undefined && { example }),
  when: signsIn,
})

const hasGroups =
  (isPrefixed: boolean): ConfigTest =>
  (_, { effective }) =>
    apiFlag(effective, '--oidc-groups-claim') !== '' &&
    (apiFlag(effective, '--oidc-groups-prefix') === prefix) === isPrefixed

/** The API server rejects these flags next to a file with the same settings. */
const hasNoConfigFile: ConfigTest = (_, { effective }) =>
  usesOidc(effective) || apiFlag(effective, '--authentication-config') === ''

/**
 * vCluster's proxy lets the API server check each bearer token (TokenReview), so the flags of the API server are enough.
 * Source: loft-sh/vcluster pkg/authentication/delegatingauthenticator/delegatingauthenticator.go@v0.36.1.
 */
export const signInGroup: FieldGroup = {
  title: 'Sign-in with OIDC',
  isPlain: true,
  when: allOf(readsApiFlags, hasNoConfigFile),
  decisions: [
    {
      title: 'Sign-in with OIDC',
      entries: [signIn],
      more: [
        flagField(
          textFlag('--oidc-issuer-url'),
          'Issuer URL',
          'Exactly as in the tokens, with https://.',
          'https://login.example.com',
        ),
        flagField(textFlag('--oidc-client-id'), 'Client ID', 'The audience of the tokens.', 'kubernetes'),
        flagField(
          { ...textFlag('--oidc-username-claim'), usual: 'sub' },
          'Username claim',
          'Names the user in RBAC and in the audit log.',
        ),
        flagField(textFlag('--oidc-groups-claim'), 'Groups claim', 'Lists the groups of the user.', 'groups'),
        {
          path: manifests,
          lens: administrators(prefix),
          title: 'Group of administrators',
          help: 'Gets cluster-admin. In RBAC, groups begin with “oidc:”.',
          example: 'platform-team',
          when: hasGroups(true),
        },
        {
          path: manifests,
          lens: administrators(''),
          title: 'Group of administrators',
          help: 'Gets cluster-admin. Include your groups prefix, if any.',
          example: 'platform-team',
          when: hasGroups(false),
        },
        ownCa,
      ],
    },
  ],
}
