import {readdirSync, rmSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {readConfig} from '#core'
import {Refusal} from '#lib'
import {listFolderProblems, runHealthChecks} from '#services/health'
import {runJobs, scheduleJob} from '#services/jobs'
import {serve, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'
import {tempFolder} from '../../support/system/folder.ts'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const folder = tempFolder(t)
  const backups = join(folder, 'backups')
  deps.config = readConfig({DATA_DIR: folder, BACKUP_DIR: backups})
  const admin = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const later = (hours: number) => ({
    ...deps,
    clock: {...deps.clock, now: () => new Date(Date.parse(deps.clock.now()) + hours * 3_600_000).toISOString()},
  })
  const check = async (name: string, hours = 0) =>
    (await runHealthChecks(later(hours), 'en')).find((it) => it.name === name)!
  async function failWith(error: Error, accountId: string | null = null) {
    const id = await scheduleJob(deps.db, {kind: 'files.forget', accountId})
    await runJobs({...deps, modules: [{name: 'test', jobs: {'files.forget': () => Promise.reject(error)}}]})
    return `/jobs/${id}?lang=en`
  }
  return {deps, folder, backups, admin, later, check, failWith}
}

test('the backup check passes only if a recent backup has been made and its file is still intact', async (t) => {
  const {deps, backups, admin, later, check} = await office(t)
  t.like(await check('backup'), {ok: false, pending: true})
  writeFileSync(backups, 'in the way')
  t.like(await check('backup'), {ok: false, pending: false})
  const {location} = await admin.post('/health/backups')
  await runJobs(deps)
  t.regex(
    (await admin.get(`${location}?lang=en`)).text,
    /failed once[\s\S]*the same name already exists \(EEXIST .*backups/,
  )
  t.regex((await admin.get('/?lang=en')).text, /why the backup failed/)
  rmSync(backups)
  t.regex((await check('backup')).message, /EEXIST/, 'a folder that works now has no backup yet')
  t.false((await check('jobs')).ok)
  await runJobs(later(0.01))
  t.like([await check('backup'), await check('jobs'), await check('backup', 31)], [{ok: true}, {ok: true}, {ok: false}])
  t.notRegex((await admin.get('/?lang=en')).text, /why the backup failed/)
  writeFileSync(join(backups, readdirSync(backups)[0]!), 'cut short')
  t.regex((await check('backup')).message, /may be damaged/)
  rmSync(backups, {recursive: true})
  t.regex((await check('backup')).message, /no longer be found at/)
})

test('each unwritable folder is reported with its setting’s name, and the write test leaves no files behind', async (t) => {
  const {deps, folder, backups} = await office(t)
  t.deepEqual([await listFolderProblems(deps.config, 'en'), readdirSync(folder)], [[], []])
  writeFileSync(backups, 'in the way')
  const troubles = await listFolderProblems(readConfig({DATA_DIR: backups, BACKUP_DIR: join(backups, 'below')}), 'en')
  t.deepEqual(troubles.join().match(/[A-Z]+_[A-Z]+/g), ['DATA_DIR', 'SECRET_FILE', 'BACKUP_DIR'])
})

test('a failed job is listed first on the health page with its cause, however many jobs are queued after it', async (t) => {
  const {deps, admin, failWith} = await office(t)
  await failWith(Object.assign(new Error(), {code: 'EROFS', syscall: 'open', path: '/mnt/backup'}))
  for (let count = 0; count < 20; count++) await scheduleJob(deps.db, {kind: 'jobs.forget'})
  t.regex((await admin.getJson('/health')).json().jobs[0].cause, /EROFS \/mnt\/backup.*ReadWritePaths/)
})

test('the cause of a failed job contains no record data, and only the administrator sees it', async (t) => {
  const {deps, admin, failWith} = await office(t)
  const head = await createTestPerson(deps, {roles: ['hr-head']})
  const refusal = new Refusal('conflict', {key: 'backup.made', values: {file: 'Somchai'}})
  const fault = await failWith(new TypeError('Somchai'), head.accountId)
  for (const page of [fault, await failWith(refusal), await failWith(refusal, head.accountId)]) {
    const {text, json} = await admin.getJson(page)
    t.regex(json().cause, /TypeError|rejected/)
    t.notRegex(text, /Somchai/)
  }
  t.like((await admin.as(head.cookie).getJson(fault)).json(), {cause: null, error: null})
})

test('a job whose process died and that no other process took over is reported as overdue', async (t) => {
  const {deps, check} = await office(t)
  await scheduleJob(deps.db, {kind: 'files.forget'})
  await deps.db.updateTable('job').set({state: 'running', leaseUntil: deps.clock.now()}).execute()
  t.like([await check('jobs'), await check('jobs', 1)], [{ok: true}, {ok: false}])
})
