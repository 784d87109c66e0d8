import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {modules} from '#app/modules.ts'
import type {Module} from '#core'
import {conflict} from '#lib'
import {field, formGroup} from '#web'
import {createPasswordAccount, testAccountPassword} from '../services/accounts/office.ts'
import {serve, testDeps} from '../support/app.ts'
import {postAcceptedForm, setUpMeetingForToday} from '../support/modules/committee/meetings.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {setUpBrowserApp, warnsBeforeLeaving} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

/** Signs a committee secretary in with a password, and opens the meeting page that `path` selects. */
async function secretaryAt(t: ExecutionContext, path: (urls: {meeting: string; item: string}) => string) {
  const {deps, unitId, secretary, meeting, items} = await setUpMeetingForToday(t)
  const item = items[0] ?? ''
  for (const name of ['somsri', 'mana']) await createPasswordAccount(deps, name, ['committee-secretary'], unitId)
  const page = await house().visitor({refusals: 'expected'})
  const url = secretary.url + path({meeting, item})
  await page.goto(url)
  await signIn(page)
  await page.waitForURL(url)
  const endSession = () => deps.db.updateTable('session').set({lastSeenAt: '2020-01-01T00:00:00.000Z'}).execute()
  return {page, url, secretary, meeting, item, endSession}
}

async function signIn(page: Page, name = 'somsri') {
  await page.getByLabel('ชื่อผู้ใช้').fill(name)
  await page.getByLabel('รหัสผ่าน', {exact: true}).fill(testAccountPassword)
  await page.getByRole('button', {name: 'เข้าสู่ระบบ'}).click()
}

const title = (page: Page) => page.getByLabel('เรื่อง', {exact: true})
const proposal = (page: Page) => page.getByLabel('ข้อเสนอให้ที่ประชุมพิจารณา')
const save = (page: Page) => page.locator('main .form-actions [type=submit]').first().click()
const restored = (page: Page) => page.getByText('นำข้อมูลที่ท่านกรอกค้างไว้กลับมาแล้ว')
const formOf = (page: Page) =>
  page.evaluate(`[...new FormData(document.querySelector('main form.form'))]
    .filter(([name, value]) => name !== 'submission' && typeof value === 'string')`)

test.serial(
  'a form submitted after the session has expired is fully restored after sign-in, even if it had failed validation',
  async (t) => {
    const {page, url, endSession} = await secretaryAt(t, ({meeting}) => `${meeting}/items/new`)
    await proposal(page).fill('ข้อเสนอที่ต้องไม่หาย')
    await save(page)
    await page.locator('.form-errors').waitFor()
    await title(page).fill('เรื่องที่พิมพ์นาน')
    await page.locator('[name=secrecy]').last().check()
    await page.locator('[name=part]').last().check()
    await page.locator('select[name=kind]').selectOption('guideline')
    const typed = await formOf(page)
    await endSession()
    await save(page)
    await page.getByText('ยังไม่ได้บันทึกข้อมูล เนื่องจากการเข้าสู่ระบบครั้งก่อนสิ้นสุดแล้ว').waitFor()
    await signIn(page)
    await restored(page).waitFor()
    t.deepEqual([page.url(), await formOf(page)], [url, typed])
    await save(page)
    await page.getByRole('heading', {name: /เรื่องที่พิมพ์นาน/}).waitFor()
    t.is(await page.evaluate('sessionStorage.length'), 0)
  },
)

test.serial('a form draft is discarded when a different user signs in', async (t) => {
  const {page, url, endSession} = await secretaryAt(t, ({meeting}) => `${meeting}/items/new`)
  await proposal(page).fill('ข้อเสนอของคนก่อน')
  await endSession()
  await save(page)
  await signIn(page, 'mana')
  await page.waitForURL(url)
  t.deepEqual([await proposal(page).inputValue(), await page.evaluate('sessionStorage.length')], ['', 0])
})

test.serial(
  'the draft of an edit is restored, can be discarded, and does not silently overwrite another user’s change',
  async (t) => {
    const {page, url, secretary, item} = await secretaryAt(t, ({item}) => `${item}/edit`)
    const correct = async () => {
      await proposal(page).fill('ข้อเสนอที่แก้ค้างไว้')
      await page.goto(secretary.url + item)
    }
    await correct()
    await page.goto(url)
    t.is(await proposal(page).inputValue(), 'ข้อเสนอที่แก้ค้างไว้')
    await page.getByRole('button', {name: 'ล้างข้อมูลที่กรอกค้างไว้'}).click()
    await restored(page).waitFor({state: 'detached'})
    t.is(await proposal(page).inputValue(), 'เห็นชอบตามที่เสนอ')

    const stored = Object.fromEntries((await formOf(page)) as [string, string][])
    await correct()
    await postAcceptedForm(t, secretary, `${item}/edit`, {...stored, proposal: 'ข้อเสนอของอีกคน'})
    await page.goto(url)
    const [answer] = await Promise.all([page.waitForResponse(url), save(page)])
    t.is(answer.status(), 409)
  },
)

