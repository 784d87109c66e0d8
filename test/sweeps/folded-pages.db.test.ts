// Results and approval requests say first what matters, and fold the rest.
import test from 'ava'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {signedInClient} from '../support/people.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'

async function setUpGovernor(t: Parameters<typeof serve>[0]) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  return {db: deps.db, governor: await signedInClient(deps, await serve(t, deps), 'governor')}
}

onceOf(test)('a result’s conditions are in a closed fold, and name what is missing instead of “none”', async (t) => {
  const {db, governor} = await setUpGovernor(t)
  const results = await db
    .selectFrom('ruleResult')
    .select(({fn}) => fn.min('id').as('id'))
    .where('outcome', '<>', 'not-applicable')
    .groupBy(['ruleId', 'outcome'])
    .execute()
  const demands: string[] = []
  for (const {id} of results) {
    const {status, text} = await governor.get(`/compliance/results/${id}?lang=en`)
    if (status !== 200 || !text.includes('id="reasons"')) continue
    t.true(text.includes('<details class="card folded" id="reasons">'))
    demands.push(...(text.match(/(?<=data-label="Rule"[^>]*>)[^<]+/g) ?? []))
  }
  t.deepEqual(
    demands.filter((demand) => / none\s*$/.test(demand)),
    [],
  )
  t.true(demands.some((demand) => /is on or before .+ \(not known yet\)/.test(demand)))
})

onceOf(test)('a long document is folded without losing a block, except for whoever is to sign it', async (t) => {
  const {db, governor} = await setUpGovernor(t)
  const seen = new Set<string>()
  for (const {id} of await db.selectFrom('decision').select('id').execute()) {
    const answer = await governor.getJson(`/decisions/${id}`)
    if (answer.status !== 200) continue
    const {document, foldedDocument, sign, isAttachedLong} = answer.json()
    if (sign) t.is(foldedDocument, null)
    if (foldedDocument) t.deepEqual([...foldedDocument.beginning, ...foldedDocument.rest], document.blocks)
    const fold = foldedDocument ? 'document-rest' : isAttachedLong ? 'attached' : null
    if (fold === null || seen.has(fold)) continue
    seen.add(fold)
    t.true((await governor.get(`/decisions/${id}`)).text.includes(`<details class="paper-rest" id="${fold}">`))
  }
  t.is(seen.size, 2)
})
