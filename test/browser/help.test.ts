import test from 'ava'
import {createTestPerson} from '../support/people.ts'
import {findPageProblems} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {pictureSize} from './user-actions.ts'

const house = setUpBrowserApp({seed: async () => undefined})

test.serial(
  'the help link opens the form’s guide in a new tab, and the form accepts a role as the guide spells it',
  async (t) => {
    const {deps, holding} = house()
    const page = await holding((await createTestPerson(deps, {roles: ['administrator']})).cookie)
    await page.goto(`/accounts/${(await createTestPerson(deps)).accountId}/grants/new`)
    await page.getByRole('combobox', {name: 'บทบาท'}).fill('ผู้ว่าราชการจังหวัด')
    const [help] = await Promise.all([page.waitForEvent('popup'), page.getByRole('link', {name: 'วิธีใช้หน้านี้'}).click()])
    await help.getByRole('heading', {name: /สร้างบัญชี/}).waitFor()
    await help.waitForLoadState()
    t.true((await pictureSize(help.locator('.help img').first())).width > 0)
    t.deepEqual(await findPageProblems(help, 'th'), [])
    t.is(await page.locator('select[name=role]').inputValue(), 'governor')
  },
)
