// Whoever may read the record of an auditor or audit unit may read its history.

import {canSome, type RecordKind} from '#core'
import {annualReports} from './annual-report/annual-report.store.ts'
import {auditorNames, auditUnitNames, visibleAuditorIds, visibleAuditUnitIds} from './auditor/auditor.store.ts'
import {auditorPath, auditorsPath} from './auditor/auditor.ts'
import {charters} from './charter/audit-charter.store.ts'
import {engagements} from './engagement/engagement.store.ts'
import {findings} from './finding/finding.store.ts'
import {followUpRecords} from './finding/follow-up/follow-up.record.ts'
import {ledgers} from './ledger/ledger.store.ts'
import {longTermPlans} from './long-term-plan/long-term-audit-plan.store.ts'
import {templates} from './matrix/library/library.store.ts'
import {papers} from './paper/working-paper.store.ts'
import {plans} from './plan/annual-audit-plan.store.ts'
import {library} from './programme/procedure-template.store.ts'
import {requests} from './request/document-request.store.ts'
import {riskAssessments} from './risk/risk-assessment.store.ts'
import {teamRecords} from './team/team.record.ts'
import {tortRecords} from './tort/tort.store.ts'
import {auditables} from './universe/auditable.store.ts'

export const records: Record<string, RecordKind> = {
  ...teamRecords,
  ...engagements.record,
  ...papers.record,
  ...ledgers.record,
  ...findings.record,
  ...annualReports.record,
  ...followUpRecords,
  ...tortRecords,
  ...requests.record,
  ...auditables.record,
  ...riskAssessments.record,
  ...plans.record,
  ...charters.record,
  ...longTermPlans.record,
  Auditor: {
    label: 'audit.record.auditor',
    readable: (db, ability) => (canSome(ability, 'read', 'Auditor') ? visibleAuditorIds(db, ability) : null),
    href: auditorPath,
    names: auditorNames,
  },
  AuditUnit: {
    label: 'audit.record.unit',
    readable: (db, ability) => (canSome(ability, 'read', 'AuditUnit') ? visibleAuditUnitIds(db, ability) : null),
    href: () => auditorsPath,
    names: auditUnitNames,
  },
  ...library.record,
  ...templates.record,
}
