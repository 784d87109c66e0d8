// Loads the dates of appraisals and their rounds for the invariants.
import {sql} from 'kysely'
import {type Reader, type RecordedEvent, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {roundSubject} from '../round/round.ts'
import {appraisalResultSubject, appraisalSubject, grievanceSubject} from './appraisal.ts'

/** IDs are ordered by time, so a grievance's ID stands for the moment at which it was recorded. */
const isSuperseded = sql<number>`case when exists (select 1 from event
  where event.subject in (${appraisalSubject}, ${appraisalResultSubject}) and event.subject_id = appraisal_grievance.appraisal_id
  and event.id > appraisal_grievance.id and coalesce(event.type, '') in
  ('performance.appraisal.telling-taken-back', 'performance.appraisal.recorded-from-paper', 'performance.appraisal.withdrawn')
) then 1 else 0 end`

export async function loadAppraisalDates(db: Reader, ids: string[]) {
  const forms = await db
    .selectFrom('appraisal')
    .select(['id', 'toldOn', 'acknowledgedOn'])
    .where('id', 'in', ids)
    .where('toldOn', 'is not', null)
    .execute()
  if (forms.length === 0) return []
  const grievances = await db
    .selectFrom('appraisalGrievance')
    .select(['id', 'appraisalId', 'filedOn', 'decidedOn', isSuperseded.as('isSuperseded')])
    .where('appraisalId', 'in', pluckIds(forms))
    .execute()
  return forms.map((form) => ({...form, grievances: grievances.filter(({appraisalId}) => appraisalId === form.id)}))
}

/** Lists the appraisals whose dates the events of rounds, results and grievances can have changed. */
export async function listAppraisalIdsOfChangedDates(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const idsOf = (subject: string, types = /./) =>
    new Set(events.filter((each) => each.subject === subject && types.test(each.type)).map(({subjectId}) => subjectId))
  const ofRounds = await readInBatches(idsOf(roundSubject, /\.(release|scores)-corrected$/), (ids) =>
    db.selectFrom('appraisal').select('id').where('roundId', 'in', ids).where('toldOn', 'is not', null),
  )
  const ofGrievances = await readInBatches(idsOf(grievanceSubject), (ids) =>
    db.selectFrom('appraisalGrievance').select('appraisalId as id').where('id', 'in', ids),
  )
  return [...pluckIds([...ofRounds, ...ofGrievances]), ...idsOf(appraisalResultSubject, /\.recorded-from-paper$/)]
}

/** Loads rounds with the date of their earliest released result, and the date on which the top ratings were published. */
export const loadRoundDates = (db: Reader, ids: string[]) =>
  db
    .selectFrom('appraisalRound')
    .leftJoin('appraisalHonours', 'appraisalHonours.roundId', 'appraisalRound.id')
    .selectAll('appraisalRound')
    .select(({selectFrom}) => [
      'appraisalHonours.publishedOn',
      selectFrom('appraisal')
        .select(({fn}) => fn.min('appraisal.toldOn').as('day'))
        .whereRef('appraisal.roundId', '=', 'appraisalRound.id')
        .as('firstResultOn'),
    ])
    .where('appraisalRound.id', 'in', ids)
    .execute()
