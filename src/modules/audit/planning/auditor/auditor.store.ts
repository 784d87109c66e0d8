import {
  type Ability,
  awaitAll,
  cachedQuery,
  can,
  type Reader,
  type RecordBatchSelector,
  readBatch,
  readInBatches,
  visible,
  withEvents,
} from '#core'
import {pluckIds} from '#lib'
import {leftServiceStatus, listUnitStaff, loadFormerOfficialNames, withNamesOnDate} from '#modules/personnel'
import {type Day, fullName} from '#thai'
import type {
  AuditorAcknowledgementTable,
  AuditorDutyTable,
  AuditorTrainingTable,
  IndependenceConfirmationTable,
} from '../../tables.ts'

const auditorEventOptions = {subject: 'Auditor', of: 'officialId', event: 'audit.auditor'} as const
const recorded = ['recordedAt', 'recordedByName'] as const

export const auditorDuties = withEvents('auditorDuty', {
  ...auditorEventOptions,
  as: {kind: 'dutyKind'},
  known: ['what'],
})
/** The auditors' training records. Their events log hours instead of the stored minutes. */
export const auditorTrainings = withEvents('auditorTraining', {
  ...auditorEventOptions,
  own: recorded,
  unlogged: ['minutes'],
})
export const ethicsAcknowledgements = withEvents('auditorAcknowledgement', {
  ...auditorEventOptions,
  own: recorded,
  as: {acknowledgedOn: 'day'},
})
export const independenceConfirmations = withEvents('independenceConfirmation', {
  subject: 'AuditUnit',
  of: 'unitId',
  event: 'audit.unit',
  own: recorded,
  as: {confirmedOn: 'day'},
})

/**
 * Builds a query for serving officials who are posted to an internal audit unit. The posting makes someone an auditor,
 * not the role of their account.
 */
export const selectCurrentAuditors = (db: Reader) =>
  db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    // Given only the kind of the joined unit, the embedded database would read every official.
    .where('official.unitId', 'in', db.selectFrom('unit').select('id').where('kind', '=', 'audit-unit'))
    .where('official.status', '<>', leftServiceStatus)

/** Builds a subquery for the IDs of posted auditors who have not reached their retirement date. */
export const selectUnretiredAuditorIds = (db: Reader, today: Day) =>
  selectCurrentAuditors(db)
    .select('official.id')
    .where((eb) => eb.or([eb('official.retiresOn', 'is', null), eb('official.retiresOn', '>', today)]))

const columns = [
  'official.id',
  'official.title',
  'official.firstName',
  'official.surname',
  'official.positionTitle',
  'official.positionType',
  'official.positionLevel',
  'official.unitId',
  'unit.name as unitName',
] as const

export type AuditorRow = Awaited<ReturnType<typeof visibleAuditors>>[number]

/** Lists the auditors that the user may read, ordered by name. */
export const visibleAuditors = (db: Reader, ability: Ability) =>
  selectCurrentAuditors(db)
    .select(columns)
    .where(visible(ability, 'read', 'Auditor', 'official'))
    .orderBy('official.sortKey')
    .orderBy('official.id')
    .execute()

/** Lists those who served in an audit unit in a past period, with their names at its end, ordered by name. */
export async function listAuditorsInPeriod(
  db: Reader,
  ability: Ability,
  unitId: string,
  {fromDay, toDay}: {fromDay: Day; toDay: Day},
): Promise<AuditorRow[]> {
  const staff = await listUnitStaff(db, [unitId], {from: fromDay, to: toDay})
  const rows = await db
    .selectFrom('official')
    .innerJoin('unit', (join) => join.on('unit.id', '=', unitId))
    .select(columns)
    .where('official.id', 'in', ['', ...pluckIds(staff.filter((row) => can(ability, 'read', 'Auditor', row)))])
    .orderBy('official.sortKey')
    .orderBy('official.id')
    .execute()
  return (await withNamesOnDate(db, rows, toDay, ({id}) => id)).map((row) => ({...row, unitId}))
}

