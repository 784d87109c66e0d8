// Matches a table's columns to the declared columns: first by the user's answers, then by headings, then by values.
import {parsePastedAddress} from '#lib'
import {type Cell, formatCellAsText, isDateCell, isUnreadableCell} from '#lib/sheets'
import {readNationalId, readThaiDate} from '#thai'
import type {DetectedTable} from './find-tables.ts'
import {
  type Column,
  getColumnAllowedValues,
  type ImportColumnKind,
  type ImportTableDefinition,
  splitCellIntoFields,
} from './form.ts'
import {
  alternativeHeadingMatchPenalty,
  ambiguousHeadingRank,
  doNotImportAnswer,
  fallbackHeadingRank,
  type Heading,
  headingWithExtraWordsPenalty,
  periodHeadingMatchPenalty,
  unrelatedHeadingPattern,
  userChosenHeadingMatchPenalty,
} from './headings.ts'
import {isColumnNumberRow, listNonEmptyCells} from './lines.ts'
import type {ImportAnswers} from './reading.ts'
import {cleanCell, isBlankOrDash, isEmptyCell, normaliseForMatching} from './texts.ts'

/** A sheet column, with the declared column that it was matched to, if any. */
export type MatchedColumn = Heading & {
  /** The column's index, followed by the indexes of adjacent columns that continue its value. */
  places: number[]
  /** The column's first non-empty values. */
  sample: Cell[]
  column: Column | null
  /** Set if the column was recognised by its values rather than its heading. */
  byValues?: true
  /**
   * If it is unclear what this spreadsheet column holds, the import columns that it might match. The user must choose
   * among them.
   */
  doubts: Column[]
  /**
   * Set if this sheet column and another both appear to hold the same data. The value is the import column that they
   * both match.
   */
  rivalFor?: Column
}

export type ColumnMatchResult = {
  matched: MatchedColumn[]
  /** The fields that the table supplies, either in their own column or as part of a combined one. */
  given: Set<string>
  /** The duplicate columns: if two columns of the file have the same expected heading, the second is listed here. */
  doubled: MatchedColumn[]
}

const sampleSize = 30
const majorityShare = 0.8

/** Returns the value of a column, joining the cells if it spans several `places`. */
export function readValueAcrossCells(cells: readonly Cell[], places: readonly number[]): Cell {
  if (places.length === 1) return cells[places[0]!] ?? null
  const parts = places.map((at) => cells[at] ?? null).filter((cell) => !isEmptyCell(cell))
  return parts.length < 2 ? (parts[0] ?? null) : (parts.find(isUnreadableCell) ?? parts.map(formatCellAsText).join(' '))
}

export function matchColumns(
  found: DetectedTable,
  {columns}: ImportTableDefinition,
  answers: ImportAnswers,
): ColumnMatchResult {
  const first = found.rows.slice(0, 10 * sampleSize).filter((row) => !isColumnNumberRow(row, found.head[0]))
  const wide = first.filter((row) => listNonEmptyCells(row).length > 2)
  const rows = (wide.length > 0 ? wide : first).map(({cells}) => cells)
  const sampleOf = (places: number[]) =>
    rows
      .values()
      .map((cells) => readValueAcrossCells(cells, places))
      .filter((cell) => !isBlankOrDash(cleanCell(cell)))
      .take(sampleSize)
      .toArray()
  const all = found.headings
    .filter(({label, at}) => label !== '' || found.rows.some(({cells}) => !isEmptyCell(cells[at])))
    .map((each): MatchedColumn => ({...each, places: [each.at], sample: sampleOf([each.at]), column: null, doubts: []}))
  const isFree = (each: MatchedColumn) => each.column === null && answers[each.id] !== doNotImportAnswer
  const doubled = matchByHeadings(all.filter(isFree))
  const matched = joinSplitColumns(all, isFree, sampleOf)
  for (const each of matched)
    if (each.column?.gives?.every((field) => matched.some(({column}) => column?.field === field))) each.column = null
  let input = fieldsPresent(matched, rows)
  for (const column of columns.toSorted((one, other) => Number(!one.gives) - Number(!other.gives))) {
    if ((column.gives ?? [column.field]).some((field) => input.has(field))) continue
    const isNeeded = columns.some(({field, needed}) => needed && (column.gives ?? [column.field]).includes(field))
    if (matchByValues(column, isNeeded, matched.filter(isFree))) input = fieldsPresent(matched, rows)
  }
  return {matched, given: input, doubled}
}

