import { wizardStepOutlines } from '../../src/wizard/steps/index.ts'
import { getEntryElementId, listStepFields, valueEditingSteps } from '../../src/wizard/steps/field-index.ts'

// A program of its own, because Playwright cannot load the JSON modules that the step tables import.
const tables = valueEditingSteps.map((step) => ({
  id: step.id,
  title: wizardStepOutlines.find(({ id }) => id === step.id)?.title,
  fields: listStepFields(step).map((entry) => ({ ...entry, anchor: getEntryElementId(entry) })),
}))
process.stdout.write(JSON.stringify(tables))
