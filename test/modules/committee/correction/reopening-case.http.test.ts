import test from 'ava'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {setUpSubcommitteeOffice} from '../../../support/modules/committee/subcommittee.ts'
import {postWithCurrentVersion} from '../../../support/modules/performance/appraisals.ts'

test('a disciplinary case that was mistakenly recorded as deferred or merely acknowledged can be reopened and given a resolution', async (t) => {
  const {reported, meeting, secretary} = await setUpSubcommitteeOffice(t)
  const {take, page} = await reported()
  await take('sent-to-committee', {to: 'province', words: 'เห็นควรไล่ออก'})
  const first = await meeting()
  const item = await first.place()
  await first.invite()
  await first.open()
  await meeting()
  await postAcceptedForm(t, secretary, `${item}/opening`)
  for (const as of ['deferred', 'noted']) {
    await postAcceptedForm(t, secretary, `${item}/closing`, {as})
    await postWithCurrentVersion(t, secretary, `${item}/reopening`, {reason: 'กดผิด'})
  }
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'ให้ลงโทษไล่ออกจากราชการ'})
  await take('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})
  t.like(await page(), {state: 'resolved'})
})
