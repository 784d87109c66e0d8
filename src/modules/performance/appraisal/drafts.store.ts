// Decides which events of an appraisal are from before it reached a reviewer, or before its official was told the
// result.
import {type SqlBool, sql} from 'kysely'
import {visible} from '#core'
import {buildDraftCondition, precedesRelease, type TrailReader} from '#services/history'
import {roundSubject} from '../round/round.ts'
import {appraisalResultSubject} from './appraisal.ts'

const precedesReview = () =>
  precedesRelease(appraisalResultSubject, ['performance.appraisal.scored', 'performance.appraisal.recorded-from-paper'])

/** Results are told in batches, whose events belong to the round. */
const precedesTelling = () =>
  precedesRelease(
    roundSubject,
    ['results-told', 'scores-recorded', 'screening-recorded'].map((verb) => `performance.appraisal-round.${verb}`),
    'appraisal.roundId',
  )

/** Only a result that was told can be corrected in the personnel file. The round gets an event in the same transaction. */
const isCorrectionInFile = () =>
  sql<SqlBool>`exists (select 1 from event as same
    where same.subject = ${roundSubject} and same.subject_id = appraisal.round_id and same.id > event.id
    and same.at = event.at and coalesce(same.type, '') = 'performance.appraisal-round.scores-corrected')`

const isOwn = ({actor}: TrailReader) => sql<SqlBool>`appraisal.official_id = ${actor.officialId}`
const readsDrafts = ({ability}: TrailReader) => visible(ability, 'inspect', appraisalResultSubject, 'appraisal')

/** The official works on the form with the appraiser from the start. A reviewer receives the form once it is scored. */
export const appraisalFormDraftEvents = (reader: TrailReader) =>
  buildDraftCondition('appraisal', sql`${isOwn(reader)} or ${readsDrafts(reader)}`, precedesReview())

export const appraisalResultDraftEvents = (reader: TrailReader) =>
  buildDraftCondition(
    'appraisal',
    readsDrafts(reader),
    sql`case when ${isOwn(reader)} then ${precedesTelling()} and not ${isCorrectionInFile()}
      else ${precedesReview()} end`,
  )
