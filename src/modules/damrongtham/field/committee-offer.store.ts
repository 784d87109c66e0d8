import {type Ability, cachedQuery, type Reader, visible} from '#core'
import {matterSubject, openMatterStates} from '../matter/matter.ts'
import {matterAgendaProposalSubjects} from './committee-withdrawal.ts'

/**
 * Lists the matters that can be proposed for a committee's agenda. Consumer disputes are excluded, because they have
 * their own procedure. With `{ids}`, returns those of the given matters that are open or have a proposal that can still
 * be withdrawn. With `{most}`, returns up to that many of the newest open matters that had a site visit.
 */
export function listMattersForCommittee(db: Reader, ability: Ability, which: {ids: string[]} | {most: number}) {
  const query = db
    .selectFrom('matter')
    .selectAll()
    .where(visible(ability, 'edit', matterSubject, 'matter'))
    .orderBy('id', 'desc')
  if ('most' in which)
    return query
      .where('state', 'in', openMatterStates)
      .where('nature', '<>', 'consumer')
      .where('id', 'in', db.selectFrom('siteVisit').select('matterId'))
      .limit(which.most)
      .execute()
  const waiting = db
    .selectFrom('agendaOffer')
    .select('subjectId')
    .where('subject', '=', matterSubject)
    .where('subjectId', 'in', ['', ...which.ids])
    .where('agendaOffer.state', '=', 'waiting')
  return query
    .where('id', 'in', ['', ...which.ids])
    .where((where) =>
      where.or([where('state', 'in', openMatterStates).and('nature', '<>', 'consumer'), where('id', 'in', waiting)]),
    )
    .execute()
}

const handedOverItemsQuery = cachedQuery((db: Reader) =>
  db
    .selectFrom('agendaItem')
    .innerJoin('matter', 'matter.id', 'agendaItem.sourceId')
    .select(['agendaItem.id', 'agendaItem.state', 'agendaItem.secrecy', 'matter.id as matterId'])
    .where('agendaItem.sourceSubject', 'in', matterAgendaProposalSubjects)
    .where('matter.state', '=', 'handed-over'),
)

/** Lists the committee agenda items about matters that were handed over to HR. */
export const listHandedOverAgendaItems = (db: Reader) => handedOverItemsQuery(db, {})

export const listTransferredMattersAwaitingAgenda = (db: Reader) =>
  db
    .selectFrom('agendaOffer')
    .innerJoin('matter', 'matter.id', 'agendaOffer.subjectId')
    .select('matter.id as matterId')
    .where('agendaOffer.subject', 'in', matterAgendaProposalSubjects)
    .where('agendaOffer.state', '=', 'waiting')
    .where('matter.state', '=', 'handed-over')
    .execute()
