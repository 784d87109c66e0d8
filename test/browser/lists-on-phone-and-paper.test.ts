import test from 'ava'
import type {Page} from 'playwright-core'
import {fileColumnNames} from '#modules/personnel/roster/columns.ts'
import {mainLists} from '../support/pages/main-lists.ts'
import {findHorizontalOverflow} from './checks.ts'
import {officeScreen, smallPhoneScreen} from './content-first.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()

/** Returns how far the tables reach beyond the text area of an A4 sheet, in pixels. */
async function measurePrintOverflow(page: Page): Promise<number> {
  await page.emulateMedia({media: 'print'})
  const isAcross = await page.evaluate(`getComputedStyle(document.body).page === 'list-across'`)
  await page.setViewportSize({width: isAcross ? 1009 : 643, height: 900})
  const overflow = await page.evaluate<number>(
    `Math.max(0, ...[...document.querySelectorAll('main table.list, .list-counts table')]
      .map((table) => Math.floor(table.getBoundingClientRect().right - innerWidth)))`,
  )
  await page.emulateMedia({media: 'screen'})
  await page.setViewportSize(smallPhoneScreen.viewport)
  return overflow
}

test.serial('every list has one button for its controls on a phone, and fits on a printed sheet', async (t) => {
  const problems: string[] = []
  for (const [account, paths] of Object.entries(mainLists)) {
    const page = await house().as(account, smallPhoneScreen)
    for (const path of paths) {
      await page.goto(path)
      const buttons = await page.locator('.list-tools > :not(.list-search):visible, .quick-filters:visible').count()
      if (buttons > 1) problems.push(`${path} has ${buttons} buttons`)
      const top = await page.evaluate<number>(`document.querySelector('tbody tr')?.getBoundingClientRect().top ?? 0`)
      if (top > smallPhoneScreen.viewport.height - 24) problems.push(`${path} begins at ${top}`)
      if ((await measurePrintOverflow(page)) > 0) problems.push(`${path} is cut off in print`)
    }
  }
  t.deepEqual(problems, [])
})

test.serial('the staff list fits on a printed sheet with any number of columns, and as counts', async (t) => {
  const page = await house().as('hr-head', smallPhoneScreen)
  const queries = [6, 11, 99].map((count) => `columns=${fileColumnNames.slice(0, count)}`)
  for (const query of [...queries, 'sort=-salary', 'countBy=agency,level', 'countBy=agency,sex']) {
    await page.goto(`/personnel/officials?${query}`)
    t.deepEqual(await findHorizontalOverflow(page), [], query)
    t.is(await measurePrintOverflow(page), 0, query)
  }
})

test.serial('the sort menu offers every column on a phone, and on a desk only those without a heading', async (t) => {
  const page = await house().as('hr-head', smallPhoneScreen)
  await page.goto('/personnel/officials')
  await page.locator('.list-more > summary').click()
  await page.locator('#list-count').click()
  const sortLink = page.locator('.arrange-group a[href$="sort=level"]')
  await sortLink.waitFor()
  await page.setViewportSize(officeScreen.viewport)
  t.false(await sortLink.isVisible())
  t.true(await page.locator('.arrange-group a[href$="sort=agency"]').isVisible())
})
