// Finds the official for each row of a workbook, if the importer may know him.
import {type Ability, can, inBatches, type Reader, yieldToEventLoop} from '#core'
import type {Keys} from '#lib'
import type {Remark} from '#lib/tables'
import type {Day} from '#thai'
import {formerNationalIds} from '../duplicate/former-file.ts'
import {degreesOf, educationToStore} from '../entry/education.ts'
import {officialsByIndex} from '../official/official-batch.store.ts'
import {nationalIdIndex, type OfficialRow} from '../official/official-row.ts'
import {unusualValues} from '../official/unusual.ts'
import {headingOf} from '../workbook/columns.ts'
import type {RowRead, WorkbookReading} from '../workbook/reading.ts'
import type {ImportDirectory} from './import-directory.ts'
import type {Doubts} from './import-doubts.ts'
import {missingFrom, missingRemarks} from './import-missing.ts'
import {namesakeWarnings} from './import-namesakes.ts'
import {refuseOrdered} from './import-ordered.ts'
import {type PlannedRow, planRow, refuseChange, refuseTaken} from './import-plan.ts'
import {postWarnings} from './import-posts.ts'

// Keeps a workbook from copying or contradicting the degrees in a file.

type Row = PlannedRow<OfficialRow>

/** Takes one query, and none if no row changes an education. */
async function retainDegrees(db: Reader, planned: Row[]): Promise<Row[]> {
  const ids = planned.flatMap((row) =>
    row.outcome === 'changed' && row.values.education !== row.stored.education ? [row.stored.id] : [],
  )
  const degreesById = await degreesOf(db, ids)
  return planned.map((row): Row => {
    if (row.outcome !== 'changed') return row
    const degrees = degreesById.get(row.stored.id)
    if (!degrees) return row
    const {education, problem} = educationToStore(row.stored.education, row.values.education, degrees)
    if (education === row.values.education) return row
    if (problem) row.warnings.push({row: row.row, column: headingOf('education'), problem})
    const changes = row.changes.filter(({field}) => field !== 'education')
    return changes.length > 0 ? {...row, changes, values: {...row.values, education}} : {...row, outcome: 'unchanged'}
  })
}

export type Planned = PlannedRow<OfficialRow> & {nationalIdIndex: string}

export type Matching = {
  keys: Pick<Keys, 'index' | 'field'>
  ability: Ability
  directory: ImportDirectory
  reading: WorkbookReading
  today: Day
  doubts: Doubts
  onMissing(remarks: Remark[]): unknown
}

const rowsAtOnce = 250

/**
 * Plans each row, a batch at a time in the order of the file. `lock`: the transaction goes on to write, so the
 * officials found are locked until its end.
 */
export async function* planRows(db: Reader, matching: Matching, lock = false) {
  const {keys, ability, directory, reading, today, doubts, onMissing} = matching
  const {rows, table} = reading
  const indexes: string[] = []
  await inBatches([...rows], async (batch) => {
    indexes.push(...batch.map(({official}) => nationalIdIndex(keys, official.nationalId)))
    await yieldToEventLoop()
  })
  const unitIds = new Set(rows.map(({official}) => official.unitId))
  const unread = reading.refused.map(({nationalId}) => nationalIdIndex(keys, nationalId.replace(/\D/g, '')))
  await onMissing(missingRemarks(await missingFrom(db, directory, {people: new Set(indexes.concat(unread)), unitIds})))
  const warnOfPosts = await postWarnings(db, ability, {sheets: table.sheets, people: new Set(indexes), unitIds})
  const warnOfNamesakes = namesakeWarnings(db, ability, table.sheets)
  const formerIds = await formerNationalIds(db, keys)
  for (let from = 0; from < rows.length; from += rowsAtOnce) {
    const piece = rows.slice(from, from + rowsAtOnce)
    const stored = await officialsByIndex(db, indexes.slice(from, from + rowsAtOnce), lock)
    const compared = piece.map((read, at) =>
      planOne(read, stored.get(indexes[from + at] ?? '') ?? null, ability, directory, today),
    )
    const allowed = await refuseOrdered(db, await retainDegrees(db, compared), directory.namesOf, today)
    const settled = await doubts.settle(db, allowed, formerIds)
    const planned = settled.map((row, at): Planned => ({...row, nationalIdIndex: indexes[from + at] ?? ''}))
    await warnOfPosts(planned)
    await warnOfNamesakes(planned)
    yield planned
  }
}

function planOne(
  read: RowRead,
  stored: OfficialRow | null,
  ability: Ability,
  {officeOf}: ImportDirectory,
  today: Day,
): PlannedRow<OfficialRow> {
  if (stored && !can(ability, 'read', 'Official', stored)) return refuseTaken(read)
  const planned = planRow(read, stored, officeOf)
  if (planned.outcome !== 'changed' && planned.outcome !== 'created') return planned
  if (stored && !can(ability, 'correct', 'Official', stored)) return refuseChange(read)
  // the reading has warned of what the row shows by itself
  const warned = unusualValues(null, read.official, today, false).map(({field}) => field)
  for (const {field, message} of unusualValues(stored, 'values' in planned ? planned.values : planned.official, today))
    if (!warned.includes(field)) planned.warnings.push({row: read.row, column: headingOf(field), problem: message})
  return planned
}
