import type { Plugin, Rolldown } from 'vite'

/**
 * The chunks that load right after the first paint. Each takes the modules that it matches, and their
 * imports, unless an earlier one has them, so it depends only on earlier ones. The page evaluates each in a
 * task of its own: they are cut to take a slow phone about 50 ms.
 */
const form = {
  'screen-imports':
    /src\/app\/(shell\/(screen-imports|Dialogs|StatusAnnouncer)|base\/(components\/scroll-anchor|loading\/load-team-rules))\.tsx?$/,
  values:
    /\/js-yaml\/|src\/core\/(text\/values\/(?!pattern-tree|walk-setting-keys)|revise-text\.|cluster\/footprint\/|text\/go\/(read-yaml|encodings)\.|cluster\/topology\/(workloads|host-manifests)\.)/,
  facts:
    /src\/(core\/\w+\/(formats\/quantity|values\/pattern-tree|catalog\/schema-patterns|facts\/(pro-features|restricted-contexts|storage-classes)|generators\/disruption-budget|engine\/questions|assumptions\/node-plan)|app\/base\/(routing\/open-field|loading\/site-charts)|ui\/keep-indentation)\.ts$/,
  'first-steps': /src\/wizard\/steps\/(distro|backing-store|high-availability|scheduling)\/step\.ts$/,
  steps: /src\/wizard\/steps\/field-index\.ts$/,
  choices: /src\/wizard\/actions\/perform\.ts$/,
  inputs: /src\/app\/base\/form\/(connect|field|form|text-fields|use-field)\.ts$/,
  form: /src\/app\/(form\/StepPage|start\/StartStepFindings)\.tsx$/,
  output: /src\/app\/(output\/ValuesPane|import\/(DropHint|take-files))\.tsx?$/,
}
const rules = {
  templates: /src\/core\/chart\/render\/templates\/index\.ts$/,
  objects: /src\/core\/checks\/(kubernetes\/validate|startup-validation\/index)\.ts$/,
  // The search and the import need this table too, and must not wait for the rules.
  'old-keys': /src\/core\/chart\/legacy\//,
  // Four parts of about the same size, by the first letter of the topic's folder.
  'rules-a': /src\/core\/checks\/rules\/[a-d][\w-]*\//,
  'rules-e': /src\/core\/checks\/rules\/[e-l][\w-]*\//,
  'rules-m': /src\/core\/checks\/rules\/[m-r][\w-]*\//,
  'rules-s': /src\/core\/checks\/rules\/[s-z][\w-]*\//,
  engine: /src\/core\/(derive|warm-up|chart\/load-version)\.ts$/,
  picture: /src\/app\/(diagram\/Diagram|shell\/StepStatus|base\/state\/apply-chart-list)\.tsx?$/,
}

const chunks = { ...form, ...rules }

export const lateGroups = Object.entries(chunks).map(([name, test]) => ({ name, test }))

/**
 * Chromium compiles a file with this comment in the background, instead of each function on the main thread
 * at its first call.
 */
export const compileHint = ({ name }: Rolldown.RenderedChunk): string =>
  name in chunks ? '//# allFunctionsCalledOnLoad' : ''

/** Writes their files into the page, in this order, for `first-paint.ts`. */
export const listLateChunks: Plugin = {
  name: 'list-late-chunks',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler(_html, { bundle = {} }) {
      const built = Object.values(bundle).filter((part) => part.type === 'chunk')
      const fileOf = ([name, test]: [string, RegExp]): string => {
        const chunk = built.find((part) => part.name === name && part.moduleIds.some((id) => test.test(id)))
        if (!chunk) throw new Error(`The chunk ${name} is empty`)
        return chunk.fileName
      }
      return Object.entries({ form, rules }).map(([part, own]) => ({
        tag: 'meta',
        attrs: { name: `${part}-chunks`, content: Object.entries(own).map(fileOf).join(' ') },
        injectTo: 'head',
      }))
    },
  },
}
