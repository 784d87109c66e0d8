// A member's own notes on an agenda, to take into the room on paper.
import type {Deps} from '#core'
import type {PersonalReader} from '#web'
import {afterWord} from '../committee/committee.ts'
import {documentHead, secrecyMark} from '../meeting/agenda.paper.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {itemPlaces, visibleItems} from './agenda-item.store.ts'
import {itemNumbers} from './agenda-item.ts'
import {ownNotes} from './item-note.store.ts'
import {readableNote} from './item-note.ts'

export async function notesSheet({db, keys}: Deps, row: MeetingRow, {ability, actor, t}: PersonalReader) {
  const items = await visibleItems(db, ability, row.id)
  const numbers = itemNumbers(await itemPlaces(db, row.id))
  const notes = new Map((await ownNotes(db, row.id, actor.accountId ?? '')).map((note) => [note.itemId, note]))
  return {
    ...documentHead(row),
    title: `บันทึกส่วนตัว การประชุม${afterWord(row.committeeName)}`,
    crumbs: [],
    back: meetingPath(row.id),
    secrecy: secrecyMark(items.filter(({id}) => notes.has(id))),
    owner: actor.name,
    notes: items.flatMap(({id, title}) => {
      const note = notes.get(id)
      if (!note) return []
      return {title: `${numbers.get(id) ?? ''} ${title}`, text: readableNote(keys, note) ?? t('agenda.note.lost')}
    }),
  }
}
