// Supplies the compliance rules with facts about the internal control report and the risk plan.

import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {defineCalendarDuty} from '#modules/compliance'
import {fiscalYearEnd} from '#thai'
import {controlPath, controlRuleIds, reportPath, reportSubject, riskPlanPath, riskPlanSubject} from './control.ts'
import {controlReportFormNumbers, getReportFirstSentDate, listSentFormNumbers} from './report/report.ts'
import {
  findFormToFixControlReportBreach,
  findFormToFixReportSendingBreach,
  findFormToFixRiskPlanBreach,
} from './resolving-forms.ts'
import {wordReportDeadline, wordRiskPlanDeadline} from './tasks.ts'
import {listYearlyRecords, loadFirstRiskReportDates, readYearlyRecordBatch} from './year.store.ts'

const dateFact = (th: string, en: string) => ({type: 'date', label: {th, en}}) as const

export const reportRuleSubject: RuleSubject = {
  subject: {
    name: 'internal-control-report',
    label: {th: 'รายงานการควบคุมภายใน', en: 'internal-control report'},
    facts: {
      fiscalYear: {type: 'int', label: {th: 'ปีงบประมาณ', en: 'fiscal year'}},
      fiscalYearEndsOn: {...dateFact('วันสิ้นปีงบประมาณ', 'last day of the fiscal year'), plan: true},
      filedOn: dateFact('วันที่ส่งรายงาน', 'day it was sent'),
      formsFiled: {type: 'list', values: controlReportFormNumbers, label: {th: 'แบบ ปค. ที่ส่ง', en: 'forms sent'}},
    },
  },
  leaves: [controlRuleIds.report],
  record: reportSubject,
  keeper: 'control-secretary',
  facts: async ({db}, which) =>
    (await readYearlyRecordBatch(db, 'controlReport', which))
      .map((report) => ({...report, sentOn: getReportFirstSentDate(report), forms: listSentFormNumbers(report)}))
      .map(({id, unitId, fiscalYear, sentOn, forms}) => ({
        id,
        unitId,
        label: `รายงานการควบคุมภายใน ปีงบประมาณ ${fiscalYear}`,
        facts: {
          fiscalYear,
          fiscalYearEndsOn: fiscalYearEnd(fiscalYear),
          filedOn: sentOn,
          formsFiled: sentOn ? forms : [],
        },
      })),
  mend: (id, _fact, context) => findFormToFixReportSendingBreach(id, context),
  mayMend: (ability, record) => can(ability, 'edit', reportSubject, record),
}

const yearlyDutyDefaults = {
  owedBy: 'province',
  keeper: 'control-secretary',
  action: 'edit',
  href: () => controlPath,
} as const

export const yearlyControlReportDuty = defineCalendarDuty({
  ...yearlyDutyDefaults,
  rule: controlRuleIds.report,
  subject: reportRuleSubject.subject,
  name: 'control-year',
  record: reportSubject,
  rows: (db, unitId) => listYearlyRecords(db, 'controlReport', unitId),
  facts: ({endsOn, row}) => ({fiscalYearEndsOn: endsOn, filedOn: row ? getReportFirstSentDate(row) : null}),
  form: findFormToFixControlReportBreach,
  task: 'calendarDuty.task.controlReport',
  recordHref: reportPath,
  recordTask: wordReportDeadline,
})

export const yearlyRiskPlanDuty = defineCalendarDuty({
  ...yearlyDutyDefaults,
  rule: controlRuleIds.plan,
  subject: {
    name: 'risk-management',
    label: {th: 'การบริหารจัดการความเสี่ยง', en: 'risk management'},
    facts: {
      plannedOn: dateFact('วันที่อนุมัติแผน', 'day the plan was approved'),
      fiscalYearStartsOn: {...dateFact('วันเริ่มปีงบประมาณ', 'first day of the fiscal year'), plan: true},
      firstReportedOn: {...dateFact('วันที่รายงานผลครั้งแรก', 'day of the first report'), absent: null},
      lastReportedOn: dateFact('วันที่รายงานผลครั้งล่าสุด', 'day of the last report'),
    },
  },
  record: riskPlanSubject,
  rows: (db, unitId) => listYearlyRecords(db, 'riskPlan', unitId),
  facts: async ({startsOn, row}, {db}) => ({
    plannedOn: row?.approvedOn ?? null,
    fiscalYearStartsOn: startsOn,
    firstReportedOn: row ? ((await loadFirstRiskReportDates(db, [row.id])).get(row.id) ?? row.reportedOn) : null,
    lastReportedOn: row?.reportedOn ?? null,
  }),
  form: findFormToFixRiskPlanBreach,
  task: 'calendarDuty.task.riskPlan',
  recordHref: riskPlanPath,
  recordTask: wordRiskPlanDeadline,
})
