import test, {type ExecutionContext} from 'ava'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

type Saved = {name: string; href: string; about: string; edit: string | null; removal: string | null}

async function openOffice(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  return (account: string) => signedInClient(deps, nobody, account)
}

const readPage = async (client: Client, href: string) => (await client.getJson(href)).json()

const findSaved = async (client: Client, name: string): Promise<Saved | undefined> =>
  (await readPage(client, '/reports')).saved.find((each: Saved) => each.name === name)

async function save(client: Client, address: string, fields: {name: string; sharedWith?: string}) {
  const {save: form} = await readPage(client, address)
  return client.post('/reports/new', {...Object.fromEntries(new URL(form, 'http://x').searchParams), ...fields})
}

const staffByKind = '/personnel/officials?countBy=kind'

test('a shared report gives each holder of the role his own rows, and is absent for other roles', async (t) => {
  const as = await openOffice(t)
  const [head, clerk] = [await as('hr-head'), await as('agency-clerk')]
  t.is((await save(head, staffByKind, {name: 'กำลังคน', sharedWith: 'agency-hr-clerk'})).status, 303)
  const [own, shared] = [await findSaved(head, 'กำลังคน'), await findSaved(clerk, 'กำลังคน')]
  const [whole, part] = [await readPage(head, own?.href ?? ''), await readPage(clerk, shared?.href ?? '')]
  t.is(part.title, 'กำลังคน')
  t.is(part.summary.total.count, (await readPage(clerk, staffByKind)).summary.total.count)
  t.true(part.summary.total.count < whole.summary.total.count)

  const officer = await as('hr-officer')
  t.is(await findSaved(officer, 'กำลังคน'), undefined)
  t.not((await readPage(officer, own?.href ?? '')).title, 'กำลังคน')
  t.is(shared?.edit, null)
  t.is((await clerk.post(own?.removal ?? '', {})).status, 403)
  t.is((await head.post(own?.edit ?? '', {name: 'กำลังคน', sharedWith: ''})).status, 303)
  t.is(await findSaved(clerk, 'กำลังคน'), undefined)
  t.is((await head.post(own?.removal ?? '', {})).status, 303)
  t.is(await findSaved(head, 'กำลังคน'), undefined)
})

test('saving under the same name replaces a report, and a varied report loses its name', async (t) => {
  const auditor = await (await openOffice(t))('chief-auditor')
  await save(auditor, '/audit/findings?countBy=agency', {name: 'ค้าง'})
  await save(auditor, '/audit/findings?countBy=severity&in.dueOn=thisQuarter', {name: 'ค้าง'})
  await save(auditor, '/audit/findings?countBy=agency', {name: 'อื่น'})
  t.is((await readPage(auditor, '/reports')).saved.length, 2)
  const {href = '', edit = ''} = (await findSaved(auditor, 'ค้าง')) ?? {}
  t.regex(href, /in\.dueOn=thisQuarter&countBy=severity/)
  t.is((await readPage(auditor, href)).title, 'ค้าง')
  t.is((await readPage(auditor, `${href}&state=all`)).title, 'ข้อตรวจพบ')
  t.is((await auditor.post(edit ?? '', {name: 'อื่น'})).status, 422)
})

test('saving under the name of another list’s report, or of a shared one without its role, is refused', async (t) => {
  const head = await (await openOffice(t))('hr-head')
  await save(head, staffByKind, {name: 'กำลังคน', sharedWith: 'unit-head'})
  const bySex = '/personnel/officials?countBy=sex'
  t.is((await save(head, '/personnel/orders?countBy=kind', {name: 'กำลังคน', sharedWith: 'unit-head'})).status, 422)
  t.is((await save(head, bySex, {name: 'กำลังคน'})).status, 422)
  t.is((await save(head, bySex, {name: 'อื่น', sharedWith: 'committee-member'})).status, 422)
  t.is((await save(head, bySex, {name: 'กำลังคน', sharedWith: 'unit-head'})).status, 303)
})

test('a shared report names its owner, and is no longer offered once that account is closed', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const [officer, head] = [
    await signedInClient(deps, nobody, 'hr-officer'),
    await signedInClient(deps, nobody, 'hr-head'),
  ]
  await save(officer, staffByKind, {name: 'กำลังคน', sharedWith: 'hr-head'})
  const owner = await deps.db
    .selectFrom('account')
    .innerJoin('savedList', 'savedList.accountId', 'account.id')
    .select(['account.id', 'account.name'])
    .where('savedList.name', '=', 'กำลังคน')
    .executeTakeFirstOrThrow()
  t.true((await findSaved(head, 'กำลังคน'))?.about.endsWith(owner.name))
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', owner.id).execute()
  t.is(await findSaved(head, 'กำลังคน'), undefined)
})

test('only the address of a list that the user may open is saved, and never a national ID', async (t) => {
  const head = await (await openOffice(t))('hr-head')
  const post = async (path: string, query: string) => (await head.post('/reports/new', {name: 'ก', path, query})).status
  for (const path of ['/audit/findings', '//example.test', '/settings']) t.is(await post(path, 'sort=name'), 404, path)
  t.is(await post('/personnel/officials', 'q=9490312314337'), 422)
  t.is(await post('/personnel/officials', 'q=สม'), 303)
})

test('the search finds a ready report for those who may open it', async (t) => {
  const as = await openOffice(t)
  const search = async (account: string) => (await (await as(account)).get('/search?q=เงินค้างส่งคืน')).text
  const address = '/reports/ready/followUp.reports.owed'
  t.true((await search('chief-auditor')).includes(address))
  t.false((await search('hr-head')).includes(address))
  const auditor = await as('chief-auditor')
  t.regex((await readPage(auditor, (await auditor.get(address)).location ?? '')).title, /^เงินค้างส่งคืน/)
  t.is((await (await as('hr-head')).get(address)).status, 404)
})

test('a shared report is not offered to a holder of the role who lacks its column', async (t) => {
  const as = await openOffice(t)
  const head = await as('hr-head')
  await save(head, `${staffByKind}&measure=sum:salary`, {name: 'เงินเดือน', sharedWith: 'unit-head'})
  await save(head, staffByKind, {name: 'กำลังคน', sharedWith: 'unit-head'})
  const {saved} = await readPage(await as('unit-head'), '/reports')
  t.deepEqual(
    saved.map(({name}: Saved) => name),
    ['กำลังคน'],
  )
})
