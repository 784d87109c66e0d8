// Calculates a proposed audit schedule. The same input always gives the same proposal.
import {addDays, type Day, daysBetween, endOfTime, monthOf} from '#thai'
import {runsOf} from '../free-days.ts'
import type {Placing} from '../slot.ts'
import {hullOf, overlap, type Span, spread, workingDaysIn, workingDaysOf} from '../working-time.ts'
import {
  type Booking,
  type Item,
  type Proposal,
  personDaysOf,
  type Reason,
  type Situation,
  type Slot,
  type Work,
} from './proposal.ts'
import {type Aim, exclusionOf, findDays, type Search} from './search.ts'


/**
 * Returns the parts of a slot that remain after removing these periods and the auditor's leave. The part before the
 * proposal's start date is kept, with its share of the person-days less those lost to leave.
 */
function cut(slot: Booking, periods: readonly Span[], {span, leaves, calendar}: Situation): Booking[] {
  const {officialId, personDays} = slot
  const lost = [...periods, ...leaves.filter((leave) => leave.officialId === officialId)]
  const working = workingDaysOf(slot, calendar)
  const usable = working.filter((day) => !lost.some(({fromDay, toDay}) => fromDay <= day && day <= toDay))
  const ahead = usable.filter((day) => day >= span.fromDay)
  const elapsed = working.filter((day) => day < span.fromDay).length
  const done = Math.min(usable.length - ahead.length, Math.ceil((personDays * elapsed) / (working.length || 1)))
  const runs = runsOf({slots: [], leaves: lost.map((each) => ({...each, officialId})), calendar}, [officialId], ahead)
  const shares = spread(
    Math.min(personDays - done, ahead.length),
    runs.map((run) => workingDaysIn(run, calendar)),
  )
  return [
    {...slot, toDay: addDays(span.fromDay, -1), personDays: done},
    ...runs.map((run, at) => ({...slot, ...run, personDays: shares[at] ?? 0})),
  ].filter((part) => part.personDays > 0)
}

/** Returns the reason why a slot must change and the days that it loses, or null if the slot can stay. */
function obstacleOf(slot: Slot, work: Work, situation: Situation): {reason: Reason; lost: Span} | null {
  const {span, auditors, slots, leaves, calendar} = situation
  const {officialId} = slot
  const ahead = overlap(slot, span)
  if (!ahead) return null
  const rest = {...ahead, toDay: slot.toDay}
  if (!auditors.includes(officialId)) return {reason: {kind: 'former', officialId}, lost: rest}
  const start = (hullOf(slots.filter(({what}) => what === work.what)) ?? slot).fromDay
  const bar = work.barOf(officialId, start, rest.fromDay) ?? work.barOf(officialId, start, rest.toDay)
  if (bar) return {reason: {kind: 'barred', officialId, bar}, lost: rest}
  const lost = leaves
    .flatMap((leave) => (leave.officialId === officialId && overlap(leave, ahead)) || [])
    .find((days) => workingDaysIn(days, calendar) > 0)
  return lost ? {reason: {kind: 'away', officialId, values: lost}, lost} : null
}

/** The proposal under construction, with the reasons and usable days for each piece of work. */
type Draft = {situation: Situation; bookings: Booking[]; reasons: Map<string, Reason[]>; days: Map<Work, Day[]>}

/** The number of days by which a specially ordered audit may finish later in order to avoid displacing other work. */
const patience = 7

/**
 * The risk levels of the work that a specially ordered audit may displace, for each attempt from least to most
 * disruptive.
 */
const displaceable: Work['level'][][] = [[], [null, 'low'], [null, 'low', 'medium'], [null, 'low', 'medium', 'high']]

const ofWork = <B extends {what: string}>(all: readonly B[], work: Work) => all.filter(({what}) => what === work.what)

const explain = ({reasons}: Draft, what: string, ...more: Reason[]) => reasons.getOrInsert(what, []).push(...more)

const missingOf = ({situation, bookings}: Draft, work: Work) =>
  Math.max(0, work.unplaced + personDaysOf(ofWork(situation.slots, work)) - personDaysOf(ofWork(bookings, work)))

