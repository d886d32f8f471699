// Origins tell which setting produces which line of the rendered manifests. `trace.ts` finds them, and
// `origins.ts` looks them up and prints them.

export {
  type ExplainedManifest,
  formatYamlWithOrigins,
  createOriginFinder,
  listYamlLinePaths,
  attachOrigins,
} from './origins.ts'
export {
  tracingLimits,
  type SettingTrace,
  type TraceInput,
  streamTraceProgress,
  type TraceProgress,
  traceSettings,
} from './trace.ts'
