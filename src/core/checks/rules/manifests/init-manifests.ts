import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { read } from '../../../text/values/tree.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { findManifestsTemplateParseError } from '../../startup-validation/index.ts'
import {
  buildInitManifestExample,
  listInitManifests,
  initManifestPaths,
  parseManifestsText,
} from './parse-init-manifests.ts'
import type { Fix, RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check the text of the "init manifests", which the control plane applies in the virtual cluster
// at startup. They are either plain YAML (`manifests`) or a Go template (`manifestsTemplate`).

/** Matches a template action that uses anything of `.Release`. */
const anyReleaseActionPattern = /\{\{[^{}]*\.Release\./
/** Matches exactly `{{ .Release.Name }}` and `{{ .Release.Namespace }}`. */
const plainReleaseActionPattern = /\{\{-?\s*\$?\.Release\.Name(?:space)?\s*-?\}\}/g

const unreadableManifestsRule: Rule = {
  id: 'manifests-unreadable',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  title: 'Invalid manifests for the virtual cluster',
  why: 'Helm passes this text on without reading it. If the control plane cannot read it, it applies nothing and exits; before 0.22, it retries forever.',
  docs: [
    'loft-sh/vcluster pkg/controllers/deploy/unstructured.go@v0.36.1',
    'loft-sh/vcluster pkg/controllers/deploy/start.go@v0.36.1',
  ],
  check({ values }) {
    const findings = checkManifestsText(values, initManifestPaths.manifests)
    // A template with actions becomes YAML only when it is rendered.
    const hasTemplateActions = read.string(values, initManifestPaths.template).includes('{{')
    if (hasTemplateActions) return findings
    return [...findings, ...checkManifestsText(values, initManifestPaths.template)]
  },
  examples: {
    bad: [
      manifestsExample(exampleConfigMapYaml('b: c')),
      // This is invalid whatever another tool fills in for the placeholder.
      manifestsExample(exampleConfigMapYaml('${NAME}: c')),
      manifestsExample(exampleConfigMapYaml('b') + exampleConfigMapYaml('c')),
      manifestsExample('apiVersion: v1\nmetadata:\n  name: info\n'),
      templateExample('- a\n- b\n'),
    ],
    good: [
      manifestsExample(
        `---\n${exampleConfigMapYaml('b')}---\n# nothing\n--- # next\n${exampleConfigMapYaml('c')}`,
      ),
      // These placeholders may become a value, further lines or whole documents.
      manifestsExample(`${exampleConfigMapYaml('{ b: ${NAME} }')}\${MORE}\n---\n\${OTHERS}\n`),
      templateExample(`{{ if .Release.Name }}\n${exampleConfigMapYaml('{{ .Release.Name }}')}{{ end }}\n`),
    ],
  },
}

const templateInManifestsRule: Rule = {
  id: 'template-in-manifests',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  title: 'Template in plain manifests',
  why: 'Only manifestsTemplate is rendered. The text in manifests is applied as it is, with its braces.',
  docs: [
    'loft-sh/vcluster pkg/controllers/deploy/deploy.go@v0.36.1',
    'loft-sh/vcluster chart/templates/manifests.yaml@v0.36.1',
  ],
  check: (context) =>
    [initManifestPaths.manifests, valuePaths.hostManifests].flatMap((path) =>
      checkUnrenderedActions(context, path),
    ),
  examples: {
    bad: [
      manifestsExample(exampleConfigMapYaml('"{{ .Release.Name }}"')),
      manifestsExample(exampleConfigMapYaml('{{ .Release.Name | quote }}')),
      {
        overrides: {
          experimental: { deploy: { host: { manifests: exampleConfigMapYaml('"{{ .Release.Name }}"') } } },
        },
      },
    ],
    good: [
      manifestsExample(exampleConfigMapYaml('"{{ $labels.instance }} is down"')),
      // The action in the Ingress host shows that another tool renders the whole file.
      buildInitManifestExample(
        { manifests: exampleConfigMapYaml('"{{ .Release.Name }}"') },
        { controlPlane: { ingress: { host: '{{ .Values.host }}' } } },
      ),
    ],
  },
}

const helmFunctionsRule: Rule = {
  id: 'helm-functions-in-template',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  title: 'The control plane cannot render this template',
  why: 'It renders the template with the built-in functions of Go, without those of Helm. On an error it exits; before 0.22, it retries forever.',
  docs: ['loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1', 'https://pkg.go.dev/text/template#hdr-Functions'],
  check(context) {
    const template = read.string(context.values, initManifestPaths.template)
    if (!template.includes('{{') || isRenderedByAnotherTool(context, template)) return []
    const message = findManifestsTemplateParseError(template)
    const stops = context.chartMinor >= 22 ? 'api' : 'nothing'
    return message === null ? [] : [{ paths: [initManifestPaths.template], message, stops }]
  },
  examples: {
    bad: ['{{ .Release.Name | quote }}', '{{ now }}', '"{{ $labels.instance }}"', '{{ if .Values }}'].map(
      (action) => templateExample(exampleConfigMapYaml(action)),
    ),
    good: [
      '{{ $name := .Release.Name }}{{ printf "%q" $name }}',
      // Another tool replaces these two before the control plane gets the template.
      '${{ vars.TEAM }}',
      '{{ .Values.loft.name | quote }}',
    ].map((action) => templateExample(exampleConfigMapYaml(action))),
  },
}

export const initManifestRules: readonly Rule[] = [
  unreadableManifestsRule,
  templateInManifestsRule,
  helmFunctionsRule,
]

/**
 * Reports the first document of a setting that the control plane cannot read.
 * @param path must be one of the arrays in `initManifestPaths`, because paths are compared by identity
 */
function checkManifestsText(values: JsonObject, path: Path): readonly RawFinding[] {
  const manifests = listInitManifests(values).filter((manifest) => manifest.path === path)
  const firstErrorMessage = manifests.find(({ errorMessage }) => errorMessage !== null)?.errorMessage
  if (!firstErrorMessage) return []
  // Of several objects without a separator, the control plane applies the last one.
  const isFatal = manifests.some(
    ({ errorMessage, objects: [object] }) =>
      errorMessage !== null && !(object?.['kind'] && object['apiVersion']),
  )
  const finding: RawFinding = {
    paths: [path],
    message: firstErrorMessage,
    stops: isFatal ? 'api' : 'nothing',
  }
  const separatorFix = buildSeparatorFix(read.string(values, path), path)
  return [separatorFix ? { ...finding, fix: separatorFix } : finding]
}

/** Builds a fix that inserts missing `---` lines. Returns null unless that makes the whole text valid. */
function buildSeparatorFix(text: string, path: Path): Fix | null {
  const repairedText = text.split('\n---').map(separateObjects).join('\n---')
  if (repairedText === text) return null
  const isValid = parseManifestsText(repairedText, path).every(({ errorMessage }) => errorMessage === null)
  return isValid ? fix.toConfirm(t`Separate the objects`, editValue.set(path, repairedText)) : null
}

/** Inserts `---` before every `apiVersion` of a document except the first. */
function separateObjects(document: string): string {
  let objectCount = 0
  return document.replace(/^apiVersion:/gm, (key) => {
    objectCount += 1
    return objectCount === 1 ? key : `---\n${key}`
  })
}

/** Reports actions such as `{{ .Release.Name }}` in a setting that is not a template. */
function checkUnrenderedActions(context: RuleContext, manifestsPath: Path): readonly RawFinding[] {
  const text = read.string(context.values, manifestsPath)
  if (!anyReleaseActionPattern.test(text) || isRenderedByAnotherTool(context, text)) return []
  const finding = {
    paths: [manifestsPath],
    message: t`Nothing fills in .Release here. Move these manifests to manifestsTemplate.`,
  }
  // Other braces may be meant for another program, and would break the template.
  const hasOtherBraces = text.replace(plainReleaseActionPattern, '').includes('{{')
  if (hasOtherBraces) return [finding]
  return [{ ...finding, fix: buildMoveToTemplateFix(context, manifestsPath, text) }]
}

/** Builds a fix that moves the text to the start of the neighbouring setting `manifestsTemplate`. */
function buildMoveToTemplateFix(context: RuleContext, manifestsPath: Path, text: string): Fix {
  const sectionPath = manifestsPath.slice(0, -1)
  const templatePath = [...sectionPath, 'manifestsTemplate']
  // The existing template may be a placeholder that another tool fills in, such as `${MANIFESTS}`.
  // `context.values` leaves placeholders out, but `overridesAsWritten` has them, so the fix keeps them.
  const existingTemplate = read.string(context.overridesAsWritten ?? context.values, templatePath)
  const newTemplate = existingTemplate ? `${text.trimEnd()}\n---\n${existingTemplate}` : text
  const edits = [editValue.unset(manifestsPath), editValue.set(templatePath, newTemplate)]
  return fix.toConfirm(t`Move them to manifestsTemplate`, ...edits)
}

/** Guesses whether another tool renders the whole values file as a template, before Helm reads it. */
function isRenderedByAnotherTool(
  { placeholderPaths, overridesAsWritten }: RuleContext,
  text: string,
): boolean {
  const usesVclusterPlatformValues = text.includes('.Values.loft.')
  if (usesVclusterPlatformValues) return true
  const hasTemplatePlaceholder = placeholderPaths.some((path) =>
    read.string(overridesAsWritten, path).includes('{{'),
  )
  return hasTemplatePlaceholder
}

function manifestsExample(manifests: string): RuleExample {
  return buildInitManifestExample({ manifests })
}

function templateExample(manifestsTemplate: string): RuleExample {
  return buildInitManifestExample({ manifestsTemplate })
}

function exampleConfigMapYaml(dataValue: string): string {
  return `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: info\ndata:\n  a: ${dataValue}\n`
}
