// The checklist steps for a new fiscal year. Steps are not ticked manually; each status is derived from the records
// that the user maintains.

import {
  type Action,
  asUntypedDatabase,
  type Caller,
  can,
  canSome,
  type Deps,
  type Subject,
  type TableName,
  visible,
} from '#core'
import {listOpenAuditUnits, loadPlanningProgress} from '#modules/audit'
import {areFinalReportsSent, countAgreementRenewals} from '#modules/performance'
import {handoverTasks} from '#modules/personnel'
import {filterActionableTasks} from '#services/tasks'
import {addMonths, fiscalYearOf, fiscalYearStart} from '#thai'

type Step = {name: string; href: string; isDone: boolean; number: number}
type StepContext = {deps: Deps; caller: Caller; year: number}

/** The steps that cannot be done before the fiscal year starts on 1 October. */
const stepsAfterYearStart = ['annualReport', 'finalReports', 'salaryRound', 'giftPolicy']

/**
 * Creates an existence check over the rows of a table on which the user may perform `action`. Returns null if the user
 * lacks that permission.
 */
function createRowCheck<S extends Subject>(
  {deps, caller: {ability}}: StepContext,
  action: Action<S>,
  subject: S,
  table: TableName,
) {
  if (!canSome(ability, action, subject)) return null
  const rows = asUntypedDatabase(deps.db)
    .selectFrom(table as 'any')
    .select('id')
    .where(visible(ability, action, subject, table))
    .limit(1)
  /**
   * The returned function checks whether the user can see any row that matches `values`. `filled` names a column that
   * must also be non-null in that row.
   */
  return async (values: Record<string, unknown>, filled = 'id') =>
    (
      await rows
        .where((where) => where.and(values))
        .where(filled, 'is not', null)
        .execute()
    ).length > 0
}

/**
 * Builds one item of the new fiscal year's checklist. Returns no item if `isDone` is undefined, which means that the
 * item does not apply to the user. `number` is how many things remain to be done, for use in the item's note.
 */
const step = (name: string, href: string, isDone: boolean | undefined, number = 0): Step[] =>
  isDone === undefined ? [] : [{name, href, isDone, number}]

async function planSteps({deps: {db, clock}, caller: {ability}, year}: StepContext): Promise<Step[]> {
  if (!canSome(ability, 'draft', 'AnnualAuditPlan')) return []
  const unit = (await listOpenAuditUnits(db)).find(({id}) => can(ability, 'draft', 'AnnualAuditPlan', {unitId: id}))
  if (!unit) return []
  const {planId, state, undecided, isDrafted, isRiskConcluded, isPublished} = await loadPlanningProgress(
    db,
    {unitId: unit.id, year},
    clock.today(),
  )
  const plan = planId ? `/audit/plans/${planId}` : '/audit/plans'
  const proposes = canSome(ability, 'propose', 'AnnualAuditPlan')
  const publication = state === 'approved' && !isPublished ? `${plan}/publication` : plan
  const isSubmitted = state !== null && state !== 'draft'
  return [
    ...step(
      'carryOver',
      state === 'proposed' ? plan : `/audit/plans/carry-over?year=${year}`,
      undecided === 0,
      undecided,
    ),
    ...step('planDraft', isDrafted || isSubmitted ? plan : `/audit/plans/draft?year=${year}`, isDrafted || isSubmitted),
    ...step('risk', `/audit/risk?year=${year}`, isRiskConcluded),
    ...step('planApproval', plan, proposes ? state === 'approved' : undefined),
    ...step('planPublication', publication, proposes ? isPublished : undefined),
  ]
}

async function auditSteps(context: StepContext): Promise<Step[]> {
  const lastYear = {fiscalYear: context.year - 1}
  const hasAssessment = createRowCheck(context, 'edit', 'QualityAssessment', 'qualityAssessment')
  const hasReport = createRowCheck(context, 'draft', 'AnnualAuditReport', 'annualAuditReport')
  return [
    ...(await planSteps(context)),
    ...step(
      'selfAssessment',
      '/audit/quality/assessments',
      await hasAssessment?.({...lastYear, kind: 'self'}, 'completedOn'),
    ),
    ...step('annualReport', '/audit/annual-reports', await hasReport?.(lastYear, 'notedOn')),
  ]
}

