// The minutes in the layout of form 11 of the Regulation on Correspondence (SB-01, SB-03), drawn from the meeting's
// records.
import {createHash} from 'node:crypto'
import {z} from 'zod'
import {translator} from '#core'
import {createImmutableJsonReader} from '#lib'
import {formatDay, prefixWithLabel} from '#thai'
import {agendaParts, parseNameLines} from '../agenda/agenda-item.ts'
import {formatItemBackground} from '../agenda/item-annex.ts'
import {isRecusalActive} from '../agenda/recusal.ts'
import {formatWithheldItemsNote} from '../agenda/withheld-item.ts'
import {groupResolutionTasks} from '../assignment/assignment.ts'
import {prependSpaceIfAbbreviated} from '../committee/committee.ts'
import {formatMeetingPlace} from '../meeting/agenda.paper.ts'
import {wasRecordedLiveAtMeeting} from '../meeting/meeting.ts'
import type {FullMeetingData} from '../meeting/meeting-file.ts'
import {pickQuorumCounts} from '../meeting/now.page.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {
  acknowledgementResolutionText,
  describeVoteInDocument,
  formatResolutionLines,
  getMinorityVote,
  hasVoteCount,
  isAcknowledgementOnlyResolution,
} from '../resolution/resolution-wording.ts'
import type {BallotTable} from '../resolution/tables.ts'
import {
  attendanceDuringItem,
  calculateRoomQuorum,
  findPastItemPresider,
  findPresiderAtMeetingStart,
  getAttendanceAtTime,
  listParticipants,
  type RoomAttendance,
  sortByDiscussionOrder,
} from '../room/sitting.ts'
import type {AgendaItemTable, MinutesTable, RecusalTable, ResolutionTable, ResolutionTaskTable} from '../tables.ts'
import {buildAttendanceNote, formatOfficialTime, listItemsOutsideAttendance} from './attendance-note.ts'

const thai = translator('th')
const unrecorded = '(ไม่ได้บันทึก)'

/** Returns the name of the person who attended for a seat: the member or a substitute. */
function attendeeName({stays}: RoomAttendance, {id, name}: Seat): string {
  const own = stays.filter(({memberId}) => memberId === id)
  return (
    [...new Set(own.map(({substitute}) => (substitute ? `${substitute} แทน ${name}` : name)))].join(' และ ') || name
  )
}

function quorumText(quorum: ReturnType<typeof calculateRoomQuorum>): string {
  const {present, entitled, needed} = pickQuorumCounts(quorum)
  const outcome = quorum.holds ? 'ครบองค์ประชุม' : `ไม่ครบองค์ประชุมซึ่งต้องมีอย่างน้อย ${needed} คน`
  return `มีกรรมการอยู่ในที่ประชุม ${present} คน จากผู้มีสิทธิ ${entitled} คน จึง${outcome}`
}

const joinNames = (names: string[]): string =>
  names.length > 1 ? `${names.slice(0, -1).join(', ')} และ${names.at(-1)}` : names.join()

const presiderText = (name: string | null, suffix = ''): string =>
  name ? `${name} เป็นประธานในที่ประชุม${suffix}` : `ไม่ได้บันทึกว่าผู้ใดเป็นประธานในที่ประชุม${suffix}`

function firstPresider(file: FullMeetingData): string | null {
  const seat = findPresiderAtMeetingStart(file)
  return seat && attendeeName(getAttendanceAtTime(file, file.row.openedAt ?? ''), seat)
}

