// Meetings of the example province: past meetings with a recusal, a tied vote and a dissent, one meeting whose notice
// has been sent, and one in preparation.
import {type Caller, type Deps, type Tx, transact} from '#core'
import {contentFromBytes, fixedInstantClock} from '#lib'
import {buildCombinedPdfInWorker, buildStampedPdfCopy, type PdfParagraph} from '#lib/pdf'
import {addAgendaItem} from '#modules/committee/agenda/agenda-item.actions.ts'
import type {AgendaItemInput} from '#modules/committee/agenda/agenda-item.fields.ts'
import {addAgendaAttachments} from '#modules/committee/agenda/agenda-papers.actions.ts'
import {renderEnclosures} from '#modules/committee/agenda/enclosure.ts'
import {listUnrenderedEnclosures} from '#modules/committee/agenda/papers.store.ts'
import {planMeeting} from '#modules/committee/meeting/meeting.actions.ts'
import {listPermittedCommittees} from '#modules/committee/meeting/meeting.store.ts'
import {recordMeetingAttendanceReply, sendMeetingNotice} from '#modules/committee/meeting/notice.actions.ts'
import {listSeatsOnDate, type Seat} from '#modules/committee/meeting/seat.store.ts'
import {
  confirmMinutes,
  createDraftMinutes,
  editMinutes,
  sendMinutes,
} from '#modules/committee/minutes/minutes.actions.ts'
import {acceptAgendaOffer} from '#modules/committee/offer/offer.actions.ts'
import {
  addResolutionTask,
  recordAgendaItemResolution,
  recordDissent,
} from '#modules/committee/resolution/resolution.actions.ts'
import type {VoteInput} from '#modules/committee/resolution/resolution.fields.ts'
import {closeAgendaItem, openAgendaItem, saveDiscussionNotes} from '#modules/committee/room/item-in-room.actions.ts'
import {endMeeting, openMeeting, recordMemberArrival} from '#modules/committee/room/room.actions.ts'
import type {MeetingTable} from '#modules/committee/tables.ts'
import {holidayCalendar} from '#services/settings'
import {addDays, type Day, workingDayOnOrAfter} from '#thai'
import type {Upload} from '#web'
import {loadDemoCallerByUsername} from '../acting.ts'
import {retitleStandardItems} from './standard-items.ts'
import {meetingsText as text} from './texts/index.ts'

const pages: PdfParagraph[][] = [
  [
    {style: 'heading', text: text.enclosure.heading},
    {style: 'label', text: text.enclosure.components.label},
    {style: 'text', text: text.enclosure.components.text},
    {style: 'label', text: text.enclosure.indicators.label},
    {style: 'text', text: text.enclosure.indicators.text},
  ],
  [
    {style: 'heading', text: text.enclosure.afterRound.heading},
    {style: 'text', text: text.enclosure.afterRound.submit},
    {style: 'text', text: text.enclosure.afterRound.screen},
    {style: 'text', text: text.enclosure.afterRound.notify},
  ],
]

/** Builds a sample PDF attachment for the demo's upcoming meeting, so that the meeting's document pack has content. */
async function frameworkPaper(): Promise<Upload> {
  const sections = pages.map((blocks, at) => ({id: String(at), content: {blocks}}))
  const book = {title: text.enclosure.title, pageWord: '', sections, attachments: []}
  const pieces = await buildStampedPdfCopy(await buildCombinedPdfInWorker(book, []), {})
  return {field: 'files', name: text.enclosure.fileName, content: contentFromBytes(Buffer.concat(pieces))}
}

type MeetingContext = {deps: Deps; caller: Caller; committeeId: string}
type Matter = Partial<AgendaItemInput> & {title: string; offer?: {id: string; version: number}; papers?: Upload[]}
type DecidedMatter = Matter & {
  discussion?: string
  vote?: Partial<VoteInput>
  dissent?: string
  task?: {what: string; who: string; days: number}
}

const noticeDays = 10

