// The entry point for finding the origins of a rendered manifest, which are the settings that produce its
// lines. Tracing renders the chart with each setting changed, and records what differs; the origins of a
// field are then looked up in these traces.

export { formatYamlWithOrigins } from './origin-comments.ts'
export { type ManifestWithOrigins, createTraceFinder, attachOrigins } from './origins.ts'
export { listYamlLinePaths } from './yaml-line-paths.ts'
export {
  tracingLimits,
  type SettingTrace,
  type TraceInput,
  streamTraceProgress,
  type TraceProgress,
  traceSettings,
} from './trace.ts'
