import { t } from '../../../../i18n/index.ts'
import { formatPath, read } from '../../../text/values/tree.ts'
import { findOmittedSecrets, secretPlaceholder } from '../../../text/values/placeholders.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule, RuleExample } from '../../engine/rule.ts'

// These rules report values that are not final yet: placeholders that another tool fills in, "TO FILL IN"
// comments, and secrets that were left out of a shared file.

/** Matches the start of an action such as `{{ .Release.Name }}`. */
const releaseActionPattern = /\{\{-? *\.Release\./
/**
 * The chart evaluates some settings of Services and volumes, and other charts may evaluate theirs, or
 * `global`.
 */
const evaluatedSections = ['experimental', 'global', 'persistence', 'service']

export const filledLaterRule: Rule = {
  id: 'value-filled-later',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'info',
  title: 'Some values are filled in later',
  why: 'Flux, Argo CD or another tool replaces them before Helm reads the file. Until then, they are treated as unset.',
  docs: ['https://fluxcd.io/flux/components/kustomize/kustomizations/#post-build-variable-substitution'],
  check: ({ placeholderPaths, overridesAsWritten }) => {
    const [firstPath] = placeholderPaths
    if (!firstPath) return []
    // Helm does not evaluate {{ .Release.Name }} in values, except in a few sections.
    const releaseReferencePath = placeholderPaths.find(
      (path) =>
        !path.some((key) => evaluatedSections.includes(key)) &&
        releaseActionPattern.test(read.string(overridesAsWritten, path)),
    )
    const message =
      placeholderPaths.length === 1
        ? t`${formatPath(firstPath)} is not checked.`
        : t`${formatPath(firstPath)} and ${placeholderPaths.length - 1} more are not checked.`
    const uncheckedProblem = { paths: placeholderPaths, message }
    if (!releaseReferencePath) return [uncheckedProblem]
    const warning = t`The chart does not evaluate .Release in ${formatPath(releaseReferencePath)}: unless Helmfile does, the braces stay.`
    return [
      { paths: [releaseReferencePath], severity: 'warning', message: warning },
      ...(placeholderPaths.length > 1 ? [uncheckedProblem] : []),
    ]
  },
  examples: {
    bad: [
      ruleExample.statefulSet({ image: { tag: '${TAG}' } }),
      ruleExample.statefulSet({ image: { registry: '${REGISTRY}', tag: '{{ .Release.Name }}' } }),
      ruleExample.statefulSet({ image: { tag: '{{ .Release.Name }}' } }),
    ],
    good: [{}, ruleExample.statefulSet({ image: { tag: '0.36.0' } })],
  },
}

/**
 * Reports a missing value that only a comment asks for. Values that other settings require have their own
 * rules.
 */
export const valueToFillInRule: Rule = {
  id: 'value-to-fill-in',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  title: 'A value must be filled in',
  why: 'Only you know it, so the file has a comment in its place. Without the value, the chart default applies.',
  docs: ['https://helm.sh/docs/chart_template_guide/values_files/'],
  check: ({ valuesMarkedToFill = [] }) =>
    valuesMarkedToFill.map(({ path, title }) => ({
      paths: [path],
      message: t`${title} is still to fill in (${formatPath(path)}).`,
    })),
  examples: {
    bad: [
      {
        overrides: { telemetry: { enabled: false } },
        text: '# controlPlane.advanced.defaultImageRegistry: TO FILL IN, your registry\ntelemetry:\n  enabled: false\n',
      },
    ],
    good: [{}],
  },
}

const databaseExample = (dataSource: string): RuleExample => ruleExample.externalDatabase({ dataSource })
const passwordVariableExample = (value: string): RuleExample =>
  ruleExample.env({ name: 'DB_PASSWORD', value })

export const secretPlaceholderRule: Rule = {
  id: 'secret-placeholder-left',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  title: 'A password, token or key is missing',
  why: 'Shared links and exported files omit it. Add it here, or in a separate values file that you pass last.',
  docs: ['https://helm.sh/docs/chart_template_guide/values_files/'],
  check: ({ overrides }) =>
    findOmittedSecrets(overrides).map((path) => ({
      paths: [path],
      message: t`${formatPath(path)} contains the placeholder ${secretPlaceholder} instead of a secret.`,
    })),
  examples: {
    bad: [
      databaseExample(`postgres://vc:${secretPlaceholder}@db.example.com:5432/team_a`),
      passwordVariableExample(secretPlaceholder),
    ],
    good: [
      databaseExample('postgres://vc:s3cret@db.example.com:5432/team_a'),
      passwordVariableExample('s3cret'),
      {},
    ],
  },
}
