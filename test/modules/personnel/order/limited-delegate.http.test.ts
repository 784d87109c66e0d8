import test, {type ExecutionContext} from 'ava'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {
  loadLastSignatureLines,
  postPaperSignature,
  readApprovalPage,
  setUpApprovalOffice,
  signRequestOnScreen,
} from '../../../support/services/paper-office.ts'

const name = 'นายวีระ รับมอบ'
type Line = Record<string, string>

/** Sets up a delegate to whom the governor has delegated the personnel orders of the Provincial Office. */
async function withDelegate(t: ExecutionContext) {
  const office = await setUpApprovalOffice(t)
  const {deps, home} = office
  const hr = await office.staff('hr-head', 'หัวหน้ากลุ่มงานบุคคล')
  const delegate = await office.staff(null, name)
  await office.mandate(delegate, {matters: ['personnel-order'], limit: 500_000_00, agencies: [home]})
  const group = await deps.db.selectFrom('unit').select('id').where('parentId', '=', home).executeTakeFirstOrThrow()
  const treasury = office.id('สำนักงานคลังจังหวัดมุกดาหาร')
  let count = 0
  const line = async (unitId: string, change: Line = {toSalary: '26000'}) => {
    count += 1
    return {officialId: (await insertOfficialFromForm(deps, count, unitId)).id, ...change}
  }
  const cases: [why: string, kind: string, lines: Line[], isCovered: boolean][] = [
    ['pay in a group', 'salary', [await line(group.id)], true],
    ['one person outside', 'salary', [await line(group.id), await line(treasury)], false],
    ['a move within', 'relocate', [await line(group.id, {toUnitId: home})], true],
    ['a move to another agency', 'relocate', [await line(group.id, {toUnitId: treasury})], false],
    ['a move from another agency', 'relocate', [await line(treasury, {toUnitId: home})], false],
  ]
  async function draft(path: string, head: Line, lines: Line[]) {
    const made = await hr.client.post(path, {subject: 'แต่งตั้งข้าราชการ', effectiveOn: '20/1/2570', ...head})
    t.is(made.status, 303)
    for (const each of lines) t.is((await hr.client.post(`${made.location}/lines`, each)).status, 303)
    return made.location
  }
  return {office, hr, delegate, cases, draft, line, treasury}
}

test('a paper signature by someone with delegated authority for one agency is accepted only for orders that affect no other agency', async (t) => {
  const {office, hr, delegate, cases, draft} = await withDelegate(t)
  for (const [why, kind, lines, isCovered] of cases) {
    const order = await draft('/personnel/orders', {kind}, lines)
    const paper = (await hr.client.post(`${order}/proposal`, {route: 'governor'})).location ?? ''
    t.is((await hr.client.get(`${paper}/paper`)).text.includes(delegate.accountId), isCovered, why)
    const print = await hr.client.get(`${paper}/print?part=document&signer=${delegate.accountId}`)
    t.is(print.text.includes(name), isCovered, why)
    t.is((await signRequestOnScreen(office, delegate, paper, {outcome: 'approve'})).status, 404, why)
    const penned = await postPaperSignature(office, hr, paper, {
      outcome: 'approve',
      signer: delegate,
      signedOn: '15/1/2570',
    })
    t.is(penned.status, isCovered ? 303 : 422, why)
    if (isCovered) t.is((await loadLastSignatureLines(office, paper))[1], 'ปลัดจังหวัดมุกดาหาร ปฏิบัติราชการแทน')
    for (const path of [`${order}`, `${paper}/print`]) t.is((await delegate.client.get(path)).status, 404, why)
    t.notRegex((await delegate.client.get(paper)).text, /31,000/, why)
  }
})

test('a recorded order that a delegate signed comes into force only within the delegated agency', async (t) => {
  const {office, hr, cases, draft, line, treasury} = await withDelegate(t)
  const head = {
    issuer: 'จังหวัดมุกดาหาร (ทะเบียนเดิม)',
    numberYear: '2570',
    orderedOn: '15/1/2570',
    signedByName: name,
    signedByPost: 'ปลัดจังหวัด ปฏิบัติราชการแทน ผู้ว่าราชการจังหวัดมุกดาหาร',
  }
  for (const [at, [why, kind, lines, isCovered]] of cases.entries()) {
    const order = await draft('/personnel/orders/recorded', {...head, kind, number: `ท ${at + 1}`}, lines)
    const enforced = await hr.client.post(`${order}/enforcement`, {version: '1'})
    t.is(enforced.status, isCovered ? 303 : 422, why)
    t.is(enforced.text.includes('ไม่มีอำนาจลงนาม'), !isCovered, why)
    if (at > 0) continue
    const addOmitted = async (unitId: string) => {
      const {version} = await office.deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
      return hr.client.post(`${order}/correction/lines`, {
        ...(await line(unitId)),
        reason: 'พิมพ์ตกหล่น',
        version: String(version),
      })
    }
    t.regex((await addOmitted(treasury)).text, /ไม่มีอำนาจลงนาม/)
    t.is((await addOmitted(office.home)).status, 303)
  }
})

test('the list of delegations does not say that none exist when they are merely hidden from the user', async (t) => {
  const {office, delegate} = await withDelegate(t)
  const auditor = await office.staff('auditor', 'ผู้ตรวจสอบ')
  t.like(await readApprovalPage(auditor, '/mandates'), {total: 0, empty: {why: 'ไม่มีรายการที่ท่านมีสิทธิ์ดู'}})
  t.is((await readApprovalPage(delegate, '/mandates')).total, 1)
})
