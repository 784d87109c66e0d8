import {buildNameLookup, cached, entity, type Reader, readInBatches, rowById, translator} from '#core'
import {reportPath, reportSubject, reviewSubject} from '../control.ts'

export const controlReports = entity('controlReport', {
  subject: reportSubject,
  event: 'control.report',
  name: buildNameLookup('controlReport', ({fiscalYear}) => translator('th')('control.name.report', {fiscalYear})),
  lists: ['formsSent'],
  as: {dueOn: 'agenciesDueOn'},
  unlogged: ['content', 'signatureId'],
  page: {label: 'control.report', messages: 'control', href: reportPath},
})

/**
 * The auditors' review of a control report (ปค.6). Only auditors see its drafts and history, and others see the signed
 * version.
 */
export const controlReviews = entity('controlReview', {
  subject: reviewSubject,
  event: 'control.review',
  name: null,
  unlogged: ['reportId', 'signatureId'],
  page: {label: 'control.review', messages: 'control'},
})

export const reportById = (db: Reader, id: string) => rowById(db, 'controlReport', id)

export const findControlReview = (db: Reader, reportId: string) =>
  db.selectFrom('controlReview').selectAll().where('reportId', '=', reportId).executeTakeFirst()

/** Lists the reports that await a step by the secretary or the auditors. */
export const listUnsentReports = cached((db) =>
  db.selectFrom('controlReport').selectAll().where('state', 'not in', ['proposed', 'sent']).orderBy('id').execute(),
)

/** Finds the reports to which these assessments and reviews belong. */
export async function listReportIdsOfParts(db: Reader, ids: string[]): Promise<string[]> {
  const rows = await Array.fromAsync(['controlAssessment', 'controlReview'] as const, (table) =>
    readInBatches(ids, (batch) => db.selectFrom(table).select('reportId').where('id', 'in', batch)),
  )
  return rows.flat().map(({reportId}) => reportId)
}

/** Loads, by report, the date of its signed review and the date on which the last agency submitted. */
export const loadSignedReviewDates = (db: Reader, reportIds: string[]) =>
  db
    .selectFrom('controlReview as review')
    .innerJoin('controlAssessment as assessment', 'assessment.reportId', 'review.reportId')
    .select(['review.reportId as id', 'review.signedOn as reviewedOn'])
    .select(({fn}) => fn.max('assessment.submittedOn').as('lastSubmittedOn'))
    .where('review.reportId', 'in', reportIds)
    .where('review.state', '=', 'signed')
    .groupBy(['review.reportId', 'review.signedOn'])
    .execute()
