import {defineCalendarDuty, defineSingleActionDutyFacts} from '#modules/compliance'
import {agreementsPath} from './agreement/agreement.ts'
import {findFormToFixAppraisalRoundBreach, findFormToFixYearlyAgreementBreach} from './resolving-forms.store.ts'
import {appraisalsPath, roundPath} from './round/round.ts'

const ofProvince = {owedBy: 'province', keeper: 'hr-head'} as const

export const performanceCalendarDuties = [
  defineCalendarDuty({
    ...ofProvince,
    rule: 'civil-service/appraisal-round-held',
    months: 6,
    subject: defineSingleActionDutyFacts('appraisal-half-year', {
      th: 'การแจ้งผลการประเมินผลการปฏิบัติราชการ',
      en: 'telling of appraisal results',
    }),
    record: 'AppraisalRound',
    action: 'edit',
    rows: (db, unitId) =>
      db
        .selectFrom('appraisalRound')
        .select(['id', 'endsOn as day', 'toldOn'])
        .where('unitId', '=', unitId)
        .where('staffKind', '=', 'ข้าราชการ')
        .execute(),
    // An appraisal round that began before the office started using Mukda is finished on paper. Its deadline is
    // therefore checked only if someone has entered the round in Mukda.
    facts: ({startsOn, endsOn, beginsOn, row}) =>
      row || startsOn >= beginsOn ? {countsFrom: endsOn, doneOn: row?.toldOn ?? null} : null,
    href: ({fiscalYear}) => `${appraisalsPath}?year=${fiscalYear}`,
    form: ({endsOn}, _fact, context) => findFormToFixAppraisalRoundBreach(endsOn, context),
    recordHref: roundPath,
    task: 'calendarDuty.task.appraisal',
  }),
  defineCalendarDuty({
    ...ofProvince,
    rule: 'public-sector-development/agreement-made-yearly',
    subject: defineSingleActionDutyFacts('agreement-year', {
      th: 'การลงนามคำรับรองฉบับแรกของปี',
      en: 'first signing of an agreement',
    }),
    record: 'Agreement',
    action: 'verify',
    columns: {level: 'province'},
    rows: (db, provinceId) =>
      db
        .selectFrom('agreement')
        .innerJoin('unit', 'unit.id', 'agreement.unitId')
        .select(({fn}) => ['unit.provinceId as id', 'fiscalYear', fn.min('signedOn').as('signedOn')])
        .where('unit.provinceId', '=', provinceId)
        .where('officialId', 'is', null)
        .where('signedOn', 'is not', null)
        .groupBy(['unit.provinceId', 'fiscalYear'])
        .execute(),
    facts: ({startsOn, row}) => ({countsFrom: startsOn, doneOn: row?.signedOn ?? null}),
    href: ({fiscalYear}) => `${agreementsPath}?year=${fiscalYear}`,
    form: ({fiscalYear}, _fact, context) => findFormToFixYearlyAgreementBreach(fiscalYear, context),
    task: 'calendarDuty.task.agreement',
  }),
]
