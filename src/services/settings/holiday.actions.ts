import {isDuplicateKeyError, type Tx} from '#core'
import {conflict, invalid, invalidField, newId, orNotFound} from '#lib'
import {buddhistEraYearOffset, type Day, listBuiltInHolidays, yearOf} from '#thai'
import type {HolidayChange, NewHoliday} from './holiday.fields.ts'
import {
  insertHolidayChanges,
  insertHolidayYear,
  listHolidayChanges,
  listYearHolidays,
  loadOfficeHolidayChanges,
} from './holiday.store.ts'
import {type HolidayEntry, mergeHolidayChanges, parseHolidayYear} from './holiday.ts'
import {buildSettingChangedByColumns} from './setting.actions.ts'
import {buildHolidayChangeAlert} from './setting.alert.ts'
import type {HolidayChangeKind, HolidayChangeTable} from './tables.ts'

/**
 * Adds an office-defined holiday.
 * @throws Refusal invalid if the date is already a holiday
 */
export async function addHoliday(tx: Tx, {day, name, reason}: NewHoliday): Promise<void> {
  tx.require('change', 'Holiday', {day})
  const known = await findHolidayEntry(tx, day)
  if (known && !known.removed) throw invalidField('day', 'setting.holiday.problem.already', {name: known.nameTh})
  const [latest] = await listHolidayChanges(tx.db, day)
  await recordChange(tx, day, 'added', name, reason, latest?.version ?? 0)
}

/** Removes a holiday: offices are open on that day. */
export async function removeHoliday(tx: Tx, day: Day, {reason, version}: HolidayChange): Promise<void> {
  tx.require('change', 'Holiday', {day})
  const row = orNotFound(await findHolidayEntry(tx, day))
  if (row.removed) throw changedMeanwhile(row)
  await recordChange(tx, day, 'removed', row.source === 'office' ? row.nameTh : null, reason, version)
}

/** Undoes a removal: the day is a holiday again, with its old name. */
export async function restoreHoliday(tx: Tx, day: Day, {reason, version}: HolidayChange): Promise<void> {
  tx.require('change', 'Holiday', {day})
  const row = orNotFound(await findHolidayEntry(tx, day))
  if (!row.removed) throw changedMeanwhile(row)
  const own = row.source === 'office'
  await recordChange(tx, day, own ? 'added' : 'restored', own ? row.nameTh : null, reason, version)
}

async function findHolidayEntry(tx: Tx, day: Day): Promise<HolidayEntry | null> {
  const rows = await listYearHolidays(tx.db, yearOf(day))
  return rows.find((row) => row.day === day) ?? null
}

const changedMeanwhile = (theirs: unknown) => conflict('refusal.changed', {theirs})

async function recordChange(
  tx: Tx,
  day: Day,
  verb: HolidayChangeKind,
  name: string | null,
  reason: string,
  version: number,
) {
  await insertChanges(tx, [
    {...buildSettingChangedByColumns(tx), id: newId(), day, verb, name, reason, version: version + 1},
  ])
  tx.record({
    ...eventByVerb[verb],
    subject: 'Holiday',
    subjectId: day,
    after: {day, ...(name ? {name} : {})},
    reason,
    alert: await (verb === 'removed' ? buildHolidayChangeAlert(tx, [], [day]) : buildHolidayChangeAlert(tx, [day], [])),
  })
}

const eventByVerb: Record<HolidayChangeKind, {type: string}> = {
  added: {type: 'settings.holiday.added'},
  removed: {type: 'settings.holiday.removed'},
  restored: {type: 'settings.holiday.restored'},
}

async function insertChanges(tx: Tx, rows: HolidayChangeTable[]): Promise<void> {
  if (rows.length === 0) return
  try {
    await insertHolidayChanges(tx.db, rows)
  } catch (error) {
    if (isDuplicateKeyError(error)) throw changedMeanwhile(rows.map(({day}) => day))
    throw error
  }
}

/**
 * Sets the office's own table for a whole year: the listed days are holidays and no others. The Cabinet announces each
 * year's holidays late in the year before; until then the shipped table is uncertain.
 * @throws Refusal invalid with every line that cannot be read
 */
export async function addHolidayYear(tx: Tx, input: {year: number; days: string; reason: string}): Promise<number> {
  tx.require('change', 'Holiday', {})
  const {days, problems} = parseHolidayYear(input.days, input.year)
  if (problems.length > 0) throw invalid(problems)
  const year = input.year - buddhistEraYearOffset
  const {latest, years} = await loadOfficeHolidayChanges(tx.db, year)
  const shipped = listBuiltInHolidays().filter(({day}) => yearOf(day) === year)
  const listed = new Set(days.map(({day}) => day))
  const before = mergeHolidayChanges(shipped, {latest, years}).filter(({removed}) => !removed)
  const gone = before.filter(({day}) => !listed.has(day))
  const known = new Set(before.map(({day}) => day))
  const buildChange = (day: Day, verb: HolidayChangeKind, name: string | null): HolidayChangeTable => {
    const version = (latest.get(day)?.version ?? 0) + 1
    return {...buildSettingChangedByColumns(tx), id: newId(), day, verb, name, reason: input.reason, version}
  }
  await insertChanges(tx, [
    ...days.map(({day, name}) => buildChange(day, 'added', name)),
    ...gone.map((row) => buildChange(row.day, 'removed', row.source === 'office' ? row.nameTh : null)),
  ])
  await insertHolidayYear(tx.db, {...buildSettingChangedByColumns(tx), id: newId(), year, reason: input.reason})
  tx.record({
    type: 'settings.holiday.year-added',
    subject: 'Holiday',
    subjectId: String(input.year),
    after: {year: input.year, days: days.length},
    reason: input.reason,
    alert: await buildHolidayChangeAlert(tx, [...listed.difference(known)], [...known.difference(listed)]),
  })
  return days.length
}
