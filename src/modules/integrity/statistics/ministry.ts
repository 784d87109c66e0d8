// The cases of a year for the ministry, one row for each accused, in the shape in which DPIS keeps discipline.
import type {WrittenCell} from '#lib/sheets'
import type {StepName} from '../docket/details.ts'
import {ever, stateOf, type Whose} from '../docket/standing.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {thai} from '../step/paper.ts'
import type {DocketOfYear} from './statistics.store.ts'
import {outcomeOf} from './statistics.ts'

const appealResults = {
  upheld: 'ยกอุทธรณ์',
  reduced: 'ลดโทษ',
  increased: 'เพิ่มโทษ',
  quashed: 'ยกเลิกคำสั่งลงโทษ',
  'quashed-procedure': 'เพิกถอนเพราะขั้นตอนไม่ชอบ',
}

const on = (step: {onDay: string} | undefined): WrittenCell => (step ? {date: step.onDay} : null)

function rowOf(docket: DocketOfYear, who: AccusedTable | null): Record<string, WrittenCell | undefined> {
  const whose: Whose = {steps: docket.steps, proposed: [], who}
  const latest = <K extends StepName>(kind: K) => ever(whose, kind).at(-1)
  const facts = latest('fact-finding-ordered')
  const inquiry = latest('inquiry-ordered')
  const resolved = latest('resolved')
  const grounds = latest('grounds-decided')
  const order = latest('penalty-ordered')
  const report = latest('reported-up')
  const answer = latest('superior-answered')
  const appeal = latest('appealed')
  const ruling = latest('appeal-decided')
  const answered = answer && (answer.details.changes ? 'ให้แก้ไขคำสั่ง' : 'รับทราบ')
  return {
    เลขที่เรื่อง: docket.reference,
    วันที่รับเรื่อง: {date: docket.receivedOn},
    เรื่อง: docket.title,
    ลักษณะเรื่อง: thai(`docket.category.${docket.category}`),
    ผู้ถูกกล่าวหา: who?.name,
    ตำแหน่งขณะนั้น: who?.post,
    ประเภทตำแหน่ง: who?.positionType,
    ระดับ: who?.positionLevel,
    หน่วยงาน: who?.agency,
    กรม: who?.department,
    กระทรวง: who?.ministry,
    เลขที่คำสั่งสืบสวน: facts?.letter,
    วันที่สั่งสืบสวน: on(facts),
    ผลการสืบสวน: grounds && thai(`triage.grounds.${grounds.details.grounds}`),
    เลขที่คำสั่งสอบสวน: inquiry?.letter,
    วันที่สั่งสอบสวน: on(inquiry),
    วันที่รายงานการสอบสวน: on(latest('inquiry-reported')),
    'วันที่ส่ง อ.ก.พ.': on(latest('sent-to-committee')),
    'มติ อ.ก.พ.': resolved && [thai(`verdict.by.${resolved.details.by}`), resolved.letter].filter(Boolean).join(' '),
    วันที่มีมติ: on(resolved),
    ฐานความผิด: order?.details.section,
    โทษที่สั่ง: order?.details.penalty,
    เลขที่คำสั่งลงโทษ: order?.letter,
    วันที่สั่งลงโทษ: on(order),
    วันที่รายงาน: on(report),
    'ผลจาก อ.ก.พ.กระทรวง': report?.details.to === 'ministry-subcommittee' ? answered : null,
    'ผลจาก ก.พ.': report?.details.to === 'ocsc' ? answered : null,
    วันที่ได้รับผล: on(answer),
    อุทธรณ์: order && (appeal ? 'อุทธรณ์' : 'ไม่มีบันทึกการอุทธรณ์'),
    วันที่อุทธรณ์: on(appeal),
    ผลอุทธรณ์: ruling && appealResults[ruling.details.outcome],
    ผลการดำเนินการ: thai(`tally.outcome.${outcomeOf(whose)}`),
    สถานะ: thai(`docket.state.${stateOf(whose)}`),
  }
}

const noDocket = {steps: [], category: 'other'} as unknown as DocketOfYear

export function ministrySheet(cases: readonly DocketOfYear[]) {
  const rows = cases.flatMap((docket) =>
    (docket.accused.length > 0 ? docket.accused : [null]).map((who) => rowOf(docket, who)),
  )
  return {
    headings: Object.keys(rowOf(noDocket, null)),
    rows: rows.map((row) => Object.values(row).map((cell) => cell ?? null)),
  }
}
