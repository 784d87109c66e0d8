// Deletes what the services store about a record when the record is destroyed.
import {inBatches, type Tx} from '#core'
import {conflict, pluckIds} from '#lib'
import {deleteRecordDispatches} from '#services/dispatch'
import {deleteFiles} from '#services/files'
import {listActiveLegalHolds} from '#services/jobs'

type Records = Readonly<Record<string, readonly string[]>>

/**
 * Deletes the approval requests, issued documents, files and event payloads of records, given as ids by subject. The
 * audit events remain with their hashes, and each record that has events gets a final 'destroyed' event. Records in
 * `keepIssued` keep their issued documents.
 */
export async function wipeDataAttachedToRecords(
  tx: Tx,
  records: Records,
  keepIssued: readonly string[] = [],
): Promise<void> {
  await tx.flush()
  for (const [subject, ids] of Object.entries(records))
    await inBatches([...ids], async (some) => {
      const decisions = await wipeDecisions(tx, subject, some)
      if (decisions.length > 0) await wipeBatch(tx, 'Decision', decisions, keepIssued)
      await wipeBatch(tx, subject, some, keepIssued)
    })
}

async function wipeDecisions({db}: Tx, subject: string, ids: string[]): Promise<string[]> {
  const rows = await db
    .selectFrom('decision')
    .select('id')
    .where('subject', '=', subject)
    .where('subjectId', 'in', ids)
    .execute()
  for (const {id} of rows) {
    await db.deleteFrom('decisionReading').where('decisionId', '=', id).execute()
    await db.deleteFrom('decisionStep').where('decisionId', '=', id).execute()
    await db.deleteFrom('decision').where('id', '=', id).execute()
  }
  return pluckIds(rows)
}

/** Deletes the signatures of archived editions, with their scans. */
async function wipeOriginals(tx: Tx, editionIds: string[]): Promise<void> {
  const signed = await tx.db.selectFrom('signature').select('subjectId').where('subjectId', 'in', editionIds).execute()
  if (signed.length > 0)
    await wipeBatch(
      tx,
      'IssuedPaper',
      signed.map(({subjectId}) => subjectId),
      [],
    )
}

async function wipeBatch(tx: Tx, subject: string, ids: string[], keepIssued: readonly string[]): Promise<void> {
  const {db} = tx
  const of = <T extends 'file' | 'event' | 'paperComparison'>(table: T) =>
    db
      .selectFrom(table as 'event')
      .where('subject', '=', subject)
      .where('subjectId', 'in', ids)
  const files = pluckIds(await of('file').select('id').execute())
  const issued = await db.selectFrom('issuedPaper').select(['id', 'subjectId']).where('subjectId', 'in', ids).execute()
  const issuedIds = pluckIds(issued.filter(({subjectId}) => !keepIssued.includes(subjectId)))
  await inBatches(issuedIds, (some) => wipeOriginals(tx, some))
  for (const table of ['documentWording', 'documentDraft'] as const)
    await db.deleteFrom(table).where('subjectId', 'in', ids).execute()
  for (const table of ['textBasis', 'invariantViolation', 'reminder'] as const)
    await db.deleteFrom(table).where('recordId', 'in', ids).execute()
  const events = await of('event')
    .leftJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['subjectId', 'unitId', 'eventPayload.eventId'])
    .execute()
  const payloads = events.flatMap(({eventId}) => eventId ?? [])

  for (const subjectId of issuedIds) tx.record({type: 'trail.paper.disposed', subject: 'IssuedPaper', subjectId})
  for (const subjectId of payloads) tx.record({type: 'trail.payload.disposed', subject: 'Event', subjectId})
  for (const [subjectId, its] of Map.groupBy(events, (event) => event.subjectId))
    tx.record({
      type: 'trail.record.destroyed',
      subject,
      subjectId,
      unitId: its.find((it) => it.unitId)?.unitId ?? null,
    })
  // The database refuses to delete an issued document until its disposal event is written.
  await tx.flush()

  const comparisons = pluckIds(await of('paperComparison').select('id').execute())
  if (comparisons.length > 0) await wipeBatch(tx, 'PaperComparison', comparisons, [])
  await deleteRecordDispatches(db, subject, ids)
  for (const table of ['signature', 'lateEntry', 'paperComparison', 'alert'] as const)
    await db.deleteFrom(table).where('subject', '=', subject).where('subjectId', 'in', ids).execute()
  await inBatches(files, (some) => deleteFiles(db, some))
  await inBatches(issuedIds, (some) => db.deleteFrom('issuedPaper').where('id', 'in', some).execute())
  await inBatches(payloads, (some) => db.deleteFrom('eventPayload').where('eventId', 'in', some).execute())
}

/**
 * Deletes the payloads of the given audit events. Use this for a row whose events are part of another record's history.
 */
export async function wipeEventPayloads(tx: Tx, ids: string[]): Promise<void> {
  for (const subjectId of ids) tx.record({type: 'trail.payload.disposed', subject: 'Event', subjectId})
  await tx.flush()
  await inBatches(ids, (some) => tx.db.deleteFrom('eventPayload').where('eventId', 'in', some).execute())
}

/**
 * Checks that a record was created but never worked on, so that it may be deleted outright. A record that was worked on
 * must go through formal disposal instead; otherwise its audit data would be left behind and never be disposed of.
 * `records` lists the record and its child records.
 * @throws Refusal conflict with the message `refusal` if the record was worked on, or a legal hold covers it or its
 * type
 */
export async function assertRecordUnused(tx: Tx, kind: string, records: Records, refusal: string): Promise<void> {
  const ids = Object.values(records).flat()
  const events = await tx.db
    .selectFrom('event')
    .select(['requestId', 'accountId'])
    .where('subject', 'in', Object.keys(records))
    .where('subjectId', 'in', ids)
    .orderBy('event.id')
    .execute()
  const isUsed = events.some(
    ({accountId, requestId}) => accountId && (!requestId || requestId !== events[0]?.requestId),
  )
  // Legal holds on people are not checked, because they are confidential and a refusal would reveal them.
  const isHeld = (await listActiveLegalHolds(tx.db, kind)).some(
    ({scope, recordId}) => scope === 'kind' || ids.includes(recordId ?? ''),
  )
  if (isUsed || isHeld) throw conflict(refusal)
}
