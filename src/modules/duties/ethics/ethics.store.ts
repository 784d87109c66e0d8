import {
  type Ability,
  cached,
  cachedQuery,
  entity,
  type Reader,
  type SqlCondition,
  type Tx,
  visible,
  withEvents,
} from '#core'
import {readJson} from '#lib'
import {listEarliestDates, type RecordKeepingStartSource} from '#services/settings'
import {type Day, fullName} from '#thai'
import {dutySubject, editorRolesByDutyKind} from '../duty.ts'
import {
  conductBreachPath,
  conductBreachSubject,
  type EthicsDocumentKind,
  ethicsDocumentDefinitions,
  ethicsQuestionPath,
  ethicsQuestionSubject,
} from './ethics.ts'

declare module '#core' {
  interface Permissions {
    EthicsQuestion: 'read' | 'answer'
    EthicsBreach: 'read' | 'edit'
  }
}

const yearEventOptions = {subject: dutySubject, of: 'dutyId', event: 'duties.ethics'} as const
export const ethicsYears = withEvents('ethicsYear', {
  ...yearEventOptions,
  unlogged: ['planRequestId', 'reportRequestId'],
})
export const plannedEthicsActivities = withEvents('ethicsPlannedActivity', {
  ...yearEventOptions,
  as: {kind: 'activityKind', title: 'activity'},
  known: ['title'],
})
export const ethicsActivities = withEvents('ethicsActivity', {
  ...yearEventOptions,
  as: {kind: 'activityKind', title: 'activity', staff: 'attended'},
  unlogged: ['plannedId'],
  known: ['title'],
})

/**
 * The ethics question entity, readable by the asker and the advisers. The audit trail records only that a question was
 * asked and answered, without any text.
 */
export const ethicsQuestions = entity('ethicsQuestion', {
  subject: ethicsQuestionSubject,
  event: 'duties.advice',
  name: null,
  unlogged: 'all',
  page: {
    label: 'advice.one',
    href: ethicsQuestionPath,
    abilities({allow, forbid, provinces, actor: {accountId}}) {
      allow(['read', 'answer'], ethicsQuestionSubject, {unitId: {$in: provinces(...editorRolesByDutyKind.ethics)}})
      forbid('answer', ethicsQuestionSubject, {withdrawnOn: {$ne: null}})
      if (!accountId) return
      allow('read', ethicsQuestionSubject, {accountId})
      forbid('answer', ethicsQuestionSubject, {accountId})
    },
  },
})

/** The conduct breach entity. Officials can read their own breaches, but can never edit them. */
export const conductBreaches = entity('ethicsBreach', {
  subject: conductBreachSubject,
  event: 'duties.misconduct',
  name: null,
  page: {
    label: 'misconduct.one',
    messages: 'misconduct',
    href: conductBreachPath,
    confidential: true,
    abilities({allow, forbid, provinces, actor: {officialId}}) {
      allow(['read', 'edit'], conductBreachSubject, {unitId: {$in: provinces(...editorRolesByDutyKind.ethics)}})
      allow('read', conductBreachSubject, {unitId: {$in: provinces('governor')}})
      if (!officialId) return
      allow('read', conductBreachSubject, {officialId})
      forbid('edit', conductBreachSubject, {officialId})
    },
  },
})

export const ethicsRecords = {...ethicsQuestions.record, ...conductBreaches.record}

const ethicsYearQuery = cachedQuery((db, {dutyId}: {dutyId: string}) =>
  db.selectFrom('ethicsYear').selectAll().where('dutyId', '=', dutyId),
)

export const findEthicsYear = async (db: Reader, dutyId: string) => (await ethicsYearQuery(db, {dutyId}))[0]

/** Stores the request that approved a document, or null to reopen the document. The caller has locked the year. */
export async function setEthicsApprovalRequestId(
  tx: Tx,
  dutyId: string,
  kind: EthicsDocumentKind,
  requestId: string | null,
  reason?: string,
) {
  const year = await findEthicsYear(tx.db, dutyId)
  const verb = `${kind}-${requestId ? 'approved' : 'reopened'}`
  if (year)
    await ethicsYears.change(
      tx,
      year,
      {[ethicsDocumentDefinitions[kind].column]: requestId},
      verb,
      reason ? {reason} : {},
    )
}

