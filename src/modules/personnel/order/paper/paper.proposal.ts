// The paper on which an order is decided, with the list of its people.

import {type Reader, type Translate, translator} from '#core'
import {
  type ApprovalKind,
  type ApprovalRequest,
  cell,
  type DocumentBlock,
  type DocumentBody,
  figure,
  heading,
  nameFreezer,
  lines as paragraphs,
  text,
} from '#services/approvals'
import {formatBaht, formatDay} from '#thai'
import {postName} from '../../official/official.ts'
import {officialNames} from '../../official/official-records.store.ts'
import type {PostingColumns} from '../../tables.ts'
import {unitLetterheads} from '../../unit/unit-directory.ts'
import {powerText} from '../acting/acting.ts'
import {onEveOf} from '../eve.store.ts'
import {folderOf} from '../folder.store.ts'
import {memoWithoutPay} from '../hidden-pay.ts'
import {folderMemo} from '../increase/increase.proposal.ts'
import {figuresOf, isNotRaised} from '../increase/increase.ts'
import {lineWarnings, warningText} from '../line/line.warnings.ts'
import {linesOf, orderById} from '../order.store.ts'
import {orderPath, writtenOrder} from '../order.ts'
import {orderEnded, outdatedOrder, proposeOrderAnew, reopenOrder} from '../proposal.actions.ts'
import {kindText, reinstatementsIn} from '../reinstatement.ts'
import {renewalText} from '../renewal/renewal.ts'
import {orderStake} from '../signer.actions.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {newPost, orderToSign} from './paper.page.ts'
import {joined} from './paper.text.ts'

export const orderApproval: ApprovalKind = {
  label: 'order.one',
  subject: 'Order',
  isSecret: async (db, id) => (await orderById(db, id))?.secret === 1,
  routes: [
    {id: 'governor', label: 'order.route.governor', steps: [{office: 'governor', kind: 'decision'}]},
    {
      id: 'head-of-office',
      label: 'order.route.head',
      steps: [
        {office: 'head-of-office', kind: 'opinion'},
        {office: 'governor', kind: 'decision'},
      ],
    },
  ],
  href: orderPath,
  draw: drawOrder,
  outdated: outdatedOrder,
  proposeAnew: proposeOrderAnew,
  stake: orderStake,
  redacted: memoWithoutPay,
  toSign: orderToSign,
  doubt: warningsBeside,
  ended: orderEnded,
  reopen: reopenOrder,
}

/** Official papers are in Thai for every reader. */
const t = translator('th')

/** Those who only pass the paper on read this too, so it has no amounts and nothing of a secret order. */
async function warningsBeside(db: Reader, id: string, t: Translate): Promise<string | undefined> {
  const order = await orderById(db, id)
  const warnings = order?.secret === 0 && !order.terms ? await lineWarnings(db, order, await linesOf(db, id)) : []
  return warnings.length > 0 ? t('order.warnings', {count: warnings.length}) : undefined
}

async function drawOrder(db: Reader, id: string, frozen?: ApprovalRequest['names']): Promise<ApprovalRequest | null> {
  const order = await orderById(db, id)
  if (!order) return null
  if (order.terms) return drawFolder(db, order, frozen)
  const lines = await linesOf(db, id)
  const ids = lines.map(({officialId}) => officialId)
  const people = await officialNames(db, ids)
  const {postings, salaries} = await onEveOf(db, lines, order)
  const oldOf = ({officialId}: OrderLineTable) => (postings.get(officialId) ?? {}) as Partial<PostingColumns>
  const unitIds = [order.unitId, ...lines.flatMap((line) => [line.toUnitId ?? [], oldOf(line).unitId ?? []].flat())]
  const units = await unitLetterheads(db, [...new Set(unitIds)])
  const {say, usedNames} = nameFreezer(frozen)
  const unitOf = (unitId: string | null) => (unitId === null ? '' : say(unitId, units.get(unitId) ?? ''))
  const nameOf = (officialId: string) => say(officialId, people.get(officialId) ?? '')
  const warningsNow = (await lineWarnings(db, order, lines)).map((each) =>
    t('order.atLine', {place: each.place, name: nameOf(each.officialId), problem: warningText(each, t)}),
  )
  // Warnings are frozen like names, because they also depend on other people's files. A paper from before papers had
  // warnings and old salaries is drawn without them and can still be signed, unless there is something to warn of.
  const warnings = paragraphs(say('warnings', warningsNow.join('\n')))
  const showsOldPay = frozen === undefined || 'warnings' in frozen
  const oldPay = ({officialId, toSalary}: OrderLineTable) =>
    showsOldPay && toSalary !== null ? oldPayText(salaries.get(officialId)?.salary) : ''
  // Frozen too, so that a paper that went up as an instatement can still be signed.
  const reinstatements = frozen ? (frozen.reinstatements ?? '') : [...(await reinstatementsIn(db, [order]))].join(' ')
  if (reinstatements !== '') say('reinstatements', reinstatements)
  const kind = kindText(order.kind, reinstatements.includes(id), t)
  const notRaised = (frozen ? 'notRaised' in frozen : lines.some(isNotRaised)) && say('notRaised', t('order.notRaised'))
  const actionOf = (line: OrderLineTable) =>
    notRaised && isNotRaised(line) ? notRaised : kindText(line.action, reinstatements.includes(line.id), t)
  const table: DocumentBlock = {
    kind: 'table',
    head: [figure('ที่'), cell('ชื่อ'), cell('เดิม'), cell('ใหม่')],
    rows: lines.map((line) => [
      figure(String(line.place)),
      cell(nameOf(line.officialId)),
      cell(
        line.action === 'move-in'
          ? (line.otherOffice ?? '')
          : joined(placeText(oldOf(line), unitOf(oldOf(line).unitId ?? null)), oldPay(line)),
      ),
      cell(
        joined(
          actionOf(line),
          changeText(line, oldOf(line), unitOf(line.toUnitId)),
          line.action === 'move-out' ? line.otherOffice : null,
        ),
      ),
    ]),
  }
  const warned = warnings.length === 0 ? [] : [heading(t('order.warningsHeading')), ...warnings]
  // A paper that went up before there was a memorandum is drawn as it was then, so that it can still be signed.
  const isMemo = frozen === undefined || 'undone' in frozen
  const document = isMemo
    ? memoOf(order, {kind, table, count: lines.length, warned, undone: say('undone', await undoneBy(db, order))})
    : plainRequest(order, [...warned, table])
  const title = `ขออนุมัติออกคำสั่ง ${order.subject}`
  return {unitId: order.unitId, unitName: unitOf(order.unitId), title, amount: null, document, names: usedNames}
}

