import test, {type ExecutionContext} from 'ava'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

async function openAsChiefAuditor(t: ExecutionContext) {
  t.timeout(120_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  return {deps, chief: await signedInClient(deps, await serve(t, deps), 'chief-auditor')}
}

onceOf(test)('the example’s schedule has an audit in every month of the fiscal year', async (t) => {
  const {chief} = await openAsChiefAuditor(t)
  const {load} = (await chief.getJson('/audit/schedule')).json().timeline
  t.is(load.filter(({placed}: {placed: number}) => placed > 0).length, 12)
})

onceOf(test)('a finding that is long overdue shows its latest missed round, and folds what is over', async (t) => {
  const {deps, chief} = await openAsChiefAuditor(t)
  const {id} = await deps.db
    .selectFrom('finding')
    .select('id')
    .where('percent', '=', 65)
    .where('closedOn', 'is', null)
    .executeTakeFirstOrThrow()
  const {text} = await chief.get(`/audit/findings/${id}`)
  const unfolded = text.replace(/<details(?![^>]* open)[^>]*>.*?<\/details>/gs, '')
  const roundsIn = (html: string) => [...new Set([...html.matchAll(/\(ครั้งที่ (\d+)\)/g)].map(([, round]) => round))]
  t.deepEqual(roundsIn(unfolded), ['9', '10'])
  t.is(roundsIn(text).length, 10)
  for (const fold of ['response', 'earlier-steps', 'tort']) t.true(text.includes(`folded" id="${fold}">`), fold)
})

onceOf(test)(
  'the example’s district round has each district’s own dates and findings, and one debt that is still open',
  async (t) => {
    const {deps, chief} = await openAsChiefAuditor(t)
    const [open, ...others] = await deps.db
      .selectFrom('finding')
      .select(['id', 'engagementId'])
      .where('commonId', 'is not', null)
      .where('closedOn', 'is', null)
      .execute()
    t.deepEqual(others, [])
    t.true((await chief.get('/audit/findings')).text.includes(`/audit/findings/${open?.id}`))
    t.regex((await chief.get(`/audit/findings/${open?.id}`)).text, /18,720.*4,320/s)
    const rows: {note: string; findings: string; letters: unknown[]}[] = (
      await chief.getJson(`/audit/engagements/${open?.engagementId}`)
    ).json().agencies.rows
    t.deepEqual(
      rows.map(({findings, letters}) => [findings, letters.length]),
      ['1', '2', '2', '1', '0'].map((count) => [count, 3]),
    )
    t.is(new Set(rows.map(({note}) => note)).size, 5)
  },
)
