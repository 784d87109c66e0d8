import test from 'ava'
import {setUpBrowserApp} from './support.ts'
import {clickMenuEntry, listMenuPaths, mainHeading, openPersonnelFile, typeOfficialSearch} from './user-actions.ts'

const house = setUpBrowserApp()

test.serial('an agency HR clerk sees only the officials of their own agency', async (t) => {
  const {as, deps} = house()
  const page = await as('agency-clerk')
  await page.goto('/personnel/officials')
  await page.getByText('บุคลากรที่ยังรับราชการ 10 คน').waitFor()
  const places = await page.locator('tbody tr td:nth-of-type(4)').allInnerTexts()
  t.true(places.length === 10 && places.every((place) => place.includes('สำนักงานคลังจังหวัดมุกดาหาร')))
  await typeOfficialSearch(page, 'ปาริชาติ')
  await page.locator('.empty-why').waitFor()

  const other = await deps.db
    .selectFrom('official')
    .select('id')
    .where('surname', '=', 'อุปดีคง')
    .executeTakeFirstOrThrow()
  t.is((await page.goto(`/personnel/officials/${other.id}`))?.status(), 404)
  const textOf = async () => (await page.locator('main').innerText()).replace(/รหัสอ้างอิง.*/, '')
  const told = await textOf()
  await page.goto('/personnel/officials/01M83W4XCF8Y2NRPPTQH7TJ9BE')
  t.is(await textOf(), told, 'nothing tells it from somebody who is not')
  await openPersonnelFile(page, 'ไชยราชไพร')
  t.is(await page.getByRole('link', {name: 'แก้ไข วันสำคัญ'}).count(), 0, 'nobody corrects his own file')
  await openPersonnelFile(page, 'ปากดี')
  await page.getByRole('link', {name: 'แก้ไข วันสำคัญ'}).waitFor()
})

test.serial('the administrator sees accounts and settings, and nothing of officials', async (t) => {
  const {as, deps} = house()
  const page = await as('admin')
  await page.goto('/')
  t.deepEqual(await listMenuPaths(page), [
    '/',
    '/reports',
    '/personnel/units',
    '/duties/privacy',
    '/settings/holidays',
    '/trail',
    '/accounts',
    '/settings',
    '/health',
    '/health/mail',
    '/traffic',
  ])
  await page.goto('/personnel/officials?q=ปาริชาติ')
  t.is(await page.locator('tbody tr').count(), 0)
  const {id} = await deps.db.selectFrom('official').select('id').limit(1).executeTakeFirstOrThrow()
  t.is((await page.goto(`/personnel/officials/${id}`))?.status(), 404)
  t.is((await page.goto('/personnel/imports'))?.status(), 403)
  await page.goto('/trail')
  const kinds = new Set(await page.locator('tbody td:nth-of-type(1)').allInnerTexts())
  for (const kind of kinds) t.notRegex(kind, /บุคลากร|ทะเบียนประวัติ/)
  t.true(kinds.size > 0)
})

type Walk = {
  account: string
  inMenu: string[]
  notInMenu: string[]
  people: number
  whose: string
  sees: RegExp
  hidden: RegExp
}

const money = /เงินเดือน\s*[\d,]+ บาท/
const number = /เลขประจำตัวประชาชน/
const birth = /วันเกิด/

const walks: Walk[] = [
  {
    account: 'governor',
    inMenu: ['/overview', '/decisions', '/audit/engagements', '/meetings', '/mandates'],
    notInMenu: ['/accounts', '/audits'],
    people: 390,
    whose: 'อุปดีคง',
    sees: money,
    hidden: number,
  },
  {
    account: 'head-of-office',
    inMenu: ['/overview', '/audits', '/agreements'],
    notInMenu: ['/audit/engagements', '/settings'],
    people: 32,
    whose: 'สุวรรณสาคง',
    sees: /วันพ้นจากราชการ/,
    hidden: money,
  },
  {
    account: 'unit-head',
    inMenu: ['/audits', '/committees'],
    notInMenu: ['/overview', '/integrity/complaints'],
    people: 10,
    whose: 'ปากดี',
    sees: /โทรศัพท์/,
    hidden: money,
  },
  {
    account: 'auditor',
    inMenu: ['/audit', '/audit/schedule', '/audit/findings', '/audit/quality'],
    notInMenu: ['/decisions', '/personnel/orders'],
    people: 390,
    whose: 'เชื้อราชดี',
    sees: /เลขที่ตำแหน่ง/,
    hidden: /โทรศัพท์/,
  },
]

for (const {account, inMenu, notInMenu, people, whose, sees, hidden} of walks)
  test.serial(
    `${account} sees only the menu entries, officials and personnel fields that the role allows`,
    async (t) => {
      const page = await house().as(account)
      await page.goto('/')
      const menu = await listMenuPaths(page)
      t.deepEqual(
        [...inMenu, ...notInMenu].filter((path) => menu.includes(path)),
        inMenu,
      )
      await clickMenuEntry(page, '/personnel/officials')
      await page.getByText(`บุคลากรที่ยังรับราชการ ${people} คน`).waitFor()
      await openPersonnelFile(page, whose)
      // `textContent` includes the text of hidden tabs.
      const file = (await page.locator('main').textContent()) ?? ''
      t.regex(file, sees)
      t.notRegex(file, hidden)
      t.is(await page.getByRole('link', {name: 'แก้ไข วันสำคัญ'}).count(), 0)
      await clickMenuEntry(page, '/compliance')
      await mainHeading(page, 'ตรวจตามเกณฑ์').waitFor()
    },
  )

test.serial('an official can see their own personnel file and no one else’s', async (t) => {
  const page = await house().as('official')
  await page.goto('/')
  t.deepEqual(await listMenuPaths(page), [
    '/',
    '/personnel/officials/own',
    '/duties/development',
    '/personnel/leave',
    '/personnel/directory',
    '/agreements',
    '/appraisal',
    '/integrity/gifts',
    '/duties/ethics',
  ])
  await clickMenuEntry(page, '/personnel/officials/own')
  await mainHeading(page, 'นางอัญชลี สิงห์ราชสาย').waitFor()
  const file = await page.locator('main').innerText()
  for (const told of [money, number, birth]) t.regex(file, told)
  t.is(await page.getByRole('link', {name: 'แก้ไข วันสำคัญ'}).count(), 0)
  await page.goto('/personnel/officials')
  t.is(await page.locator('tbody tr').count(), 1)
})
