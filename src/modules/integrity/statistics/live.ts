// The public pages about corruption complaints: where to complain, the procedure that follows, and the yearly
// statistics.
import type {YearlyReportGenerator} from '#services/live-pages'
import {readSetting} from '#services/settings'
import {loadDisciplineLaw} from '../law.ts'
import {complaintPortal} from '../report/report.portal.ts'
import {
  buildComplaintTables,
  findUnrecordedComplaintPeriod,
  listStatisticsNotes,
  type StatisticsPageData,
} from './statistics.page.ts'
import {loadPublicComplaintFigures} from './statistics.store.ts'

const steps = ['receive', 'screen', 'find', 'inquire', 'decide'] as const

export const complaintProcedurePage: YearlyReportGenerator = async ({deps, db, on, t}) => {
  const law = await loadDisciplineLaw({deps, db})
  const office = await readSetting(db, 'office.name', on)
  const days = {
    tell: law('tellComplainantDays', on),
    screening: law('screeningDays', on),
    finding: law('factFindingDays', on),
    inquiry: law('inquiryDays', on),
  }
  const part = (name: string) => ({
    heading: t(`yearTold.procedure.${name}`),
    text: t(`yearTold.procedure.${name}Text`, {office}),
  })
  return [
    part('needed'),
    {
      heading: t('yearTold.procedure.steps'),
      table: {
        head: [t('yearTold.procedure.step'), t('yearTold.procedure.what')],
        rows: steps.map((step) => [t(`yearTold.procedure.${step}`), t(`yearTold.procedure.${step}Text`, days)]),
      },
    },
    part('who'),
    part('secrecy'),
  ]
}

export const complaintChannelsPage: YearlyReportGenerator = async ({deps, db, on, t}) => {
  const isOpen = (await readSetting(db, 'report.open', on)) === 'on'
  const values = {
    office: await readSetting(db, 'office.name', on),
    closesAt: await readSetting(db, 'office.closesAt', on),
    address: `${deps.config.publicUrl ?? ''}/${complaintPortal.under}`,
  }
  const channels = [...(isOpen ? ['web'] : []), 'letter', 'inPerson', 'centre']
  return [
    {
      table: {
        head: [t('yearTold.channel.way'), t('yearTold.channel.how')],
        rows: channels.map((channel) => [
          t(`yearTold.channel.${channel}`),
          t(`yearTold.channel.${channel}Text`, values),
        ]),
      },
    },
    {heading: t('yearTold.procedure.secrecy'), text: t('yearTold.procedure.secrecyText')},
  ]
}

/**
 * The public page of complaint statistics. It uses exactly the figures of the public version, because a difference
 * between two sets of figures could reveal a single docket.
 */
export const complaintStatisticsPage: YearlyReportGenerator = async ({db, provinceId, fiscalYear: year, on, t}) => {
  const figures = await loadPublicComplaintFigures(db, {provinceId}, year, on)
  if (!figures.figures) return null
  if (figures.figures.corruption.total === null) return [{text: t('tally.tooFew'), missingBecause: 'identifying'}]
  const read: StatisticsPageData = {
    ...figures,
    unrecorded: await findUnrecordedComplaintPeriod(db, year, on, t),
    year,
    report: 'ita',
    edition: 'public',
  }
  return [
    ...buildComplaintTables(read, 'th', t).map(({title, head, rows}) => ({
      heading: title,
      table: {head, rows: rows.map((row) => row.map(String))},
    })),
    {text: listStatisticsNotes(read, t).join('\n')},
  ]
}
