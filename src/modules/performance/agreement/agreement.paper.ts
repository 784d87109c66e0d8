// The approval request through which both parties sign an agreement. For a change, its document shows the old and the
// new terms.

import {type Reader, translator} from '#core'
import {
  type ApprovalKind,
  type ApprovalRequest,
  cell,
  type DocumentBlock,
  figure,
  nameFreezer,
} from '#services/approvals'
import {shippedBody} from '#services/documents'
import {formatDay} from '#thai'
import {readDeviations} from '../cascade/negotiation.store.ts'
import {describeDeviation} from '../cascade/negotiation.ts'
import {formatWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {isDropped} from '../indicator/indicator.ts'
import {measurementLines} from '../indicator/measurement.ts'
import type {IndicatorTable} from '../tables.ts'
import {agreementById, type NamedAgreement} from './agreement.store.ts'
import {agreementPath, agreementSubject, agreementTitle, partyText} from './agreement.ts'
import {openChange} from './change.store.ts'
import {differences, type Edition, editionAfter, editionOf, targetsText} from './change.ts'
import {agreementBody, requireAgreementAuthor} from './clauses.ts'
import {signingRoutes} from './parties.ts'
import {agreementStake} from './signer.actions.ts'
import {agreementEnded, proposeAgreement, reopenAgreement} from './signing.actions.ts'

const thai = translator('th')

export const agreementApproval: ApprovalKind = {
  label: 'agreement.one',
  subject: agreementSubject,
  routes: signingRoutes,
  href: agreementPath,
  draw: drawAgreement,
  covers: 'ร่างคำรับรองการปฏิบัติราชการ',
  async requireAuthor(deps, db, caller, id) {
    const {record, stage} = await requireAgreementAuthor(deps, db, caller, id)
    const isChanging = (await openChange(db, id))?.state === 'draft'
    return {record, href: `${agreementPath(id)}/proposal`, stage: isChanging ? 'draft' : stage}
  },
  async warnings({db}, id, lang) {
    const t = translator(lang)
    return (await readDeviations(db, id, t)).map((deviation) => describeDeviation(deviation, t))
  },
  stake: agreementStake,
  // `signedOn` is null, because an official's signature on the earlier text does not apply to the resubmitted text.
  propose: (tx, deps, id, {note}) => proposeAgreement(tx, deps, id, {note, version: null, signedOn: null}),
  ended: agreementEnded,
  reopen: reopenAgreement,
}

async function drawAgreement(
  db: Reader,
  id: string,
  frozen?: ApprovalRequest['names'],
): Promise<ApprovalRequest | null> {
  const found = await agreementById(db, id)
  if (!found) return null
  const {say, usedNames} = nameFreezer(frozen)
  const row = {...found, unitName: say(found.unitId, found.unitName)}
  const change = row.state === 'signed' ? await openChange(db, id) : undefined
  const before = editionOf(row, await indicatorsOf(db, id))
  const after = change ? editionAfter(change) : before
  const title = agreementTitle(row)
  const blocks: DocumentBlock[] = [
    factsOf({...row, scale: after.scale, makerSignedOn: (change ?? row).makerSignedOn}),
    ...(change ? changesShown(before, after) : []),
    {kind: 'heading', text: change ? 'ตัวชี้วัดหลังการเปลี่ยนแปลง' : 'ตัวชี้วัด'},
    indicatorTable(after.indicators),
  ]
  const firstBody = say('agreementText', frozen ? 'summary' : 'clauses') === 'clauses' ? agreementBody : summaryBody
  return {
    unitId: row.unitId,
    unitName: row.unitName,
    title: change ? `ขอเปลี่ยนแปลง${title} ครั้งที่ ${change.edition - 1}` : title,
    amount: null,
    ...(change ? changeBody(row, change.reason, blocks) : firstBody(row, blocks)),
    names: usedNames,
  }
}

const closing = 'ทั้งสองฝ่ายเข้าใจคำรับรองนี้ตรงกัน จึงลงนามไว้เป็นหลักฐาน'

const changeBody = ({unitId}: NamedAgreement, reason: string, blocks: DocumentBlock[]) =>
  shippedBody({
    kind: 'agreement-change',
    unitId,
    shipped: `ทั้งสองฝ่ายตกลงเปลี่ยนแปลงตัวชี้วัด เนื่องจาก{เหตุที่เปลี่ยนแปลง}\n{ตัวชี้วัด}\n${closing}`,
    required: {ตัวชี้วัด: blocks},
    optional: {เหตุที่เปลี่ยนแปลง: reason},
  })

/**
 * Builds the text of an approval request from an earlier release, which did not include the agreement's clauses. The
 * text must still match what was frozen at submission.
 */
function summaryBody(row: NamedAgreement, blocks: DocumentBlock[]) {
  const opening = `ข้าพเจ้า ${partyText(row.makerName, row.makerPost)} ขอให้คำรับรองแก่ ${partyText(row.receiverName, row.receiverPost)} ว่าจะปฏิบัติราชการให้เกิดผลตามตัวชี้วัดและเป้าหมายต่อไปนี้`
  return {document: {opening, blocks, closing}}
}

function factsOf(row: NamedAgreement): DocumentBlock {
  const signed = row.officialId !== null && row.makerSignedOn !== null
  return {
    kind: 'facts',
    rows: [
      {label: 'กรอบการประเมิน', value: frameworkName(row.framework, 'th')},
      {label: 'เกณฑ์การให้คะแนน', value: thai(`agreement.scale.${row.scale}`)},
      ...(signed ? [{label: 'ผู้ทำคำรับรองลงนามเมื่อ', value: formatDay(row.makerSignedOn ?? '', 'th', 'long')}] : []),
    ],
  }
}

/** Builds the table of indicators for the approval document and for printed pages. */
const indicatorTable = (rows: readonly IndicatorTable[]): DocumentBlock => ({
  kind: 'table',
  head: [figure('ที่'), cell('ตัวชี้วัด'), cell('หน่วยวัด'), figure('น้ำหนัก (ร้อยละ)'), cell('เป้าหมายตามระดับคะแนน')],
  rows: rows
    .filter((row) => !isDropped(row))
    .map((row) => [
      figure(String(row.number)),
      cell(row.name),
      cell(row.measure),
      figure(formatWeight(row.weight)),
      cell([targetsText(row, thai), ...measurementLines(row, thai)].join('; ')),
    ]),
})

function changesShown(before: Edition, after: Edition): DocumentBlock[] {
  const rows = differences(before, after, thai).flatMap(({kind, name, fields}) =>
    fields.length > 0 && kind !== 'added'
      ? fields.map(({label, ...change}) => [
          cell(name || thai(`agreement.difference.${kind}`)),
          cell(label),
          cell(change.before || '-'),
          cell(change.after || '-'),
        ])
      : [[cell(name), cell(thai(`agreement.difference.${kind}`)), cell(''), cell('')]],
  )
  const head = [cell('ตัวชี้วัด'), cell('รายการ'), cell('เดิม'), cell('เปลี่ยนเป็น')]
  return [
    {kind: 'heading', text: 'สิ่งที่เปลี่ยนแปลง'},
    {kind: 'table', head, rows},
  ]
}
