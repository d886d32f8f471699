import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import argoSchema from '../../core/exchange/installers/shared/schemas/argocd-application.json' with { type: 'json' }
import fluxSchema from '../../core/exchange/installers/shared/schemas/flux-helm-release.json' with { type: 'json' }
import terraformSchema from '../../core/exchange/installers/shared/schemas/terraform-helm-release.json' with { type: 'json' }
import {
  formatPath,
  getAtPath,
  type Json,
  type JsonObject,
  type Path,
  readValues,
  setAtPath,
} from '../../core/index.ts'
import { isObject } from '../../core/text/json.ts'
import { traceJson } from '../../repositories/trace/traced.ts'
import { argoFieldRoles } from '../../repositories/fields/tables/argo-cd.ts'
import type { FieldRole, FieldRoleSpec, FieldTable } from '../../repositories/fields/tables/field-table.ts'
import { fluxFieldRolesByKind } from '../../repositories/fields/tables/flux.ts'
import { helmfileFieldRoles } from '../../repositories/fields/tables/helmfile.ts'
import { terraformFieldRoles } from '../../repositories/fields/tables/terraform.ts'
import { runsOf, sampleOf } from '../../testing/test-depth.setup.ts'
import {
  type Files,
  fluxRepository,
  runJsonPlan,
  writeApplication,
  writeHelmfile,
  writeTerraform,
} from './installers.fixture.ts'

/** An object of an installer in a repository. */
interface Subject {
  readonly files: Files
  readonly file: string
  readonly table: FieldTable | undefined
  /** The path of the object in its file. */
  readonly at?: Path
  /** The tool's own list of fields, as a JSON schema. */
  readonly schema?: Json
  /** Whether the file can also be planned without its folder. */
  readonly isComplete?: true
}

const argoRepository: Files = {
  'root.yaml': writeApplication()
    .replace('name: shop', 'name: root')
    .replace(/source: .*/, "source: {repoURL: 'https://example.com/ops.git', path: apps}"),
  'apps/shop.yaml': writeApplication(),
}
const applicationSet = JSON.stringify({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'ApplicationSet',
  metadata: { name: 'teams' },
  spec: {
    generators: [{ list: { elements: [{ team: 'a' }] } }],
    template: { ...parse(writeApplication()), apiVersion: undefined, kind: undefined },
  },
})

const flux = (file: string, kind: string): Subject => ({
  files: fluxRepository,
  file,
  table: fluxFieldRolesByKind[kind],
})
const argo = (file: string, table: FieldTable, at: Path = []): Subject => ({
  files: argoRepository,
  file,
  table,
  at,
})
const helmfile = (table: FieldTable, ...at: Path): Subject => ({
  files: { 'helmfile.yaml': writeHelmfile() },
  file: 'helmfile.yaml',
  table,
  at,
  isComplete: true,
})
const terraform = (text: string, table: FieldTable): Subject => ({
  files: { 'main.tf': text },
  file: 'main.tf',
  table,
  isComplete: true,
})

const subjects: Readonly<Record<string, Subject>> = {
  HelmRelease: { ...flux('apps/shop.yaml', 'HelmRelease'), schema: fluxSchema, isComplete: true },
  HelmRepository: flux('apps/loft.yaml', 'HelmRepository'),
  Kustomization: flux('cluster/apps.yaml', 'Kustomization'),
  GitRepository: flux('cluster/git.yaml', 'GitRepository'),
  Application: {
    ...argo('apps/shop.yaml', argoFieldRoles.Application),
    schema: argoSchema,
    isComplete: true,
  },
  'chart source': {
    ...argo('apps/shop.yaml', argoFieldRoles.chartSource, ['spec', 'source']),
    isComplete: true,
  },
  'parent Application': argo('root.yaml', argoFieldRoles.Application),
  ApplicationSet: {
    files: { 'set.yaml': applicationSet },
    file: 'set.yaml',
    table: argoFieldRoles.ApplicationSet,
    isComplete: true,
  },
  helm_release: { ...terraform(writeTerraform(), terraformFieldRoles.release), schema: terraformSchema },
  provider: terraform(`${writeTerraform()}provider "helm" {\n}\n`, terraformFieldRoles.provider),
  'Helmfile release': helmfile(helmfileFieldRoles.release, 'releases', '0'),
  helmDefaults: helmfile(helmfileFieldRoles.helmDefaults, 'helmDefaults'),
  'Helmfile repository': helmfile(helmfileFieldRoles.repository, 'repositories', '0'),
  Helmfile: helmfile(helmfileFieldRoles.topLevel),
}

function parse(text: string): JsonObject {
  const read = readValues(text)
  if (!read.ok) throw new Error(read.message)
  return read.values
}

