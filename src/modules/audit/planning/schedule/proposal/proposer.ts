// Calculates a proposed audit schedule. The same input always gives the same proposal.
import {addDays, type Day, daysBetween, endOfTime, monthOf} from '#thai'
import {mergeFreeDaysIntoPeriods} from '../free-days.ts'
import type {SlotPlacement} from '../slot.ts'
import {
  apportionByWeight,
  countSpanWorkingDays,
  type DateSpan,
  enclosingSpan,
  intersectSpans,
  listSpanWorkingDays,
} from '../working-time.ts'
import {
  type ExistingSlot,
  type ProposedScheduleBooking,
  type SchedulableWork,
  type ScheduleProposal,
  type ScheduleProposalItem,
  type ScheduleProposalReason,
  type SchedulingInput,
  sumPersonDays,
} from './proposal.ts'
import {
  findAuditorUnavailableReason,
  findBestAuditorBookings,
  type SchedulingGoal,
  type SlotSearchInput,
} from './search.ts'

/**
 * Removes the given periods and the auditor's leave from a scheduled slot, and returns the remaining parts. The part
 * before the proposal's start date is always kept. It keeps a proportional number of the slot's person-days, less any
 * days of leave.
 */
function cutSlot(
  slot: ProposedScheduleBooking,
  periods: readonly DateSpan[],
  {span, leaves, calendar}: SchedulingInput,
): ProposedScheduleBooking[] {
  const {officialId, personDays} = slot
  const lost = [...periods, ...leaves.filter((leave) => leave.officialId === officialId)]
  const working = listSpanWorkingDays(slot, calendar)
  const usable = working.filter((day) => !lost.some(({fromDay, toDay}) => fromDay <= day && day <= toDay))
  const ahead = usable.filter((day) => day >= span.fromDay)
  const elapsed = working.filter((day) => day < span.fromDay).length
  const done = Math.min(usable.length - ahead.length, Math.ceil((personDays * elapsed) / (working.length || 1)))
  const runs = mergeFreeDaysIntoPeriods(
    {slots: [], leaves: lost.map((each) => ({...each, officialId})), calendar},
    [officialId],
    ahead,
  )
  const shares = apportionByWeight(
    Math.min(personDays - done, ahead.length),
    runs.map((run) => countSpanWorkingDays(run, calendar)),
  )
  return [
    {...slot, toDay: addDays(span.fromDay, -1), personDays: done},
    ...runs.map((run, at) => ({...slot, ...run, personDays: shares[at] ?? 0})),
  ].filter((part) => part.personDays > 0)
}

/** Returns the reason why a slot must change and the days that it loses, or null if the slot can stay. */
function findSlotObstacle(
  slot: ExistingSlot,
  work: SchedulableWork,
  situation: SchedulingInput,
): {reason: ScheduleProposalReason; lost: DateSpan} | null {
  const {span, auditors, slots, leaves, calendar} = situation
  const {officialId} = slot
  const ahead = intersectSpans(slot, span)
  if (!ahead) return null
  const rest = {...ahead, toDay: slot.toDay}
  if (!auditors.includes(officialId)) return {reason: {kind: 'former', officialId}, lost: rest}
  const start = (enclosingSpan(slots.filter(({what}) => what === work.what)) ?? slot).fromDay
  const bar = work.barOf(officialId, start, rest.fromDay) ?? work.barOf(officialId, start, rest.toDay)
  if (bar) return {reason: {kind: 'barred', officialId, bar}, lost: rest}
  const lost = leaves
    .flatMap((leave) => (leave.officialId === officialId && intersectSpans(leave, ahead)) || [])
    .find((days) => countSpanWorkingDays(days, calendar) > 0)
  return lost ? {reason: {kind: 'away', officialId, values: lost}, lost} : null
}

/**
 * The working state while a schedule proposal is built. For each piece of audit work, `reasons` explains the
 * scheduler's choices and `days` lists the dates that it can use.
 */
type Draft = {
  situation: SchedulingInput
  bookings: ProposedScheduleBooking[]
  reasons: Map<string, ScheduleProposalReason[]>
  days: Map<SchedulableWork, Day[]>
}

/** The number of days by which a specially ordered audit may finish later in order to avoid displacing other work. */
const maxDelayDays = 7

/**
 * A specially ordered audit may take days from other scheduled audits. The scheduler makes several attempts, from least
 * to most disruptive. Each entry lists the risk levels of the audits that one attempt may displace.
 */
const displaceableRiskLevels: SchedulableWork['level'][][] = [
  [],
  [null, 'low'],
  [null, 'low', 'medium'],
  [null, 'low', 'medium', 'high'],
]