test.serial('pasted text that is too long is not truncated, and shows an error immediately', async (t) => {
  const {page} = await secretaryAt(t, ({meeting}) => `${meeting}/items/new`)
  await title(page).fill('เรื่องยาว')
  await proposal(page).focus()
  await page.keyboard.insertText('ก'.repeat(22_000))
  t.is((await proposal(page).inputValue()).length, 22_000)
  t.regex(await page.locator('.field-error').innerText(), /ยาว 22,000 ตัวอักษร แต่กรอกได้ไม่เกิน 20,000/)
  await proposal(page).fill('ก'.repeat(20_000))
  t.is(await page.locator('.field-error').count(), 0)
  await save(page)
  await page.getByRole('heading', {name: /เรื่องยาว/}).waitFor()
})

const file = (name: string, bytes: Uint8Array) => ({
  name,
  mimeType: 'application/octet-stream',
  buffer: Buffer.from(bytes),
})

test.serial('an upload error names every rejected file, and the valid files stay selected', async (t) => {
  const {page} = await secretaryAt(t, ({item}) => `${item}/papers`)
  const files = [
    file('ก.pdf', sampleFileBytes.exe),
    file('ภาพ.jpg', sampleFileBytes.png),
    file('ข.doc', sampleFileBytes.oldOffice),
  ]
  await page.setInputFiles('[type=file]', files)
  await save(page)
  t.regex(await page.locator('.form-errors').innerText(), /ก\.pdf[\s\S]*ข\.doc/)
  await page.getByText('ไฟล์อื่นที่เลือกไว้ยังอยู่').waitFor()
  await save(page)
  await page.getByRole('link', {name: 'ภาพ.png'}).waitFor()
})

test.serial('files uploaded after the session has expired are reported as not saved', async (t) => {
  const {page, url, endSession} = await secretaryAt(t, ({item}) => `${item}/papers`)
  await page.setInputFiles('[type=file]', file('ภาพ.png', sampleFileBytes.png))
  await endSession()
  await save(page)
  await page.getByText('ยังไม่ได้บันทึกข้อมูล เนื่องจากการเข้าสู่ระบบ').waitFor()
  await signIn(page)
  await page.waitForURL(url)
  await page.getByText('โปรดเลือกไฟล์แนบอีกครั้ง').waitFor()
  t.is(await page.getByRole('link', {name: 'ภาพ.png'}).count(), 0)
})

/** Opens a form that has a version, a file, a typed text (`process`) and a proposed text (`risk`). */
async function openFormWithProposal(t: ExecutionContext) {
  const record = {version: 1, process: '', proposal: 'ข้อเสนอแรก', basis: 'AAAAAAAA'}
  const trial: Module = {
    name: 'trial',
    pages: {
      under: ['trial'],
      read: async () => (router, deps) =>
        formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow'})('edit', {
          path: '/trial',
          load: () => ({...record}),
          fields: {
            process: field.textarea(100),
            risk: field.textarea(100),
            scan: field.file({label: 'mandate.scan', optional: true}),
          },
          version: ({version}) => version,
          values: ({process}) => ({process}),
          proposes: {
            values: async ({proposal}) => ({risk: proposal}),
            widgets: async ({basis}) => ({risk: {proposal: {basis, difference: null}}}),
            check: async () => [],
          },
          async run(_tx, _record, {process}, {version}) {
            if (version !== record.version) throw conflict('refusal.changed')
            Object.assign(record, {process, version: version + 1})
          },
          redirect: () => '/',
          flash: 'mandate.said.recorded',
        }),
    },
  }
  const deps = await testDeps(t, {modules: [...modules, trial]})
  const url = `${(await serve(t, deps)).url}/trial`
  await createPasswordAccount(deps, 'somsri', ['administrator'])
  const page = await house().visitor({refusals: 'expected'})
  await page.goto(url)
  await signIn(page)
  await page.waitForURL(url)
  page.on('dialog', (dialog) => dialog.accept())
  const input = (name: string) => page.locator(`[name="${name}"]`)
  const submit = async () => (await Promise.all([page.waitForResponse(url), save(page)]))[0].status()
  return {page, url, record, input, submit}
}

