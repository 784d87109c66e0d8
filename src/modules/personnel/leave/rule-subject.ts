// Defines leave as a subject of compliance rules. Finished leave has stored results only if it breaches a rule, but the
// leave page evaluates the rules for any leave.
import {can} from '#core'
import type {RuleSubject, Subject} from '#core/rules'
import {personnelTypeFact} from '../official/rule-subject/rule-subject.ts'
import {hasAnyLeave, readLeaveToJudge} from './judged-leave.store.ts'
import {leaveLaw} from './law.ts'
import {leaveEventSubjects, leaveTouched} from './leave.store.ts'
import {capacities, leaveKinds, returnGrounds} from './leave.ts'
import {findLeaveForm} from './resolving-forms.ts'

const day = (th: string, en: string) => ({type: 'date', plan: true, label: {th, en}}) as const
const number = (th: string, en: string) => ({type: 'number', label: {th, en}}) as const
const capacityKeys = Object.fromEntries(capacities.map((each) => [each, `leave.signedAs.${each}`]))
const capacity = (th: string, en: string) =>
  ({type: 'text', values: capacities, valueKeys: capacityKeys, label: {th, en}}) as const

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
    fromDay: day('วันเริ่มลา', 'first day of leave'),
    toDay: day('วันสุดท้ายที่ลา', 'last day of leave'),
    askedOn: day('วันที่ยื่นใบลา', 'day of the request'),
    servingSince: day('วันเริ่มปฏิบัติงานติดต่อกัน', 'first day of unbroken service'),
    birthOn: day('วันที่ภริยาคลอดบุตร', 'day of the birth'),
    ceremonyOn: day('วันอุปสมบทหรือวันเดินทางไปประกอบพิธีฮัจย์', 'day of the ordination or departure'),
    leftOn: day('วันออกจากราชการก่อนบรรจุกลับ', 'day of leaving before the return'),
    returnedFrom: {
      type: 'text',
      none: true,
      absent: null,
      values: returnGrounds,
      valueKeys: Object.fromEntries(returnGrounds.map((each) => [each, `leave.returnedFrom.${each}`])),
      label: {th: 'เหตุที่ออกก่อนบรรจุกลับ', en: 'reason for the break in service'},
    },
    days: number('จำนวนวันลาที่นับ', 'days counted'),
    daysInARow: number('จำนวนวันลาติดต่อกัน', 'days in a row'),
    daysInYear: number('วันลาประเภทนี้ในปีงบประมาณ', 'days of this kind in the fiscal year'),
    entitled: number('สิทธิลาพักผ่อนรวมวันสะสม', 'vacation with the days carried over'),
    approvedOn: {type: 'date', absent: null, label: {th: 'วันที่อนุญาต', en: 'day of the approval'}},
    approver: capacity('ผู้มีอำนาจอนุญาต', 'who has to approve'),
    signedAs: capacity('ฐานะของผู้ลงนามอนุญาต', 'capacity of the signer'),
    isYearOfEntry: {type: 'flag', label: {th: 'เป็นปีที่บรรจุ', en: 'in the year of entry'}},
    hasCertificate: {type: 'flag', label: {th: 'มีใบรับรองแพทย์', en: 'has a doctor’s certificate'}},
  },
}

export const leaveRuleSubject: RuleSubject = {
  subject,
  record: 'OfficialLeave',
  async facts(deps, which, on) {
    if (!(await hasAnyLeave(deps.db))) return []
    return readLeaveToJudge(deps.db, which, await leaveLaw(deps, deps.db), on ?? deps.clock.today())
  },
  mend: findLeaveForm,
  mayMend: (ability, {unitId}) => can(ability, 'record', 'OfficialLeave', {unitId}),
  touchedBy: {hears: leaveEventSubjects, ids: leaveTouched},
  keeper: 'hr-head',
}
