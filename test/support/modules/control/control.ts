import type {ExecutionContext} from 'ava'
import {translator} from '#core'
import type {ControlPageSection} from '#modules/control/page.ts'
import type {setUpAuditOffice, TestPersonWithClient} from '../audit/audit-office.ts'

export const agencyNames = ['สำนักงานคลังจังหวัดมุกดาหาร', 'สำนักงานที่ดินจังหวัดมุกดาหาร', 'สำนักงานประมงจังหวัดมุกดาหาร']

export const controlComponentsInput = {
  environment: 'มีคำสั่งมอบหมายงาน',
  riskAssessment: 'ประเมินความเสี่ยงทุกปี',
  activities: 'แบ่งแยกหน้าที่',
  information: 'ประชุมทุกเดือน',
  monitoring: 'ติดตามทุกไตรมาส',
  conclusion: 'เพียงพอ',
}

export const controlRowInput = {
  process: 'การเบิกจ่าย',
  risk: 'ส่งใช้เงินยืมช้า <b>',
  control: 'ทะเบียนคุม',
  evaluation: 'ยังไม่เพียงพอ',
  remaining: 'ยังมีลูกหนี้ค้าง',
  improvement: 'เตือนก่อนครบกำหนด',
  owner: 'นางสมใจ การเงิน',
  dueOn: '31/3/2570',
}

export type Fields = Record<string, string | string[]>

/** Fetches a form's current version, and submits `fields` with that version. */
export async function submitControlForm({client}: TestPersonWithClient, path: string, fields: Fields = {}) {
  const version = /name="version" value="(\d+)"/.exec((await client.get(path)).text)?.[1] ?? '0'
  return client.post(path, {version, ...fields})
}

export const readControlPage = async ({client}: TestPersonWithClient, path: string) =>
  (await client.getJson(path)).json()

export const readControlSection = async (who: TestPersonWithClient, address: string, id: string) =>
  (await readControlPage(who, address)).sections.find((section: ControlPageSection) => section.id === id)

/** Adds the internal control secretary and the heads of three agencies to an audit office. */
export async function setUpInternalControlOffice(
  t: ExecutionContext,
  office: Awaited<ReturnType<typeof setUpAuditOffice>>,
) {
  const {staff, id, deps, governor, auditor, chief} = office
  const secretary = await staff('control-secretary', 'เลขานุการ')
  const heads: TestPersonWithClient[] = []
  for (const name of agencyNames) heads.push(await staff('unit-head', `หัวหน้า ${heads.length + 1}`, {unitId: id(name)}))
  /**
   * Submits a form and asserts that it is accepted.
   * @returns The redirect path.
   */
  async function send(who: TestPersonWithClient, address: string, fields: Fields = {}): Promise<string> {
    const {status, location, text} = await submitControlForm(who, address, fields)
    t.is(
      status,
      303,
      `${address}: ${/<main[\s\S]*/
        .exec(text)?.[0]
        .replace(/<[^>]*>/g, ' ')
        .slice(0, 500)}`,
    )
    return location?.replace(/[?#].*/, '') ?? ''
  }
  const decide = (paper: string, outcome: string, more: Fields = {}) =>
    send(governor, `${paper}/signature`, {outcome, version: '1', ...more})
  async function call(fiscalYear = '2569') {
    const input = {fiscalYear, dueOn: `30/11/${fiscalYear}`, agencies: agencyNames.map(id)}
    const report = await send(secretary, '/duties/control/reports/new', input)
    const agencies = []
    for (const head of heads) {
      const own: string = (await readControlSection(head, '/duties/control', 'assessment')).entries[0].href
      const write = async () => {
        await send(head, `${own}/components`, controlComponentsInput)
        await send(head, `${own}/rows/new`, controlRowInput)
      }
      agencies.push({head, own, write, submit: () => send(head, `${own}/submission`)})
    }
    async function merge(more: Fields = {}) {
      const form = (await secretary.client.get(`${report}/merge`)).text
      const rows = [...form.matchAll(/name="rows" type="checkbox" value="(\w+)"/g)].map(([, value]) => value ?? '')
      const texts = {...controlComponentsInput, addressee: 'ปลัดกระทรวงมหาดไทย', verdict: 'adequate'}
      return send(secretary, `${report}/merge`, {...texts, rows, ...more})
    }
    async function review() {
      await send(auditor, `${report}/review`, {opinion: 'with-observations', observations: 'ควรรายงานทุกเดือน'})
      await send(chief, `${report}/review/signature`)
    }
    type Agency = (typeof agencies)[number]
    const [first, second] = agencies as [Agency, Agency]
    const state = async () => (await readControlPage(secretary, report)).badge.label
    /** Takes the report through to the auditors' review, with an assessment from the first agency only. */
    async function reviewed() {
      await first.write()
      await first.submit()
      await merge()
      await review()
    }
    return {report, first, second, merge, review, reviewed, state}
  }
  const live = (name: string, fiscalYear: number) => {
    const page = deps.modules.find((module) => module.name === 'control')?.livePages?.[name]
    const context = {deps, db: deps.db, provinceId: id('จังหวัดมุกดาหาร'), fiscalYear, on: deps.clock.today()}
    return page?.({...context, t: translator('th')}).then((blocks) => blocks && JSON.stringify(blocks))
  }
  return {...office, secretary, send, decide, call, live}
}
