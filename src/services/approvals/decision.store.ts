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
import {outStates} from './decision.ts'
import {ownRequests} from './own-requests.store.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

const stepsAllowed = (db: Reader, ability: Ability, actions: readonly Action<'DecisionStep'>[]) =>
  db
    .selectFrom('decisionStep as step')
    .select('step.decisionId')
    .where((where) => where.or(actions.map((action) => visible(ability, action, 'DecisionStep', 'step') as never)))

const isOpenedTo = (db: Reader, ability: Ability) =>
  sql<SqlBool>`(${visible(ability, 'read', 'Decision', 'decision')}
    or decision.id in ${stepsAllowed(db, ability, ['read'])})`

/** Requests the reader may read: those of his office, those that reach it, and those that a module opens to him. */
export const readableIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('decision')
    .select('decision.id')
    .where((where) => where.or([isOpenedTo(db, ability), ownRequests(db, ability)]))

/** Whether the reader may read or follow the request whose id is in this column. */
const isKnown = (db: Reader, ability: Ability, column: string) =>
  sql<boolean>`(${sql.ref(column)} in ${readableIds(db, ability)}
    or ${sql.ref(column)} in ${stepsAllowed(db, ability, ['follow'])})`

export const decisionById = (db: Reader, id: string): Promise<DecisionTable | undefined> => rowById(db, 'decision', id)

/** `readable`: the reader may read its content too. `isOwn`: it is a request of his office. */
export type Known = DecisionTable & {readable: boolean; isOwn: boolean}

/** The request, if the reader may know of it. */
export async function knownDecision(db: Reader, ability: Ability, id: string): Promise<Known | undefined> {
  const row = await decisionById(db, id)
  if (!row) return undefined
  const flag = (condition: Expression<unknown>) => sql<number>`case when ${condition} then 1 else 0 end`
  const access = await db
    .selectFrom('decision')
    .select([
      flag(ownRequests(db, ability, [row.subject])).as('owns'),
      flag(isOpenedTo(db, ability)).as('opens'),
      flag(sql`decision.id in ${stepsAllowed(db, ability, ['follow'])}`).as('follows'),
    ])
    .where('decision.id', '=', id)
    .executeTakeFirst()
  const isOwn = Number(access?.owns) === 1
  const readable = isOwn || Number(access?.opens) === 1
  return readable || Number(access?.follows) === 1 ? {...row, readable, isOwn} : undefined
}

/** The same, locked. @throws Refusal not-found */
export async function lockKnownDecision({db, ability}: Tx, id: string): Promise<Known> {
  const known = await knownDecision(db, ability, id)
  const locked = known && (await lockedDecision(db, id))
  if (!locked) throw notFound()
  return {...known, ...locked}
}

export const lockedDecision = (db: Writer, id: string): Promise<DecisionTable | undefined> =>
  lockRow(db, db.selectFrom('decision').selectAll().where('id', '=', id)).executeTakeFirst()

export const stepsOf = (db: Reader, decisionId: string): Promise<DecisionStepTable[]> =>
  db
    .selectFrom('decisionStep')
    .selectAll()
    .where('decisionId', '=', decisionId)
    .orderBy('round')
    .orderBy('place')
    .execute()

/** Who has signed for this step's office without an account, the latest first, on requests that the reader knows of. */
export async function earlierSigners(db: Reader, ability: Ability, {office, unitId}: DecisionStepTable) {
  const rows = await db
    .selectFrom('decisionStep')
    .select('signedByName')
    .where('state', '=', 'done')
    .where('office', '=', office)
    .where('signedBy', 'is', null)
    .$if(office === 'unit-head', (query) => query.where('unitId', '=', unitId))
    .where(isKnown(db, ability, 'decisionStep.decisionId'))
    .groupBy('signedByName')
    .orderBy(({fn}) => fn.max('signedOn'), 'desc')
    .limit(8)
    .execute()
  return rows.flatMap(({signedByName}) => signedByName ?? [])
}

/** The remarks given with the latest signature. */
export const lastRemarks = async (db: Reader, decisionId: string): Promise<string | null> =>
  (await stepsOf(db, decisionId)).findLast(({state}) => state === 'done')?.words ?? null

/** The request of this record that is still open, if any. */
export const openDecision = (db: Reader, subject: string, subjectId: string): Promise<DecisionTable | undefined> =>
  db
    .selectFrom('decision')
    .selectAll()
    .where('subject', '=', subject)
    .where('subjectId', '=', subjectId)
    .where('state', '=', 'open')
    .executeTakeFirst()

