// The paper that asks the governor to amend or withdraw a finding on which he has decided.
import {type ApprovalKind, type DocumentBlock, heading, labelled, nameFreezer, ownDuty, text} from '#services/approvals'
import {throughDeputy, toGovernor} from '../../../approval.ts'
import {engagementById} from '../../../fieldwork/engagement/engagement.store.ts'
import {auditUnitNames} from '../../../planning/auditor/auditor.store.ts'
import {ordersGiven} from '../../auditee/notice.store.ts'
import {longDay} from '../finding.paper.ts'
import type {FindingEditionTable} from '../tables.ts'
import {editionEnded, sendEditionUp} from './edition.actions.ts'
import {editionLetter, editionToWrite} from './edition.letter.ts'
import {editionBlocks} from './edition.text.ts'
import {contentOf, editionPath, editionSubject, wordingOf} from './edition.ts'

/** An order need not name its finding, so the governor is shown all that he gave this agency. */
function orderBlocks(orders: readonly {what: string}[], {kind}: FindingEditionTable): DocumentBlock[] {
  if (orders.length === 0) return []
  const follows = kind === 'withdrawal' ? 'เป็นอันยุติ' : 'ให้ปฏิบัติตามข้อตรวจพบฉบับที่แก้ไข'
  return [
    heading('ข้อสั่งการที่ให้ไว้แก่หน่วยรับตรวจ'),
    ...orders.flatMap(({what}, at) => labelled(`${at + 1}.`, what)),
    text(`เมื่ออนุมัติแล้ว ข้อสั่งการเฉพาะส่วนที่เกี่ยวกับข้อตรวจพบนี้${follows} ส่วนอื่นคงเดิม`),
  ]
}

export const editionApproval: ApprovalKind = {
  label: 'edition.one',
  subject: editionSubject,
  routes: [toGovernor, throughDeputy],
  href: editionPath,
  stake: ownDuty,
  async draw(db, id, names) {
    const read = await editionToWrite(db, id)
    if (!read) return null
    const {finding, act, about} = read
    // it replaces the finding as that stands by now, whose day an extension may have moved
    const edition = {...read.edition, content: JSON.stringify({...contentOf(read.edition), was: wordingOf(finding)})}
    const {unitId, agencyId, agencyName, engagementId} = finding
    const {say, usedNames} = nameFreezer(names)
    const decidedOn = (await engagementById(db, engagementId ?? ''))?.reportDecidedOn ?? null
    const orders = await ordersGiven(db, {id: engagementId ?? '', agencyId})
    const {conditionFound, recommendation} = contentOf(edition).was
    return {
      unitId,
      unitName: (await auditUnitNames(db, [unitId])).get(unitId) ?? '',
      title: `ขอ${act}: ${finding.engagementTitle}`,
      amount: null,
      names: usedNames,
      document: {
        opening: `ตามที่ได้รายงาน${about} ของ${say(agencyId, agencyName)} ซึ่งได้พิจารณาแล้วเมื่อวันที่ ${longDay(decidedOn)} นั้น ขอ${act} ดังนี้`,
        blocks: [
          heading('ข้อตรวจพบตามที่แจ้งไว้'),
          ...labelled('สภาพที่พบ', conditionFound),
          ...labelled('ข้อเสนอแนะ', recommendation),
          ...editionBlocks(edition),
          ...orderBlocks(orders, edition),
        ],
        closing: `จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติให้${act} และแจ้งหน่วยรับตรวจต่อไป`,
      },
    }
  },
  printed: editionLetter,
  propose: sendEditionUp,
  ended: editionEnded,
}
