import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js'
import * as z from 'zod'
import { version } from '../../../package.json'
import type { Io } from '../command.ts'
import { allowedChoices } from '../options/common.ts'
import { LineTransport } from './line-transport.ts'
import { diagnoseTool, explainTool, lintTool, planTool, renderTool, whatifTool, initTool } from './tools.ts'
import { initOptions, startingPointNames } from '../init/options.ts'

// The MCP server, through which AI assistants call our commands. This file declares the tools; `tools.ts`
// implements them.

const maxValuesCharacters = 1024 ** 2
const maxPastedCharacters = 20 * 1024 ** 2

const valuesSchema = z
  .string()
  .max(maxValuesCharacters)
  .describe('The text of a values file (vcluster.yaml), HelmRelease or Argo CD Application')
const releaseFields = {
  chart: z
    .string()
    .optional()
    .describe('vCluster chart version, such as 0.38. Default: from the file, else the newest one'),
  name: z.string().optional().describe('Release name'),
  namespace: z.string().optional().describe('Namespace of the release'),
  kubeVersion: z.string().optional().describe('Kubernetes version of the host cluster, such as 1.35'),
}
const hostFields = {
  purpose: z.enum(allowedChoices.purpose).optional().describe('Decides how strict the warnings are'),
  platform: z.enum(allowedChoices.platform).optional().describe('Where the host cluster runs'),
  nodes: z.int().min(0).optional().describe('Nodes of the host cluster that can run the control plane'),
  zones: z.int().min(0).optional().describe('Availability zones of these nodes'),
}

const readOnlyAnnotations = { readOnlyHint: true, openWorldHint: false }

/** Creates the server. Each tool answers like the command of the same name. */
function createServer(): McpServer {
  const server = new McpServer({ name: 'vcluster-wizard', version })
  server.registerTool(
    'lint',
    {
      title: 'Check vCluster values',
      description:
        'Finds settings that do not exist, values that Helm, Kubernetes or vCluster will reject, and risky settings, with their lines, reasons and fixes. Use it after each change of a vcluster.yaml.',
      inputSchema: {
        values: valuesSchema,
        ...releaseFields,
        ...hostFields,
        upgrade: z.boolean().optional().describe('The release exists already'),
      },
      annotations: readOnlyAnnotations,
    },
    lintTool,
  )
  server.registerTool(
    'render',
    {
      title: 'Render the Kubernetes objects',
      description:
        'Lists the Kubernetes objects that Helm would create from these values, or shows one of them exactly as Helm renders it.',
      inputSchema: {
        values: valuesSchema,
        ...releaseFields,
        object: z
          .string()
          .optional()
          .describe('The object to show: StatefulSet/my-vcluster. Without it, all are listed'),
      },
      annotations: readOnlyAnnotations,
    },
    renderTool,
  )
  server.registerTool(
    'plan',
    {
      title: 'Plan a change of a running vCluster',
      description:
        'Says what a change or upgrade does to a running virtual cluster, what it would break, and the commands to apply it safely.',
      inputSchema: {
        from: valuesSchema.describe(
          'The values that run now, or their HelmRelease, Application or Helm command',
        ),
        to: valuesSchema.describe('The new values, in any of these forms'),
        fromChart: z
          .string()
          .optional()
          .describe('The chart version that runs now. Without it, the plan has to assume one'),
        ...releaseFields,
      },
      annotations: readOnlyAnnotations,
    },
    planTool,
  )
  server.registerTool(
    'whatif',
    {
      title: 'Simulate a failure',
      description: 'Says what still works after nodes or zones fail, for how long, and what to do.',
      inputSchema: {
        values: valuesSchema,
        ...releaseFields,
        ...hostFields,
        nodeOff: z.array(z.string()).optional().describe('Nodes that fail: ["1"]'),
        zoneOff: z.array(z.string()).optional().describe('Zones that fail: ["a"]'),
      },
      annotations: readOnlyAnnotations,
    },
    whatifTool,
  )
  server.registerTool(
    'diagnose',
    {
      title: 'Explain an error',
      description:
        'Finds the cause of an error in pasted pods, events, logs, or output of Helm, Flux, Argo CD, kubectl or vcluster, with steps that keep the data.',
      inputSchema: {
        text: z.string().max(maxPastedCharacters).describe('The pasted text'),
        values: valuesSchema.optional(),
      },
      annotations: readOnlyAnnotations,
    },
    diagnoseTool,
  )
  server.registerTool(
    'explain',
    {
      title: 'Explain a rule or a setting',
      description:
        'Explains a finding of lint by the ID of its rule, or a setting by its path: type, default, versions and licence. For a question, lists the settings that answer it.',
      inputSchema: {
        rule: z.string().optional().describe('etcd-replicas-even'),
        query: z
          .string()
          .optional()
          .describe('In place of a rule: a path such as sync.toHost.ingresses, or a question'),
        chart: z.string().optional().describe('vCluster chart version of the settings, such as 0.38'),
      },
      annotations: readOnlyAnnotations,
    },
    explainTool,
  )
  server.registerTool(
    'init',
    {
      title: 'Create vCluster values',
      description:
        'Creates a vcluster.yaml for a new virtual cluster. The first item of the answer is the file. A second one lists any errors, warnings and values to fill in.',
      inputSchema: {
        startingPoint: z
          .enum(startingPointNames)
          .optional()
          .describe('Default: highly-available, and small on kind'),
        platform: hostFields.platform,
        name: releaseFields.name,
        namespace: releaseFields.namespace,
        chart: z.string().optional().describe('vCluster chart version, such as 0.38'),
        store: z.enum(initOptions.store.choices).optional().describe('Backing store'),
        failures: z.enum(initOptions.failures.choices).optional().describe('Nodes that may fail'),
        pods: z.number().int().optional().describe('Pods of tenants to estimate the memory for, up to 5000'),
        storageClass: z.string().optional().describe('Storage class of the data volumes'),
        set: z
          .array(z.string().max(maxValuesCharacters))
          .optional()
          .describe('Single values, as in Helm: ["telemetry.enabled=false"]'),
      },
      annotations: readOnlyAnnotations,
    },
    initTool,
  )
  return server
}

/** Serves one assistant until it closes the connection. */
export async function serveAssistant(io: Io): Promise<void> {
  const transport = new LineTransport(io)
  await createServer().connect(transport)
  await transport.listen()
}
