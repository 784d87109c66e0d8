import {can} from '#core'
import {type Facts, type RuleFunctionDefinition, type RuleSubject, readFilteredBatch, type Subject} from '#core/rules'
import {readJson} from '#lib'
import {personnelTypeFact} from '#modules/personnel'
import {bangkokDay, type Day, fiscalYearEnd, fiscalYearStart, fullName} from '#thai'
import {findGradeForScore} from '../../appraisal/score.ts'
import {findFormToFixAppraisalBreach} from '../../resolving-forms.store.ts'
import {
  type AppraisalRuleSubjectRow,
  findAffectedAppraisalIds,
  loadAppraisalsForRuleCheck,
} from './appraisal.rule-subject.store.ts'

/** The date of a day and month (`MM-DD`) within a fiscal year; undefined if the year has no such day. */
const dayOfFiscalYear: RuleFunctionDefinition = {
  gives: 'date',
  params: {year: {from: 'fact', type: 'int'}, monthAndDay: {from: 'parameter', type: 'text'}},
  compute({year, monthAndDay}) {
    const from = fiscalYearStart(year as number)
    const to = fiscalYearEnd(year as number)
    return [from, to].map((end) => `${end.slice(0, 4)}-${monthAndDay}` as Day).find((day) => from <= day && day <= to)
  },
}

/** The facts about one official's appraisal in one round. */
const appraisalFacts: Subject = {
  name: 'appraisal',
  label: {th: 'การประเมินผลการปฏิบัติราชการ', en: 'appraisal'},
  facts: {
    personnelType: personnelTypeFact,
    periodStartsOn: {type: 'date', plan: true, label: {th: 'วันเริ่มรอบการประเมิน', en: 'first day of the round'}},
    periodEndsOn: {type: 'date', plan: true, label: {th: 'วันสิ้นสุดรอบการประเมิน', en: 'last day of the round'}},
    fiscalYear: {type: 'int', label: {th: 'ปีงบประมาณ', en: 'fiscal year'}},
    round: {type: 'int', label: {th: 'รอบที่', en: 'round of the year'}},
    resultsWeight: {type: 'number', label: {th: 'น้ำหนักผลสัมฤทธิ์ของงาน (ร้อยละ)', en: 'weight of results (%)'}},
    behaviourWeight: {type: 'number', label: {th: 'น้ำหนักพฤติกรรม (ร้อยละ)', en: 'weight of behaviour (%)'}},
    onProbation: {type: 'flag', label: {th: 'อยู่ระหว่างทดลองปฏิบัติหน้าที่ราชการ', en: 'on probation'}},
    score: {type: 'number', label: {th: 'คะแนนรวม', en: 'total score'}},
    grade: {type: 'text', none: true, label: {th: 'ระดับผลการประเมิน', en: 'level of the result'}},
    gradeFromBands: {
      type: 'text',
      none: true,
      label: {th: 'ระดับตามช่วงคะแนนที่ประกาศ', en: 'level by the announced bands'},
    },
  },
  terms: {dayOfFiscalYear},
}

/** Converts hundredths of a percent to percent, for example 8525 to 85.25. */
const toPercent = (hundredths: number): number => hundredths / 100

/**
 * Builds the rule facts of an appraisal. If a past date `on` is given, an appraisal scored after that date has no
 * score.
 */
export function buildAppraisalRuleFacts(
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
    resultsWeight: toPercent(row.resultsWeight),
    behaviourWeight: toPercent(row.behaviourWeight),
    onProbation: row.onProbation === 1,
    ...(known ? {score: toPercent(score)} : {}),
    grade: known ? grade : null,
    gradeFromBands: known ? findGradeForScore(score, readJson(row.bands)) : null,
  }
}

/** Supplies appraisals to the compliance rule engine. Each record checked is one official's appraisal in one round. */
export const appraisalRuleSubject: RuleSubject = {
  subject: appraisalFacts,
  record: 'AppraisalResult',
  accumulates: true,
  keeper: 'hr-head',
  async facts({db}, which, on = null) {
    const rows = await readFilteredBatch(
      which,
      (some) => loadAppraisalsForRuleCheck(db, some),
      (all) => all.filter(({startsOn}) => on === null || startsOn <= on),
    )
    return rows.map((row) => ({
      id: row.id,
      unitId: row.unitId,
      label: `${fullName(row)} รอบที่ ${row.number}/${row.fiscalYear}`,
      facts: buildAppraisalRuleFacts(row, on),
    }))
  },
  mend: findFormToFixAppraisalBreach,
  mayMend: (ability, record) => can(ability, 'edit', 'Appraisal', record),
  touchedBy: {hears: ['Appraisal', 'AppraisalRound'], ids: findAffectedAppraisalIds},
}
