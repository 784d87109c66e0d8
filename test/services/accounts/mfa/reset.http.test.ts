import test from 'ava'
import {transact} from '#core'
import {resetSecondFactors} from '#services/accounts'
import {tokensPath} from '#services/api/token.ts'
import {consoleCaller} from '../../../support/console.ts'
import {createTestPerson} from '../../../support/people.ts'
import {hasValidSession, setUpTwoFactorAuthOffice, withSessionFromResponse} from '../../../support/services/mfa.ts'
import {setConfirmedEmail, startTestMailServer} from '../../../support/services/smtp.ts'

const reason = 'โทรศัพท์ตกน้ำ'

test('the administrator resets a second factor, and the owner is notified by email and at the next sign-in', async (t) => {
  const {deps, nobody, admin, asAdmin, owner, signIn} = await setUpTwoFactorAuthOffice(t)
  const smtp = await startTestMailServer(t, deps)
  const who = await owner()
  await setConfirmedEmail(deps, who.accountId, 'owner@example.go.th')
  const path = `/accounts/${who.accountId}/factor-reset`
  t.true((await asAdmin.get(`/accounts/${who.accountId}`)).text.includes(path))
  t.is((await nobody.as((await createTestPerson(deps, {roles: ['governor']})).cookie).post(path, {reason})).status, 404)
  t.is((await who.client.post(path, {reason})).status, 403)
  t.is((await asAdmin.post(path)).status, 422)
  t.is((await asAdmin.post(path, {reason})).status, 303)
  t.is((await asAdmin.post(path, {reason})).status, 409)
  t.false(await hasValidSession(who.client))
  t.regex((await smtp.deliver())[0]?.subject ?? '', /ถูกล้างเมื่อ/)

  const atGate = await signIn(who)
  t.true((await atGate.get('/sign-in/factor')).text.includes(`โดย ${admin.caller.actor.name} เหตุผล: ${reason}`))
  t.true(await hasValidSession(withSessionFromResponse(atGate, await atGate.post('/sign-in/factor'))))
  t.true((await (await signIn(who)).get('/account/factor')).text.includes(reason))
})

test('a second-factor reset for a privileged role must be confirmed by a second person within three days', async (t) => {
  const {deps, nobody, admin, asAdmin, owner, signIn, pass, wait} = await setUpTwoFactorAuthOffice(t)
  const who = await owner(['auditor'])
  const as = async (...roles: ('governor' | 'hr-officer' | 'administrator')[]) =>
    nobody.as((await createTestPerson(deps, {roles, name: 'ผู้ยืนยัน'})).cookie)
  const governor = await as('governor')
  const stranger = await as('hr-officer')
  const both = await as('administrator', 'governor')
  async function ask(by = asAdmin): Promise<string> {
    await by.post(`/accounts/${who.accountId}/factor-reset`, {reason})
    return (await governor.getJson('/accounts/confirmations')).json().items[0].href
  }
  const first = await ask(both)
  t.true((await governor.get('/')).text.includes('ยืนยันบทบาทและการกู้คืนบัญชี'))
  t.regex((await who.client.get('/account/factor')).text, /รอบุคคลที่สองยืนยัน/)
  const refused = [asAdmin, both, who.client, stranger].map((it) => it.post(first, {answer: 'confirmed'}))
  t.deepEqual(
    (await Promise.all(refused)).map(({status}) => status),
    [403, 403, 404, 404],
  )
  t.is((await governor.post(first, {answer: 'refused'})).status, 422)
  await governor.post(first, {answer: 'refused', reason: 'เจ้าของไม่ได้ขอ'})
  t.is((await governor.post(first, {answer: 'confirmed'})).status, 409)
  t.is((await pass(who, who.codes[0] ?? '')).status, 303)

  const second = await ask()
  wait(3 * 86_400)
  const late = await as('governor')
  t.is((await late.post(second, {answer: 'confirmed'})).status, 409)
  await (await signIn(admin)).post(`/accounts/${who.accountId}/factor-reset`, {reason})
  const [{href}] = (await late.getJson('/accounts/confirmations')).json().items
  t.true((await late.get(href)).text.includes(reason))
  await late.post(href, {answer: 'confirmed'})
  t.regex((await (await signIn(who)).get('/sign-in/factor')).text, /ยืนยันโดย ผู้ยืนยัน/)
})

test('the command line resets an administrator’s second factor immediately, but a reset for a privileged role needs another person’s confirmation', async (t) => {
  const {deps, owner, signIn, demand, addApp} = await setUpTwoFactorAuthOffice(t)
  const admin = await owner(['administrator'])
  const auditor = await owner(['auditor'])
  await createTestPerson(deps, {roles: ['governor']})
  await demand(['administrator'])
  const caller = await consoleCaller(deps)
  const reset = (id: string) => transact(deps, caller, (tx) => resetSecondFactors(deps, tx, id, reason))
  t.deepEqual([await reset(admin.accountId), await reset(auditor.accountId)], [{waits: false}, {waits: true}])
  t.true(await hasValidSession((await addApp(await signIn(admin))).client))
  t.true(await hasValidSession(auditor.client))
})

test('an API token or calendar feed cannot be created until a required second factor is set up, and a reset revokes the token', async (t) => {
  const {deps, nobody, asAdmin, demand, addApp} = await setUpTwoFactorAuthOffice(t)
  const who = await createTestPerson(deps, {roles: ['agency-hr-clerk']})
  const client = nobody.as(who.cookie)
  const make = () =>
    client.postJson(tokensPath, {name: 'ตาราง', areas: ['personnel'], access: 'read', lastDay: '1/3/2570'})
  await demand(['agency-hr-clerk'])
  t.deepEqual([(await make()).status, (await client.postJson('/account/calendar')).status], [409, 409])
  await addApp(client)
  const headers = {authorization: `Bearer ${(await make()).json().token}`, accept: 'application/json'}
  t.is((await nobody.get('/personnel/officials', headers)).status, 200)
  for (const path of ['/account/factor', '/sign-in/factor/app']) t.is((await nobody.get(path, headers)).status, 403)
  await asAdmin.post(`/accounts/${who.accountId}/factor-reset`, {reason})
  t.is((await nobody.get('/personnel/officials', headers)).status, 401)
})
