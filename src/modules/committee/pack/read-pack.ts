// Reads what a pack is made from, and decides what of it this reader gets.
import {extname} from 'node:path'
import type {Caller, Deps} from '#core'
import {lastEdition} from '#services/documents'
import {currentFiles, type FileTable, fileName, filesOfRecords, fileTitle, type Rendition} from '#services/files'
import {allItems, changeCount, visibleItems} from '../agenda/agenda-item.store.ts'
import {enclosureNumber, itemNumbers, itemSubject} from '../agenda/agenda-item.ts'
import {readEnclosures} from '../agenda/enclosure.ts'
import {copiesOfMeeting} from '../agenda/item-copy.store.ts'
import {isCopyOut} from '../agenda/item-copy.ts'
import {invitation} from '../meeting/invitation.paper.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import type {Seat} from '../meeting/seat.store.ts'
import type {AgendaItemTable} from '../tables.ts'
import {itemsBarredTo} from '../ties.store.ts'
import type {Pack, PackEnclosure, PackItem} from './pack.paper.ts'
import {packMegabytes} from './pack.ts'

/** `member`: the secretary prints it for this member. */
export type PackOrder = {row: MeetingRow; caller: Caller; member: Seat | null}

/** Each change that members are told of makes an edition, and so does each further invitation. */
export async function editionOf({db}: Pick<Deps, 'db'>, {id}: MeetingRow): Promise<number> {
  return Math.max(1, await lastEdition(db, invitation.name, id)) + (await changeCount(db, id))
}

/** Reading enclosures can take a minute, in which the agenda may change, so they are read first. */
export async function readAllEnclosures(deps: Deps, {row, caller}: PackOrder, progress: (done: number) => void) {
  await readEnclosures(deps, caller, (await agendaOf(deps, row)).files, progress)
}

async function agendaOf({db}: Deps, row: MeetingRow) {
  const all = await allItems(db, row.id)
  const numbers = itemNumbers(all)
  const items = all.filter(({id, toldOn}) => numbers.has(id) && (row.state === 'draft' || toldOn !== null))
  const ids = items.flatMap(({id, state}) => (state === 'withdrawn' ? [] : id))
  return {items, numbers, files: currentFiles(await filesOfRecords(db, itemSubject, ids))}
}

export async function readPack(deps: Deps, order: PackOrder): Promise<Pack> {
  const {row, caller} = order
  const {items, numbers, files} = await agendaOf(deps, row)
  const renditions = await readEnclosures(deps, caller, files)
  const leftOut = await leftOutOf(deps, order, files)
  let room = packMegabytes * 1024 * 1024
  const enclosuresOf = (item: AgendaItemTable, number: string) =>
    files
      .filter(({subjectId}) => subjectId === item.id)
      .flatMap((file, at): PackEnclosure | [] => {
        const rendition = renditions.get(file.id)
        if (!rendition) return []
        const wanted = wayOf(item, file, rendition)
        const size = wanted === 'joined' || wanted === 'attached' ? file.size : 0
        const way = size > room ? 'too-large' : wanted
        if (way === wanted) room -= size
        // a file attached to the PDF opens only with its extension
        const name = fileTitle(deps, file) + (way === 'attached' ? extname(fileName(deps, file)) : '')
        return {number: enclosureNumber(number, at), name, file, rendition, way}
      })
  return {
    row,
    edition: await editionOf(deps, row),
    items: items.map((item) => {
      const number = numbers.get(item.id) ?? ''
      return {item, number, leftOut: leftOut(item), enclosures: enclosuresOf(item, number)}
    }),
  }
}

/** An attached file could not bear its reader's name, so secret ones are only listed; so are recordings, for their size. */
function wayOf(item: AgendaItemTable, file: FileTable, {outcome}: Rendition): PackEnclosure['way'] {
  if (outcome === 'encrypted' || outcome === 'broken') return outcome
  if (outcome === 'pdf' || outcome === 'picture' || outcome === 'converted') return 'joined'
  return item.secrecy === 'open' && !/^(audio|video)\//.test(file.mediaType) ? 'attached' : 'other'
}

async function leftOutOf({db}: Deps, {row, caller, member}: PackOrder, files: readonly FileTable[]) {
  const readable = new Set((await visibleItems(db, caller.ability, row.id)).map(({id}) => id))
  const barred = member ? await itemsBarredTo(db, member) : []
  const copies = member ? (await copiesOfMeeting(db, row.id)).filter(isCopyOut) : []
  return ({id, secrecy}: AgendaItemTable): PackItem['leftOut'] => {
    if (barred.includes(id)) return 'withheld'
    if (!readable.has(id)) return member ? 'apart' : 'withheld'
    const isSealed = secrecy !== 'open' || files.some(({subjectId, sealed}) => subjectId === id && sealed)
    if (caller.actor.token && isSealed) return 'apart'
    // secret pages go on paper only as a copy that the register expects back
    const hasCopy = copies.some(({itemId, memberId}) => itemId === id && memberId === member?.id)
    return member && secrecy !== 'open' && !hasCopy ? 'apart' : null
  }
}
