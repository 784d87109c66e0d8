// Matches a table's columns to the declared columns: first by the user's answers, then by headings, then by values.
import {pastedAddress} from '#lib'
import {type Cell, isBadCell, isDateCell, textOf} from '#lib/sheets'
import {readNationalId, readThaiDate} from '#thai'
import type {Found} from './find-tables.ts'
import {type Column, type Kind, labelsOf, splitCell, type TableForm} from './form.ts'
import {
  answeredRank,
  asideRank,
  everydayRank,
  fallbackRank,
  type Heading,
  ofAnother,
  ofPeriodRank,
  unread,
  vagueRank,
} from './headings.ts'
import {filledCells, isNumbering} from './lines.ts'
import type {Answers} from './reading.ts'
import {cleanCell, isEmpty, isNothing, wordKey} from './texts.ts'

/** A sheet column, with the declared column that it was matched to, if any. */
export type Matched = Heading & {
  /** The column's index, followed by the indexes of adjacent columns that continue its value. */
  places: number[]
  /** The column's first non-empty values. */
  sample: Cell[]
  column: Column | null
  /** Set if the column was recognised by its values rather than its heading. */
  byValues?: true
  /** The declared columns that this column might be, among which the user must choose. */
  doubts: Column[]
  /** The declared column for which this sheet column competes with another. */
  rivalFor?: Column
}

export type Matching = {
  matched: Matched[]
  /** The fields that the table supplies, either in their own column or as part of a combined one. */
  given: Set<string>
  /** The second of two columns with the same declared heading. */
  doubled: Matched[]
}

const sampled = 30
const most = 0.8

/** Returns the value of a column, joining the cells if it spans several `places`. */
export function cellAt(cells: readonly Cell[], places: readonly number[]): Cell {
  if (places.length === 1) return cells[places[0]!] ?? null
  const parts = places.map((at) => cells[at] ?? null).filter((cell) => !isEmpty(cell))
  return parts.length < 2 ? (parts[0] ?? null) : (parts.find(isBadCell) ?? parts.map(textOf).join(' '))
}

export function matchColumns(found: Found, {columns}: TableForm, answers: Answers): Matching {
  const first = found.rows.slice(0, 10 * sampled).filter((row) => !isNumbering(row, found.head[0]))
  const wide = first.filter((row) => filledCells(row).length > 2)
  const rows = (wide.length > 0 ? wide : first).map(({cells}) => cells)
  const sampleOf = (places: number[]) =>
    rows
      .values()
      .map((cells) => cellAt(cells, places))
      .filter((cell) => !isNothing(cleanCell(cell)))
      .take(sampled)
      .toArray()
  const all = found.headings
    .filter(({label, at}) => label !== '' || found.rows.some(({cells}) => !isEmpty(cells[at])))
    .map((each): Matched => ({...each, places: [each.at], sample: sampleOf([each.at]), column: null, doubts: []}))
  const isFree = (each: Matched) => each.column === null && answers[each.id] !== unread
  const doubled = byHeadings(all.filter(isFree))
  const matched = joined(all, isFree, sampleOf)
  for (const each of matched)
    if (each.column?.gives?.every((field) => matched.some(({column}) => column?.field === field))) each.column = null
  let input = fieldsPresent(matched, rows)
  for (const column of columns.toSorted((one, other) => Number(!one.gives) - Number(!other.gives))) {
    if ((column.gives ?? [column.field]).some((field) => input.has(field))) continue
    const isNeeded = columns.some(({field, needed}) => needed && (column.gives ?? [column.field]).includes(field))
    if (byValues(column, isNeeded, matched.filter(isFree))) input = fieldsPresent(matched, rows)
  }
  return {matched, given: input, doubled}
}

const looks: Partial<Record<Kind, (text: string) => boolean>> = {
  nationalId: (text) => readNationalId(text).ok,
  email: (text) => /^[^\s@]+@[^\s@]+$/.test(pastedAddress(text)),
  phone: (text) => /^0\d{8,9}$/.test(text.replace(/[ -]/g, '')),
}

/**
 * Returns the share of a sheet column's sample values that look like values of a declared column, or null if that
 * cannot be judged.
 */
function share({sample}: Matched, column: Column): number | null {
  const labels = labelsOf(column)
  const holds =
    column.holds ?? (labels ? (text: string) => typeof labels.read(text, '') === 'string' : looks[column.kind as Kind])
  return holds && sample.length > 0 ? sample.filter((cell) => holds(cleanCell(cell))).length / sample.length : null
}

const holdsDays = ({sample}: Matched): boolean =>
  sample.some((cell) => isDateCell(cell) || readThaiDate(textOf(cell), {era: 'buddhist'}).ok)

/** Whether a sheet column's values could belong to a declared column that the table lacks. */
export function mayBe(each: Matched, column: Column): boolean {
  if (each.sample.length === 0) return false
  if (column.kind === 'day' || holdsDays(each)) return column.kind === 'day' && holdsDays(each)
  const hasLetters = each.sample.some((cell) => /\p{L}/u.test(textOf(cell)))
  if (labelsOf(column)) return hasLetters
  return share(each, column) !== 0 && (hasLetters || (column.kind !== 'text' && column.kind !== 'term'))
}