const valueRecognisers: Partial<Record<ImportColumnKind, (text: string) => boolean>> = {
  nationalId: (text) => readNationalId(text).ok,
  email: (text) => /^[^\s@]+@[^\s@]+$/.test(parsePastedAddress(text)),
  phone: (text) => /^0\d{8,9}$/.test(text.replace(/[ -]/g, '')),
}

/**
 * Returns the share of a sheet column's sample values that look like values of a declared column, or null if that
 * cannot be judged.
 */
function matchingShare({sample}: MatchedColumn, column: Column): number | null {
  const labels = getColumnAllowedValues(column)
  const holds =
    column.holds ??
    (labels
      ? (text: string) => typeof labels.read(text, '') === 'string'
      : valueRecognisers[column.kind as ImportColumnKind])
  return holds && sample.length > 0 ? sample.filter((cell) => holds(cleanCell(cell))).length / sample.length : null
}

const holdsDays = ({sample}: MatchedColumn): boolean =>
  sample.some((cell) => isDateCell(cell) || readThaiDate(formatCellAsText(cell), {era: 'buddhist'}).ok)

/**
 * Whether the sample values in the uploaded column `each` look suitable for `column`, an expected column that has not
 * been found yet. For example, only a column of dates can match a date column.
 */
export function couldMatchColumn(each: MatchedColumn, column: Column): boolean {
  if (each.sample.length === 0) return false
  if (column.kind === 'day' || holdsDays(each)) return column.kind === 'day' && holdsDays(each)
  const hasLetters = each.sample.some((cell) => /\p{L}/u.test(formatCellAsText(cell)))
  if (getColumnAllowedValues(column)) return hasLetters
  return matchingShare(each, column) !== 0 && (hasLetters || (column.kind !== 'text' && column.kind !== 'term'))
}

/**
 * Matches spreadsheet columns to the expected columns by heading, and returns those whose heading is a duplicate. Cell
 * values are checked too, because a heading can mislead. For example, a column headed `สถานภาพ` (status) may hold
 * marital status.
 */
function matchByHeadings(free: readonly MatchedColumn[]): MatchedColumn[] {
  const claims = free.flatMap((each) => {
    const isElsewhere = (field: string) =>
      free.some((other) => other !== each && other.meanings.some(({column}) => column.field === field))
    const suits = (column: Column) =>
      column.gives && !column.gives.some(isElsewhere) ? 1 : (matchingShare(each, column) ?? 0.5)
    const [best] = each.meanings.toSorted((one, other) => suits(other.column) - suits(one.column))
    if (!best) return []
    const isBelied =
      best.rank >= alternativeHeadingMatchPenalty &&
      !best.column.needed &&
      !best.column.perhaps &&
      getColumnAllowedValues(best.column) &&
      suits(best.column) === 0
    return [{...best, each, rank: isBelied ? Number.MAX_SAFE_INTEGER : best.rank}]
  })
  const doubled: MatchedColumn[] = []
  for (const [column, own] of Map.groupBy(claims, (claim) => claim.column)) {
    const lowest = Math.min(...own.map(({rank}) => rank))
    const best = own.filter(({rank}) => rank === lowest).map(({each}) => each)
    const couldFill = (each: MatchedColumn) => {
      const rank = own.find((claim) => claim.each === each)?.rank
      if (rank !== undefined) return rank < rivalsBelow(lowest, column)
      return (
        lowest !== userChosenHeadingMatchPenalty &&
        each.meanings.length === 0 &&
        column.rivals?.test(normaliseForMatching(each.label))
      )
    }
    const rivals = free.filter((each) => best.includes(each) || (couldFill(each) && hasValuesFor(each, column)))
    if (rivals.length === 1 && lowest < ambiguousHeadingRank) rivals[0]!.column = column
    else for (const each of rivals) each.doubts.push(column)
    if (rivals.length > 1 && lowest < ambiguousHeadingRank) for (const each of rivals) each.rivalFor = column
    if (best.length > 1 && lowest < alternativeHeadingMatchPenalty) doubled.push(best[1]!)
  }
  return doubled
}

