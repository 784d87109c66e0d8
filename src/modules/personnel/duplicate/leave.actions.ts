// The leave of two files that become one: no day counts twice, and no figure is lost.
import type {Reader, Tx} from '#core'
import type {Message} from '#lib'
import {clashes, firstHalf, lastHalf} from '../leave/days.ts'
import {leaves, totals} from '../leave/leave.store.ts'
import {halfYearOf} from '../leave/leave.ts'
import {peopleOf} from '../leave/person.store.ts'
import type {LeaveTable} from '../leave/tables.ts'

const figures = [
  'leaveHalves',
  'leaveTimes',
  'lateTimes',
  'unexcusedHalves',
  'daysAway',
  'vacationHalves',
  'vacationLeftHalves',
] as const

const pairs = <Row>(kept: readonly Row[], others: readonly Row[], match: (one: Row, other: Row) => boolean) =>
  kept.flatMap((one) => others.filter((other) => match(one, other)).map((other) => [one, other] as const))

const isSame = (one: LeaveTable, other: LeaveTable) =>
  one.kind === other.kind && firstHalf(one) === firstHalf(other) && lastHalf(one) === lastHalf(other)

/** Only a person can say which of two files is right, so a difference prevents the merger. */
export async function planLeave(db: Reader, keptId: string, otherId: string) {
  const people = await peopleOf(db, [keptId, otherId])
  const kept = people.get(keptId)!
  const ending = people.get(otherId)!
  const forms = pairs(kept.leaves, ending.leaves, clashes)
  const halves = pairs(kept.totals, ending.totals, (one, other) => one.halfYearFrom === other.halfYearFrom)
  const problems: Message[] = []
  for (const [one, other] of forms)
    if (!isSame(one, other)) problems.push({key: 'duplicate.refused.leave', values: {from: one.fromDay, to: one.toDay}})
  for (const [one, other] of halves)
    if (figures.some((name) => one[name] !== null && other[name] !== null && one[name] !== other[name]))
      problems.push({key: 'duplicate.refused.leaveTotal', values: halfYearOf(one.halfYearFrom)})
  return {forms, halves, problems, unitId: kept.unitId}
}

const progress = ({state, cancelFrom}: LeaveTable) => Number(state === 'approved') + Number(cancelFrom !== null)

/** Of a form that both have, the copy that got further counts. The other stays readable as cancelled. */
export async function mergeLeave(
  tx: Tx,
  {forms, halves, unitId}: Awaited<ReturnType<typeof planLeave>>,
  reason: string,
) {
  const more = {unitId, reason}
  for (const [one, other] of forms) {
    const [kept, copy] = progress(other) > progress(one) ? [other, one] : [one, other]
    await leaves.change(
      tx,
      copy,
      {state: 'cancelled', cancelFrom: null, cancelFromNoon: 0},
      'duplicate-cancelled',
      more,
    )
    if (copy.hasCertificate > kept.hasCertificate) await leaves.change(tx, kept, {hasCertificate: 1}, 'corrected', more)
  }
  for (const [kept, other] of halves) {
    const joined = Object.fromEntries(figures.map((name) => [name, kept[name] ?? other[name]]))
    const {formsIncluded} = kept.leaveHalves === null && other.leaveHalves !== null ? other : kept
    await totals.change(tx, kept, {...joined, formsIncluded}, 'totals-recorded', more)
  }
}
