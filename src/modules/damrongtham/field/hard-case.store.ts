import {type Ability, cachedQuery, type Reader, visible} from '#core'
import {matterSubject, openStates} from '../matter/matter.ts'
import {offeredAs} from './taking-back.ts'

/**
 * Open matters, and those whose offer can still be taken back. Unasked: the latest that were looked at on the spot.
 * A consumer's dispute has its own way to a committee.
 */
export function mattersToOffer(db: Reader, ability: Ability, which: {ids: string[]} | {most: number}) {
  const query = db
    .selectFrom('matter')
    .selectAll()
    .where(visible(ability, 'edit', matterSubject, 'matter'))
    .orderBy('id', 'desc')
  if ('most' in which)
    return query
      .where('state', 'in', openStates)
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
      where.or([where('state', 'in', openStates).and('nature', '<>', 'consumer'), where('id', 'in', waiting)]),
    )
    .execute()
}

const handedOver = cachedQuery((db: Reader) =>
  db
    .selectFrom('agendaItem')
    .innerJoin('matter', 'matter.id', 'agendaItem.sourceId')
    .select(['agendaItem.id', 'agendaItem.state', 'agendaItem.secrecy', 'matter.id as matterId'])
    .where('agendaItem.sourceSubject', 'in', offeredAs)
    .where('matter.state', '=', 'handed-over'),
)

/** The items about matters that were handed over to HR. */
export const itemsHandedOver = (db: Reader) => handedOver(db, {})

export const offersHandedOver = (db: Reader) =>
  db
    .selectFrom('agendaOffer')
    .innerJoin('matter', 'matter.id', 'agendaOffer.subjectId')
    .select('matter.id as matterId')
    .where('agendaOffer.subject', 'in', offeredAs)
    .where('agendaOffer.state', '=', 'waiting')
    .where('matter.state', '=', 'handed-over')
    .execute()
