// What each way of making a backup does when the backup disk is full or nearly full.
import {randomBytes} from 'node:crypto'
import {existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {fixedDateClock, newId, Refusal} from '#lib'
import {backUpBeforeUpgrade, backUpToFile, backupJobName, recordBackup} from '#services/backup'
import {runHealthChecks} from '#services/health'
import {runJobs, scheduleJob} from '#services/jobs'
import {changeSetting} from '#services/settings'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'
import {tempFolder} from '../../support/system/folder.ts'
import {simulateSmallDisk} from '../../support/system/small-disk.ts'

const gigabyte = 1024 ** 3
const january = (day: number) => `2027-01-${String(day).padStart(2, '0')}`
const backupOf = (day: number) => `mukda-${january(day)}.backup`

/** Creates an office with a backup of each of these days of January. Today is 15 January. */
async function officeWithBackups(t: ExecutionContext, ...days: number[]) {
  const deps = await testDeps(t)
  const folder = tempFolder(t)
  Object.assign(deps.config, {backupDir: folder, isBackupDirSet: true, dataDir: tempFolder(t)})
  const {cookie, caller} = await createTestPerson(deps, {roles: ['administrator']})
  // This event does not compress, so that all backups have about the same size.
  const after = {text: randomBytes(100_000).toString('base64')}
  await transact(deps, caller, async (tx) =>
    tx.record({type: 'test.mark.made', subject: 'Mark', subjectId: '1', after}),
  )
  async function runNight(day: number) {
    const id = await scheduleJob(deps.db, {kind: backupJobName})
    await runJobs({...deps, clock: fixedDateClock(january(day))})
    return id
  }
  for (const day of days) await runNight(day)
  return {
    deps,
    caller,
    folder,
    runNight,
    disk: simulateSmallDisk(t, folder),
    admin: (await serve(t, deps)).as(cookie),
    files: () => readdirSync(folder).sort(),
    check: async (name: string) => (await runHealthChecks(deps, 'en')).find((it) => it.name === name)!,
    keep: (daily: number, monthly = 0) =>
      transact({...deps, clock: fixedDateClock(january(1))}, caller, async (tx) => {
        const change = {from: january(1), to: null, reason: 'ดิสก์เต็ม', version: 0}
        await changeSetting(tx, 'backup.kept', {...change, value: daily})
        await changeSetting(tx, 'backup.keptMonths', {...change, value: monthly})
      }),
    /** Changes one byte, so that only reading the whole file reveals the damage. */
    damage(day: number) {
      const file = join(folder, backupOf(day))
      const content = readFileSync(file)
      content.writeUInt8(255 - content.readUInt8(5000), 5000)
      writeFileSync(file, content)
    },
  }
}

test('on a full disk, the nightly backup succeeds once fewer backups are kept', async (t) => {
  const {disk, runNight, keep, files} = await officeWithBackups(t, 1, 2, 3, 4, 5)
  disk.leaveFree(0)
  await runNight(6)
  t.deepEqual(files(), [1, 2, 3, 4, 5].map(backupOf))
  await keep(2, 1)
  await runNight(7)
  t.deepEqual(files(), [1, 5, 7].map(backupOf))
})

onceOf(test)('on a full disk, following the health page’s advice makes the backup succeed', async (t) => {
  const {deps, disk, admin, keep, check, files} = await officeWithBackups(t, 1, 2, 3, 4)
  async function press() {
    const {location} = await admin.post('/health/backups')
    await runJobs(deps)
    return location
  }
  const advice = /Daily backups to keep.*Monthly backups to keep.*Back up now/
  disk.leaveFree(0)
  t.regex((await check('backupDisk')).message, advice)
  disk.leaveFree(1000)
  const job = await press()
  t.regex((await admin.get(`${job}?lang=en`)).text, advice)
  t.regex((await admin.get(`${job}?lang=th`)).text, /พื้นที่ว่างไม่พอ.*สำรองข้อมูลทันที/)
  t.regex((await check('backup')).message, advice)
  await keep(2)
  await press()
  t.deepEqual(files(), [4, 15].map(backupOf))
  t.true((await check('backup')).ok)
})

const laterBackupOf = (day: number, number: number) => backupOf(day).replace('.', `_0${number}.`)

onceOf(test)('a disk that is full of today’s backups recovers with the next backup, also under a quota', async (t) => {
  for (const hasQuota of [false, true]) {
    const {disk, runNight, check, files} = await officeWithBackups(t, 14, 15, 15, 15, 15)
    Object.assign(disk, {hasQuota}).leaveFree(1000)
    await runNight(15)
    t.true((await check('backup')).ok)
    t.is(files()[0], backupOf(14))
    t.is(files().length, hasQuota ? 3 : 2)
  }
})

onceOf(test)('only as many of a day’s backups are deleted as the disk needs, and its first goes last', async (t) => {
  const {disk, folder, runNight, check, files} = await officeWithBackups(t, 1, 15, 15, 15, 15)
  const first = readFileSync(join(folder, backupOf(15)))
  disk.leaveFree(gigabyte + 1.5 * first.length)
  t.false((await check('backupDisk')).ok)
  await runNight(15)
  t.true((await check('backupDisk')).ok)
  t.deepEqual(files(), [backupOf(1), backupOf(15), laterBackupOf(15, 4), laterBackupOf(15, 5)])
  t.deepEqual(readFileSync(join(folder, backupOf(15))), first)
})

onceOf(test)('a day keeps its newest intact backup however full the disk is', async (t) => {
  const {disk, folder, runNight, keep, files} = await officeWithBackups(t, 15, 15, 15)
  await keep(1)
  const newest = join(folder, laterBackupOf(15, 3))
  writeFileSync(newest, readFileSync(newest).fill(0, 5000, 5010))
  disk.leaveFree(-500_000)
  await runNight(15)
  t.deepEqual(files(), [laterBackupOf(15, 2), laterBackupOf(15, 3)])
})

onceOf(test)('the backup command takes the room of today’s earlier backups, but not of the monthly one', async (t) => {
  const {deps, disk, folder, files} = await officeWithBackups(t, 15, 15, 15, 15)
  disk.leaveFree(0)
  await backUpToFile(deps, join(folder, 'own.backup'))
  t.deepEqual(files(), [backupOf(15), laterBackupOf(15, 4), 'own.backup'])
})

onceOf(test)('nights that keep failing delete the expired backups and no others', async (t) => {
  const {disk, runNight, keep, files, check} = await officeWithBackups(t, 1, 2, 3, 4)
  await keep(3)
  disk.leaveFree(-100_000)
  await runNight(5)
  t.regex((await check('backup')).message, /Free up space, or lower/)
  for (const day of [6, 7, 8]) await runNight(day)
  t.deepEqual(files(), [2, 3, 4].map(backupOf))
})

onceOf(test)('the newest intact backup stays until a new backup succeeds, even if it has expired', async (t) => {
  const {disk, runNight, keep, damage, files, check} = await officeWithBackups(t, 1, 2, 3, 4)
  await keep(1)
  for (const day of [3, 4]) damage(day)
  disk.leaveFree(-200_000)
  for (const day of [5, 6]) await runNight(day)
  t.deepEqual(files(), [2, 4].map(backupOf))
  t.true((await check('backup')).message.includes(`Keep ${backupOf(2)}, because the later backups are damaged`))
  disk.leaveFree(gigabyte)
  await runNight(7)
  t.deepEqual(files(), [backupOf(7)])
})

onceOf(test)('no backup is deleted in advance if none is intact', async (t) => {
  const {disk, runNight, keep, damage, files} = await officeWithBackups(t, 1, 2)
  await keep(1)
  for (const day of [1, 2]) damage(day)
  disk.leaveFree(0)
  await runNight(3)
  t.deepEqual(files(), [1, 2].map(backupOf))
})

onceOf(test)('the backup that was made last stays, even if its name has an earlier date than others', async (t) => {
  const {disk, runNight, keep, files} = await officeWithBackups(t, 5, 6, 2)
  await keep(1)
  disk.leaveFree(-100_000)
  await runNight(7)
  t.deepEqual(files(), [2, 6].map(backupOf))
})

onceOf(test)('a backup that is dated after today does not count as the newest intact backup', async (t) => {
  const {disk, runNight, keep, damage, files} = await officeWithBackups(t, 1, 2, 3, 30)
  await keep(1)
  damage(3)
  disk.leaveFree(-100_000)
  await runNight(4)
  t.deepEqual(files(), [2, 3, 30].map(backupOf))
})

onceOf(test)('the partial file of a killed backup is removed to make room, but not a file in use', async (t) => {
  const {disk, folder, runNight, files} = await officeWithBackups(t, 1)
  const killed = `.mukda-${newId()}.unfinished`
  const inUse = `.mukda-${newId()}.unfinished`
  for (const name of [killed, inUse]) writeFileSync(join(folder, name), Buffer.alloc(200_000))
  const minuteAgo = new Date(Date.now() - 60_000)
  utimesSync(join(folder, killed), minuteAgo, minuteAgo)
  disk.leaveFree(0)
  await runNight(2)
  t.deepEqual(files(), [inUse, backupOf(1), backupOf(2)])
})

onceOf(test)('a nightly backup that does not fit fails without a write or a retry, and says what to do', async (t) => {
  const {deps, disk, admin, runNight, check, files} = await officeWithBackups(t, 1)
  disk.leaveFree(50_000)
  const id = await runNight(2)
  t.deepEqual([files(), disk.failedWrites], [[backupOf(1)], 0])
  t.like(await deps.db.selectFrom('job').selectAll().where('id', '=', id).execute(), [{state: 'failed', attempts: 1}])
  for (const text of [(await check('backup')).message, (await admin.get(`/jobs/${id}?lang=en`)).text])
    t.regex(text, /not enough free space.*Daily backups to keep/)
})

test('a backup is refused only if it does not fit, however large the last backup was', async (t) => {
  const {deps, caller, disk, folder, files} = await officeWithBackups(t)
  await recordBackup(deps, caller, {file: 'large.backup', bytes: gigabyte, records: 1, attachments: 0, madeAt: ''})
  const {bytes} = await backUpToFile(deps, join(folder, 'first'))
  disk.leaveFree(bytes - 1000)
  await t.throwsAsync(backUpToFile(deps, join(folder, 'second')), {instanceOf: Refusal})
  t.deepEqual([files(), disk.failedWrites], [['first'], 0])
  disk.leaveFree(bytes + 100)
  await backUpToFile(deps, join(folder, 'second'))
  t.deepEqual(files(), ['first', 'second'])
})

onceOf(test)('a quota that only a write reveals gives the same refusal, and expired backups make room', async (t) => {
  const {disk, runNight, keep, check, files} = await officeWithBackups(t, 1, 2, 3)
  disk.hasQuota = true
  disk.leaveFree(50_000)
  await runNight(4)
  t.deepEqual(files(), [1, 2, 3].map(backupOf))
  t.regex((await check('backup')).message, /not enough free space/)
  await keep(1)
  await runNight(5)
  t.deepEqual(files(), [backupOf(5)])
})

onceOf(test)('the backup command deletes expired backups only if it needs their room', async (t) => {
  const {deps, disk, folder, keep, files} = await officeWithBackups(t, 1, 2, 3)
  const file = join(folder, 'own.backup')
  await backUpToFile(deps, file)
  const earlier = readFileSync(file)
  disk.leaveFree(0)
  const refusal = await t.throwsAsync(backUpToFile(deps, file), {instanceOf: Refusal})
  t.deepEqual(refusal.reason, {key: 'backup.problem.noRoom', values: {folder}})
  t.deepEqual(readFileSync(file), earlier)
  await keep(1)
  disk.leaveFree(statSync(file).size * 1.5)
  await backUpToFile(deps, file)
  t.deepEqual(files(), [...[1, 2, 3].map(backupOf), 'own.backup'])
  disk.leaveFree(0)
  await backUpToFile(deps, file)
  t.deepEqual(files(), [backupOf(3), 'own.backup'])
})

const hasSecondDisk = existsSync('/dev/shm') && statSync('/dev/shm').dev !== statSync(tmpdir()).dev
const withSecondDisk = hasSecondDisk ? onceOf(test) : test.serial.skip

withSecondDisk('a backup to another disk that is full deletes no expired backups', async (t) => {
  const {deps, keep, files} = await officeWithBackups(t, 1, 2)
  await keep(1)
  const other = mkdtempSync('/dev/shm/mukda-')
  t.teardown(() => rmSync(other, {recursive: true}))
  simulateSmallDisk(t, other).leaveFree(1000)
  await t.throwsAsync(backUpToFile(deps, join(other, 'own.backup')), {instanceOf: Refusal})
  t.deepEqual(files(), [1, 2].map(backupOf))
})

onceOf(test)('the backup before an upgrade explains a full disk, and takes the room of expired backups', async (t) => {
  const {deps, disk, folder, keep, files} = await officeWithBackups(t, 1, 2, 3)
  deps.config.dataDir = folder
  disk.leaveFree(0)
  await t.throwsAsync(backUpBeforeUpgrade(deps), {message: /not enough free space/})
  await t.throwsAsync(backUpBeforeUpgrade(deps, undefined, 'th'), {message: /พื้นที่ว่างไม่พอ/})
  await keep(1)
  disk.leaveFree(0)
  const copy = await backUpBeforeUpgrade(deps)
  t.deepEqual(
    files().map((name) => join(folder, name)),
    [copy, join(folder, backupOf(3))],
  )
})

onceOf(test)('the health page warns while there is room if the backups still to be kept will not fit', async (t) => {
  const {deps, caller, disk, keep, check} = await officeWithBackups(t, 1, 2)
  await recordBackup(deps, caller, {file: 'large.backup', bytes: gigabyte, records: 1, attachments: 0, madeAt: ''})
  const warning = /will fill up.*19 backups.*Daily backups to keep/
  // The 17 further backups, room for two more, and one spare gigabyte.
  disk.leaveFree(20 * gigabyte)
  t.notRegex((await check('backupDisk')).message, /will fill up/)
  disk.leaveFree(19 * gigabyte)
  t.like(await check('backupDisk'), {ok: true, caveat: 'warning'})
  t.regex((await check('backupDisk')).message, warning)
  await keep(7, 11)
  t.notRegex((await check('backupDisk')).message, /will fill up/)
})

onceOf(test)('a day’s backups are numbered upwards, even after earlier ones were deleted', async (t) => {
  const {folder, runNight, files} = await officeWithBackups(t, 15, 15, 15)
  rmSync(join(folder, laterBackupOf(15, 2)))
  await runNight(15)
  t.deepEqual(files(), [backupOf(15), laterBackupOf(15, 3), laterBackupOf(15, 4)])
})

onceOf(test)('on a full disk, the advice names the backups that only a person may delete', async (t) => {
  const {disk, folder, runNight, check} = await officeWithBackups(t, 15)
  // The audit trail does not record this file, as after the restore of an earlier one.
  writeFileSync(join(folder, laterBackupOf(15, 2)), readFileSync(join(folder, backupOf(15))))
  disk.leaveFree(1000)
  await runNight(15)
  const {message} = await check('backup')
  t.true(message.includes(laterBackupOf(15, 2)), message)
  t.false(message.includes(backupOf(15)))
  rmSync(join(folder, laterBackupOf(15, 2)))
  disk.leaveFree(gigabyte)
  await runNight(15)
  t.true((await check('backup')).ok)
})
