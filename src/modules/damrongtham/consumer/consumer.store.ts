import {
  type Ability,
  type Action,
  buildNameLookup,
  cached,
  canSome,
  type Reader,
  type RecordBatchSelector,
  type RecordKind,
  readBatch,
  rowById,
  visible,
  withEvents,
} from '#core'
import {excludeMistakenMattersCondition} from '../matter/matter.store.ts'
import {matterNumber, matterPath, matterSubject} from '../matter/matter.ts'
import {disputeSubject} from './consumer.ts'
import type {} from './tables.ts'

declare module '#core' {
  interface Permissions {
    ConsumerDispute: 'read'
  }
}

const eventOptions = {subject: disputeSubject, event: 'damrongtham.consumer'} as const

/**
 * Writes consumer disputes. Free text is stored only in the rows and not in events, so that it is hidden together with
 * its matter.
 */
export const disputes = withEvents('consumerDispute', {
  ...eventOptions,
  lists: ['notices'],
  as: {price: 'priceAmount'},
  long: ['firmAddress', 'damage', 'wish', 'evidence', 'evidenceWanted', 'terms', 'opinion', 'decision'],
  say: {evidenceComplete: (is) => is === 1, mayName: (is) => is === 1},
})

export const mediations = withEvents('mediation', {
  ...eventOptions,
  of: 'disputeId',
  own: ['recordedAt', 'recordedByName'],
  known: ['round'],
  long: ['present', 'offer'],
})

const withMatter = (db: Reader) =>
  db.selectFrom('consumerDispute').innerJoin('matter', 'matter.id', 'consumerDispute.id')
const matterAccessCondition = (ability: Ability, action: Action<'Matter'>) =>
  visible(ability, action, matterSubject, 'matter')

export const disputeRecordKinds: Record<string, RecordKind> = {
  [disputeSubject]: {
    label: 'consumer.one',
    messages: 'consumer',
    href: matterPath,
    names: buildNameLookup('matter', matterNumber),
    readable: (db, ability) =>
      canSome(ability, 'read', matterSubject)
        ? withMatter(db).select('consumerDispute.id').where(matterAccessCondition(ability, 'read'))
        : null,
    // This `read` permission is used only by the compliance overview. Whether a user may open a particular consumer
    // dispute depends on their access to the matter (petition) that it belongs to.
    abilities({allow, has}) {
      if (has('centre-head', 'centre-officer', 'governor', 'deputy-governor', 'head-of-office'))
        allow('read', disputeSubject)
    },
  },
}

export const findDispute = async (db: Reader, id: string) => (await rowById(db, 'consumerDispute', id)) ?? null

export const listMediations = (db: Reader, ids: readonly string[]) =>
  db
    .selectFrom('mediation')
    .selectAll()
    .where('disputeId', 'in', ['', ...ids])
    .where('withdrawnOn', 'is', null)
    .orderBy('round')
    .execute()

export async function loadDisputesWithMeetings(db: Reader, ids: string[]) {
  const rows = await withMatter(db)
    .selectAll('consumerDispute')
    .select('matter.receivedOn')
    .where('consumerDispute.id', 'in', ids)
    .where(excludeMistakenMattersCondition)
    .execute()
  const meetings = Map.groupBy(rows.length > 0 ? await listMediations(db, ids) : [], ({disputeId}) => disputeId)
  return rows.map((row) => ({...row, meetings: meetings.get(row.id) ?? []}))
}

/**
 * Finds a consumer dispute's mediation meeting by its sequence number (`round`). Withdrawn meetings are included,
 * because a new invitation for that round reuses the withdrawn meeting's row.
 */
export const findMediationByRound = (db: Reader, disputeId: string, round: number) =>
  db
    .selectFrom('mediation')
    .selectAll()
    .where('disputeId', '=', disputeId)
    .where('round', '=', round)
    .executeTakeFirst()

export const mediationById = (db: Reader, id: string) => rowById(db, 'mediation', id)

