// What the minutes say of the sitting as a whole: who was there and when, who presided, and the order of the items.
import {translator} from '#core'
import {bangkokDay, bangkokMinute} from '#thai'
import {namesTyped} from '../agenda/agenda-item.ts'
import type {MeetingFile} from '../meeting/meeting-file.ts'
import {quorumValues} from '../meeting/now.page.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {presiderOf, quorumIn, type Room, roomAt, takingPart} from '../room/sitting.ts'

const thai = translator('th')
export const unrecorded = '(ไม่ได้บันทึก)'

/** As official papers write the time: 09.30 น. */
const hourOf = (instant: string): string => `${bangkokMinute(instant).slice(11).replace(':', '.')} น.`

/** Whoever sat in this seat: the member, or his substitute. */
export function sitterOf({stays}: Room, {id, name}: Seat): string {
  const own = stays.filter(({memberId}) => memberId === id)
  return (
    [...new Set(own.map(({substitute}) => (substitute ? `${substitute} แทน ${name}` : name)))].join(' และ ') || name
  )
}

export const quorumText = (quorum: ReturnType<typeof quorumIn>): string =>
  thai(quorum.holds ? 'room.quorumHolds' : 'room.quorumShort', quorumValues(quorum))

const inOrderTaken = ({items}: MeetingFile) =>
  items.filter(({openedAt}) => openedAt).sort((a, b) => String(a.openedAt).localeCompare(String(b.openedAt)))

export function firstPresider(file: MeetingFile): string | null {
  const room = roomAt(file, file.row.openedAt ?? '')
  // the meeting itself knows only who was chosen last
  const seat = presiderOf(takingPart(room, []), inOrderTaken(file).find(({presiderId}) => presiderId) ?? file.row)
  return seat && sitterOf(room, seat)
}

function movementsOf({row: {openedAt, endedAt, hours}, stays}: MeetingFile, {id}: Seat): string {
  const from = openedAt ?? ''
  const when = (at: string) => (at <= from ? 'ก่อนเริ่มประชุม' : hours ? 'ระหว่างการประชุม' : `เวลา ${hourOf(at)}`)
  const own = stays.filter(({memberId}) => memberId === id)
  return own
    .filter(({leftAt}, at) => leftAt === null || leftAt > from || at === own.length - 1)
    .flatMap(({arrivedAt, leftAt}) => [
      ...(arrivedAt > from ? [`เข้าห้องประชุม${when(arrivedAt)}`] : []),
      ...(leftAt && leftAt !== endedAt ? [`ออกจากห้องประชุม${when(leftAt)}`] : []),
    ])
    .join(' ')
}

export function courseOf(file: MeetingFile, guests: string | null) {
  const {row, items, numbers, seats, stays, replies} = file
  const came = ({id}: Seat) => stays.some(({memberId}) => memberId === id)
  const line = (seat: Seat) => {
    const note = came(seat) ? movementsOf(file, seat) : replies.find(({memberId}) => memberId === seat.id)?.reason
    const post = seat.post !== seat.name && seat.post
    const who = [sitterOf(file, seat), post, thai(`committee.capacity.${seat.capacity}`)].filter(Boolean).join(' – ')
    return note ? `${who} (${note})` : who
  }
  // an end that was typed on another day is not the hour at which the meeting ended
  const hour = (at: string | null) =>
    at && row.hours !== 'typed-later' && bangkokDay(at) === bangkokDay(row.openedAt ?? at) ? hourOf(at) : unrecorded
  const taken = inOrderTaken(file)
  const isReordered = items.filter(({openedAt}) => openedAt).some((item, at) => item !== taken[at])
  return {
    present: seats.filter((seat) => seat.counts && came(seat)).map(line),
    absent: seats.filter((seat) => seat.counts && !came(seat)).map(line),
    attending: [...seats.filter((seat) => !seat.counts && came(seat)).map(line), ...namesTyped(guests)],
    begins: `เริ่มประชุมเวลา ${hour(row.openedAt)}`,
    course: [
      `ประธานในที่ประชุม: ${firstPresider(file) ?? unrecorded}`,
      `เมื่อเริ่มประชุม ${quorumText(quorumIn(roomAt(file, row.openedAt ?? '')))}`,
      ...(isReordered ? [`ที่ประชุมพิจารณาตามลำดับดังนี้: ${taken.map(({id}) => numbers.get(id)).join(', ')}`] : []),
    ],
    ends: `เลิกประชุมเวลา ${hour(row.endedAt)}`,
  }
}