/**
 * How many days ago the sub-commission decided the oldest disciplinary case. The meeting is on the first working day
 * from that date.
 */
export const oldestMeetingDaysAgo = 394

const meetingInput = (committeeId: string, heldOn: Day) => ({
  committeeId,
  heldOn,
  recallOf: null,
  number: null,
  startsAt: '09:30',
  place: text.place,
  electronic: false,
  controls: [],
  version: 0,
})

const item = ({part, kind, title, background, proposal, secrecy, parties}: Matter): AgendaItemInput => ({
  part: part ?? '4',
  kind: kind ?? null,
  title,
  background: background ?? null,
  proposal: proposal ?? null,
  secrecy: secrecy ?? 'open',
  parties: parties ?? null,
})

/**
 * Runs `act` in a transaction with the clock set to the given day and time. Past example meetings can thus be created
 * with the ordinary actions.
 */
async function onDay<T>(
  {deps, caller}: MeetingContext,
  day: Day,
  hour: string,
  act: (tx: Tx) => Promise<T>,
): Promise<T> {
  return transact({...deps, clock: fixedInstantClock(day, `${day}T${hour}:00.000Z`)}, caller, act)
}

export async function seedCommitteeMeetings(deps: Deps): Promise<void> {
  const caller = await loadDemoCallerByUsername(deps, 'secretary')
  const committees = await listPermittedCommittees(deps.db, caller.ability, 'edit')
  const house = (kind: string): MeetingContext => {
    const committeeId = committees.find((committee) => committee.kind === kind)?.id
    if (!committeeId) throw new Error(`the example has no committee of the kind ${kind}`)
    return {deps, caller, committeeId}
  }
  const today = deps.clock.today()
  await seedSubCommissionMeetings(house('ocsc-subcommittee'), today)
  await seedGovernanceMeetings(house('good-governance'), today)
  await seedScreeningMeeting(house('screening'), today)
}

/**
 * Plans a meeting, unless it already exists, and sends its notice.
 * @returns the meeting's id and its voting members
 */
async function planAndSendNotice(house: MeetingContext, heldOn: Day, matters: readonly Matter[], letter: string) {
  const notice = addDays(heldOn, -noticeDays)
  const id = await onDay(house, notice, '02:00', async (tx) => {
    const sameDay = tx.db.selectFrom('meeting').select('id').where('committeeId', '=', house.committeeId)
    const existing = await sameDay.where('heldOn', '=', heldOn).executeTakeFirst()
    const made = existing?.id ?? (await planMeeting(tx, meetingInput(house.committeeId, heldOn)))
    for (const {offer, papers, ...matter} of matters) {
      if (offer) await acceptAgendaOffer(tx, offer.id, {meetingId: made, part: '4', version: offer.version})
      const itemId = offer ? null : await addAgendaItem(tx, made, item(matter))
      if (itemId && papers) await addAgendaAttachments(tx, house.deps.keys, made, itemId, papers)
    }
    return made
  })
  // Agenda items that follow up earlier resolutions are added at the end of the transaction that plans the meeting.
  // Renaming them therefore needs a second transaction.
  await onDay(house, notice, '02:15', (tx) => retitleStandardItems(tx, house.deps, id))
  const input = {sentOn: notice, letter, announcedBefore: false, urgentReason: null, recallStated: false, version: 1}
  await onDay(house, notice, '02:30', (tx) => sendMeetingNotice(tx, house.deps, id, input))
  return {id, seats: (await listSeatsOnDate(house.deps.db, house.committeeId, heldOn)).filter(({counts}) => counts)}
}

