// Defines leave as a subject of compliance rules. Finished leave has stored results only if it breaches a rule or leaves
// a question unanswered, but the leave page evaluates the rules for any leave.
import {can} from '#core'
import type {RuleSubject, Subject} from '#core/rules'
import {personnelTypeFact} from '../official/rule-subject/rule-subject.ts'
import {applyLeaveDelegation} from './delegation.actions.ts'
import {hasAnyLeave, loadLeaveForRuleCheck} from './judged-leave.store.ts'
import {leaveDelegationRules, loadLeaveLaw} from './law.ts'
import {leaveEventSubjects, listLeaveToRecheck, selectLeaveIdsOfOfficials} from './leave.store.ts'
import {leaveKinds, leaveSignerCapacities, vacationWaitingPeriodExemptions} from './leave.ts'
import {findFormToFixLeaveBreach} from './resolving-forms.ts'

const dateFact = (th: string, en: string) => ({type: 'date', plan: true, label: {th, en}}) as const
const numberFact = (th: string, en: string) => ({type: 'number', label: {th, en}}) as const
const capacityKeys = Object.fromEntries(leaveSignerCapacities.map((each) => [each, `leave.signedAs.${each}`]))
const capacityFact = (th: string, en: string) =>
  ({type: 'text', values: leaveSignerCapacities, valueKeys: capacityKeys, label: {th, en}}) as const

const subject: Subject = {
  name: 'leave',
  label: {th: 'การลา', en: 'leave'},
  facts: {
    kind: {
      type: 'text',
      values: leaveKinds,
      valueKeys: Object.fromEntries(leaveKinds.map((kind) => [kind, `leave.kind.${kind}`])),
      label: {th: 'ประเภทการลา', en: 'kind of leave'},
    },
    personnelType: personnelTypeFact,
    fromDay: dateFact('วันเริ่มลา', 'first day of leave'),
    toDay: dateFact('วันสุดท้ายที่ลา', 'last day of leave'),
    askedOn: dateFact('วันที่ยื่นใบลา', 'day of the request'),
    servingSince: dateFact('วันเริ่มปฏิบัติงานติดต่อกัน', 'first day of unbroken service'),
    birthOn: dateFact('วันที่ภริยาคลอดบุตร', 'day of the birth'),
    ceremonyOn: dateFact('วันอุปสมบทหรือวันเดินทางไปประกอบพิธีฮัจย์', 'day of the ordination or departure'),
    leftOn: dateFact('วันออกจากราชการก่อนบรรจุกลับ', 'day of leaving before the return'),
    countedFrom: {
      ...dateFact(
        'วันเริ่มนับการลา เมื่อรวมช่วงก่อนหน้าในคราวที่คู่สมรสไปต่างประเทศคราวเดียวกัน',
        'start of the leave, with earlier periods of the spouse’s same posting abroad',
      ),
      question: {th: 'วันที่คู่สมรสเริ่มไปปฏิบัติงานในต่างประเทศคราวนี้', en: 'the day on which the spouse’s posting abroad began'},
    },
    returnedFromDuty: {
      type: 'flag',
      label: {
        th: 'บรรจุกลับหลังรับราชการทหารหรือไปปฏิบัติงานตามความประสงค์ของทางราชการ',
        en: 'reinstated after military service or a government assignment',
      },
    },
    returnedFrom: {
      type: 'text',
      none: true,
      absent: null,
      values: vacationWaitingPeriodExemptions,
      valueKeys: Object.fromEntries(
        vacationWaitingPeriodExemptions.map((each) => [each, `leave.returnedFrom.${each}`]),
      ),
      label: {th: 'เหตุที่ออกก่อนบรรจุกลับ', en: 'reason for the break in service'},
    },
    days: numberFact('จำนวนวันลาที่นับ', 'days counted'),
    daysInARow: numberFact('จำนวนวันลาติดต่อกัน', 'days in a row'),
    daysInYear: numberFact('วันลาประเภทนี้ในปีงบประมาณ', 'days of this kind in the fiscal year'),
    entitled: numberFact('สิทธิลาพักผ่อนรวมวันสะสม', 'vacation with the days carried over'),
    approvedOn: {type: 'date', absent: null, label: {th: 'วันที่อนุญาต', en: 'day of the approval'}},
    approver: capacityFact('ผู้มีอำนาจอนุญาต', 'who has to approve'),
    signedAs: capacityFact('ฐานะของผู้ลงนามอนุญาต', 'capacity of the signer'),
    isYearOfEntry: {type: 'flag', label: {th: 'เป็นปีที่บรรจุ', en: 'in the year of entry'}},
    hasCertificate: {
      type: 'flag',
      label: {th: 'มีใบรับรองแพทย์', en: 'has a doctor’s certificate'},
      question: {th: 'มีใบรับรองแพทย์หรือไม่', en: 'whether there is a doctor’s certificate'},
    },
  },
}

export const leaveRuleSubject: RuleSubject = {
  subject,
  record: 'OfficialLeave',
  accumulates: true,
  async facts(deps, which, on) {
    if (!(await hasAnyLeave(deps.db))) return []
    return loadLeaveForRuleCheck(deps.db, which, await loadLeaveLaw(deps, deps.db), on ?? deps.clock.today())
  },
  mend: findFormToFixLeaveBreach,
  mayMend: (ability, {unitId}) => can(ability, 'record', 'OfficialLeave', {unitId}),
  touchedBy: {hears: leaveEventSubjects, ids: listLeaveToRecheck},
  staysWithUnit: {selectRecordIds: selectLeaveIdsOfOfficials},
  keeper: 'hr-head',
  delegation: {rules: leaveDelegationRules, apply: applyLeaveDelegation},
}
