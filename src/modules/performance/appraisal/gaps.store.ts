// Queries for staff development: the competency gaps and development needs in released appraisals, and each official's
// superiors.
import {type Ability, type Reader, visible} from '#core'
import type {Day} from '#thai'
import {appraisalResultSubject} from './appraisal.ts'
import {loadAppraisalHierarchy} from './hierarchy.store.ts'
import {listSuperiorsOnDate} from './superiors.ts'

/**
 * Selects the appraisals whose results have been released to the official. Competency gaps must come only from these,
 * because a gap would give away an unreleased result. Passing null for `ability` skips the permission check, so do that
 * only for counts.
 */
export const selectReleasedAppraisals = (db: Reader, ability: Ability | null) =>
  db
    .selectFrom('appraisal')
    .innerJoin('appraisalRound', 'appraisalRound.id', 'appraisal.roundId')
    .where('appraisal.state', 'in', ['told', 'acknowledged'])
    .$if(ability !== null, (all) => all.where(visible(ability as Ability, 'read', appraisalResultSubject, 'appraisal')))

export async function hasDestroyedRound(db: Reader, fiscalYear: number): Promise<boolean> {
  const rounds = db.selectFrom('appraisalRound').select('id').where('fiscalYear', '=', fiscalYear)
  return (await rounds.where('state', '=', 'destroyed').executeTakeFirst()) !== undefined
}

export type ReleasedAppraisalsQuery = ReturnType<typeof selectReleasedAppraisals>

/**
 * Builds the query for the competencies scored below the level expected of the position, or below `minLevel`. If an
 * official had several appraisers in the round, only the last appraiser's scores are used, because that appraiser may
 * not read the earlier appraisers' scores.
 */
export const selectCompetencyGaps = (forms: ReleasedAppraisalsQuery, minLevel: number) =>
  forms
    .innerJoin('appraisalShare', 'appraisalShare.appraisalId', 'appraisal.id')
    .innerJoin('appraisalItem', 'appraisalItem.shareId', 'appraisalShare.id')
    .where('appraisalItem.kind', '=', 'competency')
    // A total from paper has replaced the levels, which were never told. Nobody acknowledges such a result in Mukda.
    .where((is) => is.or([is('appraisal.state', '=', 'told'), is('appraisal.acknowledgedOn', 'is not', null)]))
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('appraisalShare as next')
            .select('next.id')
            .whereRef('next.appraisalId', '=', 'appraisal.id')
            .whereRef('next.startsOn', '>', 'appraisalShare.startsOn'),
        ),
      ),
    )
    .where((is) =>
      is.or([
        is('appraisalItem.score', '<', minLevel * 100),
        is('appraisalItem.score', '<', is('appraisalItem.expected', '*', 100)),
      ]),
    )

/** Builds the query for the development needs that the official and the appraiser entered on these appraisals. */
export const selectStatedDevelopmentNeeds = (forms: ReleasedAppraisalsQuery) =>
  forms.innerJoin('appraisalDevelopment', 'appraisalDevelopment.appraisalId', 'appraisal.id')

/**
 * Returns a function that lists the IDs of an official's superiors on a date, nearest first. Null stands for the
 * governor.
 */
export async function loadSuperiorsLookup(db: Reader, unitId: string, day: Day) {
  const hierarchy = await loadAppraisalHierarchy(db, unitId, {startsOn: day, endsOn: day})
  return (official: {id: string; unitId: string}): (string | null)[] =>
    listSuperiorsOnDate(hierarchy, official.id, official.unitId, day).map(({officialId}) => officialId)
}
