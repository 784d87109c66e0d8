import {type Expression, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  type Action,
  lockRow,
  type Reader,
  readInBatches,
  rowById,
  type Tx,
  updateRow,
  upsert,
  visible,
  type Writer,
} from '#core'
import {notFound} from '#lib'
import type {Day} from '#thai'
import {successfulDecisionStates} from './decision.ts'
import {ownRequestsCondition} from './own-requests.store.ts'
import type {DecisionStepRow, DecisionStepTable, DecisionTable} from './tables.ts'

const stepsAllowed = (db: Reader, ability: Ability, actions: readonly Action<'DecisionStep'>[]) =>
  db
    .selectFrom('decisionStep as step')
    .select('step.decisionId')
    .where((where) => where.or(actions.map((action) => visible(ability, action, 'DecisionStep', 'step') as never)))

const isOpenedTo = (db: Reader, ability: Ability) =>
  sql<SqlBool>`(${visible(ability, 'read', 'Decision', 'decision')}
    or decision.id in ${stepsAllowed(db, ability, ['read'])})`

/**
 * Builds a subquery for the ids of the requests that the user may read: those that their office submitted, those routed
 * to their office, and those that a module opens to them.
 */
export const selectReadableDecisionIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('decision')
    .select('decision.id')
    .where((where) => where.or([isOpenedTo(db, ability), ownRequestsCondition(db, ability)]))

export const decisionById = (db: Reader, id: string): Promise<DecisionTable | undefined> => rowById(db, 'decision', id)

/**
 * An approval request that the user may know of. `readable` means that the user may also read its content, and `isOwn`
 * that the user's office submitted it.
 */
export type VisibleDecision = DecisionTable & {readable: boolean; isOwn: boolean}

/** Finds an approval request that the user may read or follow, with the user's access flags. */
export async function findVisibleDecision(
  db: Reader,
  ability: Ability,
  id: string,
): Promise<VisibleDecision | undefined> {
  const row = await decisionById(db, id)
  if (!row) return undefined
  const flag = (condition: Expression<unknown>) => sql<number>`case when ${condition} then 1 else 0 end`
  const access = await db
    .selectFrom('decision')
    .select([
      flag(ownRequestsCondition(db, ability, [row.subject])).as('owns'),
      flag(isOpenedTo(db, ability)).as('opens'),
      flag(sql`decision.id in ${stepsAllowed(db, ability, ['follow'])}`).as('follows'),
    ])
    .where('decision.id', '=', id)
    .executeTakeFirst()
  const isOwn = Number(access?.owns) === 1
  const readable = isOwn || Number(access?.opens) === 1
  return readable || Number(access?.follows) === 1 ? {...row, readable, isOwn} : undefined
}

/**
 * Loads and locks an approval request that the user may read or follow.
 * @throws Refusal not-found
 */
export async function lockVisibleDecision({db, ability}: Tx, id: string): Promise<VisibleDecision> {
  const known = await findVisibleDecision(db, ability, id)
  const locked = known && (await lockDecision(db, id))
  if (!locked) throw notFound()
  return {...known, ...locked}
}

export const lockDecision = (db: Writer, id: string): Promise<DecisionTable | undefined> =>
  lockRow(db, db.selectFrom('decision').selectAll().where('id', '=', id)).executeTakeFirst()

/** An SQL flag that is 1 if the joined `signature` was made on paper. */
export const isOnPaper = sql<number>`case when signature.source <> 'screen' then 1 else 0 end`

/** Selects approval steps with their signatures. */
export const selectSignedSteps = (db: Reader) =>
  db
    .selectFrom('decisionStep as step')
    .leftJoin('signature', 'signature.id', 'step.signatureId')
    .selectAll('step')
    .select(['act', 'signer as signedByName', 'capacity', 'lines as signature', 'doneOn as signedOn', 'scans'])
    .select(['unverified', 'comparedByName', 'recordedAt', 'recordedByName', isOnPaper.as('onPaper')])

export const listDecisionSteps = (db: Reader, decisionId: string): Promise<DecisionStepTable[]> =>
  selectSignedSteps(db).where('decisionId', '=', decisionId).orderBy('round').orderBy('place').execute()

/** The remarks given with the latest signature. */
export const findLastSignerComment = async (db: Reader, decisionId: string): Promise<string | null> =>
  (await listDecisionSteps(db, decisionId)).findLast(({state}) => state === 'done')?.words ?? null

/** The request of this record that is still open, if any. */
export const findOpenDecision = (db: Reader, subject: string, subjectId: string): Promise<DecisionTable | undefined> =>
  db
    .selectFrom('decision')
    .selectAll()
    .where('subject', '=', subject)
    .where('subjectId', '=', subjectId)
    .where('state', '=', 'open')
    .executeTakeFirst()

/** All requests of a record, latest first. */
export const listRecordDecisions = (db: Reader, subject: string, subjectId: string): Promise<DecisionTable[]> =>
  db
    .selectFrom('decision')
    .selectAll()
    .where('subject', '=', subject)
    .where('subjectId', '=', subjectId)
    .orderBy('id', 'desc')
    .execute()

/**
 * Creates the query that finds approved or noted records whose document has not been archived, for use as
 * `DocumentTemplate.unkept`. `matter` is the type of approval request, and must also be the name of the document
 * template.
 */
