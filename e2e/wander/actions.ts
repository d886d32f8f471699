import * as fc from 'fast-check'
import type { FieldEntry, FieldFormat } from '../../src/wizard/form/step.ts'
import { execFileSync } from '../../src/testing/child-process.setup.ts'

interface StepFields {
  readonly id: string
  readonly title: string
  readonly fields: readonly (Pick<FieldEntry, 'format' | 'options' | 'example'> & {
    readonly anchor: string
  })[]
}

const steps = JSON.parse(
  execFileSync(process.execPath, ['--import', 'tsx', 'e2e/wander/print-fields.ts'], { encoding: 'utf8' }),
) as readonly StepFields[]

export const titleOf = (step: string): string => steps.find(({ id }) => id === step)?.title ?? step

/** A field of the step tables, with a text to type into it. */
interface Typing {
  readonly anchor: string
  readonly text: string
}

/** What a visitor does. If the page does not offer the field, another one of the step takes its place. */
export type Action =
  | ({ readonly does: 'type'; readonly key: 'Tab' | 'Enter' } & Typing)
  | ({ readonly does: 'retype in the editor' } & Typing)
  | { readonly does: 'choose'; readonly option: number }
  | { readonly does: 'undo' | 'reload' }

/** Some actions in one step. */
export interface Visit {
  readonly step: string
  readonly actions: readonly Action[]
}

/** Valid texts, among them some that cause warnings. */
const samples: Readonly<Partial<Record<FieldFormat, readonly string[]>>> = {
  quantity: ['20Gi', '750m', '1'],
  'go-duration': ['1m30s'],
  port: ['8443'],
  natural: ['0', '2', '5'],
  positive: ['1', '4', '12'],
}

/** Empty, invalid for most fields, and too long for a small input. */
const anywhere = ['', 'x y', 'registry.example.com/team/ab']

function textsFor({ format, options, example }: StepFields['fields'][number]): readonly string[] {
  const own = options ?? (format && samples[format]) ?? [example?.split('\n')[0] ?? 'true']
  return own.map((text) => text.slice(0, 30))
}

/** Values that no simple control can show. */
const complex = ['[a]', '{a: {b: 1}}']

function visitOf(step: StepFields, maxLength: number): fc.Arbitrary<Visit> {
  const typing = (others: readonly string[]): fc.Arbitrary<Typing> =>
    fc.constantFrom(...step.fields).chain((entry) =>
      fc.record({
        anchor: fc.constant(entry.anchor),
        text: fc.oneof(fc.constantFrom(...textsFor(entry)), fc.constantFrom(...others)),
      }),
    )
  const typed = fc
    .tuple(typing(anywhere), fc.constantFrom('Tab', 'Enter'))
    .map(([what, key]): Action => ({ does: 'type', ...what, key }))
  const retyped = typing(['', ...complex]).map((what): Action => ({ does: 'retype in the editor', ...what }))
  const action = fc.oneof(
    { weight: 4, arbitrary: typed },
    { weight: 3, arbitrary: retyped },
    { weight: 3, arbitrary: fc.nat(200).map((option): Action => ({ does: 'choose', option })) },
    { weight: 1, arbitrary: fc.constantFrom<Action>({ does: 'undo' }, { does: 'reload' }) },
  )
  return fc.record({
    step: fc.constant(step.id),
    actions: fc.array(action, { minLength: 1, maxLength, size: 'max' }),
  })
}

/** A way through some of the steps, in any order. */
export const walks = (visits: number, actions: number): fc.Arbitrary<readonly Visit[]> =>
  fc.array(fc.oneof(...steps.map((step) => visitOf(step, actions))), { minLength: visits, maxLength: visits })
