import test from 'ava'
import {type Reader, transact} from '#core'
import {findAccountActor} from '#services/accounts'
import {type DecisionTable, isSuccessfulDecisionState, listDecisionSteps} from '#services/approvals'
import {signatureById} from '#services/signatures'
import {correctSignature} from '#services/signatures/correction.actions.ts'
import {loadSignatureEditor} from '#services/signatures/entry.editor.ts'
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
      .selectFrom(name as 'riskPlan')
      .select('signatureId')
      .where('id', '=', subjectId)
      .executeTakeFirst()
    const {lines} = (await signatureById(db, row?.signatureId ?? '')) ?? {}
    if (lines) texts.set(name, lines)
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
    const {id, matter, state, proposedBy} = decision
    if (corrected.has(matter) || !isSuccessfulDecisionState(state)) continue
    const actor = await findAccountActor(db, proposedBy ?? '', deps.clock.today())
    const step = (await listDecisionSteps(db, id)).findLast((each) => each.state === 'done')
    if (!actor || !step?.signatureId) continue
    const {signatureId} = step
    await db
      .updateTable('signature')
      .set({source: 'paper'})
      .where('id', '=', signatureId)
      .where('source', '=', 'screen')
      .execute()
    const old = `(${step.signedByName})`
    const signed = (await listStoredTexts(db, decision)).filter(([, text]) => text.includes(old))
    const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
    const {power, signature} = await loadSignatureEditor(deps, caller, signatureId)
    if (!power || signature?.source !== 'paper') continue
    const scans = [toUpload(sampleScanUpload)]
    const input = {...signature, signer: signerName, scans, wrongScans: [], reason: 'เลือกผิด'}
    let after = new Map<string, string>()
    // A proposer's own matter is refused at the commit, until a second person confirms it.
    await transact(deps, caller, async (tx) => {
      await correctSignature(tx, deps, await loadSignatureEditor({...deps, db: tx.db}, caller, signatureId), input)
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
