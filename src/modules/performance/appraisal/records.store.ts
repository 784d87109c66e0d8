// The entity definitions of appraisals and their related rows, which record an audit trail event with each write.

import {entity, type Reader, withEvents} from '#core'
import {formatWeight} from '../decimal.ts'
import {loadOfficialAndUnitNames} from './appraisal.store.ts'
import {appraisalFormPath, appraisalResultSubject, appraisalSubject, grievanceSubject} from './appraisal.ts'
import {appraisalFormDraftEvents, appraisalResultDraftEvents} from './drafts.store.ts'
import {removeReplacedScoring} from './replaced-scoring.ts'

/** Creates a name loader for a table whose records are named after the official or unit that they concern. */
export const createAppraisalNameLoader =
  (whom: 'officialId' | 'unitId', table: 'appraisal' | 'appraisalGrievance' | 'unitAssessor') =>
  async (db: Reader, ids: string[]): Promise<Map<string, string>> => {
    const rows = await db.selectFrom(table).select(['id', 'officialId', 'unitId']).where('id', 'in', ids).execute()
    const about = rows.map((row) => row[whom])
    const names = await (whom === 'unitId'
      ? loadOfficialAndUnitNames(db, [], about)
      : loadOfficialAndUnitNames(db, about, []))
    return new Map(rows.map((row) => [row.id, names.get(row[whom]) ?? '']))
  }

const event = 'performance.appraisal'
const sharedEntityOptions = {name: createAppraisalNameLoader('officialId', 'appraisal'), event}
const scores = {resultsScore: formatWeight, behaviourScore: formatWeight}

/** The columns that an appraisal copies from its round and from the personnel register when it is created. */
const copiedColumns = ['roundId', 'officialId', 'positionTitle', 'positionLevel', 'onProbation'] as const
const weights = ['resultsWeight', 'behaviourWeight'] as const
/**
 * The columns that identify an appraisal's assessor and reviewers. They are left out of automatic audit logging,
 * because the actions log these people's names instead.
 */
const superiors = ['assessorId', 'assessorOffice', 'reviewerId', 'reviewerOffice', 'upperId', 'upperOffice'] as const

/** The appraisal entity. Lock an appraisal before changing any of its segments. */
export const appraisalForms = entity('appraisal', {
  ...sharedEntityOptions,
  subject: appraisalSubject,
  page: {label: 'appraisal.one', href: appraisalFormPath, draftEvents: appraisalFormDraftEvents},
  as: {acknowledgedOn: 'day'},
  // Scores are not logged here, because the official can read this history before the result is released.
  unlogged: [
    ...copiedColumns,
    ...weights,
    ...superiors,
    'state',
    'resultsScore',
    'behaviourScore',
    'score',
    'grade',
    'scoredAt',
  ],
})

/** A second entity over the appraisal table, whose events are visible only to users who may see the result. */
export const appraisalResultEntity = entity('appraisal', {
  ...sharedEntityOptions,
  subject: appraisalResultSubject,
  page: {
    label: 'appraisal.result',
    href: appraisalFormPath,
    draftEvents: appraisalResultDraftEvents,
    removeDraftValues: removeReplacedScoring,
  },
  say: {...scores, score: formatWeight},
  unlogged: [...copiedColumns, ...weights, ...superiors, 'state', 'scoredAt'],
})

const ofResult = {subject: appraisalResultSubject, of: 'appraisalId', event} as const
const period = ['startsOn', 'endsOn', 'days'] as const
const assessor = ['assessorId', 'assessorOffice', 'assigned', 'assignedAfterLeaving'] as const
const scored = ['state', 'scoredAt', 'scoredByName', 'onPaper'] as const

export const appraisalSegments = withEvents('appraisalShare', {
  ...ofResult,
  own: ['version'],
  say: scores,
  // The self-assessment comment is not logged, because it is meant for the appraiser.
  unlogged: ['roundId', 'officialId', 'number', ...period, ...assessor, ...scored, 'selfComment', 'selfAssessedAt'],
})

export const appraisalReviews = withEvents('appraisalReview', {
  ...ofResult,
  own: ['recordedAt', 'recordedByName'],
  as: {reviewedOn: 'day', step: 'reviewStep'},
  // These columns are already recorded as the event's type and reason.
  unlogged: ['agrees', 'onPaper', 'reason'],
})

export const appraisalDevelopmentNeeds = withEvents('appraisalDevelopment', {
  subject: appraisalSubject,
  of: 'appraisalId',
  event,
  own: ['recordedAt', 'recordedByName'],
})

export const appraisalGrievances = entity('appraisalGrievance', {
  subject: grievanceSubject,
  event: 'performance.appraisal-grievance',
  name: createAppraisalNameLoader('officialId', 'appraisalGrievance'),
  page: {label: 'appraisal.grievance.one'},
  // These IDs are not logged, because the record's name already identifies the official.
  unlogged: ['appraisalId', 'officialId'],
})
