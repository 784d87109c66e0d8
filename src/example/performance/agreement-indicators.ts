// The indicators of the example's performance agreements, with their targets and results. Values are written as
// ordinary decimals, not as the scaled integers that the database stores.
import type {IndicatorDirection} from '#modules/performance/tables.ts'
import {agreementsText as text} from './texts/index.ts'

/** `null`: there is no data, and `note` says why. `undefined`: nothing has been reported yet. */
export type ReportedValue = number | null | undefined

export type DemoIndicator = {
  name: string
  weight: number
  measure: string
  direction: IndicatorDirection
  targets: number[]
  dataSource: string
  /** Last year's results after 6, 9 and 12 months. */
  last: ReportedValue[]
  /** This year's result after 3 months. */
  now: ReportedValue
  note?: string
  /**
   * Explains why the province reports a different result from the agency that has the same indicator in its own
   * agreement.
   */
  ownSource?: string
  /** The result accumulates over the year, so the targets are prorated by month. */
  prorated?: true
  /**
   * The names of the numerator and denominator of a percentage, which the province rolls up from the agencies' reports.
   */
  parts?: [numerator: string, denominator: string]
}

const disbursement = text.indicators.disbursement.name
const projects = text.indicators.projects.name
const complaints = text.indicators.complaints.name
const fever = text.indicators.fever.name
const digital = text.indicators.digital.name
const openData = text.indicators.openData.name

const percent = {measure: 'ร้อยละ', direction: 'rising'} as const

export const provinceIndicators: DemoIndicator[] = [
  {
    ...percent,
    name: disbursement,
    weight: 15,
    targets: [80, 85, 90, 95, 100],
    dataSource: text.indicators.disbursement.source,
    parts: [text.indicators.disbursement.numerator, text.indicators.disbursement.denominator],
    last: [],
    now: undefined,
  },
  {
    ...percent,
    name: projects,
    weight: 15,
    targets: [70, 75, 80, 85, 90],
    dataSource: text.indicators.projects.source,
    last: [72, 79, 88],
    now: 71.5,
    ownSource: text.indicators.projects.ownSource,
  },
  {
    name: complaints,
    weight: 15,
    measure: 'วัน',
    direction: 'falling',
    targets: [30, 25, 20, 15, 10],
    dataSource: text.indicators.complaints.source,
    last: [24, 19, 14.5],
    now: 17,
  },
  {
    name: fever,
    weight: 15,
    measure: 'ต่อประชากรแสนคน',
    direction: 'falling',
    targets: [100, 90, 80, 70, 60],
    dataSource: text.indicators.fever.source,
    prorated: true,
    last: [39, 53, 66],
    now: 19,
  },
  {
    ...percent,
    name: digital,
    weight: 10,
    targets: [60, 65, 70, 75, 80],
    dataSource: text.indicators.digital.source,
    last: [58, 69, 77],
    now: 66,
    ownSource: text.indicators.digital.ownSource,
  },
  {
    name: text.indicators.dust.name,
    weight: 10,
    measure: 'วัน',
    direction: 'falling',
    targets: [40, 35, 30, 25, 20],
    dataSource: text.indicators.dust.source,
    last: [31, 33, 33],
    now: null,
    note: text.indicators.dust.note,
  },
  {
    name: openData,
    weight: 10,
    measure: 'ครบหรือไม่ครบ',
    direction: 'yes-no',
    targets: [],
    dataSource: text.indicators.openData.source,
    last: [0, 1, 1],
    now: 1,
  },
  {
    name: text.indicators.pmqa.name,
    weight: 10,
    measure: 'คะแนน',
    direction: 'rising',
    targets: [280, 290, 300, 310, 320],
    dataSource: text.indicators.pmqa.source,
    last: [286, 297, 311.9],
    now: 302,
  },
]

type DemoAgency = {
  account: string
  unit: string
  /**
   * The province's indicators that are passed down to this agency. Each has its weight in the agency's agreement, and
   * the agency's own results (`last` and `now`). If the result is a percentage, `outOf` is its denominator.
   */
  carries: {name: string; weight: number; last: ReportedValue[]; now: ReportedValue; outOf?: number}[]
  own: DemoIndicator[]
}

export const demoAgencyAgreements: DemoAgency[] = [
  {
    account: 'unit-head',
    unit: 'คลจ.มห',
    carries: [{name: disbursement, weight: 40, last: [86, 92.5, 97], now: 91, outOf: 300}],
    own: [
      {
        ...percent,
        name: text.indicators.financialReports.name,
        weight: 35,
        targets: [80, 85, 90, 95, 100],
        dataSource: text.indicators.financialReports.source,
        last: [88, 93, 96],
        now: 94,
      },
      {
        name: text.indicators.paymentChecks.name,
        weight: 25,
        measure: 'วันทำการ',
        direction: 'falling',
        targets: [3, 2.5, 2, 1.5, 1],
        dataSource: text.indicators.disbursement.source,
        last: [2.2, 1.9, 1.6],
        now: 1.8,
      },
    ],
  },
  {
    account: 'head-of-office',
    unit: 'สนจ.มห',
    carries: [
      {name: projects, weight: 35, last: [74, 80, 89], now: 73},
      {name: complaints, weight: 25, last: [24, 19, 14.5], now: 17},
      {name: digital, weight: 20, last: [61, 72, 80], now: undefined},
      {name: openData, weight: 20, last: [0, 1, 1], now: undefined},
    ],
    own: [],
  },
  {
    account: 'health-head',
    unit: 'สสจ.มห',
    carries: [
      {name: disbursement, weight: 20, last: [79, 88, 93], now: 84, outOf: 100},
      {name: fever, weight: 45, last: [39, 53, 66], now: 19},
    ],
    own: [
      {
        ...percent,
        name: text.indicators.screening.name,
        weight: 35,
        targets: [75, 80, 85, 90, 95],
        dataSource: text.indicators.screening.source,
        last: [70, 82, 91],
        now: 78,
      },
    ],
  },
]

/**
 * This year's agreements of a group head and one official, each with an indicator cascaded from their office's
 * agreement.
 */
export const subordinateAgreements = [
  {
    account: 'hr-head',
    kind: 'agency.group',
    carries: {name: digital, weight: 60},
    own: {
      ...percent,
      name: text.indicators.orders.name,
      weight: 40,
      targets: [80, 85, 90, 95, 100],
      dataSource: text.indicators.orders.source,
    },
  },
  {
    account: 'official',
    kind: 'agency.person',
    carries: {name: complaints, weight: 70},
    own: {
      ...percent,
      name: text.indicators.caseEntry.name,
      weight: 30,
      targets: [80, 85, 90, 95, 100],
      dataSource: text.indicators.complaints.source,
    },
  },
] as const

export const demoReportNarrative = {
  achievements: text.report.achievements,
  obstacles: text.report.obstacles,
  plans: text.report.plans,
}
