import {sql} from 'kysely'
import {type Ability, can, entity, insertMany, type Reader, visible, type Writer} from '#core'
import {newId} from '#lib'
import type {AffectedPerson} from '#services/agenda-offers'
import {agendaItemDraftEvents} from '../drafts.store.ts'
import {meetingSubject} from '../meeting/meeting.ts'
import type {AgendaItemTable, ItemPartyTable} from '../tables.ts'
import {agendaItemSubject} from './agenda-item.ts'
import type {AgendaChangeTable} from './tables.ts'

/** Fields in an item's history that only its editors may see. */
const editorOnlyFields = new Set(['discussion', 'parties', 'copies'])

export const agendaItems = entity('agendaItem', {
  subject: agendaItemSubject,
  event: 'committee.agenda-item',
  name: 'title',
  page: {
    label: 'agenda.one',
    messages: 'agenda',
    table: 'agenda_item',
    confidential: true,
    draftEvents: agendaItemDraftEvents,
    fields: (ability, {subjectId, unitId}) => {
      const canEdit = can(ability, 'edit', agendaItemSubject, {id: subjectId, unitId})
      return (field) => canEdit || !editorOnlyFields.has(field)
    },
  },
  unlogged: [
    // These columns are not logged as changes, because the type and timestamp of each audit trail event already give
    // the item's status and these times.
    'state',
    'openedAt',
    'closedAt',
    'toldOn',
    // Not logged for the item, because the presiding member is logged in the meeting's own history.
    'presiderId',
    // The raw `absentees` column is not logged, because the audit event lists the absent members by name.
    'absentees',
    // These columns are not logged in the audit trail. An item's origin never changes, and its position matters only
    // for the agenda's layout.
    'meetingId',
    'committeeId',
    'place',
    'enclosureGaps',
    'generatedLines',
    'sourceSubject',
    'sourceId',
    'carriedFrom',
    // Changes to these two columns are not logged. Discussion notes are saved continuously during typing, and the
    // resolution has its own audit trail events.
    'discussion',
    'resolution',
    // The table is a copy of the offered record, whose own history has each change.
    'annex',
  ],
})

const selectItemsInOrder = (db: Reader, meetingId: string) =>
  db.selectFrom('agendaItem').where('meetingId', '=', meetingId).orderBy('part').orderBy('place').orderBy('id')

/** The items of the agenda that the reader may see. */
export const listVisibleAgendaItems = (db: Reader, ability: Ability, meetingId: string): Promise<AgendaItemTable[]> =>
  selectItemsInOrder(db, meetingId)
    .selectAll()
    .where(visible(ability, 'read', 'AgendaItem', 'agendaItem'))
    .execute()

export const findVisibleAgendaItem = (
  db: Reader,
  ability: Ability,
  meetingId: string,
  id: string,
): Promise<AgendaItemTable | undefined> =>
  agendaItems.all(db, ability).where('id', '=', id).where('meetingId', '=', meetingId).executeTakeFirst()

/**
 * Lists the position and status of every item on a meeting's agenda, for calculating the item numbers. Includes items
 * that are hidden from the user, and therefore reads no titles or text.
 */
export const listAgendaItemPositions = (db: Reader, meetingId: string) =>
  selectItemsInOrder(db, meetingId).select(['id', 'part', 'place', 'state', 'toldOn', 'closedAt']).execute()

/** Lists all items of a meeting without a permission check, for changes that affect the whole meeting. */
export const listAllAgendaItems = (db: Reader, meetingId: string): Promise<AgendaItemTable[]> =>
  selectItemsInOrder(db, meetingId).selectAll().execute()

/**
 * Makes a meeting's agenda items visible to members when the meeting notice is sent. If an item was carried over from
 * an earlier meeting, the original item becomes visible too, because members need its attachments. This matters when
 * the earlier meeting was cancelled before its own notice was sent.
 */
export async function markItemsVisibleToMembers(db: Writer, meetingId: string, toldOn: string): Promise<void> {
  const known = await db
    .selectFrom('agendaItem')
    .select(['id', 'carriedFrom'])
    .where('meetingId', '=', meetingId)
    .where('state', '<>', 'withdrawn')
    .execute()
  const ids = known.flatMap(({id, carriedFrom}) => [id, ...(carriedFrom === null ? [] : [carriedFrom])])
  if (ids.length === 0) return
  await db.updateTable('agendaItem').set({toldOn}).where('id', 'in', ids).where('toldOn', 'is', null).execute()
}

