import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { getValidator } from '../catalog/schema-validator.ts'
import { type HelmRejection, findControlCharacterRejection } from '../catalog/validate.ts'
import type { ParsedChart } from './chart.ts'
import { explainSchemaErrors } from '../catalog/explain-schema-errors.ts'

// Validates the effective values of a chart package as Helm does: the chart's schema applies to all of them,
// and the schema of each subchart to that subchart's section.

export function validateWithSubcharts(chart: ParsedChart, values: JsonObject): HelmRejection[] {
  const controlCharacterRejection = findControlCharacterRejection(values)
  if (controlCharacterRejection) return [controlCharacterRejection]
  return validateSection(chart, values, [])
}

/**
 * Validates the values of one chart, which are at `sectionPath` in the whole values, and of its subcharts.
 */
function validateSection(chart: ParsedChart, values: JsonObject, sectionPath: Path): HelmRejection[] {
  const chartRejections = chart.schema ? validateAgainstSchema(chart.schema, values, sectionPath) : []
  const subchartRejections = chart.subcharts.flatMap((subchart) => {
    const subchartValues = values[subchart.name]
    if (!isObject(subchartValues)) return []
    return validateSection(subchart, subchartValues, [...sectionPath, subchart.name])
  })
  return [...chartRejections, ...subchartRejections]
}

function validateAgainstSchema(schema: JsonObject, values: JsonObject, sectionPath: Path): HelmRejection[] {
  const allViolations = getValidator(schema).validate(values)
  return explainSchemaErrors(schema, values, allViolations).map((rejection) => ({
    ...rejection,
    path: [...sectionPath, ...(rejection.path ?? [])],
  }))
}
