// A document's editable wording is plain text with placeholders such as {ชื่อ} (name). The text is never run as a
// template, and inserted values are not scanned for further placeholders.
import type {Message} from '#lib'
import type {DocumentBlock, DocumentBody} from '../body.ts'

/**
 * The value of a placeholder: either a phrase within a sentence, or blocks such as a table, whose placeholder needs a
 * line of its own.
 */
export type PlaceholderValue = string | readonly DocumentBlock[]

/** What a module provides so that the office can reword one document. */
export type Wording = {
  /**
   * The document type. An office's custom wording applies to all documents of a type, so they must all supply the same
   * placeholders.
   */
  kind: string
  /** The unit that writes the document. Each unit has its own default wording. */
  unitId: string
  /**
   * The default text shipped with Mukda, with placeholders for all case details. Each line is a paragraph, or a heading
   * if it begins with '# '.
   */
  shipped: string
  /**
   * The values of the mandatory placeholders, by placeholder name. Custom wording must contain all of these
   * placeholders, even those whose value is empty for this document.
   */
  required: Readonly<Record<string, PlaceholderValue>>
  /** The values of the placeholders that custom wording may omit, by placeholder name. */
  optional?: Readonly<Record<string, PlaceholderValue>>
  /**
   * Confidential amounts that authors must not type into custom wording. List here the ones that no placeholder prints,
   * each wrapped with `markRestrictedPassage`.
   */
  privateAmounts?: readonly string[]
  /** Texts that the document prints outside its body, such as its annex. Their amounts and dates count as its facts. */
  otherFacts?: readonly string[]
  /**
   * Set for documents whose editions are each submitted separately. A new draft then uses the unit's latest default
   * wording, even if an earlier edition has already been archived.
   */
  followsDefault?: boolean
}

export const maxWordingLength = 20_000

/**
 * The maximum number of placeholders in one wording. One placeholder can expand to a table with thousands of rows, so
 * unlimited repetition could produce a huge document.
 */
const maxPlaceholders = 200

const placeholder = /\{([^{}\n]*)\}/g
const headingMark = /^#\s+/

export const getPlaceholderValues = ({required, optional = {}}: Wording): Map<string, PlaceholderValue> =>
  new Map([...Object.entries(required), ...Object.entries(optional)])

const nonEmptyLines = (text: string): string[] => text.split('\n').flatMap((line) => line.trim() || [])

/** Returns the shipped wording without the indentation that it has in the source code. */
export const shippedText = ({shipped}: Pick<Wording, 'shipped'>): string => nonEmptyLines(shipped).join('\n')

const maxIndent = 3

/** Measures an indent in steps of two spaces, so that one space too many makes no further level. */
const measureIndent = (line: string): number =>
  Math.floor((/^\s*/.exec(line)?.[0] ?? '').replaceAll('\t', '    ').length / 2)

/**
 * Removes empty lines, and writes each level of indentation as one tab. The least indented lines are ordinary
 * paragraphs.
 */
export function normaliseWording(text: string): string {
  const lines = text.split(/\r\n?|\n/).filter((line) => line.trim())
  const widths = [...new Set(lines.map(measureIndent))].sort((one, other) => one - other)
  const tabs = (line: string) => '\t'.repeat(Math.min(maxIndent, widths.indexOf(measureIndent(line))))
  return lines.map((line) => tabs(line) + line.trim().replace(/\t+/g, ' ')).join('\n')
}

const listPlaceholders = (text: string): string[] => [...text.matchAll(placeholder)].map(([, name = '']) => name)

/**
 * Validates the custom wording of a document. Returns every problem found, such as an unknown placeholder or a missing
 * required one.
 */
export function validateWording(text: string, wording: Wording): Message[] {
  const facts = getPlaceholderValues(wording)
  const used = listPlaceholders(text)
  if (used.length > maxPlaceholders) return [{key: 'wording.problem.tooMany', values: {max: maxPlaceholders}}]
  const lines = nonEmptyLines(text)
  const isMisplaced = (name: string) =>
    Array.isArray(facts.get(name)) && (!lines.includes(`{${name}}`) || used.indexOf(name) !== used.lastIndexOf(name))
  const problem = (key: string, names: string[]): Message[] =>
    names.length === 0 ? [] : [{key, values: {names: [...new Set(names)].map((name) => `{${name}}`).join(' ')}}]
  const unknown = used.filter((name) => !facts.has(name))
  const missing = Object.keys(wording.required).filter((name) => !used.includes(name))
  return [
    ...problem('wording.problem.unknown', unknown),
    ...problem('wording.problem.missing', missing),
    ...problem('wording.problem.ownLine', used.filter(isMisplaced)),
    ...(/[{}]/.test(text.replace(placeholder, '')) ? [{key: 'wording.problem.bracket'}] : []),
  ]
}

/**
 * Replaces the placeholders in one line with their text values. If a value is empty, the spaces on either side of it
 * are reduced to one.
 */
const fillLine = (line: string, facts: Map<string, PlaceholderValue>): string =>
  line
    .replace(/ \{([^{}]*)\}(?= |$)/g, (whole, name: string) => (facts.get(name) === '' ? '' : whole))
    .replace(placeholder, (_, name: string) => String(facts.get(name)))
    .trim()

/**
 * Builds a document's body by filling in the placeholders of a validated wording. A line that consists only of
 * placeholders with empty values is omitted.
 */
export function fillWordingPlaceholders(text: string, wording: Wording): DocumentBody {
  const facts = getPlaceholderValues(wording)
  const parts = text.split('\n').flatMap((indented): (string | DocumentBlock)[] => {
    const line = indented.trim()
    const indent = indented.search(/[^\t]/)
    const fact = facts.get(listPlaceholders(line)[0] ?? '')
    if (typeof fact === 'object') return [...fact]
    const filled = fillLine(line.replace(headingMark, ''), facts)
    if (filled === '') return []
    if (headingMark.test(line)) return [{kind: 'heading', text: filled}]
    return [indent > 0 ? {kind: 'text', text: filled, indent} : filled]
  })
  const opening = typeof parts[0] === 'string' ? String(parts.shift()) : ''
  const closing = typeof parts.at(-1) === 'string' ? String(parts.pop()) : ''
  const blocks = parts.map((part): DocumentBlock => (typeof part === 'string' ? {kind: 'text', text: part} : part))
  return {opening, blocks, closing}
}

/**
 * Builds a document's body from Mukda's standard wording. The wording definition is returned with it, so that the
 * office can edit the text.
 * @throws Error if the placeholders in the standard text do not match the supplied values
 */
export function buildBodyFromStandardWording(wording: Wording): {document: DocumentBody; wording: Wording} {
  const [problem] = validateWording(wording.shipped, wording)
  if (problem) throw new Error(`The shipped wording of ${wording.kind} is invalid: ${JSON.stringify(problem)}`)
  return {document: fillWordingPlaceholders(shippedText(wording), wording), wording}
}
