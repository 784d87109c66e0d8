// An audit of five district offices, taken through the combined forms. `forms` counts the forms that were submitted.

import type {ExecutionContext} from 'ava'
import type {TestPersonWithClient} from './audit-office.ts'
import {
  approveInput,
  idFromPath,
  instructionDecisionInput,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from './audit-plans.ts'
import {auditableInput} from './auditables.ts'
import {open, type Typed, wrongFields} from './stage-forms.ts'

export const districts = ['ดอนตาล', 'ดงหลวง', 'คำชะอี', 'หว้านใหญ่', 'หนองสูง']
export const districtOffice = (name: string) => `ที่ทำการปกครองอำเภอ${name}`
export const districtsIn = (text: string) => districts.filter((name) => text.includes(name))
export const commonFinding = {
  title: 'นำส่งเงินล่าช้า',
  severity: 'สูง',
  criteria: 'ระเบียบการนำเงินส่งคลัง',
  cause: 'ไม่มีผู้สอบทาน',
  effect: 'เงินสดค้างในมือ',
  recommendation: 'ให้นำส่งภายในกำหนด',
}

/** The plan has one item for all districts. It names the first district's area, and the second has one of that name. */
export async function planDistrictRound(t: ExecutionContext) {
  const office = await setUpAuditPlanning(t)
  const {chief, governor, plan, auditors, id} = office
  const agencyIds = districts.map((name) => id(districtOffice(name)))
  const [first = '', ...others] = agencyIds
  const areas = await Array.fromAsync(districts.slice(0, 3), (name, at) =>
    postAndAssertAccepted(t, chief, '/audit/universe', {
      ...auditableInput(agencyIds[at] ?? ''),
      name: at === 2 ? 'งานทะเบียน' : `การรับเงินอำเภอ${name}`,
    }),
  )
  const item = {
    what: 'ตรวจสอบการรับเงิน',
    auditableId: idFromPath(areas[0] ?? ''),
    isRound: 'yes',
    otherAgencyIds: others,
  }
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput({agency: first, auditors}, item))
  const approve = async () => postAndAssertAccepted(t, governor, `${await office.propose()}/signature`, approveInput)
  return {...office, agencyIds, areas, approve}
}

const stages = ['opened', 'notified', 'fieldwork', 'results', 'drafts', 'responses', 'decided'] as const

export async function setUpDistrictRound(t: ExecutionContext, until: (typeof stages)[number]) {
  const office = await planDistrictRound(t)
  const {chief, auditor, governor, deps, agencyIds, staff} = office
  await office.approve()
  const heads = await Array.fromAsync(agencyIds, (unitId, at) => staff('unit-head', `นายอำเภอที่ ${at + 1}`, {unitId}))
  const forms: string[] = []
  type Form = Awaited<ReturnType<typeof open>>
  async function submit(who: TestPersonWithClient, path: string, fill: (form: Form) => Typed, scanField?: string) {
    const form = await open(who, path)
    const sent = await (scanField ? form.upload(fill(form), scanField) : form.post(fill(form)))
    t.deepEqual([path, sent.status, wrongFields(sent)], [path, 303, []])
    t.is((await who.client.get(sent.location ?? '')).status, 200, `the page after ${path}`)
    forms.push(path)
    return sent.location ?? ''
  }
  deps.clock.today = () => '2027-10-25'
  const {prepare} = (await readPageJson(chief, '/audit/engagements?year=2571')).unopened[0]
  const engagement = await submit(chief, prepare, () => ({fromDay: '1/11/2570', toDay: '12/11/2570'}))
  const procedureIds = async () =>
    (await deps.db.selectFrom('auditProcedure').select('id').orderBy('position').execute()).map(({id}) => id)
  /** Names a field of the grid's cell for a test and a district, both counted from 0. */
  const cellNamer = async () => {
    const ids = await procedureIds()
    return (name: string, test: number, district: number) => `${name}-${ids[test]}_${agencyIds[district]}`
  }
  const inRow = async (test: number, typed: Typed) => {
    const id = (await procedureIds())[test]
    return Object.fromEntries(Object.entries(typed).map(([name, value]) => [`${name}-${id}`, value]))
  }
  const letter = ({fillRows}: Form) => ({
    doneOn: '22/11/2570',
    paperNumber: 'อภ 1',
    signer: 'นายอำเภอ',
    ...fillRows({stance: 'agree'}),
  })
  const steps = {
    async notified() {
      await submit(auditor, `${engagement}/programme/procedures/new`, () => ({
        what: 'ตรวจการนำส่งเงิน',
        'what-2': 'ตรวจนับเงินสด',
        sign: 'yes',
      }))
      await submit(chief, `${engagement}/preparation`, () => ({letter: 'มห 0017/101', approve: 'yes'}))
    },
    async fieldwork() {
      deps.clock.today = () => '2027-11-01'
      await submit(chief, `${engagement}/opening`, () => ({}))
      deps.clock.today = () => '2027-11-12'
    },
    /** The first test fails at the first three districts. */
    async results() {
      const cell = await cellNamer()
      const finding = await inRow(0, commonFinding)
      const failed = [0, 1, 2].flatMap((at) => [
        [cell('outcome', 0, at), 'failed'],
        [cell('note', 0, at), `ล่าช้า ${at + 11} ครั้ง`],
        [cell('toReturn', 0, at), `${at + 1},000`],
      ])
      await submit(auditor, `${engagement}/grid`, ({fillRows}) => ({
        ...{...fillRows({source: 'ทะเบียนคุม'}), ...finding, ...Object.fromEntries(failed)},
        ...{othersPassed: 'yes', sign: 'yes'},
      }))
    },
    drafts: () =>
      submit(chief, `${engagement}/wrap-up`, ({fillRows}) => ({...fillRows({reviewed: 'yes'}), letter: 'มห 0017/201'})),
    /** All letters but the last, which the reporting form takes. */
    async responses() {
      deps.clock.today = () => '2027-11-23'
      const {rows} = (await readPageJson(chief, engagement)).agencies
      const paths: string[] = rows.flatMap(({record}: {record: string | null}) => record ?? [])
      for (const path of paths.slice(0, -1)) await submit(chief, path, letter, 'scans')
    },
    async decided() {
      const decision = await submit(
        chief,
        `${engagement}/reporting`,
        (form) => ({...letter(form), ...form.fillRows({conclusion: 'ควรปรับปรุง'})}),
        'scans',
      )
      await postAndAssertAccepted(t, governor, `${decision}/signature`, instructionDecisionInput)
      forms.push(decision)
    },
  }
  for (const stage of stages.slice(1, stages.indexOf(until) + 1)) await steps[stage as keyof typeof steps]()
  const rows = () => deps.db.selectFrom('engagementAgency').selectAll().orderBy('position').execute()
  const findings = () => deps.db.selectFrom('finding').selectAll().orderBy('id').execute()
  return {...office, engagement, heads, forms, submit, steps, cellNamer, inRow, rows, findings}
}
