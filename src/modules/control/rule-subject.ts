// The report and the plan as facts for the rules.

import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {fiscalYearEnd, fiscalYearStart} from '#thai'
import {planPath, planSubject, reportPath, reportSubject} from './control.ts'
import {firstSentOn} from './report/report.ts'
import {firstReportDays, toJudge} from './year.store.ts'

const day = (th: string, en: string) => ({type: 'date', label: {th, en}}) as const

/** A report cannot be signed, nor therefore sent, without all four. */
const forms = ['1', '4', '5', '6']

export const reportRuleSubject: RuleSubject = {
  subject: {
    name: 'internal-control-report',
    label: {th: 'รายงานการควบคุมภายใน', en: 'internal-control report'},
    facts: {
      fiscalYear: {type: 'int', label: {th: 'ปีงบประมาณ', en: 'fiscal year'}},
      fiscalYearEndsOn: {...day('วันสิ้นปีงบประมาณ', 'last day of the fiscal year'), plan: true},
      filedOn: day('วันที่ส่งรายงาน', 'day it was sent'),
      formsFiled: {type: 'list', values: forms, label: {th: 'แบบ ปค. ที่ส่ง', en: 'forms sent'}},
    },
  },
  record: reportSubject,
  keeper: 'control-secretary',
  facts: async ({db}, which) =>
    (await toJudge(db, 'controlReport', which))
      .map((report) => ({...report, sentOn: firstSentOn(report)}))
      .map(({id, unitId, fiscalYear, sentOn}) => ({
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
  mend: reportPath,
  mayMend: (ability, record) => can(ability, 'edit', reportSubject, record),
}

export const planRuleSubject: RuleSubject = {
  subject: {
    name: 'risk-management',
    label: {th: 'การบริหารจัดการความเสี่ยง', en: 'risk management'},
    facts: {
      plannedOn: day('วันที่อนุมัติแผน', 'day the plan was approved'),
      fiscalYearStartsOn: {...day('วันเริ่มปีงบประมาณ', 'first day of the fiscal year'), plan: true},
      firstReportedOn: {...day('วันที่รายงานผลครั้งแรก', 'day of the first report'), absent: null},
      lastReportedOn: day('วันที่รายงานผลครั้งล่าสุด', 'day of the last report'),
    },
  },
  record: planSubject,
  keeper: 'control-secretary',
  async facts({db}, which) {
    const plans = await toJudge(db, 'riskPlan', which)
    const firstReports = await firstReportDays(
      db,
      plans.map(({id}) => id),
    )
    return plans.map(({id, unitId, fiscalYear, approvedOn, reportedOn}) => ({
      id,
      unitId,
      label: `แผนบริหารจัดการความเสี่ยง ปีงบประมาณ ${fiscalYear}`,
      facts: {
        plannedOn: approvedOn,
        fiscalYearStartsOn: fiscalYearStart(fiscalYear),
        firstReportedOn: firstReports.get(id) ?? reportedOn,
        lastReportedOn: reportedOn,
      },
    }))
  },
  mend: planPath,
  mayMend: (ability, record) => can(ability, 'edit', planSubject, record),
}
