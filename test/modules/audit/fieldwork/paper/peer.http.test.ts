import test, {type ExecutionContext} from 'ava'
import {can} from '#core'
import {newId} from '#lib'
import {onceOf} from '../../../../support/database.ts'
import {resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {
  extractFormErrors,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpOpenedEngagement} from '../../../../support/modules/audit/engagements.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {accessByRoute} from '../../../../support/permissions/addresses.ts'

const today = '15/1/2570'

async function office(t: ExecutionContext) {
  const made = await setUpOpenedEngagement(t)
  const {deps, chief, engagement, staff, agency} = made
  const accountNameOf = async (accountId: string) =>
    (await deps.db.selectFrom('account').select('accountName').where('id', '=', accountId).executeTakeFirstOrThrow())
      .accountName
  const peer = await staff(null, 'ผู้ตรวจสอบจังหวัดนครพนม')
  const name = async (who: {accountId: string}, more: Record<string, string> = {}) =>
    chief.client.post(`${engagement}/team/peers`, {
      accountName: await accountNameOf(who.accountId),
      office: 'หน่วยตรวจสอบภายในจังหวัดนครพนม',
      fromDay: today,
      toDay: '',
      ...more,
    })
  const other = await postAndAssertAccepted(t, chief, '/audit/engagements', {
    title: 'ตรวจสอบกรณีร้องเรียน',
    agencyId: agency,
    kind: 'special',
    specialReason: 'ผู้ว่าราชการจังหวัดสั่ง',
    specialLetter: '',
    personDays: '10',
  })
  return {...made, peer, name, other, accountNameOf}
}

test('a peer reviewer sees the assigned engagement and no other', async (t) => {
  const {peer, name, engagement, other} = await office(t)
  for (const path of [engagement, '/audit/engagements', `${engagement}/team`])
    t.is((await peer.client.get(path)).status, 404, path)
  t.is((await name(peer)).status, 303)
  const list = await readPageJson(peer, '/audit/engagements')
  t.deepEqual(
    list.items.map(({href}: {href: string}) => href),
    [engagement],
  )
  t.is(list.lead, 'งานตรวจสอบที่ขอให้ท่านสอบทาน')
  t.deepEqual(
    list.tabs.map(({href}: {href: string}) => href),
    ['/audit/engagements'],
  )
  t.is(list.unopened.length, 0)
  const html = (await peer.client.get('/audit/engagements')).text
  t.regex(html, /href="\/audit\/engagements" /)
  t.notRegex(
    html,
    /href="\/(audit"|audit\/(auditors|plans|universe|findings|schedule|procedures)|personnel\/officials)/,
  )
  const page = await readPageJson(peer, engagement)
  t.deepEqual(
    page.tabs.map(({href}: {href: string}) => href.replace(engagement, '')),
    ['#tab-overview', '#tab-plan', '/programme', '/papers', '/team', '#tab-history'],
  )
  t.deepEqual(
    page.rooms.map(({href}: {href: string}) => href.slice(engagement.length)),
    ['/matrix', '/programme', '/papers', '/ledgers', '/team'],
  )
  t.is(page.editPlan, null)
  t.is(page.cancel, null)
  for (const path of [other, `${other}/team`, `${other}/plan`]) t.is((await peer.client.get(path)).status, 404, path)
})

onceOf(test)(
  'an external peer reviewer can open only the pages needed for the assigned audit, and can make no change except reviewing',
  async (t) => {
    const {chief, peer, name, engagement, other} = await office(t)
    await name(peer)
    const mine = [
      '/audit/engagements',
      '/audit/engagements/export.xlsx',
      '/audit/engagements/:id',
      '/audit/engagements/:id/team',
    ]
    const reviewed = /^\/audit\/engagements\/:id\/(programme|papers|paper-reviews|ledgers)/
    // The engagement's other pages that a peer reviewer may read.
    const beside =
      /^GET \/audit\/engagements\/:id\/(plan\/print|notice\/print|matrix|matrix\/print|meetings|hours|referrals)$/
    const found: string[] = []
    let openToChief = 0
    for (const [address, may] of Object.entries(accessByRoute)) {
      const [method = '', path = ''] = address.split(' ')
      if (may === 'public' || may === 'everybody' || mine.includes(path) || reviewed.test(path) || beside.test(address))
        continue
      const of = (id: string) => path.replace(':id', id).replace(/:\w+/g, () => newId())
      for (const target of path.startsWith('/audit/engagements/:id')
        ? [of(idFromPath(engagement)), of(idFromPath(other))]
        : [of(newId())]) {
        const {status} =
          method === 'GET' ? await peer.client.get(target) : await peer.client.post(target, {version: '1'})
        if (method === 'GET' && (await chief.client.get(target)).status === 200) openToChief++
        if (status < 400 || status > 499) found.push(`${method} ${target} ${status}`)
        if (method === 'POST' && status !== 403 && status !== 404) found.push(`${method} ${target} ${status}`)
      }
    }
    t.deepEqual(found, [])
    t.true(openToChief > 60, `${openToChief} of the refused pages exist`)
    t.is((await peer.client.get(engagement)).status, 200)
  },
)

