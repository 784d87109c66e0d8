// What told appraisals say that people have to learn, and who stands above them, for their development.
import {type Ability, type Reader, visible} from '#core'
import type {Day} from '#thai'
import {resultSubject} from './appraisal.ts'
import {houseDuring} from './house.store.ts'
import {superiorsOn} from './superiors.ts'

/** Forms whose result is told: before that a gap would give it away. Without an ability all, for counts only. */
export const toldAppraisals = (db: Reader, ability: Ability | null) =>
  db
    .selectFrom('appraisal')
    .innerJoin('appraisalRound', 'appraisalRound.id', 'appraisal.roundId')
    .where('appraisal.state', 'in', ['told', 'acknowledged'])
    .$if(ability !== null, (all) => all.where(visible(ability as Ability, 'read', resultSubject, 'appraisal')))

export async function hasDestroyedRound(db: Reader, fiscalYear: number): Promise<boolean> {
  const rounds = db.selectFrom('appraisalRound').select('id').where('fiscalYear', '=', fiscalYear)
  return (await rounds.where('state', '=', 'destroyed').executeTakeFirst()) !== undefined
}

export type ToldAppraisals = ReturnType<typeof toldAppraisals>

/**
 * The competencies judged below the level expected of the post, or below `least`. Only the last share of a form counts:
 * its assessor is the form's, and may not read what an earlier one wrote.
 */
export const gapsIn = (forms: ToldAppraisals, least: number) =>
  forms
    .innerJoin('appraisalShare', 'appraisalShare.appraisalId', 'appraisal.id')
    .innerJoin('appraisalItem', 'appraisalItem.shareId', 'appraisalShare.id')
    .where('appraisalItem.kind', '=', 'competency')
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
        is('appraisalItem.score', '<', least * 100),
        is('appraisalItem.score', '<', is('appraisalItem.expected', '*', 100)),
      ]),
    )

/** What official and assessor wrote on the form itself. */
export const wishesIn = (forms: ToldAppraisals) =>
  forms.innerJoin('appraisalDevelopment', 'appraisalDevelopment.appraisalId', 'appraisal.id')

/** @returns who stands above an official on a day, the nearest first; null is the governor */
export async function superiorsIn(db: Reader, unitId: string, day: Day) {
  const house = await houseDuring(db, unitId, {startsOn: day, endsOn: day})
  return (official: {id: string; unitId: string}): (string | null)[] =>
    superiorsOn(house, official.id, official.unitId, day).map(({officialId}) => officialId)
}
