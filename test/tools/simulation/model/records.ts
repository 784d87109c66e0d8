// The model: the simulated office's own record of events, independent of Mukda. Stories update it, and checks compare
// Mukda's pages with it.
import {PlanProgress} from './audit-unit.ts'
import type {Day} from './days.ts'
import {QualityRecords} from './quality.ts'

export const units = {
  province: 'จังหวัดมุกดาหาร',
  office: 'สำนักงานจังหวัดมุกดาหาร',
  audit: 'หน่วยงานตรวจสอบภายใน',
  treasury: 'สำนักงานคลังจังหวัดมุกดาหาร',
  energy: 'สำนักงานพลังงานจังหวัดมุกดาหาร',
  donTan: 'ที่ทำการปกครองอำเภอดอนตาล',
  dongLuang: 'ที่ทำการปกครองอำเภอดงหลวง',
  nongSung: 'ที่ทำการปกครองอำเภอหนองสูง',
}
export type Unit = keyof typeof units
export type Agency = 'treasury' | 'energy'
export const districts = ['donTan', 'dongLuang', 'nongSung'] as const
export type District = (typeof districts)[number]

const post = (role: string | null, unit: Unit, title: string, level = 'ชำนาญการ', type = 'วิชาการ') => ({
  role,
  unit,
  title,
  level,
  type,
})

export const simulatedStaffPositions = {
  hr: post('hr-head', 'office', 'นักทรัพยากรบุคคล', 'ชำนาญการพิเศษ'),
  chiefAuditor: post('chief-auditor', 'audit', 'นักวิชาการตรวจสอบภายใน', 'ชำนาญการพิเศษ'),
  officer: post('hr-officer', 'office', 'นักทรัพยากรบุคคล'),
  governor: post('governor', 'province', 'ผู้ว่าราชการจังหวัด', 'สูง', 'บริหาร'),
  chief: post('head-of-office', 'office', 'หัวหน้าสำนักงานจังหวัด', 'สูง', 'อำนวยการ'),
  auditor: post('auditor', 'audit', 'นักวิชาการตรวจสอบภายใน'),
  secretary: post('committee-secretary', 'office', 'นักจัดการงานทั่วไป'),
  centreHead: post('centre-head', 'office', 'นักวิเคราะห์นโยบายและแผน', 'ชำนาญการพิเศษ'),
  treasuryHead: post('unit-head', 'treasury', 'คลังจังหวัด', 'สูง', 'อำนวยการ'),
  energyHead: post('unit-head', 'energy', 'พลังงานจังหวัด', 'ต้น', 'อำนวยการ'),
  accountant: post(null, 'treasury', 'นักวิชาการเงินและบัญชี'),
  senior: post(null, 'treasury', 'นักวิชาการคลัง', 'ชำนาญการพิเศษ'),
  engineer: post(null, 'energy', 'วิศวกร', 'ปฏิบัติการ'),
}
export type SimulatedStaffPosition = keyof typeof simulatedStaffPositions

/** Additional roles by post, because one person has several roles in a small office. */
export const extraRolesByPost: Partial<Record<SimulatedStaffPosition, string[]>> = {
  secretary: ['control-secretary', 'privacy-officer'],
}

export type Leave = {kind: 'vacation' | 'sick' | 'personal'; from: Day; to: Day; endsAtNoon?: boolean}

/** A salary change: either an amount in baht from an order, or a salary round's increase in hundredths of a percent. */
type PayStep = {from: Day} & ({baht: number} | {rate: number})

export type Person = {
  post: SimulatedStaffPosition
  /** The full name without a title. */
  name: string
  officialId: string
  accountId: string
  enteredOn: Day
  /** The periods of service in the province. `leftOn` is the first day after a period. */
  stays: {from: Day; leftOn?: Day}[]
  isRetired?: true
  pay: PayStep[]
  leaves: Leave[]
  /** A pending leave request. Its days do not count as taken, but are deducted from the remaining balance. */
  leaveAsked?: Leave | null
  /** Vacation days carried over from outside the simulation, keyed by the fiscal year into which they were carried. */
  vacationBrought: Map<number, number>
}

export const isServingOn = ({stays}: Person, day: Day): boolean =>
  stays.some(({from, leftOn}) => from <= day && !(leftOn && leftOn <= day))

export const isServingSince = ({stays}: Person, day: Day): boolean =>
  stays.some(({from, leftOn}) => from <= day && !leftOn)

/**
 * A government employee (พนักงานราชการ), who works on a fixed-term contract. Unlike a `Person`, an employee holds none
 * of the positions in `posts` and has no user account.
 */