export const visibleAuditor = (db: Reader, ability: Ability, id: string): Promise<AuditorRow | undefined> =>
  selectCurrentAuditors(db)
    .select(columns)
    .where('official.id', '=', id)
    .where(visible(ability, 'read', 'Auditor', 'official'))
    .executeTakeFirst()

/**
 * Builds a subquery for the IDs of auditors that the user may read. Former auditors are included, so that their past
 * compliance results stay visible.
 */
export function visibleAuditorIds(db: Reader, ability: Ability) {
  const postings = db
    .selectFrom('officialPosting')
    .innerJoin('unit', 'unit.id', 'officialPosting.unitId')
    .select(['officialPosting.officialId as id', 'officialPosting.unitId'])
    .where('unit.kind', '=', 'audit-unit')
    .where('officialPosting.supersededAt', 'is', null)
  return db
    .selectFrom(postings.as('auditor'))
    .select('auditor.id')
    .where(visible(ability, 'read', 'Auditor', 'auditor'))
}

/** Loads a batch of current auditors for a compliance check, either by ID or as the next page after an ID. */
export async function loadAuditorBatch(db: Reader, which: RecordBatchSelector): Promise<AuditorRow[]> {
  if ('ids' in which)
    return readInBatches(which.ids, (ids) => selectCurrentAuditors(db).select(columns).where('official.id', 'in', ids))
  return readBatch(selectCurrentAuditors(db).select(columns), 'official.id', which)
}

/**
 * Loads a batch of auditors for a compliance check as of `day`: the officials who were then posted to the units that
 * are audit units today.
 */
export async function loadAuditorBatchAsOf(db: Reader, which: RecordBatchSelector, day: Day) {
  const units = await listOpenAuditUnits(db, day)
  const unitIds = units.map(({id}) => id)
  const posted = await listUnitStaff(db, unitIds, day)
  if ('ids' in which) return posted.filter(({id}) => which.ids.includes(id))
  return posted.filter(({id}) => which.after === null || id > which.after).slice(0, which.limit)
}

/** Lists everybody who is or was posted to an audit unit, in order of id. */
export function listCurrentAndFormerAuditors(db: Reader) {
  const units = db.selectFrom('unit').select('id').where('kind', '=', 'audit-unit')
  const posted = db
    .selectFrom('officialPosting')
    .select('officialId')
    .where('unitId', 'in', units)
    .where('supersededAt', 'is', null)
    .union(db.selectFrom('official').select('id as officialId').where('unitId', 'in', units))
  return db
    .selectFrom(posted.as('posted'))
    .innerJoin('official', 'official.id', 'posted.officialId')
    .select(['id', 'title', 'firstName', 'surname', 'enteredOn', 'createdAt'])
    .orderBy('id')
    .execute()
}

/**
 * Lists an auditor's acknowledgements of the code of ethics. Returns one row of nulls for a current auditor who has
 * made none, and no rows for a former auditor.
 */
export const listAuditorAcknowledgements = (db: Reader, id: string) =>
  selectCurrentAuditors(db)
    .leftJoin('auditorAcknowledgement as act', 'act.officialId', 'official.id')
    .select(['act.id', 'act.acknowledgedOn as day', 'act.fiscalYear as forYear'])
    .where('official.id', '=', id)
    .execute()

/**
 * Lists an auditor's trainings, latest first. An auditor without any has one row of nulls, and a former auditor has no
 * row.
 */
export const listAuditorTrainings = (db: Reader, id: string) =>
  selectCurrentAuditors(db)
    .leftJoin('auditorTraining as act', 'act.officialId', 'official.id')
    .select(['act.id', 'act.heldOn as day', 'act.fiscalYear as forYear'])
    .where('official.id', '=', id)
    .orderBy('act.heldOn', 'desc')
    .execute()

/** Lists the duties that an auditor has besides auditing. Returns an empty list for a former auditor. */
export const listAuditorDuties = (db: Reader, id: string): Promise<AuditorDutyTable[]> =>
  selectCurrentAuditors(db)
    .innerJoin('auditorDuty as duty', 'duty.officialId', 'official.id')
    .selectAll('duty')
    .where('official.id', '=', id)
    .orderBy('duty.fromDay')
    .execute()

