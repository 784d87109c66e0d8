// The default wording of each type of order: reason, legal authority, operative sentence and effective date.
import {buildBodyFromStandardWording, createRestrictedAmountMarker} from '#services/documents'
import {addDays, addMonths, type Day, formatDay} from '#thai'
import {salaryOrderWordingKey} from '../increase/increase.ts'
import {formatOrderNumber, type orderActions} from '../order.ts'
import type {OrderTable} from '../tables.ts'
import {
  buildOrderSentenceValues,
  buildPrintedAnnexRow,
  describeCancelledPeople,
  type PrintedOrderPerson,
} from './paper.people.ts'
import {dottedLinePlaceholder, joinOrderPhrases} from './paper.text.ts'

/**
 * The operative sentence for each order action. `{การดำเนินการ}` is the placeholder for a verb that depends on the
 * entries, such as ย้าย (reassign) or โอน (transfer).
 */
const commands: Readonly<Record<string, string>> = {
  instate: 'ให้บรรจุ{บุคคล} {การดำเนินการ} และแต่งตั้งให้ดำรงตำแหน่ง{รายละเอียด} {การทดลองปฏิบัติราชการ}',
  hire: 'ให้จ้าง{บุคคล} {การดำเนินการ} ในตำแหน่ง{รายละเอียด}',
  relocate: 'ให้ย้าย{บุคคล} ไปแต่งตั้งให้ดำรงตำแหน่ง{รายละเอียด}',
  transfer: 'ให้โอน{บุคคล} ไปแต่งตั้งให้ดำรงตำแหน่ง{รายละเอียด}',
  'move-out': 'ให้{บุคคล} พ้นจากตำแหน่งและอัตราเงินเดือนเดิม เพื่อ{การดำเนินการ}ไปรับราชการ{รายละเอียด}',
  'move-in': 'ให้{การดำเนินการ}{บุคคล} มาแต่งตั้งให้ดำรงตำแหน่ง{รายละเอียด}',
  promote: 'ให้เลื่อน{บุคคล} ขึ้นแต่งตั้งให้ดำรงตำแหน่ง{รายละเอียด}',
  'probation-passed': 'ให้{บุคคล} ซึ่งผ่านการทดลองปฏิบัติหน้าที่ราชการแล้ว รับราชการต่อไป{รายละเอียด}',
  'probation-failed': 'ให้{บุคคล} ออกจากราชการ เพราะมีผลการประเมินการทดลองปฏิบัติหน้าที่ราชการต่ำกว่ามาตรฐานที่กำหนด{รายละเอียด}',
  second: 'ให้{บุคคล} ไปช่วยราชการ{รายละเอียด}',
  salary: 'ให้{การดำเนินการ}{บุคคล}{รายละเอียด}',
  resign: 'อนุญาตให้{บุคคล} ลาออกจากราชการ{รายละเอียด}',
  retire: 'ให้{บุคคล} พ้นจากราชการเพราะเกษียณอายุ{รายละเอียด}',
  'end-contract': 'ให้สัญญาจ้างของ{บุคคล} สิ้นสุดลง{รายละเอียด}',
  renew: 'ให้ต่อสัญญาจ้าง{บุคคล}{รายละเอียด}',
  'act-in': 'ให้{บุคคล} รักษาการในตำแหน่ง{รายละเอียด}',
  'act-for': 'แต่งตั้งให้{บุคคล} รักษาราชการแทน{รายละเอียด}',
  delegate: 'มอบอำนาจให้{บุคคล} ปฏิบัติราชการแทน{รายละเอียด}',
} satisfies Record<(typeof orderActions)[number] | 'hire', string>

const longDay = (day: Day): string => formatDay(day, 'th', 'long')

/**
 * Formats the reason for a personnel order as one paragraph. It adds the formal opening word ด้วย ('whereas'), unless
 * the text already starts with a customary opening.
 */
export function formatOrderPreamble({preamble}: OrderTable): string {
  const text = (preamble ?? '').replace(/\s+/g, ' ').trim()
  return text === '' || /^(ด้วย|ตาม|เพื่อ|เนื่อง|สืบเนื่อง|โดยที่|อนุสนธิ)/.test(text) ? text : `ด้วย${text}`
}

/**
 * Formats the legal authority that an order cites, adding the standard opening phrase if the writer has not typed it.
 */
export function formatCitedAuthority({cites}: OrderTable): string {
  const cited = (cites ?? '').replace(/\s+/g, ' ').replace(/^(อาศัยอำนาจ)?ตาม ?/, '')
  return cited && `อาศัยอำนาจตาม${/^(มาตรา|ข้อ ?[\d๐-๙])/.test(cited) ? 'ความใน' : ''}${cited}`
}

function periodText({kind, effectiveOn}: OrderTable, people: PrintedOrderPerson[]): string {
  const from = `ตั้งแต่วันที่ ${longDay(effectiveOn)}`
  const ends = new Set(people.map(({line}) => line.untilOn))
  if (ends.size > 1) return `${from} โดยมีระยะเวลาตามบัญชีรายละเอียดแนบท้าย`
  const [until] = kind === 'special-pay' ? [addDays(addMonths(effectiveOn, 6), -1)] : ends
  return `${from} ${until ? `ถึงวันที่ ${longDay(until)}` : 'เป็นต้นไป'}`
}

const citation = (order: OrderTable): string =>
  joinOrderPhrases(
    `คำสั่ง${order.issuer} ที่ ${formatOrderNumber(order)}`,
    order.orderedOn && `ลงวันที่ ${longDay(order.orderedOn)}`,
    `เรื่อง ${order.subject}`,
  )

