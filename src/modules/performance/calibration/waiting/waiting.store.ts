// Queries for the appraisals pending at a step, with the people responsible for them.
import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, type Reader, visible} from '#core'
import type {AppraisalState} from '../../appraisal/tables.ts'
import {unagreedIndicatorsCondition} from '../progress/index.ts'
import {
  type AppraisalStep,
  getPendingAppraisalStep,
  paperSignaturePermissions,
  type SignedAppraisalStep,
} from '../step.ts'

const states: Record<AppraisalStep, AppraisalState[]> = {
  agree: ['under-way'],
  score: ['under-way'],
  review: ['scored', 'forwarded'],
  tell: ['reviewed'],
  acknowledge: ['told'],
}

function pendingStepCondition(step: AppraisalStep | null): Expression<SqlBool> {
  if (step === 'agree') return unagreedIndicatorsCondition
  return step === 'score' ? sql<SqlBool>`not ${unagreedIndicatorsCondition}` : sql<SqlBool>`1 = 1`
}

/**
 * The filter for pending appraisals. `units` limits the list to these units, and `after` is the ID of the last
 * appraisal on the previous page.
 */
export type PendingAppraisalsQuery = {
  /** Null stands for all rounds that have appraisals. */
  roundId: string | null
  step: AppraisalStep | null
  units: string[] | null
  after: string | null
  limit: number
}

const selectPendingAppraisals = (
  db: Reader,
  ability: Ability,
  {roundId, step, units, after, limit}: PendingAppraisalsQuery,
) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .innerJoin('appraisalRound as round', 'round.id', 'appraisal.roundId')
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
    .select(['round.staffKind', 'round.fiscalYear', 'round.number', 'round.startsOn'])
    .select(['round.agreedBy', 'round.scoredBy', 'round.reviewedBy', 'round.acknowledgedBy'])
    .select(
      sql<number>`case when appraisal.state = 'under-way' and ${unagreedIndicatorsCondition} then 1 else 0 end`.as(
        'agreeing',
      ),
    )
    .where('round.state', 'in', ['open', 'told'])
    .$if(roundId !== null, (query) => query.where('appraisal.roundId', '=', roundId))
    .where('appraisal.state', 'in', step ? states[step] : Object.values(states).flat())
    .where(pendingStepCondition(step))
    .where(visible(ability, 'follow', 'Appraisal', 'appraisal'))
    .$if(units !== null, (query) => query.where('appraisal.unitId', 'in', units ?? []))
    .$if(after !== null, (query) => query.where('appraisal.id', '>', after ?? ''))
    .orderBy('appraisal.id')
    .limit(sql.lit(limit))
    .execute()

/** Lists unfinished appraisals, each with its step, its round's deadlines and the names or positions of its superiors. */
export const listPendingAppraisals = async (db: Reader, ability: Ability, query: PendingAppraisalsQuery) =>
  (await selectPendingAppraisals(db, ability, query)).flatMap((row) => {
    const step = getPendingAppraisalStep(row.state, Number(row.agreeing) === 1)
    return step ? {...row, step} : []
  })

/** Lists the appraisals pending at a step for which the user may record a paper signature. */
export const listAppraisalsAwaitingSignature = (
  db: Reader,
  ability: Ability,
  {roundId, step, units, after, limit}: PendingAppraisalsQuery & {roundId: string; step: SignedAppraisalStep},
) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .select(['appraisal.id', 'appraisal.version', 'appraisal.positionTitle'])
    .select(['official.title', 'official.firstName', 'official.surname'])
    .where('appraisal.roundId', '=', roundId)
    .where('appraisal.state', 'in', states[step])
    .where(visible(ability, paperSignaturePermissions[step], 'Appraisal', 'appraisal'))
    .$if(units !== null, (query) => query.where('appraisal.unitId', 'in', units ?? []))
    .$if(after !== null, (query) => query.where('appraisal.id', '>', after ?? ''))
    .orderBy('appraisal.id')
    .limit(sql.lit(limit))
    .execute()

export type AppraisalAwaitingSignature = Awaited<ReturnType<typeof listAppraisalsAwaitingSignature>>[number]

export type PendingAppraisalRow = Awaited<ReturnType<typeof listPendingAppraisals>>[number]