const inventedKeys = ['fieldOfNextYear', 'future.fluxcd.io/field', 'argocd.argoproj.io/field']

/** Each field of a table, and in each of its maps some fields that do not exist yet. */
const listTablePaths = (rule: FieldRoleSpec | undefined): readonly Path[] =>
  typeof rule === 'object'
    ? [...Object.keys(rule), ...inventedKeys]
        .filter((key) => key !== '*')
        .flatMap((key) => listTablePaths(rule[key]).map((path) => [key, ...path]))
    : [[]]

function listSchemaPaths(schema: Json | undefined): readonly Path[] {
  const properties = getAtPath(schema, ['properties'])
  if (!isObject(properties)) return [[]]
  return Object.entries(properties).flatMap(([key, child]) =>
    listSchemaPaths(child).map((path) => [key, ...path]),
  )
}

/** The role of a field with this value, and the path of the field that has the role. */
function lookUpRole(
  rule: FieldRoleSpec | undefined,
  path: Path,
  value: Json,
  depth = 0,
): readonly [FieldRole, Path] {
  const key = path[depth]
  if (typeof rule === 'object' && key !== undefined)
    return lookUpRole(rule[key] ?? rule['*'], path, value, depth + 1)
  const own = path.slice(0, depth)
  if (typeof rule !== 'function') return [typeof rule === 'string' ? rule : 'unchecked', own]
  const below = key === undefined ? value : setAtPath({}, path.slice(depth), value)
  return [rule(traceJson(below, { file: '', line: 1 }), own.at(-1) ?? ''), own]
}

/** Sets a field. In Terraform, it is added at the end of the last block. */
function setField({ files, file, at = [] }: Subject, path: Path, value: Json): Files {
  const text = files[file] ?? ''
  if (!file.endsWith('.tf')) {
    const lines = Object.entries(setAtPath(parse(text), [...at, ...path], value)).map(
      ([key, child]) => `${key}: ${JSON.stringify(child)}\n`,
    )
    return { ...files, [file]: lines.join('') }
  }
  const [key = '', ...rest] = path
  const argument = `${key.replaceAll(/\W/g, '_')} = ${JSON.stringify(rest.length > 0 ? setAtPath({}, rest, value) : value)}`
  return { ...files, [file]: text.replace(/\}\n$/, () => `${argument}\n}\n`) }
}

/** These give the name, version and values, which the other tests of plans compare. */
const evaluatedRoles: readonly FieldRole[] = ['input', 'folder-input', 'version']

test.each(Object.entries(subjects))(
  'a plan names any changed field of a %s, unless its table calls it harmless',
  { timeout: 120_000 },
  async (_, subject) => {
    const { files, file, table, at = [], schema, isComplete } = subject
    const paths = [...listTablePaths(table), ...(schema ? listSchemaPaths(schema) : [])]
      // These decide whether the object is an installer of vCluster at all.
      .filter((path) => !['apiVersion', 'chart', 'name', 'namespace', 'server'].includes(path.at(-1) ?? ''))
      .filter((path) => !file.endsWith('.tf') || /^\w+$/.test(path[0] ?? ''))
    const check = async (path: Path, value: Json, isSingleFile: boolean): Promise<void> => {
      const [role, own] = lookUpRole(table, path, value)
      if (evaluatedRoles.includes(role)) return
      // A folder without the source of a chartRef is not evaluated at all, which makes the effect unknown
      // too.
      const isMissingSource = path.includes('chartRef')
      const { code, plan } = await runJsonPlan(
        files,
        setField(subject, path, value),
        isComplete && (isSingleFile || isMissingSource) ? file : '',
      )
      const named = plan?.installerChanges.map(({ field }) => field) ?? []
      const field = formatPath([...(at[0] === 'releases' || at[0] === 'repositories' ? [] : at), ...own])
      const isHarmless = role === 'harmless'
      const isReported = isHarmless ? named.length > 0 : named.join().includes(field)
      const expectedCodes: Partial<Record<FieldRole, number>> = {
        harmless: 0,
        unchecked: 1,
        origin: 1,
        host: 1,
      }
      expect({ field, isReported, code }).toEqual({
        field,
        isReported: !isHarmless,
        code: expectedCodes[role] ?? code,
      })
    }
    const values = fc.constantFrom<Json>(true, 7, 'other', ['other'], { other: 'value' })
    // Each field is tried once with a plain value, and then some with any value, in a folder or as a single
    // file.
    const examples = sampleOf(paths, 15).map((path): [Path, Json, boolean] => [path, 'other', false])
    await fc.assert(fc.property(fc.constantFrom(...paths), values, fc.boolean(), check), {
      examples,
      numRuns: examples.length + runsOf(30),
      endOnFailure: true,
    })
  },
)
