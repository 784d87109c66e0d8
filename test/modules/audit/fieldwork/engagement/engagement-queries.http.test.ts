import test from 'ava'
import {newId} from '#lib'
import {onceOf} from '../../../../support/database.ts'
import {countQueries} from '../../../../support/databases/queries.ts'
import {idFromPath, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {engagementLifecycleStages, setUpEngagementWithUsers} from '../../../../support/modules/audit/engagement-walk.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'

// Runs on the embedded database only. A database server may answer concurrent queries at different times, so the
// queries that follow them are not batched and the count varies.
onceOf(test)(
  'the engagement page runs at most sixteen queries, however many related records the engagement has',
  async (t) => {
    const office = await setUpEngagementWithUsers(t)
    for (const {state, come} of engagementLifecycleStages) if (state !== 'closed') await come(t, office)
    const {deps, people, engagement} = office
    const queries = countQueries(deps)
    const cost = async () => {
      await readPageJson(people.chief, engagement)
      queries.reset()
      await readPageJson(people.chief, engagement)
      return queries.count()
    }
    const few = await cost()
    const id = idFromPath(engagement)
    const tables = [
      'engagementObjective',
      'engagementMember',
      'auditProcedure',
      'workingPaper',
      'signOff',
      'finding',
      'workHours',
      'auditMeeting',
      'documentRequest',
      'distribution',
      'engagementStep',
    ] as const
    await writeFixtureInTransaction(deps, async (db) => {
      for (const table of tables) {
        const [row] = await db.selectFrom(table).selectAll().where('engagementId', '=', id).execute()
        if (!row) throw new Error(`the walk made no ${table}`)
        for (let at = 0; at < 40; at++) {
          const own = {id: newId(), ...('reference' in row ? {reference: `Z-${at}`, referenceKey: `Z-${at}`} : {})}
          const numbered = 'number' in row ? {number: at + 2} : {}
          await db
            .insertInto(table)
            .values({...row, ...own, ...numbered} as never)
            .execute()
        }
      }
    })
    const many = await cost()
    t.is(many, few)
    t.true(many <= 16, `${many}`)
    const page = await readPageJson(people.chief, engagement)
    t.true(page.objectives.length >= 40)
  },
)
