// The consumers' disputes of the example province.

import type {Deps, Tx} from '#core'
import {takeDisputeStep} from '#modules/damrongtham/consumer/consumer.actions.ts'
import {notices} from '#modules/damrongtham/consumer/consumer.ts'
import type {MatterTable} from '#modules/damrongtham/matter/tables.ts'
import {addDays, type Day} from '#thai'
import type {State} from '#web'

/** Name of the step, days after the matter came, and its form. */
type Scene = [step: string, days: number, form: (on: string) => State['body']]

const invited = (days: number): Scene => [
  'invitation',
  days,
  (plannedOn) => ({plannedOn, beginsAt: '10.00', venue: 'ห้องไกล่เกลี่ย ศูนย์ดำรงธรรมจังหวัด'}),
]
const met = (days: number, result: string): Scene => [
  'record',
  days,
  (heldOn) => ({heldOn, present: 'ผู้บริโภค ผู้จัดการร้าน และนิติกรของศูนย์', result}),
]
const terms = 'ผู้ประกอบธุรกิจคืนเงินให้ผู้บริโภคเต็มจำนวนภายใน 15 วัน\nผู้บริโภคไม่ติดใจเรียกร้องอื่นใดอีก'
const unsettled = [invited(7), met(7, 'again'), invited(14), met(14, 'failed')]
const referred: Scene[] = [
  ...unsettled,
  ['referral', 18, (referredOn) => ({referredOn, opinion: 'เห็นควรให้ผู้ประกอบธุรกิจคืนเงิน'})],
]

const stories: Scene[][] = [
  [invited(7), met(7, 'agreed'), ['agreement', 7, (settledOn) => ({settledOn, terms})]],
  referred,
  [['evidence', 0, (evidenceAskedOn) => ({evidenceAskedOn, evidenceWanted: 'ใบเสร็จรับเงิน\nภาพถ่ายความเสียหาย'})]],
  unsettled,
  [...referred, ['outcome', 30, (decidedOn) => ({decidedOn, decision: 'ผู้ประกอบธุรกิจยินยอมคืนเงินกึ่งหนึ่ง'})]],
  [invited(7), met(7, 'again')],
]

const firms = ['ร้านโขงเจริญพาณิชย์', 'ห้างหุ้นส่วนจำกัดตัวอย่างการค้า', 'บริษัท ริมโขงตัวอย่าง จำกัด']

/** Takes consumers' matters that are `ours` along, each by another story and as far as the days since allow. */
export async function consumerDemo(
  tx: Tx,
  deps: Deps,
  matters: readonly Pick<MatterTable, 'id' | 'title' | 'receivedOn'>[],
) {
  for (const [at, {id, title, receivedOn}] of matters.entries()) {
    await takeDisputeStep(tx, deps, id, 'sheet', {
      firmName: firms[at % firms.length] ?? '',
      goods: title,
      boughtOn: addDays(receivedOn, -20),
      price: String(4500 + 1500 * at),
      paidBy: 'โอนเงิน',
      damage: 'ชำระเงินแล้วแต่ไม่ได้รับตามที่ตกลง และร้านไม่แก้ไข',
      wish: 'ขอเงินคืน',
      evidence: 'หลักฐานการโอนเงิน',
      evidenceComplete: 'yes',
      notices: [...notices],
      mayName: 'yes',
    })
    for (const [step, days, form] of stories[at % stories.length] ?? []) {
      const on: Day = addDays(receivedOn, days)
      if (on > tx.today && step !== 'invitation') break
      await takeDisputeStep(tx, deps, id, step, form(on))
    }
  }
}
