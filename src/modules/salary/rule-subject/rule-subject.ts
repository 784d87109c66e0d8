// The salary facts for the compliance rules. A result is checked once it is in a draft order; before that, the round's
// own page shows any problems.
import {can} from '#core'
import type {Fact, RuleFunctionDefinition, RuleSubject, Subject} from '#core/rules'
import {personnelTypeFact} from '#modules/personnel'
import {subjectsTriggeringSalaryRecheck} from '../amendment/amendment.store.ts'
import {calculateIncrease, type SalaryIncrease} from '../increase.ts'
import {civilServantStaffKind, employeeStaffKind} from '../round/round.ts'
import {wordNotificationDeadline} from '../tasks.ts'
import {findFormToFixSalaryLineBreach, findFormToFixSalaryRoundBreach} from './resolving-forms.store.ts'
import {
  findAffectedLineIds,
  findAffectedRoundIds,
  loadLineRuleRecords,
  loadRoundRuleRecords,
} from './rule-subject.store.ts'

const number = (th: string, en: string): Fact => ({type: 'number', label: {th, en}})
const count = (th: string, en: string): Fact => ({type: 'int', label: {th, en}})
const flag = (th: string, en: string): Fact => ({type: 'flag', label: {th, en}})

const hundredths = (value: unknown) => Math.round(Number(value) * 100)
const fact = {from: 'fact', type: 'number'} as const

/**
 * Defines a calculated value (term) for the compliance rules: one part of a salary increase, such as the raise or the
 * special pay. Rules work in baht and the calculation in satang, so amounts are converted both ways.
 */
const partOfIncrease = (
  part: keyof SalaryIncrease,
  words: RuleFunctionDefinition['words'] & object,
): RuleFunctionDefinition => ({
  gives: 'number',
  params: {base: fact, percent: fact, salary: fact, ceiling: fact, step: {from: 'parameter', type: 'int'}},
  words,
  compute({base, percent, salary, ceiling, step}) {
    const pay = {base: hundredths(base), salary: hundredths(salary), ceiling: hundredths(ceiling)}
    // 2.05 * 100 is just under 205, which would round half a satang down
    return calculateIncrease(pay, Number((Number(percent) * 100).toFixed(6)), hundredths(step))[part] / 100
  },
})

const terms = {
  raisedBy: partOfIncrease('raised', {
    th: '{{base}}คูณ{{percent}} ปัดขึ้นเป็น {{step}} บาท โดย{{salary}}รวมแล้วไม่เกิน{{ceiling}}',
    en: 'the {{base}} times the {{percent}}, up to {{step}} baht, as far as the {{salary}} stays within the {{ceiling}}',
  }),
  specialPayBy: partOfIncrease('specialPay', {
    th: 'ส่วนของ{{base}}คูณ{{percent}} ที่รวมกับ{{salary}}แล้วเกิน{{ceiling}} โดยไม่ปัดเป็น {{step}} บาท',
    en: 'what the {{base}} times the {{percent}} takes the {{salary}} over the {{ceiling}}, not rounded to {{step}} baht',
  }),
}

const effectiveOn: Fact = {type: 'date', plan: true, absent: null, label: {th: 'วันที่เลื่อน', en: 'day of the increase'}}
const percent = number('ร้อยละที่ได้เลื่อน', 'percentage')
const raised = number('จำนวนเงินที่ได้เลื่อน', 'increase')

const payRise: Subject = {
  name: 'pay-rise',
  label: {th: 'การเลื่อนเงินเดือนรายบุคคล', en: 'salary increase of one official'},
  facts: {
    effectiveOn,
    personnelType: personnelTypeFact,
    percent,
    score: number('คะแนนผลการประเมิน', 'score'),
    monthsServed: number('จำนวนเดือนที่ปฏิบัติราชการ', 'months at work'),
    leaveDays: number('วันลาที่นับ', 'days of leave that count'),
    unexcusedAbsenceDays: number('วันขาดราชการ', 'days absent without cause'),
    penaltyAboveProbation: {...flag('ถูกลงโทษหนักกว่าภาคทัณฑ์', 'a penalty above a reprimand'), disciplinary: true},
    base: number('ฐานในการคำนวณ', 'base'),
    salaryBefore: number('เงินเดือนเดิม', 'salary before'),
    ceiling: number('เงินเดือนขั้นสูง', 'ceiling'),
    raised,
    specialPay: number('ค่าตอบแทนพิเศษ', 'special pay'),
    salaryAfter: number('เงินเดือนใหม่', 'salary after'),
    baseInTable: number('ฐานตามตาราง', 'base in the table'),
    ceilingInTable: number('ขั้นสูงตามตาราง', 'ceiling in the table'),
    leaveTimes: count('จำนวนครั้งที่ลา', 'times of leave'),
    lateTimes: count('จำนวนครั้งที่มาสาย', 'times late'),
    leaveTimesLimit: count('จำนวนครั้งที่ลาได้', 'limit of times of leave'),
    lateTimesLimit: count('จำนวนครั้งที่มาสายได้', 'limit of times late'),
    limitsWrittenOn: {type: 'date', label: {th: 'วันที่กำหนดจำนวนครั้งเป็นหนังสือ', en: 'day the limits were written'}},
    halfYearStartsOn: {type: 'date', plan: true, label: {th: 'วันเริ่มครึ่งปี', en: 'first day of the half-year'}},
    monthsSuspended: {
      ...number('จำนวนเดือนที่ถูกพักราชการหรือออกจากราชการ', 'months suspended or out of service'),
      disciplinary: true,
    },
    criminalSentence: {...flag('ต้องคำพิพากษาถึงที่สุดในคดีอาญา', 'a final criminal sentence'), disciplinary: true},
    retires: {type: 'flag', absent: false, label: {th: 'เกษียณอายุเมื่อสิ้นครึ่งปี', en: 'retires at its end'}},
  },
  terms,
}

