import {type Expression, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  cached,
  cachedQuery,
  canSome,
  compileSqlCondition,
  inBatches,
  listEnabledModulesFromAbility,
  lockRow,
  type Module,
  type Reader,
  readInBatches,
  recordKinds,
  roles,
  rowById,
  type Subject,
  sqlTrue,
  subqueryHasId,
  visible,
  type Writer,
} from '#core'
import {createObjectCache, pluckIds} from '#lib'
import {selectRoleHolders} from '#services/accounts'
import {authoredRequestsCondition} from '#services/approvals'
import type {Day} from '#thai'
import {buildReadableDutyPeriodCondition} from '../calendar-duty/calendar-duty.store.ts'
import {createFieldVisibilityKeyLookup, listRuleSubjects} from '../rule-subject.ts'
import {
  findAssignmentCompletionDate,
  followUpSubject,
  formatResultKey,
  isExceptionInForce,
  pickResultKey,
} from './follow-up.ts'
import type {ResultFollowUpTable, ResultKey} from './tables.ts'

const selectFollowUps = (db: Reader) => db.selectFrom('resultFollowUp').selectAll('resultFollowUp')

export const findResultFollowUp = (db: Reader, result: ResultKey) =>
  selectFollowUps(db)
    .where((where) => where.and(pickResultKey(result)))
    .executeTakeFirst()

export const followUpById = (db: Reader, id: string) => selectFollowUps(db).where('id', '=', id).executeTakeFirst()

export const followUpsOfRecords = (db: Reader, ids: readonly string[]): Promise<ResultFollowUpTable[]> =>
  readInBatches(new Set(ids), (some) => selectFollowUps(db).where('subjectId', 'in', some))

/** Locks the follow-ups of the results' records, and returns them by result key. */
export async function lockFollowUpsOfResults(db: Writer, results: readonly ResultKey[]) {
  const rows = await readInBatches(new Set(results.map(({subjectId}) => subjectId)), (some) =>
    lockRow(db, selectFollowUps(db).where('subjectId', 'in', some)),
  )
  return new Map(rows.map((row) => [formatResultKey(row), row]))
}

export async function findNewestPastResultId(db: Reader): Promise<string | null> {
  const newest = db.selectFrom('ruleResultPast').select('id').orderBy('id', 'desc').limit(1)
  return (await newest.executeTakeFirst())?.id ?? null
}

const assignees = cached(async (db) => {
  const rows = await db.selectFrom('resultFollowUp').select('assigneeId').distinct().execute()
  return new Set(rows.map(({assigneeId}) => assigneeId))
})

export const listAssignedFollowUps = async (db: Reader, accountId: string) =>
  (await assignees(db)).has(accountId)
    ? selectFollowUps(db).where('assigneeId', '=', accountId).where('correctedOn', 'is', null).execute()
    : []

export const exceptionById = (db: Reader, id: string) => rowById(db, 'resultException', id)

/** Lists the exceptions of the given follow-ups, latest first. */
export const listFollowUpExceptions = (db: Reader, followUpIds: string[]) =>
  db.selectFrom('resultException').selectAll().where('followUpId', 'in', followUpIds).orderBy('id', 'desc').execute()

const sameResult = sql<SqlBool>`result_follow_up.subject_id = rule_result.subject_id
  and result_follow_up.subject = rule_result.subject and result_follow_up.rule_id = rule_result.rule_id
  and result_follow_up.occurrence = rule_result.occurrence`

/** Lists the unresolved assignments whose assignee's account is closed or has no roles, as after leaving the office. */
export const listOrphanedAssignments = cachedQuery((db: Reader, {today}: {today: Day}) =>
  selectFollowUps(db)
    .innerJoin('account', 'account.id', 'resultFollowUp.assigneeId')
    .where('correctedOn', 'is', null)
    .where((eb) =>
      eb.or([eb('account.closedAt', 'is not', null), eb('account.id', 'not in', selectRoleHolders(db, roles, today))]),
    )
    .where(sql<SqlBool>`(select outcome from rule_result where ${sameResult}) in ('breached', 'due', 'undecided')`),
)

/** Selects the current compliance result that each of the given follow-up records is about. */
export const selectFollowUpResults = (db: Reader, followUpIds: string[]) =>
  db
    .selectFrom('resultFollowUp')
    .innerJoin('ruleResult', (join) => join.on(sameResult))
    .selectAll('ruleResult')
    .select('resultFollowUp.id as followUpId')
    .where('resultFollowUp.id', 'in', followUpIds)

