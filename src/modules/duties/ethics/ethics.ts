// Ethics records: the office's yearly activities, officials' questions, and breaches of conduct that are not
// disciplinary offences.
import editions from '#rules/parameters/ethics-standards.json' with {type: 'json'}
import type {Day} from '#thai'

export const activityKinds = ['activity', 'training', 'clean-thailand'] as const

export const documentKinds = ['plan', 'report'] as const
export type DocumentKind = (typeof documentKinds)[number]

/**
 * The definitions of the ethics plan and the yearly report. `act` names the approval when it is recorded from paper,
 * and `column` stores the approved request's ID.
 */
export const ethicsDocuments = {
  plan: {
    matter: 'ethics-plan',
    act: 'ethics-plan-approved',
    column: 'planRequestId',
    label: 'ethics.document.plan',
    title: 'แผนการส่งเสริมจริยธรรม',
  },
  report: {
    matter: 'ethics-report',
    act: 'ethics-report-approved',
    column: 'reportRequestId',
    label: 'ethics.document.report',
    title: 'รายงานผลการดำเนินงานด้านจริยธรรม',
  },
} as const

/** The measures for a breach of conduct. The Civil Service Act allows no others, and no fines (EC-05). */
export const measures = ['warning', 'weighed', 'development'] as const

export const standardsOn = (day: Day) => editions.findLast(({from}) => from <= day) ?? (editions[0] as Edition)
type Edition = (typeof editions)[number]

declare module '#core' {
  interface Database {
    ethicsYear: YearTable
    ethicsActivity: ActivityTable
    ethicsPlannedActivity: PlannedActivityTable
    ethicsQuestion: QuestionTable
    ethicsBreach: BreachTable
  }
}

/** The columns shared by all ethics tables. `unitId` is the province's ID. */
type Own = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

type YearTable = Own & {
  dutyId: string
  responsible: string
  namedBy: string | null
  namedOn: Day | null
  remarks: string | null
  sentOn: Day | null
  letter: string | null
  /** The requests that approved the plan and the report. Each is null while its document is being drafted or amended. */
  planRequestId: string | null
  reportRequestId: string | null
}

type PlannedActivityTable = Own & {
  dutyId: string
  kind: (typeof activityKinds)[number]
  title: string
  plannedOn: Day
  target: string | null
  notHeldReason: string | null
}

type ActivityTable = Own & {
  dutyId: string
  kind: (typeof activityKinds)[number]
  title: string
  heldOn: Day
  staff: number
  citizens: number
  words: string | null
  /** The planned activity that this activity carried out. */
  plannedId: string | null
}

type QuestionTable = Own & {
  accountId: string
  askedOn: Day
  question: string
  answer: string | null
  answeredOn: Day | null
  answeredByName: string | null
  /** A general version of the advice, which all staff can read. */
  forAll: string | null
  /** The date on which the question was withdrawn as a mistake. Withdrawn questions are not counted. */
  withdrawnOn: Day | null
}

type BreachTable = Own & {
  officialId: string
  /** The text of the breached standard, as worded when the breach was recorded. */
  standard: string
  what: string
  measure: (typeof measures)[number]
  orderedBy: string
  orderedOn: Day
  result: string | null
  retractedOn: Day | null
  reason: string | null
}

export const questionSubject = 'EthicsQuestion'
export const breachSubject = 'EthicsBreach'

export const ethicsPath = '/duties/ethics'
export const questionPath = (id: string): string => `${ethicsPath}/questions/${id}`
export const breachesPath = `${ethicsPath}/breaches`
export const breachPath = (id: string): string => `${breachesPath}/${id}`
export const ethicsYearPath = (dutyId: string): string => `${ethicsPath}/years/${dutyId}`
