// The docket steps that record the delivery of the appointment order to the committee's chair and to the accused.
import {textBlock} from '#services/approvals'
import type {DocketStep} from '../docket/dossier.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {
  buildStepLabelledValuesBlock,
  formatDocketDocumentDate,
  formatNamePositionAndAgency,
  thai,
} from '../step/paper.ts'
import {appendDeemedServiceDate, buildDocumentDeliveryQuestions, buildDocumentServiceDetails} from '../step/serving.ts'
import {type DocketStepContext, defineStepKind, markStepAsRequiredIf, type StepDocument} from '../step/step.ts'
import {filterStepsByKind} from './members.ts'
import {loadDisciplineParameter} from './numbers.ts'
import {findActiveInquiryCommittee, type InquiryCommittee, requireInquiryCommittee} from './stage.ts'
import {
  buildInquiryOrderPreamble,
  buildMemberListBlocks,
  buildMemberSignatures,
  dottedBlank,
  formatInquiryOrderCitation,
  loadProvinceNameAndGovernorTitle,
} from './wording.ts'

export const inquiryChairNotifiedStep = defineStepKind({
  kind: 'chair-informed',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when(now) {
    const committee = findActiveInquiryCommittee(now)
    return markStepAsRequiredIf(committee?.fit && filterStepsByKind(committee, 'chair-informed').length === 0)
  },
  files: 'optional',
  own: ['onDay'],
  earliest: (now) => requireInquiryCommittee(now).order.onDay,
  details: () => ({}),
  async paper(at, {onDay}) {
    const {order, members} = requireInquiryCommittee(at)
    return {
      form: 'record',
      title: 'บันทึกการรับคำสั่งของประธานกรรมการสอบสวน',
      opening: await buildInquiryOrderPreamble(at, order),
      blocks: [],
      closing: `ข้าพเจ้าได้รับสำเนาคำสั่งพร้อมเอกสารหลักฐานที่เกี่ยวข้องกับเรื่องที่กล่าวหาไว้แล้ว เมื่อวันที่ ${formatDocketDocumentDate(onDay)}`,
      signers: buildMemberSignatures(
        members.filter(({capacity}) => capacity === 'chair'),
        members,
      ),
    }
  },
})

const latestOrder = (committee: InquiryCommittee) =>
  filterStepsByKind(committee, 'inquiry-ordered', 'members-changed').at(-1) as DocketStep

/**
 * Finds the docket step in which the accused `who` was served with the order that appoints the inquiry committee. Only
 * steps recorded since `order` are searched.
 */
export const findOrderServedStep = (
  committee: InquiryCommittee,
  who: AccusedTable | null,
  order = latestOrder(committee),
) =>
  filterStepsByKind({steps: committee.steps.slice(committee.steps.indexOf(order))}, 'order-served').find(
    ({accusedId}) => accusedId === who?.id,
  )

/**
 * Builds the receipt that the accused signs on receiving the appointment order. The date is left blank, to be filled in
 * by hand.
 */
export async function buildInquiryOrderReceipt(at: DocketStepContext): Promise<StepDocument> {
  const committee = requireInquiryCommittee(at)
  const latest = latestOrder(committee)
  const {province} = await loadProvinceNameAndGovernorTitle(at)
  const changed =
    latest === committee.order ? '' : ` ต่อมามี${formatInquiryOrderCitation(province, latest)} เปลี่ยนแปลงกรรมการสอบสวน`
  return {
    form: 'record',
    title: 'ใบรับทราบคำสั่งแต่งตั้งคณะกรรมการสอบสวน',
    opening: `${await buildInquiryOrderPreamble(at, committee.order)}${changed} คณะกรรมการสอบสวนประกอบด้วย`,
    blocks: [
      ...buildMemberListBlocks(committee.members),
      textBlock(
        `ผู้ถูกกล่าวหามีสิทธิคัดค้านกรรมการสอบสวน โดยทำเป็นหนังสือแสดงข้อเท็จจริงที่เป็นเหตุแห่งการคัดค้าน ยื่นต่อผู้สั่งแต่งตั้งภายใน ${await loadDisciplineParameter(at, 'objectDays')} วันนับแต่วันทราบคำสั่งหรือวันทราบเหตุ เมื่อกรรมการผู้นั้น`,
      ),
      textBlock(
        objectionGrounds.map((ground, place) => `(${place + 1}) ${thai(`inquiry.ground.${ground}`)}`).join(' '),
      ),
    ],
    closing: `ข้าพเจ้าได้รับทราบคำสั่งและสิทธิคัดค้านข้างต้น และได้รับสำเนาคำสั่งไว้หนึ่งฉบับแล้ว เมื่อวันที่ ${dottedBlank}`,
    signers: [
      [`(${at.who?.name})`, 'ผู้ถูกกล่าวหา'],
      [`(${dottedBlank})`, 'ผู้แจ้ง'],
    ],
  }
}

/** The grounds on which an accused can object to a committee member. */
export const objectionGrounds = ['accuser', 'spouse', 'kin', 'quarrel', 'interest', 'saw', 'other'] as const

export const orderServedStep = defineStepKind({
  kind: 'order-served',
  area: 'inquiry',
  about: 'accused',
  by: 'edit',
  when(now) {
    const committee = findActiveInquiryCommittee(now)
    return markStepAsRequiredIf(committee && !findOrderServedStep(committee, now.who))
  },
  files: 'optional',
  own: ['onDay', 'files'],
  earliest: (now) => latestOrder(requireInquiryCommittee(now)).onDay,
  asks: buildDocumentDeliveryQuestions,
  details: (_at, input, refuse) => buildDocumentServiceDetails('order', input, refuse),
  says: appendDeemedServiceDate,
  async paper(at, {onDay, details}, {witness, posted}) {
    const cited = formatInquiryOrderCitation(
      (await loadProvinceNameAndGovernorTitle(at)).province,
      latestOrder(requireInquiryCommittee(at)),
    )
    return {
      form: 'record',
      title: 'บันทึกการแจ้งคำสั่งแก่ผู้ถูกกล่าวหา',
      opening: `ได้แจ้ง${cited} พร้อมทั้งตำแหน่งของกรรมการและสิทธิคัดค้านกรรมการสอบสวน ให้ ${at.who && formatNamePositionAndAgency(at.who)} ทราบ ดังนี้`,
      blocks: [
        buildStepLabelledValuesBlock({
          วิธีแจ้ง: thai(`serving.ways.${details.way}`),
          วันที่แจ้งหรือส่ง: formatDocketDocumentDate(onDay),
          เลขที่ไปรษณีย์: posted,
          วันที่ถือว่าทราบ: formatDocketDocumentDate(details.knownOn),
        }),
      ],
      closing: 'จึงบันทึกไว้เป็นหลักฐานในสำนวนการสอบสวน',
      signers: [[`(${dottedBlank})`, 'ผู้แจ้ง'], ...(witness ? [[`(${witness})`, 'พยาน']] : [])],
    }
  },
})
