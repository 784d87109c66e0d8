import test from 'ava'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {approveInput, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpOpenedEngagement} from '../../../../support/modules/audit/engagements.ts'
import {open} from '../../../../support/modules/audit/stage-forms.ts'

test('an engagement follows its amended plan item, and after its notice only in its person-days', async (t) => {
  const {chief, governor, plan, engagement, propose} = await setUpOpenedEngagement(t)
  async function amend(typed: Record<string, string>) {
    await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'ปรับแผน'})
    const [{edit}] = (await readPageJson(chief, plan)).items
    t.is((await (await open(chief, edit)).post(typed)).status, 303)
    t.notRegex(
      await fetchPageText(chief, engagement),
      new RegExp(`${typed.personDays} คนวัน`),
      'not before the approval',
    )
    await postAndAssertAccepted(t, governor, `${await propose()}/signature`, approveInput)
    t.regex(await fetchPageText(chief, engagement), new RegExp(`${typed.personDays} คนวัน`))
    return readPageJson(chief, engagement)
  }
  const followed = {title: 'ตรวจสอบงานสะพาน', objectives: [{objective: 'ให้มั่นใจว่าสะพานแข็งแรง'}]}
  t.like(await amend({what: followed.title, objective: 'ให้มั่นใจว่าสะพานแข็งแรง', personDays: '17'}), followed)
  const prepared = {fromDay: '8/11/2570', toDay: '10/11/2570', letter: 'มห 1'}
  t.is((await (await open(chief, `${engagement}/preparation`)).post(prepared)).status, 303)
  t.like(await amend({what: 'ตรวจสอบงานอื่น', objective: 'อื่น', personDays: '19'}), followed)
})
