import test from 'ava'
import {transact} from '#core'
import {createPasswordLink, grantRole} from '#services/accounts'
import {linkAccountToOfficial} from '#services/accounts/account/account.actions.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {fakeNationalId} from '../../../support/modules/personnel/personnel-file.ts'
import {generateTotpCode} from '../../../support/services/mfa.ts'
import {advanceClockMinutes, setConfirmedEmail} from '../../../support/services/smtp.ts'
import {createApiClient} from '../../../support/services/tokens.ts'
import {createSignOnAccount, setUpSignOnOffice, signOnTestPassword} from './office.ts'

const proof = '/sign-on/proof'
const nobodyFound = /ไม่พบบัญชีที่ใช้งานอยู่/

test('the first sign-on finds the account by national ID and later ones by OIDC subject, and neither is stored in plain text', async (t) => {
  const {deps, provider, pid, browser, links} = await setUpSignOnOffice(t)
  const first = await browser().signOn(pid, '/sign-on?to=/account')
  t.is(first.at.pathname, '/account')
  t.regex(first.text, /ผู้ใช้ somchai/)
  t.regex(first.text, /เชื่อมบัญชีด้วยเลขประจำตัวประชาชน/)
  provider.people[pid] = {pid: fakeNationalId(2)}
  const again = await browser().signOn(pid, '/sign-on?to=//elsewhere.invalid')
  t.is(again.at.pathname, '/')
  t.regex(again.text, /ผู้ใช้ somchai/)
  t.is((await links()).length, 1)
  const told = await deps.db.selectFrom('eventPayload').selectAll().execute()
  t.false(JSON.stringify([await links(), told]).includes(pid))
})

test('a sign-on that began before a restore cannot be finished after it', async (t) => {
  const {deps, admin, pid, browser} = await setUpSignOnOffice(t)
  const early = browser()
  const {at} = await early.signOn(pid, '/sign-on', '/sign-on/return')
  await transact(deps, admin.caller, async (tx) =>
    tx.record({type: 'backup.file.restored', subject: 'Backup', subjectId: '1'}),
  )
  await early.go(at.href)
  const late = browser()
  await late.signOn(pid)
  t.deepEqual([early.isIn(), late.isIn()], [false, true])
})

test('an email address matches an account only if both Mukda and the provider have verified it, and a name never matches', async (t) => {
  const {deps, provider, unitId, browser, pid, links} = await setUpSignOnOffice(t)
  await setConfirmedEmail(
    deps,
    (await createSignOnAccount(deps, unitId, 'malee', null)).accountId,
    'malee@office.example',
  )
  const email = 'Malee@office.example'
  provider.people = {
    unverified: {email, email_verified: false},
    unsaid: {email},
    word: {email, email_verified: 'false'},
    unconfirmed: {email: 'other@office.example', email_verified: true},
    somchai: {name: 'ผู้ใช้ somchai'},
    two: {pid, email, email_verified: true},
  }
  for (const subject of Object.keys(provider.people)) {
    const stranger = browser()
    const {status, text} = await stranger.signOn(subject)
    t.deepEqual([status, stranger.isIn(), nobodyFound.test(text)], [403, false, true], subject)
  }
  t.deepEqual(await links(), [])
  provider.people.malee = {email, email_verified: true}
  t.regex((await browser().signOn('malee', '/sign-on?to=/account')).text, /เชื่อมบัญชีเมื่อ .* โดยใช้อีเมลที่ยืนยันแล้ว/)
})

test('the first sign-on to the governor’s account by national ID also requires that account’s password', async (t) => {
  const {pid, browser, links} = await setUpSignOnOffice(t, ['governor'])
  const his = browser()
  t.is((await his.signOn(pid, '/sign-on?to=/account')).at.pathname, proof)
  t.is((await his.go(proof, {accountName: 'somchai', password: 'ไม่ใช่รหัสผ่านนี้'})).status, 422)
  t.regex((await his.go(proof, {accountName: 'admin', password: signOnTestPassword})).text, /ไม่ใช่บัญชีของผู้ที่เพิ่งยืนยันตัวตน/)
  t.is((await browser().go(proof, {accountName: 'somchai', password: signOnTestPassword})).status, 409)
  t.deepEqual([his.isIn(), await links()], [false, []])
  t.is((await his.go(proof, {accountName: 'somchai', password: signOnTestPassword})).at.pathname, '/account')
  t.is((await browser().signOn(pid)).at.pathname, '/')
})

