// This import configures zod for the content security policy of the page.
import '../loading/zod-config.ts'
import type { FieldErrors, FieldValues, Resolver } from 'react-hook-form'
import type * as z from 'zod/mini'

/**
 * Adapts the zod schema of a flat object to react-hook-form, so that `useForm` validates with it and submits
 * its output.
 */
export const createSchemaResolver =
  <Input extends FieldValues, Output>(
    schema: z.ZodMiniType<Output, Input>,
  ): Resolver<Input, unknown, Output> =>
  (values) => {
    const result = schema.safeParse(values)
    if (result.success) return { values: result.data, errors: {} }
    const errors = result.error.issues.map(({ path, code, message }) => [path[0], { type: code, message }])
    return { values: {}, errors: Object.fromEntries(errors) as FieldErrors<Input> }
  }
