// Finds the official for each row of a workbook, if the importer may know him.

import {type Ability, can, inBatches, type Reader, yieldToEventLoop} from '#core'
import type {Keys} from '#lib'
import type {Day} from '#thai'
import {officialsByIndex} from '../official/official-batch.store.ts'
import {nationalIdIndex, type OfficialRow} from '../official/official-row.ts'
import {unusualValues} from '../official/unusual.ts'
import {headingOf} from '../workbook/columns.ts'
import type {RowRead, WorkbookReading} from '../workbook/reading.ts'
import {retainDegrees} from './import-degrees.ts'
import type {ImportDirectory} from './import-directory.ts'
import {namesakeWarnings} from './import-namesakes.ts'
import {refuseOrdered} from './import-ordered.ts'
import {type PlannedRow, planRow, refuseChange, refuseTaken} from './import-plan.ts'
import {postWarnings} from './import-posts.ts'

export type Planned = PlannedRow<OfficialRow> & {nationalIdIndex: string}

export type Matching = {
  keys: Pick<Keys, 'index'>
  ability: Ability
  directory: ImportDirectory
  reading: WorkbookReading
  today: Day
}

const rowsAtOnce = 250

/**
 * Plans each row, a batch at a time in the order of the file. `lock`: the transaction goes on to write, so the
 * officials found are locked until its end.
 */
export async function* planRows(db: Reader, {keys, ability, directory, reading, today}: Matching, lock = false) {
  const {rows, table} = reading
  const indexes: string[] = []
  await inBatches([...rows], async (batch) => {
    indexes.push(...batch.map(({official}) => nationalIdIndex(keys, official.nationalId)))
    await yieldToEventLoop()
  })
  const unitIds = new Set(rows.map(({official}) => official.unitId))
  const warnOfPosts = await postWarnings(db, ability, {sheets: table.sheets, people: new Set(indexes), unitIds})
  const warnOfNamesakes = namesakeWarnings(db, ability, table.sheets)
  for (let from = 0; from < rows.length; from += rowsAtOnce) {
    const piece = rows.slice(from, from + rowsAtOnce)
    const stored = await officialsByIndex(db, indexes.slice(from, from + rowsAtOnce), lock)
    const compared = piece.map((read, at) =>
      planOne(read, stored.get(indexes[from + at] ?? '') ?? null, ability, directory, today),
    )
    const allowed = await refuseOrdered(db, await retainDegrees(db, compared), directory.namesOf, today)
    const planned = allowed.map((row, at): Planned => ({...row, nationalIdIndex: indexes[from + at] ?? ''}))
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
  if (!stored) return planRow<OfficialRow>(read, null, officeOf)
  if (!can(ability, 'read', 'Official', stored)) return refuseTaken(read)
  const planned = planRow(read, stored, officeOf)
  if (planned.outcome !== 'changed') return planned
  if (!can(ability, 'correct', 'Official', stored)) return refuseChange(read)
  // the reading has warned of what the row shows by itself
  const warned = unusualValues(null, read.official, today).map(({field}) => field)
  for (const {field, message} of unusualValues(stored, planned.values, today))
    if (!warned.includes(field)) planned.warnings.push({row: read.row, column: headingOf(field), problem: message})
  return planned
}
