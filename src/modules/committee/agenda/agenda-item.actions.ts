import {assertVersionUnchanged, type Deps, hasChangedFields, systemActor, type Tx} from '#core'
import {conflict, invalid, invalidField, newId, notFound, type Problem} from '#lib'
import {
  findOfficialsByName,
  formatNameWithPositionNumber,
  provinceOfUnit,
  splitNameAndPositionNumber,
} from '#modules/personnel'
import type {AffectedPerson} from '#services/agenda-offers'
import type {ProposalAnswers} from '#services/proposed-texts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {isFollowUpAgendaItem} from '../follow-up/follow-up.ts'
import {loadCommitteeRef, meetings} from '../meeting/meeting.store.ts'
import {isMeetingOver, meetingSubject} from '../meeting/meeting.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {findOfferOfItem} from '../offer/offer.store.ts'
import {saveItemTexts} from '../offer/offer.texts.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import type {AgendaItemInput} from './agenda-item.fields.ts'
import {
  agendaItems,
  insertAgendaChange,
  listAgendaItemParties,
  listAllAgendaItems,
  setAgendaItemParties,
} from './agenda-item.store.ts'
import {parseNameLines} from './agenda-item.ts'
import {syncItemRecusals} from './recusal-detection.ts'
import type {AgendaChangeTable} from './tables.ts'

/**
 * Locks a meeting for a change to its agenda.
 * @throws Refusal conflict: the meeting is over
 */
export async function lockMeetingAgenda(tx: Tx, meetingId: string): Promise<MeetingTable> {
  const meeting = await meetings.lockForUpdate(tx, meetingId, 'edit', null)
  if (isMeetingOver(meeting)) throw conflict('meeting.problem.over')
  return meeting
}

/**
 * Locks an agenda item for editing.
 * @throws Refusal not-found, forbidden; conflict: the item has changed meanwhile
 */
export async function lockEditableAgendaItem(tx: Tx, meetingId: string, id: string, version: number | null) {
  const row = await agendaItems.lockForUpdate(tx, id, 'edit', null)
  if (row.meetingId !== meetingId) throw notFound()
  if (version !== null) assertVersionUnchanged(row, version)
  return row
}

async function lockWaitingItem(tx: Tx, meetingId: string, id: string, version: number | null) {
  const row = await lockEditableAgendaItem(tx, meetingId, id, version)
  if (row.state !== 'waiting') throw conflict('agenda.problem.dealtWith')
  return row
}

type Change = Pick<AgendaChangeTable, 'kind' | 'titleBefore' | 'titleAfter'> & {
  /** Set if the change followed from another record, and was not made on the agenda itself. */
  isAutomatic?: boolean
}

/** Records a change to an agenda item, so that members who already have the agenda are notified. */
export const recordAgendaChange = (tx: Tx, {id, meetingId}: AgendaItemTable, {isAutomatic, ...change}: Change) =>
  insertAgendaChange(tx.db, {
    ...change,
    id: newId(),
    meetingId,
    itemId: id,
    recordedAt: tx.now,
    recordedByName: (isAutomatic ? systemActor : tx.actor).name,
  })

/**
 * Parses the names of the people whom an item concerns, and matches them to officials.
 * @throws Refusal invalid at `parties`: several officials have the same name
 */
export async function resolveItemAffectedPeople(
  tx: Tx,
  unitId: string,
  text: string | null,
): Promise<AffectedPerson[]> {
  const typed = parseNameLines(text)
  if (typed.length === 0) return []
  const called = await findOfficialsByName(tx.db, await provinceOfUnit(tx.db, unitId), typed)
  const problems: Problem[] = []
  const rows = typed.map((line) => {
    const {name} = splitNameAndPositionNumber(line)
    const matches = called.get(line) ?? []
    if (matches.length > 1) {
      const posts = matches.map(formatNameWithPositionNumber).join(', ')
      problems.push({field: 'parties', message: {key: 'agenda.problem.severalCalled', values: {name, posts}}})
    }
    const [official] = matches
    return {officialId: official?.id ?? null, name: official?.name ?? name}
  })
  if (problems.length > 0) throw invalid(problems.slice(0, 1))
  return rows
}

