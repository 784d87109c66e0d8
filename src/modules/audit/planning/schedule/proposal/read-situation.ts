// Loads the input for a schedule proposal, including which auditors are independent of which work.

import type {Ability, Deps} from '#core'
import {tiedTo} from '#services/interests'
import {addYears, type Day} from '#thai'
import {daysGone, staffedSlots} from '../../../fieldwork/team/departure.store.ts'
import {impairmentRecords} from '../../../fieldwork/team/impairment.store.ts'
import {findImpairments, type Impairment, type ImpairmentRecords} from '../../../fieldwork/team/impairment.ts'
import {unitsConcerned} from '../../../fieldwork/team/units-concerned.ts'
import {basisOfYear} from '../../plan/planning-basis.store.ts'
import {levelOf} from '../../plan/planning-basis.ts'
import type {ScheduleRead} from '../schedule.page.ts'
import {leavesOf} from '../schedule.store.ts'
import {slotsOfYear} from '../slot.store.ts'
import {type WorkRow, worksOfYear} from '../work.store.ts'
import {type Span, spanOfYear} from '../working-time.ts'
import type {Situation, Work} from './proposal.ts'

export type NamedWork = Work & WorkRow

/**
 * Loads the input for a schedule proposal. `rescheduleFrom` is the date from which existing slots may change, or null
 * if none may. Days before today never change.
 */
export async function readSituation(
  deps: Deps,
  ability: Ability,
  read: ScheduleRead,
  anewFrom: Day | null,
): Promise<Situation<NamedWork>> {
  const {db} = deps
  const {unitId, year, calendar} = read
  const today = deps.clock.today()
  const {fromDay, toDay} = spanOfYear(year)
  const around = {fromDay: addYears(fromDay, -1), toDay: addYears(toDay, 1)}
  const auditors = read.auditors.filter((row) => row.unitId === unitId).map(({id}) => id)
  const rows = await worksOfYear(db, ability, unitId, year, today)
  const basis = await basisOfYear(db, unitId, year)
  const recordsOf = await impairmentRecords(db, rows, auditors, today)
  const people = auditors.map((id) => ({id, officialId: id}))
  const ties = new Map<string, Set<string>>()
  for (const {agencyId} of rows) if (!ties.has(agencyId)) ties.set(agencyId, await tiedTo(deps, people, {agencyId}))
  const concerned = new Map(rows.map((row) => [row, unitsConcerned(recordsOf(row).units, row, around.fromDay, toDay)]))
  const advises = (advice: WorkRow, audit: WorkRow) =>
    advice.kind === 'consulting' && audit.kind !== 'consulting' && concerned.get(audit)?.has(advice.agencyId)
  const slots = await staffedSlots(db, unitId, await slotsOfYear(db, ability, unitId, around))
  return {
    works: rows.map((row) => ({
      ...row,
      level: row.risk === null ? null : levelOf(row.risk, basis),
      tied: [...(ties.get(row.agencyId) ?? [])],
      rivals: rows.filter((other) => advises(row, other) || advises(other, row)).map(({what}) => what),
      barOf: barsOf(row, recordsOf(row), around),
    })),
    auditors,
    slots: slots.map((slot) => ({...slot, what: `engagement.${slot.engagementId}`})),
    leaves: [...(await leavesOf(db, auditors, around)), ...(await daysGone(db, unitId, auditors, around))],
    calendar,
    span: {fromDay: [fromDay, today, anewFrom ?? today].reduce((a, b) => (a > b ? a : b)), toDay},
    isAnew: anewFrom !== null,
  }
}

/**
 * Builds the function that checks whether an auditor is barred from the work. It is called for every day, so it caches
 * results and skips auditors who are never barred.
 */
function barsOf(work: WorkRow, records: ImpairmentRecords, {fromDay, toDay}: Span): Work['barOf'] {
  const cache = new Map<string, Impairment[]>()
  const barsOn = (firstSlot: Day, day: Day) =>
    cache.getOrInsertComputed(firstSlot + day, () =>
      findImpairments({...records, firstSlot}, work, day).filter(({bars}) => bars),
    )
  const everBarred = new Set([...barsOn(fromDay, fromDay), ...barsOn(fromDay, toDay)].map(({officialId}) => officialId))
  return (id, start, day) =>
    (everBarred.has(id) && barsOn(start, day).find(({officialId}) => officialId === id)?.message) || null
}
