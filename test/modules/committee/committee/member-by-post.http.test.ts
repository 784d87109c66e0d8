import test, {type ExecutionContext} from 'ava'
import {serve, testDeps} from '../../../support/app.ts'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const unitId = id('สำนักงานจังหวัดมุกดาหาร')
  const {cookie} = await createTestPerson(deps, {roles: ['committee-secretary'], unitId: id('จังหวัดมุกดาหาร')})
  const secretary = (await serve(t, deps)).as(cookie)
  const head = {positionType: 'อำนวยการ', positionLevel: 'สูง'} as const
  await insertTestOfficial(deps, unitId, {firstName: 'ปกครอง', positionTitle: 'ผู้ว่าราชการจังหวัด'})
  await insertTestOfficial(deps, unitId, {firstName: 'สำรอง', positionTitle: 'รองผู้ว่าราชการจังหวัด'})
  await insertTestOfficial(deps, unitId, {firstName: 'ประสาน', positionTitle: 'หัวหน้าสำนักงานจังหวัด', ...head})
  await insertTestOfficial(deps, id('สำนักงานคลังจังหวัดมุกดาหาร'), {firstName: 'มั่งมี', positionTitle: 'ผู้อำนวยการ', ...head})
  const path = `/committees/${await insertTestCommittee(deps, unitId, {kind: 'working-group'})}`
  async function offered(q: string): Promise<{value: string; label: string; selected: boolean}[]> {
    const {form} = (await secretary.getJson(`${path}/members/new?way=post&capacity=member&q=${q}`)).json()
    return form.fields.positionId.options.filter(({value}: {value: string}) => value !== '')
  }
  return {secretary, path, offered}
}

test('the governor, a deputy, the Chief of the Provincial Office and an agency head can be ex officio members without accounts', async (t) => {
  const {secretary, path, offered} = await office(t)
  const options = [...(await offered('')), ...(await offered('คลังจังหวัด'))]
  for (const {value: positionId} of options)
    await postAcceptedForm(t, secretary, `${path}/members`, {
      way: 'post',
      capacity: 'member',
      positionId,
      fromDay: '1/5/2567',
    })
  const {members} = (await secretary.getJson(path)).json()
  t.deepEqual(
    members.map(({name}: {name: string}) => name),
    ['นายปกครอง ใจดี', 'นายประสาน ใจดี', 'นายสำรอง ใจดี', 'นายมั่งมี ใจดี'],
  )
  const unknown = {way: 'post', capacity: 'member', positionId: 'inspector', fromDay: '1/5/2567'}
  t.is((await secretary.post(`${path}/members`, unknown)).status, 422)
})

test('when adding an ex officio member, a search for another position does not return the governor, and no one is preselected before a search', async (t) => {
  const {secretary, path, offered} = await office(t)
  t.deepEqual(await offered('นายอำเภอ'), [])
  t.regex((await offered('รองผู้ว่า')).map(({label}) => label).join(), /^นายสำรอง ใจดี[^,]*$/)
  t.notRegex((await secretary.get(`${path}/members/new?way=post&capacity=member`)).text, /value="[^"]+" selected/)
})
