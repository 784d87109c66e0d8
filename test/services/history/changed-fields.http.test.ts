import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {serve, testDeps} from '../../support/app.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {submitWithOverrides} from '../../support/modules/salary/salary.ts'
import {createTestPerson} from '../../support/people.ts'

async function setUp(t: ExecutionContext) {
  const deps = await testDeps(t)
  const unitId = (await insertExampleUnits(deps)).units[0]?.provinceId ?? ''
  const nobody = await serve(t, deps)
  const add = async (role: 'hr-officer' | 'auditor', name: string) => {
    const person = await createTestPerson(deps, {roles: [role], unitId, name})
    return {...person, client: nobody.as(person.cookie)}
  }
  const id = await insertTestOfficial(deps, unitId, {firstName: 'วีระ', surname: 'ขยันยิ่ง'})
  const hr = await add('hr-officer', 'นางสมใจ งานบุคคล')
  const auditor = await add('auditor', 'นายตรวจ สอบดี')
  const trail = `/trail?subject=Official&id=${id}`
  async function correct(fields: Record<string, string>, {client} = hr) {
    const path = `/personnel/officials/${id}/correction`
    const {status, text} = await submitWithOverrides(client, path, {reason: 'พิมพ์ผิด', ...fields})
    t.is(status, 303, text.match(/id="[\w-]+-error">.*?<\/span>/gs)?.join())
  }
  const list = async (query = '') => (await auditor.client.getJson(trail + query)).json()
  return {deps, id, unitId, add, hr, auditor, trail, correct, list}
}

test('an auditor sees which field of a personnel file was corrected, but neither its values nor the reason', async (t) => {
  const {hr, auditor, trail, correct, list} = await setUp(t)
  await correct({salary: '26,230', salaryManner: 'change', salarySince: '1/1/2570'})
  await correct({birthDate: '17/4/2531'})
  const [birth, salary] = (await list()).items
  t.regex(birth.fields, /เกิด/)
  t.is(salary.fields, 'เงินเดือน')
  t.regex((await hr.client.get(salary.href)).text, /26,230/)
  t.regex((await auditor.client.get(trail)).text, /second-line">เงินเดือน/)
  t.like((await auditor.client.getJson(salary.href)).json().changes, {length: 1, 0: {label: 'เงินเดือน'}})
  for (const path of [trail, salary.href, birth.href])
    t.notRegex((await auditor.client.getJson(path)).text, /26,?230|2531|1988|พิมพ์ผิด/, path)
})

test('a withheld field is not named if it concerns discipline, or if an order changed it', async (t) => {
  const {deps, id, unitId, hr, list, trail} = await setUp(t)
  const about = {subject: 'Official', subjectId: id, unitId}
  await transact(deps, hr.caller, async (tx) => {
    const opened = {before: {disciplinaryCaseOpenedOn: null}, after: {disciplinaryCaseOpenedOn: '2027-01-04'}}
    tx.record({...about, type: 'personnel.official.corrected', ...opened})
    tx.record({...about, type: 'personnel.official.ordered', before: {salary: 3_000_000}, after: {salary: 2_880_000}})
  })
  t.like((await list()).items, [{fields: null}, {fields: null}])
  t.like((await hr.client.getJson(trail)).json().items, [{fields: 'เงินเดือน'}])
})

test('the trail is filtered by a part of the name of the person who acted', async (t) => {
  const {add, auditor, correct, list} = await setUp(t)
  await correct({phone: '042 000 001'})
  await correct({phone: '042 000 002'}, await add('hr-officer', 'นายมานะ ทะเบียน'))
  const listActors = async (who: string) =>
    (await list(`&who=${encodeURIComponent(who)}`)).items.map((item: {who: string}) => item.who)
  t.deepEqual(await listActors('มานะ'), ['นายมานะ ทะเบียน'])
  t.deepEqual(await listActors('%'), [])
  t.regex((await auditor.client.get('/trail?panel=filters&who=mana')).text, /name="who"[^>]*value="mana"/)
})

test('the history shows an earlier name only to those who may read former names', async (t) => {
  const {id, hr, auditor, trail, correct, list} = await setUp(t)
  await correct({surname: 'สกุลกลาง'})
  await correct({surname: 'สกุลใหม่'})
  const {items} = await list()
  t.is(items[0].fields, 'นามสกุล')
  t.regex((await hr.client.get(items[0].href)).text, /สกุลกลาง/)
  for (const path of [`/personnel/officials/${id}`, trail, items[0].href, items[1].href]) {
    const {status, text} = await auditor.client.get(path)
    t.deepEqual([status, /สกุลกลาง|ขยันยิ่ง/.test(text)], [200, false], path)
  }
})