const filterByWork = <B extends {what: string}>(all: readonly B[], work: SchedulableWork) =>
  all.filter(({what}) => what === work.what)

const explain = ({reasons}: Draft, what: string, ...more: ScheduleProposalReason[]) =>
  reasons.getOrInsert(what, []).push(...more)

const countMissingDays = ({situation, bookings}: Draft, work: SchedulableWork) =>
  Math.max(
    0,
    work.unplaced + sumPersonDays(filterByWork(situation.slots, work)) - sumPersonDays(filterByWork(bookings, work)),
  )

export function proposeSchedule<W extends SchedulableWork>(situation: SchedulingInput<W>): ScheduleProposal<W> {
  const works = situation.works.toSorted(
    (a, b) =>
      Number(b.isOrdered) - Number(a.isOrdered) ||
      (a.specialDueOn ?? '9').localeCompare(b.specialDueOn ?? '9') ||
      (b.risk ?? 0) - (a.risk ?? 0) ||
      (a.months?.length ?? 12) - (b.months?.length ?? 12),
  )
  const working = listSpanWorkingDays(situation.span, situation.calendar)
  // A special audit's due date is ignored if it has already passed, so that the audit is still scheduled.
  const suits = ({months, specialDueOn: last}: SchedulableWork, day: Day) =>
    (months?.includes(monthOf(day)) ?? true) && (!last || day <= last || last < working[0]!)
  const days = new Map(works.map((work) => [work, working.filter((day) => suits(work, day))]))
  const draft: Draft = {situation, bookings: [...situation.slots], reasons: new Map(), days}
  if (situation.isAnew) for (const work of works) clearObstacles(draft, work)
  for (const [at, work] of works.entries())
    if (countMissingDays(draft, work) > 0) scheduleWork(draft, work, works.slice(at + 1))
  return {
    items: works
      .map((work) => buildProposalItem(draft, work))
      .filter(({cuts, additions}) => cuts.length + additions.length > 0),
    unfit: works
      .filter((work) => countMissingDays(draft, work) > 0)
      .map((work) => ({work, missing: countMissingDays(draft, work), reasons: explainUnscheduled(draft, work)})),
  }
}

function clearObstacles(draft: Draft, work: SchedulableWork): void {
  for (const slot of filterByWork(draft.situation.slots, work)) {
    const obstacle = findSlotObstacle(slot, work, draft.situation)
    if (!obstacle) continue
    draft.bookings = draft.bookings.flatMap((each) =>
      each === slot ? cutSlot(slot, [obstacle.lost], draft.situation) : each,
    )
    explain(draft, work.what, obstacle.reason)
  }
}

function chooseGoal(work: SchedulableWork, {slots}: SchedulingInput): SchedulingGoal {
  if (filterByWork(slots, work).length > 0) return 'nearest'
  if (work.isOrdered) return 'soonest'
  return work.level === 'high' ? 'early' : 'even'
}

function scheduleWork(draft: Draft, work: SchedulableWork, later: readonly SchedulableWork[]): void {
  const {situation} = draft
  const aim = chooseGoal(work, situation)
  const demandOn = estimateDemand(draft, later)
  function book(days: readonly Day[], personDays: number) {
    if (personDays === 0) return
    const search = {situation, bookings: draft.bookings, work, aim, personDays, days, demandOn}
    const found = aim === 'soonest' && situation.isAnew ? displace(draft, search) : findBestAuditorBookings(search)
    draft.bookings.push(...found)
  }
  const days = draft.days.get(work) ?? []
  const rounds = aim === 'nearest' ? [] : splitIntoRounds(days, work.times)
  const shares = apportionByWeight(
    countMissingDays(draft, work),
    rounds.map(() => 1),
  )
  for (const [at, round] of rounds.entries()) book(round, shares[at] ?? 0)
  book(days, countMissingDays(draft, work))
  const added = filterByWork(draft.bookings, work).filter(({id}) => id === null)
  if (added.length === 0) return
  explain(draft, work.what, {kind: aim}, ...explainStaffing(draft, work, added))
  if (rounds.length > 0) explain(draft, work.what, {kind: 'rounds', values: {times: work.times}})
}

/**
 * For an audit that is carried out several times a year, divides the usable days into one group of months for each
 * repetition.
 */
function splitIntoRounds(days: readonly Day[], times: number): Day[][] {
  const months = [...new Set(days.map(monthOf))]
  const rounds = Map.groupBy(days, (day) => Math.floor((months.indexOf(monthOf(day)) * times) / months.length))
  return rounds.size > 1 ? [...rounds.values()] : []
}

/**
 * Estimates how many person-days the audits that are not scheduled yet will need from each auditor in each month,
 * assuming an even spread. An audit with many possible dates can then leave room for audits with few.
 */
