import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {loadPetitioner} from '#modules/damrongtham/matter/matter.store.ts'
import {sessionCookie} from '#services/accounts'
import {hashReceiptCode} from '#services/portal'
import type {Client} from '../support/app.ts'
import {setUpDamrongthamCentre} from '../support/modules/damrongtham/centre.ts'
import {getSharedBrowser} from './browser.ts'

const entry = '/damrongtham/matters/new'

async function deviceOf(t: ExecutionContext, who: Client, width: number) {
  const viewport = {width, height: 800}
  const context = await (await getSharedBrowser()).newContext({baseURL: who.url, locale: 'th-TH', viewport})
  t.teardown(() => context.close())
  const faults: string[] = []
  context.setDefaultTimeout(20_000)
  context.on('weberror', (error) => faults.push(error.error().message))
  const signIn = ({cookie, url}: Client) =>
    context.addCookies([{name: sessionCookie, value: cookie?.slice(sessionCookie.length + 1) ?? '', url}])
  await signIn(who)
  return {context, signIn, faults, page: await context.newPage()}
}

const lines = (page: Page, state: string) => page.locator(`#outbox li[data-state="${state}"]`)
const register = (page: Page) => page.getByRole('button', {name: 'รับเรื่องและออกใบรับ'}).click()

/**
 * Returns, as JSON, everything that the site has stored in the browser: the outbox, session storage and local storage.
 */
const leftOn = (page: Page) =>
  page.evaluate<string>(`new Promise((resolve) => {
    indexedDB.open('outbox').onsuccess = ({target}) => {
      target.result.transaction('matters').objectStore('matters').getAll().onsuccess = ({target}) =>
        resolve(JSON.stringify([target.result, sessionStorage, localStorage], (_, value) =>
          value instanceof ArrayBuffer ? new TextDecoder().decode(value) : value))
    }
  })`)

test.serial(
  'a typical matter can be entered by keyboard alone, and similar earlier matters appear while typing',
  async (t) => {
    const {officer, matter, deps} = await setUpDamrongthamCentre(t)
    await matter()
    await matter({title: 'หนี้นอกระบบ', what: 'เจ้าหนี้ข่มขู่ทุกวัน', topic: 'หนี้สิน'}, null)
    const {page, faults} = await deviceOf(t, officer, 1280)
    await page.goto(entry)
    for (const text of ['บัวลา ผาสุข', '0810000012']) {
      await page.keyboard.type(text)
      await page.keyboard.press('Tab')
    }
    await page.locator('#same').getByText('1/2570').waitFor()

    // The response to the first search text is delayed until the results for the second text are shown.
    const held = Promise.withResolvers<() => Promise<void>>()
    await page.route('**/alike', (route) =>
      new URLSearchParams(route.request().postData() ?? '').get('what') === 'เจ้าหนี้ข่มขู่'
        ? held.resolve(() => route.continue().catch(() => undefined))
        : route.continue(),
    )
    await page.keyboard.insertText('เจ้าหนี้ข่มขู่')
    const letGo = await held.promise
    await page.keyboard.press('Control+A')
    await page.keyboard.insertText('น้ำเซาะถนนขาด')
    await page.locator('#similar').getByText('1/2570').waitFor()
    await letGo()
    await page.keyboard.press('Tab')
    await page.keyboard.type('ภูวง')
    t.notRegex(await page.locator('#similar').innerText(), /หนี้/)
    await page.keyboard.press('Tab')
    await page.keyboard.type('ถนน')
    await page.keyboard.press('Enter')
    await page.keyboard.press('Control+Enter')
    await page.locator('.sheet').getByText('3/2570').waitFor()
    const row = await deps.db.selectFrom('matter').selectAll().where('number', '=', 3).executeTakeFirstOrThrow()
    t.like(row, {title: 'น้ำเซาะถนนขาด', district: 'หนองสูง', subdistrict: 'ภูวง', topic: 'ถนน น้ำ และไฟฟ้า'})
    t.notRegex(await leftOn(page), /น้ำเซาะ|บัวลา/)
    t.deepEqual(faults, [])
  },
)

