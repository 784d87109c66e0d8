// The docket steps that record the delivery of the appointment order to the committee's chair and to the accused.
import {text} from '#services/approvals'
import type {Step} from '../docket/dossier.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {facts, longDay, thai, withPost} from '../step/paper.ts'
import {served, servingAsks, servingSummary} from '../step/serving.ts'
import {type At, next, type StepDocument, stepKind} from '../step/step.ts'
import {within} from './members.ts'
import {numberOf} from './numbers.ts'
import {type Sitting, sitting, sittingOf} from './stage.ts'
import {blank, memberLines, orderCited, provinceOf, signing, underOrder} from './wording.ts'

export const chairInformed = stepKind({
  kind: 'chair-informed',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when(now) {
    const committee = sittingOf(now)
    return next(committee?.fit && within(committee, 'chair-informed').length === 0)
  },
  files: 'optional',
  own: ['onDay'],
  earliest: (now) => sitting(now).order.onDay,
  details: () => ({}),
  async paper(at, {onDay}) {
    const {order, members} = sitting(at)
    return {
      form: 'record',
      title: 'บันทึกการรับคำสั่งของประธานกรรมการสอบสวน',
      opening: await underOrder(at, order),
      blocks: [],
      closing: `ข้าพเจ้าได้รับสำเนาคำสั่งพร้อมเอกสารหลักฐานที่เกี่ยวข้องกับเรื่องที่กล่าวหาไว้แล้ว เมื่อวันที่ ${longDay(onDay)}`,
      signers: signing(
        members.filter(({capacity}) => capacity === 'chair'),
        members,
      ),
    }
  },
})

const latestOrder = (committee: Sitting) => within(committee, 'inquiry-ordered', 'members-changed').at(-1) as Step

/** Finds the step in which `order`, or a later order, was served on the accused `who`. */
export const servedSince = (committee: Sitting, who: AccusedTable | null, order = latestOrder(committee)) =>
  within({steps: committee.steps.slice(committee.steps.indexOf(order))}, 'order-served').find(
    ({accusedId}) => accusedId === who?.id,
  )

/**
 * Builds the receipt that the accused signs on receiving the appointment order. The date is left blank, to be filled in
 * by hand.
 */
export async function receiptOf(at: At): Promise<StepDocument> {
  const committee = sitting(at)
  const latest = latestOrder(committee)
  const {province} = await provinceOf(at)
  const changed = latest === committee.order ? '' : ` ต่อมามี${orderCited(province, latest)} เปลี่ยนแปลงกรรมการสอบสวน`
  return {
    form: 'record',
    title: 'ใบรับทราบคำสั่งแต่งตั้งคณะกรรมการสอบสวน',
    opening: `${await underOrder(at, committee.order)}${changed} คณะกรรมการสอบสวนประกอบด้วย`,
    blocks: [
      ...memberLines(committee.members),
      text(
        `ผู้ถูกกล่าวหามีสิทธิคัดค้านกรรมการสอบสวน โดยทำเป็นหนังสือแสดงข้อเท็จจริงที่เป็นเหตุแห่งการคัดค้าน ยื่นต่อผู้สั่งแต่งตั้งภายใน ${await numberOf(at, 'objectDays')} วันนับแต่วันทราบคำสั่งหรือวันทราบเหตุ เมื่อกรรมการผู้นั้น`,
      ),
      text(grounds.map((ground, place) => `(${place + 1}) ${thai(`inquiry.ground.${ground}`)}`).join(' ')),
    ],
    closing: `ข้าพเจ้าได้รับทราบคำสั่งและสิทธิคัดค้านข้างต้น และได้รับสำเนาคำสั่งไว้หนึ่งฉบับแล้ว เมื่อวันที่ ${blank}`,
    signers: [
      [`(${at.who?.name})`, 'ผู้ถูกกล่าวหา'],
      [`(${blank})`, 'ผู้แจ้ง'],
    ],
  }
}

/** The grounds on which an accused can object to a committee member. */
export const grounds = ['accuser', 'spouse', 'kin', 'quarrel', 'interest', 'saw', 'other'] as const

export const orderServed = stepKind({
  kind: 'order-served',
  area: 'inquiry',
  about: 'accused',
  by: 'edit',
  when(now) {
    const committee = sittingOf(now)
    return next(committee && !servedSince(committee, now.who))
  },
  files: 'optional',
  own: ['onDay', 'files'],
  earliest: (now) => latestOrder(sitting(now)).onDay,
  asks: servingAsks,
  details: (_at, input, refuse) => served('order', input, refuse),
  says: servingSummary,
  async paper(at, {onDay, details}, {witness, posted}) {
    const cited = orderCited((await provinceOf(at)).province, latestOrder(sitting(at)))
    return {
      form: 'record',
      title: 'บันทึกการแจ้งคำสั่งแก่ผู้ถูกกล่าวหา',
      opening: `ได้แจ้ง${cited} พร้อมทั้งตำแหน่งของกรรมการและสิทธิคัดค้านกรรมการสอบสวน ให้ ${at.who && withPost(at.who)} ทราบ ดังนี้`,
      blocks: [
        facts({
          วิธีแจ้ง: thai(`serving.ways.${details.way}`),
          วันที่แจ้งหรือส่ง: longDay(onDay),
          เลขที่ไปรษณีย์: posted,
          วันที่ถือว่าทราบ: longDay(details.knownOn),
        }),
      ],
      closing: 'จึงบันทึกไว้เป็นหลักฐานในสำนวนการสอบสวน',
      signers: [[`(${blank})`, 'ผู้แจ้ง'], ...(witness ? [[`(${witness})`, 'พยาน']] : [])],
    }
  },
})
