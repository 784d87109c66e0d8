// Checks that what the standard wording of each type of order says does happen in the personnel file.
import test, {type ExecutionContext} from 'ava'
import {loadContractEntries, loadValidEntriesByOfficial} from '#modules/personnel/entry/entry.store.ts'
import {resolveOfficialStatus} from '#modules/personnel/official/official-status.ts'
import {orderActions} from '#modules/personnel/order/order.ts'
import {listMandatesInPeriod} from '#services/mandates'
import {addDays, type Day} from '#thai'
import {setUpNewcomerOffice} from '../../../../support/modules/personnel/newcomer.ts'
import {
  type Fields,
  insertOfficialFromForm,
  postOfficialCorrection,
} from '../../../../support/modules/personnel/official-form.ts'
import {fetchPrintedDocumentText} from '../../../../support/services/wording.ts'

type Office = Awaited<ReturnType<typeof setUpNewcomerOffice>>

type Case = {
  says: RegExp
  /** Returns the ID of the person whom the order concerns. The default is a serving civil servant. */
  person?(office: Office): Promise<string>
  line?(office: Office): Fields
  happens(on: Day, office: Office): object
}

const corrected =
  (typed: Fields) =>
  async ({hr, official}: Office) => {
    await postOfficialCorrection(hr, official.id, typed)
    return official.id
  }
const onProbation = corrected({onProbationSince: '1/7/2569'})

const employeeUntil =
  (validTo: string) =>
  async ({deps, hr, treasury}: Office) => {
    const {id} = await insertOfficialFromForm(deps, 2, treasury, {
      personnelType: 'พนักงานราชการ',
      positionType: '',
      positionLevel: '',
    })
    const contract = {
      contractNumber: '1/2566',
      payGroup: 'administration',
      insured: 'yes',
      validFrom: '1/10/2566',
      validTo,
    }
    await hr.post(`/personnel/officials/${id}/entries/contract`, contract)
    return id
  }

async function withAccount({as, official}: Office) {
  await as({roles: [], officialId: official.id})
  return official.id
}

const labour = ({named}: Office) => named('สำนักงานแรงงานจังหวัดมุกดาหาร').id
const toVacancy = ({treasury}: Office) => ({toUnitId: treasury, toPositionNumber: '2001', toSalary: '26000'})
const inVacancy = (on: Day, {positionId}: Office) => ({
  status: 'ปฏิบัติราชการ',
  positionId,
  positionSince: on,
  salary: 2_600_000,
})
const leaves = (on: Day) => ({status: 'พ้นจากราชการ', statusSince: on})
const acting = (says: RegExp, kind: string): Case => ({
  says,
  person: withAccount,
  line: ({province}) => ({office: 'governor', toUnitId: province, position: 'คลังจังหวัด', untilOn: '30/6/2570'}),
  happens: () => ({mandates: [[kind, '2027-06-30']]}),
})