const withNumber = (db: Reader) =>
  withMatter(db)
    .selectAll('consumerDispute')
    .select(['matter.number', 'matter.fiscalYear', 'matter.receivedOn', 'matter.outcome', 'matter.closedOn'])

export const findDisputeWithNumber = (db: Reader, id: string) =>
  withNumber(db).where('matter.id', '=', id).executeTakeFirst()

export type DisputeWithMatterNumber = NonNullable<Awaited<ReturnType<typeof findDisputeWithNumber>>>

export function loadDisputesForRuleCheck(db: Reader, which: RecordBatchSelector) {
  const all = withNumber(db)
    .where('matter.state', 'not in', ['joined', 'handed-over'])
    .where(excludeMistakenMattersCondition)
  return readBatch(all, 'matter.id', which)
}

/**
 * Returns when each consumer dispute's complaint form was last edited, keyed by dispute ID. Disputes whose form was
 * never edited are omitted.
 */
export async function loadComplaintSheetEditTimes(db: Reader, ids: string[]): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const events = await db
    .selectFrom('event')
    .select(['subjectId', 'at'])
    .where('subject', '=', disputeSubject)
    .where('subjectId', 'in', ids)
    .where('type', '=', 'damrongtham.consumer.changed')
    .orderBy('at')
    .execute()
  return new Map(events.map(({subjectId, at}) => [subjectId, at]))
}

/** Reads a dispute's matter with the dispute's notices and the result of its last meeting. */
export const loadDisputeProgress = (db: Reader, id: string) =>
  withMatter(db)
    .leftJoin('mediation', (join) =>
      join.onRef('mediation.disputeId', '=', 'matter.id').on('mediation.withdrawnOn', 'is', null),
    )
    .selectAll('matter')
    .select(['consumerDispute.notices', 'mediation.result as lastResult'])
    .where('matter.id', '=', id)
    .orderBy('mediation.round', 'desc')
    .executeTakeFirst()

export const selectExistingDisputeIds = (db: Reader, ids: readonly string[]) =>
  db
    .selectFrom('consumerDispute')
    .select('id')
    .where('id', 'in', ['', ...ids])

/** Lists the disputes that were referred to the sub-committee and await its decision. */
export function listReferredDisputes(db: Reader, ability: Ability, which: {ids: string[]} | {most: number}) {
  const all = withNumber(db)
    .where(matterAccessCondition(ability, 'edit'))
    .where('referredOn', 'is not', null)
    .where('decidedOn', 'is', null)
    .orderBy('matter.id', 'desc')
  return 'ids' in which ? all.where('matter.id', 'in', ['', ...which.ids]).execute() : all.limit(which.most).execute()
}

/**
 * Lists the consumer matters that the centre is handling, each with its dispute record (if any) and mediation meetings.
 */
export const listActiveDisputes = cached(async (db) => {
  const ours = db.selectFrom('matter').where('matter.state', '=', 'ours').where('matter.nature', '=', 'consumer')
  const [matters, sheets, meetings] = await Promise.all([
    ours
      .select(['id', 'unitId', 'state', 'centreOnly', 'destroyedOn', 'number', 'fiscalYear', 'receivedOn'])
      .orderBy('id')
      .execute(),
    db.selectFrom('consumerDispute').selectAll().where('id', 'in', ours.select('matter.id')).execute(),
    db
      .selectFrom('mediation')
      .selectAll()
      .where('disputeId', 'in', ours.select('matter.id'))
      .where('withdrawnOn', 'is', null)
      .orderBy('round')
      .execute(),
  ])
  const sheetOf = new Map(sheets.map((row) => [row.id, row]))
  const meetingsByDispute = Map.groupBy(meetings, (row) => row.disputeId)
  return matters.map((matter) => ({
    matter,
    dispute: sheetOf.get(matter.id) ?? null,
    meetings: meetingsByDispute.get(matter.id) ?? [],
  }))
})
