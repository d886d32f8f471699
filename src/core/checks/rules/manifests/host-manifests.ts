import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { isObject, type JsonObject } from '../../../text/json.ts'
import { read, formatPath } from '../../../text/values/tree.ts'
import { parseYaml } from '../../../text/values/yaml.ts'
import type { RuleExample, Rule, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// This rule checks that the "host manifests" are valid YAML. They are extra objects that the chart creates in
// the host cluster, given as plain text (`manifests`) or as a template (`manifestsTemplate`).

const documentSeparatorPattern = /^---.*$/m
const topLevelKindPattern = /^kind:/gm
const exampleManifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n'

export const hostManifestsRule: Rule = {
  id: 'host-manifests-yaml',
  severity: 'error',
  hidesSameSettingFindingsOf: ['chart-refuses'],
  title: 'Invalid host manifests',
  why: 'They must be valid YAML, with a --- line between objects. Otherwise Helm rejects them.',
  docs: ['loft-sh/vcluster chart/templates/manifests.yaml@v0.36.1'],
  check: checkHostManifests,
  examples: {
    bad: [
      hostManifestExample({ manifests: 'a: b: c' }),
      hostManifestExample({ manifests: `${exampleManifest}${exampleManifest}` }),
      hostManifestExample({ manifestsTemplate: 'just a word' }),
    ],
    good: [
      hostManifestExample({ manifests: `${exampleManifest}---\n${exampleManifest}` }),
      hostManifestExample({ manifestsTemplate: 'metadata: {name: {{ .Release.Name }}}' }),
      {},
    ],
  },
}

function checkHostManifests({ values }: RuleContext): readonly RawFinding[] {
  const pathsToCheck = [valuePaths.hostManifests]
  // A template with actions becomes YAML only when it is rendered.
  const hasTemplateActions = read.string(values, valuePaths.hostManifestsTemplate).includes('{{')
  if (!hasTemplateActions) pathsToCheck.push(valuePaths.hostManifestsTemplate)

  const findings: RawFinding[] = []
  for (const path of pathsToCheck) {
    const errorText = describeFirstError(read.string(values, path))
    if (errorText === null) continue
    const message = `${formatPath(path)}: ${errorText}.`
    findings.push({ paths: [path], message, fix: fix.toConfirm(t`Remove it`, editValue.unset(path)) })
  }
  return findings
}

/**
 * Describes the error in the first invalid manifest, as a part of a sentence. Returns null if all are valid.
 */
function describeFirstError(manifestsText: string): string | null {
  for (const [index, document] of manifestsText.split(documentSeparatorPattern).entries()) {
    const parseResult = parseYaml(document)
    if (!parseResult.ok) {
      // Within a sentence, the message loses its capital letter and its full stop.
      const reason = parseResult.message.replace(/^Line/, 'line').replace(/\.$/, '')
      return index === 0 ? reason : t`manifest ${index + 1}, ${reason}`
    }
    const isEmptyOrMap = parseResult.value === null || isObject(parseResult.value)
    if (!isEmptyOrMap) return t`a manifest must be a map with apiVersion and kind`
    const kindKeys = document.match(topLevelKindPattern) ?? []
    if (kindKeys.length > 1) return t`two manifests need a --- line between them`
  }
  return null
}

function hostManifestExample(hostSettings: JsonObject): RuleExample {
  return { overrides: { experimental: { deploy: { host: hostSettings } } } }
}
