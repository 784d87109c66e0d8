import {type Ability, cachedQuery, type Reader, readInBatches, type SqlCondition, visible, withEvents} from '#core'
import {provinceOfUnit} from '#modules/personnel'
import type {AgendaItemTable} from '../tables.ts'
import type {ProposedAgendaItemTable} from './tables.ts'

/**
 * Writes offers (proposed agenda items). Their events go into the history of the offered record, so that its readers
 * see the outcome. An event names the committee, but omits the text written for the committee.
 */
export const proposedAgendaItems = withEvents('agendaOffer', {
  subject: 'AgendaOffer',
  of: 'subjectId',
  event: 'committee.offer',
  unlogged: 'all',
})

export const listNonSecretOffersOfSecretOrders = (
  db: Reader,
  orderIds: string[] | null,
): Promise<ProposedAgendaItemTable[]> =>
  db
    .selectFrom('agendaOffer')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'agendaOffer.subjectId')
    .selectAll('agendaOffer')
    .where('agendaOffer.secrecy', '=', 'open')
    .where('personnelOrder.secret', '=', 1)
    .$if(orderIds !== null, (query) => query.where('agendaOffer.subjectId', 'in', orderIds ?? []))
    .execute()

const selectOfferedRecords = (db: Reader) =>
  db.selectFrom('agendaOffer').select(['subject', 'subjectId']).distinct().where('state', 'in', ['waiting', 'placed'])

/** Lists those of these records that wait for an agenda or have been put on one. Pass null to list all such records. */
export const listOfferedRecords = (db: Reader, ids: readonly string[] | null) =>
  ids === null
    ? selectOfferedRecords(db).execute()
    : readInBatches(new Set(ids), (batch) => selectOfferedRecords(db).where('subjectId', 'in', batch))

/** Lists the offered records of these types that a committee has yet to decide. */
export async function listPendingOfferedRecords(db: Reader, subjects: readonly string[]) {
  if (subjects.length === 0) return []
  const undecided = db.selectFrom('agendaItem').select('sourceId').where('agendaItem.state', 'in', ['waiting', 'open'])
  return selectOfferedRecords(db)
    .where('subject', 'in', subjects)
    .where((where) => where('state', '=', 'waiting').or('subjectId', 'in', undecided))
    .execute()
}

/** Lists the IDs of the records that these agenda items are about. */
export async function listSourcesOfItems(db: Reader, itemIds: readonly string[]): Promise<string[]> {
  const rows = await readInBatches(new Set(itemIds), (batch) =>
    db.selectFrom('agendaItem').select('sourceId').where('id', 'in', batch),
  )
  return rows.flatMap(({sourceId}) => sourceId ?? [])
}

/** Finds the offer from which an agenda item, or the item that it continues, was made. */
export const findOfferOfItem = (db: Reader, {id, committeeId, sourceSubject, sourceId}: AgendaItemTable) =>
  db
    .selectFrom('agendaOffer')
    .selectAll()
    .where('subject', '=', sourceSubject ?? '')
    .where('subjectId', '=', sourceId ?? '')
    .where('committeeId', '=', committeeId)
    .where('itemId', '<=', id)
    .orderBy('itemId', 'desc')
    .executeTakeFirst()

const selectOffersWithCommittee = (db: Reader) =>
  db
    .selectFrom('agendaOffer')
    .innerJoin('committee', 'committee.id', 'agendaOffer.committeeId')
    .selectAll('agendaOffer')
    .select('committee.name as committeeName')

export type OfferRow = ProposedAgendaItemTable & {committeeName: string}

const waitingOffersQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  selectOffersWithCommittee(db).where('agendaOffer.state', '=', 'waiting').where(rows).orderBy('agendaOffer.id'),
)

/** Lists the proposed agenda items that are still waiting and that the user may add to a meeting, oldest first. */
export const listPendingAgendaOffers = (db: Reader, ability: Ability): Promise<OfferRow[]> =>
  waitingOffersQuery(db, {rows: visible(ability, 'place', 'AgendaOffer', 'agendaOffer')})

/** Lists all proposals to put these records on a committee's agenda, latest first. */
export const listAgendaProposalsForRecords = (
  db: Reader,
  subject: string,
  subjectIds: readonly string[],
): Promise<OfferRow[]> =>
  selectOffersWithCommittee(db)
    .where('agendaOffer.subject', '=', subject)
    .where('agendaOffer.subjectId', 'in', ['', ...subjectIds])
    .orderBy('agendaOffer.id', 'desc')
    .execute()

/**
 * Lists the agenda items about a record, with the decision on each, latest first. Includes only items whose outcome the
 * user may see.
 */
export const listAgendaItemsOfRecord = (db: Reader, ability: Ability, subject: string, subjectId: string) =>
  db
    .selectFrom('agendaItem')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .innerJoin('committee', 'committee.id', 'agendaItem.committeeId')
    .leftJoin('resolution', 'resolution.itemId', 'agendaItem.id')
    .leftJoin('minutes', 'minutes.meetingId', 'meeting.id')
    .selectAll('agendaItem')
    .select('minutes.state as minutesState')
    .select(['meeting.number', 'meeting.year', 'meeting.heldOn', 'committee.name as committeeName'])
    .select(['resolution.id as resolutionId', 'resolution.text as decided', 'resolution.carried', 'resolution.instead'])
    .where('agendaItem.sourceSubject', '=', subject)
    .where('agendaItem.sourceId', '=', subjectId)
    .where(visible(ability, 'hear', 'AgendaItem', 'agendaItem'))
    .orderBy('agendaItem.id', 'desc')
    .execute()

export type AgendaItemOfRecord = Awaited<ReturnType<typeof listAgendaItemsOfRecord>>[number]

/**
 * Lists the active committees in a unit's province. The unit's records can be proposed as agenda items to these
 * committees.
 */
export const committeesOfProvince = async (db: Reader, unitId: string) =>
  db
    .selectFrom('committee')
    .innerJoin('unit', 'unit.id', 'committee.unitId')
    .select(['committee.id', 'committee.unitId', 'committee.name'])
    .where('unit.provinceId', '=', await provinceOfUnit(db, unitId))
    .where('committee.closedOn', 'is', null)
    .orderBy('committee.name')
    .orderBy('committee.id')
    .execute()

/** Returns those of `subjectIds` whose records are on one of the committee's agendas and have not been decided yet. */
export const listRecordsAwaitingCommitteeDecision = (db: Reader, committeeId: string, subjectIds: readonly string[]) =>
  db
    .selectFrom('agendaItem')
    .select('sourceId')
    .where('committeeId', '=', committeeId)
    .where('sourceId', 'in', ['', ...subjectIds])
    .where('state', 'in', ['waiting', 'open'])
    .execute()
