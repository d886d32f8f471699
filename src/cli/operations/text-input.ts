import { decodeFile } from '../../core/index.ts'
import type { NamedText } from '../command.ts'

/**
 * Wraps a text as the input of an operation. It is decoded like a file, so binary data is rejected in the
 * same way.
 */
export function createTextInput(name: string, text: string): NamedText {
  const decodedFile = decodeFile(new TextEncoder().encode(text))
  // A file without an encoding stands for binary data.
  if (!decodedFile) return { name, text: '', encoding: null }
  return { name, ...decodedFile }
}
