import { decodeFile } from '../../core/index.ts'
import type { NamedText } from '../read-input.ts'

/**
 * Wraps a text as the input of an operation. It is decoded like a file, so binary data is rejected in the
 * same way.
 */
export const createTextInput = (name: string, text: string): NamedText => ({
  name,
  ...(decodeFile(new TextEncoder().encode(text)) ?? { text: '', encoding: null }),
})