/**
 * Matches columns by their headings, and returns those with a duplicate heading. Values are considered too, because an
 * alternative heading can mislead: `สถานภาพ` (status) may head marital status.
 */
function byHeadings(free: readonly Matched[]): Matched[] {
  const claims = free.flatMap((each) => {
    const isElsewhere = (field: string) =>
      free.some((other) => other !== each && other.meanings.some(({column}) => column.field === field))
    const suits = (column: Column) =>
      column.gives && !column.gives.some(isElsewhere) ? 1 : (share(each, column) ?? 0.5)
    const [best] = each.meanings.toSorted((one, other) => suits(other.column) - suits(one.column))
    if (!best) return []
    const isBelied =
      best.rank >= everydayRank &&
      !best.column.needed &&
      !best.column.perhaps &&
      labelsOf(best.column) &&
      suits(best.column) === 0
    return [{...best, each, rank: isBelied ? Number.MAX_SAFE_INTEGER : best.rank}]
  })
  const doubled: Matched[] = []
  for (const [column, own] of Map.groupBy(claims, (claim) => claim.column)) {
    const lowest = Math.min(...own.map(({rank}) => rank))
    const best = own.filter(({rank}) => rank === lowest).map(({each}) => each)
    const couldFill = (each: Matched) => {
      const rank = own.find((claim) => claim.each === each)?.rank
      if (rank !== undefined) return rank < rivalsBelow(lowest, column)
      return lowest !== answeredRank && each.meanings.length === 0 && column.rivals?.test(wordKey(each.label))
    }
    const rivals = free.filter((each) => best.includes(each) || (couldFill(each) && hasValuesFor(each, column)))
    if (rivals.length === 1 && lowest < vagueRank) rivals[0]!.column = column
    else for (const each of rivals) each.doubts.push(column)
    if (rivals.length > 1 && lowest < vagueRank) for (const each of rivals) each.rivalFor = column
    if (best.length > 1 && lowest < everydayRank) doubled.push(best[1]!)
  }
  return doubled
}

/**
 * Returns the rank below which a heading competes with the closest match. The declared heading normally wins outright,
 * but not for money, where a wrong amount looks just like a right one.
 */
function rivalsBelow(lowest: number, {kind}: Column): number {
  if (lowest === answeredRank || (lowest < everydayRank && kind !== 'money')) return lowest
  if (lowest >= ofPeriodRank) return vagueRank
  if (lowest >= fallbackRank) return ofPeriodRank
  return lowest < asideRank && kind !== 'money' ? asideRank : fallbackRank
}

const hasValuesFor = (each: Matched, column: Column): boolean =>
  column.kind === 'money' ? each.sample.some((cell) => /[\d๐-๙]/.test(textOf(cell))) : mayBe(each, column)

/** Combines two or three adjacent columns that together hold one name or date. */
function joined(all: Matched[], isFree: (each: Matched) => boolean, sampleOf: (places: number[]) => Cell[]): Matched[] {
  const taken = new Set<Matched>()
  for (const [at, each] of all.entries()) {
    const {column} = each
    const isOneWord = each.sample.filter((cell) => cleanCell(cell).includes(' ')).length < each.sample.length / 2
    const isDayAlone = () => !holdsDays(each) && !each.sample.some((cell) => typeof cell === 'number' && cell > 31)
    const goesOn = ({label, isCovered, isOfDay}: Matched) => {
      if (column?.kind === 'day') return (label === '' || isOfDay) && isDayAlone()
      if (column?.gives && !column.split) return label === ''
      return (
        column?.split && (isCovered || (label === '' && column.gives && isOneWord && (share(each, column) ?? 0) < most))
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

function fieldsPresent(matched: readonly Matched[], rows: readonly (readonly Cell[])[]): Set<string> {
  const places = new Map(matched.flatMap(({column, places}) => (column ? [[column.field, places]] : [])))
  const parts = matched.flatMap(({column, places: own}) =>
    (column?.split ? rows.slice(0, sampled) : []).flatMap((cells) => {
      const beside = (field: string) => places.get(field) && cleanCell(cellAt(cells, places.get(field) ?? []))
      return column ? Object.keys(splitCell(column, textOf(cellAt(cells, own)), beside)) : []
    }),
  )
  return new Set([...places.keys(), ...matched.flatMap(({column}) => column?.gives ?? []), ...parts])
}

/**
 * Matches a declared column by values. A required column is assigned if exactly one sheet column fits. Otherwise the
 * user is asked, since the values might be someone else's telephone number or a level only applied for.
 * @returns whether a column was assigned
 */
function byValues(column: Column, isNeeded: boolean, free: readonly Matched[]): boolean {
  if (free.some(({rivalFor}) => rivalFor === column)) return false
  if (column.first && free[0]) {
    free[0].column = column
    return true
  }
  const alike = free.filter((each) => !ofAnother.test(each.label.toLowerCase()) && (share(each, column) ?? 0) >= most)
  const isSure = isNeeded && !column.perhaps && alike.length === 1
  if (isSure) Object.assign(alike[0]!, {column, byValues: true})
  else for (const each of alike) each.doubts.push(column)
  return isSure
}
