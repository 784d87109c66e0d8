// What the office knows without the program. Stories write it, and checks compare the pages with it.
import {PlanProgress} from './audit-unit.ts'
import type {Day} from './days.ts'
import {QualityRecords} from './quality.ts'

export const units = {
  province: 'จังหวัดมุกดาหาร',
  office: 'สำนักงานจังหวัดมุกดาหาร',
  audit: 'หน่วยงานตรวจสอบภายใน',
  treasury: 'สำนักงานคลังจังหวัดมุกดาหาร',
  energy: 'สำนักงานพลังงานจังหวัดมุกดาหาร',
}
export type Unit = keyof typeof units
export type Agency = 'treasury' | 'energy'

const post = (role: string | null, unit: Unit, title: string, level = 'ชำนาญการ', type = 'วิชาการ') => ({
  role,
  unit,
  title,
  level,
  type,
})

export const posts = {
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
export type Post = keyof typeof posts

/** In a small office, one person has several roles. */
export const furtherRoles: Partial<Record<Post, string[]>> = {secretary: ['control-secretary', 'privacy-officer']}

export type Leave = {kind: 'vacation' | 'sick' | 'personal'; from: Day; to: Day; endsAtNoon?: boolean}

/** An amount in baht from an order, or a round's percentage in hundredths. */
type PayStep = {from: Day} & ({baht: number} | {rate: number})

export type Person = {
  post: Post
  /** Without his title. */
  name: string
  officialId: string
  accountId: string
  enteredOn: Day
  /** `leftOn` is the first day on which he is gone. */
  stays: {from: Day; leftOn?: Day}[]
  isRetired?: true
  pay: PayStep[]
  leaves: Leave[]
  /** A request that waits. It is not taken yet, but its days are no longer left. */
  leaveAsked?: Leave | null
  /** Days of vacation that he brought from elsewhere, by the fiscal year into which he brought them. */
  vacationBrought: Map<number, number>
}

export const isHereOn = ({stays}: Person, day: Day): boolean =>
  stays.some(({from, leftOn}) => from <= day && !(leftOn && leftOn <= day))

export const isHereSince = ({stays}: Person, day: Day): boolean =>
  stays.some(({from, leftOn}) => from <= day && !leftOn)

/** A government employee (พนักงานราชการ), who has neither a post of the simulation nor an account. */
export type Employee = Pick<Person, 'name' | 'officialId' | 'enteredOn' | 'leaves'> & {
  agency: Agency
  /** The first day without a contract. */
  leftOn?: Day
  contracts: {from: Day; to: Day}[]
  payGroup: 'services' | 'administration'
  firstWage: number
  /** The percentage of each yearly rise, in hundredths. */
  rates: number[]
}

/** An order about an official. The contracts of government employees are in `Employee`. */
export type Order = {person: Person; kind: string; orderedOn: Day; effectiveOn: Day; href: string}

/** A complaint against an official. Every story that opens one records it here, because the office publishes their number. */
export type Complaint = {category: string; receivedOn: Day; finishedOn?: Day}

export type Paper = {
  href: string
  reader: Post
  says: string[]
  /** Who had gone when it was issued, apart from those of whose past it tells. */
  mustNotName: Person[]
  /** As first read. */
  text: string
}

/** Work that is not finished. Without a `list` it must be on Today. */
export type Matter = {title: string; list?: string; owners(): Post[]}

export type Duty = {
  rule: string
  dueOn: Day
  /** The first day of the period, if the duty is known earlier. Until then the duty is only in the forecast. */
  startsOn?: Day
  doneOn?: Day
  /** The rule has a limit besides `dueOn`, such as an hour or an earlier step, and that limit was missed. */
  hasMissedOtherLimit?: boolean
  /** Who sees the rule's results. */
  reader?: Post
  wasForecast?: true
  /** The duty may arise and fall due between two monthly forecasts. */
  isTooShortToForecast?: true
}

export class Model {
  people: Person[] = []
  employees: Employee[] = []
  holders = new Map<Post, Person>()
  isMerged = false
  /** Those who were told the result of an appraisal, by its fiscal year. */
  appraised = new Map<number, Set<Person | Employee>>()
  auditsBegun = new Set<string>()
  plans = new PlanProgress()
  quality = new QualityRecords()
  papers: Paper[] = []
  orders: Order[] = []
  complaints: Complaint[] = []
  /** By address. */
  matters = new Map<string, Matter>()
  duties: Duty[] = []
  /** Baht still to be returned, by the finding's address. */
  debts = new Map<string, number>()
  /** By the address of an agreement's report. */
  scores = new Map<string, {year: number; score: number}>()
  /** Addresses that only a post opens. */
  pagesOfPost: {post: Post; href: string}[] = []

  holder(post: Post): Person {
    const person = this.holders.get(post)
    if (!person) throw new Error(`nobody is ${post}`)
    return person
  }

  get gone(): Person[] {
    return this.people.filter((person) => person.stays.length > 0 && this.holders.get(person.post) !== person)
  }

  /** The agency that has its work now. */
  successorOf = (agency: Agency): Agency => (this.isMerged ? 'treasury' : agency)

  headOf = (agency: Agency): Post => `${this.successorOf(agency)}Head`

  /** For a duty that leaves no result behind. */
  release(duty: Duty | undefined): void {
    this.duties = this.duties.filter((each) => each !== duty)
  }

  owe(duty: Duty): Duty {
    this.duties.push(duty)
    return duty
  }
}
