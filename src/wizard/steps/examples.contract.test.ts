import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { type Config, findChartSetting } from '../../core/index.ts'
import {
  acted,
  clicked,
  controlsOf,
  faultsOf,
  filled,
  firstVisit,
  inputOf,
  shownEntries,
  typed,
  typedText,
} from '../actions/wander.fixture.ts'
import { buildFieldEdits } from '../form/field-value.ts'
import type { FieldEntry } from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'
import { getEntryElementId, listStepFields, valueEditingSteps } from './field-index.ts'

// An example is advice, so entering it must give no error and no warning.

/** The findings that an example may give, as `FIELD RULE`. */
const allowedFindings: readonly RegExp[] = [
  // Only the user knows the real value, and the finding asks for it.
  /defaultImageRegistry registry-example$/,
  /dataSource db-placeholder$/,
  // Half of a pair. The field beside it has the other half as its example.
  /addVolumeMounts mount-without-volume$/,
  /(?:cert|key)File db-tls-pair$/,
  // Any value needs another switch, which the fix of the finding sets.
  /gateways gateways-without-routes$/,
  /resolveDNS resolvedns-embedded$/,
  /dataVolume datavolume-(?:ignored|replicas)$/,
  /database\.embedded\.\w+File options-without-switch$/,
]

const findSetting = (config: Config, { path }: FieldEntry) =>
  findChartSetting(inputOf(config).catalog, path.split('.'))

function enterExample(config: Config, field: FieldEntry): Config {
  const { example = '', lens } = field
  const setting = findSetting(config, field)
  if (!setting) throw new Error(`No setting ${field.path}`)
  const isText = lens ? !lens.rowShape : setting.type === 'string'
  const value = isText ? example : parse(example)
  return acted(config, { type: 'field', edits: (state) => buildFieldEdits(field, setting, state, value) })
}

const listShownFields = (config: Config): readonly FieldEntry[] =>
  shownEntries(inputOf(config))
    .filter((entry) => 'path' in entry)
    .filter((field) => findSetting(config, field)?.isRejectedByChart === false)

/** The config itself, and what each answer or switch makes of it, because they reveal further fields. */
const listNeighbours = (config: Config): readonly Config[] => [
  config,
  ...controlsOf(config).flatMap(({ answers, click }) => answers.map((answer) => click(config, answer))),
  ...listShownFields(config)
    .filter((field) => findSetting(config, field)?.default === false)
    .map(({ path }) => typed(config, path, true)),
]

/** These fields take more than one click to appear. */
const listDistantConfigs = (small: Config): readonly Config[] => [
  ...['s3', 'oci', 'container'].map((storage) =>
    clicked(small, 'chart: 0.30', `backups-in-external.platform.autoSnapshot: ${storage}`),
  ),
  clicked(small, 'chart: 0.30', 'network-isolation: on', 'sleep-in-sleepMode: on'),
  clicked(small, 'chart: 0.22', 'sleep-in-experimental.sleepMode: on'),
  ...['standalone', 'docker'].map((answer) => acted(small, { type: 'answer', question: 'mode', answer })),
  filled(clicked(small, 'oidc: on'), 'Groups claim', 'groups'),
  typed(small, 'controlPlane.distro.k8s.apiServer.extraArgs', [
    '--oidc-issuer-url=https://a.example',
    '--oidc-client-id=a',
    '--oidc-groups-claim=g',
  ]),
  typed(small, 'exportKubeConfig.serviceAccount.name', 'viewer'),
  typed(clicked(small, 'api-access: ingress'), 'controlPlane.ingress.spec.tls', [
    { secretName: 'a' },
    { secretName: 'b' },
  ]),
]

/** Enters each example into the first config that shows its field. Returns the new findings by field. */
function enterExamples(configs: readonly Config[]): ReadonlyMap<object, readonly string[]> {
  const findings = new Map<object, readonly string[]>()
  for (const config of configs) {
    const listNew = (name: string, after: Config) =>
      faultsOf(after).flatMap((rule) => (faultsOf(config).includes(rule) ? [] : `${name} ${rule}`))
    for (const field of listShownFields(config))
      if (field.example && !findings.has(field))
        findings.set(field, listNew(getEntryElementId(field), enterExample(config, field)))
    for (const input of setUps.flatMap(({ textInputs = [] }) => textInputs))
      if (!findings.has(input) && input.when?.(config, inputOf(config).view) !== false)
        findings.set(input, listNew(input.example, typedText(config, input, input.example)))
  }
  return findings
}

test('every example of every step works in Highly available and in Small', { timeout: 180_000 }, () => {
  const small = clicked(firstVisit(), 'preset: try-out')
  const results = [
    listNeighbours(firstVisit()),
    [...listNeighbours(small), ...listDistantConfigs(small)],
  ].map(enterExamples)
  const findings = results.flatMap((result) => [...result.values()].flat())
  expect
    .soft(findings.filter((finding) => !allowedFindings.some((pattern) => pattern.test(finding))))
    .toEqual([])
  expect
    .soft(allowedFindings.filter((pattern) => !findings.some((finding) => pattern.test(finding))))
    .toEqual([])
  const missedFields = valueEditingSteps
    .flatMap(listStepFields)
    .filter((field) => field.example && !results.some((result) => result.has(field)))
  expect(missedFields.map(getEntryElementId)).toEqual([])
})
