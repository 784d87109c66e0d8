// A restore must not bring back access that was used up or revoked after the backup.
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {type Deps, expectedSchemaLines, isRestoring, migrate, openDatabase} from '#core'
import {hashToken, newId} from '#lib'
import {makeBackup, restoreBackup} from '#services/backup'
import {credentialTables} from '#services/backup/restored-credentials.ts'
import {parseSealReference, sealTrail, serialiseTrailSeal, verifyTrail} from '#services/seals'
import {type Client, depsWithDatabase, serve} from '../../support/app.ts'
import {emptyDatabaseUrl, onceOf} from '../../support/database.ts'
import {clientForAccountId, createTestPerson} from '../../support/people.ts'
import {createCalendarLink} from '../../support/services/calendars.ts'
import {
  createUserWithPassword,
  generateTotpCode,
  hasValidSession,
  mfaTestPassword,
  setUpTwoFactorAuthOffice,
  withSessionFromResponse,
} from '../../support/services/mfa.ts'
import {findTodayTaskLinkingTo} from '../../support/services/tasks.ts'
import {apiClientWithToken, createApiClient} from '../../support/services/tokens.ts'
import {tempFolder} from '../../support/system/folder.ts'

async function backUpBesideEmptyDatabase(t: ExecutionContext, deps: Deps) {
  t.timeout(120_000)
  const {file} = await makeBackup(deps, join(tempFolder(t), 'office.backup'))
  const db = openDatabase(await emptyDatabaseUrl())
  t.teardown(() => db.destroy())
  return {file, db}
}

async function restoreCopy(t: ExecutionContext, original: Deps) {
  const {file, db} = await backUpBesideEmptyDatabase(t, original)
  await restoreBackup(db, original.keys, file)
  const deps = depsWithDatabase(db, {keys: original.keys})
  deps.clock.now = original.clock.now
  return {deps, nobody: await serve(t, deps)}
}

const signIn = (nobody: Client, accountName: string, password = mfaTestPassword, headers = {}) =>
  nobody.post('/sign-in', {accountName, password}, headers)

test('a restore ends every session, link, code and token, while passwords and authenticator apps still work', async (t) => {
  const office = await setUpTwoFactorAuthOffice(t)
  const {deps, asAdmin, admin} = office
  const auditor = await office.owner(['auditor'])
  const governor = await createTestPerson(deps, {roles: ['governor']})
  const awaitingFactor = await office.signIn(auditor)
  const feed = await createCalendarLink(asAdmin)
  const {secret} = await createApiClient(auditor.client)
  const invited = await createTestPerson(deps)
  const link = new URL((await asAdmin.postJson(`/accounts/${invited.accountId}/links`)).json().link).pathname
  await asAdmin.post(`/accounts/${auditor.accountId}/factor-reset`, {reason: 'โทรศัพท์หาย'})
  const request = {accountId: admin.accountId, address: 'a@example.go.th', askedAt: deps.clock.now()}
  await deps.db
    .insertInto('mailConfirmation')
    .values({...request, id: newId(), tokenHash: hashToken('confirm')})
    .execute()

  async function tryEverything({deps, nobody}: {deps: Deps; nobody: Client}) {
    const asAdministrator = await clientForAccountId(deps, nobody, admin.accountId)
    const asGovernor = await clientForAccountId(deps, nobody, governor.accountId)
    const atGate = withSessionFromResponse(nobody, await signIn(nobody, auditor.accountName))
    return {
      session: await hasValidSession(nobody.as(admin.cookie)),
      secondStep: (await nobody.as(awaitingFactor.cookie).get('/sign-in/factor')).status === 200,
      passwordLink: (await nobody.get(link)).text.includes('name="password"'),
      factorReset: (await asGovernor.get('/accounts/confirmations')).text.includes('/accounts/factor-resets/'),
      recoveryCode: (await atGate.post('/sign-in/factor', {code: auditor.codes[0] ?? ''})).status === 303,
      mailLink: (await asAdministrator.get('/account/mail/confirmation?token=confirm')).status === 200,
      calendar: (await nobody.get(feed)).status === 200,
      apiToken: (await apiClientWithToken(nobody, secret).get('/personnel/officials')).status === 200,
    }
  }
  deps.config.mail = {} as never
  const restored = await restoreCopy(t, deps)
  restored.deps.config.mail = deps.config.mail
  const all = (works: boolean, results: object) => Object.fromEntries(Object.keys(results).map((name) => [name, works]))
  const before = await tryEverything(office)
  t.deepEqual(before, all(true, before))
  t.deepEqual(await tryEverything(restored), all(false, before))

  const {nobody} = restored
  const atGate = withSessionFromResponse(nobody, await signIn(nobody, auditor.accountName))
  const code = generateTotpCode(auditor.key, deps.clock.now(), 30)
  const owner = withSessionFromResponse(atGate, await atGate.post('/sign-in/factor', {code}))
  t.regex(await findTodayTaskLinkingTo(owner, '/account/factor'), /สร้างรหัสสำรองชุดใหม่/)
  t.is(await findTodayTaskLinkingTo(auditor.client, '/account/factor'), '')
})

