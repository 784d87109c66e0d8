// Keeps the follow-up items on upcoming agendas in step with a committee's tasks and oversight letters.

import {hasChangedFields, type Tx} from '#core'
import {invalidateAllAbilities} from '#services/accounts'
import type {Day} from '#thai'
import {
  appendAgendaItem,
  joinPartyNames,
  markAgendaItemWithdrawn,
  recordAgendaChange,
} from '../agenda/agenda-item.actions.ts'
import {
  agendaItems,
  listAgendaItemParties,
  listAgendaItemPositions,
  setAgendaItemParties,
} from '../agenda/agenda-item.store.ts'
import {agendaItemSubject, numberAgendaItems} from '../agenda/agenda-item.ts'
import {carryOverNotesAndQuestions} from '../agenda/carry-over.ts'
import {listItemRecusals} from '../agenda/recusal.store.ts'
import {copyRecusals} from '../agenda/recusal-detection.ts'
import {oversightLetterSubject} from '../assignment/assignment.ts'
import {listUnstartedMeetings, meetings} from '../meeting/meeting.store.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import type {ItemTexts} from '../offer/offer.texts.ts'
import {withLetterDocuments} from '../oversight/letter-document.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {
  listAgendaItemsByIds,
  listCarriedOverAndFollowUpItems,
  listLettersToFollowUp,
  listPendingFollowUpItems,
  listResolutionsToFollowUp,
  listTasksOfAgendaItems,
} from './follow-up.store.ts'
import {
  buildLetterFollowUpText,
  buildResolutionFollowUpText,
  formatFollowUpItemTitle,
  hashGeneratedLines,
  hasLowerSecrecyLevel,
  replaceGeneratedBackground,
} from './follow-up.ts'

/**
 * The resolution or letter that a follow-up item reports on. `origin` is the decided agenda item, or null for a letter.
 */
type Source = {
  id: string
  origin: AgendaItemTable | null
  isOpen: boolean
  wording(meetsOn: Day): {title: string; background: string}
}

/**
 * Loads what a committee's meeting should follow up: resolutions with open tasks, and unanswered letters. Those listed
 * in `ids` are included even if they are finished.
 */
async function loadFollowUpSources({db}: Tx, committeeId: string, ids: readonly string[]): Promise<Source[]> {
  const resolutions = await listResolutionsToFollowUp(db, committeeId, ids)
  const itemIds = resolutions.map(({itemId}) => itemId)
  const origins = new Map((await listAgendaItemsByIds(db, itemIds)).map((item) => [item.id, item]))
  const allTasks = Map.groupBy(await listTasksOfAgendaItems(db, itemIds), ({itemId}) => itemId)
  const numbers = new Map<string, string>()
  for (const meetingId of new Set(resolutions.map((each) => each.meetingId)))
    for (const [id, number] of numberAgendaItems(await listAgendaItemPositions(db, meetingId))) numbers.set(id, number)
  const ofResolutions = resolutions.flatMap((resolution): Source[] => {
    const item = origins.get(resolution.itemId)
    const tasks = allTasks.get(resolution.itemId)
    if (!item || !tasks) return []
    const followed = {item, itemNumber: numbers.get(item.id) ?? '', meeting: resolution, resolution, tasks}
    const isOpen = tasks.some(({doneOn}) => doneOn === null)
    return [{id: item.id, origin: item, isOpen, wording: (day) => buildResolutionFollowUpText(followed, day)}]
  })
  const ofLetters = (await withLetterDocuments(db, await listLettersToFollowUp(db, committeeId, ids))).map(
    (row): Source => ({
      id: row.id,
      origin: null,
      isOpen: row.answeredOn === null,
      wording: (day) => buildLetterFollowUpText(row, day),
    }),
  )
  return [...ofResolutions, ...ofLetters]
}

/**
 * Adds follow-up items for open tasks and unanswered letters to the next agenda, and updates the follow-up items of all
 * meetings that have not begun.
 */
export async function syncFollowUpItems(tx: Tx, committeeId: string): Promise<void> {
  const coming = (await listUnstartedMeetings(tx.db, committeeId)).sort((a, b) => a.heldOn.localeCompare(b.heldOn))
  if (coming.length === 0) return
  // Locks the meetings, so that two concurrent answers cannot add the same item twice.
  for (const {id} of coming) await meetings.locked(tx, id, null)
  const pending = await listPendingFollowUpItems(tx.db, committeeId)
  const sourceIds = pending.flatMap(({sourceId}) => sourceId ?? [])
  const sources = await loadFollowUpSources(tx, committeeId, sourceIds)
  const next = coming.find(({heldOn}) => heldOn >= tx.today)
  // Find the follow-up items that are still on the agenda of a meeting in progress. Do not add them to the next agenda,
  // because that meeting will either discuss or defer them.
  const inRoom = pending.filter((it) => it.meetingState === 'open' && ['waiting', 'open'].includes(it.state))
  for (const meeting of coming) {
    const own = pending.filter(({meetingId}) => meetingId === meeting.id)
    const waiting = own.filter(({state}) => state === 'waiting')
    for (const item of waiting) {
      const source = sources.find(({id}) => id === item.sourceId)
      // If two follow-up items on one agenda report on the same resolution or letter, the later item is kept, because
      // it was carried over from an earlier meeting together with its attachments.
      const latest = waiting.findLast(({sourceId}) => sourceId === item.sourceId) ?? item
      if (latest !== item) await carryOverNotesAndQuestions(tx, item.id, latest.id, 'all')
      await (source && latest === item ? refreshFollowUpItem(tx, meeting, item, source) : dropFollowUpItem(tx, item))
    }
    if (meeting !== next) continue
    const present = [...inRoom, ...own.filter((item) => !isDropped(item))].map(({sourceId}) => sourceId)
    const missing = sources.filter(({id, isOpen}) => isOpen && !present.includes(id))
    for (const source of missing) await addFollowUpItem(tx, meeting, source)
    // Refreshes permissions, because a recusal from an item also applies to its follow-ups.
    if (missing.some(({origin}) => origin !== null)) await invalidateAllAbilities(tx)
  }
}

