import test from 'ava'
import {newId} from '#lib'
import {archiveEarlierDocuments} from '#services/documents/archive-earlier.ts'
import type {JobRun} from '#services/jobs'
import {consoleCaller} from '../../../../support/console.ts'
import {engagementLifecycleStages, setUpEngagementWithUsers} from '../../../../support/modules/audit/engagement-walk.ts'

const sheetOf = (html: string) => /<main[\s\S]*<\/main>/.exec(html)?.[0] ?? ''

test('sent audit letters do not change when dates, titles or unit names are edited later', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {deps, people, engagement, made} = office
  for (const {state, come} of engagementLifecycleStages) {
    await come(t, office)
    if (state === 'response') break
  }
  const letters = [`${engagement}/notice/print`, `${engagement}/report/draft-letter`]
  const read = async () => Promise.all(letters.map(async (path) => sheetOf((await people.chief.client.get(path)).text)))
  const before = await read()
  for (const path of letters) t.notRegex((await people.chief.client.get(path)).text, /sheet-notes/, path)
  t.true(before.every((text) => text.length > 500))
  await deps.db
    .updateTable('engagement')
    .set({title: 'เรื่องอื่น', scope: 'ขอบเขตใหม่', responseDueOn: '2027-03-31'})
    .execute()
  await deps.db
    .updateTable('finding')
    .set({title: 'ข้อตรวจพบใหม่'})
    .where('id', '=', made.finding ?? '')
    .execute()
  await deps.db.updateTable('unit').set({name: 'หน่วยงานใหม่'}).execute()
  t.deepEqual(await read(), before)
  t.regex((await people.chief.client.get(letters[0] ?? '')).text, /ปัจจุบันชื่อ หน่วยงานใหม่/)
})

test('an audit notice sent before letters were archived is archived by the post-upgrade job', async (t) => {
  const {deps, people, engagement} = await setUpEngagementWithUsers(t)
  await deps.db.updateTable('engagement').set({notifiedOn: '2027-01-10', noticeLetter: 'มห 9'}).execute()
  const run = {id: newId(), caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun
  t.deepEqual(await archiveEarlierDocuments(deps, run), {kept: 1})
  const page = (await people.chief.client.get(`${engagement}/notice/print`)).text
  t.regex(page, /มห 9/)
  t.regex(page, /จัดทำสำเนานี้ขึ้นในภายหลัง โดยใช้ข้อมูล ณ วันที่ออกเอกสาร/)
})