onceOf(test)(
  'a browser that was known before a restore is limited like any other until it signs in again',
  async (t) => {
    const office = await setUpTwoFactorAuthOffice(t)
    const {accountName} = await createUserWithPassword(office.deps)
    async function becomeKnown(nobody: Client) {
      const cookies = (await signIn(nobody, accountName)).headers.getSetCookie()
      return {cookie: cookies.find((it) => it.startsWith('mukda_known='))?.split(';')[0] ?? ''}
    }
    const known = await becomeKnown(office.nobody)
    const {nobody} = await restoreCopy(t, office.deps)
    const knownAgain = await becomeKnown(nobody)
    for (const client of [office.nobody, nobody]) while ((await signIn(client, accountName, 'wrong')).status !== 429);
    t.is((await signIn(office.nobody, accountName, mfaTestPassword, known)).status, 303)
    t.is((await signIn(nobody, accountName, mfaTestPassword, known)).status, 429)
    t.is((await signIn(nobody, accountName, mfaTestPassword, knownAgain)).status, 303)
  },
)

test('a restore is an event in a trail that still verifies, and each restore gives the administrator a review', async (t) => {
  const office = await setUpTwoFactorAuthOffice(t)
  await office.signIn(office.admin)
  const seal = parseSealReference(serialiseTrailSeal(await sealTrail(office.deps)))!
  const review = '/health/restore'
  t.is(await findTodayTaskLinkingTo(office.asAdmin, review), '')
  t.is((await office.asAdmin.post(review)).status, 409)
  let source = office.deps
  for (const restores of [1, 2]) {
    const {deps, nobody} = await restoreCopy(t, source)
    const admin = await clientForAccountId(deps, nobody, office.admin.accountId)
    const trail = (await admin.get('/trail?subject=Backup&lang=en')).text
    t.is(trail.match(/>Backup restored</g)?.length, restores)
    await sealTrail(deps)
    t.deepEqual((await verifyTrail(deps, {against: seal})).problems, [])
    t.regex(await findTodayTaskLinkingTo(admin, review), /ทบทวนบัญชีและโทเค็น/)
    t.regex((await admin.get(review)).text, /เป็นข้อมูล ณ.*href="\/api\/tokens"/s)
    t.is((await nobody.as((await createTestPerson(deps, {roles: ['governor']})).cookie).post(review)).status, 403)
    t.is((await admin.post(review)).status, 303)
    t.is(await findTodayTaskLinkingTo(admin, review), '')
    source = deps
  }
})

test('a restore that stops at its last step has opened nothing, and is recorded once when it is repeated', async (t) => {
  const {deps} = await setUpTwoFactorAuthOffice(t)
  const {file, db} = await backUpBesideEmptyDatabase(t, deps)
  const beforeFinish = () => Promise.reject(new Error('power cut'))
  await t.throwsAsync(restoreBackup(db, deps.keys, file, {beforeFinish}), {message: 'power cut'})
  t.deepEqual(await db.selectFrom('session').select('id').execute(), [])
  await t.throwsAsync(migrate(db), {message: /has not finished/})
  await restoreBackup(db, deps.keys, file)
  t.false(await isRestoring(db))
  t.deepEqual(await db.selectFrom('event').select('type').execute(), [{type: 'backup.file.restored'}])
})

test('a restore ends the rows of every table that stores a token', (t) => {
  const tables = expectedSchemaLines().flatMap((line) => (/ \w*token\w*/.test(line) ? line.split(' ', 1) : []))
  t.true(tables.includes('session'))
  t.deepEqual(
    tables.filter((table) => !(table in credentialTables)),
    [],
  )
})