const assertKind = (meeting: MeetingTable, kind: string, {kind: wanted}: AgendaItemInput) => {
  if (wanted !== null && !committeeRequirementsOn(kind, meeting.heldOn).itemKinds.includes(wanted))
    throw invalidField('kind', 'agenda.problem.notItsKind')
}

/** Asserts that an item which a department submitted as a secret disciplinary case keeps its type and stays secret. */
function assertSecret({kind, secrecy}: AgendaItemInput): void {
  const wrong = [...(kind === 'serious-discipline' ? [] : ['kind']), ...(secrecy === 'open' ? ['secrecy'] : [])]
  if (wrong.length > 0) throw invalid(wrong.map((field) => ({field, message: {key: 'agenda.problem.staysSecret'}})))
}

/**
 * Adds an item at the end of its part of the agenda.
 * @returns the item's ID
 * @throws Refusal conflict: the meeting is over
 */
export const addAgendaItem = async (tx: Tx, meetingId: string, input: AgendaItemInput): Promise<string> =>
  addItemToLockedMeeting(tx, await lockMeetingAgenda(tx, meetingId), input)

/**
 * Adds an item at the end of its part of the agenda. The caller must have locked the meeting and checked its status.
 */
export async function addItemToLockedMeeting(tx: Tx, meeting: MeetingTable, input: AgendaItemInput): Promise<string> {
  const committee = await loadCommitteeRef(tx.db, meeting.committeeId)
  assertKind(meeting, committee.kind, input)
  const {parties, part, ...labels} = input
  const people = await resolveItemAffectedPeople(tx, meeting.unitId, parties)
  return addAgendaItemWithRecusals(tx, meeting, {...labels, part: Number(part)}, people)
}

type NewItem = Pick<AgendaItemTable, 'part' | 'title'> & Partial<AgendaItemTable>

/**
 * Adds an agenda item with the people whom it concerns, and recuses members with a conflict of interest.
 * @returns the item's ID
 */
export async function addAgendaItemWithRecusals(
  tx: Tx,
  meeting: MeetingTable,
  input: NewItem,
  people: readonly AffectedPerson[],
): Promise<string> {
  const row = await appendAgendaItem(tx, meeting, input, people, 'added')
  await syncItemRecusals(tx, row, await listSeatsOnDate(tx.db, meeting.committeeId, meeting.heldOn))
  return row.id
}

/**
 * Inserts an item at the end of its part of the agenda. Members who already have the agenda see it at once and are
 * notified.
 */
export async function appendAgendaItem(
  tx: Tx,
  meeting: MeetingTable,
  input: NewItem,
  people: readonly AffectedPerson[],
  verb: 'added' | 'carried-over',
): Promise<AgendaItemTable> {
  const {id: meetingId, committeeId, unitId} = meeting
  const place = await nextPosition(tx, meeting, input.part)
  const toldOn = meeting.state === 'draft' ? null : tx.today
  const {secrecy = 'open'} = input
  const row = {...input, secrecy, meetingId, committeeId, unitId, place, toldOn, state: 'waiting'} as const
  const concerned = people.length > 0 ? {after: {parties: joinPartyNames(people)}} : {}
  // Skip the permission check on the new item, because anyone who may edit the meeting may add one. That includes a
  // chair who may edit the meeting only because they manage one item in place of the secretary.
  const item = await agendaItems.locked(tx, await agendaItems.add(tx, null, row, verb, concerned), null)
  await setAgendaItemParties(tx.db, item.id, people)
  const isAutomatic = verb === 'carried-over' || item.sourceSubject === meetingSubject || isFollowUpAgendaItem(item)
  if (toldOn !== null)
    await recordAgendaChange(tx, item, {kind: 'added', titleBefore: null, titleAfter: item.title, isAutomatic})
  return item
}

export const joinPartyNames = (people: readonly AffectedPerson[]): string => people.map(({name}) => name).join(', ')

