import test from 'ava'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()

test('an empty cell is a dash on a desktop, and is left out of a row on a phone', async (t) => {
  const page = await house().as('hr-head', {viewport: {width: 1366, height: 768}})
  await page.goto('/personnel/officials?columns=level,levelSince')
  const cell = page.locator('.list td:has(> .absent)').first()
  t.true(await cell.isVisible())
  await page.setViewportSize({width: 375, height: 768})
  t.false(await cell.isVisible())
})
