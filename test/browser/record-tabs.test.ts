import test from 'ava'
import type {Page} from 'playwright-core'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {findPageProblems, phoneScreen} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {fillAndSubmit, followLinkTo} from './typing.ts'
import {openActionsMenu, openTab} from './user-actions.ts'

const house = setUpBrowserApp()

const seen = (page: Page) => page.locator('.tab-panel:visible').evaluateAll((all) => all.map(({id}) => id))
const marked = (page: Page, name: string) => page.locator(`.record-tabs [aria-current][href="#tab-${name}"]`).waitFor()

async function firstId(table: 'official' | 'docket' | 'meeting' | 'matter' | 'personnelOrder'): Promise<string> {
  return (await house().deps.db.selectFrom(table).select('id').orderBy('id').executeTakeFirstOrThrow()).id
}

async function inFieldwork(): Promise<string> {
  const rows = house().deps.db.selectFrom('engagement').select('id').where('state', '=', 'fieldwork')
  return `/audit/engagements/${(await rows.executeTakeFirstOrThrow()).id}`
}

test.serial(
  'without JavaScript, clicking a tab, following an anchor and submitting an invalid form each show the correct tab panel',
  async (t) => {
    const page = await house().as('hr-officer', {javaScriptEnabled: false, refusals: 'expected'})
    const path = `/personnel/officials/${await firstId('official')}`
    await page.goto(path)
    t.deepEqual(await seen(page), ['tab-overview'])
    await openTab(page, 'history')
    t.deepEqual(await seen(page), ['tab-history'])
    await page.goto(`${path}#documents`)
    t.deepEqual(await seen(page), ['tab-documents'])
    await page.locator('#documents .upload > summary').click()
    await page
      .locator('#documents [type=file]')
      .setInputFiles({name: 'a.pdf', mimeType: 'application/pdf', buffer: Buffer.from([0])})
    await page.locator('#documents [type=submit]').click()
    await page.locator('#errors').waitFor()
    t.deepEqual([new URL(page.url()).hash, await seen(page)], ['', ['tab-documents']])
    await page.emulateMedia({media: 'print'})
    t.is((await seen(page)).length, await page.locator('.tab-panel').count())
  },
)

test.serial(
  'selecting a tab marks it as current without scrolling, and the tab is selected again after a form is saved',
  async (t) => {
    const page = await house().as('chief-auditor')
    await page.goto(await inFieldwork())
    await marked(page, 'overview')
    await page.evaluate('scrollTo({top: 90, behavior: "instant"})')
    await openTab(page, 'plan')
    await marked(page, 'plan')
    t.is(await page.evaluate('scrollY'), 90)
    await page.goBack()
    await marked(page, 'overview')
    await followLinkTo(page, '/objectives/new')
    await fillAndSubmit(page, {objective: 'ให้มั่นใจว่าตรวจรับครบถ้วน'})
    await marked(page, 'plan')
    await page.locator('.record-tabs').getByRole('link', {name: 'กระดาษทำการ'}).click()
    await page.locator('.record-tabs [aria-current][href$="/papers"]').waitFor()
    t.deepEqual(await findAxeViolations(page), [])
    await page.locator('.record-tabs').getByRole('link', {name: 'ประวัติการดำเนินการ'}).click()
    await marked(page, 'history')
  },
)

test.serial(
  'every tab of a record has a panel, and passes the layout and accessibility checks on a phone',
  async (t) => {
    for (const [account, path] of [
      ['hr-head', `/personnel/officials/${await firstId('official')}`],
      ['hr-head', `/integrity/dockets/${await firstId('docket')}`],
      ['chief-auditor', await inFieldwork()],
      ['secretary', `/meetings/${await firstId('meeting')}`],
      ['centre-head', `/damrongtham/matters/${await firstId('matter')}`],
      ['hr-head', `/personnel/orders/${await firstId('personnelOrder')}`],
    ] as const) {
      const page = await house().as(account, phoneScreen)
      await page.goto(path)
      const tabs = await page
        .locator('.record-tabs [href^="#"]')
        .evaluateAll((all) => all.map((tab) => tab.getAttribute('href')))
      t.deepEqual(await page.locator('.tab-panel').evaluateAll((all) => all.map(({id}) => `#${id}`)), tabs, path)
      await openActionsMenu(page)
      t.true(((await page.locator('.page-actions [open] > .menu-panel').boundingBox())?.x ?? -1) >= 0, path)
      t.deepEqual([...(await findHorizontalOverflow(page)), ...(await findPageProblems(page, 'th'))], [], path)
    }
  },
)
