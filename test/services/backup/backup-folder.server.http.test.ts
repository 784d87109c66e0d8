// What the backup job does with the files that are already in the backup folder.
import {execSync} from 'node:child_process'
import {readdirSync, readFileSync, renameSync, rmSync, truncateSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {type Deps, openDatabase} from '#core'
import {fixedDateClock, readText} from '#lib'
import {backUpBeforeUpgrade, backupJobName, restoreBackup} from '#services/backup'
import {runJobs, scheduleJob} from '#services/jobs'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'
import {isWindows, tempFolder} from '../../support/system/folder.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

async function office(t: ExecutionContext, folder = tempFolder(t)) {
  const deps = await testDeps(t)
  Object.assign(deps.config, {backupDir: folder, isBackupDirSet: true})
  const admin = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  return {deps, folder, admin}
}

async function backUpOn(deps: Deps, ...days: string[]): Promise<void> {
  for (const day of days) {
    await scheduleJob(deps.db, {kind: backupJobName})
    await runJobs({...deps, clock: fixedDateClock(day)})
  }
}

const january = (first: number, last: number) =>
  Array.from({length: last - first + 1}, (_, at) => `2027-01-${String(first + at).padStart(2, '0')}`)
const fileName = (day: string) => `mukda-${day}.backup`
const namesIn = (folder: string) => readdirSync(folder).sort()
const contentsIn = (folder: string) =>
  Object.fromEntries(namesIn(folder).map((name) => [name, readFileSync(join(folder, name), 'base64')]))

test('pressing “Back up now” twice in a day keeps both files', async (t) => {
  const {deps, folder, admin} = await office(t)
  async function press() {
    t.is((await admin.post('/health/backups', {})).status, 303)
    await runJobs(deps)
  }
  t.regex((await admin.get('/health')).text, /action="\/health\/backups"/)
  await press()
  const first = contentsIn(folder)
  await press()
  t.deepEqual(namesIn(folder), ['mukda-2027-01-15.backup', 'mukda-2027-01-15_02.backup'])
  t.like(contentsIn(folder), first)
  t.regex((await admin.get('/health')).text, /สำเนาสำรอง[\s\S]*ครั้งล่าสุด/)
})

test('old backups are deleted except the first of each month, also after the folder has moved', async (t) => {
  const {deps, folder} = await office(t, join(tempFolder(t), 'backups'))
  await backUpOn(deps, '2026-12-30', '2026-12-31', ...january(1, 3))
  writeFileSync(join(folder, 'notes.txt'), 'not a backup')
  // A damaged file must not count as the monthly backup.
  truncateSync(join(folder, fileName('2027-01-01')), 300)
  deps.config.backupDir = `${folder}-moved`
  renameSync(folder, deps.config.backupDir)
  await backUpOn(deps, ...january(4, 10))
  const remaining = ['2026-12-30', ...january(1, 2), ...january(4, 10)]
  t.deepEqual(namesIn(deps.config.backupDir), [...remaining.map(fileName), 'notes.txt'])
})

onceOf(test)(
  'a restored installation neither overwrites nor deletes backups that are newer than the restored backup',
  async (t) => {
    const {deps, folder} = await office(t)
    await backUpOn(deps, ...january(1, 2))
    const before = contentsIn(folder)
    const db = openDatabase(`sqlite:${join(tempFolder(t), 'restored.db')}`)
    t.teardown(() => db.destroy())
    await restoreBackup(db, deps.keys, join(folder, fileName('2027-01-01')))
    await backUpOn({...deps, db}, ...january(2, 10))
    t.like(contentsIn(folder), before)
    t.deepEqual(namesIn(folder).slice(2), ['mukda-2027-01-02_02.backup', ...january(4, 10).map(fileName)])
  },
)

for (const key of ['the old', 'a new'])
  onceOf(test)(`an empty installation with ${key} key file deletes only its own backups`, async (t) => {
    const {deps, folder} = await office(t)
    await backUpOn(deps, ...january(1, 2))
    const empty = await office(t, folder)
    if (key === 'the old') empty.deps.keys = deps.keys
    await backUpOn(empty.deps, ...january(3, 11))
    t.deepEqual(namesIn(folder), [...january(1, 3), ...january(5, 11)].map(fileName))
  })

test('a pre-upgrade backup does not overwrite a backup that was made with another key', async (t) => {
  const {deps, folder} = await office(t)
  const first = await backUpBeforeUpgrade(deps)
  t.is(await backUpBeforeUpgrade(deps), first)
  const before = contentsIn(folder)
  t.not(await backUpBeforeUpgrade({...deps, keys: {...deps.keys, index: Buffer.alloc(32, 9)}}), first)
  t.like(contentsIn(folder), before)
})

const withRsync = findInstalledProgram('rsync') && !isWindows ? onceOf(test) : test.serial.skip

withRsync(
  'the backup guide’s rsync command copies new and changed backups, keeps earlier copies and omits the key',
  async (t) => {
    const {deps, folder} = await office(t)
    const destination = tempFolder(t)
    const [command = ''] = /rsync -.*/.exec(readText('docs/operating/backup.md')) ?? []
    t.true(readText('docs/th/backup.md').includes(command))
    const copy = () => execSync(command.replace('/mnt/backup/mukda', folder).replace('USER@HOST:mukda', destination))
    await backUpOn(deps, '2027-01-01', '2027-01-02')
    copy()
    await backUpOn(deps, '2027-01-02')
    const before = contentsIn(folder)
    const reused = fileName('2027-01-02')
    rmSync(join(folder, fileName('2027-01-01')))
    writeFileSync(join(folder, reused), 'other content')
    const expected = {...before, ...contentsIn(folder)}
    writeFileSync(join(folder, 'secret'), 'the key')
    copy()
    const replaced = join(destination, namesIn(destination).at(-1) ?? '')
    t.deepEqual(contentsIn(replaced), {[reused]: before[reused]})
    rmSync(replaced, {recursive: true})
    t.deepEqual(contentsIn(destination), expected)
  },
)