test('when an account gets a role, a single sign-on identity that was linked without a password check is unlinked, and its sessions and tokens end', async (t) => {
  const {deps, client, provider, pid, unitId, browser, somchai, admin} = await setUpSignOnOffice(t)
  const his = browser()
  await his.signOn(pid)
  const program = await createApiClient(client.as(his.cookies()))
  const grant = {
    role: 'auditor',
    scopeKind: 'unit',
    scopeId: unitId,
    fromDay: '2027-02-01',
    toDay: null,
    reason: 'ย้าย',
  } as const
  // Assigns the role as a console command would, with no identity provider configured.
  deps.config.provider = null
  await transact(deps, admin.caller, (tx) => grantRole(tx, somchai.accountId, grant))
  deps.config.provider = provider.config
  t.is((await program.get('/personnel/officials')).status, 401)
  t.is((await his.go('/account')).at.pathname, '/sign-in')
  t.is((await browser().signOn(pid)).at.pathname, proof)
})

test('a single sign-on session that was matched by a personnel file’s national ID ends when the account is unlinked from that file', async (t) => {
  const {deps, pid, browser, somchai, admin} = await setUpSignOnOffice(t)
  const his = browser()
  await his.signOn(pid)
  await transact(deps, admin.caller, (tx) => linkAccountToOfficial(tx, somchai.accountId, {officialId: null}))
  t.is((await his.go('/account')).at.pathname, '/sign-in')
})

test('signing on through the provider still requires the second factor, the first time and afterwards', async (t) => {
  const {deps, client, pid, browser, somchai} = await setUpSignOnOffice(t, ['hr-head'])
  const own = client.as(somchai.cookie)
  const gate = '/sign-in/factor'
  const {key} = (await own.getJson(`${gate}/app`)).json()
  const {codes} = (await own.postJson(`${gate}/app`, {code: generateTotpCode(key, deps.clock.now())})).json()
  const first = browser()
  const again = browser()
  await first.signOn(pid, '/sign-on?to=/account')
  const arrived = [
    [
      first,
      await first.go(proof, {accountName: 'somchai', password: signOnTestPassword}),
      generateTotpCode(key, deps.clock.now(), 30),
    ],
    [again, await again.signOn(pid, '/sign-on?to=/account'), codes.split('\n')[0]],
  ] as const
  for (const [his, {at}, code] of arrived) {
    t.deepEqual([at.pathname, (await his.go('/personnel/officials')).at.pathname], [gate, gate])
    t.is((await his.go(at.href, {code})).at.pathname, '/account')
  }
})

test('single sign-on asks for the account’s password if another identity with the same national ID is already linked, or was unlinked earlier', async (t) => {
  const {deps, provider, pid, browser} = await setUpSignOnOffice(t)
  const here = browser()
  const there = browser()
  const late = browser()
  await here.signOn(pid)
  await there.signOn(pid)
  provider.people.other = {pid}
  t.is((await browser().signOn('other')).at.pathname, proof)
  t.is((await here.go('/account/sign-on/removal', {})).at.pathname, '/sign-in', 'he has never given the password')
  await here.signOn(pid)
  await here.go(proof, {accountName: 'somchai', password: signOnTestPassword})
  t.regex((await here.go('/account/sign-on/removal', {})).text, /ยกเลิกการเชื่อมบัญชีแล้ว.*ยังไม่ได้เชื่อม/s)
  t.is((await here.go('/account/sign-on/removal', {})).status, 409)
  t.is((await there.go('/account')).at.pathname, '/sign-in')
  t.is((await late.signOn(pid)).at.pathname, proof)
  advanceClockMinutes(deps, 16)
  t.regex((await late.go(proof, {accountName: 'somchai', password: signOnTestPassword})).text, /การยืนยันตัวตนครั้งนี้หมดอายุ/)
  t.false(late.isIn())
})

test('a password reset removes the linked identity, and a closed account cannot sign on', async (t) => {
  const {deps, client, pid, browser, somchai, admin} = await setUpSignOnOffice(t)
  await browser().signOn(pid)
  const {token} = await transact(deps, admin.caller, (tx) => createPasswordLink(tx, somchai.accountId))
  await browser().go(`/links/${token}`, {password: signOnTestPassword, passwordAgain: signOnTestPassword})
  const his = browser()
  t.is((await his.signOn(pid)).at.pathname, proof)
  await his.go(proof, {accountName: 'somchai', password: signOnTestPassword})
  await client.as(admin.cookie).post(`/accounts/${somchai.accountId}/closure`, {reason: 'เกษียณ'})
  t.regex((await browser().signOn(pid)).text, nobodyFound)
})