test.serial(
  'matters entered offline are uploaded days later, each exactly once, with their original date and receipt code',
  async (t) => {
    const {officer, head, deps} = await setUpDamrongthamCentre(t)
    const {context, page, signIn, faults} = await deviceOf(t, officer, 375)
    await page.goto(entry)
    await page.locator('#offline-ready').waitFor()
    await context.setOffline(true)
    await page.goto('/damrongtham')
    // Sets the browser's clock back three days, until the page is reloaded.
    await page.evaluate(`Date.now = () => ${Date.now() - 3 * 86_400_000} + Math.round(performance.now())`)
    await page.getByLabel('ชื่อผู้ร้อง').fill('นายคำพัน ดีมาก')
    await register(page)
    await page.locator('#f-what-error').waitFor()
    await page.getByLabel('รายละเอียด').fill('ฝายแตก น้ำไม่เข้านา')
    await page.getByText('ที่อยู่ วันที่รับ').click()
    const picture = {name: 'ฝาย.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.4\n%%EOF')}
    await page.getByLabel('เอกสารและภาพ').setInputFiles(picture)
    await register(page)
    const code = await lines(page, 'waiting').locator('[data-code]').innerText()
    await page.getByLabel('รายละเอียด').fill('ไฟฟ้าตกทุกเย็น')
    await page.getByLabel('โทรศัพท์').fill('ไม่มี')
    for (const post of ['governor', 'head-of-office']) await page.check(`[name=named][value=${post}]`)
    await register(page)
    await lines(page, 'waiting').nth(1).waitFor()
    await page.reload()
    await lines(page, 'waiting').nth(1).waitFor()
    t.is(await page.evaluate('document.documentElement.scrollWidth'), 375)
    t.notRegex(await leftOn(page), new RegExp(`ฝาย|คำพัน|ไฟฟ้า|PDF-1|${code}`))

    await context.clearCookies()
    await context.setOffline(false)
    await lines(page, 'signed-out').waitFor()

    await signIn(head)
    // The first upload reaches the server, but its response is lost.
    await page.evaluate(`{
    const real = fetch
    window.fetch = (address, options) =>
      real(address, options).then((answer) => (address === '${entry}' ? Promise.reject(new Error('lost')) : answer))
    dispatchEvent(new Event('online'))
  }`)
    await lines(page, 'signed-out').waitFor({state: 'detached'})
    const rows = () => deps.db.selectFrom('matter').selectAll().orderBy('id').execute()
    t.deepEqual([(await rows()).length, await lines(page, 'waiting').count()], [1, 2])
    await page.goto('/damrongtham')
    await lines(page, 'sent').getByText('1/2570').waitFor()

    await lines(page, 'refused').getByRole('button', {name: 'แก้ไขแล้วส่งใหม่'}).click()
    await page.locator('#f-phone-error').waitFor()
    t.is(await page.getByLabel('รายละเอียด').inputValue(), 'ไฟฟ้าตกทุกเย็น')
    await page.getByLabel('โทรศัพท์').fill('')
    await register(page)
    await page.locator('.sheet').getByText('2/2570').waitFor()

    const all = await rows()
    t.deepEqual(
      all.map(({title, receivedOn}) => `${receivedOn} ${title}`),
      ['2027-01-12 ฝายแตก น้ำไม่เข้านา', '2027-01-12 ไฟฟ้าตกทุกเย็น'],
    )
    const bars = await deps.db.selectFrom('matterBar').select('post').orderBy('post').execute()
    t.deepEqual(bars, [{post: 'governor'}, {post: 'head-of-office'}])
    const id = all[0]?.id ?? ''
    t.is((await loadPetitioner(deps.db, id)).receiptHash, hashReceiptCode(deps.keys, code))
    t.like((await head.getJson(`/damrongtham/matters/${id}`)).json().files, [{name: 'ฝาย.pdf'}])
    t.notRegex(await leftOn(page), /ฝาย|คำพัน|ไฟฟ้า/)
    const notes = await deps.db.selectFrom('matterNote').select('words').execute()
    t.is(notes.filter(({words}) => words.startsWith('ผู้รับเรื่อง: ')).length, 2)
    t.deepEqual(faults, [])
  },
)

test.serial(
  'a date of receipt a year in the past causes a warning, and is accepted when submitted again',
  async (t) => {
    const {officer} = await setUpDamrongthamCentre(t)
    const {page, faults} = await deviceOf(t, officer, 375)
    await page.goto(entry)
    await page.fill('[name=what]', 'สะพานขาด')
    await page.click('.entry-more summary')
    await page.fill('[name=receivedOn]', '5/1/2569')
    await register(page)
    t.regex(await page.locator('.form-errors').innerText(), /2569/)
    await register(page)
    await page.waitForURL(/receipt$/)
    t.regex(await page.locator('main').innerText(), /1\/2569|๑\/๒๕๖๙/)
    t.deepEqual(faults, [])
  },
)