test('a peer reviewer cannot see the impairments of the unit’s auditors', async (t) => {
  const {peer, name, auditor, engagement} = await office(t)
  await name(peer)
  await postAndAssertAccepted(t, auditor, `${engagement}/team/impairments`, {what: 'เหตุที่ไม่ควรรู้', declaredOn: today})
  const page = await readPageJson(peer, `${engagement}/team`)
  t.deepEqual(page.independence, [])
  t.regex((await auditor.client.get(`${engagement}/team`)).text, /เหตุที่ไม่ควรรู้/)
  for (const path of [engagement, `${engagement}/team`, '/trail'])
    t.notRegex((await peer.client.get(path)).text, /เหตุที่ไม่ควรรู้/)
})

test('only the chief auditor appoints a peer reviewer, by exact username, from outside the office, and not twice', async (t) => {
  const {deps, agency, chief, auditor, governor, staff, peer, name, engagement} = await office(t)
  t.regex(extractFormErrors((await name(peer, {accountName: 'ไม่มีใคร', office: ''})).text), /หน่วยงานต้นสังกัด/)
  t.regex(extractFormErrors((await name(peer, {accountName: 'nobody'})).text), /ไม่พบบัญชีที่ใช้งานอยู่ตามชื่อผู้ใช้นี้/)
  t.regex(extractFormErrors((await name(auditor)).text), /ต้องมาจากภายนอก/)
  t.regex(extractFormErrors((await name(chief)).text), /ต้องมาจากภายนอก/)
  const clerk = await staff(null, 'เจ้าหน้าที่คลัง', {officialId: await insertTestOfficial(deps, agency)})
  t.regex(extractFormErrors((await name(clerk)).text), /ต้องมาจากภายนอก/)
  t.is((await name(peer, {fromDay: today, toDay: '14/1/2570'})).status, 422)
  t.is((await name(peer)).status, 303)
  t.regex(extractFormErrors((await name(peer)).text), /อยู่แล้ว/)
  for (const who of [auditor, governor])
    t.is((await who.client.post(`${engagement}/team/peers`, {accountName: 'x'})).status, 403)
})

test('the right to appoint a peer reviewer gives the chief auditor no access to other roles or to account administration', async (t) => {
  const {deps, chief, peer, name} = await office(t)
  await name(peer)
  const grant = await deps.db
    .selectFrom('roleGrant')
    .selectAll()
    .where('accountId', '=', peer.accountId)
    .executeTakeFirstOrThrow()
  t.like(grant, {role: 'peer-reviewer', scopeKind: 'engagement', awaitsSecond: 0, toDay: null})
  for (const path of [`/accounts/grants/${grant.id}`, `/accounts/${peer.accountId}`, '/accounts'])
    t.true([403, 404].includes((await chief.client.get(path)).status), path)
  const input = {role: 'auditor', unitId: '', fromDay: today, toDay: '', reason: 'x'}
  t.true([403, 404].includes((await chief.client.post(`/accounts/${peer.accountId}/grants`, input)).status))
})

