import {hash} from 'node:crypto'
import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {listDecisionSteps} from '#services/approvals'
import {deleteFiles, storeFile} from '#services/files'
import {loadFormAwaitingComparison} from '#services/signatures/comparison/comparison.store.ts'
import {comparisonSubject, type FormAwaitingVerification} from '#services/signatures/comparison/comparison.ts'
import {changeOfficial} from '../../modules/compliance/support.ts'
import type {TestResponse} from '../../support/app.ts'
import {sampleScanUpload, submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../../support/modules/personnel/comparison.ts'
import {setUpFourAccountOffice} from '../../support/services/four-accounts.ts'
import {loadCurrentCaller} from '../../support/services/paper-office.ts'

const today = '25/1/2570'
const grounds = {justification: 'รอคำวินิจฉัย', evidence: 'หนังสือ', untilOn: '15/2/2570'}
const unlisted = 'นายอดีต ผู้ว่าเก่า'
const lastId = (path: string | null | undefined) => path?.split('/').at(-1) ?? ''

type Rewrite = (form: FormAwaitingVerification) => Partial<FormAwaitingVerification>

/** Sets up a breach in HR's own records, so that each signature that HR enters for its exception needs a second person. */
async function setUpOwnBreach(t: ExecutionContext) {
  const office = await setUpFourAccountOffice(t)
  const {deps, hr, auditor, clerk} = office
  await changeOfficial(deps, clerk.officialId, {retiresOn: '2060-10-01'})
  await runComplianceCheck(deps)
  const {id} = await deps.db
    .selectFrom('ruleResult')
    .select('id')
    .where((where) => where.and({subjectId: clerk.officialId, ruleId: 'civil-service/retirement-date'}))
    .executeTakeFirstOrThrow()

  /** Stores a waiting form again in the shape of format 6, with the digest of its claims, and sends its confirmation. */
  async function confirmInOldShape(sent: TestResponse, rewrite: Rewrite): Promise<number> {
    t.true(isAwaitingVerification(sent), sent.text)
    const id = lastId(sent.location)
    const current = (await loadFormAwaitingComparison(deps, id)) as FormAwaitingVerification
    const form = {...current, ...rewrite(current)}
    await transact(deps, await loadCurrentCaller(deps, hr), async (tx) => {
      const {act, subjectId} = await tx.db
        .selectFrom('paperComparison')
        .selectAll()
        .where('id', '=', id)
        .executeTakeFirstOrThrow()
      const typed = form.claims.map((claim) => {
        const facts = claim.facts.filter(({repeatsDocument}) => !repeatsDocument)
        return [act, subjectId, {...claim, unverified: 0, facts}]
      })
      const digest = hash('sha256', JSON.stringify(typed))
      await tx.db.updateTable('paperComparison').set({digest}).where('id', '=', id).execute()
      await deleteFiles(tx.db, [id])
      const file = {id, name: 'form.json', mediaType: 'application/json', bytes: Buffer.from(JSON.stringify(form))}
      await storeFile(tx, {...file, subject: comparisonSubject, subjectId: id, sealWith: deps.keys})
    })
    return (await auditor.client.post(sent.location ?? '', {outcome: 'confirmed'})).status
  }
  return {...office, exception: `/compliance/results/${id}/exception`, confirmInOldShape}
}

async function setUpRequest(t: ExecutionContext) {
  const office = await setUpOwnBreach(t)
  const {deps, hr, exception} = office
  const request = await postAndAssertAccepted(t, hr, exception, {...grounds, route: 'governor'})
  const record = (fields: Record<string, string>) =>
    submitWithScan(hr.client, `${request}/paper`, {outcome: 'approve', signedOn: today, ...fields}, [
      {...sampleScanUpload, field: 'scan'},
    ])
  const loadStep = async () => (await listDecisionSteps(deps.db, lastId(request))).at(-1)
  return {...office, request, record, loadStep}
}

const asTypedSigner = ({body}: FormAwaitingVerification) => ({...body, signer: 'typed', signerName: body.signer ?? ''})

test('a signature by an unlisted signer that was waiting for its second person at the upgrade can be confirmed', async (t) => {
  const {record, loadStep, confirmInOldShape} = await setUpRequest(t)
  const fields = {signer: unlisted, signerCapacity: 'acting-for', signerPost: 'ปลัดจังหวัด'}
  const otherName: Rewrite = (form) => ({body: {...asTypedSigner(form), signerName: 'นายอื่น คนละคน'}})
  t.is(await confirmInOldShape(await record(fields), otherName), 409)

  t.is(await confirmInOldShape(await record(fields), (form) => ({body: asTypedSigner(form)})), 303)

  const step = await loadStep()
  t.like(step, {signedByName: unlisted, capacity: 'acting-for', onPaper: 1})
  t.regex(step?.signature ?? '', /ปลัดจังหวัด รักษาราชการแทน/)
})

test('a correction of a step’s signer that was waiting for its second person at the upgrade can be confirmed', async (t) => {
  const {hr, auditor, governor, request, record, loadStep, confirmInOldShape} = await setUpRequest(t)
  await confirmAsSecondPerson(auditor.client, await record({signer: governor.officialId}))
  const step = await loadStep()
  const fields = {signer: unlisted, signerCapacity: 'holder', reason: 'เลือกผิดคน'}
  const sent = await submitWithScan(hr.client, `/signatures/${step?.signatureId}/correction`, fields)

  const status = await confirmInOldShape(sent, (form) => ({
    url: `${request}/signers/${step?.id}`,
    body: asTypedSigner(form),
    uploads: form.uploads.map(({id}) => ({id, field: 'scan'})),
    // The former form did not show the step's stored scans to the second person.
    claims: form.claims.map((claim) => ({...claim, fileIds: []})),
  }))

  t.is(status, 303)
  const corrected = await loadStep()
  t.like(corrected, {signedByName: unlisted, comparedByName: auditor.name})
  t.is(JSON.parse(corrected?.scans ?? '[]').length, 2)
})

test('a correction of an entry from paper that was waiting for its second person at the upgrade can be confirmed', async (t) => {
  const {deps, hr, auditor, governor, exception, confirmInOldShape} = await setUpOwnBreach(t)
  const paper = {doneOn: today, signer: governor.name}
  await confirmAsSecondPerson(
    auditor.client,
    await submitWithScan(hr.client, `${exception}/from-paper`, {...grounds, ...paper}),
  )
  const entry = deps.db.selectFrom('signature').select(['id', 'signer']).where('source', '=', 'entry')
  const {id} = await entry.executeTakeFirstOrThrow()
  const fields = {...paper, signer: unlisted, reason: 'พิมพ์ผิด'}
  const sent = await submitWithScan(hr.client, `/signatures/${id}/correction`, fields, [])

  t.is(await confirmInOldShape(sent, () => ({url: `/recorded-later/${id}/correction`})), 303)

  t.deepEqual(await entry.execute(), [{id, signer: unlisted}])
})
