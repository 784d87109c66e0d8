import test from 'ava'
import type {Page} from 'playwright-core'
import {createBackdatedRunner} from '#example/acting.ts'
import {listOpenAuditUnits} from '#modules/audit'
import {copyUniverseFromLastYear} from '#modules/audit/planning/universe/auditable.actions.ts'
import {insertManyAuditables} from '../support/modules/audit/auditables.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {pasteText} from './user-actions.ts'

const house = setUpBrowserApp()
const grid = '/audit/risk/grid?year=2571'

const unit = async () => (await listOpenAuditUnits(house().deps.db))[0]?.id ?? ''
const saved = (page: Page, count: number) =>
  page
    .locator('[data-state="saved"]')
    .nth(count - 1)
    .waitFor()
const typedIn = async (page: Page, at: number) => {
  const cells = await page.locator('.scoring tbody').nth(at).locator('.scoring-score').all()
  return (await Promise.all(cells.map((cell) => cell.inputValue()))).join('')
}

test.serial(
  'two auditors score 18 auditable areas concurrently, with one keystroke per score and no clicks',
  async (t) => {
    const {as, deps} = house()
    const unitId = await unit()
    await createBackdatedRunner(deps, deps.clock.today())('auditor', (tx) => copyUniverseFromLastYear(tx, unitId, 2571))
    await insertManyAuditables(deps, unitId, 1, () => ({}))
    const chief = await as('chief-auditor')
    const auditor = await as('auditor')
    const score = async (page: Page, keys: string) => {
      await page.goto(grid)
      await page.locator('.scoring-score:focus').waitFor()
      await page.keyboard.type(keys)
      await saved(page, 18)
      return keys.length
    }
    const counted = await Promise.all([score(chief, '32123'.repeat(18)), score(auditor, `${'32123'.repeat(17)}32323`)])
    t.deepEqual(counted, [90, 90])
    const rows = await deps.db
      .selectFrom('auditable')
      .select(['assessors', 'risk'])
      .where('fiscalYear', '=', 2571)
      .orderBy('risk')
      .execute()
    t.deepEqual(rows, [...Array(17).fill({assessors: 2, risk: 225}), {assessors: 2, risk: 240}])
    await chief.getByRole('link', {name: 'สรุปผลการประเมิน'}).waitFor()
    await chief.keyboard.press('Enter')
    await chief.getByText('บันทึกคะแนนแล้ว').waitFor()
    t.deepEqual(await chief.locator('.scoring mark').allInnerTexts(), ['≠ 3'])
    t.deepEqual(await findAxeViolations(chief), [])
    const governor = await as('governor')
    await governor.goto(grid)
    t.is(await governor.locator('.scoring mark').count(), 2, 'who only reads sees both sides')
    t.deepEqual(await findAxeViolations(governor), [])
  },
)

test.serial(
  'in the risk scoring grid, arrow keys and Enter move the focus, Space accepts the suggested score, and a conflicting edit in a second tab shows an error',
  async (t) => {
    const {as} = house()
    const page = await as('auditor')
    const other = await as('auditor', {refusals: 'expected'})
    for (const each of [page, other]) {
      await each.goto(grid)
      await each.locator('.scoring-score').first().focus()
    }
    const suggested = await page.locator('.scoring-score').nth(5).getAttribute('data-suggested')
    await page.keyboard.press('4')
    await page.getByText('โปรดให้คะแนนเป็นตัวเลข 1 ถึง 3').waitFor()
    // On a Thai keyboard layout, the 1 key produces this character.
    await page.locator(':focus').dispatchEvent('keydown', {key: 'ๅ', code: 'Digit1'})
    for (const key of ['ArrowRight', '3', 'Enter', 'Space', 'ArrowLeft', 'ArrowDown', '1', 'ArrowUp'])
      await page.keyboard.press(key)
    await page.keyboard.type('1')
    await page.locator('#q').focus()
    await page.locator('[data-state="unsaved"]').first().waitFor({state: 'detached'})
    t.deepEqual(await Promise.all([0, 1, 2].map((at) => typedIn(page, at))), ['12323', `${suggested}1123`, '12123'])
    await other.keyboard.type('22222')
    await other.getByText('เป็น “1 2 3 2 3” ไว้ในหน้าต่างอื่น').waitFor()
    await other.getByRole('button', {name: 'บันทึกคะแนน'}).click()
    await other.getByText('บันทึกคะแนนแล้ว').waitFor()
    t.deepEqual([await typedIn(other, 0), await typedIn(other, 2)], ['22222', '12123'])
  },
)

test.serial('a scoring grid of 300 auditable areas is paginated and usable on a phone', async (t) => {
  const {as, deps} = house()
  await insertManyAuditables(deps, await unit(), 300, () => ({fiscalYear: 2572}))
  const page = await as('auditor', {viewport: {width: 375, height: 700}, hasTouch: true, isMobile: true})
  await page.goto('/audit/risk/grid?year=2572')
  t.deepEqual(await findHorizontalOverflow(page), [])
  await page.locator('.scoring-score').nth(495).tap()
  for (const digit of '12๓21') await page.keyboard.insertText(digit)
  await page.getByRole('button', {name: 'บันทึกและไปหน้าถัดไป'}).tap()
  await page.getByRole('link', {name: 'กลับไปหน้าแรก'}).waitFor()
  await page.getByText('ประเมินแล้ว 1 จาก 300 เรื่อง').waitFor()
  t.regex(page.url(), /after=/)
})

test.serial('a half-filled row is restored after the page was left, until the row is saved', async (t) => {
  const {as, deps} = house()
  await insertManyAuditables(deps, await unit(), 2, () => ({fiscalYear: 2573}))
  const page = await as('auditor', {viewport: {width: 375, height: 700}, hasTouch: true, isMobile: true})
  page.on('dialog', (dialog) => dialog.accept())
  await page.goto('/audit/risk/grid?year=2573')
  await page.locator('.scoring-score').first().tap()
  await page.keyboard.type('123')
  await page.reload()
  t.is(await typedIn(page, 0), '123')
  await page.locator('form[data-scoring] [type=submit]').first().tap()
  await page.locator('[data-state="refused"]').waitFor()
  await page.goto('/audit/risk/grid?year=2573')
  t.is(await typedIn(page, 0), '123')
  await page.locator('.scoring-score').nth(3).tap()
  await page.keyboard.type('21')
  await saved(page, 1)
  t.notRegex(await page.evaluate<string>('Object.keys(sessionStorage).join()'), /scores/)
})

test.serial('scores pasted from a spreadsheet are saved, and a value that does not fit is reported', async (t) => {
  const {as, deps} = house()
  await insertManyAuditables(deps, await unit(), 2, () => ({fiscalYear: 2574}))
  const page = await as('auditor')
  await page.goto('/audit/risk/grid?year=2574')
  await page.locator('.scoring-score:focus').waitFor()
  await pasteText(page, '1\t2\t3\t2\t1\n3\t3\t2\t1\t1\t9\n')
  await saved(page, 2)
  t.deepEqual([await typedIn(page, 0), await typedIn(page, 1)], ['12321', '33211'])
  t.true(await page.locator('#not-pasted').isVisible())
})
