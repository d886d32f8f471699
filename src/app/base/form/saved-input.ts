import * as z from 'zod/mini'
import type { Json } from '../../../core/index.ts'

// The format in which a browser tab saves the invalid input of a field, so that it survives a reload. Tabs of
// earlier releases have the same format, so its keys cannot change.

export const savedInputSchema = z.object({
  /** What the user typed: a text, or rows of cells. */
  content: z.union([z.string(), z.array(z.looseObject({ cells: z.array(z.string()) }))]),
  /** The value that the config had at the time, and kept because the input was invalid. */
  value: z.optional(z.custom<Json>()),
  /** Reminds the user of the invalid input: the error `message`, and the title and place of the field. */
  reminder: z.object({
    title: z.string(),
    message: z.string(),
    suggestion: z.optional(z.string()),
    step: z.string(),
    path: z.optional(z.array(z.string())),
  }),
})

export type SavedInput = z.infer<typeof savedInputSchema>
