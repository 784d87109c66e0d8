import {type Ability, canSome} from '#core'
import type {SetupChecklist} from '#services/tasks'
import {selectCurrentAuditors} from './planning/auditor/auditor.store.ts'
import {auditorsPath} from './planning/auditor/auditor.ts'
import {chartersPath} from './planning/charter/audit-charter.ts'
import {plansPath} from './planning/plan/annual-audit-plan.ts'
import {riskPath} from './planning/risk/risk-assessment.ts'
import {schedulePath} from './planning/schedule/slot.ts'
import {universePath} from './planning/universe/auditable.ts'

// An office starts in the middle of a year, with a plan that is already signed. That plan therefore comes first.
const steps: SetupChecklist['steps'] = [
  {
    messages: 'auditStart.auditors',
    href: auditorsPath,
    doneBy: (db) => selectCurrentAuditors(db).select('official.id'),
  },
  {
    messages: 'auditStart.plan',
    href: plansPath,
    doneBy: (db) => db.selectFrom('annualAuditPlan').select('id').where('approvedOn', 'is not', null),
  },
  {messages: 'auditStart.engagement', href: schedulePath, doneBy: (db) => db.selectFrom('engagement').select('id')},
  {
    messages: 'auditStart.charter',
    href: chartersPath,
    doneBy: (db) => db.selectFrom('auditCharter').select('id').where('approvedOn', 'is not', null),
  },
  {messages: 'auditStart.universe', href: universePath, doneBy: (db) => db.selectFrom('auditable').select('id')},
  {
    messages: 'auditStart.risk',
    href: riskPath,
    doneBy: (db) => db.selectFrom('riskAssessment').select('id').where('completedOn', 'is not', null),
  },
]

export const firstSteps = async (ability: Ability): Promise<SetupChecklist | null> =>
  canSome(ability, 'draft', 'AnnualAuditPlan') ? {title: 'auditStart.title', steps} : null
