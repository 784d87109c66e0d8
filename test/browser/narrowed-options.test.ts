import test from 'ava'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()

test('a form offers the levels of the chosen position type, and clears a level that no longer fits', async (t) => {
  const page = await house().as('hr-head')
  await page.goto('/personnel/positions/new')
  const [type, level] = [page.locator('select[name=positionType]'), page.locator('#f-levelLow')]
  await type.selectOption('บริหาร')
  await level.click()
  const offered = page.locator('#f-levelLow-list [role=option]')
  t.deepEqual(await offered.allTextContents(), ['ต้น', 'สูง'])
  await offered.last().click()
  await type.selectOption('อำนวยการ')
  t.is(await level.inputValue(), 'สูง')
  await type.selectOption('ทั่วไป')
  t.deepEqual([await level.inputValue(), await page.locator('select[name=levelLow]').inputValue()], ['', ''])
})
