import type {ExecutionContext} from 'ava'
import {insertTestOfficial} from '../personnel/officials.ts'
import {
  approveInput,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from './audit-plans.ts'
import {setUpOpenedEngagement} from './engagements.ts'

/** Builds the form fields that assign an auditor to work in the schedule. */
export const scheduleSlotInput = (what: string, officialId: string, more: Record<string, string | string[]> = {}) => ({
  what,
  officialId,
  fromDay: '2/11/2570',
  toDay: '30/11/2570',
  personDays: '15',
  reason: '',
  ...more,
})

export const schedule2571Path = '/audit/schedule?year=2571'

/**
 * Sets up an opened engagement that is planned for November and December 2570, and two auditors who can be scheduled
 * for it.
 */
export async function setUpUnscheduledEngagement(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await setUpOpenedEngagement(t, options)
  const {chief, auditor, engagement} = office
  const own = async (who: typeof chief) => who.caller.actor.officialId ?? ''
  const first = await own(chief)
  const second = await own(auditor)
  const what = `engagement.${idFromPath(engagement)}`
  const place = (officialId: string, more: Record<string, string | string[]> = {}) =>
    postAndAssertAccepted(t, chief, '/audit/schedule/slots', scheduleSlotInput(what, officialId, more))
  /** Opens a further engagement outside the plan. */
  const special = async (title: string) => {
    const made = await postAndAssertAccepted(t, chief, '/audit/engagements', {
      title,
      agencyId: office.agency,
      kind: 'special',
      specialReason: 'ผู้ว่าราชการจังหวัดสั่ง',
      specialLetter: '',
      personDays: '10',
    })
    return `engagement.${idFromPath(made)}`
  }
  return {...office, head: first, other: second, what, place, special}
}

type Cell = {key: string; slots: {id: string; title: string; days: string}[]; left: number; taken: number}
type Row = {id: string; name: string; months: Cell[]; taken: number}

/**
 * Reads the auditors' assignments from a year's schedule page. Each assignment is returned once, even if it spans
 * several months, together with its auditor's table row.
 */
export async function readScheduleSlots(who: Parameters<typeof readPageJson>[0], year = schedule2571Path) {
  const {items} = (await readPageJson(who, year)) as {items: Row[]}
  const slots = items.flatMap((row) => row.months.flatMap(({slots: own}) => own.map((slot) => ({...slot, row}))))
  return [...new Map(slots.map((slot) => [slot.id, slot])).values()]
}

export const scheduleProposal2571Path = '/audit/schedule/proposal?year=2571'

const subjects = [
  'โครงการก่อสร้างเขื่อนป้องกันตลิ่ง',
  'การจัดซื้อยาและเวชภัณฑ์',
  'การเบิกจ่ายงบยุทธศาสตร์จังหวัด',
  'เงินทดรองราชการ',
  'การใช้รถราชการและน้ำมันเชื้อเพลิง',
  'พัสดุประจำปี',
  'กองทุนพัฒนาบทบาทสตรี',
  'ระบบสารสนเทศที่ดิน',
  'ลูกหนี้เงินยืม',
  'โครงการจัดการขยะต้นทาง',
]

/**
 * Sets up an approved audit plan for fiscal year 2571 with no work scheduled yet. By default, each plan item has two
 * auditors and spans two months. `more` overrides an item's fields.
 */
export async function setUpUnscheduledAuditPlan(
  t: ExecutionContext,
  size: {items: number; auditors: number},
  more: (at: number, agency: string) => Record<string, string | string[]> = () => ({}),
) {
  const office = await setUpAuditPlanning(t)
  const {deps, unit, chief, governor, plan, auditors, road} = office
  while (auditors.length < size.auditors)
    auditors.push(
      await insertTestOfficial(deps, unit, {firstName: `นิรันดร์${'กขคงจฉชซญฐณด'[auditors.length]}`, surname: 'อินทร์ลาจิต'}),
    )
  const options: {value: string}[] = (await readPageJson(chief, `${plan}/items/new`)).form.fields.agencyId.options
  const agencies = options.map(({value}) => value).filter((id) => id !== unit)
  for (let at = 0; at < size.items; at++) {
    const agency = at === 0 ? office.agency : (agencies[at % agencies.length] ?? '')
    const team = [0, 1].map((next) => auditors[(at + next) % auditors.length] ?? '')
    await postAndAssertAccepted(
      t,
      chief,
      `${plan}/items`,
      planItemInput(
        {agency, auditors: team},
        {
          what: `ตรวจสอบ${subjects[at % subjects.length]}${at < subjects.length ? '' : ` เขต ${Math.floor(at / subjects.length)}`}`,
          auditableId: at === 0 ? idFromPath(road) : '',
          months: [0, 1].map((next) => String(((10 + (at % 10) + next) % 12) + 1)),
          personDays: String(30 - (at % 4) * 4),
          ...more(at, office.agency),
        },
      ),
    )
  }
  await postAndAssertAccepted(t, governor, `${await office.propose()}/signature`, approveInput)
  return {...office, agencies}
}

/** Builds the form fields that accept every item of a proposed schedule. */
export const acceptScheduleInput = ({hidden, items}: {hidden: {value: string}[]; items: {what: string}[]}) => ({
  fingerprint: hidden[0]?.value ?? '',
  items: items.map(({what}) => what),
})

export const auditorRelativeInput = (agencyId: string) => ({
  relation: 'spouse',
  name: 'นางสมหญิง ใจงาม',
  agencyId,
  post: '',
})