test('with password sign-in switched off, only administrators and external users can use passwords, until it is switched on again', async (t) => {
  const {deps, client, unitId, admin, provider} = await setUpSignOnOffice(t)
  await createSignOnAccount(deps, unitId, 'outsider', null, ['external-assessor'])
  const set = (value: string, version: string) =>
    client.as(admin.cookie).post('/settings/signOn.passwords', {value, version, reason: 'มติ'})
  const status = async (accountName: string) =>
    (await client.post('/sign-in', {accountName, password: signOnTestPassword})).status
  await set('off', '')
  t.deepEqual([await status('somchai'), await status('admin'), await status('outsider')], [409, 303, 303])
  deps.config.provider = null
  t.is(await status('somchai'), 303)
  t.notRegex((await client.get('/sign-in')).text, /sign-on/)
  deps.config.provider = provider.config
  await set('on', '1')
  t.is(await status('somchai'), 303)
  t.deepEqual(provider.asked, [])
})

test('an official in the register gets an account at first sign-on, unless they have left service or their account was closed', async (t) => {
  const {deps, provider, unitId, browser, pid, somchai} = await setUpSignOnOffice(t)
  const [serving, left] = [fakeNationalId(7001), fakeNationalId(7002)]
  const officialId = await insertTestOfficial(deps, unitId, {nationalId: serving, firstName: 'มาใหม่'})
  await insertTestOfficial(deps, unitId, {nationalId: left, status: 'พ้นจากราชการ'})
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', somchai.accountId).execute()
  for (const id of [serving, left]) provider.people[id] = {pid: id}
  for (const id of [left, pid]) t.is((await browser().signOn(id)).status, 403)
  for (const _ of ['first', 'again']) t.regex((await browser().signOn(serving, '/sign-on?to=/account')).text, /มาใหม่/)
  const made = await deps.db.selectFrom('account').select('officialId').where('passwordHash', 'is', null).execute()
  t.deepEqual(made, [{officialId}])
})

test('Microsoft Entra’s `xms_edov` claim verifies an email address, but never overrides `email_verified`', async (t) => {
  const {deps, provider, somchai, admin, browser} = await setUpSignOnOffice(t)
  const email = 'somchai@office.example'
  await setConfirmedEmail(deps, somchai.accountId, email)
  const finds = async (claims: object) => {
    provider.lie = {email, ...claims}
    return (await browser(admin.cookie).signOn('him', '/sign-on/trial')).text.includes('จะเชื่อมบุคคลนี้กับบัญชี somchai')
  }
  for (const xms_edov of [true, '1']) t.true(await finds({xms_edov}))
  for (const xms_edov of [false, '0', undefined]) t.false(await finds({xms_edov}))
  t.false(await finds({xms_edov: true, email_verified: false}))
  provider.people.him = {email}
  t.false(await finds({xms_edov: true, email: undefined}), 'the address came in another answer')
})

const linking = '/account/sign-on'

test('a user whose provider sends no identifying claims can link the identity manually with their password', async (t) => {
  const {somchai, browser, links} = await setUpSignOnOffice(t, ['hr-head'])
  t.is((await browser().signOn('him')).status, 403)
  const his = browser(somchai.cookie)
  t.true((await his.go('/account')).text.includes(`href="${linking}"`))
  t.is((await his.signOn('him', linking)).at.pathname, proof)
  t.is((await his.go(proof, {accountName: 'somchai', password: 'ไม่ใช่รหัสผ่านนี้'})).status, 422)
  t.is((await his.go(proof, {accountName: 'admin', password: signOnTestPassword})).status, 422)
  t.deepEqual(await links(), [])
  t.regex((await his.go(proof, {accountName: 'somchai', password: signOnTestPassword})).text, /ท่านเชื่อมบัญชีด้วยตนเอง/)
  t.regex((await browser().signOn('him')).text, /ผู้ใช้ somchai/)
  t.is((await his.go(linking)).at.pathname, '/account', 'a link is ended before another is made')
})

test('an identity cannot be linked if it belongs to another account, or after the user has signed out', async (t) => {
  const {deps, pid, somchai, admin, browser, links} = await setUpSignOnOffice(t)
  const refusal = async (subject: string) => {
    const {status, text} = await browser(admin.cookie).signOn(subject, linking)
    t.deepEqual([status, text.includes('ยังเข้าสู่ระบบไม่ได้')], [409, false])
    return text
  }
  t.regex(await refusal(''), /ถูกยกเลิก/)
  t.regex(await refusal(pid), /เป็นเจ้าของบัญชีอื่น/)
  await browser().signOn(pid)
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', somchai.accountId).execute()
  t.regex(await refusal(pid), /เป็นเจ้าของบัญชีอื่น/)
  const his = browser(admin.cookie)
  const {at} = await his.signOn('him', linking, '/sign-on/return')
  await his.go('/sign-out', {})
  t.is((await his.go(at.href)).status, 409)
  t.is((await links()).length, 1)
})
