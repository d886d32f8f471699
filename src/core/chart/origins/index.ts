export { type ExplainedManifest, explainedYaml, originFinder, pathsOfLines, withOrigins } from './origins.ts'
export { originLimits, type SettingTrace, traceSettings } from './trace.ts'
