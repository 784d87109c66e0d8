// Defines how a personnel order is submitted for approval. The request lists the people whom the order affects.

import {type Reader, type Translate, translator} from '#core'
import {forbidden} from '#lib'
import {
  type ApprovalKind,
  type ApprovalRequest,
  codedFact,
  createSubmittedNameLookup,
  documentCell,
  type FactRow,
  headingBlock,
  linesToBlocks,
  numericCell,
} from '#services/approvals'
import {blockToPlainLines, type DocumentBlock, redactModelPassages} from '#services/documents'
import {formatBaht, formatDay} from '#thai'
import {formatPositionName} from '../../official/official.ts'
import {loadOfficialNames} from '../../official/official-records.store.ts'
import type {PostingColumns} from '../../tables.ts'
import {loadUnitLetterheads} from '../../unit/unit-directory.ts'
import {describeGrantedAuthority, parseGrantedAuthority} from '../acting/acting.ts'
import {listOrderRequestUnitIds} from '../concerned-units.store.ts'
import {listCommitteeRemarksForSigner, listCommitteeWarnings} from '../draft/draft.review.ts'
import {listOrdersSharingApproval} from '../folder.store.ts'
import {orderShowsRestrictedPay, redactPayInOrderMemo} from '../hidden-pay.ts'
import {buildSalaryOrdersApprovalMemo} from '../increase/increase.proposal.ts'
import {isZeroIncreaseLine, parseIncreaseFigures} from '../increase/increase.ts'
import {formatOrderLineWarning, listOrderLineWarnings} from '../line/line.warnings.ts'
import {readSubmittedOrderLineTerms} from '../line-terms.ts'
import {orderNumbering} from '../numbering.ts'
import {listOrderLines, officialsByIds, orderById} from '../order.store.ts'
import {formatOrderNumber, isCrossProvinceMove, orderPath} from '../order.ts'
import {
  findOrderReopeningProblem,
  listOutdatedOrderReasons,
  recordOrderDecision,
  reopenOrder,
  resubmitOrder,
} from '../proposal.actions.ts'
import {findReinstatementIds, formatOrderKind, isHiringLine} from '../reinstatement.ts'
import {formatRenewalContractNumber, parseRenewalDetails} from '../renewal/renewal.ts'
import {delegatesGovernorsPower, loadOrderInterestedParties} from '../signer.actions.ts'
import {correctOrderSigner} from '../signer-correction.actions.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {loadValuesBeforeOrder} from '../values-before.store.ts'
import {annexColumnsMark} from './paper.annex.ts'
import {cancelledPeopleMark, loadOrderAnnexTable, readCancelledPeople} from './paper.load.ts'
import {buildOrderMemoBody} from './paper.memo.ts'
import {
  buildOrderSigningCopies,
  findSubmittedOrderRequest,
  isOrderChangedBySigner,
  loadSubmittedOrderText,
  orderDocumentTemplate,
  requireOrderAuthor,
} from './paper.page.ts'
import {getThaiMoveVerb, hiringSubject, payWord, salaryWord} from './paper.people.ts'
import {formatNewPosition, joinOrderPhrases} from './paper.text.ts'

export const orderApprovalKind: ApprovalKind = {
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
  requireAuthor: async (deps, db, caller, id) => {
    const author = await requireOrderAuthor(deps, db, caller, id)
    // The wording editor shows the memorandum's salary amounts unredacted, so refuse users who may not see them all.
    if (await orderShowsRestrictedPay({db}, caller.ability, id)) throw forbidden()
    return {...author, href: `${orderPath(id)}/proposal`}
  },
  outdated: listOutdatedOrderReasons,
  proposeAnew: resubmitOrder,
  stake: loadOrderInterestedParties,
  concernedUnits: listOrderRequestUnitIds,
  barsDelegates: delegatesGovernorsPower,
  async parents(db, id) {
    const roundId = (await orderById(db, id))?.salaryRoundId
    return roundId ? [{subject: 'SalaryRound', id: roundId}] : []
  },
  redacted: redactPayInOrderMemo,
  isChangedBySigner: isOrderChangedBySigner,
  numbering: orderNumbering,
  toSign: buildOrderSigningCopies,
  async archivedLater(db, id) {
    const first = await orderById(db, id)
    const folder = first ? await listOrdersSharingApproval(db, first) : []
    return folder.map((order) => ({template: orderDocumentTemplate, subjectId: order.id}))
  },
  doubt: summariseWarnings,
  ended: recordOrderDecision,
  reopen: reopenOrder,
  findReopeningProblem: findOrderReopeningProblem,
  correctSigner: correctOrderSigner,
}

