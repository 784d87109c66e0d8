// Registers the audit module's record types. Anyone who may read an auditor or audit unit may also read its history.

import {canSome, type RecordKind} from '#core'
import {ledgers} from './analytics/ledger/ledger.store.ts'
import {engagements} from './fieldwork/engagement/engagement.store.ts'
import {matrixTemplates} from './fieldwork/matrix/library/library.store.ts'
import {workingPapers} from './fieldwork/paper/working-paper.store.ts'
import {procedureTemplates} from './fieldwork/programme/procedure-template.store.ts'
import {documentRequests} from './fieldwork/request/document-request.store.ts'
import {teamRecords} from './fieldwork/team/team.record.ts'
import {annualReports} from './follow-up/annual-report/annual-report.store.ts'
import {findings} from './follow-up/finding/finding.store.ts'
import {followUpRecords} from './follow-up/finding/follow-up/follow-up.record.ts'
import {followUpRounds} from './follow-up/round/round.ts'
import {tortRecords} from './follow-up/tort/tort.store.ts'
import {
  loadAuditorNames,
  loadAuditUnitNames,
  visibleAuditorIds,
  visibleAuditUnitIds,
} from './planning/auditor/auditor.store.ts'
import {auditorPath, auditorsPath} from './planning/auditor/auditor.ts'
import {charters} from './planning/charter/audit-charter.store.ts'
import {longTermPlans} from './planning/long-term-plan/long-term-audit-plan.store.ts'
import {annualAuditPlans} from './planning/plan/annual-audit-plan.store.ts'
import {riskAssessments} from './planning/risk/risk-assessment.store.ts'
import {auditables} from './planning/universe/auditable.store.ts'

export const records: Record<string, RecordKind> = {
  ...teamRecords,
  ...engagements.record,
  ...workingPapers.record,
  ...ledgers.record,
  ...findings.record,
  ...annualReports.record,
  ...followUpRecords,
  ...followUpRounds.record,
  ...tortRecords,
  ...documentRequests.record,
  ...auditables.record,
  ...riskAssessments.record,
  ...annualAuditPlans.record,
  ...charters.record,
  ...longTermPlans.record,
  Auditor: {
    label: 'audit.record.auditor',
    readable: (db, ability) => (canSome(ability, 'read', 'Auditor') ? visibleAuditorIds(db, ability) : null),
    href: auditorPath,
    names: loadAuditorNames,
  },
  AuditUnit: {
    label: 'audit.record.unit',
    readable: (db, ability) => (canSome(ability, 'read', 'AuditUnit') ? visibleAuditUnitIds(db, ability) : null),
    href: () => auditorsPath,
    names: loadAuditUnitNames,
  },
  ...procedureTemplates.record,
  ...matrixTemplates.record,
}
