import {sql} from 'kysely'
import {type Ability, type Caller, columnsMatchWords, type Reader, visible} from '#core'
import {activeOrderStates} from '#modules/personnel'
import type {Day} from '#thai'
import {listItemsHiddenFromTaskOwner} from '../ties.store.ts'

export type Reading = Pick<Caller, 'ability' | 'actor'> & {db: Reader; today: Day}

const selectPassedResolutions = (db: Reader) =>
  db
    .selectFrom('resolution')
    .innerJoin('agendaItem', 'agendaItem.id', 'resolution.itemId')
    .innerJoin('meeting', 'meeting.id', 'resolution.meetingId')
    .innerJoin('committee', 'committee.id', 'resolution.committeeId')
    .select(['resolution.id', 'resolution.itemId', 'resolution.text', 'resolution.resolvedOn', 'resolution.orderKind'])
    .select(['agendaItem.title', 'agendaItem.secrecy', 'agendaItem.sourceId'])
    .select(['meeting.number', 'meeting.year', 'committee.name as committeeName'])
    .where('resolution.carried', '=', 1)

export const listPassedResolutions = (db: Reader, ids: string[]) =>
  selectPassedResolutions(db).where('resolution.id', 'in', ids).execute()

/** Selects the units of the provinces whose orders the user may draft. */
const selectUnitsOfDrafter = (db: Reader, ability: Ability) =>
  db
    .selectFrom(db.selectFrom('unit').select(['id', 'provinceId as unitId']).as('personnelOrder'))
    .select('personnelOrder.id')
    .where(visible(ability, 'draft', 'Order', 'personnelOrder'))

/** Selects the resolutions that an order cites. */
const selectCitedResolutionIds = (db: Reader) =>
  db
    .selectFrom('personnelOrder')
    .select('personnelOrder.resolutionId')
    .where('personnelOrder.resolutionId', 'is not', null)
    .where('personnelOrder.state', 'in', activeOrderStates)

/** `concerning` selects the resolution with its `id`, and those whose agenda item names its official. */
type CitationFilter = {
  most: number
  orderId?: string
  text?: string
  concerning?: {id: string | null; officialId?: string | null}
}

/**
 * Lists the passed resolutions that the user may cite in an order, latest first: those about the order itself, those
 * for which the secretary asked HR for an order, and those that the user may read in the register.
 */
export async function citableResolutions(
  {db, ability, actor, today}: Reading,
  {orderId = '', most, text = '', concerning}: CitationFilter,
) {
  const hidden = await listItemsHiddenFromTaskOwner(db, actor, today)
  let query = selectPassedResolutions(db).where((where) =>
    where.or([
      where.and([where('agendaItem.sourceId', '=', orderId), visible(ability, 'hear', 'AgendaItem', 'agendaItem')]),
      where.and([
        where('resolution.orderKind', 'is not', null),
        where('resolution.unitId', 'in', selectUnitsOfDrafter(db, ability)),
        where('resolution.itemId', 'not in', ['', ...hidden]),
      ]),
      visible(ability, 'read', 'Resolution', 'resolution'),
    ]),
  )
  if (concerning) {
    const naming = db
      .selectFrom('itemParty')
      .select('itemId')
      .where('officialId', '=', concerning.officialId ?? '')
    query = query.where((where) =>
      where('resolution.id', '=', concerning.id ?? '').or('resolution.itemId', 'in', naming),
    )
  }
  if (text) query = query.where(columnsMatchWords(['resolution.text', 'agendaItem.title'], text))
  return query.orderBy('resolution.id', 'desc').limit(sql.lit(most)).execute()
}

export type CitableResolution = Awaited<ReturnType<typeof citableResolutions>>[number]

/** Selects the orders of the type that a resolution asks for, about a person whom it names. */
const selectMatchingOrders = (db: Reader) =>
  db
    .selectFrom('resolution as asking')
    .innerJoin('itemParty', 'itemParty.itemId', 'asking.itemId')
    .innerJoin('personnelOrderLine as line', 'line.officialId', 'itemParty.officialId')
    .innerJoin('personnelOrder as matching', 'matching.id', 'line.orderId')
    .where('asking.orderKind', 'is not', null)
    .whereRef('line.action', '=', 'asking.orderKind')

/**
 * Selects the resolutions that still need the order that the secretary asked for. The need is met by an order that
 * cites the resolution, or by a matching order that was issued after it.
 */
const selectAwaitingOrder = (db: Reader) =>
  selectPassedResolutions(db)
    .where('resolution.orderKind', '>', '')
    .where('resolution.id', 'not in', selectCitedResolutionIds(db))
    .where(({not, exists}) =>
      not(
        exists(
          selectMatchingOrders(db)
            .select('asking.id')
            .where('asking.id', '=', sql.ref<string>('resolution.id'))
            .where('matching.state', 'in', ['in-force', 'applied'])
            .whereRef('matching.orderedOn', '>=', 'asking.resolvedOn'),
        ),
      ),
    )

export const isAwaitingOrder = async (db: Reader, id: string): Promise<boolean> =>
  (await selectAwaitingOrder(db).where('resolution.id', '=', id).executeTakeFirst()) !== undefined

/** Lists the resolutions for which the user should draft an order, oldest first. */
export async function listResolutionsAwaitingOrder({db, ability, actor, today}: Reading) {
  const rows = await selectAwaitingOrder(db)
    .where('resolution.unitId', 'in', selectUnitsOfDrafter(db, ability))
    .orderBy('resolution.id')
    .execute()
  const hidden = rows.length === 0 ? [] : await listItemsHiddenFromTaskOwner(db, actor, today)
  return rows.filter(({itemId}) => !hidden.includes(itemId))
}

/** Lists the matching orders that HR has already begun for these resolutions, without citing any. */
export const listBegunOrders = (db: Reader, resolutionIds: string[]) =>
  selectMatchingOrders(db)
    .select(['asking.id as resolutionId', 'matching.id', 'matching.state', 'matching.origin'])
    .where('asking.id', 'in', ['', ...resolutionIds])
    .where('matching.state', 'in', ['draft', 'proposed', 'approved'])
    .where('matching.resolutionId', 'is', null)
    .execute()

/** Lists the resolutions on orders that were put before a committee and are still drafts, oldest first. */
export const listResolvedDraftOrders = (db: Reader, ability: Ability) =>
  selectPassedResolutions(db)
    .innerJoin('personnelOrder', 'personnelOrder.id', 'agendaItem.sourceId')
    .select(['personnelOrder.id as orderId'])
    .where('personnelOrder.state', '=', 'draft')
    .where(visible(ability, 'draft', 'Order', 'personnelOrder'))
    .where(visible(ability, 'hear', 'AgendaItem', 'agendaItem'))
    .orderBy('resolution.id')
    .execute()
