// Appraisals and what belongs to them, written together with their events.
import {entity, type Reader, withEvents} from '#core'
import {formatWeight} from '../decimal.ts'
import {namesOf} from './appraisal.store.ts'
import {appraisalSubject, formPath, grievanceSubject, resultSubject} from './appraisal.ts'

/** Records that are named after the official or the unit they are about. */
export const namedAfter =
  (whom: 'officialId' | 'unitId', table: 'appraisal' | 'appraisalGrievance' | 'unitAssessor') =>
  async (db: Reader, ids: string[]): Promise<Map<string, string>> => {
    const rows = await db.selectFrom(table).select(['id', 'officialId', 'unitId']).where('id', 'in', ids).execute()
    const about = rows.map((row) => row[whom])
    const names = await (whom === 'unitId' ? namesOf(db, [], about) : namesOf(db, about, []))
    return new Map(rows.map((row) => [row.id, names.get(row[whom]) ?? '']))
  }

const event = 'performance.appraisal'
const named = {name: namedAfter('officialId', 'appraisal'), event}
const scores = {resultsScore: formatWeight, behaviourScore: formatWeight}

/** What a form takes from its round and from the register when it is made. */
const made = ['roundId', 'officialId', 'positionTitle', 'positionLevel', 'onProbation'] as const
const weights = ['resultsWeight', 'behaviourWeight'] as const
/** Actions name the superiors themselves. */
const superiors = ['assessorId', 'assessorOffice', 'reviewerId', 'reviewerOffice', 'upperId', 'upperOffice'] as const

/** Lock a form before changing any of its shares. */
export const forms = entity('appraisal', {
  ...named,
  subject: appraisalSubject,
  page: {label: 'appraisal.one', href: formPath},
  as: {acknowledgedOn: 'day'},
  // officials may not read their scores here before they are told
  unlogged: [
    ...made,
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

/** The same rows for what only readers of the result may know. */
export const results = entity('appraisal', {
  ...named,
  subject: resultSubject,
  page: {label: 'appraisal.result', href: formPath},
  say: {...scores, score: formatWeight},
  unlogged: [...made, ...weights, ...superiors, 'state', 'scoredAt'],
})

const ofResult = {subject: resultSubject, of: 'appraisalId', event} as const
const period = ['startsOn', 'endsOn', 'days'] as const
const assessor = ['assessorId', 'assessorOffice', 'assigned'] as const
const scored = ['state', 'scoredAt', 'scoredByName', 'onPaper'] as const

export const shares = withEvents('appraisalShare', {
  ...ofResult,
  own: ['version'],
  say: scores,
  // what officials write of themselves is for their assessor
  unlogged: ['roundId', 'officialId', 'number', ...period, ...assessor, ...scored, 'selfComment', 'selfAssessedAt'],
})

export const reviews = withEvents('appraisalReview', {
  ...ofResult,
  own: ['recordedAt', 'recordedByName'],
  as: {reviewedOn: 'day', step: 'reviewStep'},
  // the event's type and reason
  unlogged: ['agrees', 'onPaper', 'reason'],
})

export const developments = withEvents('appraisalDevelopment', {
  subject: appraisalSubject,
  of: 'appraisalId',
  event,
  own: ['recordedAt', 'recordedByName'],
})

export const grievances = entity('appraisalGrievance', {
  subject: grievanceSubject,
  event: 'performance.appraisal-grievance',
  name: namedAfter('officialId', 'appraisalGrievance'),
  page: {label: 'appraisal.grievance.one'},
  // the form and its official give the record its name
  unlogged: ['appraisalId', 'officialId'],
})
