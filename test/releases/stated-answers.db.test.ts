import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {openReleasedDatabase, upgradeTestDatabase} from '../support/releases/released.ts'

test.serial(
  'after an upgrade, an absence whose case date was left empty is undecided instead of breached',
  async (t) => {
    const db = await openReleasedDatabase(t, 5)
    const results = () =>
      db
        .selectFrom('ruleResult')
        .select(['subjectId', 'outcome'])
        .where('ruleId', '=', 'civil-service/absence-over-15-days')
    const accused = await results().where('outcome', '=', 'breached').execute()
    t.not(accused.length, 0)
    await runComplianceCheck(await upgradeTestDatabase(db), {full: true})
    for (const {subjectId} of accused)
      t.like(await results().where('subjectId', '=', subjectId).execute(), [{outcome: 'undecided'}])
  },
)
