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
import {firstDaysIn, type RecordSource} from '#services/settings'
import {type Day, fullName} from '#thai'
import {dutySubject, keepersOf} from '../duty.ts'
import {breachPath, breachSubject, type DocumentKind, ethicsDocuments, questionPath, questionSubject} from './ethics.ts'

declare module '#core' {
  interface Permissions {
    EthicsQuestion: 'read' | 'answer'
    EthicsBreach: 'read' | 'edit'
  }
}

const ofYear = {subject: dutySubject, of: 'dutyId', event: 'duties.ethics'} as const
export const ethicsYears = withEvents('ethicsYear', {...ofYear, unlogged: ['planRequestId', 'reportRequestId']})
export const plannedActivities = withEvents('ethicsPlannedActivity', {
  ...ofYear,
  as: {kind: 'activityKind', title: 'activity'},
  known: ['title'],
})
export const activities = withEvents('ethicsActivity', {
  ...ofYear,
  as: {kind: 'activityKind', title: 'activity', staff: 'attended'},
  unlogged: ['plannedId'],
  known: ['title'],
})

/**
 * The ethics question entity, readable by the asker and the advisers. The audit trail records only that a question was
 * asked and answered, without any text.
 */
export const questions = entity('ethicsQuestion', {
  subject: questionSubject,
  event: 'duties.advice',
  name: null,
  unlogged: 'all',
  page: {
    label: 'advice.one',
    href: questionPath,
    abilities({allow, forbid, provinces, actor: {accountId}}) {
      allow(['read', 'answer'], questionSubject, {unitId: {$in: provinces(...keepersOf.ethics)}})
      forbid('answer', questionSubject, {withdrawnOn: {$ne: null}})
      if (!accountId) return
      allow('read', questionSubject, {accountId})
      forbid('answer', questionSubject, {accountId})
    },
  },
})

/** The conduct breach entity. Officials can read their own breaches, but can never edit them. */
export const breaches = entity('ethicsBreach', {
  subject: breachSubject,
  event: 'duties.misconduct',
  name: null,
  page: {
    label: 'misconduct.one',
    messages: 'misconduct',
    href: breachPath,
    confidential: true,
    abilities({allow, forbid, provinces, actor: {officialId}}) {
      allow(['read', 'edit'], breachSubject, {unitId: {$in: provinces(...keepersOf.ethics)}})
      allow('read', breachSubject, {unitId: {$in: provinces('governor')}})
      if (!officialId) return
      allow('read', breachSubject, {officialId})
      forbid('edit', breachSubject, {officialId})
    },
  },
})

export const ethicsRecords = {...questions.record, ...breaches.record}

const yearOfDuty = cachedQuery((db, {dutyId}: {dutyId: string}) =>
  db.selectFrom('ethicsYear').selectAll().where('dutyId', '=', dutyId),
)

export const ethicsYearOf = async (db: Reader, dutyId: string) => (await yearOfDuty(db, {dutyId}))[0]

/** Stores the request that approved a document, or null to reopen the document. The caller has locked the year. */
export async function setApprovedRequest(
  tx: Tx,
  dutyId: string,
  kind: DocumentKind,
  requestId: string | null,
  reason?: string,
) {
  const year = await ethicsYearOf(tx.db, dutyId)
  const verb = `${kind}-${requestId ? 'approved' : 'reopened'}`
  if (year)
    await ethicsYears.change(tx, year, {[ethicsDocuments[kind].column]: requestId}, verb, reason ? {reason} : {})
}

/** Returns the reason with which a document was last reopened. Only the audit trail has that reason. */
export async function readReopeningReason(db: Reader, dutyId: string, kind: DocumentKind): Promise<string | undefined> {
  const latest = await db
    .selectFrom('event')
    .leftJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select('body')
    .where((where) => where.and({subject: dutySubject, subjectId: dutyId, type: `${ofYear.event}.${kind}-reopened`}))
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

const heldInYear = cachedQuery((db, {dutyId}: {dutyId: string}) =>
  db.selectFrom('ethicsActivity').selectAll().where('dutyId', '=', dutyId).orderBy('heldOn').orderBy('id'),
)

export const activitiesOf = (db: Reader, dutyId: string) => heldInYear(db, {dutyId})

export const adviceForAll = cached((db: Reader, unitId: string) =>
  db
    .selectFrom('ethicsQuestion')
    .select(['forAll', 'answeredOn'])
    .where('unitId', '=', unitId)
    .where('forAll', 'is not', null)
    .orderBy('answeredOn', 'desc')
    .execute(),
)

const withoutAnswer = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('ethicsQuestion')
    .selectAll()
    .where(rows)
    .where('answeredOn', 'is', null)
    .where('withdrawnOn', 'is', null),
)

export const unanswered = (db: Reader, ability: Ability) =>
  withoutAnswer(db, {rows: visible(ability, 'read', questionSubject, 'ethicsQuestion')})

/**
 * Loads the ethics questions (`asked`) and conduct breaches (`found`) of a period, with only the columns needed for
 * statistics.
 */
export async function casesBetween(db: Reader, unitId: string, from: Day, to: Day) {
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

export const provinceOfOfficial = cachedQuery((db: Reader, {id}: {id: string}) =>
  db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select('unit.provinceId')
    .where('official.id', '=', id),
)

/** Maps each official's ID to their full name and their province's ID (`unitId`). */
export async function officialsNamed(db: Reader, ids: readonly string[]) {
  const rows = await db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'official.title', 'firstName', 'surname', 'unit.provinceId'])
    .where('official.id', 'in', ids.length > 0 ? ids : [''])
    .execute()
  return new Map(rows.map((row) => [row.id, {name: fullName(row), unitId: row.provinceId}]))
}

/**
 * Determines when the ethics records begin: when HR first recorded who is responsible, or at an earlier breach.
 * Activities are ignored, because past activities get entered without that period's breaches. Questions are ignored
 * because HR does not enter them.
 */
export const ethicsRecordSource: RecordSource = {
  setting: 'records.ethics',
  async firstDays(db) {
    const [firstUse] = await firstDaysIn(db.selectFrom('ethicsYear'), 'recordedAt')
    const breaches = await firstDaysIn(db.selectFrom('ethicsBreach').where('retractedOn', 'is', null), 'orderedOn')
    // Dates after the first use are omitted, so that a long gap without breaches does not make the first use look like
    // a backdated entry.
    return firstUse ? [...breaches.filter((day) => day < firstUse), firstUse] : breaches
  },
}
