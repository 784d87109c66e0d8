// Lists the test cases of released compliance rules whose expected outcome has since been changed on purpose. Do not
// list a case that fails only because a rule's input field was renamed: the old field name must keep working.

type Correction = {rule: string; reason: string; cases: [name: string, difference: string][]}

export const changedReleasedRuleOutcomes: Correction[] = [
  {
    rule: 'civil-service/inquiry-time',
    reason: 'The report of a delay is due on day 180, and a later report does not undo the breach.',
    cases: [
      ['ขยายสองครั้ง วันที่ 180 ยังไม่ได้รายงาน', 'dueOn 2027-10-03 → 2027-08-04'],
      ['ขยายสองครั้ง วันที่ 181 รายงานแล้ว', 'outcome due → breached'],
    ],
  },
  {
    rule: 'civil-service/probation-evaluated',
    reason:
      'An extension needs an evaluation of its own, and does not postpone the two evaluations of the first six months.',
    cases: [
      ['ขยายเวลาแล้ว วันครบ 9 เดือนยังอยู่ในกำหนด', 'outcome due → breached, dueOn 2027-02-01 → 2026-11-01'],
      ['ครบสองครั้งแล้ว แม้ไม่ทราบว่าขยายเวลาหรือไม่', 'outcome met → undecided'],
      ['ยังประเมินไม่ครบและไม่ทราบว่าขยายเวลาหรือไม่', 'outcome undecided → breached'],
    ],
  },
  {
    rule: 'comptroller-general/accepted-risk-taken-up',
    reason: 'A report after the deadline stays late.',
    cases: [['รายงานช้า ถือว่าแก้ไขแล้ว', 'outcome met → breached']],
  },
  {
    rule: 'comptroller-general/obstruction-reported',
    reason: 'A report after the deadline stays late.',
    cases: [['รายงานช้า ถือว่าแก้ไขแล้ว', 'outcome met → breached']],
  },
  {
    rule: 'comptroller-general/annual-report-made',
    reason: 'The annual report is owed for every year, including a year without an approved plan.',
    cases: [['แผนยังไม่อนุมัติ', 'outcome not-applicable → breached']],
  },
  {
    rule: 'comptroller-general/risk-plan-yearly',
    reason: 'No source demands the plan by the first day of the year. The deadline is a setting, 90 days by default.',
    cases: [
      ['วันเริ่มปียังอนุมัติทัน', 'dueOn 2026-10-01 → 2026-12-30'],
      ['อนุมัติช้าหนึ่งวัน', 'outcome breached → met'],
      ['เริ่มปีแล้วยังไม่มีแผน', 'outcome breached → due'],
    ],
  },
  {
    rule: 'comptroller-general/risk-plan-yearly',
    reason: 'The report is due on 30 September. The former deadline, 1 October, belongs to the next fiscal year.',
    cases: [
      ['รายงานในวันสุดท้าย', 'outcome met → breached'],
      ['วันสุดท้ายของการรายงาน', 'outcome due → breached'],
      ['อนุมัติในวันที่ 90', 'dueOn 2027-10-01 → 2027-09-30'],
      ['อนุมัติในวันเริ่มปี', 'dueOn 2027-10-01 → 2027-09-30'],
    ],
  },
  {
    rule: 'interior/monthly-report-sent',
    reason:
      'Formats 3 and 4 disagree about identical input. The input was complete in format 3, whose answer is restored.',
    cases: [['ไม่มีบันทึกว่าดำเนินการหรือไม่', 'outcome undecided → breached']],
  },
  {
    rule: 'prime-minister/electronic-meeting-controls',
    reason:
      'The decree excludes only a meeting held to carry out a procurement, and not one that has an item about it.',
    cases: [['มีเรื่องจัดซื้อจัดจ้าง', 'outcome breached → met']],
  },
  {
    rule: 'prime-minister/gift-reported',
    reason: 'The 30 days from receipt apply only to the report. The return of the gift follows the superior’s order.',
    cases: [
      ['วันที่ 31 ยังไม่ส่งคืน', 'outcome breached → due'],
      ['ส่งคืนในวันที่ 31', 'outcome breached → met'],
    ],
  },
  {
    rule: 'prime-minister/gift-reported',
    reason: 'The office’s own deadline for the order had passed, and a later return does not undo that.',
    cases: [['รายงานวันที่ 2 ส่งคืนวันที่ 34 ก่อนมีคำสั่ง', 'outcome met → breached']],
  },
  {
    rule: 'prime-minister/ordination-leave',
    reason: 'The 60 days of notice count to the ordination, so the first day of leave alone does not prove a breach.',
    cases: [['59 วัน', 'outcome breached → undecided']],
  },
  {
    rule: 'public-sector-development/agreement-complete',
    reason: 'No text names a deadline for signing, and offices sign during October. The default is now 31 October.',
    cases: [
      ['ยังไม่ลงนามในวันถัดมา', 'outcome breached → due'],
      ['ลงนามหลังวันเริ่มปีงบประมาณหนึ่งวัน ช้าไป', 'outcome breached → met'],
      ['ลงนามในวันเริ่มปีงบประมาณ ยังทันกำหนด', 'dueOn 2026-10-01 → 2026-10-31'],
    ],
  },
]