test.serial('after a conflict with a file attached, the restored draft can be saved', async (t) => {
  const {page, url, record, input, submit} = await openFormWithProposal(t)
  await input('process').fill('ข้อความของฉัน')
  await page.setInputFiles('[type=file]', file('ภาพ.png', sampleFileBytes.png))
  record.version = 2
  t.is(await submit(), 409)
  await page.locator('[name=version][value="2"]').waitFor({state: 'attached'})
  await page.goto(url)
  await restored(page).waitFor()
  t.deepEqual([await submit(), record.process], [303, 'ข้อความของฉัน'])
})

test.serial('a draft restores a proposed text only if it was edited, and then with its own basis', async (t) => {
  const {page, url, record, input, submit} = await openFormWithProposal(t)
  const reopenWith = async (proposal: string, basis: string) => {
    Object.assign(record, {proposal, basis})
    await page.goto(url)
    return Promise.all(['process', 'risk', 'basis:risk'].map((name) => input(name).inputValue()))
  }
  await input('process').fill('ข้อความของฉัน')
  record.version = 2
  t.is(await submit(), 409)
  await page.locator('[name=version][value="2"]').waitFor({state: 'attached'})
  t.deepEqual(await reopenWith('ข้อเสนอที่สอง', 'BBBBBBBB'), ['ข้อความของฉัน', 'ข้อเสนอที่สอง', 'BBBBBBBB'])
  await input('risk').fill('แก้เอง')
  t.deepEqual(await reopenWith('ข้อเสนอที่สาม', 'CCCCCCCC'), ['ข้อความของฉัน', 'แก้เอง', 'BBBBBBBB'])
})

test.serial(
  'the meeting room page recovers from a 502 response, and warns meanwhile that it may be out of date',
  async (t) => {
    const {page, secretary, meeting} = await secretaryAt(t, ({meeting}) => meeting)
    await postAcceptedForm(t, secretary, `${meeting}/opening`)
    await page.clock.install()
    await page.goto(`${secretary.url}${meeting}/room`)
    await page.route('**/room', (route) => route.fulfill({status: 502, body: '<h1>502 Bad Gateway</h1>'}))
    await page.clock.runFor(5000)
    const stale = page.getByText('ข้อมูลในหน้านี้อาจไม่เป็นปัจจุบัน')
    await stale.waitFor()
    await page.unroute('**/room')
    await page.clock.runFor(5000)
    await stale.waitFor({state: 'detached'})
    t.true(await page.locator('#room-people').isVisible())
  },
)

test.serial('a form that comes back with an error still warns before it is left, until it is saved', async (t) => {
  const {page} = await secretaryAt(t, ({meeting}) => `${meeting}/items/new`)
  const submit = () => Promise.all([page.waitForEvent('load'), save(page)])
  t.false(await warnsBeforeLeaving(page))
  await proposal(page).fill('ข้อเสนอที่ต้องไม่หาย')
  for (const attempt of ['first', 'second']) {
    await submit()
    await page.locator('.form-errors').waitFor()
    t.true(await warnsBeforeLeaving(page), `after the ${attempt} error`)
  }
  await title(page).fill('เรื่องที่แก้แล้ว')
  await page.locator('[name=part]').last().check()
  await submit()
  await page.getByRole('heading', {name: /เรื่องที่แก้แล้ว/}).waitFor()
  t.false(await warnsBeforeLeaving(page))
})

test.serial(
  'a form with more text than the server takes is not sent, and can be sent once it is shorter',
  async (t) => {
    const {page, url} = await secretaryAt(t, ({item}) => `${item}/edit`)
    // The browser takes minutes to lay out 32 MB of Thai text, so the test lowers the limit.
    await page.evaluate(`document.querySelector('meta[name="page"]').dataset.maxTextMegabytes = 0.01`)
    await proposal(page).fill('ก'.repeat(3600))
    await save(page)
    await page.getByText('ข้อความมีขนาดเกินที่แบบฟอร์มรับได้ (32 MB)').waitFor()
    t.deepEqual([page.url(), (await proposal(page).inputValue()).length], [url, 3600])
    await proposal(page).fill('ข้อเสนอที่ย่อแล้ว')
    await save(page)
    await page.waitForURL((next) => next.href !== url)
    t.true(await page.getByText('ข้อเสนอที่ย่อแล้ว').first().isVisible())
  },
)
