import {type Ability, cached, canSome, entity, type Reader, translator, visible, withEvents} from '#core'
import {pluckIds} from '#lib'
import {fiscalYearEndSql, unitNameOn} from '#modules/personnel'
import {assessmentPath, assessmentSubject} from '../control.ts'
import {openReportStates} from '../report/report.ts'
import type {AssessmentTable, ControlRowTable} from '../tables.ts'
import type {AssessmentWithPrevious} from './assessment.ts'

const selectWithAgencyName = (db: Reader) =>
  db
    .selectFrom('controlAssessment')
    .innerJoin('unit', 'unit.id', 'controlAssessment.unitId')
    .selectAll('controlAssessment')
    .select(unitNameOn('unit', fiscalYearEndSql('controlAssessment.fiscalYear')).as('agency'))

export const assessments = entity('controlAssessment', {
  subject: assessmentSubject,
  event: 'control.assessment',
  async name(db, ids, lang) {
    const found = await selectWithAgencyName(db).where('controlAssessment.id', 'in', ids).execute()
    return new Map(
      found.map(({id, agency, fiscalYear}) => [id, translator(lang)('control.name.assessment', {agency, fiscalYear})]),
    )
  },
  unlogged: ['reportId', 'signatureId'],
  page: {label: 'control.assessment', messages: 'control', href: assessmentPath},
})

export const controlAssessmentRows = withEvents('controlRow', {
  subject: assessmentSubject,
  of: 'assessmentId',
  event: 'control.assessment',
  known: ['risk'],
  unlogged: ['findingId', 'earlierId'],
})

export const assessmentById = (db: Reader, id: string) =>
  selectWithAgencyName(db).where('controlAssessment.id', '=', id).executeTakeFirst()

export const listReportAssessments = (db: Reader, reportId: string) =>
  selectWithAgencyName(db).where('reportId', '=', reportId).orderBy('controlAssessment.id').execute()

/** Selects assessments with their report's status and due date, latest year first. */
const selectWithReport = (db: Reader) =>
  selectWithAgencyName(db)
    .innerJoin('controlReport', 'controlReport.id', 'controlAssessment.reportId')
    .select(['controlReport.dueOn', 'controlReport.state as reportState'])
    .orderBy('controlAssessment.fiscalYear', 'desc')
    .orderBy('controlAssessment.id')

export const listEditableControlAssessments = (db: Reader, ability: Ability) =>
  selectWithReport(db)
    .where(visible(ability, 'write', assessmentSubject, 'controlAssessment'))
    .execute()

/** Lists the assessments that the user may read, with the numbers of their risks and of their planned improvements. */
export const listVisibleControlAssessments = (db: Reader, ability: Ability) =>
  selectWithReport(db)
    .select(({selectFrom}) => {
      const rows = selectFrom('controlRow').whereRef('controlRow.assessmentId', '=', 'controlAssessment.id')
      return [
        rows.select(({fn}) => fn.count('controlRow.id').as('count')).as('risks'),
        rows.select(({fn}) => fn.count('controlRow.improvement').as('count')).as('improvements'),
      ]
    })
    .where(visible(ability, 'read', assessmentSubject, 'controlAssessment'))
    .execute()

/** Lists the whole office's assessments that are not submitted while their report is still open. */
export const listPendingAssessments = cached((db) =>
  selectWithReport(db)
    .where('controlAssessment.state', '!=', 'submitted')
    .where('controlReport.state', 'in', openReportStates)
    .execute(),
)

const selectRowsOfWithdrawnFindings = (db: Reader) =>
  db
    .selectFrom('controlRow')
    .innerJoin('finding', 'finding.id', 'controlRow.findingId')
    .where('finding.state', '=', 'withdrawn')

/** Lists the IDs of an assessment's rows that were filled from a finding which has since been withdrawn. */
export const listRowIdsOfWithdrawnFindings = async (db: Reader, assessmentId: string) =>
  pluckIds(
    await selectRowsOfWithdrawnFindings(db)
      .select('controlRow.id')
      .where('controlRow.assessmentId', '=', assessmentId)
      .execute(),
  )

/** Lists the whole office's assessments that have a row from a withdrawn finding, while their report is still open. */
export const listAssessmentsWithWithdrawnFindings = cached((db) =>
  selectWithReport(db)
    .where('controlReport.state', 'in', openReportStates)
    .where('controlAssessment.id', 'in', selectRowsOfWithdrawnFindings(db).select('controlRow.assessmentId'))
    .execute(),
)

