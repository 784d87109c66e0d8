// The minutes in the layout of form 11 of the Regulation on Correspondence (SB-01, SB-03), drawn from the meeting's
// records.
import {createHash} from 'node:crypto'
import {translator} from '#core'
import {bangkokMinute, formatDay} from '#thai'
import {parts} from '../agenda/agenda-item.ts'
import {isOut} from '../agenda/recusal.ts'
import {withheldIn} from '../agenda/withheld-item.ts'
import {afterWord} from '../committee/committee.ts'
import type {MeetingFile} from '../meeting/meeting-file.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {countIn, decidedIn} from '../resolution/decided.ts'
import type {AgendaItemTable, MinutesTable, ResolutionTaskTable} from '../tables.ts'
import type {Dissent} from './minutes.store.ts'

const thai = translator('th')

export type MinutesItem = {itemId: string; title: string; paragraphs: string[]; resolution: string[]}

/** The content of the paper. Items are kept apart so that those hidden from a reader can be left out. */
export type MinutesDocument = {
  title: string
  number: string
  when: string
  where: string
  present: string[]
  absent: string[]
  attending: string[]
  begins: string
  opening: string | null
  parts: {heading: string; items: MinutesItem[]}[]
  closing: string | null
  ends: string
  takenBy: string
  checkedBy: string | null
}

export type Recorded = {file: MeetingFile; minutes: MinutesTable; dissents: Dissent[]; tasks: ResolutionTaskTable[]}

export function drawMinutes({file, minutes, dissents, tasks}: Recorded): MinutesDocument {
  const {row, items, seats, stays, replies} = file
  const there = new Set(stays.map(({memberId}) => memberId))
  const bearing = (seat: Seat) => `${seat.name} ${thai(`committee.capacity.${seat.capacity}`)}`
  const present = (seat: Seat) => {
    const substitute = stays.find(({memberId, substitute}) => memberId === seat.id && substitute)?.substitute
    return substitute ? `${substitute} แทน ${bearing(seat)}` : bearing(seat)
  }
  const absent = (seat: Seat) => {
    const reason = replies.find(({memberId}) => memberId === seat.id)?.reason
    return reason ? `${bearing(seat)} (${reason})` : bearing(seat)
  }
  const members = seats.filter(({counts}) => counts)
  return {
    title: `รายงานการประชุม${afterWord(row.committeeName)}`,
    number: `ครั้งที่ ${row.number}/${row.year}`,
    when: `เมื่อวันที่ ${formatDay(row.heldOn, 'th', 'long')}`,
    where: row.place ? `ณ ${row.place}` : thai('meeting.online'),
    present: members.filter(({id}) => there.has(id)).map(present),
    absent: members.filter(({id}) => !there.has(id)).map(absent),
    attending: seats.filter(({id, counts}) => !counts && there.has(id)).map(bearing),
    begins: `เริ่มประชุมเวลา ${hourOf(row.openedAt)}`,
    ...headOfMinutes(minutes),
    parts: parts.map((part) => ({
      heading: `ระเบียบวาระที่ ${part} ${thai(`agenda.part.${part}`)}`,
      items: items
        .filter((item) => item.part === Number(part) && item.state !== 'withdrawn')
        .map((item) => itemOf(item, {file, dissents, tasks})),
    })),
    ends: `เลิกประชุมเวลา ${hourOf(row.endedAt)}`,
  }
}

type Head = Pick<MinutesTable, 'opening' | 'closing' | 'takenBy' | 'checkedBy'>

/** What the secretary writes around the items. */
export const headOfMinutes = ({opening, closing, takenBy, checkedBy}: Head) => ({
  opening,
  closing,
  takenBy: takenBy ?? '',
  checkedBy,
})

/** As official papers write the time: 09.30 น. */
const hourOf = (instant: string | null): string =>
  instant === null ? '-' : `${bangkokMinute(instant).slice(11).replace(':', '.')} น.`

type MinutesDocumentPayload = Pick<Recorded, 'file' | 'dissents' | 'tasks'>

function itemOf(item: AgendaItemTable, {file, dissents, tasks}: MinutesDocumentPayload): MinutesItem {
  const {numbers, recusals, resolutions, seats} = file
  const name = (memberId: string) => seats.find(({id}) => id === memberId)?.name ?? ''
  const out = recusals.filter((recusal) => recusal.itemId === item.id && isOut(recusal))
  const resolution = resolutions.find(({itemId}) => itemId === item.id)
  const left = out.map(
    ({memberId, ground}) => `${name(memberId)} ออกจากห้องประชุมและไม่ร่วมพิจารณาเรื่องนี้ (${thai(`meeting.ground.${ground}`)})`,
  )
  return {
    itemId: item.id,
    title: `${numbers.get(item.id) ?? ''} ${item.title}`.trim(),
    paragraphs: [item.background, ...left, item.discussion].filter((each) => each !== null),
    resolution: resolution
      ? [
          decidedIn(resolution, thai),
          resolution.way === 'assent' ? 'ไม่มีผู้ใดเห็นเป็นอย่างอื่น' : countIn(resolution, thai),
          ...dissents
            .filter(({resolutionId}) => resolutionId === resolution.id)
            .map(({memberId, reason}) => `${name(memberId)} มีความเห็นแย้ง: ${reason}`),
          ...tasks
            .filter(({resolutionId}) => resolutionId === resolution.id)
            .map(
              ({who, what, dueOn}) =>
                `มอบหมาย ${who}: ${what}${dueOn ? ` ภายในวันที่ ${formatDay(dueOn, 'th', 'long')}` : ''}`,
            ),
        ]
      : [withoutVote[item.state] ?? 'ที่ประชุมรับทราบ'],
  }
}

const withoutVote: Partial<Record<AgendaItemTable['state'], string>> = {
  deferred: 'ให้นำเรื่องนี้เสนอที่ประชุมครั้งต่อไป',
}

export const hashOfMinutes = (document: string): string => createHash('sha256').update(document).digest('hex')

/** The minutes as they were confirmed, without the items that this reader may not see. */
export function confirmedMinutes(document: string, readable: ReadonlySet<string>): MinutesDocument {
  const stored = JSON.parse(document) as MinutesDocument
  return {
    ...stored,
    parts: stored.parts.map((part) => ({...part, items: part.items.filter(({itemId}) => readable.has(itemId))})),
  }
}

/** A reader's copy, which says of each part what is withheld from him. */
export const copyFor = (document: MinutesDocument, {withheld}: Pick<MeetingFile, 'withheld'>) => ({
  ...document,
  parts: document.parts.map((part, at) => ({...part, withheld: withheldIn(withheld, thai, at + 1)})),
})
export type MinutesCopy = ReturnType<typeof copyFor>
