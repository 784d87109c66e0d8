// The annual audit plan of a fiscal year: its items, its capacity, and the high risks it leaves out. The governor
// decides on each edition.
import {z} from 'zod'
import {
  baht,
  choice,
  optionalChoice,
  optionalText,
  optionalThaiDate,
  problemAt,
  requiredText,
  thaiDate,
  wholeNumber,
  withCrossChecks,
} from '#web/fields'
import {approvers} from '../approver.ts'
import {auditKinds} from '../audit-kind.ts'
import {fiscalYear} from '../universe/auditable.ts'

export const planMatter = 'annual-audit-plan'

export const plansPath = '/audit/plans'
export const planPath = (id: string): string => `${plansPath}/${id}`

/** The months in the order of a fiscal year. */
export const fiscalMonths = [10, 11, 12, 1, 2, 3, 4, 5, 6, 7, 8, 9] as const

const version = z.coerce.number().int().catch(0)

export const newPlan = z.object({year: fiscalYear()})

/** The basis and the capacity of the plan. Days are working days of one auditor. */
export const planFoundation = withCrossChecks(
  z.object({
    longTermPlanId: optionalText(26),
    foundation: optionalText(8000),
    auditors: wholeNumber(1, 50),
    leaveDays: wholeNumber(0, 100),
    trainingDays: wholeNumber(0, 100),
    otherDays: wholeNumber(0, 200),
    reserveDays: wholeNumber(0, 2000),
    reserveBudget: baht({zero: true}),
    earlierOn: optionalThaiDate(),
    earlierBy: optionalChoice(approvers),
    earlierLetter: optionalText(120),
    version,
  }),
  ({earlierOn, earlierBy, earlierLetter}) => {
    const input = {earlierOn, earlierBy, earlierLetter}
    if (Object.values(input).every((each) => each == null)) return []
    return Object.entries(input).flatMap(([field, each]) => (each === null ? [problemAt(field, 'form.required')] : []))
  },
)

export type PlanFoundation = z.output<typeof planFoundation>

const many = (message: string) =>
  z
    .union([z.string(), z.array(z.string())])
    .nullish()
    .transform((given, context) => {
      const values = [given ?? []].flat().filter(Boolean)
      if (values.length > 0) return values
      context.addIssue({code: 'custom', message})
      return z.NEVER
    })

const months = many('audit.problem.month').transform((given, context) => {
  const chosen = fiscalMonths.filter((month) => given.includes(String(month)))
  if (chosen.length === new Set(given).size) return chosen as number[]
  context.addIssue({code: 'custom', message: 'form.choiceUnknown'})
  return z.NEVER
})

export const planItem = withCrossChecks(
  z.object({
    what: requiredText(240),
    agencyId: requiredText(26),
    auditableId: optionalText(26),
    kind: choice(auditKinds),
    objective: requiredText(4000),
    why: optionalText(4000),
    months,
    times: wholeNumber(1, 12),
    auditors: many('audit.problem.auditor'),
    personDays: wholeNumber(1, 2000),
    budget: baht({zero: true}),
    orderedBy: optionalText(200),
    orderLetter: optionalText(120),
    orderedOn: optionalThaiDate(),
    version,
  }),
  ({orderedBy, orderLetter, orderedOn}) => {
    if (orderedBy && orderLetter === null) return [problemAt('orderLetter', 'audit.problem.letter')]
    return orderedBy === null && (orderLetter || orderedOn) ? [problemAt('orderedBy', 'audit.problem.orderer')] : []
  },
)

export type PlanItemInput = z.output<typeof planItem>

export const omission = z.object({reason: requiredText(2000)})
export const newEdition = z.object({reason: requiredText(4000)})
export const planPublication = z.object({publishedOn: thaiDate(), publishedLetter: requiredText(120)})

/** The unit's capacity in the year against what the plan needs, in person-days. */
export type Capacity = {available: number; asked: number; reserve: number; left: number}

type Spent = {auditors: number; leaveDays: number; trainingDays: number; otherDays: number; reserveDays: number}

/**
 * Capacity: the working days of all auditors without leave, training and other work. Need: the items and the reserve.
 */
export function capacityOf(
  {auditors, leaveDays, trainingDays, otherDays, reserveDays}: Spent,
  items: readonly {personDays: number}[],
  workingDays: number,
): Capacity {
  const available = auditors * (workingDays - leaveDays - trainingDays - otherDays)
  const asked = items.reduce((sum, {personDays}) => sum + personDays, 0)
  return {available, asked, reserve: reserveDays, left: available - asked - reserveDays}
}