export const listAssessmentRows = (db: Reader, assessmentId: string) =>
  db.selectFrom('controlRow').selectAll().where('assessmentId', '=', assessmentId).orderBy('id').execute()

export const listAssessmentRowsOfReport = (db: Reader, reportId: string) =>
  db
    .selectFrom('controlRow')
    .selectAll()
    .where('assessmentId', 'in', db.selectFrom('controlAssessment').select('id').where('reportId', '=', reportId))
    .orderBy('assessmentId')
    .orderBy('id')
    .execute()

const findLastSubmitted = (db: Reader, unitId: string, beforeYear: number) =>
  db
    .selectFrom('controlAssessment')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '<', beforeYear)
    .where('state', '=', 'submitted')
    .orderBy('fiscalYear', 'desc')
    .executeTakeFirst()

/**
 * Returns the units that were merged into a unit, directly or in several steps, and have no assessment of their own
 * from the given year on.
 */
async function findMergedUnits(db: Reader, unitId: string, fiscalYear: number): Promise<Set<string>> {
  const called = db.selectFrom('controlAssessment').select('unitId').where('fiscalYear', '>=', fiscalYear)
  const mergers = await db
    .selectFrom('unitState')
    .select(['unitId', 'mergedIntoId'])
    .where('mergedIntoId', 'is not', null)
    .where('supersededAt', 'is', null)
    .where('unitId', 'not in', called)
    .orderBy('unitId')
    .execute()
  const unitIds = new Set([unitId])
  for (const id of unitIds) for (const merger of mergers) if (merger.mergedIntoId === id) unitIds.add(merger.unitId)
  unitIds.delete(unitId)
  return unitIds
}

/**
 * Lists the improvements that this agency inherits from agencies that were merged into it. They were promised in those
 * agencies' last assessments, and no submitted assessment has reported on them yet.
 */
async function findInheritedRows(db: Reader, {unitId, fiscalYear}: AssessmentTable): Promise<ControlRowTable[]> {
  const mergedIds = await findMergedUnits(db, unitId, fiscalYear)
  const last = await Array.fromAsync(mergedIds, (id) => findLastSubmitted(db, id, fiscalYear))
  const assessmentIds = last.flatMap((each) => each?.id ?? [])
  if (assessmentIds.length === 0) return []
  const followedUp = db
    .selectFrom('controlRow as later')
    .innerJoin('controlAssessment', 'controlAssessment.id', 'later.assessmentId')
    .select('later.earlierId')
    .where('later.earlierId', 'is not', null)
    .where('controlAssessment.state', '=', 'submitted')
  return db
    .selectFrom('controlRow')
    .selectAll()
    .where('assessmentId', 'in', assessmentIds)
    .where('improvement', 'is not', null)
    .where('id', 'not in', followedUp)
    .orderBy('id')
    .execute()
}

export async function loadAssessmentWithPrevious(
  db: Reader,
  assessment: AssessmentTable,
): Promise<AssessmentWithPrevious> {
  const earlier = await findLastSubmitted(db, assessment.unitId, assessment.fiscalYear)
  const earlierRows = [
    ...(earlier ? await listAssessmentRows(db, earlier.id) : []),
    ...(await findInheritedRows(db, assessment)),
  ]
  const withdrawnIds = await listRowIdsOfWithdrawnFindings(db, assessment.id)
  return {assessment, rows: await listAssessmentRows(db, assessment.id), earlier, earlierRows, withdrawnIds}
}

/**
 * Lists the open audit findings about the agency or its groups that the user may read, and that no row of the
 * assessment covers yet.
 */
export async function listFindingsMissingFromAssessment(db: Reader, ability: Ability, {id, unitId}: AssessmentTable) {
  if (!canSome(ability, 'read', 'Finding')) return []
  const groups = db.selectFrom('unit').select('id').where('parentId', '=', unitId).where('kind', '=', 'group')
  const taken = db
    .selectFrom('controlRow')
    .select('findingId')
    .where('assessmentId', '=', id)
    .where('findingId', 'is not', null)
  return db
    .selectFrom('finding')
    .select(['id', 'title', 'effect', 'conditionFound', 'recommendation', 'owner', 'dueOn'])
    .where(visible(ability, 'read', 'Finding', 'finding'))
    .where((where) => where.or([where('agencyId', '=', unitId), where('agencyId', 'in', groups)]))
    .where('state', 'in', ['issued', 'responded', 'in-progress'])
    .where('id', 'not in', taken)
    .orderBy('id')
    .execute()
}
