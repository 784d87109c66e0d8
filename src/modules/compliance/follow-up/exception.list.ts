// The register of approved exceptions to compliance rules. Auditors may read the register, but may not see every
// record. If an exception is about a record that the user may not see, it is listed without naming that record.
import {readInBatches} from '#core'
import {agencyColumn, unitDirectory} from '#modules/personnel'
import {defineList, hiddenValue, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue} from '../catalogue.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {canListExceptions, filterListableExceptions} from './exception.tasks.ts'
import {listApprovedRuleExceptions, selectFollowUpResults} from './follow-up.store.ts'
import {exceptionsPath, isExceptionInForce} from './follow-up.ts'

async function listExceptions({deps, ability}: ListRequest) {
  const {db} = deps
  const rows = await filterListableExceptions(deps, ability, await listApprovedRuleExceptions(db))
  const visible = buildVisibleResultsCondition(
    db,
    deps,
    ability,
    undefined,
    new Map(rows.map(({ruleId}) => [ruleId, 1])),
  )
  const known = await readInBatches(new Set(rows.map(({followUpId}) => followUpId)), (ids) =>
    selectFollowUpResults(db, ids).where(visible),
  )
  const results = new Map(known.map((result) => [result.followUpId, result]))
  return rows.map((row) => ({...row, result: results.get(row.followUpId)}))
}

type ListedException = Awaited<ReturnType<typeof listExceptions>>[number]

export const exceptionList = defineList<ListedException>({
  path: exceptionsPath,
  title: 'resultFollowUp.list.many',
  allows: canListExceptions,
  isGrouped: true,
  exports: true,
  area: 'governance',
  reports: [
    {
      title: 'resultFollowUp.reports.endingSoon',
      query: {'is.state': 'in-force', 'in.untilOn': 'next90Days', sort: 'untilOn'},
      keywords: 'ผ่อนผัน หมดอายุ ใกล้ครบกำหนด waiver expire',
    },
  ],
  async open(request) {
    const {deps, today, lang, t} = request
    const rows = await listExceptions(request)
    const {rules} = currentRuleCatalogue(deps)
    const agency = agencyColumn(await unitDirectory(deps.db), (row: ListedException) => row.unitId, t)
    return {
      columns: [
        {
          name: 'rule',
          label: t('compliance.rule.one'),
          value: (row) => row.ruleId,
          // A rule that the office wrote and later revoked has only the title that its exception stores.
          valueLabel: (id) => rules.get(id)?.title[lang] ?? rows.find(({ruleId}) => ruleId === id)?.ruleTitle ?? id,
          width: 'wide',
        },
        {
          name: 'record',
          label: t('compliance.result.of'),
          value: ({result}) => result?.label ?? t('resultFollowUp.list.closed'),
          sortOnly: true,
          under: 'rule',
        },
        {...agency, value: (row) => (row.result ? agency.value(row) : hiddenValue)},
        {name: 'approver', label: t('resultFollowUp.field.approver'), value: (row) => row.approver},
        {name: 'approvedOn', label: t('resultFollowUp.field.approvedOn'), kind: 'day', value: (row) => row.approvedOn},
        {name: 'untilOn', label: t('resultFollowUp.field.untilOn'), kind: 'day', value: (row) => row.untilOn},
        {
          name: 'revokedOn',
          label: t('resultFollowUp.field.revokedOn'),
          kind: 'day',
          value: (row) => row.revokedOn ?? notApplicable,
          under: 'state',
        },
        {
          name: 'state',
          label: t('resultFollowUp.field.state'),
          value: (row) => (isExceptionInForce(row, today) ? 'in-force' : 'ended'),
          ...translatedCodes(['in-force', 'ended'], 'resultFollowUp.state', t),
          tone: (row) => (isExceptionInForce(row, today) ? 'info' : 'neutral'),
        },
      ],
      shown: ['rule', 'record', 'approver', 'approvedOn', 'untilOn', 'state', 'revokedOn'],
      readAll: () => rows,
      href: ({result}) => (result ? compliancePaths.result(result.id) : null),
      page: () => ({
        above: [{label: t('compliance.title'), href: compliancePaths.overview}],
        lead: t('resultFollowUp.list.lead'),
        empty: {why: t('resultFollowUp.list.none')},
      }),
    }
  },
})