/**
 * The data printed in an order. `original` is the order that it corrects or cancels, and `roundResult` is the result
 * text of a salary round's order, and `roundFacts` are the amounts and dates in its annex.
 */
export type PrintedOrderContent = {
  people: PrintedOrderPerson[]
  original: OrderTable | undefined
  /** The people in the order that this one cancels. */
  cancelled?: PrintedOrderPerson[] | undefined
  roundResult: string | null
  roundFacts: string[]
  privateAmounts: string[]
}

/**
 * Chooses the template for the sentence that states what an order commands, and the key of that wording variant. A
 * correction's sentence replaces the whole earlier order. A salary amendment's sentence replaces only the results of
 * the people whom it lists.
 */
function commandOf(
  order: OrderTable,
  {people, original, roundResult}: PrintedOrderContent,
): {variant: string; command: string} {
  const {kind} = order
  if (kind === 'cancel') return {variant: kind, command: 'ให้ยกเลิก{คำสั่งเดิม}'}
  if (roundResult === null) {
    const action = people[0]?.isHired ? 'hire' : (original?.kind ?? kind)
    const command = commands[action] ?? '{บุคคล}{รายละเอียด}'
    return original
      ? {
          variant: `correct-${action}`,
          command: `แก้ไข{คำสั่งเดิม} โดยให้ยกเลิกความในคำสั่งดังกล่าว และให้ใช้ความต่อไปนี้แทน\n${command}`,
        }
      : {variant: action, command}
  }
  return original
    ? {
        variant: salaryOrderWordingKey(order),
        command: 'แก้ไข{คำสั่งเดิม}\nเฉพาะรายที่มีชื่อในคำสั่งนี้ {ผลการพิจารณา} นอกนั้นให้เป็นไปตามคำสั่งเดิมทุกประการ',
      }
    : {variant: salaryOrderWordingKey(order), command: '{ผลการพิจารณา}'}
}

const remedy = 'หากไม่เห็นด้วยกับคำสั่งนี้ ผู้ถูกสั่งมีสิทธิอุทธรณ์หรือร้องทุกข์ แล้วแต่กรณี ตามหลักเกณฑ์และภายในระยะเวลาที่กฎหมายกำหนด'

/** No source confirms which remedy follows a failed probation, so the office fills in the marked places. */
const remedyDetails = `โดยยื่นต่อ ${dottedLinePlaceholder} (ระบุผู้รับคำอุทธรณ์หรือคำร้องทุกข์) ภายใน ${dottedLinePlaceholder} (ระบุจำนวน) วันนับแต่วันที่ทราบคำสั่งนี้ ตาม ${dottedLinePlaceholder} (ระบุบทบัญญัติ)`

/** No source confirms the authority for hiring a government employee, so the office cites its own. */
const hiringAuthority = `อาศัยอำนาจตาม ${dottedLinePlaceholder} (ระบุระเบียบและคำสั่งมอบอำนาจ)`

/**
 * Builds the body of a printed personnel order. `frozenText` is the order's text as it was submitted for approval. The
 * printed order says no more about the right to appeal than that text does.
 */
export function buildPrintedOrderBody(order: OrderTable, content: PrintedOrderContent, frozenText?: string) {
  const {issuer, resolutionCited, preamble} = order
  const {people, original, roundResult, roundFacts, privateAmounts} = content
  const {variant, command} = commandOf(order, content)
  const authority = formatCitedAuthority(order) || (variant.endsWith('hire') ? hiringAuthority : '')
  const power = joinOrderPhrases(authority, resolutionCited && `${authority ? 'และ' : 'ตาม'}${resolutionCited}`)
  const {probation, ...ofPeople} = buildOrderSentenceValues(people)
  const used = (facts: Record<string, string>) =>
    Object.fromEntries(Object.entries(facts).filter(([name]) => command.includes(`{${name}}`)))
  const remedies = variant.endsWith('probation-failed') ? [`${remedy} ${remedyDetails}`, remedy] : []
  const remedyText = remedies.find((text) => frozenText?.includes(text) ?? true) ?? ''
  return buildBodyFromStandardWording({
    kind: `order-${variant}`,
    unitId: order.unitId,
    shipped: `{เหตุที่ออกคำสั่ง}\n{อำนาจที่อ้าง} {คำเชื่อม}${command}\nทั้งนี้ {วันที่มีผล}\n${remedyText}`,
    privateAmounts,
    otherFacts: [
      order.subject,
      original ? longDay(original.effectiveOn) : '',
      ...people.map(buildPrintedAnnexRow).flatMap(({was, becomes}) => [was, becomes]),
      ...roundFacts,
    ],
    required: {
      เหตุที่ออกคำสั่ง: createRestrictedAmountMarker(privateAmounts)(formatOrderPreamble(order)),
      อำนาจที่อ้าง: power,
      ...used({
        ...ofPeople,
        คำสั่งเดิม: original ? citation(original) + describeCancelledPeople(content.cancelled ?? []) : '',
        ผลการพิจารณา: roundResult ?? '',
      }),
      วันที่มีผล: periodText(order, people),
    },
    optional: {
      คำเชื่อม: power ? 'จึง' : `${issuer}${preamble ? 'จึง' : ''}มีคำสั่ง`,
      จังหวัด: issuer,
      ...used({การทดลองปฏิบัติราชการ: probation}),
    },
  })
}
