// Notes for users and API clients about rows and columns that an import skipped or flagged.
import type {Translate} from '#core'
import {
  type Column,
  formatRowPositions,
  type ImportRowNote,
  type ImportRowNoteKind,
  importRowNoteKinds,
  type ParsedTable,
  type TableReadReport,
  truncateAndMaskIds,
} from '#lib/tables'
import {isSameNormalisedText} from '#thai'

const maxListed = 200

/** Adds a note about a row to the parse result, for `buildImportPanel` to display. */
export function addRowNote(
  reading: TableReadReport,
  kind: ImportRowNoteKind,
  {place, name, message}: ImportRowNote,
): void {
  reading.notes ??= {}
  reading.notes[kind] ??= {count: 0, rows: []}
  const notes = reading.notes[kind]
  notes.count += 1
  if (notes.count <= maxListed) notes.rows.push({place, name: truncateAndMaskIds(name), message})
}

/** Lists the fields in which an imported row differs from the stored record. Empty cells are ignored. */
export const listDifferingFields = (row: object, stored: object): string[] =>
  Object.entries(row).flatMap(([field, value = null]) =>
    value !== null && value !== '' && field in stored && !isSameNormalisedText(value, Reflect.get(stored, field))
      ? field
      : [],
  )

/**
 * Adds a note to the import report that a row was skipped because its record already exists. The note names any columns
 * in which the file differs from the stored record.
 */
export function addAlreadyExistsRowNote(
  reading: TableReadReport,
  row: ImportRowNote,
  columns: readonly Column[],
  differing: string[],
): void {
  const names = columns.flatMap(({field, heading}) => (differing.includes(field) ? heading : [])).join(', ')
  if (names) addRowNote(reading, 'differs', {...row, message: {key: 'table.notes.differsIn', values: {names}}})
  else addRowNote(reading, 'known', row)
}

export const countRowNotes = ({notes}: TableReadReport, ...kinds: ImportRowNoteKind[]): number =>
  kinds.reduce((sum, kind) => sum + (notes?.[kind]?.count ?? 0), 0)

/** Counts the rows that an import has not skipped. */
export const countImportedRows = ({rows, reading}: Pick<ParsedTable, 'rows' | 'reading'>): number =>
  rows.length - countRowNotes(reading, 'unmatched', 'skipped', 'differs', 'known')

export const listIgnoredImportColumns = ({questions}: TableReadReport): string[] =>
  questions.flatMap(({samples, answer, column = ''}) => (samples && (answer ?? 'unread') === 'unread' ? column : []))

export const buildRowNoteViews = ({notes, sheets}: TableReadReport, t: Translate) =>
  importRowNoteKinds.flatMap((kind) => {
    if (!notes?.[kind]) return []
    const {count, rows} = notes[kind]
    return {
      kind,
      count,
      title: t(`table.notes.${kind}`, {count}),
      unfolded: kind !== 'known',
      rows: rows.map(({place, name, message = []}) => ({
        row: formatRowPositions([place], sheets),
        name,
        text:
          [message]
            .flat()
            .map(({key, values}) => t(key, values))
            .join(' · ') || null,
      })),
      more: count - rows.length,
    }
  })
