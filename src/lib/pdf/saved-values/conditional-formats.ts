// Detects conditional formats that depend on the date or on chance. No file saves the outcome of a conditional format,
// so LibreOffice evaluates it again, and its number format can even change a cell's text.

/** Matches a conditional format of an .xlsx or .ods file. An .ods file also has each condition as a `map` of a style. */
const conditionalFormat = /<((?:\w+:)?conditional(?:Formatting|-format))[\s>].*?<\/\1>|<\w+:map\s[^<]*/gs
/** Matches the definition of a name that a formula can use. */
const definedName = /<(?:\w+:)?(?:definedName|named-expression)\s[^<]*?\bname=["']([^"']+)([^<]*)/g
/** Matches the volatile functions, and the rules such as 'last week' that need no formula. */
const volatile = /\b(?:TODAY|NOW|RAND(?:BETWEEN|ARRAY)?(?:\.NV)?)\s*\(|\stimePeriod=|:date-is\s/i

/** Lists the words of a formula. Each byte of a letter outside ASCII is one character here. */
const listWords = (formula: string) => new Set(formula.toLowerCase().split(/[^\w.\\\x80-\xff]+/))

/** Whether a conditional format in these XML parts is volatile, directly or through defined names. */
export function hasVolatileConditionalFormat(parts: readonly string[]): boolean {
  const findAll = (pattern: RegExp) => parts.flatMap((xml) => [...xml.matchAll(pattern)])
  const definitions = Map.groupBy(findAll(definedName), ([, name = '']) => name.toLowerCase())
  const formulas = new Set(findAll(conditionalFormat).map(([source]) => source))
  for (const formula of formulas) {
    if (volatile.test(formula)) return true
    for (const word of listWords(formula))
      for (const [, , definition = ''] of definitions.get(word) ?? []) formulas.add(definition)
  }
  return false
}