export async function seedHeldMeeting(
  house: MeetingContext,
  heldOn: Day,
  matters: readonly DecidedMatter[],
  letter: string,
  away = 1,
): Promise<void> {
  const {id, seats} = await planAndSendNotice(house, heldOn, matters, letter)
  const there = seats.slice(0, seats.length - away)
  for (const seat of seats.slice(there.length))
    await onDay(house, addDays(heldOn, -3), '03:00', (tx) =>
      recordMeetingAttendanceReply(tx, id, seat.id, {answer: 'cannot', reason: text.apology, substitute: null}),
    )
  for (const seat of there) await onDay(house, heldOn, '02:25', (tx) => recordMemberArrival(tx, id, seat.id))
  await onDay(house, heldOn, '02:30', (tx) => openMeeting(tx, id))
  const items = await house.deps.db
    .selectFrom('agendaItem')
    .select(['id', 'title', 'part'])
    .where('meetingId', '=', id)
    .orderBy('part')
    .orderBy('place')
    .execute()
  for (const [at, {id: itemId, title}] of items.entries()) {
    const matter = matters.find((each) => each.title === title)
    const hour = `0${3 + Math.floor(at / 4)}:${String((at % 4) * 15).padStart(2, '0')}`
    await onDay(house, heldOn, hour, (tx) => openAgendaItem(tx, id, itemId))
    await onDay(house, heldOn, hour, (tx) => recordItemOutcome(tx, {id, itemId, there}, matter))
  }
  await onDay(house, heldOn, '05:00', (tx) => endMeeting(tx, id))
}

type OpenItem = {id: string; itemId: string; there: readonly Seat[]}

async function recordItemOutcome(
  tx: Tx,
  {id, itemId, there}: OpenItem,
  matter: DecidedMatter | undefined,
): Promise<void> {
  if (matter?.discussion) await saveDiscussionNotes(tx, id, itemId, {discussion: matter.discussion, version: 2})
  if (!matter?.vote) return closeAgendaItem(tx, id, itemId, 'noted')
  const vote = {
    way: 'assent',
    for: null,
    against: null,
    abstained: null,
    casting: null,
    text: matter.proposal ?? '',
    instead: null,
    penalty: null,
  } as const
  await recordAgendaItemResolution(tx, id, itemId, {...vote, choices: [], ...matter.vote})
  const dissenter = there.at(-1)
  if (matter.dissent && dissenter) await recordDissent(tx, id, itemId, {memberId: dissenter.id, reason: matter.dissent})
  if (!matter.task) return
  const {what, who, days} = matter.task
  await addResolutionTask(tx, id, itemId, {what, who, dueOn: addDays(tx.today, days)})
}

/**
 * Creates the meeting at which the example disciplinary case will be decided. A new agenda automatically lists every
 * resolution with unfinished actions. This meeting must therefore be created before meetings with later dates, or its
 * agenda would list their resolutions.
 */
async function planOldestMeeting(house: MeetingContext, today: Day): Promise<void> {
  const day = addDays(today, -oldestMeetingDaysAgo)
  const heldOn = workingDayOnOrAfter(day, await holidayCalendar(house.deps.db)) ?? day
  await onDay(house, addDays(heldOn, -noticeDays), '02:00', (tx) =>
    planMeeting(tx, meetingInput(house.committeeId, heldOn)),
  )
}

async function seedSubCommissionMeetings(house: MeetingContext, today: Day): Promise<void> {
  await planOldestMeeting(house, today)
  const seats = (await listSeatsOnDate(house.deps.db, house.committeeId, addDays(today, -60))).filter(
    ({counts}) => counts,
  )
  const concerned = seats.find(({capacity, officialId}) => capacity === 'elected' && officialId !== null)
  await seedHeldMeeting(
    house,
    addDays(today, -93),
    [
      {
        title: text.development.title,
        kind: 'guideline',
        background: text.development.background,
        proposal: text.development.proposal,
        vote: {},
        task: {what: text.development.task, who: 'สำนักงานจังหวัดมุกดาหาร', days: 30},
      },
    ],
    'มห 0017/ว 3120',
  )
  await seedHeldMeeting(
    house,
    addDays(today, -37),
    [
      {
        title: text.secondment.title,
        kind: 'delegated',
        proposal: text.secondment.proposal,
        parties: concerned?.name ?? null,
        secrecy: 'secret',
        discussion: text.secondment.discussion,
        vote: {},
      },
      {
        title: text.award.title,
        kind: 'guideline',
        proposal: text.award.proposal,
        discussion: text.award.discussion,
        vote: {way: 'show', for: 3, against: 3, casting: 'for'},
        dissent: text.award.dissent,
        task: {what: text.award.task, who: 'สำนักงานคลังจังหวัดมุกดาหาร', days: 45},
      },
    ],
    'มห 0017/ว 3402',
  )
}