export const listPendingItemsBySource = (db: Reader, subject: string, id: string): Promise<AgendaItemTable[]> =>
  db
    .selectFrom('agendaItem')
    .selectAll()
    .where('sourceSubject', '=', subject)
    .where('sourceId', '=', id)
    .where('state', 'in', ['waiting', 'open'])
    .execute()

/** Deferred items that are not on a later agenda yet. Items of a meeting that was held after `day` are left out. */
export const listDeferredAgendaItems = (db: Reader, committeeId: string, day: string): Promise<AgendaItemTable[]> =>
  db
    .selectFrom('agendaItem')
    .selectAll('agendaItem')
    .where('committeeId', '=', committeeId)
    .where('state', '=', 'deferred')
    .where('meetingId', 'not in', ({selectFrom}) =>
      selectFrom('meeting')
        .select('id')
        .where('committeeId', '=', committeeId)
        .where('openedAt', 'is not', null)
        .where('heldOn', '>', day),
    )
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('agendaItem as later')
            .select(sql.lit(1).as('one'))
            .whereRef('later.carriedFrom', '=', 'agendaItem.id')
            .where('later.state', '<>', 'withdrawn'),
        ),
      ),
    )
    .orderBy('id')
    .execute()

/** The meetings from which these items were carried over, if the reader may see them. */
export const listCarryOverSourceMeetings = (db: Reader, ability: Ability, ids: readonly string[]) =>
  ids.length === 0
    ? Promise.resolve([])
    : db
        .selectFrom('agendaItem')
        .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
        .select(['agendaItem.id', 'agendaItem.meetingId', 'meeting.number', 'meeting.year', 'meeting.openedAt'])
        .where('agendaItem.id', 'in', ids)
        .where(visible(ability, 'read', 'AgendaItem', 'agendaItem'))
        .execute()

export const listAgendaItemParties = (db: Reader, itemIds: readonly string[]): Promise<ItemPartyTable[]> =>
  itemIds.length === 0
    ? Promise.resolve([])
    : db.selectFrom('itemParty').selectAll().where('itemId', 'in', itemIds).orderBy('id').execute()

export async function setAgendaItemParties(
  db: Writer,
  itemId: string,
  people: readonly AffectedPerson[],
): Promise<void> {
  await db.deleteFrom('itemParty').where('itemId', '=', itemId).execute()
  const rows = people.map(({officialId, name}) => ({id: newId(), itemId, officialId, name}))
  await insertMany(db, 'itemParty', rows)
}

export const insertAgendaChange = (db: Writer, row: AgendaChangeTable) =>
  db.insertInto('agendaChange').values(row).execute()

export async function countAgendaChanges(db: Reader, meetingId: string): Promise<number> {
  return (await db.selectFrom('agendaChange').select('id').where('meetingId', '=', meetingId).execute()).length
}

export const visibleAgendaItemIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('agendaItem')
    .select('agendaItem.id')
    .where(visible(ability, 'read', 'AgendaItem', 'agendaItem'))

/**
 * Lists the committee's agenda items that confirm minutes, each with its status and whether its resolution was carried.
 */
export const listMinutesConfirmationItems = (db: Reader, committeeId: string) =>
  db
    .selectFrom('agendaItem')
    .leftJoin('resolution', 'resolution.itemId', 'agendaItem.id')
    .select(['agendaItem.meetingId', 'agendaItem.sourceId', 'agendaItem.state', 'resolution.carried'])
    .where('agendaItem.committeeId', '=', committeeId)
    .where('agendaItem.sourceSubject', '=', meetingSubject)
    .execute()

export const listEndedMeetingsUpTo = (db: Reader, committeeId: string, day: string) =>
  db
    .selectFrom('meeting')
    .leftJoin('minutes', 'minutes.meetingId', 'meeting.id')
    .selectAll('meeting')
    .select('minutes.state as minutesState')
    .where('meeting.committeeId', '=', committeeId)
    .where('meeting.state', '=', 'ended')
    .where('meeting.heldOn', '<=', day)
    .orderBy('meeting.heldOn')
    .orderBy('meeting.id')
    .execute()