export function propose<W extends Work>(situation: Situation<W>): Proposal<W> {
  const works = situation.works.toSorted(
    (a, b) =>
      Number(b.isOrdered) - Number(a.isOrdered) ||
      (a.specialDueOn ?? '9').localeCompare(b.specialDueOn ?? '9') ||
      (b.risk ?? 0) - (a.risk ?? 0) ||
      (a.months?.length ?? 12) - (b.months?.length ?? 12),
  )
  const working = workingDaysOf(situation.span, situation.calendar)
  // A special audit's due date is ignored if it has already passed, so that the audit is still scheduled.
  const suits = ({months, specialDueOn: last}: Work, day: Day) =>
    (months?.includes(monthOf(day)) ?? true) && (!last || day <= last || last < working[0]!)
  const days = new Map(works.map((work) => [work, working.filter((day) => suits(work, day))]))
  const draft: Draft = {situation, bookings: [...situation.slots], reasons: new Map(), days}
  if (situation.isAnew) for (const work of works) clearObstacles(draft, work)
  for (const [at, work] of works.entries()) if (missingOf(draft, work) > 0) place(draft, work, works.slice(at + 1))
  return {
    items: works.map((work) => itemOf(draft, work)).filter(({cuts, additions}) => cuts.length + additions.length > 0),
    unfit: works
      .filter((work) => missingOf(draft, work) > 0)
      .map((work) => ({work, missing: missingOf(draft, work), reasons: whyUnfit(draft, work)})),
  }
}

function clearObstacles(draft: Draft, work: Work): void {
  for (const slot of ofWork(draft.situation.slots, work)) {
    const obstacle = obstacleOf(slot, work, draft.situation)
    if (!obstacle) continue
    draft.bookings = draft.bookings.flatMap((each) =>
      each === slot ? cut(slot, [obstacle.lost], draft.situation) : each,
    )
    explain(draft, work.what, obstacle.reason)
  }
}

function aimOf(work: Work, {slots}: Situation): Aim {
  if (ofWork(slots, work).length > 0) return 'nearest'
  if (work.isOrdered) return 'soonest'
  return work.level === 'high' ? 'early' : 'even'
}

function place(draft: Draft, work: Work, later: readonly Work[]): void {
  const {situation} = draft
  const aim = aimOf(work, situation)
  const demandOn = demandOf(draft, later)
  function book(days: readonly Day[], personDays: number) {
    if (personDays === 0) return
    const search = {situation, bookings: draft.bookings, work, aim, personDays, days, demandOn}
    const found = aim === 'soonest' && situation.isAnew ? displace(draft, search) : findDays(search)
    draft.bookings.push(...found)
  }
  const days = draft.days.get(work) ?? []
  const rounds = aim === 'nearest' ? [] : roundsOf(days, work.times)
  const shares = spread(
    missingOf(draft, work),
    rounds.map(() => 1),
  )
  for (const [at, round] of rounds.entries()) book(round, shares[at] ?? 0)
  book(days, missingOf(draft, work))
  const added = ofWork(draft.bookings, work).filter(({id}) => id === null)
  if (added.length === 0) return
  explain(draft, work.what, {kind: aim}, ...whyThesePeople(draft, work, added))
  if (rounds.length > 0) explain(draft, work.what, {kind: 'rounds', values: {times: work.times}})
}

/** Splits the usable days by month into one group per round, for an audit that the plan repeats several times. */
function roundsOf(days: readonly Day[], times: number): Day[][] {
  const months = [...new Set(days.map(monthOf))]
  const rounds = Map.groupBy(days, (day) => Math.floor((months.indexOf(monthOf(day)) * times) / months.length))
  return rounds.size > 1 ? [...rounds.values()] : []
}

/**
 * Estimates how many person-days the remaining work needs per auditor and month, assuming an even spread. Flexible work
 * can then leave room for work with fewer options.
 */
