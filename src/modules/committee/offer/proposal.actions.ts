import {type Caller, can, type Reader, type Tx} from '#core'
import {conflict, newId, notFound} from '#lib'
import {nameAndPost, officialsCalled, provinceOfUnit} from '#modules/personnel'
import type {Concerned} from '#services/agenda-offers'
import type {Day} from '#thai'
import {namesTyped} from '../agenda/agenda-item.ts'
import {type Acting, actingAmong, memberActing} from '../committee/acting-member.ts'
import {committees} from '../committee/committee.store.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import type {CommitteeTable} from '../tables.ts'
import {offersFor} from './offer.actions.ts'
import {allOffers} from './offer.store.ts'
import {proposalSubject} from './proposal.ts'
import type {OfferTable} from './tables.ts'

type Reading = Pick<Caller, 'ability' | 'actor'>

export const proposersTo = async (
  {db, today}: {db: Reader; today: Day},
  {ability, actor}: Reading,
  committee: CommitteeTable,
): Promise<Acting | null> =>
  actingAmong(await seatsOn(db, committee.id, today), actor, can(ability, 'edit', 'Committee', committee))

export const isProposer = ({accountId}: OfferTable, {actor}: Reading): boolean =>
  accountId !== null && accountId === actor.accountId

/**
 * Matches typed names to officials. A name that several officials share stays unlinked, because asking which one is
 * meant would reveal the personnel register to a member.
 */
async function peopleNamed(tx: Tx, unitId: string, text: string | null): Promise<Concerned[]> {
  const names = namesTyped(text).map((line) => nameAndPost(line).name)
  const called = await officialsCalled(tx.db, await provinceOfUnit(tx.db, unitId), names)
  return names.map((name) => {
    const [official, another] = called.get(name) ?? []
    return {officialId: official && !another ? official.id : null, name}
  })
}

type NewProposal = Pick<OfferTable, 'title' | 'background' | 'proposal' | 'proposedOn'> & {
  memberId: string | null
  parties: string | null
  secret: boolean
}

/**
 * Records a member's proposal for an agenda item.
 * @returns the ID of the proposal
 * @throws Refusal not-found, forbidden; conflict: the committee is closed; invalid at `memberId`
 */
export async function proposeItem(tx: Tx, committeeId: string, input: NewProposal): Promise<string> {
  const committee = await committees.lockForUpdate(tx, committeeId, 'read', null)
  const {name, accountId} = memberActing(await proposersTo(tx, tx, committee), input.memberId)
  if (committee.closedOn !== null) throw conflict('committee.problem.isClosed')
  const id = newId()
  const offer = {
    committeeId,
    unitId: committee.unitId,
    subject: proposalSubject,
    subjectId: id,
    title: input.title,
    background: input.background,
    proposal: input.proposal,
    secrecy: input.secret ? 'secret' : 'open',
    concerned: JSON.stringify(await peopleNamed(tx, committee.unitId, input.parties)),
    state: 'waiting',
    memberName: name,
    accountId,
    proposedOn: input.proposedOn ?? tx.today,
  } as const
  return allOffers.add(tx, offer, 'made', {subject: proposalSubject, after: {name: committee.name}}, id)
}

const lockedProposal = (tx: Tx, committeeId: string, id: string) =>
  allOffers.locked(tx, id, null, {committeeId, subject: proposalSubject})

/**
 * Withdraws a waiting proposal. The proposer may do so, and so may a secretary who entered it by mistake.
 * @throws Refusal not-found; conflict: the proposal was already dealt with
 */
export async function withdrawProposal(tx: Tx, committeeId: string, id: string): Promise<void> {
  const offer = await lockedProposal(tx, committeeId, id)
  if (!isProposer(offer, tx) && !(await offersFor(tx, tx)).some((each) => each.id === id)) throw notFound()
  if (offer.state !== 'waiting') throw conflict('offer.problem.dealtWith')
  await allOffers.change(tx, offer, {state: 'withdrawn'}, 'withdrawn', {subject: proposalSubject})
}

/**
 * Marks a proposal's outcome as read, which removes it from the proposer's Today page.
 * @throws Refusal not-found
 */
export async function acknowledgeOutcome(tx: Tx, committeeId: string, id: string): Promise<void> {
  const offer = await lockedProposal(tx, committeeId, id)
  if (!isProposer(offer, tx) || offer.state === 'waiting') throw notFound()
  if (offer.seenAt === null)
    await allOffers.change(tx, offer, {seenAt: tx.now}, 'outcome-read', {subject: proposalSubject})
}
