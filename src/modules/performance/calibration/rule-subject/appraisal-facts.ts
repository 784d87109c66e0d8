import type {Subject, Term} from '#core/rules'
import {personnelTypeFact} from '#modules/personnel'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'

/** The date of a day and month (`MM-DD`) within a fiscal year; undefined if the year has no such day. */
const dayOfFiscalYear: Term = {
  gives: 'date',
  params: {year: {from: 'fact', type: 'int'}, monthAndDay: {from: 'parameter', type: 'text'}},
  compute({year, monthAndDay}) {
    const from = fiscalYearStart(year as number)
    const to = fiscalYearEnd(year as number)
    return [from, to].map((end) => `${end.slice(0, 4)}-${monthAndDay}` as Day).find((day) => from <= day && day <= to)
  },
}

/** The facts about one official's appraisal in one round. */
export const appraisalFacts: Subject = {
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
