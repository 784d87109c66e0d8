import test from 'ava'
import {expectedSchemaLines, translator} from '#core'
import {findProcessingActivityForTable, hasPersonIdColumn} from '#modules/privacy/activity/activity.tables.ts'
import {processingActivitiesReport} from '#modules/privacy/live.store.ts'
import {listInvalidFields} from '../../support/modules/integrity/dockets.ts'
import {extractMainHtml, locationHeader, setUpDataProtectionOffice} from '../../support/modules/privacy/privacy.ts'

const at = '/duties/privacy/activities'
const completed = {purpose: 'จัดทำทะเบียน <b>', basis: 'public-task', recipients: 'ก.พ.', keeping: '10 ปี'}

test('every table that references an official or an account belongs to a processing activity', (t) => {
  const tables = expectedSchemaLines().map((line) => line.split(' '))
  const personal = tables.filter(hasPersonIdColumn).map(([name = '']) => name)
  t.true(personal.includes('official_salary') && personal.includes('session'))
  t.deepEqual(
    personal.filter((name) => !findProcessingActivityForTable(name)),
    [],
    'name them in src/modules/privacy/activity/activity.tables.ts',
  )
})

test('the data protection officer completes built-in processing activities and adds external ones, and all staff can read them', async (t) => {
  const {guardian, accused, deps} = await setUpDataProtectionOffice(t)
  const {id: provinceId} = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('parentId', 'is', null)
    .executeTakeFirstOrThrow()
  const live = () =>
    processingActivitiesReport({
      deps,
      db: deps.db,
      provinceId,
      fiscalYear: 2570,
      on: '2027-01-15',
      t: translator('th'),
    })
  t.is(await live(), null)
  t.regex((await accused.get(`${at}/personnel`)).text, /ประวัติเงินเดือน.*เงินเดือน/s)
  t.is((await accused.postJson(`${at}/personnel/edit`, completed)).status, 403)
  t.deepEqual(listInvalidFields(await guardian.postJson(`${at}/personnel/edit`, {})), [
    'purpose',
    'basis',
    'recipients',
    'keeping',
  ])
  t.is((await guardian.postJson(`${at}/personnel/edit`, {...completed, version: 0})).status, 200)
  const second = await guardian.post(`${at}/personnel/edit`, {...completed, purpose: 'อีกแท็บ', version: '0'})
  t.is(second.status, 409)
  t.regex(second.text, /อีกแท็บ/)

  const outside = {...completed, name: 'กล้องวงจรปิด', whom: 'ผู้มาติดต่อ', held: 'ภาพ'}
  const path = locationHeader(await guardian.postJson(`${at}/new`, outside))
  t.regex(extractMainHtml(await accused.get(`${at}/print`)), /จัดทำทะเบียน &lt;b&gt;.*กล้องวงจรปิด/s)
  t.is((await accused.get(`${at}/print?as=word`)).status, 200)
  await guardian.postJson(`${path}/edit`, {...outside, ended: 'yes', version: 1})
  t.regex(JSON.stringify(await live()), /จัดทำทะเบียน/)
  t.notRegex(JSON.stringify(await live()), /กล้องวงจรปิด/)
})

test('a read-only user cannot open the edit form of a processing activity', async (t) => {
  const {guardian, accused} = await setUpDataProtectionOffice(t)
  const form = `${at}/personnel/edit`
  t.deepEqual([(await guardian.get(form)).status, (await accused.get(form)).status], [200, 403])
})
