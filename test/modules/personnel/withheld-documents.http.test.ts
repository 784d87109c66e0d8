import test from 'ava'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

test('a superior can read an education entry, but only readers of the whole file can open its diploma', async (t) => {
  const {hr, as, official, page} = await setUpPersonnelOrderOffice(t)
  const path = `/personnel/officials/${official.id}/entries/education`
  const degree = {educationLevel: 'bachelor', degree: 'บัญชีบัณฑิต', institution: 'มหาวิทยาลัยขอนแก่น'}
  const diploma = {field: 'document', name: 'ปริญญาบัตร.pdf', bytes: sampleFileBytes.pdf}
  t.is((await hr.upload((await page(`${path}/new`)).action, degree, diploma)).status, 303)
  const [href = ''] = /\/files\/\w+/.exec((await hr.get(path)).text) ?? []
  for (const client of [hr, await as({officialId: official.id})]) t.is((await client.get(href)).status, 200)
  const deputy = await as({roles: ['deputy-governor']})
  t.regex((await deputy.get(path)).text, /บัญชีบัณฑิต.*มีไฟล์แนบ แต่ไม่แสดง/s)
  t.is((await deputy.get(href)).status, 404)
})