/** All requests of a record, latest first. */
export const decisionsOf = (db: Reader, subject: string, subjectId: string): Promise<DecisionTable[]> =>
  db
    .selectFrom('decision')
    .selectAll()
    .where('subject', '=', subject)
    .where('subjectId', '=', subjectId)
    .orderBy('id', 'desc')
    .execute()

/**
 * For `DocumentTemplate.unkept`: records whose request of this matter went out but was not archived. The matter is also
 * the name of the template.
 */
export const unarchivedDecided =
  (matter: string) =>
  (db: Reader, after: string, most: number): Promise<{id: string; on: Day}[]> =>
    db
      .selectFrom('decision')
      .select(({fn}) => ['subjectId as id', fn.max<Day>('closedOn').as('on')])
      .where('matter', '=', matter)
      .where('state', 'in', outStates)
      .where('subjectId', '>', after)
      .where('subjectId', 'not in', db.selectFrom('issuedPaper').select('subjectId').where('kind', '=', matter))
      .groupBy('subjectId')
      .orderBy('subjectId')
      .limit(most)
      .execute()

export const requestsToAmend = (db: Reader) => db.selectFrom('decision').where('toAmendSince', '>', '1900-01-01')

export const insertDecision = (db: Writer, row: DecisionTable) => db.insertInto('decision').values(row).execute()
export const insertSteps = (db: Writer, rows: DecisionStepTable[]) =>
  db.insertInto('decisionStep').values(rows).execute()

export const updateDecision = (db: Writer, row: DecisionTable, changes: Partial<DecisionTable>) =>
  updateRow(db, 'decision', row, changes)

export const updateStep = (db: Writer, id: string, changes: Partial<DecisionStepTable>) =>
  db.updateTable('decisionStep').set(changes).where('id', '=', id).execute()

/** Whether the record of a request is among those of a subquery. */
export async function isAbout(db: Reader, id: string, subjectIds: Expression<unknown>): Promise<boolean> {
  const row = await db
    .selectFrom('decision')
    .select('id')
    .where('id', '=', id)
    .where('subjectId', 'in', subjectIds as Expression<string>)
    .executeTakeFirst()
  return row !== undefined
}

/** Removes steps that will not be taken any more. */
export const dropSteps = (db: Writer, decisionId: string) =>
  db
    .updateTable('decisionStep')
    .set({state: 'dropped'})
    .where('decisionId', '=', decisionId)
    .where('state', 'in', ['coming', 'current'])
    .execute()

/** Removes the rounds that began after this step was signed. */
export const deleteLaterRounds = (db: Writer, {decisionId, round}: DecisionStepTable) =>
  db.deleteFrom('decisionStep').where('decisionId', '=', decisionId).where('round', '>', round).execute()

export async function accountOfOfficial(db: Reader, officialId: string): Promise<string | null> {
  const open = db.selectFrom('account').select('id').where('officialId', '=', officialId).where('closedAt', 'is', null)
  return (await open.executeTakeFirst())?.id ?? null
}

export const saveReading = (db: Writer, decisionId: string, accountId: string, readAt: string) =>
  upsert(db, 'decisionReading', {decisionId, accountId, readAt}, ['decisionId', 'accountId'], {readAt}).execute()

/** Of these requests, those the account has read since they reached their current step. */
export async function hasRead(db: Reader, accountId: string, decisionIds: string[]): Promise<Set<string>> {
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

export async function decisionTitles(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db.selectFrom('decision').select(['id', 'title']).where('id', 'in', ids).execute()
  return new Map(rows.map(({id, title}) => [id, title]))
}

/** The other requests of the folders in which this one was scanned: they got the same file at the same instant. */
export async function scannedWith(db: Reader, id: string, fileId?: string): Promise<string[]> {
  const rows = await db
    .selectFrom('file')
    .innerJoin('file as copy', (on) =>
      on.onRef('copy.sha256', '=', 'file.sha256').onRef('copy.storedAt', '=', 'file.storedAt'),
    )
    .select('copy.subjectId')
    .where((where) => where.and({'file.subject': 'Decision', 'file.subjectId': id, 'copy.subject': 'Decision'}))
    .where('copy.subjectId', '<>', id)
    .$if(fileId !== undefined, (query) => query.where('file.id', '=', fileId ?? ''))
    .execute()
  return rows.map(({subjectId}) => subjectId)
}
