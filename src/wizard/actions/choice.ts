import { type Catalog, type Config, type Manifest, partialView, type Patch } from '../../core/index.ts'
import type { ChoiceInput } from '../form/step.ts'

/** What a choice needs to know about charts. */
export interface Charts {
  readonly catalogOf: (chart: string) => Catalog
  /** Empty if the values cannot be rendered, or the templates are not loaded yet. */
  readonly manifestsOf: (config: Config) => readonly Manifest[]
}

/** The input of a choice. Its view has only the values, because a click cannot wait for the templates and rules. */
export function inputOf(config: Config, { catalogOf }: Charts): ChoiceInput {
  const catalog = catalogOf(config.chart)
  return { config, catalog, view: partialView(config, catalog) }
}

/** A control that rewrites settings. Writing an answer needs no care for the way back: `choose` sets aside what that would lose. */
export interface FormChoice {
  /** Drafts store it with the answers, so both keep their names. */
  readonly id: string
  /** Null if no answer leads back to these values. */
  readonly read: (input: ChoiceInput) => string | null
  readonly write: (input: ChoiceInput, answer: string, charts: Charts) => Patch
}
