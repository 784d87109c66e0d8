import test from 'ava'
import type {Locator, Page} from 'playwright-core'
import {setUpBrowserApp, warnsBeforeLeaving} from './support.ts'

const house = setUpBrowserApp()
const phone = {viewport: {width: 375, height: 760}, hasTouch: true, isMobile: true}

/** Swipes upwards over an element with real touch events, which Playwright itself can only send as taps. */
async function swipeUp(element: Locator): Promise<void> {
  await element.scrollIntoViewIfNeeded()
  const {x, y, height} = (await element.boundingBox())!
  const session = await element.page().context().newCDPSession(element.page())
  const at = (step: number) => [{x: x + 50, y: y + height - 20 - step * 20}]
  await session.send('Input.dispatchTouchEvent', {type: 'touchStart', touchPoints: at(0)})
  for (let step = 1; step <= 8; step++)
    await session.send('Input.dispatchTouchEvent', {type: 'touchMove', touchPoints: at(step)})
  // A finger that rests before it is lifted leaves the list still, so that the next tap chooses instead of stopping it.
  await element.page().waitForTimeout(200)
  await session.send('Input.dispatchTouchEvent', {type: 'touchEnd', touchPoints: []})
}

test.serial('by touch, a swipe scrolls a picker, a tap chooses, and a form that was left is restored', async (t) => {
  const page = await house().as('hr-officer', phone)
  await page.goto('/personnel/officials/new')
  const picker = page.locator('input[role=combobox]').first()
  await picker.tap()
  const list = page.getByRole('listbox')
  await swipeUp(list)
  t.is(await picker.inputValue(), '')
  t.true((await list.evaluate(({scrollTop}) => scrollTop)) > 0)
  const option = list.getByRole('option').nth(8)
  const name = await option.innerText()
  await option.tap()
  t.is(await picker.inputValue(), name)

  await page.locator('[name=firstName]').fill('มานี')
  await page.locator('[data-calendar]').first().tap()
  await page.locator('.calendar-previous').tap()
  await page.locator('.calendar-days').getByText('15').tap()
  const date = page.locator('.joined:has([data-calendar]) input').first()
  const typed = await date.inputValue()
  t.regex(typed, /^15\//)

  // iOS leaves a changed form without asking.
  page.on('dialog', (dialog) => dialog.accept())
  await page.getByRole('button', {name: 'เมนู', exact: true}).tap()
  await page.locator('#rail').getByRole('link', {name: 'อัตรากำลัง'}).tap()
  await page.waitForURL(/positions/)
  await page.goto('/personnel/officials/new')
  const fields = [page.locator('[name=firstName]'), picker, date]
  t.deepEqual(await Promise.all(fields.map((field) => field.inputValue())), ['มานี', name, typed])
})

test.serial('on a touch screen, only a select with over 50 options is replaced by a search box', async (t) => {
  const page = await house().as('hr-officer', phone)
  await page.goto('/personnel/officials/new')
  const selects = await page
    .locator('select[data-searchable]')
    .evaluateAll((all) => all.map(({hidden, options}) => ({isReplaced: hidden, isLong: options.length > 50})))
  t.true(selects.some(({isLong}) => !isLong))
  for (const {isReplaced, isLong} of selects) t.is(isReplaced, isLong)
})

const restoredNotice = (page: Page) => page.locator('form .notice-added')

test.serial('by touch, a draft names its restored fields, and Cancel deletes it', async (t) => {
  const page = await house().as('hr-officer', phone)
  page.on('dialog', (dialog) => dialog.accept())
  await page.goto('/personnel/officials/new')
  await page.locator('[name=surname]').fill('มีนา')
  await page.reload()
  t.regex(await restoredNotice(page).innerText(), /ช่องที่นำกลับมา: (ชื่อ|นาม)สกุล/)
  await page.getByRole('link', {name: 'ยกเลิก', exact: true}).tap()
  await page.waitForURL((url) => !url.pathname.endsWith('/new'))
  await page.goto('/personnel/officials/new')
  t.deepEqual([await page.locator('[name=surname]').inputValue(), await restoredNotice(page).count()], ['', 0])
})

test.serial('by touch, a draft comes back only to a form that was opened with the same choices', async (t) => {
  const page = await house().as('hr-officer', phone)
  page.on('dialog', (dialog) => dialog.accept())
  const units = await house().deps.db.selectFrom('unit').select('id').orderBy('id').limit(2).execute()
  const [first = '', second = ''] = units.map(({id}) => `/personnel/officials/new?unitId=${id}`)
  await page.goto(first)
  await page.locator('[name=surname]').fill('มีนา')
  await page.goto(second)
  t.is(await page.locator('[name=surname]').inputValue(), '')
  await page.locator('[name=surname]').fill('เมษา')
  await page.goto(first)
  t.is(await page.locator('[name=surname]').inputValue(), 'มีนา')
})

test.serial(
  'by touch, a form that was left after an error or after a button that reloads it is restored',
  async (t) => {
    const page = await house().as('chief-auditor', phone)
    page.on('dialog', (dialog) => dialog.accept())
    const link = '/audit/schedule/slots/new?year=2570'
    const days = page.locator('[name=personDays]')
    const press = (button: string) => Promise.all([page.waitForEvent('load'), page.locator(`main ${button}`).tap()])
    await page.goto(link)
    await days.fill('3')
    await press('[name=find]')
    t.true(await warnsBeforeLeaving(page))
    await days.fill('4')
    await page.goto(link)
    t.is(await days.inputValue(), '4')

    await days.fill('สี่')
    await press('.form-actions .btn-primary')
    await page.locator('.form-errors').waitFor()
    await page.goto(link)
    t.is(await days.inputValue(), 'สี่')
  },
)

test.serial('a picker with over 50 options lists all of them', async (t) => {
  const page = await house().as('hr-officer', phone)
  await page.goto('/personnel/officials/new')
  const picker = page.locator('.combobox').first()
  await picker.getByRole('combobox').tap()
  t.is(await picker.locator('[role=option]').count(), await picker.locator('option:not([value=""])').count())
})
