import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { connectToLab } from '../../drills/simulator/client.ts'
import { startInSandbox } from '../kubelet/container.ts'
import { messageOf } from '../programs.ts'
import { copy } from './copy.ts'
import { forwardPorts } from './port-forward.ts'
import type { ShimSettings } from './shim.ts'
import { type Call, findContainer, findPod, findSandbox } from './target.ts'

// The commands of kubectl that need a kubelet. An option that is not listed is an error, so that none is
// ignored by accident.

const options = {
  namespace: { type: 'string', short: 'n', default: 'default' },
  container: { type: 'string', short: 'c' },
  stdin: { type: 'boolean', short: 'i' },
  address: { type: 'string', default: 'localhost' },
  previous: { type: 'boolean', short: 'p' },
  tail: { type: 'string' },
  'all-containers': { type: 'boolean' },
  'ignore-errors': { type: 'boolean' },
  // These change nothing here.
  context: { type: 'string' },
  quiet: { type: 'boolean', short: 'q' },
  retries: { type: 'string' },
  'no-preserve': { type: 'boolean' },
  'pod-running-timeout': { type: 'string' },
  'request-timeout': { type: 'string' },
} as const

async function exec(call: Call, [target = '', ...command]: readonly string[], hasInput = false) {
  const sandbox = await findSandbox(call, target)
  const status = await startInSandbox(sandbox, command, [hasInput ? 0 : 'ignore', 1, 2]).ended
  if (status !== 0) console.error(`command terminated with exit code ${status}`)
  process.exitCode = status
}

async function printLog(call: Call, target: string, isPrevious = false, tail = 'Infinity') {
  const { name, log, previousLog } = findContainer(call, await findPod(call, target))
  const file = isPrevious ? previousLog : log
  if (!existsSync(file)) throw new Error(`container "${name}" has no log yet`)
  const lines = readFileSync(file, 'utf8').split(/(?<=\n)/)
  process.stdout.write(lines.slice(-Number(tail)).join(''))
}

async function printAllLogs(call: Call, target: string, ignoresErrors = false) {
  const { spec } = await findPod(call, target)
  for (const { name } of [...(spec.initContainers ?? []), ...spec.containers]) {
    await printLog({ ...call, container: name }, target).catch((error: unknown) => {
      if (!ignoresErrors) throw error
      console.log(`error: ${messageOf(error)}`)
    })
  }
}

function main(): Promise<void> {
  const settings = readFileSync(join(process.env['SHIM_FOLDER'] ?? '', 'settings.json'), 'utf8')
  const { lab, kubeletFolder } = JSON.parse(settings) as ShimSettings
  const { values, positionals } = parseArgs({ options, allowPositionals: true })
  const { namespace, container } = values
  const call = { client: connectToLab(lab), kubeletFolder, namespace, container }
  const [verb, ...words] = positionals
  const [first = '', second = ''] = words
  if (verb === 'exec') return exec(call, words, values.stdin)
  if (verb === 'cp') return copy(call, first, second)
  if (verb === 'port-forward') return forwardPorts(call, words, values.address)
  if (verb === 'logs' && values['all-containers']) return printAllLogs(call, first, values['ignore-errors'])
  if (verb === 'logs') return printLog(call, first, values.previous, values.tail)
  throw new Error(`the rehearsal does not play kubectl ${verb}`)
}

// Without a handler, a signal would skip the exit event, and leave the process of `exec` running.
process.on('SIGTERM', () => process.exit(143))
try {
  await main()
} catch (error) {
  console.error(`error: ${messageOf(error)}`)
  process.exit(1)
}
