import test from 'ava'
import {migrate} from '#core'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import {
  formatsBeforeMigration0145,
  openReleasedDatabase,
  slowProvinceWideJobNames,
  upgradeTestDatabase,
} from '../../support/releases/released.ts'

const probation = 'civil-service/probation-evaluated'

for (const format of formatsBeforeMigration0145)
  test(`results stored in format ${format} are recalculated at the first startup`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    const old = await db
      .selectFrom('ruleResult')
      .select(['id', 'subjectId'])
      .where('ruleId', '=', probation)
      .where('outcome', '=', 'met')
      .executeTakeFirstOrThrow()
    const extended = {onProbationSince: '2025-10-15', probationExtended: 1}
    await db.updateTable('official').set(extended).where('id', '=', old.subjectId).execute()
    const deps = await upgradeTestDatabase(db, slowProvinceWideJobNames)
    const ofExtension = db.selectFrom('ruleResult').selectAll().where('occurrence', '=', '1-extension')
    t.like(await ofExtension.where('subjectId', '=', old.subjectId).execute(), [{outcome: 'breached'}])
    await runJobs(deps)
    const results = db.selectFrom('ruleResult').select(['id', 'outcome', 'missed', 'digest']).orderBy('id')
    const atStart = await results.execute()
    await runComplianceCheck(deps, {full: true})
    t.deepEqual(await results.execute(), atStart, 'a full check finds nothing more')
  })

test('the migration sets the "missed" flag on past results that failed only a good-practice rule or an office-defined deadline', async (t) => {
  const db = await openReleasedDatabase(t, 2)
  const gift = (inTime: boolean) => [['reportedOn', 'onOrBefore', '2026-01-31', '2026-01-03', inTime]]
  const past = [
    ['interior/agency-reports-in-15-days', [], 1],
    ['prime-minister/gift-reported', gift(true), 1],
    ['prime-minister/gift-reported', gift(false), null],
    ['civil-service/retirement-date', [], null],
  ] as const
  const rows = past.map(([ruleId, reasons]) => ({
    id: newId(),
    subject: 'earlier',
    subjectId: newId(),
    ruleId,
    label: 'เรื่องเก่า',
    outcome: 'breached' as const,
    since: '2026-02-01',
    asOf: '2026-02-01',
    endedOn: '2026-03-01',
    recordedAt: '2026-03-01T00:00:00.000Z',
    grounds: JSON.stringify({reasons}),
  }))
  // The cast is needed because the old database lacks the columns that later migrations add to this table.
  await db
    .insertInto('ruleResultPast')
    .values(rows as never)
    .execute()
  await migrate(db)
  const found = db.selectFrom('ruleResultPast').select('missed').where('subject', '=', 'earlier').orderBy('id')
  t.deepEqual(
    await found.execute(),
    past.map(([, , flag]) => ({missed: flag})),
  )
  await t.throwsAsync(db.updateTable('ruleResultPast').set({missed: null}).execute(), {message: /append-only/})
})
