import test from 'ava'
import {serve} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {signedInClient} from '../support/people.ts'
import {findTodayTaskLinkingTo, listTodayRows} from '../support/services/tasks.ts'

/** For each account, URLs that rows of the Today page must link to. `ID` stands for the ID of a record. */
const expected = {
  governor: ['/mandates/ID'],
  'head-of-office': ['/agreements/ID/reports/3', '/integrity/dockets/ID/steps/new/screened'],
  'hr-head': ['/personnel/liaison/keying/orders/ID', '/compliance/results/ID', '/agreements/ID/reports/3'],
  'chief-auditor': ['/audit/findings/ID/tort/steps/new/reported'],
  secretary: ['/resolutions/tasks/ID', '/committees/ID/members/new?capacity=elected&replacesId=ID'],
}

test('a task on the Today page links to the form for its record', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  async function addressesOf(account: string): Promise<string[]> {
    const rows = await listTodayRows(await signedInClient(deps, nobody, account))
    return rows.map(({href}) => href.replace(/[0-9A-Z]{26}/g, 'ID'))
  }
  for (const [account, addresses] of Object.entries(expected)) {
    const opened = await addressesOf(account)
    t.deepEqual(
      addresses.filter((address) => !opened.includes(address)),
      [],
      account,
    )
  }
  const ofCentre = await addressesOf('centre-head')
  t.deepEqual(
    ofCentre.filter((address) => address.startsWith('/damrongtham/links?')),
    [],
  )
  t.true(ofCentre.includes('/damrongtham/links/ID'))
  t.deepEqual(
    ofCentre.filter((address) => address.startsWith('/compliance/results?')),
    [],
    'no count of breaches repeats the overdue referrals',
  )
})

test('the Today page lists each role assignment and password reset that awaits confirmation, with a link to the confirmation page', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const admin = await signedInClient(deps, nobody, 'admin')
  const governor = await signedInClient(deps, nobody, 'governor')
  const {id} = await deps.db
    .selectFrom('account')
    .select('id')
    .where('accountName', '=', 'chief-auditor')
    .executeTakeFirstOrThrow()
  const province = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  await admin.post(`/accounts/${id}/links`, {})
  await admin.post(`/accounts/${id}/grants`, {
    role: 'auditor',
    unitId: province.id,
    fromDay: '15/1/2570',
    reason: 'คำสั่งที่ 1/2570',
  })
  const items: {href: string; what: string}[] = (await governor.getJson('/accounts/confirmations')).json().items
  t.deepEqual([...new Set(items.map(({href}) => href.split('/')[2]))].sort(), ['grants', 'links'])
  for (const {href, what} of items) t.true((await findTodayTaskLinkingTo(governor, href)).includes(what), what)
})
