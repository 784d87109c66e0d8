// Calculates a half-year's leave figures for the salary increase, from leave forms, agency totals and the agency's
// statement of completeness.

import {inBatches, preventIndexUse, type Reader, readInBatches} from '#core'
import {pluckIds, readJson, sumCounts} from '#lib'
import editions from '#rules/parameters/leave-against-increase.json' with {type: 'json'}
import {holidayCalendar} from '#services/settings'
import {addDays, type Calendar, type Day} from '#thai'
import {servingElsewhereStatus} from '../official/official-status.ts'
import {listServiceBreaks, overlapsServiceBreak} from '../official/tenure/index.ts'
import {loadUnitDirectoryOnDate} from '../unit/unit-directory.ts'
import {
  canCountLeaveDays,
  countLeaveDays,
  filterLeaveForSameBirth,
  groupAdjoiningLeave,
  type LeaveDateRange,
  sumLeaveDays,
} from './days.ts'
import type {LeaveTable, LeaveTotalTable} from './tables.ts'

/**
 * An official's leave and attendance figures for a half-year, as used for the salary increase. Null means not recorded.
 */
export type HalfYearLeave = {
  /** The days of leave that count against the salary increase. May include half days. */
  leaveDays: number | null
  leaveTimes: number | null
  lateTimes: number | null
  unexcusedDays: number | null
  /**
   * The calendar days spent away for study, for training or to accompany a spouse. They do not count as time worked.
   * The value is 0 if none are recorded.
   */
  daysAway: number
  /**
   * The leave totals reported by the agency that are lower than the sum of the recorded leave forms. Absent if there
   * are none. If `leaveDays` or `leaveTimes` is listed here, that field is null.
   */
  contradictions?: LeaveTotalMismatch[]
  /**
   * Leave totals that may be out of date, because more leave forms were entered after the agency reported them. In each
   * item, `recorded` is the amount on those later forms. Absent if no total is affected.
   */
  laterForms?: LeaveTotalMismatch[]
}

/**
 * A mismatch between an agency's total (`sent`) and the leave forms (`recorded`). A total may include forms that were
 * never entered, but cannot be less than the recorded forms.
 */
export type LeaveTotalMismatch = {figure: 'leaveDays' | 'leaveTimes' | 'daysAway'; sent: number; recorded: number}

/**
 * Counts an official's leave in a half-year. `leaves` must also include maternity leave from before that half-year,
 * because all leave for the same birth shares one allowance of days.
 */
export function countHalfYearLeave(leaves: readonly LeaveTable[], calendar: Calendar, {from, to}: LeaveDateRange) {
  const law = editions.findLast((edition) => edition.from <= from) ?? editions[0]!
  const since = (leave: LeaveTable, day: Day) => countLeaveDays(leave, calendar, {from: day > from ? day : from, to})
  let longIllness = 0
  function against(leave: LeaveTable): number {
    const {kind, fromDay, unpaidFrom} = leave
    if (kind === 'maternity') {
      const earlier = filterLeaveForSameBirth(leaves, leave).filter((other) => other.fromDay < fromDay)
      return since(leave, addDays(fromDay, law.maternityDays - Math.floor(sumLeaveDays(earlier, calendar))))
    }
    if (law.countedWhenUnpaid.includes(kind)) return unpaidFrom ? since(leave, unpaidFrom) : 0
    if (kind !== 'long-illness') return law.counted.includes(kind) ? since(leave, from) : 0
    longIllness += since(leave, from)
    return Math.min(since(leave, from), Math.max(0, longIllness - law.longIllnessDays))
  }
  const counted = leaves.map((leave) => ({...leave, days: against(leave)})).filter(({days}) => days > 0)
  const away = leaves.filter(({kind}) => law.notAtWork.includes(kind))
  return {
    isCountable: counted.every((leave) => canCountLeaveDays(leave, calendar)),
    days: sumCounts(counted.map(({days}) => days)),
    times: groupAdjoiningLeave(counted, calendar).length,
    away: sumLeaveDays(away, calendar, {from, to}),
  }
}

export const halfDaysToDays = (halves: number | null = null): number | null => (halves === null ? null : halves / 2)

export function sumLeaveFormFigures(leaves: readonly LeaveTable[], calendar: Calendar, half: LeaveDateRange) {
  const {days, times, away} = countHalfYearLeave(leaves, calendar, half)
  return {leaveDays: days, leaveTimes: times, daysAway: away}
}

/**
 * An agency's half-year leave total can overlap with leave entered as individual records. This returns how much of that
 * leave had been entered when the total was saved. Older Mukda versions did not store the figure, so it is then summed
 * from the records that predate the total.
 */
export function readLeaveIncludedInAgencyTotal(
  total: LeaveTotalTable,
  leaves: readonly LeaveTable[],
  calendar: Calendar,
  half: LeaveDateRange,
): ReturnType<typeof sumLeaveFormFigures> {
  if (total.formsIncluded) return readJson<ReturnType<typeof sumLeaveFormFigures>>(total.formsIncluded)
  const earlier = leaves.filter(({recordedAt}) => recordedAt <= total.recordedAt)
  return sumLeaveFormFigures(earlier, calendar, half)
}

export const parseLeaveStatementAuthorIds = ({makerIds}: {makerIds: string | null}): string[] =>
  readJson<string[]>(makerIds ?? '[]')

/** The sources of an official's half-year figures. `leaves` contains the approved leave, sorted by start date. */
type Sources = {leaves: readonly LeaveTable[]; total: LeaveTotalTable | undefined; isComplete: boolean}

/**
 * Calculates an official's leave figures for a half-year. It uses the leave forms, the totals that the agency reported,
 * and whether the agency declared its records complete. Pages, lists and the salary round all use this calculation.
 */
