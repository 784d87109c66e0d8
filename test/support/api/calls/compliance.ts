import {fiscalYearOf} from '#thai'
import type {ApiCalls} from '../generated-client.ts'

export const callCompliance: ApiCalls = async ({t, deps, as}) => {
  const hr = await as('hr-head')
  const [breach] = (await hr.getComplianceResults({outcome: 'breached', progress: 'open'})).items
  const result = await hr.getComplianceResultsById(breach.id)
  t.like({...result, cells: []}, breach)
  t.truthy(result.remedy)

  const {items: rules, total} = await hr.getComplianceRules()
  t.true(total > 50)
  t.like(await hr.getComplianceRulesByAuthorityByRule(...rules[0].id.split('/')), rules[0])

  const today = deps.clock.today()
  const year = fiscalYearOf(today)
  t.like(await hr.getComplianceYearsByYearStatementPrint(year), {kind: 'statement', year, leftOut: null})
  const workbook = await hr.getComplianceYearsByYearStatementXlsx(year, {scope: 'own'})
  t.regex(await new Response(workbook).text(), /^PK/)

  const {items: duties} = await hr.getDuties({year})
  t.true(duties.find(({kind}: {kind: string}) => kind === 'openness').counts.all > 10)

  const auditor = await as('chief-auditor')
  const inFollowUp = deps.db.selectFrom('finding').select(['id', 'version']).where('state', '=', 'in-progress')
  const own = await inFollowUp.where('engagementId', 'is not', null).orderBy('id').executeTakeFirstOrThrow()
  t.like(await auditor.postAuditFindingsByIdFollowUps(own.id, {onDay: today, words: 'โทรศัพท์สอบถามแล้ว'}), {
    id: own.id,
    version: own.version + 1,
  })
  const awaited = deps.db.selectFrom('finding').select(['id', 'version']).where('replyDueOn', 'is not', null)
  const external = await awaited.orderBy('id').executeTakeFirstOrThrow()
  const replied = await auditor.postAuditFindingsByIdSourceReply(external.id, {letter: 'มห 0001/99', sentOn: today})
  t.true(replied.version > external.version)
}