const cases: Record<(typeof orderActions)[number], Case> = {
  instate: {
    says: /ให้บรรจุ.*ตั้งใจ เข้ารับราชการ และแต่งตั้ง.*2001.*ให้ได้รับเงินเดือน.*โดยให้ทดลองปฏิบัติหน้าที่ราชการ/,
    person: async ({appoint}) => (await appoint({toSalary: '26000'})).id,
    line: toVacancy,
    happens: (on, office) => ({...inVacancy(on, office), statusSince: on, enteredOn: on, onProbationSince: on}),
  },
  relocate: {says: /ให้ย้าย.*ไปแต่งตั้ง.*2001.*ให้ได้รับเงินเดือน/, line: toVacancy, happens: inVacancy},
  transfer: {
    says: /ให้โอน.*สังกัดกรมการจัดหางาน.*กองคลังเป็นผู้เบิกจ่าย/,
    line: (office) => ({toUnitId: labour(office), toDepartment: 'กรมการจัดหางาน', toPayer: 'กองคลัง'}),
    happens: (on, office) => ({unitId: labour(office), positionSince: on, belongs: [[on, 'กรมการจัดหางาน', 'กองคลัง']]}),
  },
  'move-out': {
    says: /พ้นจากตำแหน่ง.*ไปรับราชการที่จังหวัดเลย/,
    line: () => ({otherOffice: 'จังหวัดเลย'}),
    happens: (on) => ({status: 'รับราชการที่อื่น', statusSince: on}),
  },
  'move-in': {
    says: /ให้รับย้าย.*มาแต่งตั้ง.*2001/,
    person: async ({deps, treasury}) => (await insertOfficialFromForm(deps, 2, treasury, {status: 'รับราชการที่อื่น'})).id,
    line: toVacancy,
    happens: (on, office) => ({...inVacancy(on, office), enteredOn: '2012-10-01', onProbationSince: null}),
  },
  promote: {
    says: /ให้เลื่อน.*ชำนาญการพิเศษ.*ให้ได้รับเงินเดือน/,
    line: () => ({toPositionLevel: 'ชำนาญการพิเศษ', toSalary: '26000'}),
    happens: (on) => ({positionLevel: 'ชำนาญการพิเศษ', positionSince: on, salary: 2_600_000}),
  },
  'probation-passed': {
    says: /รับราชการต่อไป/,
    person: onProbation,
    happens: () => ({status: 'ปฏิบัติราชการ', onProbationSince: null}),
  },
  'probation-failed': {says: /ออกจากราชการ/, person: onProbation, happens: leaves},
  second: {
    says: /ไปช่วยราชการที่สำนักงานแรงงาน.*ถึงวันที่ 30 มิถุนายน/s,
    line: (office) => ({toUnitId: labour(office), untilOn: '30/6/2570'}),
    happens: (on, office) => ({status: 'ช่วยราชการ', statusSince: on, unitId: labour(office), positionNumber: '1001'}),
  },
  salary: {says: /ให้ได้รับเงินเดือน 26,000/, line: () => ({toSalary: '26000'}), happens: () => ({salary: 2_600_000})},
  resign: {says: /ลาออกจากราชการ/, happens: leaves},
  retire: {says: /พ้นจากราชการเพราะเกษียณ/, happens: leaves},
  'end-contract': {
    says: /ให้สัญญาจ้าง.*สิ้นสุดลง/,
    person: employeeUntil('30/9/2570'),
    happens: (on) => ({...leaves(on), contracts: [['2023-10-01', addDays(on, -1)]]}),
  },
  renew: {
    says: /ให้ต่อสัญญาจ้าง.*ถึงวันที่ 30 กันยายน พ.ศ. 2571/s,
    person: employeeUntil('20/1/2570'),
    line: () => ({untilOn: '30/9/2571'}),
    happens: (on) => ({
      contracts: [
        ['2023-10-01', '2027-01-20'],
        [on, '2028-09-30'],
      ],
    }),
  },
  'act-in': acting(/รักษาการในตำแหน่ง/, 'acting-in'),
  'act-for': acting(/รักษาราชการแทน/, 'acting-for'),
  delegate: acting(/ปฏิบัติราชการแทน/, 'delegated'),
}

async function arrange(t: ExecutionContext, kind: string, {person, line}: Pick<Case, 'person' | 'line'>) {
  const office = await setUpNewcomerOffice(t)
  const {deps, hr, province, reach} = office
  const id = (await person?.(office)) ?? office.official.id
  const entry = {officialId: id, ...line?.(office)}
  let number = 0
  /** Records an order from paper and applies it if it is due. */
  async function record(heading: Fields, typed: Fields = {}) {
    const {location} = await office.record({kind, number: String(++number), ...heading})
    const at = location?.split('?')[0] ?? ''
    if (!heading.correctsOrderId) t.is((await hr.post(`${at}/lines`, {...entry, ...typed})).status, 303)
    t.is((await hr.post(`${at}/enforcement`, {version: '1'})).status, 303)
    await reach(deps.clock.today())
    return at
  }
  async function printed(heading: Fields = {}) {
    const {location} = await hr.post('/personnel/orders', {kind, subject: 'ทดสอบ', effectiveOn: '1/2/2570', ...heading})
    const at = location?.split('?')[0] ?? ''
    t.is((await hr.post(`${at}/lines`, entry)).status, 303)
    return fetchPrintedDocumentText(hr, `${at}/print`)
  }
  async function file() {
    const today = deps.clock.today()
    const {version, changedAt, searchText, ...row} = (await office.file(id))!
    const statuses = await deps.db
      .selectFrom('officialStatus')
      .select('validFrom')
      .where('officialId', '=', id)
      .where('supersededAt', 'is', null)
      .where('pending', '<>', 1)
      .orderBy('validFrom')
      .execute()
    const belongs = (await loadValidEntriesByOfficial(deps.db, [id], 'belonging')).get(id) ?? []
    const contracts = (await loadContractEntries(deps.db, [id])).get(id) ?? []
    return {
      ...row,
      status: resolveOfficialStatus(row),
      statusSince: statuses.map(({validFrom}) => validFrom).at(-1),
      belongs: belongs.map(({validFrom, details}) => [validFrom, details.department, details.payer]),
      contracts: contracts.map(({validFrom, validTo}) => [validFrom, validTo]),
      mandates: (await listMandatesInPeriod(deps.db, [province], today, today)).map(({kind, toDay}) => [kind, toDay]),
    }
  }
  return {office, record, printed, file}
}