function describeProceedings(file: FullMeetingData, guests: string | null) {
  const {row, items, numbers, seats, stays, replies} = file
  const came = ({id}: Seat) => stays.some(({memberId}) => memberId === id)
  const line = (seat: Seat) => {
    const note = came(seat)
      ? buildAttendanceNote(file, seat)
      : replies.find(({memberId}) => memberId === seat.id)?.reason
    const post = seat.post !== seat.name && seat.post
    const who = [attendeeName(file, seat), post, thai(`committee.capacity.${seat.capacity}`)]
      .filter(Boolean)
      .join(' – ')
    return note ? `${who} (${note})` : who
  }
  const hour = (at: string | null) => (at && wasRecordedLiveAtMeeting(row, at) ? formatOfficialTime(at) : unrecorded)
  const taken = sortByDiscussionOrder(items)
  // Use the timestamps to detect whether the agenda items were discussed out of order. Skip this for a meeting that was
  // entered on a later day, because its timestamps do not show the order of discussion.
  const isReordered =
    row.hours !== 'typed-later' && items.filter(({openedAt}) => openedAt).some((item, at) => item !== taken[at])
  return {
    present: seats.filter((seat) => seat.counts && came(seat)).map(line),
    absent: seats.filter((seat) => seat.counts && !came(seat)).map(line),
    attending: [...seats.filter((seat) => !seat.counts && came(seat)).map(line), ...parseNameLines(guests)],
    begins: `เริ่มประชุมเวลา ${hour(row.openedAt)}`,
    course: [
      presiderText(firstPresider(file)),
      `เมื่อเริ่มประชุม ${quorumText(calculateRoomQuorum(getAttendanceAtTime(file, row.openedAt ?? '')))}`,
      ...(isReordered ? [`ที่ประชุมพิจารณาตามลำดับดังนี้ เรื่องที่ ${taken.map(({id}) => numbers.get(id)).join(', ')}`] : []),
    ],
    ends: `เลิกประชุมเวลา ${hour(row.endedAt)}`,
  }
}

const minutesItemSchema = z.object({
  itemId: z.string(),
  title: z.string(),
  paragraphs: z.array(z.string()),
  resolution: z.array(z.string()),
})
export type MinutesItem = z.infer<typeof minutesItemSchema>

/** The content of the minutes. Items are stored separately, so that those hidden from a reader can be left out. */
const minutesDocumentSchema = z.object({
  title: z.string(),
  number: z.string(),
  when: z.string(),
  where: z.string(),
  present: z.array(z.string()),
  absent: z.array(z.string()),
  attending: z.array(z.string()),
  begins: z.string(),
  /**
   * Lines that state who presided, the quorum, and the order in which items were discussed. Older minutes lack this
   * field.
   */
  course: z.array(z.string()).optional(),
  opening: z.string().nullable(),
  parts: z.array(z.object({heading: z.string(), items: z.array(minutesItemSchema)})),
  closing: z.string().nullable(),
  ends: z.string(),
  takenBy: z.string(),
  checkedBy: z.string().nullable(),
})
export type MinutesDocument = z.infer<typeof minutesDocumentSchema>

export const readMinutesDocument = createImmutableJsonReader('minutes document', minutesDocumentSchema)

export type MinutesSourceRecords = {
  file: FullMeetingData
  minutes: MinutesTable
  ballots: BallotTable[]
  tasks: ResolutionTaskTable[]
}

export function buildMinutesDocument(recorded: MinutesSourceRecords): MinutesDocument {
  const {file, minutes} = recorded
  const {row, items, numbers} = file
  return {
    title: `รายงานการประชุม${prependSpaceIfAbbreviated(row.committeeName)}`,
    number: `ครั้งที่ ${row.number}/${row.year}`,
    when: `เมื่อวันที่ ${formatDay(row.heldOn, 'th', 'long')}`,
    where: formatMeetingPlace(row),
    ...describeProceedings(file, minutes.guests),
    ...pickMinutesOpeningAndClosing(minutes),
    parts: agendaParts.map((part) => ({
      heading: `ระเบียบวาระที่ ${part} ${thai(`agenda.part.${part}`)}`,
      items: items
        .filter((item) => item.part === Number(part) && numbers.has(item.id))
        .map((item) => buildMinutesItem(item, recorded)),
    })),
  }
}

type MinutesFrame = Pick<MinutesTable, 'opening' | 'closing' | 'takenBy' | 'checkedBy'>

/**
 * Picks the parts of the minutes that surround the agenda items: the opening, the closing, and who took and checked the
 * minutes.
 */
