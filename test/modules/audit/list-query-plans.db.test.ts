import test from 'ava'
import {newId} from '#lib'
import {listEngagementFiscalYears, listEngagements} from '#modules/audit/fieldwork/engagement/engagement-list.store.ts'
import {listWorkingPapers} from '#modules/audit/fieldwork/paper/paper-list.store.ts'
import {listBoardFindings} from '#modules/audit/follow-up/finding/board/board.store.ts'
import {watchQueryPlans} from '../../support/databases/query-plans.ts'
import {idFromPath} from '../../support/modules/audit/audit-plans.ts'
import {setUpEngagementWithUsers} from '../../support/modules/audit/engagement-walk.ts'

test('the queries of long audit lists read an index in sort order, and sort at most one page of rows', async (t) => {
  const {deps, people, engagement} = await setUpEngagementWithUsers(t)
  const {ability} = people.chief.caller
  const {unitId} = await deps.db
    .selectFrom('engagement')
    .select('unitId')
    .where('id', '=', idFromPath(engagement))
    .executeTakeFirstOrThrow()
  const {db, plans} = watchQueryPlans(deps.db)
  const before = newId()
  const params = {today: '2027-01-15', from: null, limit: 51, severities: ['สูง']}
  await listEngagements(db, ability, [unitId], {year: 2570}, {before, limit: 51, planning: unitId})
  await listEngagementFiscalYears(db, ability, [unitId])
  await listWorkingPapers(db, ability, {engagementId: idFromPath(engagement), unitId, after: 'A-0001.000'}, 51)
  await listBoardFindings(db, [unitId], {order: 'due'}, params)
  await listBoardFindings(db, [unitId], {order: 'age', what: 'overdue'}, params)
  const [list = '', years = '', papers = '', due = '', age = ''] = (await plans()).map((plan) => plan.join('\n'))
  for (const walk of [list, years]) {
    t.regex(walk, /engagement_in_year/)
    t.notRegex(walk, /temp b-tree|filesort/i)
  }
  t.regex(papers, /working_paper_reference|engagement_id=\? AND reference_key/)
  t.notRegex(papers, /temp b-tree|filesort/i)
  t.is(due.match(/finding_by_state/g)?.length, 3, 'a walk for each open state')
  t.is(age.match(/finding_by_age/g)?.length, 3)
})
