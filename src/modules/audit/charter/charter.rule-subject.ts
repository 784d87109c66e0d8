import type {RuleSubject} from '#core/rules'
import {chartersToJudge} from './audit-charter.store.ts'
import {charterPath} from './audit-charter.ts'
import {auditCharter} from './audit-charter-facts.ts'

/** The charter in force of each audit unit or, if there is none, the draft, as the rules check it. */
export const charterRuleSubject: RuleSubject = {
  subject: auditCharter,
  record: 'AuditCharter',
  keeper: 'chief-auditor',
  async facts({db}, which) {
    const rows = await chartersToJudge(db, which)
    return rows.map(({id, unitId, unitName, edition, approvedOn, approvedBy, publishedOn, reviewedOn}) => ({
      id,
      unitId,
      label: `กฎบัตร ฉบับที่ ${edition} ${unitName}`,
      facts: {approvedOn, approvedBy, publishedToAuditeesOn: publishedOn, reviewedOn},
    }))
  },
  mend: (id) => charterPath(id),
}
