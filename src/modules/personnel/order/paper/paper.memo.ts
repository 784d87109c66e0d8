// The memorandum that submits an order for approval, and its two older formats, which open requests may still use.
import {translator} from '#core'
import {type DocumentBlock, type DocumentBody, headingBlock, textBlock} from '#services/approvals'
import {buildBodyFromStandardWording} from '#services/documents'
import {formatDay} from '#thai'
import {readSubmittedOrderLineTerms} from '../line-terms.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {joinOrderPhrases} from './paper.text.ts'
import {formatCitedAuthority, formatOrderPreamble} from './paper.wording.ts'

const t = translator('th')

type Facts = {kind: string; table: DocumentBlock; count: number; warned: DocumentBlock[]; undone: string}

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
 * required placeholder and cannot be left out.
 */
export function buildOrderMemoBody(
  order: OrderTable,
  lines: OrderLineTable[],
  {kind, table, count, warned, undone}: Facts,
) {
  const conditions = lines.flatMap((line) => {
    const terms = readSubmittedOrderLineTerms(line)
    return terms.conditions ? textBlock(`ลำดับที่ ${line.place} ${terms.conditions}`) : []
  })
  return buildBodyFromStandardWording({
    kind: 'order-request',
    unitId: order.unitId,
    shipped: defaultWording,
    required: {
      เหตุที่ออกคำสั่ง: formatOrderPreamble(order),
      การดำเนินการ:
        undone === '' ? `${kind} จำนวน ${count} ราย` : `${order.kind === 'cancel' ? 'ยกเลิก' : 'แก้ไข'}${undone}`,
      วันที่มีผล: formatDay(order.effectiveOn, 'th', 'long'),
      มติที่อ้าง: order.resolutionCited ? `ตาม${order.resolutionCited}` : '',
      บัญชีรายชื่อ: count > 0 ? [table, ...conditions] : [],
      อำนาจที่อ้าง: order.cites ? `การออกคำสั่งนี้${formatCitedAuthority(order)}` : 'คำสั่งที่เสนอไม่ได้อ้างบทบัญญัติหรือคำสั่งมอบอำนาจ',
      ข้อควรตรวจสอบ: warned,
    },
    optional: {จังหวัด: order.issuer, เรื่อง: order.subject},
  })
}

/**
 * Builds the memorandum that proposes a personnel order, with the fixed text that Mukda used before users could edit
 * the wording.
 */
export function buildLegacyOrderMemo(order: OrderTable, {kind, table, count, warned, undone}: Facts): DocumentBody {
  const {issuer, subject, cites, resolutionCited} = order
  const from = `มีผลตั้งแต่วันที่ ${formatDay(order.effectiveOn, 'th', 'long')}`
  const what =
    undone === ''
      ? `เรื่องนี้เป็นการ${kind} จำนวน ${count} ราย`
      : `เรื่องนี้เป็นการ${order.kind === 'cancel' ? 'ยกเลิก' : 'แก้ไข'}${undone}`
  const opinion =
    warned.length === 0
      ? 'ตรวจสอบกับทะเบียนประวัติแล้ว ไม่พบข้อขัดข้อง เห็นควรออกคำสั่งตามที่เสนอ'
      : 'ตรวจสอบกับทะเบียนประวัติแล้ว เห็นควรออกคำสั่งตามที่เสนอ โดยมีข้อที่ควรพิจารณาก่อนลงนาม ดังนี้'
  return {
    opening: `ขอเสนอคำสั่ง${issuer} เรื่อง ${subject} เพื่อโปรดพิจารณา ดังนี้`,
    blocks: [
      headingBlock('1. ข้อเท็จจริง'),
      textBlock(
        joinOrderPhrases(what, from, resolutionCited && `ตาม${resolutionCited}`, count > 0 ? 'รายละเอียดดังนี้' : null),
      ),
      ...(count > 0 ? [table] : []),
      headingBlock('2. ข้อกฎหมาย'),
      textBlock(cites === null ? 'คำสั่งที่เสนอไม่ได้อ้างบทบัญญัติหรือคำสั่งมอบอำนาจ' : `การออกคำสั่งนี้อาศัยอำนาจตาม ${cites}`),
      headingBlock('3. ข้อพิจารณา'),
      textBlock(opinion),
      ...warned,
      headingBlock('4. ข้อเสนอ'),
    ],
    closing: 'จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ หากเห็นชอบโปรดลงนามในคำสั่งที่แนบมาพร้อมนี้',
  }
}

/** Builds an approval request in the oldest format, from before requests were written as memoranda. */
export function buildPreMemorandumOrderRequest(
  {kind, subject, effectiveOn, cites, resolutionCited}: OrderTable,
  blocks: DocumentBlock[],
) {
  const rows = [
    ...(cites === null ? [] : [{label: 'อาศัยอำนาจตาม', value: cites}]),
    ...(resolutionCited === null ? [] : [{label: 'ตาม', value: resolutionCited}]),
  ]
  return {
    opening: `ขออนุมัติออกคำสั่ง${t(`order.kind.${kind}`)} เรื่อง ${subject} มีผลตั้งแต่วันที่ ${formatDay(effectiveOn, 'th', 'long')}`,
    blocks: [...(rows.length === 0 ? [] : [{kind: 'facts' as const, rows}]), ...blocks],
    closing: 'จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ',
  }
}