const nextPosition = async (tx: Tx, {id}: MeetingTable, part: number): Promise<number> =>
  Math.max(0, ...(await listAllAgendaItems(tx.db, id)).filter((item) => item.part === part).map(({place}) => place)) + 1

export async function changeAgendaItem(
  tx: Tx,
  deps: Deps,
  {id, meetingId}: Pick<AgendaItemTable, 'id' | 'meetingId'>,
  {version, takesAnnex, ...input}: AgendaItemInput & {version: number; takesAnnex?: boolean},
  answers: ProposalAnswers,
): Promise<void> {
  const meeting = await lockMeetingAgenda(tx, meetingId)
  const row = await lockWaitingItem(tx, meetingId, id, version)
  const committee = await loadCommitteeRef(tx.db, meeting.committeeId)
  assertKind(meeting, committee.kind, input)
  const {parties, part, ...labels} = {...input, ...(await saveItemTexts(tx, deps, row, input, answers))}
  if (row.sourceId !== null && row.kind === 'serious-discipline' && row.secrecy !== 'open') assertSecret(input)
  const moved = Number(part) !== row.part
  if (moved && row.toldOn !== null) throw invalidField('part', 'agenda.problem.numbersTold')
  const people = await resolveItemAffectedPeople(tx, meeting.unitId, parties)
  const before = joinPartyNames(await listAgendaItemParties(tx.db, [id]))
  const after = joinPartyNames(people)
  const annex = takesAnnex && (await findOfferOfItem(tx.db, row))?.annex
  const changes = {
    ...labels,
    ...(annex && {annex}),
    ...(moved && {part: Number(part), place: await nextPosition(tx, meeting, Number(part))}),
  }
  const concerned = before === after ? {} : {before: {parties: before}, after: {parties: after}}
  await agendaItems.change(tx, row, changes, 'changed', concerned)
  await setAgendaItemParties(tx.db, id, people)
  const kind = row.title === labels.title ? 'reworded' : 'changed'
  const isChanged = before !== after || hasChangedFields(row, changes)
  if (row.toldOn !== null && isChanged)
    await recordAgendaChange(tx, row, {kind, titleBefore: row.title, titleAfter: labels.title})
  await syncItemRecusals(tx, row, await listSeatsOnDate(tx.db, meeting.committeeId, meeting.heldOn))
}

/**
 * Moves an item up or down within its part of a draft agenda.
 * @throws Refusal conflict: the notice has been sent, so the item numbers are fixed
 */
export async function moveAgendaItem(tx: Tx, meetingId: string, id: string, to: 'up' | 'down'): Promise<void> {
  const meeting = await lockMeetingAgenda(tx, meetingId)
  if (meeting.state !== 'draft') throw conflict('agenda.problem.numbersTold')
  const row = await lockWaitingItem(tx, meetingId, id, null)
  const siblings = (await listAllAgendaItems(tx.db, meetingId)).filter(
    ({part, state}) => part === row.part && state !== 'withdrawn',
  )
  const other = siblings[siblings.findIndex((item) => item.id === id) + (to === 'up' ? -1 : 1)]
  if (!other) return
  await agendaItems.change(tx, row, {place: other.place}, 'moved')
  await agendaItems.update(tx, other, {place: row.place})
}

export async function withdrawAgendaItem(
  tx: Tx,
  meetingId: string,
  id: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  await lockMeetingAgenda(tx, meetingId)
  const row = await lockWaitingItem(tx, meetingId, id, version)
  await markAgendaItemWithdrawn(tx, row, {reason})
}

/** Marks an agenda item as withdrawn, and notifies members who already have the agenda. */
export async function markAgendaItemWithdrawn(
  tx: Tx,
  item: AgendaItemTable,
  {reason, ...change}: {reason?: string | undefined} & Partial<Pick<Change, 'kind' | 'isAutomatic'>>,
): Promise<void> {
  const {title, toldOn} = item
  await agendaItems.change(tx, item, {state: 'withdrawn'}, 'withdrawn', {before: {title}, ...(reason && {reason})})
  if (toldOn !== null)
    await recordAgendaChange(tx, item, {kind: 'withdrawn', titleBefore: title, titleAfter: null, ...change})
}