for (const kind of orderActions) {
  const {says, happens} = cases[kind]

  test(`an order of type ${kind} does what it says on its date, and follows both kinds of correction`, async (t) => {
    const {office, record, printed, file} = await arrange(t, kind, cases[kind])
    t.regex(await printed(), says)
    const before = await file()
    const at = await record({effectiveOn: '1/2/2570'})
    await office.reach('2027-01-31')
    t.deepEqual(await file(), before)
    await office.reach('2027-02-01')
    t.like(await file(), happens('2027-02-01', office))
    t.is((await office.send(`${at}/correction`, {effectiveOn: '25/1/2570', reason: 'พิมพ์ผิด'})).status, 303)
    t.like(await file(), happens('2027-01-25', office))
    await office.reach('2027-02-10')
    await record({kind: 'correct', copyOriginal: 'yes', correctsOrderId: at.slice(-26), effectiveOn: '3/2/2570'})
    t.like(await file(), happens('2027-02-03', office))
  })

  test(`a correction that postpones an order of type ${kind} stops it at once, and cancelling the correction restores it`, async (t) => {
    const {office, record, file} = await arrange(t, kind, cases[kind])
    await office.reach('2027-02-01')
    const before = await file()
    const correctsOrderId = (await record({effectiveOn: '10/2/2570'})).slice(-26)
    const postpone = async () =>
      (await record({kind: 'correct', copyOriginal: 'yes', correctsOrderId, effectiveOn: '1/3/2570'})).slice(-26)
    const cancel = (id: string) => record({kind: 'cancel', correctsOrderId: id, effectiveOn: '16/2/2570'})
    const first = await postpone()
    await office.reach('2027-02-16')
    t.deepEqual(await file(), before)
    await cancel(first)
    t.like(await file(), happens('2027-02-10', office))
    const second = await postpone()
    t.like(await file(), {status: before.status, salary: before.salary, contracts: before.contracts, mandates: []})
    await office.reach('2027-03-01')
    t.like(await file(), happens('2027-03-01', office))
    await cancel(second)
    t.like(await file(), happens('2027-02-10', office))
  })

  test(`an order of type ${kind} that is entered late counts from its date, and its cancellation restores the file`, async (t) => {
    const {office, record, file} = await arrange(t, kind, cases[kind])
    await office.reach('2027-02-10')
    const before = await file()
    const at = await record({effectiveOn: '1/2/2570'})
    t.like(await file(), happens('2027-02-01', office))
    await record({kind: 'cancel', correctsOrderId: at.slice(-26), effectiveOn: '5/2/2570'})
    t.deepEqual(await file(), before)
  })
}

test('a secondment that is entered after its end leaves the official at work in their own unit', async (t) => {
  const {office, record, file} = await arrange(t, 'second', cases.second)
  await office.reach('2027-02-10')
  await record({effectiveOn: '1/2/2570'}, {untilOn: '5/2/2570'})
  t.like(await file(), {status: 'ปฏิบัติราชการ', statusSince: '2027-02-06', unitId: office.treasury})
})

test('a reinstatement and its correction neither print nor start a probation', async (t) => {
  const {office, record, printed, file} = await arrange(t, 'instate', {line: toVacancy})
  await office.reach('2027-02-10')
  await office.inForce({kind: 'resign', number: '90'})
  const at = await record({effectiveOn: '1/2/2570'})
  const correction = {kind: 'correct', copyOriginal: 'yes', correctsOrderId: at.slice(-26), effectiveOn: '3/2/2570'}
  const text = await printed(correction)
  t.regex(text, /กลับเข้ารับราชการ/)
  t.notRegex(text, /ทดลอง/)
  await record(correction)
  t.like(await file(), {statusSince: '2027-02-03', enteredOn: '2012-10-01', onProbationSince: null})
})
