// Actions by which another module manages its own secret matter before a committee. The calling module checks the
// permissions.
import type {Reader, Tx} from '#core'
import {conflict, invalidField} from '#lib'
import type {Concerned} from '#services/agenda-offers'
import type {Day} from '#thai'
import {withdraw} from '../agenda/agenda-item.actions.ts'
import {items, partiesOf, setParties} from '../agenda/agenda-item.store.ts'
import {recusalsOf, secretariesOn} from '../agenda/recusal.store.ts'
import {isOut, type Person} from '../agenda/recusal.ts'
import {findRecusals} from '../agenda/recusal-finding.ts'
import {meetings} from '../meeting/meeting.store.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {putOffered} from './offer.actions.ts'
import {allOffers} from './offer.store.ts'
import {concernedIn} from './offer.ts'
import {type Matter, meetingsAhead} from './source.store.ts'
import type {OfferTable} from './tables.ts'

type Secret = Pick<OfferTable, 'subject' | 'subjectId' | 'kind' | 'title' | 'background' | 'proposal'>

export async function offerSecret(tx: Tx, to: {id: string; unitId: string; name: string}, matter: Secret) {
  const row = {...matter, committeeId: to.id, unitId: to.unitId, secrecy: 'secret', concerned: '[]'}
  await allOffers.add(tx, {...row, state: 'waiting'}, 'made', {subject: matter.subject, after: {name: to.name}})
}

/**
 * A member or secretary who could see a matter. `keeps` is true for a secretary. `out` is when the current recusal was
 * recorded, and `back` lists when each lifted recusal was recorded.
 */
export type Reached = Person & {keeps: boolean; out: string | null; back: string[]}

/**
 * Lists everyone who could see the matter: the secretaries, the current members, and the members on the dates of its
 * meetings.
 */
export async function peopleReached({db, today}: {db: Reader; today: Day}, {offer, items}: Matter): Promise<Reached[]> {
  const days = [...new Set([today, ...items.map(({heldOn}) => heldOn)])]
  const seats = (await Promise.all(days.map((day) => seatsOn(db, offer.committeeId, day)))).flat()
  const recusals = await recusalsOf(db, [items.at(-1)?.id ?? ''])
  const members = new Map(seats.map((seat) => [`${seat.id} ${seat.name}`, seat])).values()
  const reached = (person: Person, isKeeper: boolean): Reached => {
    const own = recusals.filter(({personId}) => [person.officialId, person.accountId, person.id].includes(personId))
    const back = own.filter(({liftedAt}) => liftedAt !== null).map(({recordedAt}) => recordedAt)
    return {...person, keeps: isKeeper, out: own.find(isOut)?.recordedAt ?? null, back}
  }
  const secretaries = await secretariesOn(db, today)
  return [...[...members].map((seat) => reached(seat, false)), ...secretaries.map((each) => reached(each, true))]
}

const undecided = ({items}: Matter) => items.filter(({state}) => state === 'waiting' || state === 'open')

function withMissing(known: readonly Concerned[], people: readonly Concerned[]): Concerned[] | null {
  const all = known.map(({officialId, name}) => ({officialId, name}))
  for (const {officialId, name} of people)
    if (!all.some((each) => (officialId === null ? each.name === name : each.officialId === officialId)))
      all.push({officialId, name})
  return all.length > known.length ? all : null
}

/** Adds people as parties to an undecided matter, so that they and their relatives are recused. */
export async function addParties(tx: Tx, matter: Matter, people: readonly Concerned[]): Promise<void> {
  const {offer} = matter
  const concerned = offer.state === 'waiting' && withMissing(concernedIn(offer), people)
  if (concerned) await allOffers.update(tx, offer, {concerned: JSON.stringify(concerned)})
  for (const item of undecided(matter)) {
    const parties = withMissing(await partiesOf(tx.db, [item.id]), people)
    if (!parties) continue
    await setParties(tx.db, item.id, parties)
    const after = {parties: parties.map(({name}) => name).join(', ')}
    await items.change(tx, await items.locked(tx, item.id, null), {}, 'changed', {after})
    await findRecusals(tx, item, await seatsOn(tx.db, item.committeeId, item.heldOn))
  }
}

/** Makes an offer and its agenda items secret, which encrypts their attachments. */
export async function makeSecret(tx: Tx, {offer, items: placed, strays}: Matter): Promise<void> {
  if (offer.secrecy === 'open')
    await allOffers.change(tx, offer, {secrecy: 'secret'}, 'made-secret', {subject: offer.subject})
  for (const {id} of [...placed, ...strays]) {
    const item = await items.locked(tx, id, null)
    if (item.secrecy === 'open') await items.change(tx, item, {secrecy: 'secret'})
  }
}

/** Withdraws a matter that no longer needs a decision, from the secretary's queue or from the agenda. */
export async function takeBack(tx: Tx, matter: Matter): Promise<void> {
  const {offer} = matter
  if (offer.state === 'waiting')
    await allOffers.change(tx, offer, {state: 'withdrawn'}, 'withdrawn', {subject: offer.subject})
  for (const {id, state} of undecided(matter))
    if (state === 'waiting') await withdraw(tx, await items.locked(tx, id, null))
}

/**
 * Puts a matter on an agenda without a secretary, because it concerns every secretary. The chair then manages the item.
 * @throws Refusal conflict, invalid
 */
export async function placePastSecretary(tx: Tx, offerId: string, meetingId: string): Promise<void> {
  const offer = await allOffers.locked(tx, offerId, null)
  if (offer.state !== 'waiting') throw conflict('offer.problem.dealtWith')
  const ahead = await meetingsAhead(tx.db, offer.committeeId, tx.today)
  if (!ahead.some(({id}) => id === meetingId)) throw invalidField('meetingId', 'form.choiceRequired')
  await putOffered(tx, offer, await meetings.locked(tx, meetingId, null), 4)
}
