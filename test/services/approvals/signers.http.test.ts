import test, {type ExecutionContext} from 'ava'
import {type Database, type Deps, transact, translator} from '#core'
import {findAccountActor} from '#services/accounts'
import {listDecisionSteps, loadApprovalKinds, submitForApproval} from '#services/approvals'
import {currentStep, listStepOutcomes, loadApprovalKind} from '#services/approvals/decision.ts'
import {listStepSigners} from '#services/approvals/request-signer.ts'
import {runJobs} from '#services/jobs'
import {formatDay} from '#thai'
import {absenceRulePath, setUpComplianceOffice} from '../../modules/compliance/law-office.ts'
import {serve, testDeps} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {setUpFindingResponses} from '../../support/modules/audit/answers.ts'
import {sampleScanUpload, setUpAuditUnitWithDraftPlan, submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {instructionDecisionInput, postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {extractErrorText} from '../../support/modules/committee/meetings.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../../support/modules/personnel/comparison.ts'
import {extractFieldError, setUpHrOfficeForPaperEntry} from '../../support/modules/personnel/hr-papers.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {clientForAccountId} from '../../support/people.ts'

/** Sets up an office with a pending approval request of the document type `matter`. */
type Office = (t: ExecutionContext, matter: string) => Promise<Deps>

const latest = ({db}: Deps, matter: string) =>
  db.selectFrom('decision').selectAll().where('matter', '=', matter).orderBy('id', 'desc')

async function actorOf({db, clock}: Deps, accountId: string | null) {
  const actor = await findAccountActor(db, accountId ?? '', clock.today())
  if (!actor) throw new Error('the proposer has no account')
  return actor
}

const waiting: Office = (t) => createSeededTestDeps(t, exampleProvince)

/**
 * Returns a test setup function for a document type that has no pending approval request in the example data. The
 * function creates a pending request by resubmitting the latest record of that type. If `table` is given, the record's
 * status in that table is reset.
 */
const again =
  (table?: keyof Database): Office =>
  async (t, matter) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const {subjectId, proposedBy} = await latest(deps, matter).executeTakeFirstOrThrow()
    if (table)
      await deps.db
        .updateTable(table as 'agreement')
        .set({state: 'proposed'})
        .where('id', '=', subjectId)
        .execute()
    const actor = await actorOf(deps, proposedBy)
    const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
    await transact(deps, caller, (tx) => submitForApproval(tx, deps, {matter, subjectId, route: null, note: null}))
    return deps
  }

const offices: Record<string, Office> = {
  async 'agreement-closing'(t) {
    const {deps, agreement, send, post, account, governor} = await setUpHrOfficeForPaperEntry(t)
    await account('governor', governor)
    await send(`${await agreement({fiscalYear: '2569'})}/from-paper`, {doneOn: '15/10/2568'})
    await post(`${await post('/agreements/closings/new?year=2569', {})}/proposal`, {route: 'governor'})
    return deps
  },
  async 'annual-audit-plan'(t) {
    const {deps, chief, plan} = await setUpAuditUnitWithDraftPlan(t)
    await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
    return deps
  },
  'annual-audit-report': again('annualAuditReport'),
  'appraisal-announcement': again('appraisalRound'),
  'audit-charter': again('auditCharter'),
  'compliance-statement': again('complianceStatement'),
  'control-certificate': again('controlReport'),
  'decoration-list': again(),
  'development-plan': again(),
  discipline: waiting,
  'disposal-list': again('disposal'),
  'engagement-report': waiting,
  'ethics-plan': again(),
  'ethics-report': again(),
  async 'finding-edition'(t) {
    const office = await setUpFindingResponses(t)
    const id = await office.issued()
    await office.answers(id)
    await postAndAssertAccepted(t, office.auditor, `${office.report}/orders`, {
      agencyId: office.agency,
      what: 'ให้เรียกเงินคืน',
      byWhen: '',
    })
    await postAndAssertAccepted(t, office.governor, `${await office.sendsUp()}/signature`, instructionDecisionInput)
    await postAndAssertAccepted(t, office.chief, `${await office.withdraws(id)}/proposal`, {
      route: 'governor',
      note: '',
    })
    return office.deps
  },
  'gift-policy': again('giftPolicy'),
  'long-term-audit-plan': again('longTermAuditPlan'),
  async 'performance-agreement'(t) {
    const {deps, agreement, send, account, governor} = await setUpHrOfficeForPaperEntry(t)
    await account('governor', governor)
    await send(`${await agreement()}/proposal`, {}, [])
    return deps
  },
  'personnel-order': waiting,
  'pmqa-assessment': again(),
  'quality-assessment': again('qualityAssessment'),
  'risk-plan': again('riskPlan'),
  'risk-report': again(),
  async 'rule-change'(t) {
    const {deps, save} = await setUpComplianceOffice(t)
    const change = await save(`${absenceRulePath}/numbers`, {
      'number-days': '7',
      fromDay: '20/1/2570',
      reason: 'ตามหนังสือเวียน',
      title: 'ขาดราชการเกิน 7 วัน',
      titleEn: '',
    })
    await runJobs(deps)
    await save(`${change}/proposal`, {route: 'governor'})
    return deps
  },
  'rule-exception': again('resultException'),
  'service-link': waiting,
}

/** The document types that concern a specific person. The others concern only the office that submits them. */
const aboutSomebody = ['discipline', 'performance-agreement', 'personnel-order', 'rule-exception']

test('every document type has a setup in this file’s table of paper-signature tests', async (t) => {
  const kinds = await loadApprovalKinds((await testDeps(t)).modules)
  t.deepEqual([...kinds.keys()].sort(), Object.keys(offices).sort())
})

const thai = translator('th')

for (const [matter, office] of Object.entries(offices))
  test(`${matter}: a paper signature cannot name the recorder, the person concerned or an official without authority as its signer`, async (t) => {
    const deps = await office(t, matter)
    const {db, clock} = deps
    const {id, subjectId, proposedBy, unitId} = await latest(deps, matter)
      .where('state', '=', 'open')
      .executeTakeFirstOrThrow()
    const nobody = await serve(t, deps)
    const actor = await actorOf(deps, proposedBy)
    const typist = await clientForAccountId(deps, nobody, proposedBy ?? '')
    const {provinceId} = await db
      .selectFrom('unit')
      .select('provinceId')
      .where('id', '=', unitId)
      .executeTakeFirstOrThrow()
    const powerless = await insertTestOfficial(deps, provinceId, {firstName: 'เสมียน', surname: 'จดดี'})
    const {concerned = [], listed = []} =
      (await (await loadApprovalKind(deps.modules, matter)).stake?.({...deps, actor}, subjectId)) ?? {}
    const other = [...concerned, ...listed].find(({name}) => name !== actor.name)
    if (aboutSomebody.includes(matter)) t.truthy(other)
    const governor = await db
      .selectFrom('roleGrant')
      .select('accountId')
      .where('role', '=', 'governor')
      .executeTakeFirstOrThrow()
    const steps = await listDecisionSteps(db, id)
    for (const step of steps) {
      if (currentStep(await listDecisionSteps(db, id))?.id !== step.id) continue
      const signature = {outcome: listStepOutcomes(step.kind)[0], signedOn: formatDay(clock.today(), 'th', 'short')}
      const record = (who: Record<string, string>) =>
        submitWithScan(typist, `/decisions/${id}/paper`, {...signature, ...who}, [{...sampleScanUpload, field: 'scan'}])
      const refusal = async (signer: string) => extractFieldError(await record({signer}), 'signer')
      if (step === steps.at(-1)) {
        t.is(await refusal(actor.name), thai('decision.problem.ownName'))
        if (other) t.is(await refusal(other.name), thai('paperRecord.signer.concerned'))
        t.regex(await refusal('นายเสมียน จดดี'), /อำนาจ/)
        for (const signer of [proposedBy ?? '', powerless])
          t.not(extractFieldError(await record({signer}), 'signer'), '')
      }
      const [holder] = await listStepSigners(deps, db, step, clock.today())
      const answer = await record({signer: holder?.id ?? ''})
      t.is(answer.status, 303, extractErrorText(answer.text))
      if (isAwaitingVerification(answer))
        await confirmAsSecondPerson(await clientForAccountId(deps, nobody, governor.accountId), answer)
    }
    t.like((await listDecisionSteps(db, id)).at(-1), {state: 'done', onPaper: 1})
  })