export const pickMinutesOpeningAndClosing = ({opening, closing, takenBy, checkedBy}: MinutesFrame) => ({
  opening,
  closing,
  takenBy: takenBy ?? '',
  checkedBy,
})

function buildMinutesItem(item: AgendaItemTable, recorded: MinutesSourceRecords): MinutesItem {
  const {file} = recorded
  const {id: itemId, state, openedAt, closedAt} = item
  const {endedAt} = file.row
  const number = file.numbers.get(itemId)
  // The title of a withdrawn item is omitted, because it may be something that should never have been on the agenda.
  if (state === 'withdrawn') return {itemId, title: `${number} (ถอนเรื่อง)`, paragraphs: [], resolution: []}
  const room = attendanceDuringItem(file, {...item, closedAt: closedAt ?? endedAt})
  const recusals = file.recusals.filter((each) => openedAt !== null && each.itemId === itemId && each.liftedAt === null)
  const quorum = calculateRoomQuorum(room, recusals)
  const vote = file.resolutions.find((each) => each.itemId === itemId)
  // An item that is deferred only because the meeting ended or lost its quorum gets no resolution text.
  const isPutOff = state === 'deferred' && openedAt !== null && closedAt !== endedAt && quorum.holds
  const withoutVote =
    state === 'noted' ? [acknowledgementResolutionText] : isPutOff ? ['ให้นำเรื่องนี้เสนอที่ประชุมครั้งต่อไป'] : []
  const resolution = vote ? buildResolutionLines(vote, room, recorded) : withoutVote
  const paragraphs = [
    formatItemBackground(item),
    item.proposal && prefixWithLabel('ข้อเสนอ', item.proposal),
    ...(openedAt ? describeItemParticipation(item, room, recusals, file) : []),
    item.discussion,
    !quorum.holds && `${openedAt ? '' : 'เมื่อเลิกประชุม '}${quorumText(quorum)}`,
    resolution.length === 0 &&
      (openedAt || item.discussion ? 'ที่ประชุมไม่ได้มีมติในเรื่องนี้' : 'เรื่องนี้ไม่ได้นำขึ้นพิจารณาในการประชุมครั้งนี้'),
  ]
  return {itemId, title: `${number} ${item.title}`, paragraphs: paragraphs.flatMap((each) => each || []), resolution}
}

/**
 * Returns the lines that say which attendees took no part in an item, and who presided over it if the presider changed.
 */
function describeItemParticipation(
  item: AgendaItemTable,
  room: RoomAttendance,
  recusals: RecusalTable[],
  file: FullMeetingData,
) {
  const participants = listParticipants(room, recusals)
  const seat = findPastItemPresider(participants, item, file.row)
  const presider = seat && attendeeName(room, seat)
  const came = file.seats.filter(({id}) => file.stays.some(({memberId}) => memberId === id))
  const recusalsOf = ({id}: Seat) => recusals.filter(({memberId}) => memberId === id)
  const away = came.filter(
    (each) =>
      each.counts &&
      !participants.includes(each) &&
      !recusalsOf(each).some(isRecusalActive) &&
      !listItemsOutsideAttendance(file, each).some(({id}) => id === item.id),
  )
  return [
    ...came.flatMap((each) => recusalsOf(each).map((recusal) => `${attendeeName(room, each)} ${recusalText(recusal)}`)),
    away.length > 0 && `${joinNames(away.map((each) => attendeeName(file, each)))} ไม่อยู่ในห้องประชุมเมื่อจบเรื่องนี้`,
    presider !== firstPresider(file) && presiderText(presider, 'สำหรับเรื่องนี้'),
  ]
}

function recusalText({kept, ground, keepVotesFor, keepVotesOf}: RecusalTable): string {
  const what = kept ? 'ถูกคัดค้าน แต่ที่ประชุมให้ร่วมพิจารณาเรื่องนี้ต่อไป' : 'ออกจากห้องประชุมและไม่ร่วมพิจารณาเรื่องนี้'
  const ballot =
    keepVotesFor === null ? '' : ` โดยมีผู้ลงคะแนน${thai('room.keepVotes', {for: keepVotesFor, of: keepVotesOf ?? 0})}`
  return `${what} (${thai(`meeting.ground.${ground}`)})${ballot}`
}

