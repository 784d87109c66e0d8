// Loads the content of a meeting pack, and decides which parts the reader gets.
import {extname} from 'node:path'
import {type Caller, type Deps, translator} from '#core'
import {idsOf} from '#lib'
import {lastEdition} from '#services/documents'
import {
  currentFiles,
  earlierVersions,
  type FileTable,
  fileName,
  filesOfRecords,
  fileTitle,
  type Rendition,
} from '#services/files'
import {allItems, changeCount, visibleItems} from '../agenda/agenda-item.store.ts'
import {enclosureNumber, itemNumbers, itemSubject} from '../agenda/agenda-item.ts'
import {carriedQuestions, deferralsOf} from '../agenda/deferral.ts'
import {readEnclosures} from '../agenda/enclosure.ts'
import {copiesOfMeeting} from '../agenda/item-copy.store.ts'
import {isCopyOut} from '../agenda/item-copy.ts'
import {recusalsOf} from '../agenda/recusal.store.ts'
import {invitation} from '../meeting/invitation.paper.ts'
import {type MeetingRow, meetingById} from '../meeting/meeting.store.ts'
import {isFromPaper, meetingSubject} from '../meeting/meeting.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {sentDocument} from '../minutes/minutes.store.ts'
import {confirmedMinutes} from '../minutes/minutes-document.ts'
import type {AgendaItemTable} from '../tables.ts'
import {itemsBarredTo} from '../ties.store.ts'
import type {Pack, PackEnclosure, PackItem} from './pack.paper.ts'
import {editionsOf} from './pack.store.ts'
import {confirmedBy, minutesSectionId, packMegabytes} from './pack.ts'
import type {PackMinutes} from './pack-minutes.paper.ts'

/**
 * A request for a meeting pack. `member` is set if the secretary prints the pack for that member. `since` limits the
 * pack to changes after that edition.
 */
export type PackOrder = {row: MeetingRow; caller: Caller; member: Seat | null; since?: number | undefined}

/**
 * Returns the pack's edition number as announced to members. Each notified change of the agenda and each further
 * invitation adds one.
 */
async function announcedEdition({db}: Pick<Deps, 'db'>, {id}: MeetingRow): Promise<number> {
  return Math.max(1, await lastEdition(db, invitation.name, id)) + (await changeCount(db, id))
}

/**
 * Returns the pack's current edition number. It can exceed the announced edition, because pages also change without
 * notice, as when minutes are corrected.
 */
export const editionOf = async (deps: Pick<Deps, 'db'>, row: MeetingRow): Promise<number> =>
  Math.max(await announcedEdition(deps, row), ...(await editionsOf(deps.db, row.id)))

async function agendaOf({db}: Deps, row: MeetingRow) {
  const all = await allItems(db, row.id)
  const numbers = itemNumbers(all)
  const items = all.filter(({id, toldOn}) => numbers.has(id) && (row.state === 'draft' || toldOn !== null))
  const ids = items.flatMap(({id, state}) => (state === 'withdrawn' ? [] : id))
  const versions = await filesOfRecords(db, itemSubject, ids)
  const earlier = await Promise.all(items.flatMap((item) => confirmedBy(item) ?? []).map((id) => meetingById(db, id)))
  // Scanned minutes with secret matters are left out entirely, because a scan cannot be redacted.
  const onPaper = earlier.flatMap((meeting) => (meeting && isFromPaper(meeting) && !meeting.secret ? meeting.id : []))
  const scans = (await filesOfRecords(db, meetingSubject, onPaper)).filter(({sealed}) => !sealed)
  return {items, numbers, versions, files: [...currentFiles(versions), ...scans]}
}

