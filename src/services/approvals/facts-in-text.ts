// Compares today's facts with a text that was stored without facts. Its wording may be that of any earlier release, so
// only the values are searched for in it.
import type {Message} from '#lib'
import type {DocumentBlock, DocumentBody} from './approval-request.ts'
import {describeRow, factText, nameRow, removeSpacing, type StoredFacts, type StoredRow} from './facts.ts'

export type TitledDocument = DocumentBody & {title?: string}

/** A paragraph or a row of a table. Each cell has the label or column heading under which it is printed, if any. */
type Line = {text: string; cells: {label: string; text: string}[]}

function toLine(cells: [label: string, text: string][]): Line {
  const unspaced = cells.map(([label, text]) => ({label, text: removeSpacing(text)}))
  return {text: unspaced.map(({text}) => text).join('|'), cells: unspaced}
}

function blockToLines(block: DocumentBlock): Line[] {
  if (block.kind === 'table')
    return [
      toLine(block.head.map(({text}) => ['', text])),
      ...block.rows.map((row) => toLine(row.map(({text}, at) => [block.head[at]?.text ?? '', text]))),
    ]
  if (block.kind === 'facts')
    return block.rows.map(({label, value}) =>
      toLine([
        ['', label],
        [label, value],
      ]),
    )
  if (block.kind === 'list') return block.items.map(({marker, text}) => toLine([['', `${marker} ${text}`]]))
  return [toLine([[block.kind === 'labelled' ? block.label : '', block.text]])]
}

const listLines = ({title = '', opening, blocks, attached = [], closing}: TitledDocument): Line[] => [
  ...[title, opening, closing].map((text) => toLine([['', text]])),
  ...[...blocks, ...attached].flatMap(blockToLines),
]

function subtractLines(lines: Line[], others: Line[]): Line[] {
  const known = new Set(others.map(({text}) => text))
  return lines.filter(({text}) => !known.has(text))
}

const listNumbers = (text: string): string[] => text.match(/\d+(?:[,.]\d+)*/g) ?? []
const collectNumbers = (lines: Line[]) => new Set(lines.flatMap(({text}) => listNumbers(text)))

/** Ignores cell borders, because releases have split typed text into cells in different ways. */
const joinCells = (text: string): string => text.replace(/[| ]/g, '')
const joinLines = (lines: Line[]): string => joinCells(lines.map(({text}) => text).join(''))

/**
 * The lines that only today's text has (`added`), the lines that only the stored text has (`removed`), and all of the
 * stored text with its labels.
 */
type Comparison = {added: Line[]; removed: Line[]; storedText: string; storedLabels: Set<string>}

/**
 * Whether today's text states a value that the stored text does not. A value under a label that the stored text lacks
 * is a new kind of fact, and so is a number that replaces no other number.
 */
function isMissing(value: string, {added, removed, storedText, storedLabels}: Comparison): boolean {
  const wanted = removeSpacing(value)
  const isNumber = listNumbers(wanted)[0] === wanted
  const states = (text: string) => (isNumber ? listNumbers(text).includes(wanted) : text.includes(wanted))
  const isStated = added.some(({cells}) => cells.some(({label, text}) => storedLabels.has(label) && states(text)))
  if (!isStated) return false
  if (!isNumber) return !storedText.includes(joinCells(wanted))
  const stored = collectNumbers(removed)
  return !stored.has(wanted) && !stored.isSubsetOf(collectNumbers(added))
}

function describeMissingValue(label: string, value: StoredRow['values'][string], comparison: Comparison): Message[] {
  // A coded fact is printed in Mukda's words, which may have changed.
  if (typeof value !== 'string') return []
  const missing = value.split(/[\n\t]/).filter((part) => part.trim() && isMissing(part, comparison))
  return missing.length > 0
    ? [{key: 'decision.difference.inRecords', values: {text: `${label}: ${missing.join(' ')}`}}]
    : []
}

/** Searches for the values of a row in the lines that name it, because other rows often have the same numbers. */
function findMissingInRow(table: string, row: StoredRow, comparison: Comparison): Message[] {
  const [first = ''] = Object.values(row.values)
  const name = removeSpacing(factText(first))
  const isKnown = comparison.storedText.includes(joinCells(name))
  if (!isKnown && describeMissingValue(table, first, comparison).length > 0)
    return [describeRow('decision.difference.inRecords', table, row)]
  const ofRow = (lines: Line[]) => lines.filter(({text}) => text.includes(name))
  const own = {...comparison, added: ofRow(comparison.added), removed: ofRow(comparison.removed)}
  return Object.entries(row.values)
    .slice(1)
    .flatMap(([label, value]) => describeMissingValue(`${nameRow(row)} · ${label}`, value, own))
}

/** Groups the rows of all tables by their column headings. */
const groupRows = ({blocks, attached = []}: DocumentBody) =>
  Map.groupBy(
    [...blocks, ...attached].flatMap((block) =>
      block.kind === 'table' ? block.rows.map((row) => ({head: block.head, texts: row.map(({text}) => text)})) : [],
    ),
    ({head}) => JSON.stringify(head),
  )

/** Quotes the stored rows that are gone from a table which has become shorter, and have not moved to another table. */
function findRemovedRows(stored: DocumentBody, today: DocumentBody, todayText: string): Message[] {
  const tables = groupRows(today)
  const isGone = (text: string) => !/^\d+$/.test(text) && !todayText.includes(joinCells(removeSpacing(text)))
  return [...groupRows(stored)].flatMap(([head, rows]) => {
    const now = tables.get(head)
    if (!now || now.length >= rows.length) return []
    return rows
      .filter(({texts}) => texts.some(isGone))
      .map(({texts}) => ({key: 'decision.difference.onPaper', values: {text: texts.filter(Boolean).join(' · ')}}))
  })
}

/** Lists the `facts` of today's text that the stored text does not state, and the rows that only the stored text has. */
export function compareFactsWithText(stored: TitledDocument, today: TitledDocument, facts: StoredFacts): Message[] {
  const before = listLines(stored)
  const after = listLines(today)
  const comparison = {
    added: subtractLines(after, before),
    removed: subtractLines(before, after),
    storedText: joinLines(before),
    storedLabels: new Set(before.flatMap(({cells}) => cells.map(({label}) => label))),
  }
  return [
    ...findRemovedRows(stored, today, joinLines(after)),
    ...Object.entries(facts).flatMap(([label, fact]) =>
      Array.isArray(fact)
        ? fact.flatMap((row) => findMissingInRow(label, row, comparison))
        : describeMissingValue(label, fact, comparison),
    ),
  ]
}
