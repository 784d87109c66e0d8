// Queries for the appraisals pending at a step, with the people responsible for them.
import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, type Reader, visible} from '#core'
import type {AppraisalState} from '../../appraisal/tables.ts'
import {agreeing} from '../progress/index.ts'
import {recordedBy, type SignedStep, type Step} from '../step.ts'

const states: Record<Step, AppraisalState[]> = {
  agree: ['under-way'],
  score: ['under-way'],
  review: ['scored', 'forwarded'],
  tell: ['reviewed'],
  acknowledge: ['told'],
}

function waitsAt(step: Step): Expression<SqlBool> {
  if (step === 'agree') return agreeing
  return step === 'score' ? sql<SqlBool>`not ${agreeing}` : sql<SqlBool>`1 = 1`
}

/**
 * The filter for pending appraisals. `units` limits the list to these units, and `after` is the ID of the last
 * appraisal on the previous page.
 */
export type WaitingQuery = {roundId: string; step: Step; units: string[] | null; after: string | null; limit: number}

/** Lists the appraisals pending at a step, each with the names or positions of its superiors. */
export const formsWaitingAt = (db: Reader, ability: Ability, {roundId, step, units, after, limit}: WaitingQuery) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .leftJoin('official as assessor', 'assessor.id', 'appraisal.assessorId')
    .leftJoin('official as reviewer', 'reviewer.id', 'appraisal.reviewerId')
    .leftJoin('official as upper', 'upper.id', 'appraisal.upperId')
    .select(['appraisal.id', 'appraisal.unitId', 'appraisal.state', 'appraisal.positionTitle'])
    .select(['appraisal.officialId', 'appraisal.assessorId', 'appraisal.reviewerId', 'appraisal.upperId'])
    .select(['official.title', 'official.firstName', 'official.surname'])
    .select(['assessor.title as assessorTitle', 'assessor.firstName as assessorFirstName'])
    .select(['assessor.surname as assessorSurname', 'appraisal.assessorOffice'])
    .select(['reviewer.title as reviewerTitle', 'reviewer.firstName as reviewerFirstName'])
    .select(['reviewer.surname as reviewerSurname', 'appraisal.reviewerOffice'])
    .select(['upper.title as upperTitle', 'upper.firstName as upperFirstName'])
    .select(['upper.surname as upperSurname', 'appraisal.upperOffice'])
    .where('appraisal.roundId', '=', roundId)
    .where('appraisal.state', 'in', states[step])
    .where(waitsAt(step))
    .where(visible(ability, 'follow', 'Appraisal', 'appraisal'))
    .$if(units !== null, (query) => query.where('appraisal.unitId', 'in', units ?? []))
    .$if(after !== null, (query) => query.where('appraisal.id', '>', after ?? ''))
    .orderBy('appraisal.id')
    .limit(sql.lit(limit))
    .execute()

/** Lists the appraisals pending at a step for which the user may record a paper signature. */
export const formsToSign = (
  db: Reader,
  ability: Ability,
  {roundId, step, units, after, limit}: WaitingQuery & {step: SignedStep},
) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .select(['appraisal.id', 'appraisal.version', 'appraisal.positionTitle'])
    .select(['official.title', 'official.firstName', 'official.surname'])
    .where('appraisal.roundId', '=', roundId)
    .where('appraisal.state', 'in', states[step])
    .where(visible(ability, recordedBy[step], 'Appraisal', 'appraisal'))
    .$if(units !== null, (query) => query.where('appraisal.unitId', 'in', units ?? []))
    .$if(after !== null, (query) => query.where('appraisal.id', '>', after ?? ''))
    .orderBy('appraisal.id')
    .limit(sql.lit(limit))
    .execute()

export type FormToSign = Awaited<ReturnType<typeof formsToSign>>[number]

export type WaitingRow = Awaited<ReturnType<typeof formsWaitingAt>>[number]
