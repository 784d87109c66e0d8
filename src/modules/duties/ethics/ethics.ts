// Ethics: what the office does for it in a year, what officials ask, and breaches of conduct that are no offence.
import editions from '#rules/parameters/ethics-standards.json' with {type: 'json'}
import type {Day} from '#thai'

export const activityKinds = ['activity', 'training', 'clean-thailand'] as const

export const documentKinds = ['plan', 'report'] as const
export type DocumentKind = (typeof documentKinds)[number]

/** The two documents of a year. `act` names an approval from paper, and `column` holds the approved request. */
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

/** The Civil Service Act knows no other, and no fine (EC-05). */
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

/** `unitId` is the province. */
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
  /** The advice in general words, which everybody reads. */
  forAll: string | null
  /** It was asked by mistake, and counts nowhere. */
  withdrawnOn: Day | null
}

type BreachTable = Own & {
  officialId: string
  /** In the words of its day. */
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
