export { type ExplainedManifest, explainedYaml, originFinder, pathsOfLines, withOrigins } from './origins.ts'
export {
  originLimits,
  type SettingTrace,
  type TraceInput,
  traceInSteps,
  type TraceProgress,
  traceSettings,
} from './trace.ts'
