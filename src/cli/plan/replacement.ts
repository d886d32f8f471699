import { replacedEffect, type Side } from '../../core/cluster/changes/index.ts'
import type { Support } from '../../core/index.ts'
import { markdownText, tableRow } from '../../core/operate/runbook/runbook.ts'
import {
  type Identity,
  type IdentityChange,
  identityChanges,
  releaseIdentityOf,
  identityTitles,
  isLiveText,
  replacementTexts,
} from '../../core/operate/upgrades/index.ts'
import { escapedJson, logText, oneLine } from '../print.ts'
import { effectJson } from './batch.ts'
import type { PlanOptions } from './options.ts'
import type { planFormats } from './options.ts'
import type { Assumed, PlanSide } from './sides.ts'

const identityIn = (side: PlanSide): Identity =>
  releaseIdentityOf(
    side,
    side.sources.map(({ text }) => text),
  )

/**
 * How the identities in the files differ. Compared with what runs, a file may get its name or namespace from an overlay, which the options
 * then state.
 */
export const changedIdentity = (
  given: PlanOptions,
  running: PlanSide,
  wanted: PlanSide,
): readonly IdentityChange[] =>
  identityChanges(identityIn(running), {
    ...identityIn(wanted),
    ...(isLiveText(running) && {
      name: given.name ?? wanted.release.name,
      namespace: given.namespace ?? wanted.release.namespace,
    }),
  })

const shown = (value: string | null): string => value ?? 'not set'

export const identityLine = ({ field, before, after }: IdentityChange): string =>
  `${identityTitles[field]()}: ${shown(before)} -> ${shown(after)}`

export const keepIdentity = (changes: readonly IdentityChange[]): string =>
  `Keep the old identity (${changes.map(({ field, before }) => `${identityTitles[field]()}: ${shown(before)}`).join(', ')})`

interface Replacement {
  readonly name: string
  readonly tool: Identity['tool']
  readonly identity: readonly IdentityChange[]
  readonly from: Side
  /** The new chart version. */
  readonly to: string
  readonly support: Support | null
  readonly missing: readonly string[]
  readonly assumed: readonly Assumed[]
}

const advice = [
  'Then run plan again to see what the other changes do.',
  'If you need the new identity, install a second virtual cluster with another name, migrate the workloads, then remove this one.',
]

/** Reports a change of identity, which has no upgrade steps. The JSON has the fields of any other plan. */
export function replacementReport(format: (typeof planFormats)[number], change: Replacement): string {
  const { tool, from, ...known } = change
  const { name, identity, missing } = known
  const says = replacementTexts(tool, identity, from)
  const title = `${name}: This is a removal and a new installation, not an upgrade`
  const keep = keepIdentity(identity)
  if (format === 'json') {
    const told = {
      ...known,
      from: from.catalog.chartVersion,
      effects: [effectJson(replacedEffect)],
      changes: identity.map((one) => ({
        group: 'take-back',
        path: null,
        before: shown(one.before),
        after: shown(one.after),
        says: [identityLine(one), ...says],
      })),
      warnings: [],
      hangsOnHost: false,
      conditions: [],
      plan: [{ id: 'keep-identity', title: keep, commands: [], edits: [] }],
    }
    return `${escapedJson(told, 2)}\n`
  }
  const sentences = [says.join(' '), ...missing, `${keep}. ${advice.join(' ')}`]
  const rows = identity.map(({ field, before, after }) =>
    tableRow([identityTitles[field](), shown(before), shown(after)]),
  )
  const parts =
    format === 'markdown'
      ? [
          `### ${markdownText(title)}`,
          ['| | Current | New |', '|---|---|---|', ...rows].join('\n'),
          ...sentences.map((text) => markdownText(text)),
        ]
      : [
          oneLine(title),
          identity.map((one) => `  ${oneLine(identityLine(one))}`).join('\n'),
          ...sentences.map((text) => oneLine(text)),
        ]
  return logText(`${parts.join('\n\n')}\n`)
}
