// The approval request that asks the governor to amend or withdraw a finding of a report that is already decided.

import {orNotFound} from '#lib'
import {
  type ApprovalKind,
  assessDutyWaiverConflictOfInterest,
  buildLabelledDocumentBlocks,
  codedFact,
  createSubmittedNameLookup,
  headingBlock,
  textBlock,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock, type DocumentTemplate} from '#services/documents'
import {deputyApprovalRoute, governorApprovalRoute} from '../../../approval.ts'
import {engagementById} from '../../../fieldwork/engagement/engagement.store.ts'
import {loadAuditUnitNames} from '../../../planning/auditor/auditor.store.ts'
import {listOrdersToAgency} from '../../auditee/notice.store.ts'
import {findingAmountBlocks, formatLongDateOrDash} from '../finding.paper.ts'
import {buildFindingEventSubject, requireFindingAuthor} from '../finding-authorship.ts'
import type {FindingEditionTable} from '../tables.ts'
import {applyFindingEditionOutcome, recordEditionLetterNumber, submitFindingEdition} from './edition.actions.ts'
import {findingEditionLetter, loadEditionForDocument} from './edition.letter.ts'
import {findingEditionById} from './edition.store.ts'
import {buildFindingEditionPrintBlocks, listAmendmentFacts} from './edition.text.ts'
import {
  findingEditionPath,
  findingEditionSubject,
  isEditionProposed,
  parseFindingEditionContent,
  pickFindingWording,
} from './edition.ts'

/**
 * Lists all of the governor's orders to the finding's agency. They are not filtered by finding, because an order may
 * concern a finding without naming it.
 */
function orderBlocks(
  orders: readonly {number: number; what: string; about: string}[],
  {kind}: FindingEditionTable,
): DocumentBlock[] {
  if (orders.length === 0) return []
  const follows = kind === 'withdrawal' ? 'เป็นอันยุติ' : 'ให้ปฏิบัติตามข้อตรวจพบฉบับที่แก้ไข'
  return [
    headingBlock('ข้อสั่งการที่ให้ไว้แก่หน่วยรับตรวจ'),
    ...orders.flatMap(({number, what, about}) =>
      buildLabelledDocumentBlocks(`ข้อ ${number}${about && ` (${about})`}`, what),
    ),
    textBlock(`เมื่ออนุมัติแล้ว ข้อสั่งการเฉพาะส่วนที่เกี่ยวกับข้อตรวจพบนี้${follows} ส่วนอื่นคงเดิม`),
  ]
}

/**
 * The archive's template for the letter that amends or withdraws an audit finding. When a user enters the letter's
 * number along with its signed original, `recordNumber` also saves that number on the amendment or withdrawal.
 */
export const archivedEditionLetter: DocumentTemplate = {
  ...findingEditionLetter,
  hasOwnNumberCorrection: true,
  // `version: 0` is a placeholder. The row version is checked for edit conflicts only when an existing letter number is
  // corrected.
  recordNumber: (tx, deps, id, numbered) =>
    recordEditionLetterNumber(tx, deps, id, {...numbered, reason: null, version: 0}),
}

const defaultWording = `
  ตามที่ได้รายงาน{ข้อตรวจพบเดิม} ของ{หน่วยรับตรวจ} ซึ่งได้พิจารณาแล้วเมื่อวันที่ {วันที่พิจารณา} นั้น ขอ{การแก้ไขหรือถอน} ดังนี้
  # ข้อตรวจพบตามที่แจ้งไว้
  {ข้อความที่แจ้งไว้}
  {เหตุผลและรายละเอียด}
  {ผลต่อข้อสั่งการ}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติให้{การแก้ไขหรือถอน} และแจ้งหน่วยรับตรวจต่อไป`

export const findingEditionApproval: ApprovalKind = {
  isFromUnitHead: true,
  label: 'edition.one',
  subject: findingEditionSubject,
  routes: [governorApprovalRoute, deputyApprovalRoute],
  href: findingEditionPath,
  stake: assessDutyWaiverConflictOfInterest,
  async parents(db, id) {
    const finding = (await loadEditionForDocument(db, id))?.finding
    if (!finding) return []
    const engagement = finding.engagementId ? [{subject: 'Engagement', id: finding.engagementId}] : []
    return [{subject: 'Finding', id: finding.id}, ...engagement]
  },
  async draw(db, id, names) {
    const read = await loadEditionForDocument(db, id)
    if (!read) return null
    const {finding, act, about} = read
    // Compare with the finding's current values, because an extension may have changed its due date since the proposal.
    const edition = {
      ...read.edition,
      content: JSON.stringify({...parseFindingEditionContent(read.edition), was: pickFindingWording(finding)}),
    }
    const {unitId, agencyId, agencyName, engagementId} = finding
    const {say, usedNames} = createSubmittedNameLookup(names)
    const decidedOn = (await engagementById(db, engagementId ?? ''))?.reportDecidedOn ?? null
    const orders = await listOrdersToAgency(db, {engagementId: engagementId ?? '', agencyId})
    const {title, conditionFound, ownCondition = null, recommendation} = parseFindingEditionContent(edition).was
    return {
      unitId,
      unitName: (await loadAuditUnitNames(db, [unitId])).get(unitId) ?? '',
      title: `ขอ${act}: ${finding.engagementTitle}`,
      amount: null,
      names: usedNames,
      facts: {
        การแก้ไขหรือถอน: codedFact([edition.kind, finding.number], act),
        ข้อตรวจพบเดิม: title,
        เรื่องที่ตรวจสอบ: finding.engagementTitle,
        สภาพที่พบ: conditionFound,
        ข้อเสนอแนะ: recommendation,
        เหตุผล: edition.reason,
        รายการที่แก้ไข: listAmendmentFacts(edition),
        ข้อสั่งการ: orders.map(({id, what}) => ({id, ข้อความ: what})),
      },
      ...buildBodyFromStandardWording({
        kind: 'finding-edition-request',
        unitId,
        shipped: defaultWording,
        required: {
          การแก้ไขหรือถอน: act,
          ข้อความที่แจ้งไว้: [
            ...buildLabelledDocumentBlocks('สภาพที่พบ', conditionFound),
            ...buildLabelledDocumentBlocks('รายละเอียดที่พบ ณ หน่วยรับตรวจนี้', ownCondition),
            ...buildLabelledDocumentBlocks('ข้อเสนอแนะ', recommendation),
            ...(edition.kind === 'withdrawal' ? findingAmountBlocks(finding) : []),
          ],
          เหตุผลและรายละเอียด: buildFindingEditionPrintBlocks(edition),
          ผลต่อข้อสั่งการ: orderBlocks(orders, edition),
        },
        optional: {
          ข้อตรวจพบเดิม: about,
          หน่วยรับตรวจ: say(agencyId, agencyName),
          วันที่พิจารณา: formatLongDateOrDash(decidedOn),
        },
      }),
    }
  },
  async requireAuthor(deps, db, caller, id) {
    const edition = orNotFound(await findingEditionById(db, id))
    const finding = await requireFindingAuthor(deps, db, caller, edition.findingId, 'propose')
    const stage = isEditionProposed(edition) ? 'draft' : 'frozen'
    return {record: buildFindingEventSubject(finding), href: findingEditionPath(id), stage}
  },
  printed: findingEditionLetter,
  propose: submitFindingEdition,
  ended: applyFindingEditionOutcome,
}
