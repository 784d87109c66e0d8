import test from 'ava'
import {setUpFindingResponses} from '../support/modules/audit/answers.ts'
import {findPageProblems} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

test.serial('a table pasted into a finding is rendered as a table, even after the form is saved again', async (t) => {
  const {auditor, add} = await setUpFindingResponses(t)
  const finding = auditor.client.url + (await add())
  const page = await house().holding(auditor.cookie)
  for (const [name, typed] of Object.entries({
    conditionFound: '\t2568\t2569\nค่าที่พัก\t1,200\t\n',
    cause: '๑. หนึ่ง\n๒. สอง',
  })) {
    await page.goto(`${finding}/edit`)
    await page.locator(`[name="${name}"]`).fill(typed)
    await page.locator('main form button[type="submit"]').click()
    await page.locator('#parts').waitFor()
    await page.waitForLoadState()
  }
  t.deepEqual(await page.locator('#parts tr > *').allTextContents(), ['', '2568', '2569', 'ค่าที่พัก', '1,200', ''])
  t.is(await page.locator('#parts li').count(), 2)
  t.deepEqual(await findPageProblems(page, 'th'), [])
})
