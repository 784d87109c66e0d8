import test from 'ava'
import {newId} from '#lib'
import {setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'

const form = '/personnel/leave/new'

test('the 60 days’ notice for ordination leave is measured up to the ceremony date, and approving the leave excuses shorter notice', async (t) => {
  const {self, clerk, id} = await setUpOfficeForLeaveTests(t)
  const leave = {kind: 'ordination', from: '2027-03-10', to: '2027-04-10'}
  const preview = async (ceremonyOn: string) =>
    (await self.get(`/personnel/leave/count?${new URLSearchParams({...leave, ceremonyOn, official: id})}`)).text
  t.notRegex(await preview('2027-03-16'), /ไม่ถึง 60 วัน/)
  t.regex(await preview('2027-03-15'), /ไม่ถึง 60 วัน/)
  t.regex((await self.post(form, {...leave, ceremonyOn: '2027-04-11'})).text, /href="#f-ceremonyOn"/)
  const path = (await self.postJson(form, {...leave, ceremonyOn: '2027-03-15'})).location ?? ''
  const signed = {decidedOn: '2027-01-15', decidedByName: 'นายปลัด กระทรวง', signedAs: 'department'}
  await clerk.post(`${path}/decision`, {outcome: 'approve', ...signed, version: '1'})
  t.regex((await self.get(path)).text, /ถือว่าได้ผ่อนผัน/)
})

test('a returning official need not wait six months for vacation after military service, but must after two years in political office', async (t) => {
  const {deps, self, id} = await setUpOfficeForLeaveTests(t)
  const ask = (returnedFrom: string) => self.postJson(form, {kind: 'vacation', from: '1/2/2570', returnedFrom})
  t.is((await ask('military')).status, 422, 'he has never left')
  t.notRegex((await self.get(form)).text, /name="returnedFrom"/)
  for (const [validFrom, status] of [
    ['2024-11-01', 'พ้นจากราชการ'],
    ['2026-11-02', 'ปฏิบัติราชการ'],
  ] as const)
    await deps.db
      .insertInto('officialStatus')
      .values({
        id: newId(),
        officialId: id,
        validFrom,
        status,
        pending: 0,
        recordedAt: deps.clock.now(),
        supersededAt: null,
      })
      .execute()
  t.regex((await self.get(form)).text, /name="returnedFrom"/)
  for (const other of ['other', 'politics']) t.regex((await ask(other)).text, /ไม่ครบ 6 เดือน/)
  const {text} = await self.get((await ask('military')).location ?? '')
  t.regex(text, /กลับจากการรับราชการทหาร/)
  t.notRegex(text, /military/)
})

test('the first unpaid date of ordination leave follows the withdrawal of earlier leave and a corrected entry date', async (t) => {
  const {deps, self, clerk, id} = await setUpOfficeForLeaveTests(t, {positionSince: '2026-10-01'})
  const ask = async (from: string, to: string) =>
    (await self.postJson(form, {kind: 'ordination', from, to, ceremonyOn: from})).location ?? ''
  const earlier = await ask('2027-04-01', '2027-04-10')
  await ask('2027-06-01', '2027-06-30')
  const later = deps.db.selectFrom('officialLeave').select('unpaidFrom').where('fromDay', '=', '2027-06-01')
  t.deepEqual(await later.execute(), [{unpaidFrom: '2027-06-01'}])
  t.is((await self.post(`${earlier}/cancellation`, {version: '1', remark: 'เลื่อนพิธี'})).status, 303)
  t.deepEqual(await later.execute(), [{unpaidFrom: null}])
  const corrected = await postOfficialCorrection(clerk, id, {enteredOn: '1/10/2569'})
  t.is(corrected.status, 303, corrected.text.match(/href="#f-[^<]*/g)?.join())
  t.deepEqual(await later.execute(), [{unpaidFrom: '2027-06-01'}])
})