/** Returns the reason with which a document was last reopened. Only the audit trail has that reason. */
export async function readReopeningReason(
  db: Reader,
  dutyId: string,
  kind: EthicsDocumentKind,
): Promise<string | undefined> {
  const latest = await db
    .selectFrom('event')
    .leftJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select('body')
    .where((where) =>
      where.and({subject: dutySubject, subjectId: dutyId, type: `${yearEventOptions.event}.${kind}-reopened`}),
    )
    .orderBy('event.id', 'desc')
    .limit(1)
    .executeTakeFirst()
  return latest?.body ? readJson<{reason?: string}>(latest.body).reason : undefined
}

export const readPlannedActivities = (db: Reader, dutyId: string) =>
  db
    .selectFrom('ethicsPlannedActivity')
    .selectAll()
    .where('dutyId', '=', dutyId)
    .orderBy('plannedOn')
    .orderBy('id')
    .execute()

const activitiesQuery = cachedQuery((db, {dutyId}: {dutyId: string}) =>
  db.selectFrom('ethicsActivity').selectAll().where('dutyId', '=', dutyId).orderBy('heldOn').orderBy('id'),
)

export const listEthicsActivities = (db: Reader, dutyId: string) => activitiesQuery(db, {dutyId})

export const listPublishedAdvice = cached((db: Reader, unitId: string) =>
  db
    .selectFrom('ethicsQuestion')
    .select(['forAll', 'answeredOn'])
    .where('unitId', '=', unitId)
    .where('forAll', 'is not', null)
    .orderBy('answeredOn', 'desc')
    .execute(),
)

const unansweredQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('ethicsQuestion')
    .selectAll()
    .where(rows)
    .where('answeredOn', 'is', null)
    .where('withdrawnOn', 'is', null),
)

export const listUnansweredEthicsQuestions = (db: Reader, ability: Ability) =>
  unansweredQuery(db, {rows: visible(ability, 'read', ethicsQuestionSubject, 'ethicsQuestion')})

/**
 * Loads the ethics questions (`asked`) and conduct breaches (`found`) of a period, with only the columns needed for
 * statistics.
 */
export async function listEthicsCasesInPeriod(db: Reader, unitId: string, from: Day, to: Day) {
  const query = db.selectFrom('ethicsQuestion').select('answeredOn').where('unitId', '=', unitId)
  const found = db.selectFrom('ethicsBreach').select('measure').where('unitId', '=', unitId)
  return {
    asked: await query
      .where('withdrawnOn', 'is', null)
      .where('askedOn', '>=', from)
      .where('askedOn', '<=', to)
      .execute(),
    found: await found
      .where('orderedOn', '>=', from)
      .where('orderedOn', '<=', to)
      .where('retractedOn', 'is', null)
      .execute(),
  }
}

export const findOfficialProvinceId = cachedQuery((db: Reader, {id}: {id: string}) =>
  db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select('unit.provinceId')
    .where('official.id', '=', id),
)

/** Maps each official's ID to their full name and their province's ID (`unitId`). */
export async function loadOfficialNamesAndProvinces(db: Reader, ids: readonly string[]) {
  const rows = await db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'official.title', 'firstName', 'surname', 'unit.provinceId'])
    .where('official.id', 'in', ids.length > 0 ? ids : [''])
    .execute()
  return new Map(rows.map((row) => [row.id, {name: fullName(row), unitId: row.provinceId}]))
}

/**
 * Determines the date from which Mukda's ethics records can be taken as complete. That is when HR first recorded who is
 * responsible for ethics, or the date of an earlier recorded breach. The dates of ethics activities prove nothing,
 * because HR may enter old activities without the breaches of the same period. Nor do those of ethics questions, which
 * staff submit without involving HR.
 */
export const ethicsRecordsStartDateSource: RecordKeepingStartSource = {
  setting: 'records.ethics',
  async firstDays(db) {
    const [firstUse] = await listEarliestDates(db.selectFrom('ethicsYear'), 'recordedAt')
    const breaches = await listEarliestDates(
      db.selectFrom('ethicsBreach').where('retractedOn', 'is', null),
      'orderedOn',
    )
    // These dates are used to infer when the office began recording ethics work in Mukda. That inference discards a
    // date followed by a long gap as a stray backdated entry. Breaches are rare, so one long after `firstUse` could get
    // `firstUse` discarded. Include only earlier breaches.
    return firstUse ? [...breaches.filter((day) => day < firstUse), firstUse] : breaches
  },
}
