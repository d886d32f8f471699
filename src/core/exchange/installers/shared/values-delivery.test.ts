import { expect, test } from 'vitest'
import type { JsonObject } from '../../../text/json.ts'
import { toInputFileArgument } from '../../../text/shell/command.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import { chooseValuesDelivery, type ValuesDelivery } from './values-delivery.ts'

const give = (target: 'helm' | 'vcluster', whole: JsonObject, hasSecrets = false) =>
  chooseValuesDelivery(
    target === 'helm' ? 'input' : 'file',
    { allValues: whole, files: [{ name: 'values.yaml', text: dumpYaml(whole), language: 'yaml' }] },
    hasSecrets,
  )

test.each(['helm', 'vcluster'] as const)('%s gets no values if nothing is changed', (target) =>
  expect(give(target, {})).toEqual<ValuesDelivery>({ options: [], stdinText: '', reasonForFile: null }),
)

test('Helm reads them from its input', () =>
  expect(give('helm', { a: 1 })).toEqual<ValuesDelivery>({
    options: [['--values', '-']],
    stdinText: 'a: 1\n',
    reasonForFile: null,
  }))

test('secrets stay in a file', () =>
  expect(give('helm', { a: 'b' }, true)).toEqual<ValuesDelivery>({
    options: [['--values', toInputFileArgument('values.yaml')]],
    stdinText: '',
    reasonForFile: 'secret',
  }))

test.each([false, true])('the vCluster CLI always gets a file; with secrets: %s', (hasSecrets) =>
  expect(give('vcluster', { a: 1 }, hasSecrets)).toEqual<ValuesDelivery>({
    options: [['--values', toInputFileArgument('values.yaml')]],
    stdinText: '',
    reasonForFile: 'always',
  }),
)
