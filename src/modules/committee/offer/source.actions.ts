// Actions with which another module submits a confidential case to a committee, keeps it secret and withdraws it. The
// calling module must check the user's permissions.

import type {Reader, Tx} from '#core'
import {conflict, invalidField} from '#lib'
import type {AffectedPerson} from '#services/agenda-offers'
import type {Day} from '#thai'
import {hasAgendaChange} from '../agenda/agenda-change.store.ts'
import {markAgendaItemWithdrawn, recordAgendaChange} from '../agenda/agenda-item.actions.ts'
import {agendaItems, listAgendaItemParties, setAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {listCommitteeSecretaries, listItemRecusals} from '../agenda/recusal.store.ts'
import {isRecusalActive, type RecusablePerson} from '../agenda/recusal.ts'
import {syncItemRecusals} from '../agenda/recusal-detection.ts'
import {meetings} from '../meeting/meeting.store.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {addOfferToAgenda} from './offer.actions.ts'
import {proposedAgendaItems} from './offer.store.ts'
import {parseAffectedPeople} from './offer.ts'
import {listScheduledMeetings, type MatterProposedForAgenda} from './source.store.ts'
import type {ProposedAgendaItemTable} from './tables.ts'

type SecretMatterInput = Pick<
  ProposedAgendaItemTable,
  'subject' | 'subjectId' | 'kind' | 'title' | 'background' | 'proposal'
>

export async function proposeSecretAgendaItem(
  tx: Tx,
  to: {id: string; unitId: string; name: string},
  matter: SecretMatterInput,
) {
  const row = {...matter, committeeId: to.id, unitId: to.unitId, secrecy: 'secret', concerned: '[]'}
  await proposedAgendaItems.add(tx, {...row, state: 'waiting'}, 'made', {
    subject: matter.subject,
    after: {name: to.name},
  })
}

/**
 * A committee member or secretary who could see a case submitted to the committee. `keeps` is true for a secretary.
 * `out` is when the person's current recusal was recorded, or null if they are not recused. `back` holds the same
 * timestamp for each recusal that has since been lifted.
 */
export type CommitteePersonWithCaseAccess = RecusablePerson & {keeps: boolean; out: string | null; back: string[]}

/**
 * Lists everyone who could see the matter: the secretaries, the current members, and the members on the dates of its
 * meetings.
 */
export async function listMatterRecipients(
  {db, today}: {db: Reader; today: Day},
  {offer, items}: MatterProposedForAgenda,
): Promise<CommitteePersonWithCaseAccess[]> {
  const days = [...new Set([today, ...items.map(({heldOn}) => heldOn)])]
  const seats = (await Promise.all(days.map((day) => listSeatsOnDate(db, offer.committeeId, day)))).flat()
  const recusals = await listItemRecusals(db, [items.at(-1)?.id ?? ''])
  const members = new Map(seats.map((seat) => [`${seat.id} ${seat.name}`, seat])).values()
  const reached = (person: RecusablePerson, isKeeper: boolean): CommitteePersonWithCaseAccess => {
    const own = recusals.filter(({personId}) => [person.officialId, person.accountId, person.id].includes(personId))
    const back = own.filter(({liftedAt}) => liftedAt !== null).map(({recordedAt}) => recordedAt)
    return {...person, keeps: isKeeper, out: own.find(isRecusalActive)?.recordedAt ?? null, back}
  }
  const secretaries = await listCommitteeSecretaries(db, today)
  return [...[...members].map((seat) => reached(seat, false)), ...secretaries.map((each) => reached(each, true))]
}

const undecidedItems = ({items}: MatterProposedForAgenda) =>
  items.filter(({state}) => state === 'waiting' || state === 'open')

function mergeNewParties(known: readonly AffectedPerson[], people: readonly AffectedPerson[]): AffectedPerson[] | null {
  const all = known.map(({officialId, name}) => ({officialId, name}))
  for (const {officialId, name} of people)
    if (!all.some((each) => (officialId === null ? each.name === name : each.officialId === officialId)))
      all.push({officialId, name})
  return all.length > known.length ? all : null
}

/**
 * Records that these people are personally involved in a matter that a committee has not decided yet. They and their
 * relatives are then excluded (recused) from its discussion.
 */
export async function addMatterParties(
  tx: Tx,
  matter: MatterProposedForAgenda,
  people: readonly AffectedPerson[],
): Promise<void> {
  const {offer} = matter
  const concerned = offer.state === 'waiting' && mergeNewParties(parseAffectedPeople(offer), people)
  if (concerned) await proposedAgendaItems.update(tx, offer, {concerned: JSON.stringify(concerned)})
  for (const item of undecidedItems(matter)) {
    const parties = mergeNewParties(await listAgendaItemParties(tx.db, [item.id]), people)
    if (!parties) continue
    await setAgendaItemParties(tx.db, item.id, parties)
    const after = {parties: parties.map(({name}) => name).join(', ')}
    await agendaItems.change(tx, await agendaItems.locked(tx, item.id, null), {}, 'changed', {after})
    await syncItemRecusals(tx, item, await listSeatsOnDate(tx.db, item.committeeId, item.heldOn))
  }
}

/**
 * Marks a proposal to a committee as secret, together with the agenda items created from it. This also causes their
 * attachments to be encrypted.
 */
export async function makeMatterSecret(tx: Tx, {offer, items: placed, strays}: MatterProposedForAgenda): Promise<void> {
  if (offer.secrecy === 'open')
    await proposedAgendaItems.change(tx, offer, {secrecy: 'secret'}, 'made-secret', {subject: offer.subject})
  for (const {id} of [...placed, ...strays]) {
    const item = await agendaItems.locked(tx, id, null)
    if (item.secrecy === 'open') await agendaItems.change(tx, item, {secrecy: 'secret'})
  }
}

/**
 * Withdraws a matter that was proposed to a committee but no longer needs a decision. It leaves the secretary's queue
 * of proposals, or the agenda if it is already waiting there. An item under discussion stays, so that the meeting can
 * close it.
 */
export async function withdrawOfferedMatter(tx: Tx, matter: MatterProposedForAgenda): Promise<void> {
  const {offer} = matter
  if (offer.state === 'waiting')
    await proposedAgendaItems.change(tx, offer, {state: 'withdrawn'}, 'withdrawn', {subject: offer.subject})
  for (const {id} of undecidedItems(matter)) {
    const item = await agendaItems.locked(tx, id, null)
    if (item.state === 'waiting') await markAgendaItemWithdrawn(tx, item, {kind: 'givenUp', isAutomatic: true})
    else if (item.state === 'open' && !(await hasAgendaChange(tx.db, item, 'givenUpInRoom')))
      await recordAgendaChange(tx, item, {
        kind: 'givenUpInRoom',
        titleBefore: item.title,
        titleAfter: null,
        isAutomatic: true,
      })
  }
}

/**
 * Puts a proposed item directly on a meeting's agenda, for a case in which every secretary has a conflict of interest.
 * The chair then manages the item.
 * @throws Refusal conflict, invalid
 */
export async function addToAgendaBypassingSecretary(tx: Tx, offerId: string, meetingId: string): Promise<void> {
  const offer = await proposedAgendaItems.locked(tx, offerId, null)
  if (offer.state !== 'waiting') throw conflict('offer.problem.dealtWith')
  const ahead = await listScheduledMeetings(tx.db, offer.committeeId, tx.today)
  if (!ahead.some(({id}) => id === meetingId)) throw invalidField('meetingId', 'form.choiceRequired')
  await addOfferToAgenda(tx, offer, await meetings.locked(tx, meetingId, null), 4)
}