/**
 * Headings are ranked by how well they match a column, and `lowest` is the best rank found. Any other heading with a
 * rank below the returned limit counts as an equally plausible match. An exact match normally rules out all others. It
 * does not for money columns, because no one would notice amounts taken from the wrong column.
 */
function rivalsBelow(lowest: number, {kind}: Column): number {
  if (lowest === userChosenHeadingMatchPenalty || (lowest < alternativeHeadingMatchPenalty && kind !== 'money'))
    return lowest
  if (lowest >= periodHeadingMatchPenalty) return ambiguousHeadingRank
  if (lowest >= fallbackHeadingRank) return periodHeadingMatchPenalty
  return lowest < headingWithExtraWordsPenalty && kind !== 'money' ? headingWithExtraWordsPenalty : fallbackHeadingRank
}

const hasValuesFor = (each: MatchedColumn, column: Column): boolean =>
  column.kind === 'money'
    ? each.sample.some((cell) => /[\d๐-๙]/.test(formatCellAsText(cell)))
    : couldMatchColumn(each, column)

/** Combines two or three adjacent columns that together hold one name or date. */
function joinSplitColumns(
  all: MatchedColumn[],
  isFree: (each: MatchedColumn) => boolean,
  sampleOf: (places: number[]) => Cell[],
): MatchedColumn[] {
  const taken = new Set<MatchedColumn>()
  for (const [at, each] of all.entries()) {
    const {column} = each
    const isOneWord = each.sample.filter((cell) => cleanCell(cell).includes(' ')).length < each.sample.length / 2
    const isDayAlone = () => !holdsDays(each) && !each.sample.some((cell) => typeof cell === 'number' && cell > 31)
    const goesOn = ({label, isCovered, isOfDay}: MatchedColumn) => {
      if (column?.kind === 'day') return (label === '' || isOfDay) && isDayAlone()
      if (column?.gives && !column.split) return label === ''
      return (
        column?.split &&
        (isCovered || (label === '' && column.gives && isOneWord && (matchingShare(each, column) ?? 0) < majorityShare))
      )
    }
    for (const next of all.slice(at + 1, at + 3)) {
      if (!isFree(next) || !goesOn(next)) break
      each.places.push(next.at)
      each.sample = sampleOf(each.places)
      taken.add(next)
    }
  }
  return all.filter((each) => !taken.has(each))
}

function fieldsPresent(matched: readonly MatchedColumn[], rows: readonly (readonly Cell[])[]): Set<string> {
  const places = new Map(matched.flatMap(({column, places}) => (column ? [[column.field, places]] : [])))
  const parts = matched.flatMap(({column, places: own}) =>
    (column?.split ? rows.slice(0, sampleSize) : []).flatMap((cells) => {
      const beside = (field: string) =>
        places.get(field) && cleanCell(readValueAcrossCells(cells, places.get(field) ?? []))
      return column
        ? Object.keys(splitCellIntoFields(column, formatCellAsText(readValueAcrossCells(cells, own)), beside))
        : []
    }),
  )
  return new Set([...places.keys(), ...matched.flatMap(({column}) => column?.gives ?? []), ...parts])
}

/**
 * Looks for an expected column by its cell values when no heading matches. A required column is assigned automatically
 * if exactly one sheet column fits. In other cases the user is asked, because values can mislead: a column of telephone
 * numbers might hold someone else's numbers.
 * @returns whether a column was assigned
 */
function matchByValues(column: Column, isNeeded: boolean, free: readonly MatchedColumn[]): boolean {
  if (free.some(({rivalFor}) => rivalFor === column)) return false
  if (column.first && free[0]) {
    free[0].column = column
    return true
  }
  const alike = free.filter(
    (each) =>
      !unrelatedHeadingPattern.test(each.label.toLowerCase()) && (matchingShare(each, column) ?? 0) >= majorityShare,
  )
  const isSure = isNeeded && !column.perhaps && alike.length === 1
  if (isSure) Object.assign(alike[0]!, {column, byValues: true})
  else for (const each of alike) each.doubts.push(column)
  return isSure
}
