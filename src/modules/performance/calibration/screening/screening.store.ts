import {type Ability, lockRow, type Reader, visible, type Writer, withEvents} from '#core'
import {fullName} from '#thai'
import {resultReleasedAppraisalStates} from '../../appraisal/appraisal.abilities.ts'
import {appraisalResultSubject} from '../../appraisal/appraisal.ts'
import {roundSubject} from '../../round/round.ts'
import type {AppraisalOpinionTable, AppraisalScreeningTable} from '../tables.ts'

const ofRound = {subject: roundSubject, of: 'roundId', event: 'performance.appraisal-round'} as const

export const appraisalScreenings = withEvents('appraisalScreening', {...ofRound, unlogged: ['committeeUnitId']})

/**
 * The audit trail options for a screening committee's opinions on appraisals. A record's history does not show the
 * opinion itself, because some users may read the history but not the opinion.
 */
const eventOptions = {
  as: {meetingNumber: 'meeting', answerReason: 'reason', answeredOn: 'day'},
  say: {agrees: (agrees: number) => agrees === 1},
  unlogged: ['roundId', 'appraisalId', 'meetingId', 'heldOn'],
} as const

export const roundScreeningOpinions = withEvents('appraisalOpinion', {...eventOptions, ...ofRound})
export const individualScreeningOpinions = withEvents('appraisalOpinion', {
  ...eventOptions,
  subject: appraisalResultSubject,
  of: 'appraisalId',
  event: 'performance.appraisal',
})

export const findVisibleScreening = (
  db: Reader,
  ability: Ability,
  roundId: string,
): Promise<AppraisalScreeningTable | undefined> =>
  db
    .selectFrom('appraisalScreening')
    .selectAll()
    .where('roundId', '=', roundId)
    .where(visible(ability, 'read', 'AppraisalScreening', 'appraisalScreening'))
    .executeTakeFirst()

export const lockScreening = (db: Writer, roundId: string): Promise<AppraisalScreeningTable | undefined> =>
  lockRow(db, db.selectFrom('appraisalScreening').selectAll().where('roundId', '=', roundId)).executeTakeFirst()

/** The committee's opinions on a round, the latest first, with the names of the officials they concern. */
export const listScreeningOpinions = (db: Reader, roundId: string) =>
  db
    .selectFrom('appraisalOpinion')
    .leftJoin('appraisal', 'appraisal.id', 'appraisalOpinion.appraisalId')
    .leftJoin('official', 'official.id', 'appraisal.officialId')
    .selectAll('appraisalOpinion')
    .select('appraisal.state as appraisalState')
    .select(['official.id as officialId', 'official.title', 'official.firstName', 'official.surname'])
    .where('appraisalOpinion.roundId', '=', roundId)
    .orderBy('appraisalOpinion.id', 'desc')
    .execute()

export type ScreeningOpinionRow = Awaited<ReturnType<typeof listScreeningOpinions>>[number]

/**
 * Lists the screening committee's opinions on a round for one user. If an opinion concerns the user's own unreleased
 * appraisal, its text is hidden because it may state the score. The opinion is still listed, so that an office's only
 * HR officer can finish the round.
 */
export async function listScreeningOpinionsForUser(
  db: Reader,
  roundId: string,
  readerOfficialId: string | null,
): Promise<ScreeningOpinionRow[]> {
  return (await listScreeningOpinions(db, roundId)).map((row) => {
    const isOwn = readerOfficialId !== null && row.officialId === readerOfficialId
    const isReleased = resultReleasedAppraisalStates.some((state) => state === row.appraisalState)
    return isOwn && !isReleased ? {...row, opinion: null, answerReason: null} : row
  })
}

export const lockScreeningOpinion = (
  db: Writer,
  roundId: string,
  id: string,
): Promise<AppraisalOpinionTable | undefined> =>
  lockRow(
    db,
    db.selectFrom('appraisalOpinion').selectAll().where('id', '=', id).where('roundId', '=', roundId),
  ).executeTakeFirst()

/** Whether the committee has given any opinion on a round. */
export async function hasScreeningOpinion(db: Reader, roundId: string): Promise<boolean> {
  const row = await db.selectFrom('appraisalOpinion').select('id').where('roundId', '=', roundId).executeTakeFirst()
  return row !== undefined
}

/**
 * Returns the time at which a round's first appraisal was scored. Returns null if none is scored, or if any was scored
 * on paper.
 */
export async function findFirstScoringTime(db: Reader, roundId: string): Promise<string | null> {
  const row = await db
    .selectFrom('appraisal')
    .select(({fn}) => [
      fn.min('scoredAt').as('first'),
      fn.count('score').as('totals'),
      fn.count('resultsScore').as('inMukda'),
    ])
    .where('roundId', '=', roundId)
    .executeTakeFirst()
  return row && Number(row.totals) === Number(row.inMukda) ? (row.first ?? null) : null
}

/**
 * Counts the reviewed appraisals that cannot be released because of an undecided objection from the screening
 * committee.
 */
export async function countAppraisalsBlockedByObjection(db: Reader, roundId: string): Promise<number> {
  const rows = await db
    .selectFrom('appraisalOpinion')
    .innerJoin('appraisal', 'appraisal.id', 'appraisalOpinion.appraisalId')
    .select('appraisal.id')
    .distinct()
    .where('appraisalOpinion.roundId', '=', roundId)
    .where('appraisal.state', '=', 'reviewed')
    .where('agrees', '=', 0)
    .where('answer', 'is', null)
    .execute()
  return rows.length
}

/**
 * Returns true if the screening committee has an undecided objection to the scores of a whole office or round.
 * Objections to individual appraisals are ignored.
 */
export async function hasUndecidedScoreListObjection(db: Reader, roundId: string): Promise<boolean> {
  const row = await db
    .selectFrom('appraisalOpinion')
    .select('id')
    .where('roundId', '=', roundId)
    .where('appraisalId', 'is', null)
    .where('agrees', '=', 0)
    .where('answer', 'is', null)
    .executeTakeFirst()
  return row !== undefined
}

/** Finds the name of the official whom an appraisal concerns. Returns undefined if the round has no such appraisal. */
export async function findAppraiseeName(db: Reader, roundId: string, id: string): Promise<string | undefined> {
  const row = await db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .select(['official.title', 'official.firstName', 'official.surname'])
    .where('appraisal.id', '=', id)
    .where('appraisal.roundId', '=', roundId)
    .executeTakeFirst()
  return row && fullName(row)
}
