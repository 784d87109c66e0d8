import test from 'ava'
import {pluckIds} from '#lib'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {createEngagementInState} from '../../../../support/modules/audit/working-papers.ts'
import {setUpAssessmentWithAssessor} from '../../../../support/modules/quality/assessors.ts'
import {createApiClient} from '../../../../support/services/tokens.ts'

const engagements = '/audit/engagements'

test('the list has the rows of the page for each filter, and the audited agency reads no engagement', async (t) => {
  const {deps, unit, agency, chief, auditor, head, engagementId, address} = await setUpAuditedAgency(t)
  await createEngagementInState(deps, unit, agency, 'planned')
  const program = await createApiClient(chief.client)
  const counts = {
    '': 2,
    'year=all': 2,
    'year=2569': 0,
    'state=planned': 1,
    [`auditor=${auditor.caller.actor.officialId}`]: 1,
  }
  for (const [query, count] of Object.entries(counts)) {
    const {items, total} = (await program.get(`${engagements}?${query}`)).json()
    const page = (await chief.client.getJson(`${engagements}?${query}`)).json()
    t.deepEqual([pluckIds(items), total], [pluckIds(page.items), count], query)
  }
  t.deepEqual(Object.keys((await program.get(`${engagements}?year=2027`)).json().error.fields), ['year'])
  t.like((await program.get(address)).json(), {id: engagementId, state: 'fieldwork', startedOn: '2026-11-10'})
  const ofAgency = await createApiClient(head.client)
  for (const path of [engagements, address]) t.is((await ofAgency.get(path)).status, 404, path)
})

test('an external assessor’s program reads only the sampled engagements, and the trail records the reading', async (t) => {
  const {deps, outsider, sampled, others} = await setUpAssessmentWithAssessor(t)
  const program = await createApiClient(outsider.client)
  t.deepEqual(pluckIds((await program.get(engagements)).json().items).sort(), sampled.toSorted())
  t.is((await program.get(`${engagements}/${sampled[0]}`)).status, 200)
  t.is((await program.get(`${engagements}/${others[0]}`)).status, 404)
  const views = await deps.db.selectFrom('event').select('id').where('type', '=', 'quality.assessor.viewed').execute()
  t.is(views.length, 2)
})
