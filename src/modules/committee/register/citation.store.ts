import {sql} from 'kysely'
import {type Ability, columnMatchesSearch, type Reader, visible} from '#core'

type CitationFilter = {orderId: string; most: number; text?: string; id?: string}

/**
 * Lists the passed resolutions that the user may cite in an order, latest first: those about the order itself, and
 * those that the user may read in the register.
 */
export function citableResolutions(db: Reader, ability: Ability, {orderId, most, text = '', id}: CitationFilter) {
  let query = db
    .selectFrom('resolution')
    .innerJoin('agendaItem', 'agendaItem.id', 'resolution.itemId')
    .innerJoin('meeting', 'meeting.id', 'resolution.meetingId')
    .innerJoin('committee', 'committee.id', 'resolution.committeeId')
    .select(['resolution.id', 'resolution.text', 'resolution.resolvedOn', 'agendaItem.title', 'agendaItem.secrecy'])
    .select(['meeting.number', 'meeting.year', 'committee.name as committeeName'])
    .where('resolution.carried', '=', 1)
    .where((where) =>
      where.or([
        where.and([where('agendaItem.sourceId', '=', orderId), visible(ability, 'hear', 'AgendaItem', 'agendaItem')]),
        visible(ability, 'read', 'Resolution', 'resolution'),
      ]),
    )
  if (id !== undefined) query = query.where('resolution.id', '=', id)
  if (text)
    query = query.where((where) =>
      where.or([
        columnMatchesSearch(where.ref('resolution.text'), text),
        columnMatchesSearch(where.ref('agendaItem.title'), text),
      ]),
    )
  return query.orderBy('resolution.id', 'desc').limit(sql.lit(most)).execute()
}

export type CitableResolution = Awaited<ReturnType<typeof citableResolutions>>[number]
