import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import type { SetOption } from '../helm-set.ts'
import type { ScalarField, ObjectFieldReader } from './object-fields.ts'
import { sortSetOptions, buildSetOption } from '../set-options.ts'

// Reproduces how Argo CD turns an Application into a Helm call: the release name, build variables and
// parameters. The type parameter `Field` stands for a scalar of the Application, with its `value` as a
// string. If the Application is from a repository, a field also knows the line that sets it.

/** An Application, and one of its sources. */
export interface ArgoSource<Field extends ScalarField = ScalarField> {
  readonly application: ObjectFieldReader<Field>
  readonly source: ObjectFieldReader<Field>
  /** Set this if another tool may fill in placeholders such as `${TEAM}` before Argo CD reads them. */
  readonly shouldKeepPlaceholders?: true
}

/** The `--set` option for one of `helm.parameters`, with the fields that it comes from. */
interface ArgoParameter<Field> extends SetOption {
  readonly nameField: Field | null
  readonly valueField: Field | null
}

/** Matches `$$`, `${NAME}` and `$NAME`. */
const variablePattern = /\$(?:\$|\{(?<bracedName>\w+)\}|(?<bareName>\w+))/g
const argoVariableNamePattern = /^(?:ARGOCD|KUBE)_/
const unescapedCommaPattern = /(?<!\\),/g

export function readArgoReleaseName<Field extends ScalarField>({
  application,
  source,
}: ArgoSource<Field>): {
  readonly name: Field | null
  readonly namespace: Field | null
} {
  return {
    name: source.findScalarField('helm', 'releaseName') ?? application.findScalarField('metadata', 'name'),
    namespace:
      source.findScalarField('helm', 'namespace') ??
      application.findScalarField('spec', 'destination', 'namespace'),
  }
}

/**
 * Fills in Argo CD's build variables, and turns `$$` into `$`. There are three cases:
 * - `$ARGOCD_APP_NAME` follows from the Application, and gets the value of its field.
 * - `$ARGOCD_APP_REVISION` is known only to Argo CD, and stays as it is.
 * - `$TEAM`, or a variable whose field the Application lacks, becomes empty. It stays only if the text may be
 *   a template for another tool.
 *
 * Source: argo-cd.readthedocs.io, user-guide/build-environment.
 */
export function fillArgoVariables(text: string, argoSource: ArgoSource): string {
  const fieldsByVariableName = readBuildVariables(argoSource)
  const isTemplateForOtherTool = argoSource.shouldKeepPlaceholders === true && hasExternalPlaceholder(text)
  return text.replace(variablePattern, (reference, bracedName?: string, bareName?: string) => {
    if (reference === '$$') return '$'
    const name = bracedName ?? bareName ?? ''
    const field = fieldsByVariableName.get(name)
    if (field) return field.value
    // A name can be in the map with null, if the Application does not set its field.
    const followsFromApplication = fieldsByVariableName.has(name)
    const isKnownOnlyToArgo = argoVariableNamePattern.test(name) && !followsFromApplication
    return isKnownOnlyToArgo || isTemplateForOtherTool ? reference : ''
  })
}

/**
 * Returns the parameters in the order in which Helm applies them: those that Argo CD passes with `--set`, and
 * then those with `--set-string`. Source: argoproj/argo-cd, util/helm.
 */
export function readArgoParameters<Field extends ScalarField>(
  argoSource: ArgoSource<Field>,
): readonly ArgoParameter<Field>[] {
  const parameters = argoSource.source.listItemReaders('helm', 'parameters')
  return sortSetOptions(parameters.map((parameter) => readParameter(parameter, argoSource)))
}

/** Maps each build variable that follows from the Application to its field; null if the field is not set. */
function readBuildVariables({ application, source }: ArgoSource): ReadonlyMap<string, ScalarField | null> {
  return new Map([
    ['ARGOCD_APP_NAME', application.findScalarField('metadata', 'name')],
    ['ARGOCD_APP_NAMESPACE', application.findScalarField('spec', 'destination', 'namespace')],
    ['ARGOCD_APP_PROJECT_NAME', application.findScalarField('spec', 'project')],
    ['ARGOCD_APP_SOURCE_PATH', source.findScalarField('path')],
    ['ARGOCD_APP_SOURCE_REPO_URL', source.findScalarField('repoURL')],
    ['ARGOCD_APP_SOURCE_TARGET_REVISION', source.findScalarField('targetRevision')],
  ])
}

function readParameter<Field extends ScalarField>(
  parameter: ObjectFieldReader<Field>,
  argoSource: ArgoSource,
): ArgoParameter<Field> {
  const nameField = parameter.findScalarField('name')
  const valueField = parameter.findScalarField('value')
  const value = escapeCommas(fillArgoVariables(valueField?.value ?? '', argoSource))
  const isForcedString = parameter.findScalarField('forceString')?.value === 'true'
  // The kind `string` is `--set-string`, and `auto` is a plain `--set`.
  const option = buildSetOption(nameField?.value ?? '', value, isForcedString ? 'string' : 'auto')
  return { ...option, nameField, valueField }
}

/**
 * Escapes commas as Argo CD does, except in a list such as `{a,b}`. A value with a placeholder is left as it
 * is, because `buildSetOption` escapes such values itself.
 */
function escapeCommas(value: string): string {
  const isList = value.startsWith('{') && value.endsWith('}')
  if (isList || hasExternalPlaceholder(value)) return value
  return value.replaceAll(unescapedCommaPattern, String.raw`\,`)
}