/** Loads the content of a pack for one reader. `progress` is called only if enclosures have to be processed first. */
export async function readPack(deps: Deps, order: PackOrder, progress: (done: number) => void): Promise<Pack> {
  const {row, caller} = order
  const {items, numbers, versions, files} = await agendaOf(deps, row)
  const renditions = await readEnclosures(deps, caller, files, progress)
  const leftOut = await leftOutOf(deps, order, row.id, files)
  let room = packMegabytes * 1024 * 1024
  const enclosuresOf = (item: AgendaItemTable, number: string) =>
    files
      .filter(({subjectId}) => subjectId === item.id || subjectId === confirmedBy(item))
      .flatMap((file, at): PackEnclosure | [] => {
        const rendition = renditions.get(file.id)
        if (!rendition) return []
        const wanted = wayOf(item, file, rendition)
        const size = wanted === 'joined' || wanted === 'attached' ? file.size : 0
        const way = size > room ? 'too-large' : wanted
        if (way === wanted) room -= size
        // A PDF attachment needs its file extension in order to open.
        const name = fileTitle(deps, file) + (way === 'attached' ? extname(fileName(deps, file)) : '')
        const id = file.subjectId === item.id ? file.id : minutesSectionId(item.id, file.id)
        const replaces = idsOf(earlierVersions(versions, file))
        return {id, replaces, number: enclosureNumber(item, number, at), name, file, rendition, way}
      })
  const minutes = await Promise.all(items.map((item) => minutesOf(deps, order, confirmedBy(item))))
  const carried = await Promise.all(items.map((item) => carriedOf(deps, order, item)))
  return {
    row,
    edition: await announcedEdition(deps, row),
    items: items.map((item, at) => {
      const number = numbers.get(item.id) ?? ''
      return {
        item,
        number,
        leftOut: leftOut(item),
        enclosures: enclosuresOf(item, number),
        minutes: minutes[at] ?? null,
        carried: carried[at] ?? null,
      }
    }),
  }
}

/**
 * Decides how an enclosure goes into the pack. A secret file that cannot be merged is only listed, because an
 * attachment cannot be stamped with its reader's name. Recordings are only listed because of their size.
 */
function wayOf(item: AgendaItemTable, file: FileTable, {outcome}: Rendition): PackEnclosure['way'] {
  if (outcome === 'encrypted' || outcome === 'broken') return outcome
  if (outcome === 'pdf' || outcome === 'picture' || outcome === 'converted') return 'joined'
  return item.secrecy === 'open' && !/^(audio|video)\//.test(file.mediaType) ? 'attached' : 'other'
}

/**
 * Loads the sent minutes of an earlier meeting for the pack. Draft minutes are never included, because the secretary's
 * pack has the same pages as the members' packs.
 */
async function minutesOf(deps: Deps, order: PackOrder, meetingId: string | null): Promise<PackMinutes | null> {
  const document = meetingId && (await sentDocument(deps.db, meetingId))
  if (!meetingId || !document) return null
  const all = await allItems(deps.db, meetingId)
  const numbers = itemNumbers(all)
  const recusals = await recusalsOf(deps.db, idsOf(all))
  const leftOut = await leftOutOf(deps, order, meetingId, [])
  const items = all.map((item) => {
    const number = numbers.get(item.id) ?? ''
    // A withdrawn item needs no restriction, because the minutes show only its number.
    if (item.state === 'withdrawn') return {item, number, leftOut: null, isRestricted: false}
    const isRestricted = item.secrecy !== 'open' || recusals.some(({itemId}) => itemId === item.id)
    return {item, number, leftOut: leftOut(item), isRestricted}
  })
  return {document: confirmedMinutes(document, new Set(idsOf(all))), items}
}

async function carriedOf(deps: Deps, order: PackOrder, item: AgendaItemTable): Promise<PackItem['carried']> {
  const deferrals = await deferralsOf(deps.db, item, translator('th'))
  const last = deferrals.at(-1)
  if (!last) return null
  const notes = []
  for (const {earlier, label, isShared} of deferrals) {
    if (!isShared || !earlier.discussion) continue
    const leftOut = await leftOutOf(deps, order, earlier.meetingId, [])
    // Earlier notes are printed on the later item's pages, so they need no numbered copy of their own.
    notes.push({label, text: earlier.discussion, isWithheld: leftOut({...earlier, secrecy: 'open'}) !== null})
  }
  return {from: last.from, notes, questions: await carriedQuestions(deps.db, item)}
}

async function leftOutOf({db}: Deps, {caller, member}: PackOrder, meetingId: string, files: readonly FileTable[]) {
  const readable = new Set((await visibleItems(db, caller.ability, meetingId)).map(({id}) => id))
  const barred = member ? await itemsBarredTo(db, member) : []
  const copies = member ? (await copiesOfMeeting(db, meetingId)).filter(isCopyOut) : []
  return ({id, secrecy}: AgendaItemTable): PackItem['leftOut'] => {
    if (barred.includes(id)) return 'withheld'
    if (!readable.has(id)) return member ? 'apart' : 'withheld'
    const isSealed = secrecy !== 'open' || files.some(({subjectId, sealed}) => subjectId === id && sealed)
    if (caller.actor.token && isSealed) return 'apart'
    // Secret pages are printed for a member only if a paper copy is registered and not yet returned.
    const hasCopy = copies.some(({itemId, memberId}) => itemId === id && memberId === member?.id)
    return member && secrecy !== 'open' && !hasCopy ? 'apart' : null
  }
}
