import test from 'ava'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {phoneScreen} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()

test.serial(
  'on a phone a row’s cells flow compactly below its name, and their column headers stay accessible',
  async (t) => {
    const page = await house().as('hr-head')
    await page.setViewportSize(phoneScreen.viewport)
    await page.goto('/personnel/orders')
    const row = page.getByRole('row').nth(1)
    const name = await row.getByRole('link').boundingBox()
    const whole = await row.boundingBox()
    t.true((whole?.height ?? Infinity) - (name?.height ?? 0) < 100)
    t.is(await row.getByRole('cell').count(), (await page.getByRole('columnheader').count()) - 1)
    t.deepEqual([...(await findHorizontalOverflow(page)), ...(await findAxeViolations(page))], [])
  },
)
