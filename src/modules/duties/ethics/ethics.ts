// Ethics records: the office's yearly activities, officials' questions, and breaches of conduct that are not
// disciplinary offences.
import editions from '#rules/parameters/ethics-standards.json' with {type: 'json'}
import type {Day} from '#thai'

export const ethicsActivityKinds = ['activity', 'training', 'clean-thailand'] as const

export const ethicsDocumentKinds = ['plan', 'report'] as const
export type EthicsDocumentKind = (typeof ethicsDocumentKinds)[number]

/**
 * The definitions of the ethics plan and the yearly report. `act` is the key used to record an approval that was signed
 * on paper and entered later. `column` is the column that stores the approved request's ID.
 */
export const ethicsDocumentDefinitions = {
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
export const conductBreachSanctions = ['warning', 'weighed', 'development'] as const

export const ethicsStandardsInForce = (day: Day) =>
  editions.findLast(({from}) => from <= day) ?? (editions[0] as Edition)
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
type CommonColumns = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

type YearTable = CommonColumns & {
  dutyId: string
  responsible: string
  namedBy: string | null
  namedOn: Day | null
  remarks: string | null
  sentOn: Day | null
  letter: string | null
  /**
   * The IDs of the approval requests through which the year's ethics plan and report were approved. Each is null while
   * its document is being drafted or amended.
   */
  planRequestId: string | null
  reportRequestId: string | null
}

type PlannedActivityTable = CommonColumns & {
  dutyId: string
  kind: (typeof ethicsActivityKinds)[number]
  title: string
  plannedOn: Day
  target: string | null
  notHeldReason: string | null
}

type ActivityTable = CommonColumns & {
  dutyId: string
  kind: (typeof ethicsActivityKinds)[number]
  title: string
  heldOn: Day
  staff: number
  citizens: number
  words: string | null
  /**
   * The ID of the entry in the year's ethics plan that this activity fulfils, or null if the activity was unplanned.
   */
  plannedId: string | null
}

type QuestionTable = CommonColumns & {
  accountId: string
  askedOn: Day
  question: string
  answer: string | null
  answeredOn: Day | null
  answeredByName: string | null
  /** The answer to this ethics question, rewritten as general advice that all staff can read. */
  forAll: string | null
  /** The date on which the question was withdrawn as a mistake. Withdrawn questions are not counted. */
  withdrawnOn: Day | null
}

type BreachTable = CommonColumns & {
  officialId: string
  /** The text of the breached standard, as worded when the breach was recorded. */
  standard: string
  what: string
  measure: (typeof conductBreachSanctions)[number]
  orderedBy: string
  orderedOn: Day
  result: string | null
  retractedOn: Day | null
  reason: string | null
}

export const ethicsQuestionSubject = 'EthicsQuestion'
export const conductBreachSubject = 'EthicsBreach'

export const ethicsPath = '/duties/ethics'
export const ethicsQuestionPath = (id: string): string => `${ethicsPath}/questions/${id}`
export const conductBreachesPath = `${ethicsPath}/breaches`
export const conductBreachPath = (id: string): string => `${conductBreachesPath}/${id}`
export const ethicsYearPath = (dutyId: string): string => `${ethicsPath}/years/${dutyId}`
