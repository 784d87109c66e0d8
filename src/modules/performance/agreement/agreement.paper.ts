// The approval request through which both parties sign an agreement. For a change, its document shows the old and the
// new terms.

import {type Reader, translator} from '#core'
import {readJson} from '#lib'
import {
  type ApprovalKind,
  type ApprovalRequest,
  codedFact,
  createSubmittedNameLookup,
  documentCell,
  type FactRow,
  freezeShippedWording,
  numericCell,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {formatDay} from '#thai'
import {loadCascadeDeviations} from '../cascade/negotiation.store.ts'
import {describeCascadeDeviation} from '../cascade/negotiation.ts'
import {formatIndicatorNumber, formatWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import {isIndicatorDropped} from '../indicator/indicator.ts'
import {describeIndicatorMeasurement, parseYearlyTargets} from '../indicator/measurement.ts'
import type {IndicatorTable} from '../tables.ts'
import {type AgreementWithUnitName, agreementById} from './agreement.store.ts'
import {agreementPath, agreementSubject, agreementTitle} from './agreement.ts'
import {findOpenAgreementChange} from './change.store.ts'
import {
  type AgreementEdition,
  buildAgreementEdition,
  compareAgreementEditions,
  formatIndicatorTargets,
  getEditionAfterChange,
} from './change.ts'
import {buildAgreementClauses, nameStandInsInClauses, requireAgreementAuthor} from './clauses.ts'
import {agreementSigningRoutes} from './parties.ts'
import {archiveAgreementWithCorrectedSigner, loadAgreementConflictsOfInterest} from './signer.actions.ts'
import {finishAgreementApproval, proposeAgreement, reopenAgreement} from './signing.actions.ts'

const thai = translator('th')

export const agreementApproval: ApprovalKind = {
  label: 'agreement.one',
  subject: agreementSubject,
  routes: agreementSigningRoutes,
  href: agreementPath,
  draw: drawAgreement,
  async nameSigners(db, {subjectId, state, names}, text, signatures) {
    // A request that an earlier release submitted and closed is reprinted as it was signed.
    const row =
      (state === 'open' || 'namesSigners' in readJson<object>(names ?? '{}')) && (await agreementById(db, subjectId))
    return row ? nameStandInsInClauses(row, text, signatures) : text
  },
  covers: 'ร่างคำรับรองการปฏิบัติราชการ',
  async requireAuthor(deps, db, caller, id) {
    const {record, stage} = await requireAgreementAuthor(deps, db, caller, id)
    const isChanging = (await findOpenAgreementChange(db, id))?.state === 'draft'
    return {record, href: `${agreementPath(id)}/proposal`, stage: isChanging ? 'draft' : stage}
  },
  async warnings({db}, id, lang) {
    const t = translator(lang)
    return (await loadCascadeDeviations(db, id, t)).map((deviation) => describeCascadeDeviation(deviation, t))
  },
  stake: loadAgreementConflictsOfInterest,
  // `signedOn` is null, because an official's signature on the earlier text does not apply to the resubmitted text.
  propose: (tx, deps, id, {note}) => proposeAgreement(tx, deps, id, {note, version: null, signedOn: null}),
  ended: finishAgreementApproval,
  reopen: reopenAgreement,
  correctSigner: archiveAgreementWithCorrectedSigner,
}

async function drawAgreement(
  db: Reader,
  id: string,
  frozen?: ApprovalRequest['names'],
): Promise<ApprovalRequest | null> {
  const found = await agreementById(db, id)
  if (!found) return null
  const {say, usedNames} = createSubmittedNameLookup(frozen)
  const row = {...found, unitName: say(found.unitId, found.unitName)}
  const change = row.state === 'signed' ? await findOpenAgreementChange(db, id) : undefined
  const before = buildAgreementEdition(row, await listAgreementIndicators(db, id))
  const after = change ? getEditionAfterChange(change) : before
  const title = agreementTitle(row)
  const blocks: DocumentBlock[] = [
    buildFactsBlock({...row, scale: after.scale, makerSignedOn: (change ?? row).makerSignedOn}),
    ...(change ? buildChangeBlocks(before, after) : []),
    {kind: 'heading', text: change ? 'ตัวชี้วัดหลังการเปลี่ยนแปลง' : 'ตัวชี้วัด'},
    indicatorTable(after.indicators),
  ]
  const body = change ? changeBody(row, change.reason, blocks) : buildAgreementClauses(row, blocks)
  const {makerSignedOn} = change ?? row
  return {
    unitId: row.unitId,
    unitName: row.unitName,
    title: change ? `ขอเปลี่ยนแปลง${title} ครั้งที่ ${change.edition - 1}` : title,
    amount: null,
    ...body,
    facts: {
      วันเริ่มต้น: undefined,
      วันสิ้นสุด: undefined,
      ปีงบประมาณ: row.fiscalYear,
      กรอบการประเมิน: codedFact(row.framework, frameworkName(row.framework, 'th')),
      เกณฑ์การให้คะแนน: codedFact(after.scale, thai(`agreement.scale.${after.scale}`)),
      รอบรายงาน: change && after.periods.join(', '),
      ผู้ทำคำรับรองลงนามเมื่อ: row.officialId && makerSignedOn && formatDay(makerSignedOn, 'th', 'long'),
      ตัวชี้วัด: after.indicators
        .filter((each) => !isIndicatorDropped(each))
        .map((each) => toIndicatorFacts(each, Boolean(change))),
    },
    names: {...usedNames, namesSigners: 'yes', ...freezeShippedWording(body.wording)},
  }
}

const closing = 'ทั้งสองฝ่ายเข้าใจคำรับรองนี้ตรงกัน จึงลงนามไว้เป็นหลักฐาน'

const changeBody = ({unitId}: AgreementWithUnitName, reason: string, blocks: DocumentBlock[]) =>
  buildBodyFromStandardWording({
    kind: 'agreement-change',
    unitId,
    shipped: `ทั้งสองฝ่ายตกลงเปลี่ยนแปลงตัวชี้วัด เนื่องจาก{เหตุที่เปลี่ยนแปลง}\n{ตัวชี้วัด}\n${closing}`,
    required: {ตัวชี้วัด: blocks},
    optional: {เหตุที่เปลี่ยนแปลง: reason},
  })

/** @param isChange a request for a change also states a changed direction, data source or evidence */
const toIndicatorFacts = (row: IndicatorTable, isChange: boolean): FactRow => ({
  id: row.id,
  ตัวชี้วัด: row.name,
  หน่วยวัด: row.measure,
  น้ำหนัก: formatWeight(row.weight),
  เป้าหมาย: row.direction === 'yes-no' ? null : parseYearlyTargets(row).map(formatIndicatorNumber).join(' / '),
  วิธีวัด: codedFact([row.periodTargets, row.fraction, row.rollUp], describeIndicatorMeasurement(row, thai).join('; ')),
  ...(isChange && {
    ทิศทาง: codedFact(row.direction, thai(`agreement.direction.${row.direction}`)),
    แหล่งข้อมูล: row.dataSource,
    หลักฐาน: row.evidence,
  }),
})

function buildFactsBlock(row: AgreementWithUnitName): DocumentBlock {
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
  head: [
    numericCell('ที่'),
    documentCell('ตัวชี้วัด'),
    documentCell('หน่วยวัด'),
    numericCell('น้ำหนัก (ร้อยละ)'),
    documentCell('เป้าหมายตามระดับคะแนน'),
  ],
  rows: rows
    .filter((row) => !isIndicatorDropped(row))
    .map((row) => [
      numericCell(String(row.number)),
      documentCell(row.name),
      documentCell(row.measure),
      numericCell(formatWeight(row.weight)),
      documentCell([formatIndicatorTargets(row, thai), ...describeIndicatorMeasurement(row, thai)].join('; ')),
    ]),
})

function buildChangeBlocks(before: AgreementEdition, after: AgreementEdition): DocumentBlock[] {
  const rows = compareAgreementEditions(before, after, thai).flatMap(({kind, name, fields}) =>
    fields.length > 0 && kind !== 'added'
      ? fields.map(({label, ...change}) => [
          documentCell(name || thai(`agreement.difference.${kind}`)),
          documentCell(label),
          documentCell(change.before || '-'),
          documentCell(change.after || '-'),
        ])
      : [[documentCell(name), documentCell(thai(`agreement.difference.${kind}`)), documentCell(''), documentCell('')]],
  )
  const head = [documentCell('ตัวชี้วัด'), documentCell('รายการ'), documentCell('เดิม'), documentCell('เปลี่ยนเป็น')]
  return [
    {kind: 'heading', text: 'สิ่งที่เปลี่ยนแปลง'},
    {kind: 'table', head, rows},
  ]
}