test('ending a peer reviewer’s appointment removes access, and the appointment stays listed on the team page', async (t) => {
  const {chief, auditor, peer, name, engagement} = await office(t)
  await name(peer)
  const [line] = (await readPageJson(chief, `${engagement}/team`)).peers
  t.like(line, {name: 'ผู้ตรวจสอบจังหวัดนครพนม', state: {label: 'อยู่ระหว่างสอบทาน', tone: 'good'}})
  t.is((await chief.client.get(line.end)).status, 200)
  t.is((await auditor.client.post(line.end, {reason: 'x', version: '1'})).status, 403)
  t.is((await chief.client.post(line.end, {reason: '', version: '1'})).status, 422)
  await postAndAssertAccepted(t, chief, line.end, {reason: 'สอบทานเสร็จแล้ว', version: '1'})
  t.is((await chief.client.post(line.end, {reason: 'x', version: '2'})).status, 409)
  t.is((await peer.client.get(engagement)).status, 404)
  t.is((await peer.client.get('/audit/engagements')).status, 404)
  const [past] = (await readPageJson(chief, `${engagement}/team`)).peers
  t.like(past, {end: null, reason: 'สอบทานเสร็จแล้ว', state: {label: 'สิ้นสุดแล้ว', tone: 'neutral'}})
  t.is((await name(peer)).status, 303, 'he may be asked again')
  t.is((await peer.client.get(engagement)).status, 200)
})

test('ending a peer reviewer’s later appointment leaves the access of the running one', async (t) => {
  const {chief, peer, name, engagement} = await office(t)
  t.is((await name(peer, {toDay: '31/1/2570'})).status, 303)
  t.is((await name(peer, {fromDay: '1/3/2570', toDay: '31/3/2570'})).status, 303)
  const [later, running] = (await readPageJson(chief, `${engagement}/team`)).peers
  await postAndAssertAccepted(t, chief, later.end, {reason: 'ไม่ต้องสอบทานรอบที่สอง', version: '1'})
  t.is((await peer.client.get(engagement)).status, 200)
  await postAndAssertAccepted(t, chief, running.end, {reason: 'สอบทานเสร็จแล้ว', version: '1'})
  t.is((await peer.client.get(engagement)).status, 404)
})

test('a peer reviewer’s appointment can be ended after the engagement was cancelled', async (t) => {
  const {chief, peer, name, engagement} = await office(t)
  await name(peer)
  await postAndAssertAccepted(t, chief, `${engagement}/cancellation`, {reason: 'เลื่อนไปปีหน้า', version: '1'})
  t.is((await peer.client.get(engagement)).status, 200)
  t.is((await chief.client.post(`${engagement}/team/peers`, {accountName: 'x'})).status, 422)
  const [line] = (await readPageJson(chief, `${engagement}/team`)).peers
  await postAndAssertAccepted(t, chief, line.end, {reason: 'งานยกเลิก', version: '1'})
  t.is((await peer.client.get(engagement)).status, 404)
})

test('the chief auditor of another unit cannot appoint or remove this engagement’s peer reviewer', async (t) => {
  const {unit, agency, staff, engagement} = await office(t)
  const stranger = await staff('chief-auditor', 'หัวหน้าตรวจสอบอื่น', {unitId: agency})
  const grant = {role: 'peer-reviewer', scopeKind: 'engagement', scopeId: idFromPath(engagement), unitId: unit}
  for (const action of ['grant', 'revoke'] as const) t.false(can(stranger.caller.ability, action, 'RoleGrant', grant))
  t.is((await stranger.client.post(`${engagement}/team/peers`, {accountName: 'x'})).status, 404)
})

test('a peer reviewer who was appointed by mistake can be withdrawn, unless they have signed a review', async (t) => {
  const {deps, chief, peer, engagement, name, unit} = await office(t)
  await name(peer)
  const [{mistake}] = (await readPageJson(chief, `${engagement}/team`)).peers
  await resubmitForm(t, peer, mistake, {}, 403)
  await resubmitForm(t, chief, mistake)
  t.deepEqual((await readPageJson(chief, `${engagement}/team`)).peers, [])
  t.is((await peer.client.get(engagement)).status, 404)
  await name(peer)
  const engagementId = idFromPath(engagement)
  const signed = {id: newId(), engagementId, unitId: unit, accountId: peer.accountId, name: 'ผู้สอบทาน', content: '[]'}
  const when = {signedOn: '2027-01-15', signedVersion: 1, recordedAt: '2027-01-15T03:00:00.000Z'}
  await deps.db
    .insertInto('signOff')
    .values({...signed, ...when, subject: 'programme', subjectId: engagementId, role: 'reviewer', way: 'peer'})
    .execute()
  await resubmitForm(t, chief, (await readPageJson(chief, `${engagement}/team`)).peers[0].mistake, {}, 409)
})
