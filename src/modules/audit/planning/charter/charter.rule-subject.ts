import type {RuleSubject, Subject} from '#core/rules'
import {listPaperEntries} from '#services/signatures'
import {approverMessageKeys, approvers} from '../../approver.ts'
import {loadCharterBatch} from './audit-charter.store.ts'
import {findFormToFixCharterBreach} from './resolving-forms.ts'

const auditCharter: Subject = {
  name: 'audit-charter',
  label: {th: 'กฎบัตรการตรวจสอบภายใน', en: 'internal audit charter'},
  facts: {
    approvedOn: {type: 'date', label: {th: 'วันที่อนุมัติกฎบัตร', en: 'day the charter was approved'}},
    approvedBy: {
      type: 'text',
      values: approvers,
      valueKeys: approverMessageKeys,
      none: true,
      label: {th: 'ผู้อนุมัติกฎบัตร', en: 'who approved the charter'},
    },
    publishedToAuditeesOn: {
      type: 'date',
      label: {th: 'วันที่เผยแพร่กฎบัตรให้หน่วยรับตรวจทราบ', en: 'day the charter was published to auditees'},
    },
    reviewedOn: {
      type: 'date',
      label: {th: 'วันที่ทบทวนกฎบัตรครั้งล่าสุด', en: 'day the charter was last reviewed'},
    },
  },
}

/**
 * Supplies the compliance rules with facts about each audit unit's charter in force, or about its draft if no charter
 * is in force.
 */
export const charterRuleSubject: RuleSubject = {
  subject: auditCharter,
  record: 'AuditCharter',
  keeper: 'chief-auditor',
  async facts({db}, which) {
    const rows = await loadCharterBatch(db, which)
    // A charter that was approved on paper may have been circulated too, although the optional date was left empty.
    const onPaper = new Set<string>()
    for (const {id} of rows) if ((await listPaperEntries(db, {subject: 'AuditCharter', id})).length > 0) onPaper.add(id)
    return rows.map(({id, unitId, unitName, edition, approvedOn, approvedBy, publishedOn, reviewedOn}) => ({
      id,
      unitId,
      label: `กฎบัตร ฉบับที่ ${edition} ${unitName}`,
      facts: {
        approvedOn,
        approvedBy,
        publishedToAuditeesOn: publishedOn ?? (onPaper.has(id) ? undefined : null),
        reviewedOn,
      },
    }))
  },
  mend: findFormToFixCharterBreach,
}
