import test from 'ava'
import {decisionPath, listDecisionSteps} from '#services/approvals'
import {currentStep, listStepOutcomes} from '#services/approvals/decision.ts'
import {listStepSigners} from '#services/approvals/request-signer.ts'
import {serve} from '../../support/app.ts'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {signedInClient} from '../../support/people.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../support/releases/released.ts'
import {listFormatsBeforeMigration} from '../../support/releases/released-formats.ts'

for (const format of listFormatsBeforeMigration('0208'))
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
        const signers = await listStepSigners(deps, db, step, deps.clock.today())
        const holder = signers.find(({capacity, onScreen}) => capacity === 'holder' && onScreen)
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
