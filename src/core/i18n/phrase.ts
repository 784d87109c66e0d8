// Compiles a translation that has placeholders, such as `{{name}}` or `{{count, number}}`, into a reusable function.
// i18next would parse the text again on every call, which makes the list of officials at least 15 % slower.
export type MessageFormatters = Record<string, (value: unknown) => string>
export type CompiledMessage = (values: Record<string, string | number>) => string

const placeholderPattern = /\{\{\s*([\w.]+)\s*(?:,\s*(\w+)\s*)?\}\}/

/**
 * Compiles a message into a function that fills in its values. Returns null if the message needs more than simple
 * placeholders, such as a reference to another message.
 */
export function compileMessage(
  text: string,
  formats: MessageFormatters,
  missing: (name: string) => string,
): CompiledMessage | null {
  const pieces = text.split(new RegExp(placeholderPattern, 'g'))
  const literals = pieces.filter((_, at) => at % 3 === 0)
  if (literals.some((word) => word.includes('{{') || word.includes('$t('))) return null
  const named = literals.slice(1).map((_, at) => ({name: pieces[at * 3 + 1] ?? '', format: pieces[at * 3 + 2]}))
  if (named.some(({format}) => format !== undefined && !Object.hasOwn(formats, format))) return null
  return (values) => {
    let text = literals[0] ?? ''
    for (const [at, {name, format}] of named.entries()) {
      const value = values[name]
      const shown = value === undefined ? missing(name) : format ? formats[format]?.(value) : String(value)
      text += shown + (literals[at + 1] ?? '')
    }
    return text
  }
}
