import test from 'ava'
import {type DocumentBlock, decisionPath, labelled, lines, stepsOf} from '#services/approvals'
import {currentStep, outcomesOf, readsTheSame} from '#services/approvals/decision.ts'
import {entitled} from '#services/approvals/entitled.ts'
import {serve} from '../../support/app.ts'
import {quick} from '../../support/marks.ts'
import {signedIn} from '../../support/people.ts'
import {asShown} from '../../support/personnel/official-form.ts'
import {earlyFormats, releasedDatabase, upgraded} from '../../support/released.ts'

for (const format of earlyFormats)
  test(`format ${format}: after an upgrade, every pending approval request can be signed by its remaining approvers`, async (t) => {
    const db = await releasedDatabase(t, format)
    const waiting = await db.selectFrom('decision').select(['id', 'matter']).where('state', '=', 'open').execute()
    t.true(waiting.some(({matter}) => matter === 'personnel-order'))
    const deps = await upgraded(db)
    const nobody = await serve(t, deps)
    for (const {id, matter} of waiting) {
      let step = currentStep(await stepsOf(db, id))
      t.truthy(step, matter)
      while (step) {
        const signers = await entitled(deps, db, step, deps.clock.today())
        const holder = signers.find(({capacity}) => capacity === 'holder')
        const account = db.selectFrom('account').where('id', '=', holder?.accountId ?? '')
        const {accountName} = await account.select('accountName').executeTakeFirstOrThrow()
        const signer = await signedIn(deps, nobody, accountName)
        const {action, form} = (await signer.getJson(decisionPath(id))).json().sign
        const answer = await signer.postJson(action, {...asShown(form), outcome: outcomesOf(step.kind)[0]})
        t.is(answer.status, 200, `${matter}: ${answer.text}`)
        step = currentStep(await stepsOf(db, id))
      }
    }
  })

quick(test)('a document counts as unchanged if a space before a word is removed, but not if words or figures differ', (t) => {
  const paper = (opening: string) => ({title: 'คำสั่ง', amount: null, document: {opening, blocks: [], closing: ''}})
  const proposed = paper('นิติกร ชำนาญการ เลขที่ 1 57')
  t.true(readsTheSame(proposed, paper('นิติกรชำนาญการ เลขที่ 1 57')))
  t.false(readsTheSame(proposed, paper('นิติกร ชำนาญการพิเศษ เลขที่ 1 57')))
  t.false(readsTheSame(proposed, paper('นิติกร ชำนาญการ เลขที่ 157')))
  t.false(readsTheSame(proposed, {...proposed, amount: 100}))
})

quick(test)('a document submitted as plain lines counts as unchanged when it is formatted with labels and lists', (t) => {
  const paper = (blocks: DocumentBlock[]) => ({title: '', amount: null, document: {opening: '', blocks, closing: ''}})
  const proposed = paper(lines('เดิม 1.ขาด 5\n2. เกิน'))
  t.true(readsTheSame(proposed, paper(labelled('เดิม', '1.ขาด 5\n2. เกิน'))))
  t.false(readsTheSame(proposed, paper(labelled('เดิม', '1.ขาด 5\n3. เกิน'))))
})
