import {type Caller, can, type Reader, type Tx} from '#core'
import {conflict, newId, notFound} from '#lib'
import {findOfficialsByName, provinceOfUnit, splitNameAndPositionNumber} from '#modules/personnel'
import type {AffectedPerson} from '#services/agenda-offers'
import type {Day} from '#thai'
import {parseNameLines} from '../agenda/agenda-item.ts'
import {
  findMembersUserMayRepresent,
  type MembersUserMayRepresent,
  resolveRepresentedMember,
} from '../committee/acting-member.ts'
import {committees} from '../committee/committee.store.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import type {CommitteeTable} from '../tables.ts'
import {listAgendaProposalsForSecretary} from './offer.actions.ts'
import {proposedAgendaItems} from './offer.store.ts'
import {proposalSubject} from './proposal.ts'
import type {ProposedAgendaItemTable} from './tables.ts'

type ProposalCaller = Pick<Caller, 'ability' | 'actor'>

export const findEligibleProposers = async (
  {db, today}: {db: Reader; today: Day},
  {ability, actor}: ProposalCaller,
  committee: CommitteeTable,
): Promise<MembersUserMayRepresent | null> =>
  findMembersUserMayRepresent(
    await listSeatsOnDate(db, committee.id, today),
    actor,
    can(ability, 'edit', 'Committee', committee),
  )

export const isProposer = ({accountId}: ProposedAgendaItemTable, {actor}: ProposalCaller): boolean =>
  accountId !== null && accountId === actor.accountId

/**
 * Matches the names that a member typed to officials. A name that several officials share is stored as plain text.
 * Asking the member which official is meant would reveal data from the personnel register.
 */
async function matchNamesToOfficials(tx: Tx, unitId: string, text: string | null): Promise<AffectedPerson[]> {
  const names = parseNameLines(text).map((line) => splitNameAndPositionNumber(line).name)
  const called = await findOfficialsByName(tx.db, await provinceOfUnit(tx.db, unitId), names)
  return names.map((name) => {
    const [official, another] = called.get(name) ?? []
    return {officialId: official && !another ? official.id : null, name}
  })
}

type NewProposal = Pick<ProposedAgendaItemTable, 'title' | 'background' | 'proposal' | 'proposedOn'> & {
  memberId: string | null
  parties: string | null
  secret: boolean
}

/**
 * Records a member's proposal for an agenda item.
 * @returns the ID of the proposal
 * @throws Refusal not-found, forbidden; conflict: the committee is closed; invalid at `memberId`
 */
export async function proposeAgendaItem(tx: Tx, committeeId: string, input: NewProposal): Promise<string> {
  const committee = await committees.lockForUpdate(tx, committeeId, 'read', null)
  const {name, accountId} = resolveRepresentedMember(await findEligibleProposers(tx, tx, committee), input.memberId)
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
    concerned: JSON.stringify(await matchNamesToOfficials(tx, committee.unitId, input.parties)),
    state: 'waiting',
    memberName: name,
    accountId,
    proposedOn: input.proposedOn ?? tx.today,
  } as const
  return proposedAgendaItems.add(tx, offer, 'made', {subject: proposalSubject, after: {name: committee.name}}, id)
}

const lockedProposal = (tx: Tx, committeeId: string, id: string) =>
  proposedAgendaItems.locked(tx, id, null, {committeeId, subject: proposalSubject})

/**
 * Withdraws a waiting proposal. The proposer may do so, and so may a secretary who entered it by mistake.
 * @throws Refusal not-found; conflict: the proposal was already dealt with
 */
export async function withdrawMemberProposal(tx: Tx, committeeId: string, id: string): Promise<void> {
  const offer = await lockedProposal(tx, committeeId, id)
  if (!isProposer(offer, tx) && !(await listAgendaProposalsForSecretary(tx, tx)).some((each) => each.id === id))
    throw notFound()
  if (offer.state !== 'waiting') throw conflict('offer.problem.dealtWith')
  await proposedAgendaItems.change(tx, offer, {state: 'withdrawn'}, 'withdrawn', {subject: proposalSubject})
}

/**
 * Marks a proposal's outcome as read, which removes it from the proposer's Today page.
 * @throws Refusal not-found
 */
export async function acknowledgeProposalOutcome(tx: Tx, committeeId: string, id: string): Promise<void> {
  const offer = await lockedProposal(tx, committeeId, id)
  if (!isProposer(offer, tx) || offer.state === 'waiting') throw notFound()
  if (offer.seenAt === null)
    await proposedAgendaItems.change(tx, offer, {seenAt: tx.now}, 'outcome-read', {subject: proposalSubject})
}