/** Sends the notice of the sub-commission's next meeting. `offered` are proposed items to add to its agenda. */
export async function seedNextMeetingNotice(house: MeetingContext, offered: readonly Matter[]): Promise<void> {
  const next = await planAndSendNotice(
    house,
    addDays(house.deps.clock.today(), 10),
    [
      {
        title: text.framework.title,
        kind: 'guideline',
        background: text.framework.background,
        proposal: text.framework.proposal,
        papers: [await frameworkPaper()],
      },
      ...offered,
    ],
    'มห 0017/ว 88',
  )
  await renderEnclosures(house.deps, house.caller, await listUnrenderedEnclosures(house.deps.db, null))
  const [chair] = next.seats
  if (chair)
    await transact(house.deps, house.caller, (tx) =>
      recordMeetingAttendanceReply(tx, next.id, chair.id, {answer: 'attends', reason: null, substitute: null}),
    )
}

async function seedGovernanceMeetings(house: MeetingContext, today: Day): Promise<void> {
  const oversight = {
    title: text.oversight.title,
    kind: 'oversight',
    proposal: text.oversight.proposal,
    vote: {},
  } as const
  await seedHeldMeeting(house, addDays(today, -72), [oversight], 'มห 0017/ว 3205', 2)
  const advice = {
    title: text.advice.title,
    kind: 'advice',
    proposal: text.advice.proposal,
    vote: {way: 'show', for: 9, against: 0},
  } as const
  await seedHeldMeeting(house, addDays(today, -16), [advice], 'มห 0017/ว 3511', 3)
  await transact(house.deps, house.caller, async (tx) => {
    const id = await planMeeting(tx, meetingInput(house.committeeId, addDays(today, 26)))
    await addAgendaItem(tx, id, item({title: text.siteVisits, part: '3'}))
  })
}

async function seedScreeningMeeting(house: MeetingContext, today: Day): Promise<void> {
  const results = {
    title: text.appraisals.title,
    proposal: text.appraisals.proposal,
    vote: {},
  } as const
  await seedHeldMeeting(house, addDays(today, -92), [results], 'มห 0017/ว 3098')
}

/** The closing paragraph of the example's minutes. */
const closing = text.closing

export async function seedDemoMinutes(deps: Deps): Promise<void> {
  const caller = await loadDemoCallerByUsername(deps, 'secretary')
  const ended = await deps.db.selectFrom('meeting').selectAll().where('state', '=', 'ended').orderBy('heldOn').execute()
  const byCommittee = Map.groupBy(ended, ({committeeId}) => committeeId)
  for (const meetings of byCommittee.values())
    for (const [at, meeting] of meetings.entries())
      await seedMeetingMinutes(deps, caller, meeting, meetings[at + 1] ?? null)
}

export async function seedMeetingMinutes(
  deps: Deps,
  caller: Caller,
  {id, heldOn}: MeetingTable,
  next: MeetingTable | null,
) {
  const on = <T>(day: Day, act: (tx: Tx) => Promise<T>) =>
    transact({...deps, clock: fixedInstantClock(day, `${day}T04:30:00.000Z`)}, caller, act)
  await on(addDays(heldOn, 4), async (tx) => {
    await createDraftMinutes(tx, id)
    const takenBy = caller.actor.name
    await editMinutes(tx, id, {opening: null, closing, guests: null, takenBy, checkedBy: null, version: 1})
  })
  await on(addDays(heldOn, 7), (tx) => sendMinutes(tx, deps, id))
  if (next)
    await on(next.heldOn, (tx) => confirmMinutes(tx, deps, id, {meetingId: next.id, corrections: null, version: 3}))
}
