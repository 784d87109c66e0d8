import {cachedQuery, canSome, type Reader, type RecordKind, visible} from '#core'
import {proposalSubject} from './proposal.ts'
import type {OfferTable} from './tables.ts'

/** Its events are for the proposer alone: a secretary whom it concerns must not find it in the trail. */
export const proposalRecord: RecordKind = {
  label: 'memberProposal.one',
  readable: (db, ability) =>
    canSome(ability, 'read', proposalSubject)
      ? db
          .selectFrom('agendaOffer')
          .select('agendaOffer.id')
          .where(visible(ability, 'read', proposalSubject, 'agendaOffer'))
      : null,
}

/** All that members proposed to a committee, the latest first. */
export const proposalsTo = (db: Reader, committeeId: string): Promise<OfferTable[]> =>
  db
    .selectFrom('agendaOffer')
    .selectAll()
    .where('committeeId', '=', committeeId)
    .where('subject', '=', proposalSubject)
    .orderBy('id', 'desc')
    .execute()

/** A member's proposals that the secretary has dealt with, until he has taken note of it. */
export const unseenOutcomes = cachedQuery((db: Reader, {accountId}: {accountId: string}) =>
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
