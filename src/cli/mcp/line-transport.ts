import { deserializeMessage, serializeMessage } from '@modelcontextprotocol/sdk/shared/stdio.js'
import type { Transport } from '@modelcontextprotocol/sdk/shared/transport.js'
import { ErrorCode, type JSONRPCMessage } from '@modelcontextprotocol/sdk/types.js'
import type { Io } from '../command.ts'

// The connection of the MCP server: JSON-RPC over standard input and output.

/**
 * The server accepts texts of up to 20 MiB. A message may be longer than that, because JSON escapes the text.
 */
const defaultMaxCharacters = 64 * 1024 ** 2

/** Of a message that is too long, this many characters are kept at each end, to find its ID for the error. */
const edgeCharacters = 512

const scalarPattern = String.raw`(?:-?\d+|"[^"\\]*")`
const fieldPattern = String.raw`\s*"\w+"\s*:\s*${scalarPattern}\s*`
const idFieldPattern = String.raw`\s*"id"\s*:\s*(${scalarPattern})\s*`
/** Matches `{"jsonrpc": "2.0", "id": 7,` and captures the ID. */
const idAtStartPattern = new RegExp(String.raw`^\s*\{(?:${fieldPattern},)*${idFieldPattern},`)
/** Matches `, "id": 7}` and captures the ID. */
const idAtEndPattern = new RegExp(String.raw`,${idFieldPattern}(?:,${fieldPattern})*\}\s*$`)

/**
 * Finds the ID of a request in its first or last characters. It stands either before or after the parameters.
 */
function findRequestId(lineStart: string, lineEnd: string): string | number | undefined {
  const idJson = idAtStartPattern.exec(lineStart)?.[1] ?? idAtEndPattern.exec(lineEnd)?.[1]
  if (idJson === undefined) return undefined
  return idJson.startsWith('"') ? idJson.slice(1, -1) : Number(idJson)
}

/**
 * One message per line. The SDK's transport closes the connection after a long message; this one answers with
 * an error and continues.
 */
export class LineTransport implements Transport {
  onmessage?: (message: JSONRPCMessage) => void
  onerror?: (error: Error) => void
  onclose?: () => void

  readonly #io: Pick<Io, 'stdin' | 'out'>
  readonly #maxCharacters: number
  /** The current line; only its end if it is too long. */
  #line = ''
  /** Null unless the current line is too long. */
  #oversizedLineStart: string | null = null

  constructor(io: Pick<Io, 'stdin' | 'out'>, maxCharacters = defaultMaxCharacters) {
    this.#io = io
    this.#maxCharacters = maxCharacters
  }

  start(): Promise<void> {
    return Promise.resolve()
  }

  send(message: JSONRPCMessage): Promise<void> {
    return this.#io.out(serializeMessage(message))
  }

  close(): Promise<void> {
    this.onclose?.()
    return Promise.resolve()
  }

  /** Reads messages until the input ends. Requests that are still running are answered afterwards. */
  async listen(): Promise<void> {
    const decoder = new TextDecoder()
    for await (const chunk of this.#io.stdin) {
      const [restOfLine = '', ...newLines] = decoder.decode(chunk, { stream: true }).split('\n')
      this.#append(restOfLine)
      for (const text of newLines) {
        await this.#endLine()
        this.#append(text)
      }
    }
    await this.#endLine()
  }

  #append(text: string): void {
    this.#line += text
    if (this.#line.length <= this.#maxCharacters) return
    this.#oversizedLineStart ??= this.#line.slice(0, edgeCharacters)
    this.#line = this.#line.slice(-edgeCharacters)
  }

  async #endLine(): Promise<void> {
    const line = this.#line
    const oversizedLineStart = this.#oversizedLineStart
    this.#oversizedLineStart = null
    this.#line = ''
    if (oversizedLineStart !== null) {
      await this.#rejectOversizedRequest(findRequestId(oversizedLineStart, line.slice(-edgeCharacters)))
    } else if (line !== '') {
      this.#receive(line)
    }
  }

  #receive(line: string): void {
    try {
      this.onmessage?.(deserializeMessage(line))
    } catch (error) {
      this.onerror?.(error instanceof Error ? error : new Error(String(error)))
    }
  }

  #rejectOversizedRequest(id: string | number | undefined): Promise<void> {
    const message = `The request has more than ${this.#maxCharacters} characters. Send a shorter text.`
    const error = { code: ErrorCode.InvalidRequest, message }
    return this.send({ jsonrpc: '2.0', ...(id !== undefined && { id }), error })
  }
}
