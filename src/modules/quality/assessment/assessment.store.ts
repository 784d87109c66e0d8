import {
  type Ability,
  buildNameLookup,
  cachedQuery,
  entity,
  type Reader,
  type RecordBatchSelector,
  readBatch,
  rowById,
  type SqlCondition,
  visible,
} from '#core'
import {formatFiscalYear} from '#thai'
import {assessmentPath, assessmentSubject, selfAssessmentKind} from './assessment.ts'
import type {QualityAssessmentTable} from './tables.ts'

/** The audit trail subject and event prefix for an assessment and its child rows. */
export const assessmentEventOptions = {subject: assessmentSubject, event: 'quality.assessment'} as const

export const assessments = entity('qualityAssessment', {
  ...assessmentEventOptions,
  // Viewing an assessment's change history requires the `inspect` permission. This hides it from external assessors,
  // who see only their own notes in the audit trail.
  historyReadBy: 'inspect',
  name: buildNameLookup('qualityAssessment', ({fiscalYear}, lang) => formatFiscalYear(fiscalYear, lang)),
  page: {
    label: 'quality.record.assessment',
    messages: 'assessment',
    table: 'quality_assessment',
    href: assessmentPath,
    confidential: true,
    // Attachments need only the `read` permission. The assessors of a later assessment can thus open this assessment's
    // scanned report, although they may not see its change history.
    filesReadable: (db, ability) =>
      db
        .selectFrom('qualityAssessment')
        .select('qualityAssessment.id')
        .where(visible(ability, 'read', assessmentSubject, 'qualityAssessment')),
    // These events are too frequent to show on the assessment's own page.
    routine: ['quality.assessment.scored', 'quality.assessment.step-changed'],
  },
  as: {sentLetter: 'letter'},
  // Columns left out of audit events. `state` follows from the event type, and `document` would copy the entire report.
  // `conclusion` is never given a value, only cleared.
  unlogged: ['kind', 'onPaper', 'state', 'document', 'conclusion'],
})

const visibleAssessmentsQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db.selectFrom('qualityAssessment').selectAll().where(rows).orderBy('fiscalYear', 'desc').orderBy('id', 'desc'),
)

/** Lists the assessments that the user may read, latest year first. */
export const visibleAssessments = (db: Reader, ability: Ability): Promise<QualityAssessmentTable[]> =>
  visibleAssessmentsQuery(db, {rows: visible(ability, 'read', assessmentSubject, 'qualityAssessment')})

/** Loads an assessment without a permission check, for building its report. */
export const assessmentById = (db: Reader, id: string): Promise<QualityAssessmentTable | undefined> =>
  rowById(db, 'qualityAssessment', id)

const assessmentsOfUnit = cachedQuery((db: Reader, {unitId}: {unitId: string}) =>
  db
    .selectFrom('qualityAssessment')
    .selectAll()
    .where('unitId', '=', unitId)
    .orderBy('fiscalYear', 'desc')
    .orderBy('id', 'desc'),
)

/** Lists all assessments of an audit unit without a permission check, latest year first. */
export const listUnitAssessments = (db: Reader, unitId: string): Promise<QualityAssessmentTable[]> =>
  assessmentsOfUnit(db, {unitId})

/** Finds the audit unit's latest completed self-assessment that used the given edition of the audit standards. */
export const latestSelfAssessment = (
  db: Reader,
  unitId: string,
  edition: string,
): Promise<QualityAssessmentTable | undefined> =>
  db
    .selectFrom('qualityAssessment')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('kind', '=', selfAssessmentKind)
    .where('edition', '=', edition)
    .where('completedOn', 'is not', null)
    .orderBy('fiscalYear', 'desc')
    .limit(1)
    .executeTakeFirst()

const answeringCountQuery = cachedQuery((db: Reader, {unitIds}: {unitIds: readonly string[]}) =>
  db
    .selectFrom('qualityAssessment')
    .select(['id', 'kind', 'fiscalYear'])
    .where('unitId', 'in', unitIds)
    .where('state', '=', 'answering')
    .orderBy('id'),
)

/** Lists the external assessments whose draft results await a response from one of these audit units. */
export const listAssessmentDraftsAwaitingResponse = async (db: Reader, unitIds: readonly string[]) =>
  unitIds.length === 0 ? [] : answeringCountQuery(db, {unitIds})

const awaitingHeadQuery = cachedQuery((db: Reader, {unitIds}: {unitIds: readonly string[]}) => {
  const unscored = db.selectFrom('practiceScore').select('assessmentId').where('score', 'is', null)
  return db
    .selectFrom('qualityAssessment')
    .select(['id', 'state', 'kind', 'fiscalYear'])
    .where('unitId', 'in', unitIds)
    .where((is) =>
      is.or([
        is.and({kind: selfAssessmentKind, state: 'scoring'}).and('id', 'not in', unscored),
        is('state', '=', 'concluded'),
      ]),
    )
    .orderBy('state', 'desc')
})

/**
 * Lists the assessments that await the heads of these units: fully scored self-assessments to conclude, and concluded
 * assessments to report.
 */
export const listAssessmentsAwaitingChiefAuditor = async (
  db: Reader,
  unitIds: readonly string[],
): Promise<Pick<QualityAssessmentTable, 'id' | 'state' | 'kind' | 'fiscalYear'>[]> =>
  unitIds.length === 0 ? [] : awaitingHeadQuery(db, {unitIds})

/** The assessed unit of each assessment, by the assessment's id. */
export async function loadUnitIdByAssessmentId(db: Reader, ids: readonly string[]): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const rows = await db
    .selectFrom('qualityAssessment')
    .select(['id', 'unitId'])
    .where('id', 'in', [...ids])
    .execute()
  return new Map(rows.map(({id, unitId}) => [id, unitId]))
}

/** Lists, for each of these assessments, the completed external assessments of its unit that precede it. */
export const readPreviousAssessments = async (db: Reader, ids: readonly string[]) =>
  ids.length === 0
    ? []
    : db
        .selectFrom('qualityAssessment as later')
        .innerJoin('qualityAssessment as earlier', 'earlier.unitId', 'later.unitId')
        .select(['later.id as laterId', 'earlier.id'])
        .where('later.id', 'in', ids)
        .where('earlier.kind', '<>', selfAssessmentKind)
        .where('earlier.completedOn', 'is not', null)
        .whereRef('earlier.fiscalYear', '<', 'later.fiscalYear')
        .execute()

/** Loads a batch of external assessments for the compliance rules. */
export async function loadExternalAssessmentBatch(
  db: Reader,
  which: RecordBatchSelector,
): Promise<QualityAssessmentTable[]> {
  if ('ids' in which && which.ids.length === 0) return []
  return readBatch(db.selectFrom('qualityAssessment').selectAll().where('kind', '<>', selfAssessmentKind), 'id', which)
}

/**
 * For each assessment, the number of standards all of whose practices have a score or were marked as not applicable.
 */
export async function countRatedStandards(db: Reader, assessmentIds: readonly string[]): Promise<Map<string, number>> {
  if (assessmentIds.length === 0) return new Map()
  const rows = await db
    .selectFrom('practiceScore')
    .select(({fn}) => ['assessmentId', 'standard', fn.countAll().as('practices'), fn.count('score').as('scored')])
    .where('assessmentId', 'in', assessmentIds)
    .groupBy(['assessmentId', 'standard'])
    .execute()
  const rated = rows.filter(({practices, scored}) => Number(practices) === Number(scored))
  const found = Map.groupBy(rated, ({assessmentId}) => assessmentId)
  return new Map([...found].map(([id, standards]) => [id, standards.length]))
}
