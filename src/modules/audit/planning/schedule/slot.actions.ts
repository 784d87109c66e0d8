import {assertUnchanged, type Tx} from '#core'
import {invalidField} from '#lib'
import {holidayCalendar} from '#services/settings'
import {type Day, fiscalYearOf} from '#thai'
import {engagementFor, openPlanned} from '../../fieldwork/engagement/engagement.actions.ts'
import type {EngagementSlotTable, EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {joinTeam} from '../../fieldwork/team/join-team.ts'
import {slots, slotsOf, teamFrom} from './slot.store.ts'
import {
  type Accepted,
  followingDays,
  isCutShort,
  merged,
  type Placing,
  scheduleOf,
  splitAt,
  withWorkingDays,
} from './slot.ts'
import {checkPlacings, distinct, nameOf, refuseImpaired, requireInService} from './slot-checks.ts'
import {spread} from './working-time.ts'

/** `alone`: the team does not follow. `unmerged`: it stays apart from the slots that it adjoins. */
type Options = Accepted & {alone?: boolean; unmerged?: boolean}

/** The id in `engagement.<id>`, or that of an engagement which this opens for `item.<lineage>` of the approved plan. */
export async function engagementToPlace(tx: Tx, what: string): Promise<string> {
  const [kind, id = ''] = what.split('.')
  if (kind !== 'engagement' && kind !== 'item') throw invalidField('what', 'form.choiceUnknown')
  return kind === 'item' ? openPlanned(tx, id) : id
}

/**
 * Places an auditor's work on an engagement, or on an item of the approved plan, for which this opens an engagement.
 * The auditor joins its team.
 * @returns where the schedule shows it
 * @throws Refusal invalid at fields with impossible values; with `warnings` in its detail if there are objections
 */
export const placeSlot = (tx: Tx, {officialId, ...input}: Placing & Options & {what: string}): Promise<string> =>
  placeTeam(tx, [officialId], input)

/** The same for several auditors on the same days, who share the person-days evenly. */
export async function placeTeam(
  tx: Tx,
  officialIds: readonly string[],
  {what, accept, reason, unmerged, fromDay, toDay, personDays}: Omit<Placing, 'officialId'> & Options & {what: string},
): Promise<string> {
  const engagement = await engagementFor(tx, await engagementToPlace(tx, what), 'lead', null)
  await requireInService(tx, engagement, officialIds)
  const shares = spread(
    personDays,
    officialIds.map(() => 1),
  )
  const team = officialIds.map((officialId, at) => ({officialId, fromDay, toDay, personDays: shares[at] ?? 0}))
  for (const slot of await checkPlacings(tx, engagement, team, {accept, reason}))
    await slots.add(tx, {engagementId: engagement.id, ...slot}, 'slot-placed', {
      unitId: engagement.unitId,
      after: await nameOf(tx, slot),
      ...(slot.reason ? {reason: slot.reason} : {}),
    })
  await refuseImpaired(tx, engagement, officialIds, fromDay)
  for (const slot of team) await joinTeam(tx, engagement, slot.officialId, slot)
  for (const slot of unmerged ? [] : team) await mergeAround(tx, engagement, slot)
  return scheduleOf(fiscalYearOf(fromDay))
}

/** Changes the days or the auditor, who joins the team. @throws Refusal as `placeSlot`; conflict: changed meanwhile */
export async function moveSlot(
  tx: Tx,
  id: string,
  {version, accept, reason, alone, unmerged, ...slot}: Placing & Options & {version: number},
): Promise<string> {
  const {row, engagement} = await slotFor(tx, id, version)
  // The slot of somebody who has left the unit or is barred by now can still be ended.
  const assigns = !isCutShort(row, slot)
  if (assigns) await requireInService(tx, engagement, [slot.officialId])
  const moves = [{row, slot}, ...(alone ? [] : await followersOf(tx, engagement, row, slot))]
  const team = moves.map((each) => each.slot)
  const checked = await checkPlacings(
    tx,
    engagement,
    team,
    {accept, reason},
    moves.map((each) => each.row.id),
  )
  for (const [at, after] of checked.entries())
    await slots.change(tx, moves[at]!.row, after, 'slot-moved', {
      unitId: engagement.unitId,
      before: await nameOf(tx, moves[at]!.row),
      after: await nameOf(tx, after),
      ...(after.reason ? {reason: after.reason} : {}),
    })
  if (assigns) {
    await refuseImpaired(tx, engagement, distinct(team.map((each) => each.officialId)), slot.fromDay)
    await joinTeam(tx, engagement, slot.officialId, slot)
  }
  // the parts of a split slot stay apart while only their person-days change
  if (!unmerged && (['officialId', 'fromDay', 'toDay'] as const).some((name) => row[name] !== slot[name]))
    for (const each of team) await mergeAround(tx, engagement, each)
  return scheduleOf(fiscalYearOf(slot.fromDay))
}

/** An agency that was notified expects one team, so its days from this slot on move together. Days worked stay. */
async function followersOf(
  tx: Tx,
  {id, notifiedOn, startedOn}: EngagementTable,
  moved: EngagementSlotTable,
  to: Placing,
) {
  const isShifted =
    moved.fromDay < to.fromDay ? moved.toDay < to.toDay : moved.fromDay > to.fromDay && moved.toDay > to.toDay
  if (notifiedOn === null || !isShifted || moved.officialId !== to.officialId) return []
  const calendar = await holidayCalendar(tx.db)
  const team = (await teamFrom(tx.db, id, tx.today)).map(({officialId}) => officialId)
  return (await slotsOf(tx.db, id)).flatMap((row) => {
    const {officialId, personDays} = row
    const stays = row.toDay < moved.fromDay || (startedOn !== null && row.fromDay < tx.today)
    if (row.id === moved.id || stays || !team.includes(officialId)) return []
    return {row, slot: {officialId, personDays, ...followingDays(row, moved, to, calendar)}}
  })
}

/** Joins the slot that holds this first day with its auditor's adjoining ones. */
async function mergeAround(tx: Tx, {id, unitId}: EngagementTable, {officialId, fromDay}: Placing): Promise<void> {
  for (const side of [0, -1]) {
    const own = (await slotsOf(tx.db, id)).filter((row) => row.officialId === officialId)
    const at = own.findLastIndex((row) => row.fromDay <= fromDay) + side
    const first = own[at]
    const second = own[at + 1]
    if (!first || !second) continue
    const calendar = await holidayCalendar(tx.db)
    const whole = merged(first, second, calendar)
    if (!whole) continue
    const reason = distinct([first.reason, second.reason]).filter(Boolean).join('\n') || null
    const event = {unitId, after: await nameOf(tx, first), ...(reason && {reason})}
    await slots.remove(tx, second, 'slot-merged', event)
    await slots.change(tx, first, {...withWorkingDays(whole, calendar), reason}, 'slot-merged', event)
  }
}

/** Splits a slot in two on a day. @throws Refusal invalid at `onDay` */
export async function splitSlot(tx: Tx, id: string, {onDay, version}: {onDay: Day; version: number}): Promise<string> {
  const {row, engagement} = await slotFor(tx, id, version)
  if (onDay <= row.fromDay || onDay > row.toDay)
    throw invalidField('onDay', 'schedule.problem.splitOutside', {from: row.fromDay, to: row.toDay})
  if (row.personDays < 2) throw invalidField('onDay', 'schedule.problem.tooFewToSplit')
  const calendar = await holidayCalendar(tx.db)
  const [first, second] = splitAt(row, onDay, calendar)
  const {engagementId, officialId, reason} = row
  await slots.insert(tx, {engagementId, officialId, reason, ...withWorkingDays(second, calendar)})
  const after = {...(await nameOf(tx, row)), day: onDay}
  await slots.change(tx, row, withWorkingDays(first, calendar), 'slot-split', {unitId: engagement.unitId, after})
  return scheduleOf(fiscalYearOf(row.fromDay))
}

export async function removeSlot(tx: Tx, id: string, version: number): Promise<string> {
  const {row, engagement} = await slotFor(tx, id, version)
  await slots.remove(tx, row, 'slot-removed', {unitId: engagement.unitId, before: await nameOf(tx, row)})
  return scheduleOf(fiscalYearOf(row.fromDay))
}

async function slotFor(tx: Tx, id: string, version: number) {
  const row = await slots.locked(tx, id, null)
  const engagement = await engagementFor(tx, row.engagementId, 'lead', null)
  assertUnchanged(row, version)
  return {row, engagement}
}
