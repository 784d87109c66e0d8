// Reads JSON that Mukda itself has stored, such as a column, a job's result or the content of a signed document.
// JSON that comes from a request or an uploaded file is validated by the code that receives it.
import type {input, ZodType} from 'zod'

declare const contentType: unique symbol

/** A string that holds a `T` as JSON. Declare a column with this type, and `readJson` returns a `T` for the column. */
export type Json<T> = string & {readonly [contentType]?: T}

/** Parses stored JSON. A plain `string` gives `unknown`, unless the caller names the type. Null stays null. */
export function readJson<T>(json: Json<T>): NoInfer<T>
export function readJson<T>(json: Json<T> | null | undefined): NoInfer<T> | null
export function readJson(json: string | null | undefined): unknown {
  return JSON.parse(json ?? 'null')
}

/**
 * Creates the reader of one kind of signed or frozen content. Such content is never migrated, so its schema must
 * accept what every released version has written.
 *
 * The reader returns the content exactly as it was stored, including unknown fields, because signatures and comparisons
 * depend on it. Content that does not match the schema throws in tests. In production the first mismatch is reported as
 * a process warning and the content is still returned, so that a schema can never lock an office out of a document.
 */
export function createImmutableJsonReader<T>(name: string, schema: ZodType<T, T>): (json: string) => T {
  let hasWarned = false
  return (json) => {
    const content = readJson<T>(json)
    const {error} = schema.safeParse(content)
    if (!error) return content
    // The message names only the fields, because their values may be secret.
    const fields = error.issues.map(({path}) => path.join('.') || '(root)')
    const message = `The stored ${name} does not match its schema at ${fields.slice(0, 5).join(', ')}`
    if (process.env.NODE_ENV === 'test') throw new Error(message)
    if (!hasWarned) process.emitWarning(message)
    hasWarned = true
    return content
  }
}

/**
 * A compile-time check that the Zod schema accepts every value of the type `Written`. The result is `Written`
 * unchanged. Use it when the type of stored JSON cannot be derived from its schema, as with a snapshot of a table row.
 */
export type AssertSchemaAccepts<Schema extends ZodType, Written extends input<Schema>> = Written
