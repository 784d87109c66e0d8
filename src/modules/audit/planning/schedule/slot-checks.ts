// What every placing of days passes, whichever form it comes from.

import type {Tx} from '#core'
import {invalid, invalidField, type Message, type Problem, Refusal} from '#lib'
import {holidayCalendar} from '#services/settings'
import type {Day} from '#thai'
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {impairmentsOf} from '../../fieldwork/team/impairment.store.ts'
import {auditorNames, visibleAuditors} from '../auditor/auditor.store.ts'
import {leavesOf} from './leave.store.ts'
import {lockAuditor, lookBackEnds, plannedMonths, slotsAround} from './slot.store.ts'
import {
  type Accepted,
  type Around,
  type Placing,
  problemsOf,
  type Warning,
  warningsOf,
  withWorkingDays,
} from './slot.ts'
import {monthAround} from './working-time.ts'

export const nameOf = async (tx: Tx, {officialId}: Pick<Placing, 'officialId'>) => ({
  auditor: (await auditorNames(tx.db, [officialId])).get(officialId) ?? null,
})

export async function requireInService(
  tx: Tx,
  {unitId}: EngagementTable,
  officialIds: readonly string[],
): Promise<void> {
  const auditors = await visibleAuditors(tx.db, tx.ability)
  if (!officialIds.every((id) => auditors.some((row) => row.id === id && row.unitId === unitId)))
    throw invalidField('officialId', 'schedule.problem.notInService')
}

/** What holds for the whole team is said once. */
export const distinct = <T>(all: T[]): T[] => [...new Map(all.map((each) => [JSON.stringify(each), each])).values()]

/** @returns the slots, each with the reason to store, or null if there are no objections to it */
export async function checkPlacings(
  tx: Tx,
  engagement: EngagementTable,
  team: readonly Placing[],
  {accept, reason}: Accepted,
  movedIds: readonly string[] = [],
) {
  const checked = []
  for (const slot of team) {
    await lockAuditor(tx.db, slot.officialId)
    const stored = await aroundOf(tx, engagement, slot, movedIds)
    const own = team.filter((each) => each !== slot && each.officialId === slot.officialId)
    const alongside = own.map((each) => ({...each, engagementId: engagement.id, title: engagement.title}))
    const around = {...stored, slots: [...stored.slots, ...alongside]}
    checked.push({
      slot: withWorkingDays(slot, around.calendar),
      warnings: warningsOf(slot, around),
      problems: problemsOf(slot, around),
    })
  }
  const warnings = distinct(checked.flatMap((each) => each.warnings))
  const open = warnings.filter(({kind}) => !accept.includes(kind))
  const problems: Problem[] = [
    ...distinct(checked.flatMap((each) => each.problems)),
    ...open.map(({message}) => ({field: 'accept', message})),
    ...(open.length === 0 && warnings.length > 0 && reason === null
      ? [{field: 'reason', message: {key: 'form.required'}}]
      : []),
  ]
  if (problems.length > 0) throw warned(problems, warnings)
  return checked.map((each) => ({...each.slot, reason: each.warnings.length > 0 ? reason : null}))
}

const warned = (problems: Problem[], warnings: Warning[]) =>
  new Refusal('invalid', {key: 'refusal.invalid'}, problems, {warnings})

/** Everything else the auditor has in the months of the slot. */
async function aroundOf(
  tx: Tx,
  {id, fiscalYear, planItemId, specialDueOn}: EngagementTable,
  slot: Placing,
  movedIds: readonly string[],
): Promise<Around> {
  const months = {fromDay: monthAround(slot.fromDay).fromDay, toDay: monthAround(slot.toDay).toDay}
  return {
    name: (await nameOf(tx, slot)).auditor ?? '',
    engagementId: id,
    fiscalYear,
    plannedMonths: await plannedMonths(tx.db, planItemId),
    specialDueOn,
    slots: (await slotsAround(tx.db, slot.officialId, months)).filter((row) => !movedIds.includes(row.id)),
    leaves: await leavesOf(tx.db, [slot.officialId], months),
    calendar: await holidayCalendar(tx.db),
  }
}

/**
 * Checked after the slot is saved, because the engagement may begin with it.
 * @throws Refusal invalid at `officialId`
 */
export async function refuseImpaired(
  tx: Tx,
  engagement: EngagementTable,
  officialIds: readonly string[],
  fromDay: Day,
): Promise<void> {
  const found = await impairmentsOf(tx.db, engagement, officialIds, fromDay)
  const barring = found.filter(({bars}) => bars)
  if (barring.length === 0) return
  const problems: Problem[] = []
  for (const {officialId, kind, reference, what} of barring) {
    const name = (await nameOf(tx, {officialId})).auditor ?? ''
    const until = kind === 'look-back' && reference ? await lookBackEnds(tx.db, officialId, reference) : null
    const message: Message = until
      ? {key: 'schedule.problem.lookBack', values: {name, what, until}}
      : {key: 'schedule.problem.impaired', values: {name, what}}
    problems.push({field: 'officialId', message})
  }
  throw invalid(problems)
}
