import {
  applyEditToValues,
  buildRemovePasswordEdits,
  controlPlaneEnvPath,
  defaultPostgresSecret,
  getAtPath,
  type JsonObject,
  parseDataSource,
  parsersByFormat,
  postgresPasswordVariable,
  readPostgresSecret,
  resolveDeploymentMode,
  withPostgresSecret,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue, isK8sDistroSelected } from '../../form/conditions.ts'
import { toNonEmptyTextOr } from '../../form/format-values.ts'
import type { ConfigCondition, FieldEntry, FormState } from '../../form/step.ts'
import type { SetUp } from '../../set-ups/set-up.ts'

// The fields for a Secret with the password of PostgreSQL. Both edit one variable of the control plane.

const envPath = controlPlaneEnvPath.join('.')
const databasePath = 'controlPlane.backingStore.database.external'

const readSecret = (values: JsonObject) => readPostgresSecret(getAtPath(values, controlPlaneEnvPath))
const hasSecret: ConfigCondition = (_, view) => readSecret(view.effectiveValues) !== null

/** An empty or half-typed connection string counts too, so that retyping it keeps the Secret. */
const mayUsePostgres: ConfigCondition = (config, { effectiveValues, topology }) => {
  const dataSource = toNonEmptyTextOr(getDottedValue(effectiveValues, `${databasePath}.dataSource`), '')
  return (
    resolveDeploymentMode(config) === null &&
    topology.store === 'external-database' &&
    parseDataSource(dataSource).scheme !== 'mysql'
  )
}

const needsPassword: ConfigCondition = (_, { effectiveValues }) =>
  ['connector', 'identityProvider'].every((key) => !getDottedValue(effectiveValues, `${databasePath}.${key}`))

/** k3s and k0s start a kine of their own, which was not tried. */
const isSecretOffered: ConfigCondition = (config, view) =>
  [mayUsePostgres, needsPassword, isK8sDistroSelected].every((condition) => condition(config, view))

export const postgresSecretFields: readonly FieldEntry[] = [
  {
    path: envPath,
    title: 'Secret with the password',
    help: 'Replaces the password above. Not tried in the Pro image.',
    example: defaultPostgresSecret.name,
    when: (config, view) => isSecretOffered(config, view) || hasSecret(config, view),
    lens: {
      partName: 'postgres-secret',
      type: 'string',
      read: (variables) => readPostgresSecret(variables)?.name,
      write: (variables, text) => {
        const name = toNonEmptyTextOr(text, '')
        const key = readPostgresSecret(variables)?.key || defaultPostgresSecret.key
        const newVariables = withPostgresSecret(variables, name === '' ? null : { name, key })
        return newVariables.length > 0 ? newVariables : undefined
      },
      findValidationError: (text) =>
        text === '' || parsersByFormat['dns-subdomain'](text).ok
          ? null
          : t`Enter the name of a Secret: lowercase letters, digits, hyphens and dots.`,
    },
  },
  {
    path: envPath,
    title: 'Key of the password',
    help: 'Its value is the plain password, not percent-encoded.',
    when: hasSecret,
    lens: {
      partName: 'postgres-key',
      type: 'string',
      defaultValue: defaultPostgresSecret.key,
      read: (variables) => {
        const key = readPostgresSecret(variables)?.key
        return key === defaultPostgresSecret.key ? undefined : key
      },
      write: (variables, text) => {
        const secret = readPostgresSecret(variables)
        const key = toNonEmptyTextOr(text, defaultPostgresSecret.key)
        return secret ? withPostgresSecret(variables, { ...secret, key }) : variables
      },
      findValidationError: (text) =>
        /^[\w.-]{0,253}$/.test(text)
          ? null
          : t`Enter a key with letters, digits, hyphens, underscores and dots.`,
    },
  },
]

/** The password of the URL would win over the Secret. */
function removePasswordForNewSecret(before: FormState, { config, view }: FormState): JsonObject {
  const isSecretNew =
    mayUsePostgres(before.config, before.view) &&
    !hasSecret(before.config, before.view) &&
    hasSecret(config, view)
  const edits = isSecretNew ? buildRemovePasswordEdits(config.overrides) : []
  return edits.reduce(applyEditToValues, config.overrides)
}

export const postgresSecretSetUp: SetUp = {
  id: 'postgres-secret',
  ownsItemByListPath: { [envPath]: ({ key }) => key === postgresPasswordVariable },
  precondition: (config, view) => (mayUsePostgres(config, view) ? 'postgres' : null),
  updateAfterChange: removePasswordForNewSecret,
}
