import {textBlock} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {formatDay} from '#thai'
import {readSubmittedOrderLineTerms} from '../line-terms.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {formatCitedAuthority, formatOrderPreamble} from './paper.wording.ts'

type Facts = {
  otherFacts: string[]
  kind: string
  table: DocumentBlock | null
  count: number
  warned: DocumentBlock[]
  undone: string
}

const defaultWording = `
  ขอเสนอคำสั่ง{จังหวัด} เรื่อง {เรื่อง} เพื่อโปรดพิจารณา ดังนี้
  # 1. ข้อเท็จจริง
  {เหตุที่ออกคำสั่ง}
  เรื่องนี้เป็นการ{การดำเนินการ} มีผลตั้งแต่วันที่ {วันที่มีผล} {มติที่อ้าง}
  {บัญชีรายชื่อ}
  # 2. ข้อกฎหมาย
  {อำนาจที่อ้าง}
  # 3. ข้อพิจารณา
  เห็นควรออกคำสั่งตามที่เสนอ
  {ข้อควรตรวจสอบ}
  # 4. ข้อเสนอ
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ หากเห็นชอบโปรดลงนามในคำสั่งที่แนบมาพร้อมนี้`

/**
 * Builds the body of an order's approval memorandum. The submitter may edit the opinion, but the warnings are a
 * required placeholder and cannot be left out. Without `table`, the memorandum refers to the order's annex.
 */
export function buildOrderMemoBody(
  order: OrderTable,
  lines: OrderLineTable[],
  {kind, table, count, warned, undone, otherFacts}: Facts,
) {
  const conditions = lines.flatMap((line) => {
    const terms = readSubmittedOrderLineTerms(line)
    return terms.conditions ? textBlock(`ลำดับที่ ${line.place} ${terms.conditions}`) : []
  })
  return buildBodyFromStandardWording({
    kind: 'order-request',
    unitId: order.unitId,
    shipped: defaultWording,
    otherFacts,
    required: {
      เหตุที่ออกคำสั่ง: formatOrderPreamble(order),
      การดำเนินการ:
        undone === '' ? `${kind} จำนวน ${count} ราย` : `${order.kind === 'cancel' ? 'ยกเลิก' : 'แก้ไข'}${undone}`,
      วันที่มีผล: formatDay(order.effectiveOn, 'th', 'long'),
      มติที่อ้าง: order.resolutionCited ? `ตาม${order.resolutionCited}` : '',
      บัญชีรายชื่อ:
        count === 0
          ? []
          : table
            ? [table, ...conditions]
            : [textBlock('รายชื่อและรายละเอียดปรากฏตามบัญชีรายละเอียดแนบท้ายคำสั่ง')],
      อำนาจที่อ้าง: order.cites ? `การออกคำสั่งนี้${formatCitedAuthority(order)}` : 'คำสั่งที่เสนอไม่ได้อ้างบทบัญญัติหรือคำสั่งมอบอำนาจ',
      ข้อควรตรวจสอบ: warned,
    },
    optional: {จังหวัด: order.issuer, เรื่อง: order.subject},
  })
}
