// Loads the input for a schedule proposal, including which auditors are independent of which work.

import type {Ability, Deps} from '#core'
import {findConflictedPeople} from '#services/interests'
import {addYears, type Day} from '#thai'
import {listPeriodsAfterDeparture, trimSlotsAtDeparture} from '../../../fieldwork/team/departure.store.ts'
import {loadImpairmentRecords} from '../../../fieldwork/team/impairment.store.ts'
import {findImpairments, type Impairment, type ImpairmentRecords} from '../../../fieldwork/team/impairment.ts'
import {findUnitsCoveredByAudit} from '../../../fieldwork/team/units-concerned.ts'
import {loadPlanningBasis} from '../../plan/planning-basis.store.ts'
import {classifyRiskScore} from '../../plan/planning-basis.ts'
import type {ScheduleData} from '../schedule.page.ts'
import {listAuditorAbsences} from '../schedule.store.ts'
import {listUnitSlots} from '../slot.store.ts'
import {listSchedulableWork, type SchedulableWorkRow} from '../work.store.ts'
import {type DateSpan, fiscalYearSpan} from '../working-time.ts'
import type {SchedulableWork, SchedulingInput} from './proposal.ts'

export type NamedSchedulableWork = SchedulableWork & SchedulableWorkRow

/**
 * Loads the input for a schedule proposal. `rescheduleFrom` is the date from which existing slots may change, or null
 * if none may. Days before today never change.
 */
export async function loadSchedulingInput(
  deps: Deps,
  ability: Ability,
  read: ScheduleData,
  rescheduleFrom: Day | null,
): Promise<SchedulingInput<NamedSchedulableWork>> {
  const {db} = deps
  const {unitId, year, calendar} = read
  const today = deps.clock.today()
  const {fromDay, toDay} = fiscalYearSpan(year)
  const around = {fromDay: addYears(fromDay, -1), toDay: addYears(toDay, 1)}
  const auditors = read.auditors.filter((row) => row.unitId === unitId).map(({id}) => id)
  const rows = await listSchedulableWork(db, ability, unitId, year, today)
  const basis = await loadPlanningBasis(db, unitId, year)
  const recordsOf = await loadImpairmentRecords(db, rows, auditors, today)
  const people = auditors.map((id) => ({id, officialId: id}))
  const ties = new Map<string, Set<string>>()
  for (const agencyId of rows.flatMap(({agencyIds}) => agencyIds))
    if (!ties.has(agencyId)) ties.set(agencyId, await findConflictedPeople(deps, people, {agencyId}))
  const concerned = new Map(
    rows.map((row) => [row, findUnitsCoveredByAudit(recordsOf(row), row, around.fromDay, toDay)]),
  )
  const advises = (advice: SchedulableWorkRow, audit: SchedulableWorkRow) =>
    advice.kind === 'consulting' && audit.kind !== 'consulting' && concerned.get(audit)?.has(advice.agencyId)
  const slots = await trimSlotsAtDeparture(db, unitId, await listUnitSlots(db, ability, unitId, around, today))
  return {
    works: rows.map((row) => ({
      ...row,
      level: row.risk === null ? null : classifyRiskScore(row.risk, basis),
      tied: [...new Set(row.agencyIds.flatMap((id) => [...(ties.get(id) ?? [])]))],
      rivals: rows.filter((other) => advises(row, other) || advises(other, row)).map(({what}) => what),
      barOf: buildBarCheck(row, recordsOf(row), around),
    })),
    auditors,
    slots: slots.map((slot) => ({...slot, what: `engagement.${slot.engagementId}`})),
    leaves: [
      ...(await listAuditorAbsences(db, auditors, around)),
      ...(await listPeriodsAfterDeparture(db, unitId, auditors, around)),
    ],
    calendar,
    span: {fromDay: [fromDay, today, rescheduleFrom ?? today].reduce((a, b) => (a > b ? a : b)), toDay},
    isAnew: rescheduleFrom !== null,
  }
}

/**
 * Builds the function that checks whether an auditor is barred from the work. It is called for every day, so it caches
 * results and skips auditors who are never barred.
 */
function buildBarCheck(
  work: SchedulableWorkRow,
  records: ImpairmentRecords,
  {fromDay, toDay}: DateSpan,
): SchedulableWork['barOf'] {
  const cache = new Map<string, Impairment[]>()
  const barsOn = (firstSlot: Day, day: Day) =>
    cache.getOrInsertComputed(firstSlot + day, () =>
      findImpairments({...records, firstSlot}, work, day).filter(({bars}) => bars),
    )
  const everBarred = new Set([...barsOn(fromDay, fromDay), ...barsOn(fromDay, toDay)].map(({officialId}) => officialId))
  return (id, start, day) =>
    (everBarred.has(id) && barsOn(start, day).find(({officialId}) => officialId === id)?.message) || null
}