function estimateDemand(draft: Draft, works: readonly SchedulableWork[]): SlotSearchInput['demandOn'] {
  const demands = works.map((work) => {
    const months = new Set(draft.days.get(work)?.map(monthOf))
    const team = work.team.length > 0 ? work.team : draft.situation.auditors
    return {months, team, share: countMissingDays(draft, work) / months.size / team.length}
  })
  return (officialId, month) =>
    demands.reduce(
      (sum, {months, team, share}) => (months.has(month) && team.includes(officialId) ? sum + share : sum),
      0,
    )
}

/**
 * Makes room in the draft schedule for an audit that was specially ordered. It finds days for that audit, and takes
 * them away from the other audits booked on those days.
 */
function displace(draft: Draft, search: SlotSearchInput): ProposedScheduleBooking[] {
  const {situation} = draft
  const attempts = displaceableRiskLevels.map((levels) => {
    const yielding = situation.works
      .filter(({what, isOrdered, level}) => !isOrdered && levels.includes(level) && !search.work.rivals.includes(what))
      .map(({what}) => what)
    const found = findBestAuditorBookings({
      ...search,
      bookings: draft.bookings.filter(({what}) => !yielding.includes(what)),
    })
    return {found, personDays: sumPersonDays(found), end: enclosingSpan(found)?.toDay ?? endOfTime}
  })
  const fullest = attempts.filter((one) => attempts.every(({personDays}) => personDays <= one.personDays))
  const found = fullest.find((one) => fullest.every(({end}) => daysBetween(end, one.end) <= maxDelayDays))?.found ?? []
  draft.bookings = draft.bookings.flatMap((booking) => {
    const lost = found.filter((each) => collide(each, booking))
    if (lost.length === 0) return booking
    explain(draft, booking.what, {kind: 'displaced', what: search.work.what})
    return cutSlot(booking, lost, situation)
  })
  return found
}

const collide = (one: SlotPlacement, other: SlotPlacement) =>
  one.officialId === other.officialId && intersectSpans(one, other) !== null

function explainStaffing(
  {situation, bookings, days}: Draft,
  work: SchedulableWork,
  added: readonly ProposedScheduleBooking[],
): ScheduleProposalReason[] {
  const span = {fromDay: enclosingSpan(added)?.fromDay ?? endOfTime, toDay: days.get(work)?.at(-1) ?? endOfTime}
  const chosen = [...new Set(added.map(({officialId}) => officialId))]
  const passedOver = situation.auditors.filter((id) => !chosen.includes(id))
  const exclusions = (ids: string[]) =>
    ids.flatMap((id) => findAuditorUnavailableReason({work, bookings}, id, span) ?? [])
  if (work.team.length === 0) return [{kind: 'noTeam'}, ...exclusions(passedOver)]
  const outsiders = chosen.filter((id) => !work.team.includes(id)).map((officialId) => ({kind: 'outsider', officialId}))
  return [
    ...(outsiders.length > 0 ? outsiders : [{kind: 'team'}]),
    ...exclusions(passedOver.filter((id) => work.team.includes(id))),
  ]
}

function explainUnscheduled(
  {situation: {auditors}, bookings, days}: Draft,
  work: SchedulableWork,
): ScheduleProposalReason[] {
  const fromDay = days.get(work)?.[0]
  const toDay = days.get(work)?.at(-1)
  if (!fromDay || !toDay) return [{kind: 'monthsPast'}]
  const excluded = auditors.flatMap((id) => findAuditorUnavailableReason({work, bookings}, id, {fromDay, toDay}) ?? [])
  return [{kind: excluded.length === auditors.length ? 'nobody' : 'full'}, ...excluded]
}

const toPlacement = ({officialId, fromDay, toDay, personDays}: SlotPlacement) => ({
  officialId,
  fromDay,
  toDay,
  personDays,
})

function buildProposalItem<W extends SchedulableWork>(
  {situation: {slots}, bookings, reasons}: Draft,
  work: W,
): ScheduleProposalItem<W> {
  const own = filterByWork(bookings, work).sort((a, b) => a.fromDay.localeCompare(b.fromDay))
  const partsOf = (slotId: string | null) => own.filter(({id}) => id === slotId).map(toPlacement)
  const additions = partsOf(null)
  const inTheWay = slots.filter((slot) => slot.what !== work.what && additions.some((each) => collide(each, slot)))
  return {
    work,
    cuts: filterByWork(slots, work)
      .filter((slot) => !own.includes(slot))
      .map((slot) => ({slot, remains: partsOf(slot.id)})),
    additions,
    needs: [...new Set(inTheWay.map(({what}) => what))],
    reasons: reasons.get(work.what) ?? [],
  }
}