function demandOf(draft: Draft, works: readonly Work[]): Search['demandOn'] {
  const demands = works.map((work) => {
    const months = new Set(draft.days.get(work)?.map(monthOf))
    const team = work.team.length > 0 ? work.team : draft.situation.auditors
    return {months, team, share: missingOf(draft, work) / months.size / team.length}
  })
  return (officialId, month) =>
    demands.reduce(
      (sum, {months, team, share}) => (months.has(month) && team.includes(officialId) ? sum + share : sum),
      0,
    )
}

/** Finds days for a specially ordered audit, and cuts those days from the slots that occupy them. */
function displace(draft: Draft, search: Search): Booking[] {
  const {situation} = draft
  const attempts = displaceable.map((levels) => {
    const yielding = situation.works
      .filter(({what, isOrdered, level}) => !isOrdered && levels.includes(level) && !search.work.rivals.includes(what))
      .map(({what}) => what)
    const found = findDays({...search, bookings: draft.bookings.filter(({what}) => !yielding.includes(what))})
    return {found, personDays: personDaysOf(found), end: hullOf(found)?.toDay ?? endOfTime}
  })
  const fullest = attempts.filter((one) => attempts.every(({personDays}) => personDays <= one.personDays))
  const found = fullest.find((one) => fullest.every(({end}) => daysBetween(end, one.end) <= patience))?.found ?? []
  draft.bookings = draft.bookings.flatMap((booking) => {
    const lost = found.filter((each) => collide(each, booking))
    if (lost.length === 0) return booking
    explain(draft, booking.what, {kind: 'displaced', what: search.work.what})
    return cut(booking, lost, situation)
  })
  return found
}

const collide = (one: Placing, other: Placing) => one.officialId === other.officialId && overlap(one, other) !== null

function whyThesePeople({situation, bookings, days}: Draft, work: Work, added: readonly Booking[]): Reason[] {
  const span = {fromDay: hullOf(added)?.fromDay ?? endOfTime, toDay: days.get(work)?.at(-1) ?? endOfTime}
  const chosen = [...new Set(added.map(({officialId}) => officialId))]
  const passedOver = situation.auditors.filter((id) => !chosen.includes(id))
  const exclusions = (ids: string[]) => ids.flatMap((id) => exclusionOf({work, bookings}, id, span) ?? [])
  if (work.team.length === 0) return [{kind: 'noTeam'}, ...exclusions(passedOver)]
  const outsiders = chosen.filter((id) => !work.team.includes(id)).map((officialId) => ({kind: 'outsider', officialId}))
  return [
    ...(outsiders.length > 0 ? outsiders : [{kind: 'team'}]),
    ...exclusions(passedOver.filter((id) => work.team.includes(id))),
  ]
}

function whyUnfit({situation: {auditors}, bookings, days}: Draft, work: Work): Reason[] {
  const fromDay = days.get(work)?.[0]
  const toDay = days.get(work)?.at(-1)
  if (!fromDay || !toDay) return [{kind: 'monthsPast'}]
  const excluded = auditors.flatMap((id) => exclusionOf({work, bookings}, id, {fromDay, toDay}) ?? [])
  return [{kind: excluded.length === auditors.length ? 'nobody' : 'full'}, ...excluded]
}

const placingOf = ({officialId, fromDay, toDay, personDays}: Placing) => ({officialId, fromDay, toDay, personDays})

function itemOf<W extends Work>({situation: {slots}, bookings, reasons}: Draft, work: W): Item<W> {
  const own = ofWork(bookings, work).sort((a, b) => a.fromDay.localeCompare(b.fromDay))
  const partsOf = (slotId: string | null) => own.filter(({id}) => id === slotId).map(placingOf)
  const additions = partsOf(null)
  const inTheWay = slots.filter((slot) => slot.what !== work.what && additions.some((each) => collide(each, slot)))
  return {
    work,
    cuts: ofWork(slots, work)
      .filter((slot) => !own.includes(slot))
      .map((slot) => ({slot, remains: partsOf(slot.id)})),
    additions,
    needs: [...new Set(inTheWay.map(({what}) => what))],
    reasons: reasons.get(work.what) ?? [],
  }
}