/** Official papers are in Thai for every reader. */
const t = translator('th')

/**
 * Summarises an order's warnings beside its request. Staff who only forward the request see this too, so it has no
 * amounts, and says of a secret order only that a committee's approval is lacking.
 */
async function summariseWarnings(db: Reader, id: string, t: Translate): Promise<string | undefined> {
  const order = await orderById(db, id)
  const unapproved =
    order && (await listCommitteeWarnings(db, order)).length > 0 ? t('order.committee.title') : undefined
  if (order?.secret !== 0 || order.terms) return unapproved
  const lines = await listOrderLines(db, id)
  const count = (await listOrderLineWarnings(db, order, lines)).length
  const isLimited = lines
    .map(parseGrantedAuthority)
    .some((power) => power && (power.matters[0] || power.agencies[0] || power.limit !== null))
  const omitsLimits = isLimited && (await findSubmittedOrderRequest(db, order))?.isLegacy
  return (
    joinOrderPhrases(
      unapproved,
      count > 0 ? t('order.warnings', {count}) : null,
      omitsLimits ? t('order.limitsNotPrinted') : null,
    ) || undefined
  )
}

type FrozenNames = ApprovalRequest['names']

/**
 * Builds the text of the orders for an approver who signs on screen. The text contains people's names, which can
 * change, so it is saved in the approval request's snapshot (`names`).
 */
async function loadAttachedText(db: Reader, folder: OrderTable[], frozen: FrozenNames) {
  const texts: string[] = []
  const shipped: Record<string, string> = {}
  for (const order of frozen ? [] : folder) {
    const {paragraphs, names} = await loadSubmittedOrderText(db, order)
    if (paragraphs.length > 0) texts.push(`เรื่อง ${order.subject}`, ...paragraphs)
    Object.assign(shipped, names)
  }
  const orderText = frozen?.orderText ?? texts.join('\n')
  const blocks = linesToBlocks(orderText)
  return {blocks: blocks.length > 0 ? [headingBlock('ข้อความในคำสั่ง'), ...blocks] : [], names: {...shipped, orderText}}
}

