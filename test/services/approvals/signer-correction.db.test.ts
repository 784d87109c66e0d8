import test from 'ava'
import {type Reader, transact} from '#core'
import {findAccountActor} from '#services/accounts'
import {type DecisionTable, isSuccessfulDecisionState, listDecisionSteps} from '#services/approvals'
import {assertSignerCorrectable, correctPaperSigner} from '#services/approvals/signer-correction.actions.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {sampleScanUpload} from '../../support/services/pen-office.ts'
import {toUpload} from '../../support/services/uploads.ts'

const signerName = 'นายถูกต้อง ตามกระดาษ'

/** Lists what a record stores about its signer: its own row, and the last edition of each document since the request. */
async function listStoredTexts(db: Reader, {id, subjectId}: DecisionTable): Promise<[place: string, text: string][]> {
  const editions = await db
    .selectFrom('issuedPaper')
    .selectAll()
    .where('subjectId', '=', subjectId)
    .where('id', '>', id)
    // A round's honours and a report's covering letter are signed on their own.
    .where('kind', 'not in', ['appraisal-honours', 'report-letter'])
    .orderBy('edition')
    .execute()
  const texts = new Map(editions.map(({kind, sheet}) => [kind, sheet]))
  for (const name of ['risk_plan', 'control_report', 'gift_policy', 'docket_step', 'link']) {
    const row = await db
      .selectFrom(name as 'decisionStep')
      .select('signature')
      .where('id', '=', subjectId)
      .executeTakeFirst()
    if (row?.signature) texts.set(name, row.signature)
  }
  return [...texts]
}

test('for every type of request in the example, a corrected signer replaces the old one wherever the record stores it', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const {db} = deps
  const corrected = new Set<string>()
  const stale: string[] = []
  const places = new Set<string>()
  for (const decision of await db.selectFrom('decision').selectAll().orderBy('id', 'desc').execute()) {
    const {id, matter, state, proposedBy, version} = decision
    if (corrected.has(matter) || !isSuccessfulDecisionState(state)) continue
    const isCorrectable = await assertSignerCorrectable(db, decision).then(
      () => true,
      () => false,
    )
    const actor = await findAccountActor(db, proposedBy ?? '', deps.clock.today())
    const step = (await listDecisionSteps(db, id)).findLast((each) => each.state === 'done')
    if (!isCorrectable || !actor || !step) continue
    await db.updateTable('decisionStep').set({onPaper: 1}).where('id', '=', step.id).execute()
    const old = `(${step.signedByName})`
    const signed = (await listStoredTexts(db, decision)).filter(([, text]) => text.includes(old))
    const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
    const scan = toUpload(sampleScanUpload)
    const input = {stepId: step.id, signer: 'typed', signerName, scan, reason: 'เลือกผิด', version}
    let after = new Map<string, string>()
    // A proposer's own matter is refused at the commit, until a second person confirms it.
    await transact(deps, caller, async (tx) => {
      await correctPaperSigner(tx, deps, id, input)
      after = new Map(await listStoredTexts(tx.db, decision))
    }).catch((error) => t.regex(error.message, /needs a second person/, matter))
    for (const [place] of signed) {
      if (!after.get(place)?.includes(`(${signerName})`) || after.get(place)?.includes(old))
        stale.push(`${matter}: ${place}`)
      places.add(place)
    }
    corrected.add(matter)
  }
  t.deepEqual(stale, [])
  t.true(places.size >= 20)
})
