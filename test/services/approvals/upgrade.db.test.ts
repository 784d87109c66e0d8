import test from 'ava'
import {
  buildLabelledDocumentBlocks,
  type DocumentBlock,
  decisionPath,
  linesToBlocks,
  listDecisionSteps,
} from '#services/approvals'
import {currentStep, hasEquivalentText, listStepOutcomes} from '#services/approvals/decision.ts'
import {listAuthorisedSigners} from '#services/approvals/signing-authority.ts'
import {serve} from '../../support/app.ts'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {signedInClient} from '../../support/people.ts'
import {formatsBeforeMigration0145, openReleasedDatabase, upgradeTestDatabase} from '../../support/releases/released.ts'

for (const format of formatsBeforeMigration0145)
  test(`format ${format}: after an upgrade, every pending approval request can be signed by its remaining approvers`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    const waiting = await db.selectFrom('decision').select(['id', 'matter']).where('state', '=', 'open').execute()
    t.true(waiting.some(({matter}) => matter === 'personnel-order'))
    const deps = await upgradeTestDatabase(db)
    const nobody = await serve(t, deps)
    for (const {id, matter} of waiting) {
      let step = currentStep(await listDecisionSteps(db, id))
      t.truthy(step, matter)
      while (step) {
        const signers = await listAuthorisedSigners(deps, db, step, deps.clock.today())
        const holder = signers.find(({capacity}) => capacity === 'holder')
        const account = db.selectFrom('account').where('id', '=', holder?.accountId ?? '')
        const {accountName} = await account.select('accountName').executeTakeFirstOrThrow()
        const signer = await signedInClient(deps, nobody, accountName)
        const {action, form} = (await signer.getJson(decisionPath(id))).json().sign
        const answer = await signer.postJson(action, {
          ...prefilledValues(form),
          outcome: listStepOutcomes(step.kind)[0],
        })
        t.is(answer.status, 200, `${matter}: ${answer.text}`)
        step = currentStep(await listDecisionSteps(db, id))
      }
    }
  })

test('a document counts as unchanged if a space before a word is removed, but not if words or figures differ', (t) => {
  const paper = (opening: string) => ({title: 'คำสั่ง', amount: null, document: {opening, blocks: [], closing: ''}})
  const proposed = paper('นิติกร ชำนาญการ เลขที่ 1 57')
  t.true(hasEquivalentText(proposed, paper('นิติกรชำนาญการ เลขที่ 1 57')))
  t.false(hasEquivalentText(proposed, paper('นิติกร ชำนาญการพิเศษ เลขที่ 1 57')))
  t.false(hasEquivalentText(proposed, paper('นิติกร ชำนาญการ เลขที่ 157')))
  t.false(hasEquivalentText(proposed, {...proposed, amount: 100}))
})

test('a document submitted as plain lines counts as unchanged when it is formatted with labels and lists', (t) => {
  const paper = (blocks: DocumentBlock[]) => ({title: '', amount: null, document: {opening: '', blocks, closing: ''}})
  const proposed = paper(linesToBlocks('เดิม 1.ขาด 5\n2. เกิน'))
  t.true(hasEquivalentText(proposed, paper(buildLabelledDocumentBlocks('เดิม', '1.ขาด 5\n2. เกิน'))))
  t.false(hasEquivalentText(proposed, paper(buildLabelledDocumentBlocks('เดิม', '1.ขาด 5\n3. เกิน'))))
})
