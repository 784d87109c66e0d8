// The schema of the figures that an annual audit report freezes when it is proposed.
import {z} from 'zod'

const unitStatusSchema = z.object({title: z.string(), text: z.string()})

const fateSchema = z.object({
  outcome: z.enum(['carried', 'dropped']),
  reason: z.string(),
  year: z.number(),
  day: z.string(),
})

const auditOutcomeSchema = z.object({
  title: z.string(),
  label: z.string(),
  origin: z.enum(['carried', 'dropped', 'earlier', 'plan', 'special']),
  outcome: z.enum([
    'begun',
    'cancelled',
    'notBegun',
    'notified',
    'overdue',
    'overdueNotBegun',
    'reported',
    'reportedLate',
  ]),
  day: z.string().nullable(),
  reason: z.string().nullish(),
  specialDueOn: z.string().nullish(),
  fate: fateSchema.optional(),
})

const balanceSchema = z.object({count: z.number(), amount: z.number()})

const periodBalancesSchema = z.object({
  added: balanceSchema,
  closing: balanceSchema,
  opening: balanceSchema,
  reopened: z.number(),
  closed: z.number(),
  lastReport: z
    .object({until: z.string(), count: z.number(), amount: z.number().nullable(), recounted: balanceSchema})
    .nullable(),
})

const unreturnedSchema = z.object({
  title: z.string(),
  label: z.string(),
  amount: z.number(),
  closedOn: z.string().nullable(),
  reason: z.string().nullable(),
})

const tortTotalsSchema = z.object({outstanding: z.number(), counted: z.number(), unjudged: z.number()})

const countedSchema = z.object({label: z.string(), count: z.number()})

/**
 * The comparison with the fiscal year `year`. A figure that is unknown is null. `source` says where that year's figures
 * come from. There are no rows if its report is on `paper`, or if there are no records (`none`).
 */
const comparisonSchema = z.object({
  year: z.number(),
  source: z.enum(['report', 'records', 'paper', 'none']),
  asOf: z.string().optional(),
  recordsBeginOn: z.string().optional(),
  gap: z.literal(true).optional(),
  rows: z.array(
    z.object({
      measure: z.enum([
        'planned',
        'reported',
        'minutes',
        'issued',
        'severity',
        'category',
        'implemented',
        'implementedPercent',
        'damage',
        'wronglyPaid',
        'toReturn',
        'returned',
      ]),
      label: z.string().nullable(),
      last: z.number().nullable(),
      current: z.number().nullable(),
    }),
  ),
})

export type YearComparison = z.infer<typeof comparisonSchema>

export const annualFiguresSchema = z.object({
  asOf: z.string(),
  gap: z.literal(true).optional(),
  unitStatus: z.array(unitStatusSchema).optional(),
  plannedItems: z.number(),
  plannedDays: z.number(),
  opened: z.number(),
  special: z.number(),
  reported: z.number(),
  closed: z.number(),
  minutes: z.number(),
  submitted: z.number(),
  inTime: z.number(),
  reportsOverdue: z.number().optional(),
  overdueByOrderOnly: z.number().optional(),
  ordered: z.number().optional(),
  orderedInTime: z.number().optional(),
  audits: z.array(auditOutcomeSchema).optional(),
  issued: z.number(),
  implemented: z.number(),
  open: z.number(),
  balances: periodBalancesSchema.optional(),
  openOfOthers: z.number().optional(),
  openVerified: z.number().optional(),
  unreturned: z.array(unreturnedSchema).optional(),
  tort: tortTotalsSchema.optional(),
  bySeverity: z.array(countedSchema),
  byCategory: z.array(z.object({label: z.string().nullable(), count: z.number()})).optional(),
  byAgency: z.array(countedSchema),
  ages: z.array(countedSchema),
  damage: z.number(),
  wronglyPaid: z.number(),
  toReturn: z.number(),
  returned: z.number(),
  training: z.array(z.object({label: z.string(), minutes: z.number()})),
  colleagueReviews: z.number(),
  peerReviews: z.number(),
  secondLooks: z.number(),
  comparison: comparisonSchema.optional(),
})