export function calculateHalfYearLeave(
  {leaves, total, isComplete}: Sources,
  calendar: Calendar,
  half: LeaveDateRange,
): HalfYearLeave {
  const own = countHalfYearLeave(leaves, calendar, half)
  // Having no recorded leave does not prove that the official took none. The totals count as known only if the agency
  // declared its records complete, or if leave that affects the salary increase is recorded. Recorded vacation is not
  // enough, because it says nothing about sick leave.
  const isKnown = (isComplete || own.days > 0) && own.isCountable
  const contradictions: LeaveTotalMismatch[] = []
  const laterForms: LeaveTotalMismatch[] = []
  const included = total && leaves.length > 0 ? readLeaveIncludedInAgencyTotal(total, leaves, calendar, half) : null
  function agreed(figure: LeaveTotalMismatch['figure'], sent: number | null, recorded: number | null) {
    if (sent === null || recorded === null) return sent ?? recorded
    if (sent < recorded) {
      contradictions.push({figure, sent, recorded})
      return null
    }
    if (included && recorded > included[figure]) laterForms.push({figure, sent, recorded: recorded - included[figure]})
    return sent
  }
  const days = halfDaysToDays(total?.leaveHalves)
  const times = total?.leaveTimes ?? null
  // An agency can report leave as a number of days, a number of occasions, or both. If a reported number is higher than
  // the entered leave forms show, some forms are missing. An unreported number then cannot be calculated from the
  // forms.
  const lacksForms = (days ?? 0) > own.days || (times ?? 0) > own.times
  const figures = {
    leaveDays: days === null && lacksForms ? null : agreed('leaveDays', days, isKnown ? own.days : null),
    leaveTimes: times === null && lacksForms ? null : agreed('leaveTimes', times, isKnown ? own.times : null),
    lateTimes: total?.lateTimes ?? (isComplete ? 0 : null),
    unexcusedDays: halfDaysToDays(total?.unexcusedHalves) ?? (isComplete ? 0 : null),
    daysAway: agreed('daysAway', total?.daysAway ?? null, own.away) ?? own.away,
  }
  return {...figures, ...(contradictions.length > 0 && {contradictions}), ...(laterForms.length > 0 && {laterForms})}
}

/** Selects the statements in which agencies declared their leave records for a half-year complete. */
export const listLeaveCompletenessDeclarations = (db: Reader, halfYearFrom: Day) =>
  db.selectFrom('leaveStatement').selectAll().where('halfYearFrom', '=', halfYearFrom).orderBy('id').execute()

/**
 * Finds which of these officials served outside the province during a period. No agency of the province can declare
 * their leave records complete.
 */
async function elsewhereDuring(db: Reader, officialIds: string[], period: LeaveDateRange): Promise<Set<string>> {
  const valid = db.selectFrom('officialStatus').where('supersededAt', 'is', null)
  const everElsewhere = (ids: string[]) =>
    valid.select('officialId').where('officialId', 'in', ids).where('isElsewhere', '=', 1)
  const rows = await readInBatches(officialIds, (ids) =>
    valid.selectAll().where('officialId', 'in', everElsewhere(ids)).orderBy('validFrom').orderBy('id'),
  )
  const byOfficial = [...Map.groupBy(rows, ({officialId}) => officialId)]
  return new Set(
    byOfficial.flatMap(([id, own]) =>
      overlapsServiceBreak(listServiceBreaks('', own, servingElsewhereStatus), period) ? id : [],
    ),
  )
}

/**
 * Loads the half-year leave figures of officials, with an entry for every requested id. Does not check permissions.
 * The officials are read in batches.
 */
export async function loadHalfYearLeave(
  db: Reader,
  officials: readonly {id: string; unitId: string}[],
  halfYear: LeaveDateRange,
): Promise<Map<string, HalfYearLeave>> {
  const calendar = await holidayCalendar(db)
  const directory = await loadUnitDirectoryOnDate(db)
  const makers = new Map(
    (await listLeaveCompletenessDeclarations(db, halfYear.from)).map((row) => [
      row.unitId,
      parseLeaveStatementAuthorIds(row),
    ]),
  )
  const leaves = new Map<string, LeaveTable[]>()
  const totals = new Map<string, LeaveTotalTable>()
  async function read(ids: string[]) {
    const within = db
      .selectFrom('officialLeave')
      .selectAll()
      // The index on the state would lead through the approved leave of all officials and years.
      .where(({eb}) => preventIndexUse(eb('state', '=', 'approved')))
      .where('fromDay', '<=', halfYear.to)
      .where((where) => where('toDay', '>=', halfYear.from).or('kind', '=', 'maternity'))
    for (const row of await within.where('officialId', 'in', ids).orderBy('fromDay').execute())
      leaves.getOrInsert(row.officialId, []).push(row)
    const sent = db.selectFrom('officialLeaveTotal').selectAll().where('halfYearFrom', '=', halfYear.from)
    for (const row of await sent.where('officialId', 'in', ids).execute()) totals.set(row.officialId, row)
  }
  const ids = pluckIds(officials)
  await inBatches(ids, read, 2000)

  const elsewhere = await elsewhereDuring(db, ids, halfYear)

  function halfYearOf({id, unitId}: (typeof officials)[number]): HalfYearLeave {
    const isComplete =
      !elsewhere.has(id) && makers.get(directory.get(unitId)?.officeId ?? unitId)?.includes(id) === false
    return calculateHalfYearLeave({leaves: leaves.get(id) ?? [], total: totals.get(id), isComplete}, calendar, halfYear)
  }
  return new Map(officials.map((official) => [official.id, halfYearOf(official)]))
}