export const listIndependenceConfirmationDates = (db: Reader, unitId: string) =>
  db
    .selectFrom('independenceConfirmation')
    .select(['id', 'confirmedOn as day', 'fiscalYear as forYear'])
    .where('unitId', '=', unitId)
    .execute()

export type AuditUnit = {
  id: string
  unitId: string
  provinceId: string
  name: string
  /** The name of the unit that the audit unit reports to. */
  aboveName: string | null
  aboveKind: string | null
  confirmedOn: Day | null
}

const openUnits = cachedQuery((db: Reader, {day}: {day: Day | undefined}) =>
  db
    .selectFrom('unit')
    .leftJoin('unit as above', 'above.id', 'unit.reportsToId')
    .select(['unit.id', 'unit.provinceId', 'unit.name', 'above.name as aboveName', 'above.kind as aboveKind'])
    .select((select) =>
      select
        .selectFrom('independenceConfirmation')
        .select(({fn}) => fn.max('confirmedOn').as('confirmedOn'))
        .whereRef('independenceConfirmation.unitId', '=', 'unit.id')
        .$if(day !== undefined, (query) => query.where('confirmedOn', '<=', day ?? ''))
        .as('confirmedOn'),
    )
    .where('unit.kind', '=', 'audit-unit')
    .where('unit.closedOn', 'is', null)
    .orderBy('unit.id'),
)

/**
 * Lists the open internal audit units, of which a province has one. If `day` is given, `confirmedOn` is the last
 * confirmation of independence up to that date.
 */
export const listOpenAuditUnits = async (db: Reader, day: Day | null = null): Promise<AuditUnit[]> =>
  (await openUnits(db, {day: day ?? undefined})).map((row) => ({...row, unitId: row.id}))

/**
 * Loads the other duties, trainings and ethics acknowledgements of these auditors, with a constant number of queries.
 */
export async function loadAuditorRecords(db: Reader, ids: string[]): Promise<AuditorRecords> {
  if (ids.length === 0) return {duties: [], trainings: [], acknowledgements: []}
  return awaitAll({
    duties: db.selectFrom('auditorDuty').selectAll().where('officialId', 'in', ids).orderBy('fromDay').execute(),
    trainings: db
      .selectFrom('auditorTraining')
      .selectAll()
      .where('officialId', 'in', ids)
      .orderBy('heldOn', 'desc')
      .execute(),
    acknowledgements: db
      .selectFrom('auditorAcknowledgement')
      .selectAll()
      .where('officialId', 'in', ids)
      .orderBy('acknowledgedOn', 'desc')
      .orderBy('id', 'desc')
      .execute(),
  })
}

export type AuditorRecords = {
  duties: AuditorDutyTable[]
  trainings: AuditorTrainingTable[]
  acknowledgements: AuditorAcknowledgementTable[]
}

export const listIndependenceConfirmations = (db: Reader, unitId: string): Promise<IndependenceConfirmationTable[]> =>
  db
    .selectFrom('independenceConfirmation')
    .selectAll()
    .where('unitId', '=', unitId)
    .orderBy('confirmedOn', 'desc')
    .orderBy('id', 'desc')
    .execute()

/** Builds a subquery for the IDs of the audit units that the user may read. */
export const visibleAuditUnitIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom(
      db
        .selectFrom('unit')
        .select(['unit.id', 'unit.id as unitId'])
        .where('unit.kind', '=', 'audit-unit')
        .as('auditUnit'),
    )
    .select('auditUnit.id')
    .where(visible(ability, 'read', 'AuditUnit', 'auditUnit'))

export async function loadAuditUnitNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db.selectFrom('unit').select(['id', 'name']).where('id', 'in', ids).execute()
  return new Map(rows.map(({id, name}) => [id, name]))
}

export async function loadAuditorNames(db: Reader, ids: string[], on?: Day | null): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('official')
    .select(['id', 'title', 'firstName', 'surname'])
    .where('id', 'in', ids)
    .execute()
  const former = on ? await loadFormerOfficialNames(db, ids, on) : null
  return new Map(rows.map((row) => [row.id, former?.get(row.id) ?? fullName(row)]))
}