/** Returns the handover step only while the user has a pending handover task. */
async function handoverSteps({deps, caller}: StepContext): Promise<Step[]> {
  const {accountId} = caller.actor
  const [next] = accountId
    ? filterActionableTasks(await handoverTasks(deps, {...caller, actor: {...caller.actor, accountId}}))
    : []
  return next ? step('handovers', next.href, false) : []
}

async function agreementSteps(context: StepContext): Promise<Step[]> {
  const {deps, caller, year} = context
  const hasAgreement = createRowCheck(context, 'draft', 'Agreement', 'agreement')
  if (!hasAgreement) return []
  const {open, done} = await countAgreementRenewals(deps.db, caller.ability, year, deps.clock.today())
  const isBegun = await hasAgreement({fiscalYear: year})
  // Hide the checklist items about performance agreements from ordinary officials who have no agreement. Every official
  // has permission to draft one, but few do, so the permission alone is not a useful test.
  if (open + done === 0 && !isBegun && !canSome(caller.ability, 'reopen', 'Agreement')) return []
  const isDrafted = isBegun && open === 0
  const unsigned = await Promise.all(
    ['draft', 'proposed', 'half-signed'].map((state) => hasAgreement({fiscalYear: year, state})),
  )
  const list = `/agreements?year=${year}`
  return [
    ...step('agreements', open + done > 0 ? `/agreements/renewal?year=${year}` : list, isDrafted),
    ...step('signing', list, isDrafted && !unsigned.includes(true)),
  ]
}

async function peopleSteps(context: StepContext): Promise<Step[]> {
  const {deps, caller, year: fiscalYear} = context
  const isReported = canSome(caller.ability, 'report', 'Agreement')
    ? await areFinalReportsSent(deps.db, caller.ability, fiscalYear - 1)
    : undefined
  const hasAppraisal = createRowCheck(context, 'edit', 'AppraisalRound', 'appraisalRound')
  const hasSalary = createRowCheck(context, 'edit', 'SalaryRound', 'salaryRound')
  const hasTraining = createRowCheck(context, 'edit', 'DevelopmentYear', 'developmentYear')
  return [
    ...(await handoverSteps(context)),
    ...(await agreementSteps(context)),
    ...step('finalReports', `/agreements?year=${fiscalYear - 1}`, isReported),
    ...step('appraisalRound', `/appraisal?year=${fiscalYear}`, await hasAppraisal?.({fiscalYear}, 'announcedOn')),
    ...step(
      'salaryRound',
      '/personnel/salary-rounds',
      await hasSalary?.({effectiveOn: fiscalYearStart(fiscalYear)}, 'orderedOn'),
    ),
    ...step('development', `/duties/development?year=${fiscalYear}`, await hasTraining?.({fiscalYear}, 'approvedOn')),
  ]
}

async function officeSteps(context: StepContext): Promise<Step[]> {
  const {year: fiscalYear} = context
  const hasPolicy = createRowCheck(context, 'propose', 'GiftPolicy', 'giftPolicy')
  const hasRiskPlan = createRowCheck(context, 'edit', 'RiskPlan', 'riskPlan')
  return [
    ...step('giftPolicy', '/integrity/gift-policies', await hasPolicy?.({fiscalYear}, 'declaredOn')),
    ...step('riskPlan', '/duties/control', await hasRiskPlan?.({fiscalYear}, 'approvedOn')),
  ]
}

/** Loads the user's checklist steps in order. From August on, the steps refer to the coming fiscal year. */
export async function loadNewYearSteps(deps: Deps, caller: Caller) {
  const today = deps.clock.today()
  const year = fiscalYearOf(addMonths(today, 2))
  const context = {deps, caller, year}
  const groups = {
    audit: await auditSteps(context),
    people: await peopleSteps(context),
    office: await officeSteps(context),
  }
  const steps = Object.entries(groups).flatMap(([group, some]) =>
    some.map(({name, href, isDone, number}) => {
      const isEarly = stepsAfterYearStart.includes(name) && today < fiscalYearStart(year)
      return {name, group, href, number, state: isDone ? 'done' : isEarly ? 'later' : 'open'}
    }),
  )
  return {year, steps}
}
