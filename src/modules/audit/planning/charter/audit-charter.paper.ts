// The memorandum that submits the charter to the governor for approval.

import type {Reader} from '#core'
import {
  type ApprovalKind,
  type ApprovalRequest,
  assessPlanApprovalConflictOfInterest,
  createSubmittedNameLookup,
  textBlock,
} from '#services/approvals'
import {buildBodyFromStandardWording} from '#services/documents'
import {deputyApprovalRoute, governorApprovalRoute} from '../../approval.ts'
import {reopenCharter} from '../../from-paper/decision-withdrawal.actions.ts'
import {defineAuditMemorandum} from '../../memorandum.ts'
import {loadAuditUnitNames} from '../auditor/auditor.store.ts'
import {applyCharterDecision, proposeCharter} from './audit-charter.actions.ts'
import {charterById, charters, listUnitCharters} from './audit-charter.store.ts'
import {charterApprovalKindName, charterPath} from './audit-charter.ts'

export const charterMemoTemplate = defineAuditMemorandum({
  matter: charterApprovalKindName,
  subject: 'AuditCharter',
  back: charterPath,
  hasPaperForm: true,
  draw: (db, id) => buildCharterRequest(db, id),
  async requireProposer(db, {ability}, id) {
    const {unitId, state} = await charters.require(db, ability, id, 'propose')
    return {unitId, isDraft: state === 'draft'}
  },
})

export const charterApproval: ApprovalKind = {
  isFromUnitHead: true,
  label: 'audit.charter.one',
  subject: 'AuditCharter',
  routes: [governorApprovalRoute, deputyApprovalRoute],
  href: charterPath,
  draw: buildCharterRequest,
  printed: charterMemoTemplate,
  requireAuthor: charterMemoTemplate.requireAuthor,
  async stake(typing, id) {
    const row = await charterById(typing.db, id)
    const all = row ? await listUnitCharters(typing.db, [row.unitId]) : []
    const isAmendment = all.some((each) => each.id !== id && each.approvedOn !== null)
    return assessPlanApprovalConflictOfInterest(
      typing,
      {subject: 'AuditCharter', table: 'auditCharter', id},
      isAmendment,
    )
  },
  propose: proposeCharter,
  ended: applyCharterDecision,
  reopen: reopenCharter,
}

const shipped = `
  {หน่วยตรวจสอบ}ขอเสนอกฎบัตรการตรวจสอบภายใน ฉบับที่ {ฉบับที่} ซึ่งกำหนดวัตถุประสงค์ อำนาจหน้าที่ และความรับผิดชอบของงานตรวจสอบภายใน เพื่อเผยแพร่ให้หน่วยรับตรวจทราบ ดังนี้
  {ข้อความของกฎบัตร}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ`

async function buildCharterRequest(
  db: Reader,
  id: string,
  frozen?: ApprovalRequest['names'],
): Promise<ApprovalRequest | null> {
  const row = await charterById(db, id)
  if (!row) return null
  const {say, usedNames} = createSubmittedNameLookup(frozen)
  const unitName = say(row.unitId, (await loadAuditUnitNames(db, [row.unitId])).get(row.unitId) ?? '')
  return {
    unitId: row.unitId,
    unitName,
    title: `ขออนุมัติกฎบัตรการตรวจสอบภายใน ฉบับที่ ${row.edition}`,
    amount: null,
    ...buildBodyFromStandardWording({
      kind: charterApprovalKindName,
      unitId: row.unitId,
      shipped,
      required: {ข้อความของกฎบัตร: row.text.split(/\n+/).map((line) => textBlock(line.trim()))},
      optional: {หน่วยตรวจสอบ: unitName, ฉบับที่: String(row.edition)},
    }),
    facts: {ข้อความของกฎบัตร: row.text},
    names: usedNames,
  }
}
