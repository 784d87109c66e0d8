// Loads what the invariants of engagements check, for many engagements at once.
import type {Reader} from '#core'
import {dateColumnByState} from './correction.ts'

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
  const lettersOf = Map.groupBy(letters, ({engagementId}) => engagementId)
  const requestsOf = Map.groupBy(requests, ({engagementId}) => engagementId)
  return rows.map((row) => ({...row, letters: lettersOf.get(row.id) ?? [], requests: requestsOf.get(row.id) ?? []}))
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