export type Employee = Pick<Person, 'name' | 'officialId' | 'enteredOn' | 'leaves'> & {
  agency: Agency
  /** The first day without a contract. */
  leftOn?: Day
  contracts: {from: Day; to: Day}[]
  payGroup: 'services' | 'administration'
  firstWage: number
  /** The rate of each yearly wage increase, in hundredths of a percent: 350 means 3.5 %. */
  rates: number[]
}

/** An order about an official. The contracts of government employees are in `Employee`. */
export type Order = {person: Person; kind: string; orderedOn: Day; effectiveOn: Day; href: string}

const moveKinds = ['move-in', 'move-out', 'retire']

/**
 * A complaint against an official. Simulation scenarios must record every complaint that they open, because the office
 * publishes the total count.
 */
export type Complaint = {category: string; receivedOn: Day; finishedOn?: Day}

export type ExpectedIssuedDocument = {
  href: string
  reader: SimulatedStaffPosition
  says: string[]
  /**
   * The people whose names must not appear in the document, because they had left the office before it was issued.
   * Former staff whose earlier work the document describes are not on this list.
   */
  mustNotName: Person[]
  /** The document's text when it was first read. */
  text: string
}

/** Unfinished work. It must appear on its owners' Today page, or on the page `list` if that is given. */
export type UnfinishedWork = {title: string; list?: string; owners(): SimulatedStaffPosition[]}

export type ExpectedLegalDuty = {
  rule: string
  dueOn: Day
  /**
   * The date on which the duty begins, if the duty is known in advance. Before this date, Mukda should show the duty
   * only in its forecast of upcoming deadlines.
   */
  startsOn?: Day
  doneOn?: Day
  /**
   * Whether the rule is breached even if `dueOn` was met, because another of its time limits was missed. Examples are a
   * limit in hours and the deadline of an earlier step.
   */
  hasMissedOtherLimit?: boolean
  /** The post whose holder can see the rule's results. */
  reader?: SimulatedStaffPosition
  wasForecast?: true
  /**
   * Set if the duty can arise and fall due between two monthly checks, so that it need not have appeared in the
   * forecast of upcoming deadlines.
   */
  isTooShortToForecast?: true
}

export class OfficeModel {
  people: Person[] = []
  employees: Employee[] = []
  holders = new Map<SimulatedStaffPosition, Person>()
  /** The district chiefs have accounts but no personnel files, so they are not among `people` and never leave. */
  districtHeads = {} as Record<District, Person>
  isMerged = false
  /** The people who were notified of an appraisal result, by the appraisal's fiscal year. */
  appraised = new Map<number, Set<Person | Employee>>()
  auditsBegun = new Set<string>()
  plans = new PlanProgress()
  quality = new QualityRecords()
  papers: ExpectedIssuedDocument[] = []
  orders: Order[] = []
  complaints: Complaint[] = []
  /** Unfinished work, keyed by its URL. */
  matters = new Map<string, UnfinishedWork>()
  duties: ExpectedLegalDuty[] = []
  /** The baht still to be repaid, keyed by the finding's URL. */
  debts = new Map<string, number>()
  /** The year-end scores of performance agreements, keyed by the agreement's URL. */
  scores = new Map<string, {year: number; score: number}>()
  /** Pages that a person may open only while holding the given post. */
  pagesOfPost: {post: SimulatedStaffPosition; href: string}[] = []

  holder(post: SimulatedStaffPosition): Person {
    const person = this.holders.get(post)
    if (!person) throw new Error(`nobody is ${post}`)
    return person
  }

  get gone(): Person[] {
    return this.people.filter((person) => person.stays.length > 0 && this.holders.get(person.post) !== person)
  }

  /** Whether a person has given up their post, or is away on `day` according to the orders recorded so far. */
  hasLeft(person: Person, day: Day): boolean {
    const lastMove = this.orders.findLast(
      (order) => order.person === person && order.effectiveOn <= day && moveKinds.includes(order.kind),
    )
    return this.gone.includes(person) || (lastMove !== undefined && lastMove.kind !== 'move-in')
  }

  /** Returns the agency that now does the work of `agency`: itself, or the treasury after the merger. */
  successorOf = (agency: Agency): Agency => (this.isMerged ? 'treasury' : agency)

  headOf = (agency: Agency): SimulatedStaffPosition => `${this.successorOf(agency)}Head`

  /** Removes a duty from the model. Use this when Mukda keeps no rule result for the duty. */
  release(duty: ExpectedLegalDuty | undefined): void {
    this.duties = this.duties.filter((each) => each !== duty)
  }

  owe(duty: ExpectedLegalDuty): ExpectedLegalDuty {
    this.duties.push(duty)
    return duty
  }
}
