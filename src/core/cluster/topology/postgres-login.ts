import type { Edit } from '../../config.ts'
import { asList, type Json, type JsonArray, type JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { withoutPostgresPassword } from './data-source.ts'
import { valuePaths } from './paths.ts'

// The control plane passes its environment to kine, whose PostgreSQL driver reads `PGPASSWORD` unless the URL
// has a password. So that variable can bring the password from a Secret.

export const postgresPasswordVariable = 'PGPASSWORD'

interface PasswordSecret {
  readonly name: string
  readonly key: string
}

export const defaultPostgresSecret: PasswordSecret = { name: 'postgres-login', key: 'password' }

const isPasswordVariable = (variable: Json): boolean =>
  read.string(variable, ['name']) === postgresPasswordVariable

/** Of duplicate variables, Kubernetes keeps the last. */
export function readPostgresSecret(variables: Json | undefined): PasswordSecret | null {
  const reference = read.object(asList(variables).findLast(isPasswordVariable), ['valueFrom', 'secretKeyRef'])
  const name = read.scalarAsString(reference, ['name'])
  return name === '' ? null : { name, key: read.scalarAsString(reference, ['key']) }
}

/** Returns the variables with a password from this Secret, or without one. */
export function withPostgresSecret(variables: Json | undefined, secret: PasswordSecret | null): JsonArray {
  const list = asList(variables)
  if (!secret) return list.filter((variable) => !isPasswordVariable(variable))
  const index = list.findLastIndex(isPasswordVariable)
  const secretKeyRef = { ...read.object(list[index], ['valueFrom', 'secretKeyRef']), ...secret }
  const variable = { name: postgresPasswordVariable, valueFrom: { secretKeyRef } }
  return index < 0 ? [...list, variable] : list.with(index, variable)
}

export function buildRemovePasswordEdits(values: JsonObject): readonly Edit[] {
  const url = read.string(values, valuePaths.externalDataSource)
  const value = withoutPostgresPassword(url)
  return value === url ? [] : [{ op: 'set', path: valuePaths.externalDataSource, value }]
}
