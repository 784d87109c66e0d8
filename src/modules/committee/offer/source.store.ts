// Queries that let another module track a record that it proposed for a committee's agenda. They check no permissions,
// so the calling module must decide who may see the results.
import {type Ability, type Reader, visible} from '#core'
import type {Day} from '#thai'

const itemsWithMeeting = (db: Reader, subject: string) =>
  db
    .selectFrom('agendaItem')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .selectAll('agendaItem')
    .select(['meeting.number', 'meeting.year', 'meeting.heldOn', 'meeting.state as meetingState'])
    .where('agendaItem.sourceSubject', '=', subject)

/**
 * Lists the proposals that put these records before a committee. Each proposal comes with its agenda items: the
 * original item, followed by any that continued it at later meetings.
 */
export async function listOfferedMatters(db: Reader, subject: string, ids: readonly string[]) {
  if (ids.length === 0) return []
  const [offers, items] = await Promise.all([
    db
      .selectFrom('agendaOffer')
      .selectAll()
      .where('subject', '=', subject)
      .where('subjectId', 'in', ids)
      .orderBy('id')
      .execute(),
    itemsWithMeeting(db, subject)
      .leftJoin('resolution', 'resolution.itemId', 'agendaItem.id')
      .select(['resolution.id as resolutionId', 'resolution.text', 'resolution.carried', 'resolution.resolvedOn'])
      .select('resolution.instead')
      .where('agendaItem.sourceId', 'in', ids)
      .orderBy('agendaItem.id')
      .execute(),
  ])
  // If an item was carried over to a later meeting by mistake, undoing that leaves a withdrawn item on the later
  // agenda. Return such items separately, as `strays`. Otherwise the whole case would appear to have been withdrawn
  // from the committee.
  const isStray = ({id, state, carriedFrom}: (typeof items)[number]) =>
    state === 'withdrawn' && carriedFrom === null && !offers.some(({itemId}) => itemId === id)
  return offers.map((offer) => {
    const own = items.filter(({sourceId}) => sourceId === offer.subjectId)
    return {offer, items: own.filter((item) => !isStray(item)), strays: own.filter(isStray)}
  })
}

export type MatterProposedForAgenda = Awaited<ReturnType<typeof listOfferedMatters>>[number]

/**
 * Finds an agenda item that the user may read. Returns undefined unless the meeting's invitation has been sent and the
 * meeting is not yet over.
 */
export const findItemOfPendingMeeting = (db: Reader, ability: Ability, subject: string, id: string, today: Day) =>
  itemsWithMeeting(db, subject)
    .where('agendaItem.id', '=', id)
    .where('agendaItem.state', '<>', 'withdrawn')
    .where('meeting.state', 'in', ['called', 'open'])
    // A meeting whose date has passed counts as over, even if no one recorded its end.
    .where('meeting.heldOn', '>=', today)
    .where(visible(ability, 'read', 'AgendaItem', 'agendaItem'))
    .executeTakeFirst()

/** Finds a province's open committee of the given type. If there are several, returns the oldest. */
export const findProvinceCommitteeByKind = (db: Reader, provinceId: string, kind: string) =>
  db
    .selectFrom('committee')
    .innerJoin('unit', 'unit.id', 'committee.unitId')
    .select(['committee.id', 'committee.unitId', 'committee.name'])
    .where('unit.provinceId', '=', provinceId)
    .where('committee.kind', '=', kind)
    .where('committee.closedOn', 'is', null)
    .orderBy('committee.id')
    .executeTakeFirst()

/** The meetings of a committee that have not begun, the next first. */
export const listScheduledMeetings = (db: Reader, committeeId: string, today: Day) =>
  db
    .selectFrom('meeting')
    .select(['id', 'number', 'year', 'heldOn'])
    .where('committeeId', '=', committeeId)
    .where('state', 'in', ['draft', 'called'])
    .where('heldOn', '>=', today)
    .orderBy('heldOn')
    .orderBy('id')
    .execute()

/** Lists the items that a meeting has dealt with and that are about these orders or have these resolutions, oldest first. */
export const listClosedItemsOfOrders = (db: Reader, orderIds: readonly string[], resolutionIds: readonly string[]) =>
  db
    .selectFrom('agendaItem')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .innerJoin('committee', 'committee.id', 'agendaItem.committeeId')
    .leftJoin('resolution', 'resolution.itemId', 'agendaItem.id')
    .select(['agendaItem.id', 'agendaItem.committeeId', 'sourceId', 'proposal', 'annex', 'agendaItem.state'])
    .select(['meeting.number', 'meeting.year', 'committee.name as committeeName'])
    .select(['resolution.id as resolutionId', 'resolution.text', 'resolution.carried'])
    .where('sourceSubject', '=', 'Order')
    .where((where) => where('sourceId', 'in', ['', ...orderIds]).or('resolution.id', 'in', ['', ...resolutionIds]))
    .where('agendaItem.state', 'in', ['decided', 'deferred', 'noted'])
    .orderBy('meeting.heldOn')
    .orderBy('agendaItem.id')
    .execute()
