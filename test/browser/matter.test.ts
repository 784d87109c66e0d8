// Follows a Damrongtham matter through all the users who handle it, each of them on a phone.
import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {sessionCookie} from '#services/accounts'
import type {Client} from '../support/app.ts'
import {setUpReferralOffice} from '../support/modules/damrongtham/links.ts'
import {findSecretsInPages, snapshotAllPages} from '../support/modules/integrity/traces.ts'
import {getSharedBrowser} from './browser.ts'
import {findHorizontalOverflow} from './checks.ts'
import {openActionsMenu} from './user-actions.ts'

async function phoneOf(t: ExecutionContext, {url, cookie}: Client) {
  const viewport = {width: 375, height: 800}
  const context = await (await getSharedBrowser()).newContext({baseURL: url, locale: 'th-TH', viewport})
  t.teardown(() => context.close())
  context.setDefaultTimeout(20_000)
  await context.addCookies([{name: sessionCookie, value: cookie?.slice(sessionCookie.length + 1) ?? '', url}])
  const page = await context.newPage()
  async function use(role: 'link' | 'button', name: string) {
    t.deepEqual(await findHorizontalOverflow(page), [], page.url())

    await Promise.all([
      page.waitForEvent('load'),
      page
        .locator('main')
        .getByRole(role, {name, exact: role === 'button'})
        .first()
        .click(),
    ])
  }
  return {
    page,
    follow: (name: string) => use('link', name),
    async send(fields: Record<string, string> = {}, ...radios: string[]) {
      for (const [name, text] of Object.entries(fields)) await page.locator(`main [name=${name}]`).fill(text)
      for (const name of radios) await page.getByRole('radio', {name}).first().check()
      await use('button', await page.locator('main form.form button[type=submit]').first().innerText())
    },
  }
}

/**
 * Registers a villager's matter, triages it, and refers it to the district with the signature of the Chief of the
 * Provincial Office.
 */
async function sentOn(t: ExecutionContext, what: string) {
  const office = await setUpReferralOffice(t)
  const centre = await phoneOf(t, office.officer)
  const chief = await phoneOf(t, office.chief)
  await centre.page.goto('/damrongtham/matters/new')
  await centre.page.selectOption('select[name=place]', 'ดอนตาล ป่าไร่', {force: true})
  await centre.send({name: 'นางบัวลา ผาสุข', phone: '081-000-0012', what})
  await centre.page.locator('a[href*="/matters/0"]').first().click()
  await centre.page.waitForURL(/matters\/\w{26}$/)
  const address = new URL(centre.page.url()).pathname
  await centre.follow('คัดกรองเรื่อง')
  await centre.page.selectOption('[name=topic]', 'ที่ทำกิน', {force: true})
  await centre.page.check('[name=named][value=nobody]')
  await centre.send()
  await centre.follow('ส่งต่อหน่วยงาน')
  await centre.page.selectOption('select[name=agencyId]', office.district, {force: true})
  async function propose() {
    await centre.send()
    await chief.page.goto(centre.page.url())
    await chief.follow('พิจารณาลงนาม')
    await chief.send({}, 'อนุมัติ')
    return new URL(centre.page.url()).pathname
  }
  return {...office, centre, address, propose, link: await propose()}
}

test.serial(
  'a villager’s matter is closed as solved after one reminder and one referral to the wrong agency',
  async (t) => {
    const {centre, address: path, propose, night, contact, head, as, land} = await sentOn(t, 'ทางเข้านาถูกกั้นรั้ว')
    await centre.page.goto(path)
    await centre.follow('แจ้งผู้ร้อง')
    await centre.send()
    await night('2027-02-22')

    const district = await phoneOf(t, contact)
    await district.page.goto('/')
    await district.follow('รายงานผลตามที่ศูนย์ดำรงธรรมเตือน')
    await district.follow('ส่งคืนเนื่องจากไม่อยู่ในอำนาจหน้าที่')
    await district.page.selectOption('select[name=agencyId]', land, {force: true})
    await district.send({words: 'ต้องรังวัดสอบเขต'})
    await centre.page.goto(path)
    await centre.follow('ส่งต่อให้หน่วยงานที่ถูกต้อง')
    await propose()

    const agency = await phoneOf(t, await as('centre-contact', land))
    await agency.page.goto('/')
    await agency.follow('ลงรับเรื่องจากศูนย์ดำรงธรรม')
    await agency.follow('รายงานผล')
    await agency.send({words: 'รังวัดและรื้อรั้วแล้ว'})
    await centre.page.goto(path)
    await centre.follow('รับคำตอบ')
    t.regex(await centre.page.locator('main').innerText(), /รื้อรั้วแล้ว/)
    await centre.send()
    await centre.follow('แจ้งผู้ร้อง')
    t.regex(await centre.page.locator('[name=words]').inputValue(), /^รังวัดและรื้อรั้วแล้ว$/)
    await centre.send()
    await centre.follow('ถาม')
    await centre.send({}, 'ช่วยได้')

    const closer = await phoneOf(t, head)
    await closer.page.goto('/')
    await closer.follow('พิจารณายุติเรื่อง')
    await closer.send({}, 'แก้ไขแล้ว')
    t.like((await head.getJson(path)).json(), {state: 'closed', outcome: 'solved', next: []})
  },
)

test.serial(
  'when a district’s answer to a petition reveals staff misconduct, the petition is transferred to HR and the complaints centre can no longer read it',
  async (t) => {
    const office = await sentOn(t, 'รังวัดช้าจนเสียนา')
    const {deps, centre, address: path, link, linkAt, contact, officer, head, chief, governor, as} = office
    const hr = await as('hr-head')
    await linkAt(link).act(contact, 'answer', {words: 'ช่างเรียกค่าน้ำชา'})
    await linkAt(link).act(officer, 'accepted')
    await runComplianceCheck(deps, {full: true})
    await centre.page.goto(path)
    await openActionsMenu(centre.page)
    await centre.follow('ส่งมอบ')
    await centre.send({against: 'ช่างรังวัดอำเภอ'}, 'ทุจริต')
    const secrets = ['จนเสียนา', 'ค่าน้ำชา', 'ช่างรังวัดอำเภอ', 'บัวลา']
    t.regex(await centre.page.locator('main').innerText(), /1\/2570/)
    t.notRegex(await centre.page.content(), new RegExp([...secrets, 'ป่าไร่', 'ที่ทำกิน'].join('|')))
    const pages = await snapshotAllPages({head, chief, governor, contact}, [path, link, `${link}/print`])
    const outsideHr = new Map([...pages].filter(([key]) => !/\/integrity.* as (chief|governor)/.test(key)))
    t.deepEqual(findSecretsInPages(outsideHr, secrets), [])

    const {id} = await deps.db.selectFrom('docket').select('id').executeTakeFirstOrThrow()
    const {text} = await hr.get(`/integrity/dockets/${id}`)
    for (const wording of secrets.slice(0, 3)) t.true(text.includes(wording), wording)
  },
)
