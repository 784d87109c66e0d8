import {can} from '#core'
import {type Facts, fullBatch, type RuleSubject} from '#core/rules'
import {bangkokDay, type Day, fullName} from '#thai'
import {gradeOf} from '../../appraisal/score.ts'
import {type AppraisalRuleSubjectRow, appraisalsToEvaluate, appraisalsTouched} from './appraisal.rule-subject.store.ts'
import {appraisalFacts} from './appraisal-facts.ts'

/** Hundredths of a percent as a percentage. */
const whole = (hundredths: number): number => hundredths / 100

/** `on`: check a past day, on which forms scored later had no score yet. */
export function factsOfAppraisal(
  row: Omit<AppraisalRuleSubjectRow, 'title' | 'firstName' | 'surname'>,
  on: Day | null,
): Facts {
  const {score, grade, scoredAt} = row
  const known = score !== null && (on === null || (scoredAt !== null && bangkokDay(scoredAt) <= on))
  return {
    personnelType: row.staffKind,
    periodStartsOn: row.startsOn,
    periodEndsOn: row.endsOn,
    fiscalYear: row.fiscalYear,
    round: row.number,
    resultsWeight: whole(row.resultsWeight),
    behaviourWeight: whole(row.behaviourWeight),
    onProbation: row.onProbation === 1,
    ...(known ? {score: whole(score)} : {}),
    grade: known ? grade : null,
    gradeFromBands: known ? gradeOf(score, JSON.parse(row.bands)) : null,
  }
}

/** The appraisal of one official in one round, as the rules check it. */
export const appraisalRuleSubject: RuleSubject = {
  subject: appraisalFacts,
  record: 'AppraisalResult',
  keeper: 'hr-head',
  async facts({db}, which, on = null) {
    const rows = await fullBatch(
      which,
      (some) => appraisalsToEvaluate(db, some),
      (all) => all.filter(({startsOn}) => on === null || startsOn <= on),
    )
    return rows.map((row) => ({
      id: row.id,
      unitId: row.unitId,
      label: `${fullName(row)} รอบที่ ${row.number}/${row.fiscalYear}`,
      facts: factsOfAppraisal(row, on),
    }))
  },
  mend: (id) => `/appraisals/${id}`,
  mayMend: (ability, record) => can(ability, 'edit', 'Appraisal', record),
  touchedBy: {hears: ['Appraisal', 'AppraisalRound'], ids: appraisalsTouched},
}
