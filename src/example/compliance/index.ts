// Seeds the demo province's compliance results, with their history and follow-up.
import type {Deps} from '#core'
import type {RuleFile} from '#core/rules'
import {requireCatalogueRule} from '#core/rules/engine'
import {fixedInstantClock} from '#lib'
import {findRootUnitId, runComplianceCheck} from '#modules/compliance'
import {compliancePaths} from '#modules/compliance/addresses.ts'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {draftRuleChange} from '#modules/compliance/change/change.actions.ts'
import {calculateDraftImpact} from '#modules/compliance/change/impact.actions.ts'
import {buildRuleFromTemplate} from '#modules/compliance/change/patterns.ts'
import {requestException} from '#modules/compliance/follow-up/exception.actions.ts'
import {assignResult, recordResultExplanation} from '#modules/compliance/follow-up/follow-up.actions.ts'
import {ensureBreachForecastStored} from '#modules/compliance/forecast/make-forecast.ts'
import {findOpenAccountId} from '#services/accounts'
import {signApprovalRequest} from '#services/approvals'
import {addDays, addYears, fiscalYearEnd, fiscalYearOf} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {seedSignedComplianceStatement} from './statement.ts'
import {complianceText as text} from './texts/index.ts'

const weeksChecked = 13

/**
 * Runs the compliance check for each week of the last three months and for the ends of earlier years, so that the demo
 * has a history.
 */
export async function demo(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  for (let weeksAgo = weeksChecked; weeksAgo > 0; weeksAgo -= 1) {
    const day = addDays(today, -7 * weeksAgo)
    await runComplianceCheck({...deps, clock: fixedInstantClock(day, `${day}T01:00:00.000Z`)})
  }
  await runComplianceCheck(deps, {full: true})
  const year = fiscalYearOf(today)
  for (const before of [year - 2, year - 1]) await runComplianceCheck(deps, {asOf: fiscalYearEnd(before)})
  await followUp(deps)
  await ensureBreachForecastStored(deps)
  await draftOwnRule(deps)
  await seedSignedComplianceStatement(deps)
}

/**
 * Follows up two breaches: a wrong retirement date is assigned to an officer, and a late probation evaluation is
 * explained and granted an exception.
 */
async function followUp(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const as = createBackdatedRunner(deps, today)
  const breachOf = (ruleId: string) =>
    deps.db
      .selectFrom('ruleResult')
      .select('id')
      .where((where) => where.and({ruleId, outcome: 'breached'}))
      .orderBy('label')
      .executeTakeFirst()
  const misdated = await breachOf('civil-service/retirement-date')
  const assignment = {
    assigneeId: (await findOpenAccountId(deps.db, 'hr-officer')) ?? null,
    assigneeName: null,
    assignedOn: today,
    dueOn: addDays(today, 10),
    instruction: text.retirementInstruction,
  }
  if (misdated) await as('hr-head', (tx) => assignResult(tx, deps, misdated.id, assignment, 0))

  const late = await breachOf('civil-service/probation-evaluated')
  if (!late) return
  const explanation = text.lateProbation.explanation
  const empty = {actionTaken: null, correctedOn: null, files: [], wrongScans: [], reason: null}
  await as('hr-officer', (tx) => recordResultExplanation(tx, deps, late.id, {...empty, explanation}, 0))
  const grounds = {justification: explanation, evidence: text.lateProbation.evidence, untilOn: addDays(today, 30)}
  const id = await as('hr-head', (tx) => requestException(tx, deps, late.id, {...grounds, route: null, files: []}))
  await as('governor', (tx) =>
    signApprovalRequest(tx, deps, id, {outcome: 'approve', words: null, returnTo: null, version: 1}),
  )
}

/** Drafts an office-defined rule that the chief auditor is trying out. As a draft, it changes no result. */
async function draftOwnRule(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const fromDay = addYears(today, -1)
  const {subject} = requireCatalogueRule(loadBuiltInRuleCatalogue(deps), 'internal-auditors/finding-five-parts')
  const examples = [
    {key: 'met', day: today, laterDay: addDays(today, 3)},
    {key: 'breached', day: today, laterDay: addDays(today, 20)},
  ]
  const choices = {fact: 'respondedOn', since: 'issuedOn', limit: 7, only: null, fromDay}
  const {cases, ...meaning} = buildRuleFromTemplate('within', subject, {...choices, examples})
  const file: RuleFile = {
    id: 'internal-auditors/office-quick-response',
    subject: subject.name,
    title: {th: 'หน่วยรับตรวจชี้แจงข้อตรวจพบภายใน 7 วัน', en: 'Findings answered within 7 days'},
    severity: 'low',
    citation: {
      instrument: text.ownRuleInstrument,
      clause: null,
      certainty: 'practice',
      fact: 'office',
      reviewBy: addYears(today, 1),
    },
    remedy: {th: 'ติดตามคำชี้แจงจากหน่วยรับตรวจ', en: 'Ask the agency for its answer.'},
    ...meaning,
  }
  const unitId = (await findRootUnitId(deps.db)) ?? ''
  const typed = {path: compliancePaths.change(`new/${subject.name}/within`), values: {...choices, title: file.title.th}}
  const id = await createBackdatedRunner(deps, today)('chief-auditor', (tx) =>
    draftRuleChange(tx, deps, {
      unitId,
      keeper: 'chief-auditor',
      ruleId: file.id,
      edit: {kind: 'add', file, cases},
      fromDay,
      reason: '',
      typed,
    }),
  )
  await calculateDraftImpact(deps, id)
}
