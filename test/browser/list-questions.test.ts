import test, {type ExecutionContext} from 'ava'
import type {Locator, Page} from 'playwright-core'
import {mainLists} from '../support/pages/main-lists.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()
const viewport = {width: 1366, height: 768}

test.serial('every main list shows five whole rows, or all its rows, on the first screen of a laptop', async (t) => {
  for (const [account, paths] of Object.entries(mainLists)) {
    const page = await house().as(account, {viewport})
    for (const path of paths) {
      await page.goto(path)
      const rows = page.locator('table.list:has(.sort-link) tbody tr')
      const box = await rows.nth(Math.min(5, await rows.count()) - 1).boundingBox()
      const bottom = box ? box.y + box.height : Number.POSITIVE_INFINITY
      t.true(bottom <= viewport.height, `${path}: the rows end at ${bottom}`)
    }
  }
})

/**
 * Starts on the home page, clicks the menu entry, and then clicks each element in `steps`. Asserts that this takes at
 * most five clicks, including one to expand the menu group if needed.
 */
async function ask(
  t: ExecutionContext,
  account: string,
  entry: string,
  steps: (main: Locator) => Locator[],
): Promise<Page> {
  const page = await house().as(account, {viewport})
  await page.goto('/')
  const link = page.locator(`#rail a[href="${entry}"]`)
  const group = page.locator(`#rail details:has(a[href="${entry}"]) > summary`)
  const clicks = [...((await link.isVisible()) ? [] : [group]), link, ...steps(page.locator('main'))]
  t.true(clicks.length <= 5)
  for (const target of clicks) await target.click()
  return page
}

const linkNamed = (main: Locator, name: string) => main.getByRole('link', {name, exact: true})
const countHeadings = (page: Page) => page.locator('.list-counts thead th').allInnerTexts()

/** In a table of totals by group, clicks the first total and asserts that the resulting list has that many rows. */
async function openFirstCount(t: ExecutionContext, page: Page): Promise<Locator> {
  const link = page.locator('.list-counts tbody td a').first()
  const count = Number(await link.innerText())
  await link.click()
  const rows = page.locator('table.list tbody tr')
  t.true(count > 0)
  t.is(await rows.count(), count)
  return rows
}

test.serial('HR finds the vacant posts by level within five clicks', async (t) => {
  const page = await ask(t, 'hr-head', '/reports', (main) => [linkNamed(main, 'ตำแหน่งว่าง แยกตามส่วนราชการและระดับ')])
  t.regex(await page.locator('.list-counts caption').innerText(), /ประเภทและระดับ/)
  for (const row of await (await openFirstCount(t, page)).allInnerTexts()) t.regex(row, /ว่าง/)
})

test.serial(
  'within five clicks, a secretary gets each agency’s number of overdue action items from committee resolutions',
  async (t) => {
    const page = await ask(t, 'secretary', '/meetings', (main) =>
      ['ทะเบียนมติ', 'งานตามมติ', 'งานเกินกำหนด แยกตามหน่วยงาน'].map((name) => linkNamed(main, name)),
    )
    t.is((await countHeadings(page))[0], 'หน่วยงานหรือผู้รับผิดชอบ')
    for (const row of await (await openFirstCount(t, page)).allInnerTexts()) t.regex(row, /เกินกำหนด/)
  },
)

test.serial('an auditor finds the open findings and the money owed by agency within five clicks', async (t) => {
  const page = await ask(t, 'chief-auditor', '/audit/findings', (main) => [
    main.locator('a[href*="panel=count"]'),
    linkNamed(main.locator('.arrange-group'), 'หน่วยรับตรวจ'),
  ])
  t.regex((await countHeadings(page)).join(), /^หน่วยรับตรวจ,จำนวน,.*ค้าง/)
  t.regex(await page.locator('.list-counts tfoot td').last().innerText(), /^[1-9][\d,]+/)
  await openFirstCount(t, page)
})

test.serial(
  'on a phone, the button that reveals a list’s controls stays in place, and the search hint is not cut',
  async (t) => {
    const faults: string[] = []
    for (const [account, paths] of Object.entries(mainLists)) {
      const page = await house().as(account, {viewport: {width: 375, height: 667}})
      for (const path of paths) {
        await page.goto(path)
        const button = page.locator('.list-more > summary')
        if ((await button.count()) === 0) continue
        const before = await button.boundingBox()
        await button.click()
        const after = await button.boundingBox()
        const [right, down] = [(after?.x ?? 0) - (before?.x ?? 0), (after?.y ?? 0) - (before?.y ?? 0)]
        if (Math.hypot(right, down) > 1) faults.push(`${path}: the button moves by ${right}, ${down}`)
        const overflow = await page.evaluate<number>(`(() => {
        const box = document.querySelector('.list-search #q')
        if (!box) return 0
        box.focus()
        if (getComputedStyle(box.form, '::after').content.includes(box.placeholder)) return 0
        box.type = 'text'
        box.value = box.placeholder
        return box.scrollWidth - box.clientWidth
      })()`)
        if (overflow > 0) faults.push(`${path}: ${overflow} pixels of the hint are cut`)
      }
    }
    t.deepEqual(faults, [])
  },
)
