import test from 'ava'
import type {Page, Response} from 'playwright-core'
import {listHtmlValidationErrors} from '../support/pages/html.ts'
import {findAxeViolations, findHorizontalOverflow, listLoadedFonts} from './checks.ts'
import {findPageProblems} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {openPersonnelFile, textboxByLabel} from './user-actions.ts'

const house = setUpBrowserApp()

/** Navigates by calling `go`, and returns the resulting page's status, HTML, layout and accessibility problems. */
async function problemsAfter(page: Page, status: number, go: () => Promise<Response | null>, lang: 'th' | 'en') {
  const response = await go()
  if (!response) return ['no page']
  const refused = response.status() === status ? [] : [`answers ${response.status()}`]
  return [
    ...refused,
    ...(await listHtmlValidationErrors(await response.text())),
    ...(await findPageProblems(page, lang)),
  ]
}

/** Clicks a form's submit button and returns the POST response. */
async function send(page: Page, button: string): Promise<Response | null> {
  const answer = page.waitForResponse((response) => response.request().method() === 'POST')
  await page.getByRole('button', {name: button}).first().click()
  return answer
}

test.serial('the sign-in page loads the bundled Sarabun fonts', async (t) => {
  const page = await house().visitor()
  await page.goto('/')
  t.is(new URL(page.url()).pathname, '/sign-in')
  const faces = await listLoadedFonts(page)
  for (const face of ['Sarabun 400', 'Sarabun 600']) t.true(faces.includes(face), face)
})

test.serial('pages for signed-out visitors pass the HTML and accessibility checks', async (t) => {
  const page = await house().visitor()
  const problems: string[] = []
  for (const lang of ['th', 'en'] as const) {
    const at = (path: string) => () => page.goto(`${path}?lang=${lang}`)
    problems.push(...(await problemsAfter(page, 200, at('/sign-in'), lang)))
    problems.push(...(await problemsAfter(page, 404, at('/links/0000000000000000000000'), lang)))
    await page.goto(`/sign-in?lang=${lang}`)
    await page.locator('.demo-password summary').click()
    const button = lang === 'th' ? 'เข้าสู่ระบบ' : 'Sign in'
    problems.push(...(await problemsAfter(page, 422, () => send(page, button), lang)))
  }
  t.deepEqual(problems, [])
})

test.serial('the 403 and 404 pages pass the HTML and accessibility checks', async (t) => {
  const page = await house().as('admin')
  const problems: string[] = []
  for (const lang of ['th', 'en'] as const) {
    problems.push(...(await problemsAfter(page, 404, () => page.goto(`/nothing?lang=${lang}`), lang)))
    problems.push(...(await problemsAfter(page, 403, () => page.goto(`/personnel/imports?lang=${lang}`), lang)))
  }
  t.deepEqual(problems, [])
})

test.serial('forms with validation errors pass the HTML and accessibility checks', async (t) => {
  const page = await house().as('hr-officer')
  await page.goto('/personnel/officials/new')
  const problems = await problemsAfter(page, 422, () => send(page, 'เพิ่มบุคลากร'), 'th')
  await page.setViewportSize({width: 1280, height: 800})
  await openPersonnelFile(page, 'เชื้อราชดี')
  await page.getByRole('link', {name: 'แก้ไข วันสำคัญ'}).click()
  await textboxByLabel(page, 'วันเกิด').fill('31/4/2519')
  problems.push(...(await problemsAfter(page, 422, () => send(page, 'บันทึกการแก้ไข'), 'th')))
  t.deepEqual(problems, [])
})

test.serial('on a phone the menu opens as an overlay, and the filters expand inside the page', async (t) => {
  const page = await house().as('hr-officer', {viewport: {width: 375, height: 760}})
  await page.goto('/personnel/officials')
  t.false(await page.locator('#rail').isVisible())
  await page.getByRole('button', {name: 'เมนู', exact: true}).click()
  await page.locator('#rail').getByRole('link', {name: 'อัตรากำลัง'}).waitFor()
  t.deepEqual(await findAxeViolations(page), [])
  await page.keyboard.press('Escape')
  await page.locator('#rail').waitFor({state: 'hidden'})
  await page.locator('.list-more > summary').click()
  await page.locator('#filters > *').first().click()
  await page.getByRole('button', {name: 'ใช้ตัวกรอง'}).waitFor()
  t.deepEqual([...(await findAxeViolations(page)), ...(await findHorizontalOverflow(page))], [])
})
