import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { read } from '../../../text/values/tree.ts'
import { findManifestsTemplateFault } from '../../startup-validation/index.ts'
import {
  buildInitManifestExample,
  listInitManifests,
  initManifestPaths,
  parseManifestsText,
} from './parse-init-manifests.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check the text of the "init manifests", which the control plane applies in the virtual cluster
// at startup. They are either plain YAML (`manifests`) or a Go template (`manifestsTemplate`).

const buildConfigMap = (value: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: info\ndata:\n  a: ${value}\n`
const manifestsExample = (text: string) => buildInitManifestExample({ manifests: text })
const templateExample = (text: string) => buildInitManifestExample({ manifestsTemplate: text })

/** Inserts `---` before every `apiVersion` of a document except the first. */
const insertSeparators = (text: string): string =>
  text
    .split('\n---')
    .map((document) => {
      let count = 0
      return document.replace(/^apiVersion:/gm, (key) => {
        count += 1
        return count === 1 ? key : `---\n${key}`
      })
    })
    .join('\n---')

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
  check: ({ values }) =>
    [initManifestPaths.manifests, initManifestPaths.template].flatMap((path): RawFinding[] => {
      const text = read.string(values, path)
      // Only the result of a template must be YAML.
      if (path === initManifestPaths.template && text.includes('{{')) return []
      const message = listInitManifests(values).find(
        (manifest) => manifest.path === path && manifest.errorMessage !== null,
      )?.errorMessage
      if (!message) return []
      const repairedText = insertSeparators(text)
      if (
        repairedText === text ||
        parseManifestsText(repairedText, path).some(({ errorMessage }) => errorMessage !== null)
      )
        return [{ paths: [path], message }]
      return [
        {
          paths: [path],
          message,
          fix: fix.toConfirm(t`Separate the objects`, editValue.set(path, repairedText)),
        },
      ]
    }),
  examples: {
    bad: [
      manifestsExample(buildConfigMap('b: c')),
      manifestsExample(buildConfigMap('${NAME}: c')),
      manifestsExample(buildConfigMap('b') + buildConfigMap('c')),
      manifestsExample('apiVersion: v1\nmetadata:\n  name: info\n'),
      templateExample('- a\n- b\n'),
    ],
    good: [
      manifestsExample(`---\n${buildConfigMap('b')}---\n# nothing\n--- # next\n${buildConfigMap('c')}`),
      manifestsExample(`${buildConfigMap('{ b: ${NAME} }')}\${MORE}\n---\n\${OTHERS}\n`),
      templateExample(`{{ if .Release.Name }}\n${buildConfigMap('{{ .Release.Name }}')}{{ end }}\n`),
    ],
  },
}

/**
 * Checks whether another tool renders the values file first. The signs are `{{` in other values, or a use of
 * vCluster Platform's values in this text.
 */
const hasOuterTemplate = ({ placeholderPaths, overridesAsWritten }: RuleContext, text: string): boolean =>
  text.includes('.Values.loft.') ||
  placeholderPaths.some((path) => read.string(overridesAsWritten, path).includes('{{'))

/** Matches a template action that uses anything of `.Release`. */
const anyReleaseActionPattern = /\{\{[^{}]*\.Release\./
/** Matches exactly `{{ .Release.Name }}` and `{{ .Release.Namespace }}`. */
const plainReleaseActionPattern = /\{\{-?\s*\$?\.Release\.Name(?:space)?\s*-?\}\}/g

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
    [initManifestPaths.manifests, paths.hostManifests].flatMap((path): RawFinding[] => {
      const text = read.string(context.values, path)
      if (!anyReleaseActionPattern.test(text) || hasOuterTemplate(context, text)) return []
      const message = t`Nothing fills in .Release here. Move these manifests to manifestsTemplate.`
      // Other braces may be meant for another program, and would break the template.
      if (text.replace(plainReleaseActionPattern, '').includes('{{')) return [{ paths: [path], message }]
      const templatePath = [...path.slice(0, -1), 'manifestsTemplate']
      const existingTemplate = read.string(context.overridesAsWritten ?? context.values, templatePath)
      const edits = [
        editValue.unset(path),
        editValue.set(templatePath, existingTemplate ? `${text.trimEnd()}\n---\n${existingTemplate}` : text),
      ]
      return [{ paths: [path], message, fix: fix.toConfirm(t`Move them to manifestsTemplate`, ...edits) }]
    }),
  examples: {
    bad: [
      manifestsExample(buildConfigMap('"{{ .Release.Name }}"')),
      manifestsExample(buildConfigMap('{{ .Release.Name | quote }}')),
      {
        overrides: {
          experimental: { deploy: { host: { manifests: buildConfigMap('"{{ .Release.Name }}"') } } },
        },
      },
    ],
    good: [
      manifestsExample(buildConfigMap('"{{ $labels.instance }} is down"')),
      buildInitManifestExample(
        { manifests: buildConfigMap('"{{ .Release.Name }}"') },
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
    const text = read.string(context.values, initManifestPaths.template)
    const message =
      text.includes('{{') && !hasOuterTemplate(context, text) ? findManifestsTemplateFault(text) : null
    return message === null ? [] : [{ paths: [initManifestPaths.template], message }]
  },
  examples: {
    bad: ['{{ .Release.Name | quote }}', '{{ now }}', '"{{ $labels.instance }}"', '{{ if .Values }}'].map(
      (action) => templateExample(buildConfigMap(action)),
    ),
    good: [
      '{{ $name := .Release.Name }}{{ printf "%q" $name }}',
      '${{ vars.TEAM }}',
      '{{ .Values.loft.name | quote }}',
    ].map((action) => templateExample(buildConfigMap(action))),
  },
}

export const initManifestRules: readonly Rule[] = [
  unreadableManifestsRule,
  templateInManifestsRule,
  helmFunctionsRule,
]
