// Loads the content of a meeting pack, and decides which parts the reader gets.
import {extname} from 'node:path'
import {type Caller, type Deps, translator} from '#core'
import {pluckIds} from '#lib'
import {findLastEditionNumber} from '#services/documents'
import {
  type FileConversionMetadata,
  type FileTable,
  filesOfRecords,
  listEarlierFileVersions,
  listLatestFileVersions,
  readFileDisplayTitle,
  readFileName,
} from '#services/files'
import {countAgendaChanges, listAllAgendaItems, listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {agendaItemSubject, formatEnclosureNumber, numberAgendaItems} from '../agenda/agenda-item.ts'
import {listCarriedOverQuestions, listItemDeferrals} from '../agenda/deferral.ts'
import {renderEnclosures} from '../agenda/enclosure.ts'
import {listMeetingPaperCopies} from '../agenda/item-copy.store.ts'
import {isCopyUnreturned} from '../agenda/item-copy.ts'
import {listItemIdsWithLiftedRecusal, listItemRecusals} from '../agenda/recusal.store.ts'
import {invitationTemplate} from '../meeting/invitation.paper.ts'
import {type MeetingRow, meetingById} from '../meeting/meeting.store.ts'
import {isMeetingFromPaper, meetingSubject} from '../meeting/meeting.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {findSentMinutesText} from '../minutes/minutes.store.ts'
import {parseStoredMinutes} from '../minutes/minutes-document.ts'
import type {AgendaItemTable} from '../tables.ts'
import {listItemIdsHiddenFromMember} from '../ties.store.ts'
import type {MeetingPack, PackEnclosure, PackItem} from './pack.paper.ts'
import {listPackEditions} from './pack.store.ts'
import {findMeetingIdOfMinutesToConfirm, maxPackMegabytes, minutesSectionId} from './pack.ts'
import type {PackMinutes} from './pack-minutes.paper.ts'

/**
 * A request for a meeting pack. `member` is set if the secretary prints the pack for that member. `since` limits the
 * pack to changes after that edition.
 */
export type PackRequest = {row: MeetingRow; caller: Caller; member: Seat | null; since?: number | undefined}

/**
 * Returns the edition number of the meeting pack that members have been told about. The number rises by one with each
 * agenda change that members are notified of, and with each reissue of the invitation.
 */
async function announcedEdition({db}: Pick<Deps, 'db'>, {id}: MeetingRow): Promise<number> {
  return Math.max(1, await findLastEditionNumber(db, invitationTemplate.name, id)) + (await countAgendaChanges(db, id))
}

/**
 * Returns the pack's current edition number. It can exceed the announced edition, because pages also change without
 * notice, as when minutes are corrected.
 */
export const currentPackEdition = async (deps: Pick<Deps, 'db'>, row: MeetingRow): Promise<number> =>
  Math.max(await announcedEdition(deps, row), ...(await listPackEditions(deps.db, row.id)))

async function loadAgendaWithFiles({db}: Deps, row: MeetingRow) {
  const all = await listAllAgendaItems(db, row.id)
  const numbers = numberAgendaItems(all)
  const items = all.filter(({id, toldOn}) => numbers.has(id) && (row.state === 'draft' || toldOn !== null))
  const ids = items.flatMap(({id, state}) => (state === 'withdrawn' ? [] : id))
  const versions = await filesOfRecords(db, agendaItemSubject, ids)
  const earlier = await Promise.all(
    items.flatMap((item) => findMeetingIdOfMinutesToConfirm(item) ?? []).map((id) => meetingById(db, id)),
  )
  // Scanned minutes with secret matters are left out entirely, because a scan cannot be redacted.
  const onPaper = earlier.flatMap((meeting) =>
    meeting && isMeetingFromPaper(meeting) && !meeting.secret ? meeting.id : [],
  )
  const scans = (await filesOfRecords(db, meetingSubject, onPaper)).filter(({sealed}) => !sealed)
  return {items, numbers, versions, files: [...listLatestFileVersions(versions), ...scans]}
}

/** Loads the content of a pack for one reader. `progress` is called only if enclosures have to be processed first. */
export async function loadPackContent(
  deps: Deps,
  order: PackRequest,
  progress: (done: number) => void,
): Promise<MeetingPack> {
  const {row, caller} = order
  const {items, numbers, versions, files} = await loadAgendaWithFiles(deps, row)
  const renditions = await renderEnclosures(deps, caller, files, progress)
  const leftOut = await loadOmissionCheck(deps, order, row.id, files)
  let remainingBytes = maxPackMegabytes * 1024 * 1024
  const enclosuresOf = (item: AgendaItemTable, number: string) =>
    files
      .filter(({subjectId}) => subjectId === item.id || subjectId === findMeetingIdOfMinutesToConfirm(item))
      .flatMap((file, at): PackEnclosure | [] => {
        const rendition = renditions.get(file.id)
        if (!rendition) return []
        const wanted = chooseInclusionMethod(item, file, rendition)
        const size = wanted === 'joined' || wanted === 'attached' ? file.size : 0
        const way = size > remainingBytes ? 'too-large' : wanted
        if (way === wanted) remainingBytes -= size
        // A PDF attachment needs its file extension in order to open.
        const name = readFileDisplayTitle(deps, file) + (way === 'attached' ? extname(readFileName(deps, file)) : '')
        const id = file.subjectId === item.id ? file.id : minutesSectionId(item.id, file.id)
        const replaces = pluckIds(listEarlierFileVersions(versions, file))
        return {id, replaces, number: formatEnclosureNumber(item, number, at), name, file, rendition, way}
      })
  const minutes = await Promise.all(
    items.map((item) => loadPackMinutes(deps, order, findMeetingIdOfMinutesToConfirm(item))),
  )
  const carried = await Promise.all(items.map((item) => loadCarriedOverContent(deps, order, item)))
  const {officialId, accountId} = order.member ?? caller.actor
  const readmitted = await listItemIdsWithLiftedRecusal(deps.db, [order.member?.id, officialId, accountId])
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
        isReadmitted: [{item}, ...(minutes[at]?.items ?? [])].some((each) => readmitted.includes(each.item.id)),
      }
    }),
  }
}