const payRiseRound: Subject = {
  name: 'pay-rise-round',
  label: {th: 'รอบการเลื่อนเงินเดือน', en: 'round of salary increases'},
  facts: {
    effectiveOn,
    personnelType: personnelTypeFact,
    budgetPercentUsed: number('ร้อยละของเงินเดือนรวมที่ใช้เลื่อน', 'percentage of the payroll used'),
    orderedOn: {type: 'date', label: {th: 'วันที่ออกคำสั่ง', en: 'day of the order'}},
    resultsPublishedOn: {
      type: 'date',
      label: {th: 'วันที่ประกาศร้อยละและรายชื่อ', en: 'day percentages and names were published'},
    },
    lettersUnsent: {...count('จำนวนหนังสือแจ้งผลที่ยังไม่ได้ส่ง', 'letters not sent'), ofEntries: true},
    lastLetterSentOn: {
      type: 'date',
      absent: null,
      ofOccurrence: true,
      label: {th: 'วันที่ส่งหนังสือแจ้งผลฉบับล่าสุด', en: 'day the latest letter was sent'},
    },
    isLaterOrder: {
      type: 'flag',
      absent: false,
      ofOccurrence: true,
      label: {th: 'เป็นคำสั่งที่ออกหลังคำสั่งแรกของรอบ', en: 'issued after the first order of the round'},
    },
  },
}

const employeeRise: Subject = {
  name: 'employee-rise',
  label: {th: 'การเลื่อนค่าตอบแทนพนักงานราชการ', en: 'increase of a government employee'},
  facts: {
    effectiveOn,
    halfYearsScored: {...count('จำนวนครึ่งปีที่มีผลการประเมิน', 'half-years with a score'), ofEntries: true},
    meanScore: number('คะแนนเฉลี่ย', 'mean score'),
    monthsServed: {type: 'int', absent: 12, label: {th: 'จำนวนเดือนเต็มที่ปฏิบัติงาน', en: 'whole months at work'}},
    percent,
    wageBefore: number('ค่าตอบแทนเดิม', 'wage before'),
    groupMaximum: number('ค่าตอบแทนขั้นสูงของกลุ่มงาน', 'maximum of the group'),
    raised,
    wageAfter: number('ค่าตอบแทนใหม่', 'wage after'),
  },
  terms,
}

const buildLineRuleSubject = (subject: Subject, staffKind: string): RuleSubject => ({
  subject,
  record: 'SalaryLine',
  accumulates: true,
  keeper: 'hr-head',
  facts: (deps, which) => loadLineRuleRecords(deps, staffKind, which),
  mend: findFormToFixSalaryLineBreach,
  mayMend: (ability, record) => can(ability, 'edit', 'SalaryLine', record),
  touchedBy: {
    hears: ['SalaryRound', ...subjectsTriggeringSalaryRecheck],
    ids: (db, events) => findAffectedLineIds(db, staffKind, events),
  },
})

export const ruleSubjects: RuleSubject[] = [
  buildLineRuleSubject(payRise, civilServantStaffKind),
  buildLineRuleSubject(employeeRise, employeeStaffKind),
  {
    subject: payRiseRound,
    record: 'SalaryRound',
    accumulates: true,
    keeper: 'hr-head',
    facts: loadRoundRuleRecords,
    mend: findFormToFixSalaryRoundBreach,
    deadlineTask: wordNotificationDeadline,
    mayMend: (ability, record) => can(ability, 'edit', 'SalaryRound', record),
    touchedBy: {hears: ['SalaryRound', 'AppraisalRound'], ids: findAffectedRoundIds},
  },
]