async function drawFolder(db: Reader, order: OrderTable, frozen: ApprovalRequest['names']): Promise<ApprovalRequest> {
  const {say, usedNames} = nameFreezer(frozen)
  const memo = await folderMemo(db, await folderOf(db, order), say)
  return {...memo, unitId: order.unitId, unitName: order.issuer, amount: null, names: usedNames}
}

/** The order that this one corrects or cancels, as it is cited; empty if there is none. */
async function undoneBy(db: Reader, {correctsOrderId}: OrderTable): Promise<string> {
  const original = correctsOrderId === null ? undefined : await orderById(db, correctsOrderId)
  return original ? `คำสั่ง${original.issuer} ที่ ${writtenOrder(original)} เรื่อง ${original.subject}` : ''
}

type Facts = {kind: string; table: DocumentBlock; count: number; warned: DocumentBlock[]; undone: string}

/** Facts, law, opinion and request. It cites nothing but what the order cites. */
function memoOf(order: OrderTable, {kind, table, count, warned, undone}: Facts): DocumentBody {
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
      heading('1. ข้อเท็จจริง'),
      text(joined(what, from, resolutionCited && `ตาม${resolutionCited}`, count > 0 ? 'รายละเอียดดังนี้' : null)),
      ...(count > 0 ? [table] : []),
      heading('2. ข้อกฎหมาย'),
      text(cites === null ? 'คำสั่งที่เสนอไม่ได้อ้างบทบัญญัติหรือคำสั่งมอบอำนาจ' : `การออกคำสั่งนี้อาศัยอำนาจตาม ${cites}`),
      heading('3. ข้อพิจารณา'),
      text(opinion),
      ...warned,
      heading('4. ข้อเสนอ'),
    ],
    closing: 'จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ หากเห็นชอบโปรดลงนามในคำสั่งที่แนบมาพร้อมนี้',
  }
}

function plainRequest({kind, subject, effectiveOn, cites, resolutionCited}: OrderTable, blocks: DocumentBlock[]) {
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

const numbered = (number: string | null | undefined): string => (number ? `ตำแหน่งเลขที่ ${number}` : '')

/** Where somebody is on the day before the order. */
const placeText = (old: Partial<PostingColumns>, unit: string): string =>
  joined(postName(old), numbered(old.positionNumber), unit)

const oldPayText = (salary: unknown): string =>
  typeof salary === 'number' ? `เงินเดือน ${formatBaht(salary)} บาท` : 'ทะเบียนไม่มีเงินเดือนเดิม'

/** What a line changes, as the text of one cell. */
function changeText(line: OrderLineTable, old: Partial<PostingColumns>, unit: string): string {
  const {toPositionNumber, toSalary, untilOn} = line
  const specialPay = figuresOf(line)?.specialPay
  return joined(
    newPost(line, old),
    numbered(toPositionNumber),
    powerText(line, unit, t) ?? unit,
    renewalText(line, t),
    toSalary === null ? '' : `เงินเดือน ${formatBaht(toSalary)} บาท`,
    specialPay ? t('order.changeOf.specialPay', {specialPay}) : '',
    untilOn === null ? '' : `ถึงวันที่ ${formatDay(untilOn, 'th', 'long')}`,
  )
}