/**
 * Finds a result's ID from the ID of its follow-up or exception, which is all that the audit trail and approval
 * requests store.
 */
export async function resolveResultId(db: Reader, id: string): Promise<string | undefined> {
  const followUpId = (await exceptionById(db, id))?.followUpId ?? id
  return (await selectFollowUpResults(db, [followUpId]).executeTakeFirst())?.id
}

const exceptionInForceCondition = (
  day: Day,
) => sql<SqlBool>`result_exception.state = 'approved' and result_exception.approved_on <= ${day}
  and result_exception.until_on >= ${day} and (result_exception.revoked_on is null or result_exception.revoked_on > ${day})`

/**
 * Extends the SQL condition `results` to match only the compliance breaches that an approved exception covers on `day`.
 * It works for both current and past results.
 */
export const breachCoveredByExceptionCondition = (results: Expression<SqlBool>, day: Day) =>
  sql<SqlBool>`rule_result.outcome = 'breached' and exists (select 1 from result_follow_up
    join result_exception on result_exception.follow_up_id = result_follow_up.id
    where ${sameResult} and ${exceptionInForceCondition(day)}) and ${results}`

export const listApprovedRuleExceptions = cached((db) =>
  db
    .selectFrom('resultException')
    .innerJoin('resultFollowUp', 'resultFollowUp.id', 'resultException.followUpId')
    .innerJoin('unit', 'unit.id', 'resultException.unitId')
    .selectAll('resultException')
    .select(['subject', 'subjectId', 'ruleId', 'occurrence', 'provinceId'])
    .where('state', '=', 'approved')
    .orderBy('untilOn', 'desc')
    .orderBy('resultException.id')
    .execute(),
)

/** Adds to each follow-up its exceptions, and the date on which the check results showed its assignment as done. */
export async function loadFollowUpsWithProgress(db: Reader, followUps: readonly ResultFollowUpTable[]) {
  const found: Awaited<ReturnType<typeof loadProgressBatch>> = []
  await inBatches([...followUps], async (some) => {
    found.push(...(await loadProgressBatch(db, some)))
  })
  return found
}

async function loadProgressBatch(db: Reader, followUps: ResultFollowUpTable[]) {
  const ids = pluckIds(followUps)
  const past = await db
    .selectFrom('resultFollowUp')
    .innerJoin('ruleResultPast as ruleResult', (join) => join.on(sameResult))
    .select(['resultFollowUp.id as followUpId', 'outcome', 'nextOn', 'asOf', 'ruleResult.dueOn', 'urgency'])
    .where('resultFollowUp.id', 'in', ids)
    .where(sql<SqlBool>`(assigned_after is null or rule_result.id > assigned_after)`)
    .orderBy('ruleResult.id')
    .execute()
  const stages = Map.groupBy(
    [...past, ...(await selectFollowUpResults(db, ids).execute())],
    ({followUpId}) => followUpId,
  )
  const exceptions = Map.groupBy(await listFollowUpExceptions(db, ids), ({followUpId}) => followUpId)
  return followUps.map((followUp) => ({
    ...followUp,
    settledOn: followUp.assigneeName === null ? null : findAssignmentCompletionDate(stages.get(followUp.id) ?? []),
    exceptions: exceptions.get(followUp.id) ?? [],
  }))
}

const progressByResult = cached(async (db, ids: string[]) => {
  const found = await loadFollowUpsWithProgress(db, await followUpsOfRecords(db, ids))
  return new Map(found.map((followUp) => [formatResultKey(followUp), followUp]))
})

/** Returns a function that gives a result's follow-up with its progress. */
export async function loadFollowUpLookup(db: Reader, rows: readonly ResultKey[]) {
  const found = await progressByResult(
    db,
    rows.map(({subjectId}) => subjectId),
  )
  return (row: ResultKey) => found.get(formatResultKey(row))
}

export const openAssignee = (it: (ResultFollowUpTable & {settledOn: Day | null}) | undefined) =>
  it && !it.settledOn && !it.correctedOn ? it.assigneeName : null

export type FollowUpStatusLookup = Awaited<ReturnType<typeof loadFollowUpStatusLookup>>

/**
 * Returns a function that gives what lists show beside a result: its current assignee, and the end date of any
 * exception.
 */
export async function loadFollowUpStatusLookup(db: Reader, rows: readonly ResultKey[], today: Day) {
  const followUpOf = await loadFollowUpLookup(db, rows)
  return (row: ResultKey & {outcome: string}) => {
    const followUp = followUpOf(row)
    const exception =
      row.outcome === 'breached' ? followUp?.exceptions.find((each) => isExceptionInForce(each, today)) : undefined
    return {assignee: openAssignee(followUp), exceptedUntil: exception?.untilOn ?? null}
  }
}