function buildResolutionLines(
  vote: ResolutionTable,
  room: RoomAttendance,
  {ballots, tasks}: MinutesSourceRecords,
): string[] {
  const cast = ballots.filter(({resolutionId}) => resolutionId === vote.id)
  const name = ({memberId}: BallotTable) =>
    room.seats.flatMap((seat) => (seat.id === memberId ? attendeeName(room, seat) : [])).join()
  const byChoice = Map.groupBy(vote.way === 'by-name' ? cast : [], ({choice}) => thai(`resolution.choice.${choice}`))
  const count = [
    ...(vote.way === 'assent' ? ['ไม่มีผู้ใดเห็นเป็นอย่างอื่น'] : []),
    ...(hasVoteCount(vote)
      ? [`ที่ประชุมลงมติโดยวิธี${thai(`resolution.way.${vote.way}`)} ${describeVoteInDocument(vote)}`]
      : []),
    ...[...byChoice].map(([choice, own]) => `ผู้${choice} ได้แก่ ${joinNames(own.map(name))}`),
  ]
  // A member's stated reason is labelled as a dissenting opinion only if the member voted with the minority. After the
  // vote count is corrected, a former dissenter may be in the majority.
  const says = ({choice}: BallotTable) => (choice === getMinorityVote(vote).choice ? 'มีความเห็นแย้ง' : 'ให้เหตุผล')
  return [
    ...formatResolutionLines(vote, isAcknowledgementOnlyResolution(vote) ? [] : count, thai),
    ...cast.flatMap((ballot) => (ballot.reason === null ? [] : `${name(ballot)} ${says(ballot)}ว่า ${ballot.reason}`)),
    ...groupResolutionTasks(tasks)
      .filter(({resolutionId}) => resolutionId === vote.id)
      .map(
        ({who, what, dueOn}) => `มอบหมายให้${who} ${what}${dueOn ? ` ภายในวันที่ ${formatDay(dueOn, 'th', 'long')}` : ''}`,
      ),
  ]
}

export const hashOfMinutes = (document: string): string => createHash('sha256').update(document).digest('hex')

/** Parses the stored text of sent or confirmed minutes, leaving out the items that the user may not read. */
export function parseStoredMinutes(document: string, readable: ReadonlySet<string>): MinutesDocument {
  const stored = readMinutesDocument(document)
  return {
    course: [],
    ...stored,
    parts: stored.parts.map((part) => ({...part, items: part.items.filter(({itemId}) => readable.has(itemId))})),
  }
}

/**
 * Builds a user's copy of the minutes. Secret items are marked, and a note replaces the items that are withheld from
 * the user.
 */
export function buildRedactedMinutes(
  document: MinutesDocument,
  file: Pick<FullMeetingData, 'withheld' | 'items' | 'numbers'>,
) {
  const placeOf = (number = '') => Number(number.split('.')[1])
  const copies = document.parts.map((part, at) => {
    const places = part.items.map(({itemId}) => placeOf(file.numbers.get(itemId)))
    function withheldBetween(from = 0, to = Infinity) {
      const between = file.withheld.filter(({number}) => from < placeOf(number) && placeOf(number) < to)
      return formatWithheldItemsNote(between, thai, at + 1)
    }
    const items = part.items.map((item, nth) => {
      const secrecy = file.items.find(({id}) => id === item.itemId)?.secrecy ?? 'open'
      const mark = secrecy === 'open' ? null : thai(`agenda.secrecy.${secrecy}`)
      return {...item, mark, withheldBefore: withheldBetween(places[nth - 1], places[nth])}
    })
    return {...part, items, withheld: withheldBetween(), withheldAfter: withheldBetween(places.at(-1))}
  })
  return {...document, parts: copies}
}
export type RedactedMinutes = ReturnType<typeof buildRedactedMinutes>