async function drawOrder(db: Reader, id: string, frozen?: ApprovalRequest['names']): Promise<ApprovalRequest | null> {
  const order = await orderById(db, id)
  if (!order) return null
  if (order.terms) return drawFolder(db, order, frozen)
  const lines = await listOrderLines(db, id)
  const ids = lines.map(({officialId}) => officialId)
  const people = await loadOfficialNames(db, ids)
  const {postings, salaries} = await loadValuesBeforeOrder(db, lines, order)
  const oldOf = ({officialId}: OrderLineTable) => (postings.get(officialId) ?? {}) as Partial<PostingColumns>
  const unitIds = [order.unitId, ...lines.flatMap((line) => [line.toUnitId ?? [], oldOf(line).unitId ?? []].flat())]
  const units = await loadUnitLetterheads(db, [...new Set(unitIds)])
  const {say, usedNames} = createSubmittedNameLookup(frozen)
  const unitOf = (unitId: string | null) => (unitId === null ? '' : say(unitId, units.get(unitId) ?? ''))
  const nameOf = (officialId: string) => say(officialId, people.get(officialId) ?? '')
  const warningsNow = (await listOrderLineWarnings(db, order, lines)).map((each) =>
    t('order.atLine', {place: each.place, name: nameOf(each.officialId), problem: formatOrderLineWarning(each, t)}),
  )
  warningsNow.unshift(...(await listCommitteeRemarksForSigner(db, order)).map(({key, values}) => t(key, values)))
  // `say` saves the warnings with the approval request, because they depend on other personnel files that can change.
  const warnings = linesToBlocks(say('warnings', warningsNow.join('\n')))
  const files = await officialsByIds(db, ids)
  function payWordOf(officialId: string): string {
    const file = files.get(officialId)
    return file ? payWord(file) : salaryWord
  }
  const oldPay = ({officialId, toSalary}: OrderLineTable) =>
    toSalary === null ? '' : oldPayText(salaries.get(officialId)?.salary, payWordOf(officialId))
  const reinstatements = await findReinstatementIds(db, [order])
  const isMove = lines.some(({action}) => isCrossProvinceMove(action))
  const moveText = (some: OrderLineTable[]) =>
    `${[...new Set(some.map(getThaiMoveVerb))].join('และ')}${some[0]?.action === 'move-in' ? 'เข้าจังหวัด' : 'ออกจากจังหวัด'}`
  const isHire = (line: OrderLineTable) => isHiringLine(line, files.get(line.officialId))
  const hiring = lines.length > 0 && lines.every(isHire) && hiringSubject
  const kind = hiring || (isMove ? moveText(lines) : formatOrderKind(order.kind, reinstatements.has(id), t))
  function actionOf(line: OrderLineTable): string {
    if (isZeroIncreaseLine(line)) return t('order.notRaised')
    // Print no action label for a salary change, because the amount is already labelled 'salary'.
    if (line.action === 'salary') return ''
    return hiring || formatOrderKind(line.action, reinstatements.has(line.id), t)
  }
  // Print a dash as a new recruit's former position, because their personnel file already shows the new one.
  const isRecruit = (line: OrderLineTable) => line.action === 'instate' && !reinstatements.has(line.id)
  const formerPost = (line: OrderLineTable) =>
    isRecruit(line) ? '-' : joinOrderPhrases(placeText(oldOf(line), unitOf(oldOf(line).unitId ?? null)), oldPay(line))
  const table: DocumentBlock = {
    kind: 'table',
    head: [numericCell('ที่'), documentCell('ชื่อ'), documentCell('เดิม'), documentCell('ใหม่')],
    rows: lines.map((line) => [
      numericCell(String(line.place)),
      documentCell(nameOf(line.officialId)),
      documentCell(line.action === 'move-in' ? (line.otherOffice ?? '') : formerPost(line)),
      documentCell(
        joinOrderPhrases(
          isMove ? moveText([line]) : actionOf(line),
          changeText(line, oldOf(line), unitOf(line.toUnitId), payWordOf(line.officialId)),
          line.action === 'move-out' ? line.otherOffice : null,
        ),
      ),
    ]),
  }
  const warned = warnings.length === 0 ? [] : [headingBlock(t('order.warningsHeading')), ...warnings]
  function toLineFacts(line: OrderLineTable): FactRow {
    const old = oldOf(line)
    const hasFormerPost = !isRecruit(line) && line.action !== 'move-in'
    const oldSalary = line.toSalary === null ? null : salaries.get(line.officialId)?.salary
    return {
      id: line.id,
      ชื่อ: nameOf(line.officialId),
      ...(hasFormerPost && {
        ตำแหน่งเดิม: formatPositionName(old),
        เลขที่ตำแหน่งเดิม: old.positionNumber ?? null,
        สังกัดเดิม: unitOf(old.unitId ?? null),
        เงินเดือนเดิม: typeof oldSalary === 'number' ? formatBaht(oldSalary) : null,
      }),
      ...listChangeFacts(line, old, unitOf(line.toUnitId)),
    }
  }
  const undone = await citeOriginalOrder(db, order)
  const hasColumns = !frozen || annexColumnsMark in frozen
  // An approver who signs on screen reads the annex below the order's text. `redactPayInOrderMemo` hides its amounts.
  const annex =
    hasColumns && lines.length > 1
      ? redactModelPassages(await loadOrderAnnexTable(db, order, {withPay: true}), () => true)
      : null
  const {document, wording} = buildOrderMemoBody(order, lines, {
    kind,
    table: annex ? null : table,
    count: lines.length,
    warned,
    undone,
    otherFacts: annex ? blockToPlainLines(table) : [],
  })
  const attached = await loadAttachedText(db, [order], frozen)
  const cancelled = !frozen || cancelledPeopleMark in frozen ? await readCancelledPeople(db, order) : null
  return {
    unitId: order.unitId,
    unitName: unitOf(order.unitId),
    title: `ขออนุมัติออกคำสั่ง ${order.subject}`,
    amount: null,
    wording,
    document: {
      ...document,
      attached: [...attached.blocks, ...(annex ? [headingBlock('บัญชีรายละเอียดแนบท้ายคำสั่ง'), annex] : [])],
    },
    facts: {
      ชื่อคำสั่ง: order.subject,
      เรื่อง: undefined,
      เหตุที่ออกคำสั่ง: order.preamble,
      การดำเนินการ: codedFact([order.kind, order.correctsOrderId], undone || kind),
      มติที่อ้าง: order.resolutionCited,
      อำนาจที่อ้าง: order.cites,
      ข้อควรตรวจสอบ: usedNames.warnings,
      บัญชีรายชื่อ: lines.map(toLineFacts),
      ผู้มีชื่อในคำสั่งเดิม: cancelled?.people.map(({line, name, posting, oldUnit}) => ({
        id: line.id,
        ชื่อ: say(line.officialId, name),
        ตำแหน่ง: formatPositionName(posting),
        เลขที่ตำแหน่ง: posting.positionNumber ?? null,
        สังกัด: posting.unitId ? say(posting.unitId, oldUnit) : null,
      })),
    },
    names: {
      ...usedNames,
      ...attached.names,
      ...(hasColumns && {[annexColumnsMark]: 'yes'}),
      ...(cancelled && {[cancelledPeopleMark]: 'yes'}),
    },
  }
}

