// The steps into a new fiscal year. Nobody ticks them off: each is read from the records that its reader keeps.
import {
  type Ability,
  type Action,
  anyTable,
  type Caller,
  canSome,
  type Deps,
  modulesFor,
  type Reader,
  type Subject,
  type Table,
  visible,
} from '#core'
import {addMonths, type Day, fiscalYearOf, fiscalYearStart} from '#thai'

type Step = {
  name: string
  group: 'audit' | 'people' | 'office'
  module: string
  href: string
  /** It cannot be taken before 1 October. */
  afterTurn?: true
  isHis: boolean
  isDone(): Promise<boolean>
}

/** From August on it is the coming year. */
const yearAhead = (today: Day): number => fiscalYearOf(addMonths(today, 2))

function allSteps(db: Reader, ability: Ability, year: number): Step[] {
  const firstDay = fiscalYearStart(year)
  const thisYear = {fiscalYear: year}
  const lastYear = {fiscalYear: year - 1}

  /** A step of whoever may do `action`. It is done once a row that he keeps has these values, and the column `filled`. */
  const recorded = <S extends Subject>(
    action: Action<S>,
    subject: S,
    table: Table,
    values: Record<string, unknown>,
    filled = 'id',
  ) => ({
    isHis: canSome(ability, action, subject),
    async isDone() {
      const rows = anyTable(db)
        .selectFrom(table as 'any')
        .select('id')
        .where(visible(ability, action, subject, table))
      const row = await rows
        .where((where) => where.and(values))
        .where(filled, 'is not', null)
        .limit(1)
        .executeTakeFirst()
      return row !== undefined
    },
  })

  const audit = {group: 'audit', module: 'audit'} as const
  const performance = {group: 'people', module: 'performance'} as const
  return [
    {
      ...audit,
      name: 'risk',
      href: `/audit/risk?year=${year}`,
      ...recorded('draft', 'RiskAssessment', 'riskAssessment', thisYear, 'completedOn'),
    },
    {
      ...audit,
      name: 'planDraft',
      href: '/audit/plans',
      ...recorded('draft', 'AnnualAuditPlan', 'annualAuditPlan', thisYear),
    },
    {
      ...audit,
      name: 'planApproval',
      href: '/audit/plans',
      ...recorded('propose', 'AnnualAuditPlan', 'annualAuditPlan', thisYear, 'approvedOn'),
    },
    {
      ...audit,
      name: 'annualReport',
      href: '/audit/annual-reports',
      afterTurn: true,
      ...recorded('draft', 'AnnualAuditReport', 'annualAuditReport', lastYear, 'notedOn'),
    },
    {
      ...audit,
      module: 'quality',
      name: 'selfAssessment',
      href: '/audit/quality/assessments',
      ...recorded('edit', 'QualityAssessment', 'qualityAssessment', {...lastYear, kind: 'self'}, 'completedOn'),
    },
    {
      ...performance,
      name: 'agreements',
      href: `/agreements?year=${year}`,
      ...recorded('reopen', 'Agreement', 'agreement', thisYear),
    },
    {
      ...performance,
      name: 'appraisalRound',
      href: '/appraisal/rounds',
      ...recorded('edit', 'AppraisalRound', 'appraisalRound', thisYear, 'announcedOn'),
    },
    {
      group: 'people',
      module: 'salary',
      name: 'salaryRound',
      href: '/personnel/salary-rounds',
      afterTurn: true,
      ...recorded('edit', 'SalaryRound', 'salaryRound', {effectiveOn: firstDay}, 'orderedOn'),
    },
    {
      group: 'people',
      module: 'development',
      name: 'development',
      href: `/duties/development?year=${year}`,
      ...recorded('edit', 'DevelopmentYear', 'developmentYear', thisYear, 'approvedOn'),
    },
    {
      group: 'office',
      module: 'integrity',
      name: 'giftPolicy',
      href: '/integrity/gift-policies',
      afterTurn: true,
      ...recorded('propose', 'GiftPolicy', 'giftPolicy', thisYear, 'declaredOn'),
    },
    {
      group: 'office',
      module: 'control',
      name: 'riskPlan',
      href: '/duties/control',
      ...recorded('edit', 'RiskPlan', 'riskPlan', thisYear, 'approvedOn'),
    },
  ]
}

/** The reader's own steps, in the order in which they are taken. */
export async function stepsOf(deps: Deps, caller: Caller) {
  const today = deps.clock.today()
  const year = yearAhead(today)
  const inUse = modulesFor(deps, caller).map(({name}) => name)
  const own = allSteps(deps.db, caller.ability, year).filter(({module, isHis}) => isHis && inUse.includes(module))
  const steps = own.map(async ({name, group, href, afterTurn, isDone}) => {
    const isEarly = afterTurn && today < fiscalYearStart(year)
    return {name, group, href, state: (await isDone()) ? 'done' : isEarly ? 'later' : 'open'}
  })
  return {year, steps: await Promise.all(steps)}
}
