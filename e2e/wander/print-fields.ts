import { steps } from '../../src/wizard/steps/index.ts'
import { anchorOf, fieldsOf, pages } from '../../src/wizard/steps/pages.ts'

// A program of its own, because Playwright cannot load the JSON modules that the step tables import.
const tables = pages.map((step) => ({
  id: step.id,
  title: steps.find(({ id }) => id === step.id)?.title,
  fields: fieldsOf(step).map((entry) => ({ ...entry, anchor: anchorOf(entry) })),
}))
process.stdout.write(JSON.stringify(tables))
