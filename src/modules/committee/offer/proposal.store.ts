import {cachedQuery, canSome, type Reader, type RecordKind, visible} from '#core'
import {proposalSubject} from './proposal.ts'
import type {ProposedAgendaItemTable} from './tables.ts'

/**
 * The record type of a member's proposal. Only the proposer can read its events, because a secretary whom the proposal
 * concerns must not find it in the audit trail.
 */
export const memberProposalRecord: RecordKind = {
  label: 'memberProposal.one',
  readable: (db, ability) =>
    canSome(ability, 'read', proposalSubject)
      ? db
          .selectFrom('agendaOffer')
          .select('agendaOffer.id')
          .where(visible(ability, 'read', proposalSubject, 'agendaOffer'))
      : null,
}

/** Lists all members' proposals to a committee, latest first. */
export const listMemberProposals = (db: Reader, committeeId: string): Promise<ProposedAgendaItemTable[]> =>
  db
    .selectFrom('agendaOffer')
    .selectAll()
    .where('committeeId', '=', committeeId)
    .where('subject', '=', proposalSubject)
    .orderBy('id', 'desc')
    .execute()

/**
 * Lists the agenda items that a committee member proposed and that have been accepted or rejected. Only outcomes that
 * the member has not acknowledged yet are included.
 */
export const listUnseenProposalOutcomes = cachedQuery((db: Reader, {accountId}: {accountId: string}) =>
  db
    .selectFrom('agendaOffer')
    .innerJoin('committee', 'committee.id', 'agendaOffer.committeeId')
    .select(['agendaOffer.id', 'agendaOffer.committeeId', 'agendaOffer.title', 'agendaOffer.secrecy'])
    .select(['committee.name as committee', 'committee.kind as committeeKind'])
    .where('agendaOffer.accountId', '=', accountId)
    .where('agendaOffer.state', 'in', ['placed', 'refused'])
    .where('agendaOffer.seenAt', 'is', null)
    .orderBy('agendaOffer.id'),
)