/**
 * Decides how an enclosure goes into the pack. A secret file that cannot be merged is only listed, because an
 * attachment cannot be stamped with its reader's name. Recordings are only listed because of their size.
 */
function chooseInclusionMethod(
  item: AgendaItemTable,
  file: FileTable,
  {outcome}: FileConversionMetadata,
): PackEnclosure['way'] {
  if (outcome === 'encrypted' || outcome === 'broken') return outcome
  if (outcome === 'pdf' || outcome === 'picture' || outcome === 'converted') return 'joined'
  return item.secrecy === 'open' && !/^(audio|video)\//.test(file.mediaType) ? 'attached' : 'other'
}

/**
 * Loads the sent minutes of an earlier meeting for the pack. Draft minutes are never included, because the secretary's
 * pack has the same pages as the members' packs.
 */
async function loadPackMinutes(deps: Deps, order: PackRequest, meetingId: string | null): Promise<PackMinutes | null> {
  const document = meetingId && (await findSentMinutesText(deps.db, meetingId))
  if (!meetingId || !document) return null
  const all = await listAllAgendaItems(deps.db, meetingId)
  const numbers = numberAgendaItems(all)
  const recusals = await listItemRecusals(deps.db, pluckIds(all))
  const leftOut = await loadOmissionCheck(deps, order, meetingId, [])
  const items = all.map((item) => {
    const number = numbers.get(item.id) ?? ''
    // A withdrawn item needs no restriction, because the minutes show only its number.
    if (item.state === 'withdrawn') return {item, number, leftOut: null, isRestricted: false}
    const isRestricted = item.secrecy !== 'open' || recusals.some(({itemId}) => itemId === item.id)
    return {item, number, leftOut: leftOut(item), isRestricted}
  })
  return {document: parseStoredMinutes(document, new Set(pluckIds(all))), items}
}

async function loadCarriedOverContent(
  deps: Deps,
  order: PackRequest,
  item: AgendaItemTable,
): Promise<PackItem['carried']> {
  const deferrals = await listItemDeferrals(deps.db, item, translator('th'))
  const last = deferrals.at(-1)
  if (!last) return null
  const notes = []
  for (const {earlier, label, isShared} of deferrals) {
    if (!isShared || !earlier.discussion) continue
    const leftOut = await loadOmissionCheck(deps, order, earlier.meetingId, [])
    // Ignore the earlier agenda item's secrecy level here. Its discussion notes are printed on the current item's
    // pages, so the numbered copy issued for the current item covers them too.
    notes.push({label, text: earlier.discussion, isWithheld: leftOut({...earlier, secrecy: 'open'}) !== null})
  }
  return {from: last.from, notes, questions: await listCarriedOverQuestions(deps.db, item)}
}

async function loadOmissionCheck(
  {db, clock}: Deps,
  {caller, member}: PackRequest,
  meetingId: string,
  files: readonly FileTable[],
) {
  const readable = new Set((await listVisibleAgendaItems(db, caller.ability, meetingId)).map(({id}) => id))
  const barred = member ? await listItemIdsHiddenFromMember(db, member, clock.today()) : []
  const copies = member ? (await listMeetingPaperCopies(db, meetingId)).filter(isCopyUnreturned) : []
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
