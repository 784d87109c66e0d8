import test from 'ava'
import {serve, testDeps} from '../../support/app.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../support/people.ts'
import {listOpenSetupSteps, listTodayLabels} from '../../support/services/tasks.ts'

test('a new installation lists each remaining setup step for the administrator until the step is done', async (t) => {
  const deps = await testDeps(t)
  const client = await serve(t, deps)
  const admin = client.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const next = async (): Promise<string[]> => (await listOpenSetupSteps(admin)).map(({label}) => label)
  const accountSteps = ['สร้างบัญชีหัวหน้ากลุ่มงานบริหารทรัพยากรบุคคล', 'สร้างบัญชีเจ้าหน้าที่และผู้ดูแลระบบคนที่สอง']
  t.deepEqual(await next(), [
    'กรอกข้อมูลเริ่มต้นของสำนักงาน',
    'คัดลอกไฟล์กุญแจเข้ารหัสเก็บไว้อีกที่หนึ่ง',
    'ตั้งค่าการสำรองข้อมูล',
    'สร้างหน่วยงานของจังหวัด',
    ...accountSteps,
  ])
  const {units} = await seedTestUnits(deps)
  t.deepEqual((await next()).slice(3), accountSteps)
  const unitId = units.find(({kind}) => kind === 'province')?.id ?? ''
  await createTestPerson(deps, {roles: ['administrator']})
  const hr = client.as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  const named = {value: 'สำนักงานจังหวัดมุกดาหาร', reason: 'เริ่มใช้งาน'}
  t.is((await admin.post('/settings/office.name', named)).status, 303)
  t.is((await admin.post('/health/key')).status, 303)
  t.deepEqual(await next(), ['ตั้งค่าการสำรองข้อมูล'])
  t.true((await listTodayLabels(hr)).includes('นำเข้าไฟล์บุคลากรที่มีอยู่'))
})
