// The default wording of the Service Link letter, its reminder and its memorandum.
import {freezeShippedWording} from '#services/approvals'
import {buildBodyFromStandardWording} from '#services/documents'

/** The wording keys for a letter that gives an order and for a letter that requests cooperation. */
export const referralWordingKinds = {ordered: 'service-link', asked: 'service-link-asked'}

type Frame = {province: string; asked: boolean; answerTo: string}

const letterText = `
  ด้วยศูนย์ดำรงธรรม{จังหวัด}ได้รับเรื่องที่ {เลขที่เรื่อง} ตามแบบรายงานรับ–ส่งต่อ (Service Link) ดังนี้
  {รายการรับและส่งต่อ}`

const orderingLetter = `${letterText}
  จึงเรียนมาเพื่อตรวจสอบข้อเท็จจริงและดำเนินการตามอำนาจหน้าที่ แล้วรายงานผลให้{ผู้รับรายงานผล}ทราบภายใน {จำนวนวัน} วัน นับแต่วันที่ได้รับหนังสือนี้`

const askingLetter = `${letterText}
  จึงเรียนมาเพื่อโปรดพิจารณา และขอความอนุเคราะห์แจ้งผลให้{ผู้รับรายงานผล}ทราบภายใน {จำนวนวัน} วัน นับแต่วันที่ได้รับหนังสือนี้ จะขอบคุณยิ่ง`

/** The shipped wordings of the letter, as its approval request stores them. */
export const frozenLetterWordings = {
  ...freezeShippedWording({kind: referralWordingKinds.ordered, shipped: orderingLetter}),
  ...freezeShippedWording({kind: referralWordingKinds.asked, shipped: askingLetter}),
}

const answerRecipient = ({asked, answerTo}: Frame) => (asked ? answerTo : 'ผู้ว่าราชการจังหวัด')

type LetterFacts = Record<'reference' | 'received' | 'what' | 'soFar', string> & {
  spot: string | null
  informant: {label: string; value: string}[] | null
  days: number
}

export function buildReferralLetterBody(unitId: string, letter: Frame & LetterFacts) {
  const {province, asked, spot, informant} = letter
  const parts = {
    '1. วันเวลาที่รับเรื่อง': letter.received,
    '2. สถานที่': spot ? `${spot} ${province}` : 'ไม่ระบุ',
    '3. รายละเอียด': letter.what,
    '4. การดำเนินการเบื้องต้น': letter.soFar,
    '5. ผู้แจ้ง': informant?.map(({label, value}) => `${label} ${value}`).join(' ') ?? '-',
  }
  return buildBodyFromStandardWording({
    kind: asked ? referralWordingKinds.asked : referralWordingKinds.ordered,
    unitId,
    shipped: asked ? askingLetter : orderingLetter,
    required: {
      เลขที่เรื่อง: letter.reference,
      รายการรับและส่งต่อ: Object.entries(parts).map(([label, text]) => ({kind: 'labelled' as const, label, text})),
      ผู้รับรายงานผล: answerRecipient(letter),
      จำนวนวัน: String(letter.days),
    },
    optional: {จังหวัด: province},
  })
}

const noAnswerYet = 'บัดนี้ ศูนย์ดำรงธรรม{จังหวัด}ยังไม่ได้รับผลการดำเนินการ จึงยังแจ้งผลให้ผู้ร้องทราบไม่ได้'

const orderingReminder = `
  ตามหนังสือที่อ้างถึง จังหวัดได้ส่งเรื่อง “{เรื่อง}” มาเพื่อดำเนินการ และให้รายงานผลภายในวันที่ {วันครบกำหนด} นั้น
  ${noAnswerYet}
  จึงเรียนมาเพื่อเร่งรัดดำเนินการ แล้วรายงานผลให้{ผู้รับรายงานผล}ทราบโดยด่วน หากยังไม่แล้วเสร็จ ให้รายงานความคืบหน้าพร้อมเหตุผล`

const askingReminder = `
  ตามหนังสือที่อ้างถึง จังหวัดได้ส่งเรื่อง “{เรื่อง}” มาเพื่อโปรดพิจารณา และขอความอนุเคราะห์แจ้งผลภายในวันที่ {วันครบกำหนด} นั้น
  ${noAnswerYet}
  จึงเรียนมาเพื่อโปรดพิจารณา และขอความอนุเคราะห์แจ้งผลหรือความคืบหน้าให้{ผู้รับรายงานผล}ทราบ จะขอบคุณยิ่ง`

export const buildReferralReminderBody = (unitId: string, reminder: Frame & {about: string; due: string}) =>
  buildBodyFromStandardWording({
    kind: reminder.asked ? 'link-reminder-asked' : 'link-reminder',
    unitId,
    shipped: reminder.asked ? askingReminder : orderingReminder,
    required: {วันครบกำหนด: reminder.due, ผู้รับรายงานผล: answerRecipient(reminder)},
    optional: {เรื่อง: reminder.about, จังหวัด: reminder.province},
  })

const requestText = `
  ด้วยศูนย์ดำรงธรรมจังหวัดได้รับเรื่องที่ {เลขที่เรื่อง} และได้จัดทำร่างหนังสือส่งต่อให้หน่วยงานที่เกี่ยวข้องพิจารณาดำเนินการแล้ว
  จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบโปรดลงนามใน{หนังสือที่ขอให้ลงนาม}`

export const buildReferralMemorandumBody = (
  unitId: string,
  {reference, mark, toSign}: Record<'reference' | 'mark' | 'toSign', string>,
) =>
  buildBodyFromStandardWording({
    kind: 'service-link-request',
    unitId,
    shipped: requestText,
    required: {เลขที่เรื่อง: reference, หนังสือที่ขอให้ลงนาม: toSign},
    optional: {รหัสร่าง: mark},
  })