export const listAssignableAccounts = (db: Reader, today: Day) =>
  db
    .selectFrom('account')
    .select(['id', 'name', 'officialId', 'accessVersion'])
    .where('closedAt', 'is', null)
    .where('id', 'in', selectRoleHolders(db, roles, today))
    .orderBy('name')
    .execute()

const cachedRecords = createObjectCache<readonly Module[], {record: Subject; names: string[]; facts: string[]}[]>(1)

/**
 * Lists the record types that compliance rules check, each with the names of its rule subjects and of the fields
 * (facts) that they expose.
 */
const checkedRecordTypes = (modules: readonly Module[]) =>
  cachedRecords(modules, '', () =>
    [...Map.groupBy(listRuleSubjects(modules), ({record}) => record)].map(([record, subjects]) => ({
      record,
      names: subjects.map(({subject}) => subject.name),
      facts: [...new Set(subjects.flatMap(({subject}) => Object.keys(subject.facts)))],
    })),
  )

const cachedReadable = createObjectCache<Ability, Expression<never> | null>(1)

/**
 * Selects the IDs of the compliance follow-ups that the user may read. The user must be allowed to read a field that
 * the rule checks. That field's name is stored in the follow-up's `fact` column, because the audit trail and file
 * attachments call this without access to the rules.
 */
export const selectReadableFollowUpIds = (db: Reader, ability: Ability) =>
  cachedReadable(ability, '', () => {
    const ids = readableIds(db, ability)
    return ids && (compileSqlCondition(db, ids) as Expression<never>)
  })

function readableIds(db: Reader, ability: Ability) {
  const modules = listEnabledModulesFromAbility(ability)
  const conditions = checkedRecordTypes(modules).flatMap(({record, names, facts}) => {
    const alike = Map.groupBy(facts, createFieldVisibilityKeyLookup(ability, record))
    return [...alike.values()].flatMap((group) => {
      const ids = recordKinds({modules}).get(record)?.readable(db, ability, group[0])
      if (!ids) return []
      const ofFacts = alike.size > 1 ? sql`and result_follow_up.fact in (${sql.join(group)})` : sql``
      return sql<SqlBool>`(result_follow_up.subject in (${sql.join(names)}) ${ofFacts}
        and ${subqueryHasId(ids, sql.ref('resultFollowUp.subjectId'))})`
    })
  })
  for (const {subject, record, duty} of listRuleSubjects(modules)) {
    const readable =
      duty && buildReadableDutyPeriodCondition(db, ability, record, duty, sql.ref('resultFollowUp.subjectId'))
    if (readable) conditions.push(sql<SqlBool>`(result_follow_up.subject = ${subject.name} and ${readable})`)
  }
  const ids = db.selectFrom('resultFollowUp').select('resultFollowUp.id')
  return conditions.length > 0 ? ids.where((where) => where.or(conditions)) : null
}

export function selectReadableExceptionIds(db: Reader, ability: Ability) {
  const followUps = selectReadableFollowUpIds(db, ability)
  return followUps && db.selectFrom('resultException').select('id').where('followUpId', 'in', followUps)
}

/**
 * Builds the SQL condition for the rule exception requests that the user may manage as their own. The user must always
 * be able to read the compliance result. A user whose role is responsible for the record then qualifies. So does the
 * request's author, if they still have a role or are assigned to the result.
 */
export function buildOwnExceptionRequestsCondition(db: Reader, ability: Ability) {
  const readable = selectReadableFollowUpIds(db, ability)
  if (!readable) return null
  const keepers = listRuleSubjects(listEnabledModulesFromAbility(ability)).map(
    ({subject, keeper}) => sql`when ${subject.name} then ${keeper ?? ''}`,
  )
  const answers = canSome(ability, 'edit', followUpSubject) ? sqlTrue : sql`asked.assignee_id = decision.proposed_by`
  return sql<SqlBool>`exists (select 1 from (select result_exception.id, result_exception.unit_id, follow_up_id, assignee_id,
      case subject ${sql.join(keepers, sql` `)} end as keeper
      from result_exception join result_follow_up on result_follow_up.id = follow_up_id) as asked
    where asked.id = decision.subject_id
    and (${visible(ability, 'inherit', followUpSubject, 'asked')} or (${authoredRequestsCondition(ability)} and ${answers}))
    and ${subqueryHasId(readable, sql.ref('asked.followUpId'))})`
}
