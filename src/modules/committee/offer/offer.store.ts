import {type Ability, cachedQuery, type Reader, type SqlCondition, visible, withEvents} from '#core'
import {provinceOfUnit} from '#modules/personnel'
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
