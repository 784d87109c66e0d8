import test from 'ava'
import {findOfficialsByName} from '#modules/personnel'
import {runJobs, scheduleJob} from '#services/jobs'
import {wholeNumber} from '#web/fields'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'

const ee = '\u0e40\u0e40'
const sought = (list: string, q: string) => `/personnel/${list}?${new URLSearchParams({q})}`

test('the form normalises invisible characters, Thai digits and mistyped vowels, and search accepts the surname first', async (t) => {
  const {hr, official, file, page} = await setUpPersonnelOrderOffice(t)
  const typed = {
    surname: `\u202a${ee}ก้วดี\u202c`,
    phone: '๘๑๒๓๔๕๖๗๘',
    positionNumber: '๑๐๐๑.๐',
    birthDate: '\u200e5/3/2531',
    salary: '\u200f25,470',
  }
  t.is((await postOfficialCorrection(hr, official.id, typed)).status, 303)
  t.like(await file(), {surname: 'แก้วดี', phone: '0812345678', positionNumber: '1001'})
  for (const q of ['แก้วดี สมชาย', `สมชาย ${ee}ก้วดี`, '๑๐๐๑'])
    t.is((await page(sought('officials', q))).items.length, 1, q)
  t.is(wholeNumber(0, 20).parse('\u200e๑๑.0'), 11)
})

test('names that an older release stored with mistyped vowels are found and sorted once search keys are rebuilt', async (t) => {
  const {deps, hr, official, province, treasury, page, file} = await setUpPersonnelOrderOffice(t)
  const other = await insertOfficialFromForm(deps, 2, treasury, {firstName: 'ขวัญ'})
  const old = {
    firstName: `${ee}ก้ว`,
    surname: `${ee}สงดี`,
    positionTitle: `นักวิชาการ${ee}รงงาน`,
    retiresOn: '2050-10-01',
  }
  await deps.db.updateTable('official').set(old).where('id', '=', official.id).execute()
  await scheduleJob(deps.db, {kind: 'personnel.renew-keys'})
  await runJobs(deps)
  const found = async (q: string) => (await page(sought('officials', q))).items.map(({id}: {id: string}) => id)
  t.deepEqual(await found('แสงดี แก้ว'), [official.id])
  t.deepEqual(await found(''), [official.id, other.id])
  t.like(await file(), {...old, version: 1})
  t.is((await findOfficialsByName(deps.db, province, ['แก้ว แสงดี'])).get('แก้ว แสงดี')?.length, 1)
  t.is((await postOfficialCorrection(hr, official.id, {education: 'ปริญญาโท'})).status, 303, 'his post has not changed')
})

test('searching a column without a normalised search key matches Thai or Arabic digits and tolerates mistyped Thai vowels', async (t) => {
  const {deps, record, page} = await setUpPersonnelOrderOffice(t)
  await record()
  await deps.db
    .updateTable('personnelOrder')
    .set({subject: `${ee}ต่งตั้ง รอบ ๒ ปี 2570`})
    .execute()
  for (const q of ['แต่งตั้ง', 'รอบ 2', '\u200eปี ๒๕๗๐']) t.is((await page(sought('orders', q))).items.length, 1, q)
})
