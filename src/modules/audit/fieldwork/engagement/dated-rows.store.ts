// Loads what the invariants of engagements check, for many engagements at once.
import type {Reader} from '#core'
import {pluckIds} from '#lib'
import {dateColumnByState} from './correction.ts'
import {engagementLineageId} from './engagement.ts'

const groupByEngagement = <Row extends {engagementId: string}>(rows: Row[]) =>
  Map.groupBy(rows, ({engagementId}) => engagementId)

export async function loadEngagementDates(db: Reader, ids: string[]) {
  const columns = ['id', 'responseDueOn', ...Object.values(dateColumnByState)] as const
  const rows = await db.selectFrom('engagement').select(columns).where('id', 'in', ids).execute()
  const letters = await db
    .selectFrom('distribution')
    .select(['id', 'engagementId', 'paper', 'sentOn', 'letterId'])
    .where('engagementId', 'in', ids)
    .execute()
  const requests = await db
    .selectFrom('documentRequest')
    .select(['id', 'engagementId', 'askedOn', 'deliveredOn'])
    .where('engagementId', 'in', ids)
    .where('withdrawnReason', 'is', null)
    .execute()
  const meetings = await db
    .selectFrom('auditMeeting')
    .select(['id', 'engagementId', 'heldOn'])
    .where('engagementId', 'in', ids)
    .execute()
  const referrals = await db
    .selectFrom('auditReferral')
    .select(['id', 'engagementId', 'kind', 'arisesOn', 'settledOn'])
    .where('engagementId', 'in', ids)
    .execute()
  const writtenOrders = await db
    .selectFrom('engagementReport as report')
    .innerJoin('reportOrder', 'reportOrder.reportId', 'report.id')
    .innerJoin('decision', 'decision.id', 'report.decisionId')
    .select(['reportOrder.id', 'report.engagementId', 'reportOrder.writtenDay', 'decision.closedOn as signedOn'])
    .where('report.engagementId', 'in', ids)
    .where('report.state', '=', 'ordered')
    .where('reportOrder.writtenDay', 'is not', null)
    .execute()
  const lettersOf = groupByEngagement(letters)
  const requestsOf = groupByEngagement(requests)
  const meetingsOf = groupByEngagement(meetings)
  const referralsOf = groupByEngagement(referrals)
  const ordersOf = groupByEngagement(writtenOrders)
  return rows.map((row) => ({
    ...row,
    letters: lettersOf.get(row.id) ?? [],
    requests: requestsOf.get(row.id) ?? [],
    meetings: meetingsOf.get(row.id) ?? [],
    referrals: referralsOf.get(row.id) ?? [],
    writtenOrders: ordersOf.get(row.id) ?? [],
  }))
}

/** Loads each engagement that is not cancelled, with the IDs of the other such engagements of its plan item. */
export async function loadEngagementsOfSameItem(db: Reader, ids: string[]) {
  const active = db.selectFrom('engagement').select(['id', 'planItemId']).where('state', '!=', 'cancelled')
  const rows = await active.where('id', 'in', ids).execute()
  const itemIds = ['', ...rows.map(engagementLineageId)]
  const all = await active.where((where) => where('planItemId', 'in', itemIds).or('id', 'in', itemIds)).execute()
  const byItem = Map.groupBy(all, engagementLineageId)
  return rows.map((row) => ({
    id: row.id,
    otherIds: pluckIds(byItem.get(engagementLineageId(row)) ?? []).filter((id) => id !== row.id),
  }))
}

export const listEngagementIdsOfRequests = (db: Reader, requestIds: string[]) =>
  db.selectFrom('documentRequest').select('engagementId').where('id', 'in', requestIds)

export async function loadEngagementTeams(db: Reader, ids: string[]) {
  const members = await db.selectFrom('engagementMember').selectAll().where('engagementId', 'in', ids).execute()
  const peers = await db
    .selectFrom('engagementPeer')
    .selectAll()
    .where('engagementId', 'in', ids)
    .where('reason', 'is', null)
    .execute()
  const membersOf = Map.groupBy(members, ({engagementId}) => engagementId)
  const peersOf = Map.groupBy(peers, ({engagementId}) => engagementId)
  return ids.map((id) => ({id, members: membersOf.get(id) ?? [], peers: peersOf.get(id) ?? []}))
}
