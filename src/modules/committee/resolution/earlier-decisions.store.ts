import {type Ability, type Reader, visible} from '#core'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import type {AgendaItemTable} from '../tables.ts'
import {resolutionSubject} from './resolution.ts'

type Linked = Pick<AgendaItemTable, 'id' | 'carriedFrom' | 'sourceSubject' | 'sourceId'>

/**
 * Lists the items about the same matter: those about the same record, and those that an item continues or follows up,
 * with their own predecessors.
 */
async function listRelatedItemIds(db: Reader, item: Linked): Promise<string[]> {
  const ids = new Set([item.id])
  for (let latest = [item]; latest.length > 0;) {
    const sources = latest.flatMap(({sourceId}) => sourceId ?? [])
    const origins = latest.flatMap(({carriedFrom, sourceSubject, sourceId}) =>
      [carriedFrom, sourceSubject === agendaItemSubject ? sourceId : null].flatMap((id) => id ?? []),
    )
    if (sources.length + origins.length === 0) break
    const found = await db
      .selectFrom('agendaItem')
      .select(['id', 'carriedFrom', 'sourceSubject', 'sourceId'])
      .where((where) => where('id', 'in', ['', ...origins]).or('sourceId', 'in', ['', ...sources]))
      .execute()
    latest = found.filter(({id}) => !ids.has(id))
    for (const {id} of latest) ids.add(id)
  }
  return [...ids].filter((id) => id !== item.id)
}

/**
 * Lists what meetings before `heldOn` did with an item's matter, the latest first, as far as the reader may read it.
 * An item of a meeting that never began is left out.
 */
export async function listEarlierDecisions(db: Reader, ability: Ability, item: Linked, heldOn: string) {
  const ids = await listRelatedItemIds(db, item)
  if (ids.length === 0) return []
  return db
    .selectFrom('agendaItem')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .leftJoin('resolution', (on) =>
      on.onRef('resolution.itemId', '=', 'agendaItem.id').on(visible(ability, 'read', resolutionSubject, 'resolution')),
    )
    .select(['agendaItem.id', 'agendaItem.meetingId', 'agendaItem.committeeId', 'agendaItem.title'])
    .select(['agendaItem.state', 'agendaItem.secrecy', 'committee.name as committeeName'])
    .select([
      'meeting.number',
      'meeting.year',
      'meeting.heldOn',
      'resolution.text',
      'resolution.carried',
      'resolution.instead',
    ])
    .where('agendaItem.id', 'in', ids)
    .where(visible(ability, 'read', agendaItemSubject, 'agendaItem'))
    .where((where) =>
      where('resolution.id', 'is not', null).or(
        where('agendaItem.state', 'in', ['noted', 'deferred']).and('meeting.openedAt', 'is not', null),
      ),
    )
    .where((where) =>
      where('meeting.heldOn', '<', heldOn).or(where('meeting.heldOn', '=', heldOn).and('agendaItem.id', '<', item.id)),
    )
    .orderBy('meeting.heldOn', 'desc')
    .orderBy('agendaItem.id', 'desc')
    .execute()
}