/**
 * Withdraws a follow-up agenda item that is no longer needed, and clears its background text. The empty text marks the
 * withdrawal as automatic, so the item can be added again if needed. An item that the secretary withdrew keeps its text
 * and is never added to that agenda again.
 */
async function dropFollowUpItem(tx: Tx, {id}: AgendaItemTable): Promise<void> {
  await agendaItems.change(tx, await agendaItems.locked(tx, id, null), {background: null})
  await markAgendaItemWithdrawn(tx, await agendaItems.locked(tx, id, null), {isAutomatic: true})
}

const isDropped = ({state, background}: AgendaItemTable): boolean => state === 'withdrawn' && background === null

async function addFollowUpItem(tx: Tx, meeting: MeetingTable, {id, origin, wording}: Source): Promise<void> {
  const source = {sourceSubject: origin ? agendaItemSubject : oversightLetterSubject, sourceId: id}
  const text = wording(meeting.heldOn)
  const generatedLines = hashGeneratedLines(text.background)
  const matter = {...text, generatedLines, ...source, part: 3, secrecy: origin?.secrecy ?? 'open'}
  const previous = (await listCarriedOverAndFollowUpItems(tx.db, id)).at(-1)
  const item = await appendAgendaItem(tx, meeting, matter, [], 'added')
  // Members who were recused from the previous follow-up item are recused from the new item too, so that they cannot
  // read the answers that it reports.
  if (previous) await inheritRecusals(tx, meeting, await agendaItems.locked(tx, previous.id, null), item)
  if (origin) await inheritRecusals(tx, meeting, origin, item)
}

async function refreshFollowUpItem(
  tx: Tx,
  meeting: MeetingTable,
  item: AgendaItemTable,
  {origin, wording}: Source,
): Promise<void> {
  const generated = wording(meeting.heldOn).background
  const background = replaceGeneratedBackground(item, generated)
  const secrecy = origin && hasLowerSecrecyLevel(item.secrecy, origin.secrecy) ? origin.secrecy : item.secrecy
  if (background !== item.background || secrecy !== item.secrecy) {
    const changes = {background, secrecy, generatedLines: hashGeneratedLines(generated)}
    await agendaItems.change(tx, await agendaItems.locked(tx, item.id, null), changes)
    const {title} = item
    if (item.toldOn !== null)
      await recordAgendaChange(tx, item, {kind: 'reworded', titleBefore: title, titleAfter: title, isAutomatic: true})
  }
  if (origin) await inheritRecusals(tx, meeting, origin, item)
}

/**
 * Copies an item's parties and recusals to its follow-up. Members who have joined since are also recused if they have a
 * conflict of interest.
 */
async function inheritRecusals(tx: Tx, meeting: MeetingTable, origin: AgendaItemTable, item: AgendaItemTable) {
  const parties = await listAgendaItemParties(tx.db, [origin.id])
  if (parties.length === 0 && (await listItemRecusals(tx.db, [origin.id])).length === 0) return
  const own = await listAgendaItemParties(tx.db, [item.id])
  const fresh = parties.filter(
    ({name, officialId}) => !own.some((it) => it.name === name && it.officialId === officialId),
  )
  if (fresh.length > 0) {
    await setAgendaItemParties(tx.db, item.id, [...own, ...fresh])
    agendaItems.tell(tx, item, 'changed', {after: {parties: joinPartyNames([...own, ...fresh])}})
  }
  await copyRecusals(tx, origin, item, await listSeatsOnDate(tx.db, meeting.committeeId, meeting.heldOn))
}

/**
 * Copies an item's corrected texts to its carried-over items, and its title to its follow-up items. A text stays if the
 * secretary has reworded it there, or a meeting has dealt with that item.
 */
export async function copyTextsToSuccessorItems(tx: Tx, earlier: AgendaItemTable, corrected: ItemTexts): Promise<void> {
  for (const {id} of await listCarriedOverAndFollowUpItems(tx.db, earlier.id)) {
    const item = await agendaItems.locked(tx, id, null)
    const isCarried = item.carriedFrom === earlier.id
    const titleFrom = ({title}: ItemTexts) => (isCarried ? title : formatFollowUpItemTitle({...earlier, title}))
    const follow = (name: 'background' | 'proposal') =>
      isCarried && item[name] === earlier[name] ? corrected[name] : item[name]
    const title = item.title === titleFrom(earlier) ? titleFrom(corrected) : item.title
    const texts = {title, background: follow('background'), proposal: follow('proposal')}
    if (!hasChangedFields(item, texts)) continue
    if (item.state === 'waiting' || item.state === 'open') {
      await agendaItems.change(tx, item, texts)
      const kind = title === item.title ? 'reworded' : 'changed'
      if (item.toldOn)
        await recordAgendaChange(tx, item, {kind, titleBefore: item.title, titleAfter: title, isAutomatic: true})
    }
    await copyTextsToSuccessorItems(tx, item, texts)
  }
}