export const unarchivedApprovalsQuery =
  (matter: string) =>
  (db: Reader, after: string, limit: number): Promise<{id: string; on: Day}[]> =>
    db
      .selectFrom('decision')
      .select(({fn}) => ['subjectId as id', fn.max<Day>('closedOn').as('on')])
      .where('matter', '=', matter)
      .where('state', 'in', successfulDecisionStates)
      .where('subjectId', '>', after)
      .where('subjectId', 'not in', db.selectFrom('issuedPaper').select('subjectId').where('kind', '=', matter))
      .groupBy('subjectId')
      .orderBy('subjectId')
      .limit(limit)
      .execute()

export const selectRequestsNeedingAmendment = (db: Reader) =>
  db.selectFrom('decision').where('toAmendSince', '>', '1900-01-01')

export const insertDecision = (db: Writer, row: DecisionTable) => db.insertInto('decision').values(row).execute()
export const insertDecisionSteps = (db: Writer, rows: DecisionStepRow[]) =>
  db.insertInto('decisionStep').values(rows).execute()

export const updateDecision = (db: Writer, row: DecisionTable, changes: Partial<DecisionTable>) =>
  updateRow(db, 'decision', row, changes)

/** Lists the open and approved requests that an earlier release submitted. */
export const listRequestsWithoutFacts = (db: Reader) =>
  db
    .selectFrom('decision')
    .select(['id', 'state', 'matter', 'subjectId'])
    .where('facts', 'is', null)
    .where('state', 'in', ['open', 'approved'])
    .execute()

/** The request's version stays, because nothing that a user sees has changed. */
export const storeRequestFacts = (db: Writer, id: string, facts: string) =>
  db.updateTable('decision').set({facts}).where('id', '=', id).execute()

export const updateDecisionStep = (db: Writer, id: string, changes: Partial<DecisionStepRow>) =>
  db.updateTable('decisionStep').set(changes).where('id', '=', id).execute()

/** Whether the request's record is among the ids that the subquery `subjectIds` selects. */
export async function isRequestForAnyOfRecords(
  db: Reader,
  id: string,
  subjectIds: Expression<unknown>,
): Promise<boolean> {
  const row = await db
    .selectFrom('decision')
    .select('id')
    .where('id', '=', id)
    .where('subjectId', 'in', subjectIds as Expression<string>)
    .executeTakeFirst()
  return row !== undefined
}

/** Marks a request's current and upcoming steps as dropped. */
export const dropPendingSteps = (db: Writer, decisionId: string) =>
  db
    .updateTable('decisionStep')
    .set({state: 'dropped'})
    .where('decisionId', '=', decisionId)
    .where('state', 'in', ['coming', 'current'])
    .execute()

/**
 * Deletes the approval steps of all rounds after this step's round. A new round starts each time a request is sent back
 * to an earlier approver.
 */
export const deleteLaterApprovalRounds = (db: Writer, {decisionId, round}: DecisionStepTable) =>
  db.deleteFrom('decisionStep').where('decisionId', '=', decisionId).where('round', '>', round).execute()

export const saveRequestReadTime = (db: Writer, decisionId: string, accountId: string, readAt: string) =>
  upsert(db, 'decisionReading', {decisionId, accountId, readAt}, ['decisionId', 'accountId'], {readAt}).execute()

/** Returns the ids of the given requests that the account has opened since they reached their current step. */
export async function filterReadDecisionIds(
  db: Reader,
  accountId: string,
  decisionIds: string[],
): Promise<Set<string>> {
  const read = await readInBatches(decisionIds, (ids) =>
    db
      .selectFrom('decisionReading as reading')
      .innerJoin('decisionStep as step', 'step.decisionId', 'reading.decisionId')
      .select('reading.decisionId')
      .where('reading.accountId', '=', accountId)
      .where('reading.decisionId', 'in', ids)
      .where('step.state', '=', 'current')
      .whereRef('step.since', '<=', 'reading.readAt'),
  )
  return new Set(read.map(({decisionId}) => decisionId))
}

export async function loadDecisionTitles(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db.selectFrom('decision').select(['id', 'title']).where('id', 'in', ids).execute()
  return new Map(rows.map(({id, title}) => [id, title]))
}

/**
 * Lists the IDs of the other approval requests that were signed in the same batch and scanned into one file with this
 * request. Each has its own copy of the scan, recognised by an identical size and storage time.
 */
export async function listRequestsSharingScan(db: Reader, id: string, fileId?: string): Promise<string[]> {
  const rows = await db
    .selectFrom('file')
    .innerJoin('file as copy', (on) =>
      on.onRef('copy.size', '=', 'file.size').onRef('copy.storedAt', '=', 'file.storedAt'),
    )
    .select('copy.subjectId')
    .where((where) => where.and({'file.subject': 'Decision', 'file.subjectId': id, 'copy.subject': 'Decision'}))
    .where('copy.subjectId', '<>', id)
    .$if(fileId !== undefined, (query) => query.where('file.id', '=', fileId ?? ''))
    .execute()
  return rows.map(({subjectId}) => subjectId)
}

/**
 * Finds the latest signature of a step's office on a request of the same type. The governor signs for every unit, so
 * only the other offices are looked up within the step's unit.
 */
export const findLastSignedStep = (
  db: Reader,
  {office, matter, unitId}: Pick<DecisionStepTable, 'office' | 'matter' | 'unitId'>,
) =>
  selectSignedSteps(db)
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .where('step.state', '=', 'done')
    .where('step.office', '=', office)
    .where('step.matter', '=', matter)
    .$if(office !== 'governor', (query) => query.where('step.unitId', '=', unitId))
    .where('decision.state', '!=', 'withdrawn')
    .orderBy('doneOn', 'desc')
    .orderBy('step.id', 'desc')
    .limit(1)
    .executeTakeFirst()
