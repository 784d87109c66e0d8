import {addDays} from '#thai'
import {idFromPath} from '../../modules/audit/audit-plans.ts'
import {workingPaperInput} from '../../modules/audit/working-papers.ts'
import {assessorInput, assessorsUrl} from '../../modules/quality/assessors.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../modules/quality/quality.ts'
import {signedInClient} from '../../people.ts'
import {sampleFileBytes} from '../../services/files.ts'
import type {ApiCalls} from '../generated-client.ts'

type Item = Record<string, unknown>

const callFindings: ApiCalls = async ({t, deps, as}) => {
  const [chief, contact] = [await as('chief-auditor'), await as('unit-contact')]
  const {items} = await contact.getAuditFindings()
  const {id} = items.find(
    ({state, doneReportedOn, verifiedOn}: Item) => state !== 'issued' && !doneReportedOn && !verifiedOn,
  )
  const reported = await contact.postAuditsFindingsByIdProgress(id, {percent: 61, words: 'รายงานผ่านโปรแกรม'})
  t.like(reported, {id, percentDone: 61, severity: null})
  await chief.postAuditFindingsByIdProgressLetter(id, {
    ...{percent: 62, words: 'แจ้งเป็นหนังสือ', doneOn: deps.clock.today(), signer: 'คลังจังหวัด'},
    scans: [new File([new Uint8Array(sampleFileBytes.pdf)], 'หนังสือ.pdf')],
  })
  const {steps} = await chief.getAuditFindingsById(id)
  t.like(steps.slice(-2), [{percentDone: 61}, {percentDone: 62}])
}

const callEngagements: ApiCalls = async ({t, deps, as}) => {
  const chief = await as('chief-auditor')
  const [{id, title}] = (await chief.getAuditEngagements({year: 'all', state: 'fieldwork'})).items
  t.like(await chief.getAuditEngagementsById(id), {title, state: 'fieldwork'})
  const {items, unfit} = await chief.getAuditScheduleProposal({from: deps.clock.today()})
  t.true(items.length + unfit.length > 0)
}

const callAnalytics: ApiCalls = async ({t, deps, as}) => {
  const chief = await as('chief-auditor')
  t.is((await chief.getAuditSamplingSize('attribute', 95, 5, {expected: 2})).n, 181)
  t.is((await chief.getAuditSamplingBound('attribute', 90, 102, {deviations: 0, population: 1200})).upperItems, 25)
  const {engagementId, ledgerId, id, rowCount} = await deps.db
    .selectFrom('ledgerResult')
    .innerJoin('ledger', 'ledger.id', 'ledgerResult.ledgerId')
    .select(['engagementId', 'ledgerId', 'ledgerResult.id', 'ledger.rowCount'])
    .where('hitCount', 'is not', null)
    .executeTakeFirstOrThrow()
  const {coverage} = await chief.getAuditEngagementsByIdLedgersByLedgerIdResultsByResultId(engagementId, ledgerId, id)
  t.is(coverage.rows, rowCount)
}

const callSample: ApiCalls = async ({t, deps, nobody, as}) => {
  const chief = await as('chief-auditor')
  const [{id, href}] = (await chief.getAuditEngagements({year: 'all', state: 'fieldwork'})).items
  const person = await signedInClient(deps, nobody, 'chief-auditor')
  const {location} = await person.post(`${href}/papers`, {...workingPaperInput, reference: 'Z-99'})
  const file = new File(['เลขที่ฎีกา\nฎ.1\nฎ.2\nฎ.3\n'], 'ทะเบียน.csv')
  const {sample} = await chief.postAuditEngagementsByIdPapersByPaperIdSample(id, idFromPath(location ?? ''), {
    file,
    size: 2,
  })
  t.like(sample, {count: 3, drawn: {length: 2}})
}

const callQuality: ApiCalls = async ({t, deps, nobody, as}) => {
  const person = await signedInClient(deps, nobody, 'chief-auditor')
  const create = async (path: string, fields: Record<string, string | string[]>) =>
    idFromPath((await person.post(path, fields)).location ?? '')
  const today = deps.clock.today()
  const assessorId = await create(assessorsUrl, assessorInput({name: 'นายเลือก ผ่านโปรแกรม', declaredOn: today}))
  const id = await create(externalAssessmentsUrl, externalAssessmentInput({kind: 'comptroller-general'}))
  const selection = {assessorId, reason: 'มีประสบการณ์', toDay: addDays(today, 30)}
  t.is((await (await as('chief-auditor')).postAuditQualityAssessmentsByIdAssessors(id, selection)).declaredOn, today)
}

export const callAudit: ApiCalls = async (context) => {
  for (const call of [callFindings, callEngagements, callAnalytics, callSample, callQuality]) await call(context)
}