async function drawFolder(db: Reader, order: OrderTable, frozen: ApprovalRequest['names']): Promise<ApprovalRequest> {
  const {say, usedNames} = createSubmittedNameLookup(frozen)
  const folder = await listOrdersSharingApproval(db, order)
  const {annexes, ...memo} = await buildSalaryOrdersApprovalMemo(db, folder, say)
  const attached = await loadAttachedText(db, folder, frozen)
  return {
    ...memo,
    document: {...memo.document, attached: [...attached.blocks, ...annexes]},
    unitId: order.unitId,
    unitName: order.issuer,
    amount: null,
    names: {...usedNames, ...attached.names},
  }
}

/**
 * Formats a citation of the earlier order that this one corrects or cancels, with its issuer, number and subject.
 * Returns an empty string if there is no such order.
 */
async function citeOriginalOrder(db: Reader, {correctsOrderId}: OrderTable): Promise<string> {
  const original = correctsOrderId === null ? undefined : await orderById(db, correctsOrderId)
  return original ? `คำสั่ง${original.issuer} ที่ ${formatOrderNumber(original)} เรื่อง ${original.subject}` : ''
}

const formatPositionNumber = (number: string | null | undefined): string => (number ? `ตำแหน่งเลขที่ ${number}` : '')

/** Formats an official's position and unit on the day before the order takes effect. */
const placeText = (old: Partial<PostingColumns>, unit: string): string =>
  joinOrderPhrases(formatPositionName(old), formatPositionNumber(old.positionNumber), unit)

const oldPayText = (salary: unknown, word: string): string =>
  typeof salary === 'number' ? `${word} ${formatBaht(salary)} บาท` : `ทะเบียนไม่มี${word}เดิม`

/** Describes what a line of a personnel order changes for the official, as the text of one table cell. */
function changeText(line: OrderLineTable, old: Partial<PostingColumns>, unit: string, word: string): string {
  const {toPositionNumber, toSalary, untilOn} = line
  const specialPay = parseIncreaseFigures(line)?.specialPay
  return joinOrderPhrases(
    formatNewPosition(line, old),
    formatPositionNumber(toPositionNumber),
    describeGrantedAuthority(line, unit, t) ?? unit,
    formatRenewalContractNumber(line, t),
    toSalary === null ? '' : `${word} ${formatBaht(toSalary)} บาท`,
    specialPay ? t('order.changeOf.specialPay', {specialPay}) : '',
    untilOn === null ? '' : `ถึงวันที่ ${formatDay(untilOn, 'th', 'long')}`,
  )
}

/** Lists what a line of a personnel order changes for the official, as facts of the approval request. */
function listChangeFacts(line: OrderLineTable, old: Partial<PostingColumns>, unit: string) {
  const {action, toSalary, untilOn} = line
  const power = parseGrantedAuthority(line)
  const specialPay = parseIncreaseFigures(line)?.specialPay
  return {
    การดำเนินการ: codedFact(action, formatOrderKind(action, false, t)),
    ตำแหน่งใหม่: formatNewPosition(line, old),
    เลขที่ตำแหน่งใหม่: line.toPositionNumber,
    สังกัดใหม่: unit,
    ส่วนราชการอื่น: line.otherOffice,
    อำนาจที่มอบ: codedFact(power && [power.office, power.position], describeGrantedAuthority(line, unit, t) ?? ''),
    เลขที่สัญญา: parseRenewalDetails(line)?.contractNumber ?? null,
    เงินเดือนใหม่: toSalary === null ? null : formatBaht(toSalary),
    ค่าตอบแทนพิเศษ: specialPay ? formatBaht(specialPay) : null,
    ถึงวันที่: untilOn && formatDay(untilOn, 'th', 'long'),
    เงื่อนไข: readSubmittedOrderLineTerms(line).conditions ?? null,
  }
}
