import test from 'ava'
import * as fc from 'fast-check'
import {dailyBackupName, dateOfBackup, selectExpiredBackups} from '#services/backup/retention.ts'
import {addDays} from '#thai'

test('fourteen months of nightly pruning leave seven daily and twelve monthly backups', (t) => {
  let names: string[] = []
  for (let day = '2026-01-10'; day <= '2027-03-15'; day = addDays(day, 1)) {
    names.push(dailyBackupName(day, 1))
    const expired = selectExpiredBackups(names, day, {days: 7, months: 12})
    names = names.filter((name) => !expired.includes(name))
  }
  t.deepEqual(names.map(dateOfBackup), [
    ...['04', '05', '06', '07', '08', '09', '10', '11', '12'].map((month) => `2026-${month}-01`),
    ...['01', '02', '03'].map((month) => `2027-${month}-01`),
    ...['09', '10', '11', '12', '13', '14', '15'].map((day) => `2027-03-${day}`),
  ])
})

test('with no monthly retention only the newest daily backups remain, and files with other names never expire', (t) => {
  const names = ['mukda-2027-01-01.backup', 'mukda-2027-01-02.backup', 'mukda-2026-01-01-keep.backup', 'a.backup']
  t.deepEqual(selectExpiredBackups(names, '2027-01-02', {days: 1, months: 0}), ['mukda-2027-01-01.backup'])
})

test('additional backups dated today or later never cause another backup to expire', async (t) => {
  const today = '2027-01-15'
  const backups = (min: number, max: number) =>
    fc.uniqueArray(
      fc
        .tuple(fc.integer({min, max}), fc.integer({min: 2, max: 120}))
        .map(([offset, number]) => dailyBackupName(addDays(today, offset), number)),
    )
  const retentions = fc.record({days: fc.integer({min: 1, max: 4}), months: fc.nat(3)})
  let expiredCount = 0
  await fc.assert(
    fc.property(backups(-120, -1), backups(0, 2), retentions, (past, additional, retention) => {
      const names = [...past, dailyBackupName(today, 1)]
      const expired = selectExpiredBackups(names, today, retention)
      expiredCount += expired.length
      return String(selectExpiredBackups([...additional, ...names], today, retention)) === String(expired)
    }),
    {seed: 2570},
  )
  t.true(expiredCount > 0)
})
